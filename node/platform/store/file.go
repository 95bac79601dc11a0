package store

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"serasi/node/domain"
	"serasi/node/platform/durable"
)

// writeFile makes dir/name from what write writes: whole and durable, or absent.
func (db *DB) writeFile(dir, name string, write func(io.Writer) error) error {
	if err := durable.Write(filepath.Join(dir, name), write); err != nil {
		return fileErr(err)
	}
	return nil
}

// fileErr turns a full disk into an error that people can read.
func fileErr(err error) error {
	if Full(err) {
		return errFull()
	}
	if kind, _ := domain.Explain(err); kind != domain.Internal {
		return err
	}
	return fmt.Errorf("store: write file: %w", err)
}

// copyUpTo copies r to w while ctx lives. More than limit bytes are Invalid.
func copyUpTo(ctx context.Context, w io.Writer, r io.Reader, limit int64) (int64, error) {
	n, err := io.Copy(w, ctxReader{ctx, io.LimitReader(r, limit+1)})
	if err == nil && n > limit {
		err = domain.Invalid.Because("the file is larger than %d MiB", limit>>20)
	}
	return n, err
}

type ctxReader struct {
	ctx context.Context
	r   io.Reader
}

func (c ctxReader) Read(p []byte) (int, error) {
	if err := c.ctx.Err(); err != nil {
		return 0, err
	}
	return c.r.Read(p)
}

// dropFile removes a file now, or when the backups under way have read it.
func (db *DB) dropFile(path string) error {
	db.blobs.mu.Lock()
	held := db.blobs.holds > 0
	if name := filepath.Base(path); isBlobName(name) {
		db.blobs.removed[name] = true
		delete(db.blobs.suspects, name)
		delete(db.blobs.unnamed, name)
	}
	if held {
		db.blobs.dropped = append(db.blobs.dropped, path)
	}
	db.blobs.mu.Unlock()
	if held {
		return nil
	}
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("store: %w", err)
	}
	return nil
}

// hold keeps all files of blobs and packets until release is called.
func (db *DB) hold() (release func()) {
	db.blobs.mu.Lock()
	db.blobs.holds++
	db.blobs.mu.Unlock()
	return func() {
		db.blobs.mu.Lock()
		db.blobs.holds--
		var due []string
		if db.blobs.holds == 0 {
			due, db.blobs.dropped = db.blobs.dropped, nil
		}
		db.blobs.mu.Unlock()
		for _, path := range due {
			if err := db.dropFile(path); err != nil {
				db.cfg.Log.Error("a file stays until the next sweep", "err", err)
			}
		}
	}
}
