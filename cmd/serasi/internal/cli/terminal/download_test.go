package terminal

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestADownloadShowsHowFarItIsOnATerminalOnly(t *testing.T) {
	for terminal, want := range map[bool]string{true: "\rbacking up: 2.5 MB\r\x1b[K", false: ""} {
		var shown strings.Builder
		a := &Terminal{Stderr: &shown, Lang: "en", Colour: terminal, Output: "table"}
		path := filepath.Join(t.TempDir(), "backup")
		n, err := a.Download(strings.NewReader(strings.Repeat("x", 2_500_000)), path)
		if file, _ := os.Stat(path); err != nil || n != 2_500_000 || file.Size() != n || shown.String() != want {
			t.Errorf("terminal %v: %d bytes, shown %q, %v", terminal, n, shown.String(), err)
		}
	}
}
