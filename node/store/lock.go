package store

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sys/unix"

	"serasi/node/casework"
)

// A fileLock is an open file that this process has locked.
type fileLock struct{ *os.File }

// Close unlocks the file first. A child process has a copy of every descriptor between fork and exec,
// and that copy would keep the lock.
func (l *fileLock) Close() error {
	err := unix.Flock(int(l.Fd()), unix.LOCK_UN)
	return errors.Join(err, l.File.Close())
}

// takeLock locks the file at path for this process. A lock of its own is needed
// beside that of node.db, because compaction puts another file in its place.
func takeLock(path string, patience time.Duration) (*fileLock, error) {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("store: lock: %w", err)
	}
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for end := time.Now().Add(patience); ; <-tick.C {
		err = unix.Flock(int(f.Fd()), unix.LOCK_EX|unix.LOCK_NB)
		if err == nil {
			return &fileLock{f}, nil
		}
		if !errors.Is(err, unix.EWOULDBLOCK) || time.Now().After(end) {
			break
		}
	}
	if errors.Is(err, unix.EWOULDBLOCK) {
		err = casework.Conflict.Because("another process uses %s: stop that node first", filepath.Dir(path))
	}
	return nil, errors.Join(err, f.Close())
}

// InUse reports whether a process has the store in dir open. It changes nothing.
func InUse(dir string) bool {
	f, err := os.OpenFile(filepath.Join(dir, lockName), os.O_RDWR, 0)
	if err != nil {
		return false
	}
	err = unix.Flock(int(f.Fd()), unix.LOCK_EX|unix.LOCK_NB)
	_ = (&fileLock{f}).Close() // nothing was written
	return errors.Is(err, unix.EWOULDBLOCK)
}
