package datadir

import (
	"bytes"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"

	"serasi/node/platform/durable"
)

// markerFile tells a data folder from its copies. It holds its own inode and time of birth, which no copy can set.
// A node replaces it when it starts and when it stops, so an older copy that is written over it does not fit either.
const markerFile = "copy-marker"

type marker struct {
	id   string // of the folder, the same from start to start
	file string // the birthmark of the file that it was written to
}

func (m marker) encode() []byte {
	text := fmt.Appendf(nil, "1\n%s\n%s\n", m.id, m.file)
	return fmt.Appendf(text, "%08x\n", crc32.ChecksumIEEE(text))
}

func decodeMarker(text []byte) (m marker, isSound bool) {
	lines := strings.Split(string(text), "\n")
	if len(lines) < 3 {
		return m, false
	}
	m = marker{id: lines[1], file: lines[2]}
	return m, bytes.Equal(m.encode(), text)
}

func birthmarkOf(path string) (string, error) {
	var s unix.Statx_t
	err := unix.Statx(unix.AT_FDCWD, path, 0, unix.STATX_INO|unix.STATX_BTIME, &s)
	return fmt.Sprintf("%d %d.%09d", s.Ino, s.Btime.Sec, s.Btime.Nsec), err
}

// DiskID is the same at each start, and another in a copy of the folder. It is empty before NoticeCopy.
func (f *Folder) DiskID() string { return f.disk }

// readDiskID takes a new id from the lock file where it can, because earlier releases know only that one.
func (f *Folder) readDiskID() (string, error) {
	if ask := f.Config.Tuning.System.Disk; ask != nil {
		return ask()
	}
	lock, err := f.DB.Birthmark()
	if err != nil {
		return "", err
	}
	path := filepath.Join(f.Config.Dir, markerFile)
	text, _ := os.ReadFile(path) // an earlier release wrote none
	m, isSound := decodeMarker(text)
	if !isSound {
		return lock, nil
	}
	file, err := birthmarkOf(path)
	switch {
	case err != nil:
		return "", err
	case m.file == file:
		return m.id, nil
	case m.id != lock:
		return lock, nil
	}
	return file, nil // the folder was overwritten in place
}

// renewMarker only logs a failure: the former marker gives the same id again.
func (f *Folder) renewMarker() {
	if f.disk == "" || f.Config.Tuning.System.Disk != nil {
		return
	}
	if err := writeMarker(f.Config.Dir, f.disk); err != nil {
		f.Log.Warn("the marker that tells this folder from a copy is not renewed", "err", err)
	}
}

func writeMarker(dir, id string) error {
	file, err := os.CreateTemp(dir, ".new-") // the store removes what a crash leaves
	if err != nil {
		return err
	}
	birthmark, err := birthmarkOf(file.Name())
	if err == nil {
		_, err = file.Write(marker{id, birthmark}.encode())
	}
	if err := errors.Join(err, file.Sync(), file.Close()); err != nil {
		return errors.Join(err, os.Remove(file.Name()))
	}
	return durable.Rename(file.Name(), filepath.Join(dir, markerFile))
}
