package store_test

import (
	"errors"
	"fmt"
	"io/fs"
	"testing"

	"golang.org/x/sys/unix"

	"serasi/node/platform/store"
)

// Whoever may use no more of a disk has a full one.
func TestAQuotaIsAFullDisk(t *testing.T) {
	for cause, full := range map[error]bool{unix.ENOSPC: true, unix.EDQUOT: true, unix.EIO: false, errors.New("no space left on device"): false} {
		err := fmt.Errorf("commit: %w", &fs.PathError{Op: "write", Path: "node.db", Err: cause})
		if store.Full(err) != full {
			t.Errorf("%v: full is %v", cause, !full)
		}
	}
}
