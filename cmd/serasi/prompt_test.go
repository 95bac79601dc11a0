package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/tests/nodetest/hosts"
	"serasi/node/tests/nodetest/wait"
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
			p := hosts.OpenTerminal(t, exec.Command("serasi", strings.Fields("--lang en "+tt.args)...))
			p.Until(tt.question)
			wait.For(t, "the terminal to read the answer", func() bool { return p.Echoes() == tt.echo })
			p.Type("\x03")
			if screen := p.Ends(exit.Failed); !strings.Contains(screen, "interrupted") || !p.Echoes() {
				t.Errorf("echo %v: %s", p.Echoes(), screen)
			}
			if _, err := os.Stat(key); err == nil {
				t.Error("a key was made")
			}
		})
	}
}
