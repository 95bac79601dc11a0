package vault

import (
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"serasi/node/platform/durable"
)

func writeDurably(path string, data []byte) error {
	if err := durable.WriteFile(path, data, 0o600); err != nil {
		return fmt.Errorf("write key file: %w", err)
	}
	return nil
}

// destroy overwrites a file and unlinks it. On flash the overwriting may land
// in other cells, which is why the disk below is encrypted as well.
func destroy(path string) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return fmt.Errorf("destroy key file: %w", err)
	}
	noise := make([]byte, epochSize)
	_, _ = rand.Read(noise)
	_, err = f.WriteAt(noise, 0)
	if err = errors.Join(err, f.Sync(), f.Close(), os.Remove(path)); err != nil {
		return fmt.Errorf("destroy key file: %w", err)
	}
	return durable.SyncDir(filepath.Dir(path))
}
