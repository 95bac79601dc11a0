package pages

import (
	"errors"
	"os"
	"time"

	"go.etcd.io/bbolt"
	"golang.org/x/sys/unix"
)

// A ReadOnlyDB is a database that is open under a shared lock.
type ReadOnlyDB struct {
	*bbolt.DB
	File *os.File
}

// OpenReadOnly opens a file whose pages are not checked yet. It waits up to timeout for a writer to close it.
func OpenReadOnly(path string, timeout time.Duration) (db ReadOnlyDB, err error) {
	keepFile := func(name string, flag int, mode os.FileMode) (*os.File, error) {
		file, err := os.OpenFile(name, flag, mode)
		db.File = file
		return file, err
	}
	db.DB, err = bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true, Timeout: timeout, OpenFile: keepFile})
	return db, err
}

// Close unlocks the file, which bbolt does only for writers. A child process has a copy of every
// descriptor between fork and exec, and that copy would keep the lock. No transaction may be open.
func (db ReadOnlyDB) Close() error {
	err := unix.Flock(int(db.File.Fd()), unix.LOCK_UN)
	return errors.Join(err, db.DB.Close())
}
