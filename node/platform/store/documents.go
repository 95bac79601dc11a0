package store

import (
	"bytes"
	"context"
	"crypto/cipher"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"

	"serasi/node/platform/durable"
	"serasi/node/platform/loop"
)

// Documents finds damaged blobs, and puts good copies in their place.
type Documents struct{ db *DB }

// Documents returns the repair of the store's blobs.
func (db *DB) Documents() Documents { return Documents{db} }

// Alarm rings when a blob was found damaged, or a reader has missed one.
func (d Documents) Alarm() <-chan struct{} { return d.db.blobs.alarm }

// Suspects lists the blobs that a reader found damaged or missing, and that were not repaired or given up since.
func (d Documents) Suspects() []string {
	d.db.blobs.mu.Lock()
	defer d.db.blobs.mu.Unlock()
	return slices.Sorted(maps.Keys(d.db.blobs.suspects))
}

// Suspect adds a blob to the Suspects.
func (d Documents) Suspect(name string) {
	d.db.blobs.mu.Lock()
	known := d.db.blobs.suspects[name]
	d.db.blobs.suspects[name] = true
	d.db.blobs.mu.Unlock()
	if !known {
		loop.Wake(d.db.blobs.alarm)
	}
}

func (d Documents) acquit(name string) {
	d.db.blobs.mu.Lock()
	defer d.db.blobs.mu.Unlock()
	delete(d.db.blobs.suspects, name)
}

func (d Documents) path(name string) string { return filepath.Join(d.db.path(blobFolder), name) }

// Verify reads a blob from the device. The error is ErrDamaged if it does not open, and fs.ErrNotExist if it
// is not there or its key is gone.
func (d Documents) Verify(name string) error {
	err := scrubBlob(d.db.cfg.Vault, d.box, d.path(name))
	switch {
	case err == nil:
		d.acquit(name)
		return nil
	case isSystemFailure(err), errors.Is(err, errKeyUnread), errors.Is(err, errKeyGone):
		return err
	}
	d.Suspect(name)
	return fmt.Errorf("%w: %w", err, ErrDamaged)
}

// These say nothing about the blob.
var (
	errKeyUnread = errors.New("store: the key of a blob cannot be read now")
	errKeyGone   = fmt.Errorf("store: the key of a blob is erased or lost: %w", fs.ErrNotExist)
)

func (d Documents) box(no uint64) (box cipher.AEAD, err error) {
	var unopened error
	var existed bool
	err = d.db.read(func(v *view) error {
		box, unopened = v.box(no, false)
		existed = no <= v.keys.Sequence()
		return nil
	})
	switch {
	case err != nil:
		return nil, errKeyUnread
	case unopened != nil && existed:
		return nil, errKeyGone
	}
	return box, unopened
}

// Replace makes sealed, as SealedDocument gave it, the content of a blob, if it opens. The owner spares a
// search through all keys, and may be wrong or empty.
func (d Documents) Replace(ctx context.Context, name, owner string, sealed io.Reader) (good bool, err error) {
	if !isBlobName(name) {
		return false, nil
	}
	const probe = 128 << 10 // more than a chunk of the stream
	start, err := io.ReadAll(io.LimitReader(sealed, probe))
	if err != nil {
		return false, err
	}
	key, err := d.keyOf(ctx, name, owner, start)
	if err != nil || key.no == 0 {
		return false, err
	}
	if err := d.db.roomLeft(); err != nil {
		return false, err
	}
	file, err := durable.Create(d.path(name))
	if err != nil {
		return false, fileErr(err)
	}
	defer file.Discard()
	copied := &failableWriter{w: file}
	_, _ = copied.Write(append([]byte(blobMagic), keyNo(key.no)...))
	content := io.TeeReader(ctxReader{ctx, io.MultiReader(bytes.NewReader(start), sealed)}, copied)
	_, damage := io.Copy(io.Discard, d.db.cfg.Vault.OpenStream(content, key.box, blobPlace(name)))
	if copied.err != nil || damage != nil {
		return false, errors.Join(copied.err, ctx.Err())
	}
	if err := file.Commit(); err != nil {
		return false, fileErr(err)
	}
	d.acquit(name)
	d.db.blobs.noteWritten(name)
	d.db.cfg.Repaired(blobFolder)
	return true, nil
}

// A failableWriter keeps its first error, which a reader of a TeeReader cannot tell from damage.
type failableWriter struct {
	w   io.Writer
	err error
}

func (f *failableWriter) Write(p []byte) (n int, _ error) {
	if f.err == nil {
		n, f.err = f.w.Write(p)
	}
	return n, f.err
}

// keyOf returns the data key that opens the start of a blob; its number is 0 if none does.
func (d Documents) keyOf(ctx context.Context, name, owner string, start []byte) (key dataKey, err error) {
	opens := func(k dataKey) bool {
		_, err := d.db.cfg.Vault.OpenStream(bytes.NewReader(start), k.box, blobPlace(name)).Read(make([]byte, 1))
		return err == nil || errors.Is(err, io.EOF)
	}
	r, err := d.db.settled(ctx)
	if err != nil {
		return key, err
	}
	defer r.end()
	v := r.view(newMemory())
	if k, err := v.storedKey(owner); err == nil && k.no != 0 && opens(k) {
		return k, nil
	}
	cur := r.cursor(v.keys)
	for number, wrapped := cur.Seek(keyNo(ownKey + 1)); number != nil && ctx.Err() == nil; number, wrapped = cur.Next() {
		no, _ := readKeyNo(number)
		if box, err := unwrapBox(d.db.cfg.Vault, wrapped, no); err == nil && opens(dataKey{no, box}) {
			return dataKey{no, box}, nil
		}
	}
	return key, r.outcome(ctx.Err())
}

// GiveUp moves a damaged blob of which no good copy was found to the AsideFolder. It is missing from then on.
func (d Documents) GiveUp(name string) error {
	err := d.Verify(name)
	if errors.Is(err, ErrDamaged) {
		var aside string
		if aside, err = prepareAside(d.db.cfg.Dir, name, d.db.cfg.Now()); err == nil {
			err = durable.Rename(d.path(name), aside)
		}
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	d.acquit(name)
	return nil
}

// A watchedBlob reports the damage that its reader meets.
type watchedBlob struct {
	content   io.Reader
	file      io.Closer
	name      string
	documents Documents
}

func (b watchedBlob) Close() error { return b.file.Close() }

func (b watchedBlob) Read(p []byte) (int, error) {
	n, err := b.content.Read(p)
	if err == nil || errors.Is(err, io.EOF) || isSystemFailure(err) {
		return n, err
	}
	b.documents.Suspect(b.name)
	return n, fmt.Errorf("%w: %w", err, ErrDamaged)
}
