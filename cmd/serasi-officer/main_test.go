package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"serasi/node/cluster/multisig"
	"serasi/node/cluster/officer"
)

func TestAnOfficerAnswersWithOneCommand(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("SERASI_LANG", "id")
	typing := func(input string, exit int, want string, args ...string) {
		t.Helper()
		var screen strings.Builder
		if got := run(args, strings.NewReader(input), &screen, &screen); got != exit || !strings.Contains(screen.String(), want) {
			t.Fatalf("%v: exit %d, want %d and %q:\n%s", args, got, exit, want, &screen)
		}
	}
	text := multisig.Text{Federation: "f", Purpose: multisig.ForWithdrawal, Body: "SERASI release 1\nversion v2\n"}
	if err := os.WriteFile("tarik.permintaan", officer.Request{Texts: []multisig.Text{text}}.Encode(), 0o600); err != nil {
		t.Fatal(err)
	}
	const passphrase = "kapal tua di muara\r\n"
	typing(passphrase, 0, "Ani Contoh", "new", "--name", "Ani Contoh", "--out", "officer.key")
	typing(passphrase, exitFailed, "sudah ada", "new", "--out", "officer.key")
	typing("", exitUsage, "--help", "sign")
	typing("", exitUsage, "ini bukan permintaan", "sign", "officer.key.pub")
	typing("no\r\n", exitFailed, "Withdraw the release v2", "sign", "tarik.permintaan", "--lang", "en")
	typing("v2\r\nsalah\r\n", exitNotAllowed, "sandi ini tidak membuka", "sign", "tarik.permintaan")
	typing("v2\r\n"+passphrase, exitUsage, "tidak ditimpa", "sign", "tarik.permintaan", "--out", "officer.key")
	if early, _ := filepath.Glob("*.jawaban"); early != nil {
		t.Fatalf("signed without consent: %v", early)
	}
	typing("V2\r\n"+passphrase, 0, "Tarik rilis v2", "officer", "sign", "tarik.permintaan")

	written, _ := filepath.Glob("tarik.*.jawaban")
	file, _ := os.ReadFile(strings.Join(written, ""))
	answers, err := officer.ParseAnswers(file)
	if err != nil {
		t.Fatal(written, err)
	}
	officers := multisig.Council{Federation: "f", K: 1, Officers: []string{answers[0].Officer}}
	if !officers.Decided(text.Purpose, text.Body, []multisig.Approval{answers[0].TextApproval(0)}) {
		t.Error("a node would not take the signature")
	}
}

// make dist compiles all of this three more times, and the program has no business on the network.
func TestTheLaptopProgramHasNoServerCode(t *testing.T) {
	for _, system := range []string{"windows", "darwin"} {
		list := exec.CommandContext(t.Context(), "go", "list", "-deps", ".")
		list.Env = append(os.Environ(), "GOOS="+system, "GOARCH=amd64")
		imports, err := list.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", system, err, imports)
		}
		for _, heavy := range []string{"net/http", "crypto/tls", "serasi/node/platform/store"} {
			if strings.Contains(string(imports), "\n"+heavy+"\n") {
				t.Errorf("%s: it imports %s", system, heavy)
			}
		}
	}
}
