package main

import (
	"bytes"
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
		token := tokenOf(t, srk, "admin")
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
		expect("member revoke MGL --request "+filepath.Join(t.TempDir(), "cabut.permintaan"), exit.OK, stops)

		c.Decide(srk, "suspend", "BKS")
		awaitVoters(2, 2)
		expect("voters", exit.OK, "counted now: MGL, SRK")
		expect("member revoke MGL --dry-run", exit.OK, "only if the node of MGL takes part")

		c.Of("MGL").Stop()
		awaitVoters(2, 1)
		expect("member revoke MGL --dry-run", exit.OK, "There is no majority now")
		c.Of("MGL").Start()
		c.Check()
	})
}
