// Package durable writes files so that a power cut leaves the old content or the new, never a part.
package durable

import (
	"crypto/rand"
	"errors"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
)

// tempPrefix hides an unfinished file from a script that copies "*".
const tempPrefix = ".new-"

// A File gets its name when it is committed.
type File struct {
	temp *os.File
	path string
}

// Create begins a file that only its owner may read, to replace path. End it with Commit or Discard.
func Create(path string) (*File, error) { return create(path, 0o600) }

func create(path string, mode os.FileMode) (*File, error) {
	temp, err := os.OpenFile(filepath.Join(filepath.Dir(path), tempPrefix+rand.Text()), os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return nil, &os.PathError{Op: "open", Path: path, Err: errors.Unwrap(err)} // the temporary name would confuse
	}
	return &File{temp: temp, path: path}, nil
}

func (f *File) Write(p []byte) (int, error) { return f.temp.Write(p) }

// Commit flushes the content, gives it its name, and flushes the folder.
func (f *File) Commit() error {
	defer f.Discard()
	if err := errors.Join(f.temp.Sync(), f.temp.Close()); err != nil {
		return err
	}
	return Rename(f.temp.Name(), f.path)
}

// CommitUnsynced gives the file its name, and flushes nothing. A power cut may then leave any content under that name.
func (f *File) CommitUnsynced() error {
	if err := f.temp.Close(); err != nil {
		return err
	}
	return os.Rename(f.temp.Name(), f.path)
}

// Discard removes the file unless it was committed.
func (f *File) Discard() {
	_ = f.temp.Close()
	_ = os.Remove(f.temp.Name())
}

// Write replaces path with what write produces. If write fails, path stays as it was.
func Write(path string, write func(io.Writer) error) error {
	f, err := Create(path)
	if err != nil {
		return err
	}
	defer f.Discard()
	if err := write(f); err != nil {
		return err
	}
	return f.Commit()
}

// WriteFile is a durable os.WriteFile.
func WriteFile(path string, content []byte, mode os.FileMode) error {
	f, err := create(path, mode)
	if err != nil {
		return err
	}
	defer f.Discard()
	if _, err := f.Write(content); err != nil {
		return err
	}
	return f.Commit()
}

// Rename is a durable os.Rename within one folder, for a file that is flushed already.
func Rename(from, to string) error {
	if err := os.Rename(from, to); err != nil {
		return err
	}
	return SyncDir(filepath.Dir(to))
}

// SyncDir makes the creations, renames and removals in a folder durable. Windows and some network drives cannot.
func SyncDir(dir string) error {
	if runtime.GOOS == "windows" {
		return nil
	}
	f, err := os.Open(dir)
	if err != nil {
		return err
	}
	err = f.Sync()
	if errors.Is(err, syscall.EINVAL) || errors.Is(err, errors.ErrUnsupported) {
		err = nil
	}
	return errors.Join(err, f.Close())
}

// IsUnfinished reports whether name is that of a file that is being written, or that a crash left.
func IsUnfinished(name string) bool { return strings.HasPrefix(name, tempPrefix) }
