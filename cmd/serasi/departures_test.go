package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestCommandsSayBeforehandThatTheOtherVotersAreNoMajority(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK", "MGL", "BKS")
		srk := c.Of("SRK")
		token, dir := tokenOf(t, srk, "admin"), t.TempDir()
		expect := func(line string, wantCode int, want string) {
			t.Helper()
			var out bytes.Buffer
			args := append([]string{"--lang", "en", "--url", srk.URL(), "--token-file", token}, strings.Fields(line)...)
			a := newApp(args, strings.NewReader(""), &out, &out)
			a.Machine = cli.Machine{Transport: virtual.Transport(t)}
			if code := a.Finish(a.Execute(t.Context())); code != wantCode || !strings.Contains(out.String(), want) {
				t.Errorf("%s ends with %d, want %d and %q:\n%s", line, code, wantCode, want, &out)
			}
		}
		awaitVoters := func(voters, reachable int) {
			c.WaitFor("the count of voters", func() bool {
				s, err := srk.Status()
				return err == nil && s.Raft.Voters == voters && s.Raft.Reachable == reachable
			})
		}
		expect("leave --dry-run", exit.OK, "It can leave")

		c.Of("BKS").Stop()
		awaitVoters(3, 2)
		const stops = "the ledger stands still. Have BKS switched on. If that is not possible, run serasi restore"
		expect("leave --dry-run", exit.NoQuorum, "have BKS switched on")
		expect("leave --yes", exit.NoQuorum, "have BKS switched on")
		expect("member successor MGL SRK --dry-run", exit.NoQuorum, "have BKS switched on")
		expect("member suspend MGL --dry-run", exit.OK, stops)
		expect("member revoke MGL --dry-run -o json", exit.OK, stops)
		request, answer := filepath.Join(dir, "cabut.permintaan"), filepath.Join(dir, "cabut.jawaban")
		expect("member revoke MGL --request "+request, exit.OK, stops)
		expect("officer sign "+request+" --yes --out "+answer+officerFlags(t, srk, dir), exit.OK, "")

		c.Decide(srk, "suspend", "BKS")
		awaitVoters(2, 2)
		expect("voters", exit.OK, "counted now: MGL, SRK")
		expect("member revoke MGL --dry-run", exit.OK, "only if the node of MGL takes part")

		c.Of("MGL").Stop()
		awaitVoters(2, 1)
		expect("member revoke MGL --dry-run", exit.OK, "There is no majority now")
		expect("officer submit "+answer, exit.NoQuorum, "There is no majority now")
		c.Of("MGL").Start()
		c.Check()
	})
}

// officerFlags writes the federation officer's key and its passphrase into dir, and returns the flags that name them.
func officerFlags(t *testing.T, b *nodetest.Balai, dir string) string {
	t.Helper()
	passphrase := []byte("tiga perahu di teluk")
	key, err := nodetest.Admin{Balai: b}.Officer().Lock(passphrase)
	if err != nil {
		t.Fatal(err)
	}
	keyFile, passphraseFile := filepath.Join(dir, "officer.key"), filepath.Join(dir, "officer.pass")
	for path, content := range map[string][]byte{keyFile: key, passphraseFile: passphrase} {
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return " --officer " + keyFile + " --passphrase-file " + passphraseFile
}
