package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sys/unix"

	"serasi/node/domain"
)

// A fileLock is an open file that this process has locked.
//
// It is empty after an orderly end. During a run it holds inUse, and then the number of the last commit with a
// checksum. That number is never synced, so it may be too low. A journal that ends before it has lost commits.
type fileLock struct {
	*os.File
	birthmark    string // a copy of a running node's folder may have an older journal, so its number does not count
	acknowledged uint64 // as the last run left it
}

const inUse = "in use\n"

// beginRun reads what the last run left, and reports whether that did not end in order.
func (l *fileLock) beginRun(birthmark string) (unclean bool, err error) {
	l.birthmark = birthmark
	left := make([]byte, len(inUse)+8+4)
	n, _ := l.ReadAt(left, 0) // what cannot be read says nothing
	if seq := binary.BigEndian.Uint64(left[len(inUse):]); bytes.Equal(left[len(inUse):], l.encodeCommit(seq)) {
		l.acknowledged = seq
	}
	if n > 0 {
		return true, nil
	}
	_, err = l.WriteAt([]byte(inUse), 0)
	if err = errors.Join(err, l.Sync()); err != nil {
		return false, fmt.Errorf("store: lock: %w", err)
	}
	return false, nil
}

func (l *fileLock) encodeCommit(seq uint64) []byte {
	b := binary.BigEndian.AppendUint64(make([]byte, 0, 12), seq)
	return binary.BigEndian.AppendUint32(b, crc32.Update(crc32.Checksum(b, castagnoli), castagnoli, []byte(l.birthmark)))
}

func (l *fileLock) noteCommit(seq uint64) {
	_, _ = l.WriteAt(l.encodeCommit(seq), int64(len(inUse))) // a lower number stays true
}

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
			return &fileLock{File: f}, nil
		}
		if !errors.Is(err, unix.EWOULDBLOCK) || time.Now().After(end) {
			break
		}
	}
	if errors.Is(err, unix.EWOULDBLOCK) {
		err = domain.Conflict.Because("another process uses %s: stop that node first", filepath.Dir(path))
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
	_ = (&fileLock{File: f}).Close() // nothing was written
	return errors.Is(err, unix.EWOULDBLOCK)
}
