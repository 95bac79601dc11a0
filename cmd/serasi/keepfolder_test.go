package main

import (
	"archive/tar"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"serasi/cmd/serasi/internal/demo"
)

// keepFolder plays the demo with a program and keeps all that it left, but what only
// takes up room.
func keepFolder(t *testing.T, to, program string) {
	t.Helper()
	dir := t.TempDir()
	_, stop := playDemo(t, demo.Options{Dir: dir, Once: true, Keep: true, Program: func(string) string { return program }})
	charts := writeChart(t, readDemo(t, dir))
	said := inquire(t, readDemo(t, dir))
	said.addCharts(t, readDemo(t, dir), charts)
	answers, err := json.Marshal(said)
	stop()
	if err = errors.Join(err, os.WriteFile(filepath.Join(dir, "answers.json"), answers, 0o600)); err != nil {
		t.Fatal(err)
	}
	f, err := os.Create(to)
	if err != nil {
		t.Fatal(err)
	}
	packed, err := gzip.NewWriterLevel(f, gzip.BestCompression)
	if err != nil {
		t.Fatal(err)
	}
	all := tar.NewWriter(packed)
	err = filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		name, _ := filepath.Rel(dir, path)
		if base := filepath.Base(path); err != nil || d.IsDir() || base == "ballast" || base == "demo.json" || filepath.Ext(base) == ".log" || filepath.Ext(base) == ".backup" {
			return err
		}
		content, err := os.ReadFile(path)
		return errors.Join(err, all.WriteHeader(&tar.Header{Name: name, Mode: 0o600, Size: int64(len(content))}), write(all, content))
	})
	if err = errors.Join(err, all.Close(), packed.Close(), f.Close()); err != nil {
		t.Fatal(err)
	}
}

func write(w io.Writer, b []byte) error {
	_, err := w.Write(b)
	return err
}

// folderLocks has a *sync.Mutex for each kept folder.
var folderLocks sync.Map

// useAlone keeps other tests from a kept folder until t ends. Its copies have the same ports and keys,
// so one could take the port of the other's stopped node, and be taken for that node.
func useAlone(t *testing.T, folder string) {
	entry, _ := folderLocks.LoadOrStore(folder, new(sync.Mutex))
	lock := entry.(*sync.Mutex)
	lock.Lock()
	t.Cleanup(lock.Unlock)
}

// unpack leaves holes where a file holds nothing: logs are as long as they may grow.
func unpack(t *testing.T, from, dir string) {
	t.Helper()
	useAlone(t, from)
	f, err := os.Open(from)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()
	packed, err := gzip.NewReader(f)
	if err != nil {
		t.Fatal(err)
	}
	all := tar.NewReader(packed)
	for {
		h, err := all.Next()
		if errors.Is(err, io.EOF) {
			return
		}
		if err == nil {
			err = unpackFile(all, filepath.Join(dir, filepath.FromSlash(h.Name)), h.Size)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

func unpackFile(from io.Reader, path string, size int64) (err error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	f, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	block, empty := make([]byte, 64<<10), make([]byte, 64<<10)
	for at := int64(0); at < size; at += int64(len(block)) {
		n, err := io.ReadFull(from, block[:min(size-at, int64(len(block)))])
		if err != nil {
			return err
		}
		if string(block[:n]) == string(empty[:n]) {
			continue
		}
		if _, err := f.WriteAt(block[:n], at); err != nil {
			return err
		}
	}
	return f.Truncate(size)
}
