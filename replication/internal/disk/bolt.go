package disk

import (
	"errors"
	"fmt"
	"os"
	"time"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
	"golang.org/x/sys/unix"

	"serasi/replication/pages"
)

// CheckBoltFile checks the pages of a file that nobody has open for writing. A missing file is damaged too.
func CheckBoltFile(path string) error {
	err := ReadBoltFile(path, 2*time.Second, func(*bbolt.Tx) error { return nil })
	if errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return err
}

// ReadBoltFile calls f on a file whose pages are whole. The error wraps ErrDamaged if they are not.
func ReadBoltFile(path string, timeout time.Duration, f func(*bbolt.Tx) error) (err error) {
	defer RecoverDamage(&err, TrapFaults())
	info, err := os.Stat(path)
	if err != nil {
		return err
	}
	if info.Size() == 0 {
		return fmt.Errorf("%w: it is empty", ErrDamaged)
	}
	db, err := pages.OpenReadOnly(path, timeout)
	if err != nil && !errors.Is(err, bolterrors.ErrTimeout) && IsDamage(err) {
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	return db.View(func(tx *bbolt.Tx) error {
		if err := CheckPages(db.File, tx); err != nil {
			return err
		}
		return f(tx)
	})
}

// CheckPages checks the tree that tx sees in file. The error wraps ErrDamaged if a page is faulty.
//
// bbolt trusts its pages. When it opens a file for writing it walks them in a goroutine of its own, where a panic
// ends the process. So they must be checked before.
func CheckPages(file *os.File, tx *bbolt.Tx) (err error) {
	info, err := file.Stat()
	if err != nil {
		return err
	}
	data, err := unix.Mmap(int(file.Fd()), 0, int(tx.Size()), unix.PROT_READ, unix.MAP_SHARED)
	if err != nil {
		return fmt.Errorf("map the file: %w", err)
	}
	defer func() {
		unmapErr := unix.Munmap(data)
		err = errors.Join(err, unmapErr)
	}()
	faults := pages.CountFaults(pages.File{
		Data:     data[:min(tx.Size(), info.Size())], // the file may have been cut
		PageSize: tx.DB().Info().PageSize,
		Root:     uint64(tx.Cursor().Bucket().Root()),
		TxID:     uint64(tx.ID()),
	})
	if faults > 0 {
		return fmt.Errorf("%w: its pages have %d faults", ErrDamaged, faults)
	}
	return nil
}
