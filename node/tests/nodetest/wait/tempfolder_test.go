package wait_test

import (
	"errors"
	"os"
	"testing"

	"serasi/node/tests/nodetest/wait"
)

func TestABriefTemporaryFileIsNoticed(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("GOTMPDIR", "")
	check := wait.WatchTempFolder()
	f, err := os.CreateTemp("", "spool")
	if err == nil {
		err = errors.Join(f.Close(), os.Remove(f.Name()))
	}
	if err != nil || check() == nil {
		t.Errorf("the file was not noticed: %v", err)
	}
}
