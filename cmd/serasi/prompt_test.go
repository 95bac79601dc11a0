package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

func TestCtrlCEndsAQuestionAtOnce(t *testing.T) {
	t.Parallel()
	key := filepath.Join(t.TempDir(), "key")
	for name, tt := range map[string]struct {
		args, question string
		echo           bool
	}{
		"a word":   {"officer new", "File of the key:", true},
		"a secret": {"officer new --out " + key, "Passphrase", false},
	} {
		t.Run(name, func(t *testing.T) {
			p := openTerminal(t, tt.args, exec.Command("serasi", strings.Fields("--lang en "+tt.args)...))
			echoes := func() bool {
				state, err := unix.IoctlGetTermios(int(p.keys.Fd()), unix.TCGETS)
				return err == nil && state.Lflag&unix.ECHO != 0
			}
			patience := time.After(time.Minute)
			for !strings.Contains(p.text(), tt.question) || echoes() != tt.echo {
				select {
				case <-patience:
					t.Fatalf("it does not ask: %s", p.text())
				case <-time.After(10 * time.Millisecond):
				}
			}
			if _, err := p.keys.WriteString("\x03"); err != nil {
				t.Fatal(err)
			}
			select {
			case <-patience:
				t.Fatalf("it goes on asking: %s", p.text())
			case <-p.closed:
			}
			if exit := code(p.cmd.Wait()); exit != exitFailed || !strings.Contains(p.text(), "interrupted") || !echoes() {
				t.Errorf("exit code %d, echo %v: %s", exit, echoes(), p.text())
			}
			if _, err := os.Stat(key); err == nil {
				t.Error("a key was made")
			}
		})
	}
}
