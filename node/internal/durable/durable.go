// Package durable writes files so that a power cut leaves the old content or the new, never a part.
package durable

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
)

// tempPrefix hides an unfinished file from a script that copies "*".
const tempPrefix = ".new-"

// A File gets its name when it is committed. Only its owner may read it.
type File struct {
	temp *os.File
	path string
}

// Create begins a file that will replace path. End it with Commit or Discard.
func Create(path string) (*File, error) {
	temp, err := os.CreateTemp(filepath.Dir(path), tempPrefix)
	if err != nil {
		return nil, err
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
	if err := os.Rename(f.temp.Name(), f.path); err != nil {
		return err
	}
	return SyncDir(filepath.Dir(f.path))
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

// SyncDir makes the creations, renames and removals in a folder durable.
func SyncDir(dir string) error {
	f, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

// IsUnfinished reports whether name is that of a file that is being written, or that a crash left.
func IsUnfinished(name string) bool { return strings.HasPrefix(name, tempPrefix) }
