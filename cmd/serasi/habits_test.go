package main

import (
	"bytes"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/client"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
)

// A remoteShell runs commands in English at a node that --url names.
type remoteShell struct {
	t     *testing.T
	flags []string
}

func remoteShellOf(t *testing.T, b *nodetest.Balai, login string) remoteShell {
	t.Helper()
	return remoteShell{t, []string{"--lang", "en", "--no-input", "--url", b.URL(), "--token-file", tokenOf(t, b, login)}}
}

// exits runs a command that must end with this exit code.
func (s remoteShell) exits(want int, args ...string) (stdout, stderr string) {
	s.t.Helper()
	var out, said bytes.Buffer
	if code := run(s.t.Context(), slices.Concat(s.flags, args), strings.NewReader(""), &out, &said); code != want {
		s.t.Fatalf("serasi %q exits with %d, want %d:\n%s%s", args, code, want, &out, &said)
	}
	return out.String(), said.String()
}

// says runs a command that must end with this exit code, and have these words on standard error.
func (s remoteShell) says(want int, words string, args ...string) {
	s.t.Helper()
	if _, said := s.exits(want, args...); !strings.Contains(said, words) {
		s.t.Errorf("serasi %q says %q, want %q", args, said, words)
	}
}

func TestTheAuthorityOfARemoteNodeIsGivenByAFlag(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, func(cfg *datadir.Config) { cfg.InsecureHTTP = false }, "SRK").Of("SRK")
	admin := remoteShellOf(t, b, "admin")
	admin.says(exit.Unreachable, "--ca-file", "user", "list")
	admin.says(exit.Usage, "--ca-file", "user", "list", "--ca-file", "missing.crt")
	admin.says(exit.Usage, "no PEM certificate", "user", "list", "--ca-file", "KEY")

	certificate, err := b.As("admin").GetCertificate(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile("ca.crt", []byte(certificate.Authority.Pem), 0o600); err != nil {
		t.Fatal(err)
	}
	admin.says(exit.OK, "The tokens of admin (admin it)", "token", "list", "--ca-file", "ca.crt")
}

func TestUserChangeReplacesRolesAndUnit(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	admin := remoteShellOf(t, b, "admin")
	wantDesk := func(unit string, roles ...string) {
		t.Helper()
		var users client.Page[client.User]
		listed, _ := admin.exits(exit.OK, "user", "list", "-o", "json")
		if err := json.Unmarshal([]byte(listed), &users); err != nil {
			t.Fatal(err)
		}
		desk := users.Items[slices.IndexFunc(users.Items, func(u client.User) bool { return u.Login == "desk" })]
		slices.Sort(desk.Roles)
		if desk.Unit != unit || !slices.Equal(desk.Roles, roles) {
			t.Fatalf("desk has %q in unit %q, want %q in %q", desk.Roles, desk.Unit, roles, unit)
		}
	}
	admin.says(exit.Usage, "--unit", "user", "change", "desk")
	admin.says(exit.Usage, "--role", "user", "change", "desk", "--role", "pilot")

	admin.exits(exit.OK, "user", "change", "desk", "--role", "social worker", "--role", "sekretariat", "--unit", "anak")
	wantDesk("anak", "pekerja sosial", "sekretariat")
	admin.exits(exit.OK, "user", "change", "desk", "--unit", "lansia")
	wantDesk("lansia", "pekerja sosial", "sekretariat")

	admin.says(exit.NotAllowed, "Give the link above", "user", "change", "desk", "--role", "supervisor")
	wantDesk("lansia", "pekerja sosial", "sekretariat")
	remoteShellOf(t, b, "head").exits(exit.OK, "second", "confirm")
	wantDesk("lansia", "supervisor")
}

func TestANameThatFitsNoSingleCaseIsRefusedWithTheReason(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	b.Open("Paimin Contoh", nil)
	head := remoteShellOf(t, b, "head")
	offer := func(name string) []string {
		return []string{"handoff", "offer", name, "--to", "MGL", "--reason", "pindah", "--wanted", "tempat"}
	}
	head.says(exit.Failed, "needs the whole name or the case number", offer("Paimin")...)
	head.says(exit.Failed, "there is no case with that number or name", offer("Zulkarnaen")...)
	b.Open("Paimin Contoh", nil)
	head.says(exit.Failed, "several cases here have that name", offer("Paimin Contoh")...)
}
