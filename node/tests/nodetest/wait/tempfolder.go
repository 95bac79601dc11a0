package wait

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"
)

// WatchTempFolder gives the process a temporary folder that nobody may use: a library that spools an
// upload or a workbook would leave plain text there. The result fails if a file was ever made in it,
// however briefly, because that moves the folder's time. T.TempDir goes on working, through GOTMPDIR.
func WatchTempFolder() (check func() error) {
	root, err := os.MkdirTemp("", "t")
	watched, long := filepath.Join(root, "watched"), time.Unix(1e9, 0)
	if err == nil {
		err = os.Mkdir(watched, 0o700)
	}
	if err == nil {
		err = os.Chtimes(watched, long, long)
	}
	if err == nil {
		err = os.Setenv("GOTMPDIR", root)
	}
	if err == nil {
		err = os.Setenv("TMPDIR", watched)
	}
	if err != nil {
		panic(err)
	}
	return func() error {
		info, err := os.Stat(watched)
		if err == nil && !info.ModTime().Equal(long) {
			left, _ := os.ReadDir(watched)
			err = fmt.Errorf("something used the temporary folder at %v; it left %v", info.ModTime(), left)
		}
		return errors.Join(err, os.RemoveAll(root))
	}
}
