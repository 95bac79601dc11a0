package store

import (
	"bytes"
	"crypto/subtle"
	"encoding/binary"
	"hash/crc32"

	"serasi/node/domain/data/table"
)

// A fingerprint stands for a set of stored rows, and takes no decryption to compute. Each write gives a
// row a new nonce and so a new authentication tag. The checksum notices damage on the disk as well.
// Deliberate changes to the file are left to the marks.
type fingerprint struct {
	tags     [16]byte // XOR of all
	checksum uint32
}

func (f *fingerprint) add(value []byte) {
	f.checksum = crc32.Update(f.checksum, castagnoli, value)
	subtle.XORBytes(f.tags[:], f.tags[:], value[max(0, len(value)-len(f.tags)):])
}

func (f *fingerprint) sum() (sum [20]byte) {
	binary.BigEndian.PutUint32(sum[copy(sum[:], f.tags[:]):], f.checksum)
	return sum
}

// Fingerprint is described at memindex.View.
func (v *view) Fingerprint(t table.Name, owner, idPrefix string) ([20]byte, error) {
	var rows fingerprint
	prefix := rowKey(t, owner, idPrefix)
	err := v.scan(v.file.cursor(v.rows), prefix, prefix, func(c cell) (bool, error) {
		rows.add(c.value)
		return true, nil
	})
	return rows.sum(), err
}

// Owners is described at memindex.View.
func (v *view) Owners(after string, yield func(owner string, fingerprint [20]byte) bool) error {
	var current []byte
	var rows fingerprint
	more := true
	err := v.scan(v.file.cursor(v.rows), nil, ownerEnd(after), func(c cell) (bool, error) {
		_, owner, _, err := cutKey(c.key)
		if err != nil {
			return false, err
		}
		if !bytes.Equal(owner, current) {
			more = current == nil || yield(string(current), rows.sum())
			current, rows = owner, fingerprint{}
		}
		rows.add(c.value)
		return more, nil
	})
	if err == nil && more && current != nil {
		yield(string(current), rows.sum())
	}
	return err
}

// Focus is described at memindex.View.
func (v *view) Focus(owner string) {
	if v.visiting == nil {
		v.visiting = new(shelf)
	}
	v.visiting.owner, v.visiting.read = owner, false
}
