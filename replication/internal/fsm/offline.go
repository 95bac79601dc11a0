package fsm

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

// VerifyFolder replays the ledger in dir, shows the result to look, and compares every stored row with it.
func VerifyFolder(dir string, look func(replayed ledger.View)) (ledger.SnapshotHeader, error) {
	return verify(dir, func(stored, replayed *bbolt.Tx) error {
		look(viewOnce(replayed))
		return compareRows(stored, replayed)
	})
}

// ReplayFolder is VerifyFolder for a caller that needs only the events to be intact.
func ReplayFolder(dir string, look func(replayed ledger.View)) error {
	_, err := verify(dir, func(_, replayed *bbolt.Tx) error {
		look(viewOnce(replayed))
		return nil
	})
	return err
}

// Peek shows the stored rows of a stopped node without verifying them.
func Peek(dir string, look func(ledger.View) error) error {
	return readFile(filepath.Join(dir, "ledger.db"), 2*time.Second, func(tx *bbolt.Tx) error { return look(viewOnce(tx)) })
}

// verify replays the ledger in dir and shows both files to look.
func verify(dir string, look func(stored, replayed *bbolt.Tx) error) (h ledger.SnapshotHeader, err error) {
	scratch, err := os.MkdirTemp("", "serasi-verify-")
	if err != nil {
		return h, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	path := filepath.Join(dir, "ledger.db")
	h, err = verifyFile(path, scratch, look)
	for try := 0; errors.Is(err, bolterrors.ErrTimeout) || try > 0 && try < copyTries && err != nil; try++ {
		// A copy of a file that is being written may be torn. It then tells no
		// true history, and the next one is tried; a history that is false stays
		// false in all of them.
		copied := filepath.Join(scratch, "copy.db")
		if err = copyFile(path, copied); err == nil {
			h, err = verifyFile(copied, scratch, look)
		}
	}
	return h, err
}

const copyTries = 5

func copyFile(from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	out, err := os.Create(to)
	if err != nil {
		return errors.Join(err, in.Close())
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Close(), in.Close())
}

// verifyFile replays one file. The error is bolterrors.ErrTimeout if somebody has it
// open.
func verifyFile(path, scratch string, look func(stored, replayed *bbolt.Tx) error) (h ledger.SnapshotHeader, err error) {
	err = readFile(path, 200*time.Millisecond, func(tx *bbolt.Tx) error {
		h, err = replayEvents(context.Background(), tx, scratch, func(replayed *bbolt.Tx) error { return look(tx, replayed) })
		return err
	})
	return h, err
}

// readFile calls f on a ledger.db whose pages are whole.
func readFile(path string, timeout time.Duration, f func(*bbolt.Tx) error) (err error) {
	err = disk.ReadBoltFile(path, timeout, func(tx *bbolt.Tx) error {
		if err := checkFormat(tx); err != nil {
			return err
		}
		return readIn(tx, f)
	})
	if err != nil {
		return fmt.Errorf("ledger.db: %w", err)
	}
	return nil
}
