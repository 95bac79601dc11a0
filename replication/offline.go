package replication

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"go.etcd.io/bbolt"
	bbolterrors "go.etcd.io/bbolt/errors"

	"serasi/replication/ledger"
)

// Verify replays the whole ledger in a data folder, from its genesis into a file
// of its own that is removed after: every signature, every rule and every hash
// of the chain. It then compares every stored row with the replay. It changes nothing.
// If the node runs, it works on a copy of the
// file, up to the last event that was written there.
//
// The error wraps ErrDamaged if the file is damaged, and also ledger.ErrSnapshot if its history is not a true one.
func Verify(dir string) (h ledger.SnapshotHeader, err error) {
	return verify(dir, compareRows)
}

// VerifyAt is Verify that returns event n as well, for comparing it with what another
// balai has. It is zero if the ledger does not go so far.
func VerifyAt(dir string, n uint64) (h ledger.SnapshotHeader, e ledger.Event, err error) {
	h, err = verify(dir, func(stored, replayed *bbolt.Tx) error {
		e, _ = viewOnce(replayed).Event(n)
		return compareRows(stored, replayed)
	})
	return h, e, err
}

// Members verifies the ledger in dir as Verify does, and returns the members as
// they stand at its end.
func Members(dir string) (all []ledger.Member, err error) {
	_, err = verify(dir, func(_, replayed *bbolt.Tx) error {
		all = viewOnce(replayed).Members()
		return nil
	})
	return all, err
}

// SigningKeys verifies the ledger in dir as Verify does, and returns all keys that each member ever had.
func SigningKeys(dir string) (map[ledger.NodeID]ledger.Keys, error) {
	all := map[ledger.NodeID]ledger.Keys{}
	_, err := verify(dir, func(_, replayed *bbolt.Tx) error {
		v := viewOnce(replayed)
		for _, m := range v.Members() {
			all[m.Code] = v.Keys(m.Code)
		}
		return nil
	})
	return all, err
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
	for try := 0; errors.Is(err, bbolterrors.ErrTimeout) || try > 0 && try < copyTries && err != nil; try++ {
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

// verifyFile replays one file. The error is bbolterrors.ErrTimeout if somebody has it
// open.
func verifyFile(path, scratch string, look func(stored, replayed *bbolt.Tx) error) (h ledger.SnapshotHeader, err error) {
	err = readBook(path, 200*time.Millisecond, func(tx *bbolt.Tx) error {
		h, err = replayBook(context.Background(), tx, scratch, func(replayed *bbolt.Tx) error { return look(tx, replayed) })
		return err
	})
	return h, err
}

// readBook calls f on a ledger.db whose pages are whole.
func readBook(path string, timeout time.Duration, f func(*bbolt.Tx) error) (err error) {
	err = readBoltFile(path, timeout, func(tx *bbolt.Tx) error {
		if err := checkFormat(tx); err != nil {
			return err
		}
		return f(tx)
	})
	if err != nil {
		return fmt.Errorf("ledger.db: %w", err)
	}
	return nil
}

// Peek shows the ledger in a data folder whose node does not run, as it lies on
// the disk and without replaying it; what comes of it must not decide anything.
// The error says so if the file is damaged or in use.
func Peek(dir string, look func(ledger.View) error) error {
	return readBook(filepath.Join(dir, "ledger.db"), 2*time.Second, func(tx *bbolt.Tx) error { return look(viewOnce(tx)) })
}
