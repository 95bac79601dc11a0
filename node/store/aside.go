package store

import (
	"bufio"
	"bytes"
	"context"
	"crypto/cipher"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"go.etcd.io/bbolt"

	"serasi/node/casework"
)

// What was made of all rows can be put aside at a stop, so that the next start need not make it again.
// The file is: the length of a wrapped data key (one byte), that key, and a sealed stream. The stream is
// bound to the marks, so it opens only beside the very rows that it was made of. Its key is of this
// epoch and no turn renews it, so any erasure destroys it, also one by a program that does not know the file.
const asideName = "aside"

// asideKey is the number under which that key is wrapped. No owner ever gets it.
const asideKey = 1<<64 - 1

// An aside is the file that Open found. It has no name on the disk any more.
type aside struct {
	file   *os.File
	place  []byte
	moment uint64
}

// asidePlace stands for all rows in the file, and for its last commit.
func (db *DB) asidePlace(tx *bbolt.Tx) ([]byte, error) {
	m, err := db.seal.read(tx)
	if err != nil {
		return nil, err
	}
	seq, err := readSeq(tx)
	sum := sha256.New()
	for i := range m.marks {
		sum.Write(m.marks[i][:])
	}
	return sum.Sum(binary.BigEndian.AppendUint64([]byte("serasi aside 1\x00"), seq)), err
}

// PutAside keeps what write makes of a view for the next Open. It is for the last moment before Close:
// any later commit makes it worthless.
func (db *DB) PutAside(ctx context.Context, write func(casework.Tx, io.Writer) error) error {
	if err := db.runExclusive(ctx, db.checkpointAll); err != nil {
		return err
	}
	return db.read(func(v *view) error {
		if v.mem.Len() > 0 {
			return nil // somebody still writes, and the marks do not have it
		}
		place, err := db.asidePlace(v.rows.Tx())
		if err != nil {
			return err
		}
		key, wrapped, err := newKey(db.cfg.Vault, asideKey)
		if err != nil {
			return err
		}
		// It needs no sync: a file that is not whole does not open.
		half := db.path(halfMade + asideName)
		file, err := os.OpenFile(half, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
		if err != nil {
			return fmt.Errorf("store: %w", err)
		}
		_, err = file.Write(append([]byte{byte(len(wrapped))}, wrapped...))
		sealed := db.cfg.Vault.SealStream(file, key.box, place)
		buffered := bufio.NewWriter(sealed)
		if err = errors.Join(err, write(v, buffered), buffered.Flush(), sealed.Close(), file.Close()); err == nil {
			err = os.Rename(half, db.path(asideName))
		}
		if err != nil {
			return fmt.Errorf("store: put aside: %w", errors.Join(err, os.Remove(half)))
		}
		return nil
	})
}

// findAside takes the file off the disk before anything is written, so that no crash leaves it behind.
func (db *DB) findAside() error {
	file, err := os.Open(db.path(asideName))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		db.cfg.Log.Warn("what was put aside at the last stop cannot be read", "err", err)
		return nil
	}
	found := &aside{file: file, moment: db.moment}
	db.aside.Store(found)
	if err := os.Remove(file.Name()); err != nil {
		return fmt.Errorf("store: %w", err)
	}
	return db.file.View(func(tx *bbolt.Tx) (err error) {
		found.place, err = db.asidePlace(tx)
		return err
	})
}

// TakeAside returns what PutAside kept, once, and the moment of this store whose rows it was made of.
// It returns nil if there is nothing, or if a row was written or erased in between.
func (db *DB) TakeAside() (content []byte, moment uint64) {
	found := db.aside.Swap(nil)
	if found == nil {
		return nil, 0
	}
	defer func() { _ = found.file.Close() }() // it was only read
	var all bytes.Buffer
	from := bufio.NewReader(found.file)
	box, err := db.asideBox(from)
	if err == nil {
		_, err = all.ReadFrom(db.cfg.Vault.OpenStream(from, box, found.place))
	}
	if err != nil {
		db.cfg.Log.Info("what was put aside at the last stop does not fit the rows any more")
		return nil, 0
	}
	return all.Bytes(), found.moment
}

func (db *DB) asideBox(from *bufio.Reader) (cipher.AEAD, error) {
	n, err := from.ReadByte()
	if err != nil {
		return nil, err
	}
	wrapped := make([]byte, n)
	if _, err := io.ReadFull(from, wrapped); err != nil {
		return nil, err
	}
	return unwrapBox(db.cfg.Vault, wrapped, asideKey)
}
