package tests_test

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

func TestMakeDemoChoosesItsLanguageAndNeedsLinux(t *testing.T) {
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("not tried, for want of make: make demo")
	}
	for settings, want := range map[string]string{
		"LANG=C.UTF-8":                    "--lang en",
		"LANG=de_DE.UTF-8":                "--lang en",
		"LANG=id_ID.UTF-8":                "--lang id",
		"LANG=en_US.UTF-8 SERASI_LANG=id": "--lang id",
		"LANG=id_ID.UTF-8 SERASI_LANG=en": "--lang en",
		"OS=Windows_NT":                   "WSL 2",
		"SYSTEM=Darwin":                   "virtual machine",
	} {
		cmd := exec.CommandContext(t.Context(), "make", append(strings.Fields(settings), "--dry-run", "-C", "..", "demo")...)
		cmd.Env = append(os.Environ(), "SERASI_LANG=", "LC_ALL=", "LC_MESSAGES=", "MAKEFLAGS=")
		said, err := cmd.CombinedOutput()
		if runs := strings.HasPrefix(want, "--lang"); !strings.Contains(string(said), want) || (err == nil) != runs {
			t.Errorf("%s: %v, and no %q in:\n%s", settings, err, want, said)
		}
	}
}
