package replication

import (
	"errors"
	"os"
	"time"

	"go.etcd.io/bbolt"
	"golang.org/x/sys/unix"
)

// A readOnlyDB is a database that is open under a shared lock.
type readOnlyDB struct {
	*bbolt.DB
	file *os.File
}

func openReadOnly(path string, timeout time.Duration) (db readOnlyDB, err error) {
	keepFile := func(name string, flag int, mode os.FileMode) (*os.File, error) {
		file, err := os.OpenFile(name, flag, mode)
		db.file = file
		return file, err
	}
	db.DB, err = bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true, Timeout: timeout, OpenFile: keepFile})
	return db, err
}

// Close unlocks the file, which bbolt does only for writers. A child process has a copy of every
// descriptor between fork and exec, and that copy would keep the lock. No transaction may be open.
func (db readOnlyDB) Close() error {
	err := unix.Flock(int(db.file.Fd()), unix.LOCK_UN)
	return errors.Join(err, db.DB.Close())
}
