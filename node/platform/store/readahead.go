package store

import (
	"context"
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// ReadAhead asks the system to fetch node.db from its beginning to its end, unless it has more than
// most bytes. After the machine has started, a pass over all cases would fetch it a page at a time,
// each from another place of the disk.
func (db *DB) ReadAhead(ctx context.Context, most uint64) error {
	const step = 128 << 10 // the system may fetch no more for one call
	file, err := os.Open(db.path(fileName))
	if err != nil {
		return fmt.Errorf("store: %w", err)
	}
	defer func() { _ = file.Close() }() // it was only read
	info, err := file.Stat()
	if err == nil && uint64(info.Size()) <= most { //nolint:gosec // a size is not negative
		for at := int64(0); at < info.Size() && err == nil && ctx.Err() == nil; at += step {
			err = unix.Fadvise(int(file.Fd()), at, step, unix.FADV_WILLNEED)
		}
	}
	if err != nil {
		return fmt.Errorf("store: read ahead: %w", err)
	}
	return nil
}
