package store

import (
	"bytes"
	"crypto/cipher"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"serasi/node/platform/durable"
)

// Release 1.0 gave the node a second data key if damage took all its rows, and kept rows of a lost owner without
// the entry that names their key. This file reads the copies, backups and stores that it wrote in those states.

// A secondKey is a data key that a batch names for an owner that has one already.
type secondKey struct {
	box   cipher.AEAD
	first uint64 // number of the key that the owner keeps
}

// takeSecondKey keeps the key only for the documents that are sealed with it. Rows need none, because a piece has
// them in plain text. An erased owner does not return this way: its erasure is in a batch before its new key.
func (r *replaying) takeSecondKey(key, entry []byte) error {
	box, err := r.c.Vault.Box(key[8:])
	if err != nil {
		return fmt.Errorf("store: restore: %w", err)
	}
	no, keys := binary.BigEndian.Uint64(key), r.tx.Bucket(keysBucket)
	r.secondKeys[no] = secondKey{box: box, first: binary.BigEndian.Uint64(entry)}
	return keys.SetSequence(max(keys.Sequence(), no)) // the restored store continues the copy, and must not use the number again
}

// keptKey returns the number of the key that replaces the given one in the restored store.
func (r *replaying) keptKey(no uint64) uint64 {
	if second, found := r.secondKeys[no]; found && r.tx.Bucket(keysBucket).Get(keyNo(no)) == nil {
		return second.first
	}
	return no
}

func (r *replaying) documentBox(no uint64) (cipher.AEAD, error) {
	if r.keptKey(no) != no {
		return r.secondKeys[no].box, nil
	}
	return r.box(no)
}

// resealDocument rewrites a verified blob with the key that its owner keeps.
func (r *replaying) resealDocument(name string, second secondKey) error {
	box, err := r.box(second.first)
	if err != nil {
		return err
	}
	content, err := OpenSealedDocument(r.c.Dir, name)
	if err != nil {
		return err
	}
	err = durable.Write(filepath.Join(r.path(blobFolder), name), func(w io.Writer) error {
		if _, err := w.Write(binary.BigEndian.AppendUint64([]byte(blobMagic), second.first)); err != nil {
			return err
		}
		sealed := r.c.Vault.SealStream(w, box, blobPlace(name))
		if _, err := io.Copy(sealed, r.c.Vault.OpenStream(content, second.box, blobPlace(name))); err != nil {
			return err
		}
		return sealed.Close()
	})
	return errors.Join(err, content.Close())
}

// skipsKeylessRow reports whether a row of an incomplete backup belongs to an owner that the backup calls lost, and
// has come without its key. Nothing can open such a row, so all rows of its owner become a gap.
func (s *restoring) skipsKeylessRow(owner string, key, value []byte) bool {
	d := s.head.Lacks
	if d == nil {
		return false
	}
	h, _, err := cutHead(value)
	if err != nil || s.tx.Bucket(keysBucket).Get(keyNo(h.key)) != nil {
		return false
	}
	if !slices.Contains(d.Groups, groupOf(key)) {
		return false
	}
	d.addWholeGap(owner)
	s.got.Rows++ // the trailer counts it
	return true
}

// returnToKey gives an owner its first key back, and seals its rows with that. The second is then unclaimed.
func (f *filling) returnToKey(owner string, first, second uint64) (dataKey, error) {
	box, err := f.live.box(first, false)
	if err != nil {
		return dataKey{}, err
	}
	key := dataKey{first, box}
	f.add(inRows, ownerKey(owner), keyNo(first))
	f.claimed[first]++
	f.claimed[second]--
	f.MissingCases = max(0, f.MissingCases-1) // the first key had no entry, so it was counted as a lost owner
	cur := f.live.file.cursor(f.live.rows)
	prefix := ownerKey(owner)[:1+len(owner)]
	for name, value := cur.Seek(keyAfter(ownerKey(owner))); bytes.HasPrefix(name, prefix); name, value = cur.Next() {
		if err := f.addRow(f.live, name, value, key); err != nil {
			return dataKey{}, err
		}
	}
	return key, nil
}
