package main

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"os"
	"slices"
	"strconv"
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

func TestTheExportHasEveryEntryOfTheAuditTrail(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	const pageSize = 100
	for range pageSize { // each look at the trail adds an entry
		if _, err := b.As("dpo").Audit(t.Context(), client.AuditQuery{Limit: new(1)}); err != nil {
			t.Fatal(err)
		}
	}
	file, _ := remoteShellOf(t, b, "dpo").exits(exit.OK, "audit", "--csv")
	reader := csv.NewReader(strings.NewReader(strings.TrimPrefix(file, "\ufeff")))
	reader.Comma = ';'
	rows, err := reader.ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	entries := rows[1:]
	if len(entries) <= pageSize {
		t.Fatalf("the export has %d entries, want more than a page", len(entries))
	}
	for i, entry := range entries {
		if want := strconv.Itoa(len(entries) - i); entry[0] != want {
			t.Fatalf("row %d is entry %s, want %s", i+1, entry[0], want)
		}
	}
	if refused, _ := remoteShellOf(t, b, "admin").exits(exit.NotAllowed, "audit", "--csv"); refused != "" {
		t.Errorf("the IT admin gets %q", refused)
	}
}

func TestAWithdrawnInvitationIsRefusedAndALaterOneWorks(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	admin := remoteShellOf(t, b, "admin")
	invite := func(code string, flags ...string) string {
		t.Helper()
		printed, _ := admin.exits(exit.OK, slices.Concat([]string{"invite", code, "-o", "json"}, flags)...)
		var made client.Invitation
		if err := json.Unmarshal([]byte(printed), &made); err != nil {
			t.Fatal(err)
		}
		return made.Text
	}
	newcomer := remoteShell{t, []string{
		"--lang", "en", "--no-input", "join", "--rehearsal", "--zone", "WIB", "--people", "127.0.0.1:0",
	}}
	admin.says(exit.Failed, "no unused invitation", "invite", "MGL", "--withdraw")
	first, second, ofAnother := invite("MGL"), invite("MGL", "--out", "MGL.undangan"), invite("GWA")

	remoteShellOf(t, b, "worker").exits(exit.NotAllowed, "invite", "MGL", "--withdraw")
	admin.exits(exit.OK, "invite", "MGL", "--withdraw")
	admin.exits(exit.OK, "invite", "MGL", "--withdraw")
	if _, err := os.Stat("MGL.undangan"); err == nil {
		t.Error("the file of the withdrawn invitation is still there")
	}
	for i, withdrawn := range []string{first, second} {
		newcomer.says(exit.Failed, "used or withdrawn", "--dir", "refused"+strconv.Itoa(i), "--listen", nodetest.FreePort(t), withdrawn)
	}
	if standing := b.Member("MGL").Standing; standing != "invited" {
		t.Errorf("MGL is %q after it used withdrawn invitations", standing)
	}

	newcomer.exits(exit.OK, "--dir", "gwa", "--listen", nodetest.FreePort(t), ofAnother)
	newcomer.exits(exit.OK, "--dir", "mgl", "--listen", nodetest.FreePort(t), invite("MGL"))
	admin.says(exit.OK, "has already used an invitation", "invite", "MGL", "--withdraw")
}
