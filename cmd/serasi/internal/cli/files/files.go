// Package files writes files atomically, and reads them with a size limit or without following symbolic links.
package files

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"serasi/node/domain/input/textfile"
	"serasi/node/platform/durable"
)

// Write writes a file durably, whole or not at all.
func Write(path string, b []byte, mode os.FileMode) error { return durable.WriteFile(path, b, mode) }

// Rename durably renames a flushed file within its folder.
func Rename(from, to string) error { return durable.Rename(from, to) }

// WriteUnflushed writes a file whole or not at all, but a power cut may lose it.
func WriteUnflushed(path string, b []byte, mode os.FileMode) error {
	tmp := path + ".tmp"
	if err := os.WriteFile(tmp, b, mode); err != nil {
		return err
	}
	return os.Rename(tmp, path)
}

// Replace writes a file durably, whole or not at all, for the owner of another file.
func Replace(path string, content []byte, mode fs.FileMode, ownedLike fs.FileInfo) error {
	f, err := os.CreateTemp(filepath.Dir(path), ".new-")
	if err != nil {
		return err
	}
	err = fill(f, content, mode, ownedLike)
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return Rename(f.Name(), path)
}

// fill gives a new file its content, mode and owner.
func fill(f *os.File, content []byte, mode fs.FileMode, ownedLike fs.FileInfo) error {
	if _, err := f.Write(content); err != nil {
		return err
	}
	if err := f.Chmod(mode); err != nil {
		return err
	}
	owner, ok := ownedLike.Sys().(*syscall.Stat_t)
	if !ok {
		return nil
	}
	if os.Geteuid() == 0 || int(owner.Uid) != os.Geteuid() {
		return f.Chown(int(owner.Uid), int(owner.Gid))
	}
	return nil
}

// OpenRegular opens a file that another account may have replaced by a link or a pipe.
func OpenRegular(path string) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_RDONLY|syscall.O_NOFOLLOW|syscall.O_NONBLOCK, 0)
	if err != nil {
		return nil, err
	}
	if info, err := f.Stat(); err != nil || !info.Mode().IsRegular() {
		return nil, errors.Join(fmt.Errorf("%s is no plain file", path), f.Close())
	}
	return f, nil
}

// ReadRegular reads a small file of the data folder, where root must follow no link of the node's account.
func ReadRegular(path string) ([]byte, error) {
	f, err := OpenRegular(path)
	if err != nil {
		return nil, err
	}
	b, err := io.ReadAll(io.LimitReader(f, 64<<10))
	return b, errors.Join(err, f.Close())
}

// ReadAtMost reads the start of a file.
func ReadAtMost(path string, most int64) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // only read
	return io.ReadAll(io.LimitReader(f, most))
}

// ReadText reads a text file that a person brought, which Windows may have saved with a byte order mark or as UTF-16.
func ReadText(path string) ([]byte, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return textfile.Decode(content)
}

// FirstLine drops the line break that editors leave behind.
func FirstLine(b []byte) []byte {
	s, _, _ := strings.Cut(string(b), "\n")
	return []byte(strings.TrimRight(s, "\r"))
}
