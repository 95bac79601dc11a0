package systemd

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"serasi/node/tests/nodetest/wait"
)

const rootKey = "an invented root key\n"

// credsWrapper directs systemd-creds to the software TPM, which it would not choose by itself. No kernel
// manages that TPM's few handles, so the wrapper frees them.
const credsWrapper = `#!/bin/sh
tpm2_flushcontext -t >/dev/null 2>&1; tpm2_flushcontext -l >/dev/null 2>&1
exec "$REAL_CREDS" --with-key=host+tpm2 --tpm2-device="$TPM2TOOLS_TCTI" "$@"
`

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func run(t *testing.T, program string, args ...string) {
	t.Helper()
	_, err := output(rootKey, program, args...)
	must(t, err)
}

// newMachine returns a folder with a host key and a TPM of its own.
func newMachine(t *testing.T) (dir string) {
	for _, program := range []string{"swtpm", "tpm2_pcrextend", "systemd-creds"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("not tried, for want of " + program + ": " + t.Name())
		}
	}
	dir = t.TempDir()
	creds, _ := exec.LookPath("systemd-creds")
	must(t, os.WriteFile(filepath.Join(dir, "systemd-creds"), []byte(credsWrapper), 0o700)) //nolint:gosec // a script
	t.Setenv("REAL_CREDS", creds)
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	t.Setenv("SYSTEMD_CREDENTIAL_SECRET", filepath.Join(dir, "host"))
	t.Setenv("TPM2TOOLS_TCTI", "swtpm:path="+filepath.Join(dir, "s"))
	return dir
}

// boot starts the TPM, and measures a Secure Boot state, given as one hex digit.
func boot(t *testing.T, dir, secureBoot string) (shutDown func()) {
	socket := "type=unixio,path=" + filepath.Join(dir, "s")
	tpm := exec.Command("swtpm", "socket", "--tpm2", "--tpmstate", "dir="+dir,
		"--server", socket, "--ctrl", socket+".ctrl", "--flags", "not-need-init,startup-clear")
	must(t, tpm.Start())
	shutDown = func() { _, _ = tpm.Process.Kill(), tpm.Wait() }
	t.Cleanup(shutDown)
	wait.For(t, "the TPM", func() bool { return exec.Command("tpm2_pcrread", "sha256:7").Run() == nil })
	run(t, "tpm2_pcrextend", "7:sha256="+strings.Repeat(secureBoot, 64))
	return shutDown
}

func TestSecureBootUpdate(t *testing.T) {
	const rebind = "../../../../../deploy/debian/rebind-root-key"
	dir := newMachine(t)
	at := func(name string) string { return filepath.Join(dir, name) }
	expect := func(when string, opens map[string]bool) {
		for name, want := range opens {
			if key, err := decrypt(name, at(name)); (key == rootKey) != want {
				t.Errorf("%s, the credential %q should open: %v; got %v", when, name, want, err)
			}
		}
	}
	shutDown := boot(t, dir, "1")
	must(t, storeCredential("new", at("new"), rootKey))
	for _, name := range []string{"earlier", "upgraded"} {
		run(t, "systemd-creds", "encrypt", "--name="+name, "--tpm2-pcrs=7", "-", at(name))
	}
	run(t, rebind, at("upgraded"))
	run(t, rebind, at("missing"))
	shutDown()

	shutDown = boot(t, dir, "2")
	expect("after the update", map[string]bool{"new": true, "upgraded": true, "earlier": false})
	before, err := os.ReadFile(at("earlier"))
	must(t, err)
	_, err = output("", rebind, at("earlier"))
	if after, _ := os.ReadFile(at("earlier")); err == nil || string(after) != string(before) {
		t.Errorf("a credential that does not open must stay as it is, with an error: %v", err)
	}
	shutDown()

	must(t, storeCredential("fallback", at("fallback"), rootKey))
	run(t, rebind, at("fallback"))
	expect("without the TPM", map[string]bool{"new": false, "upgraded": false, "fallback": true})
}
