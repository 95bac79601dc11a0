package store

import (
	"bytes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"fmt"
	"hash"
	"hash/crc32"
	"iter"
	"slices"

	"go.etcd.io/bbolt"
)

// A row that is put back from an older copy of the disk opens, and one that was taken
// out leaves no gap: each is sealed by itself. So the file keeps marks, sums over all its
// rows as they were written last, in groups of owners. They are sealed with the number of
// the last commit, and the records of the journal are signed: whoever changes something
// while the node is off cannot make them fit.
const (
	markGroups = 1024
	markSize   = 16

	ownKey = 0 // number of the store's own key in the bucket keys; owners have others
)

var marksKey = []byte("marks") // of the bucket meta

type marks [markGroups][markSize]byte

// seal is the store's own key: for the marks and for the journal.
type seal struct {
	key []byte
	box cipher.AEAD
}

// newSeal draws the key and wraps it for the bucket keys.
func newSeal(v Vault) (s *seal, wrapped []byte, err error) {
	raw := make([]byte, 32)
	_, _ = rand.Read(raw) // never fails
	if wrapped, err = v.Wrap(keyPlace(ownKey), raw); err == nil {
		s, err = sealOf(v, raw)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("store: %w", err)
	}
	return s, wrapped, nil
}

func sealOf(v Vault, raw []byte) (*seal, error) {
	box, err := v.Box(raw)
	return &seal{key: raw, box: box}, err
}

// openSeal reads the key of a file.
func openSeal(v Vault, tx *bbolt.Tx) (*seal, error) {
	return unwrapSeal(v, tx.Bucket(keysBucket).Get(keyNo(ownKey)))
}

func unwrapSeal(v Vault, wrapped []byte) (*seal, error) {
	raw, err := v.Unwrap(keyPlace(ownKey), wrapped)
	if err != nil {
		return nil, fmt.Errorf("store: the store's own key: %w", err)
	}
	return sealOf(v, raw)
}

// marking is marks while rows change.
type marking struct {
	buf []byte
	marks
	mac hash.Hash
}

func (s *seal) marking() *marking { return &marking{mac: hmac.New(sha256.New, s.key)} }

// row adds a row to the marks or removes it: with XOR both are the same.
func (m *marking) row(key, value []byte) {
	if value == nil {
		return
	}
	m.mac.Reset()
	b := binary.BigEndian.AppendUint32(m.buf[:0], uint32(len(key))) //nolint:gosec // checkName bounds keys
	b = binary.BigEndian.AppendUint32(b, uint32(len(value)))        //nolint:gosec // maxRow bounds values
	// Head, nonce and tag of a sealed row are those of no other.
	b = append(append(b, key...), value[:min(len(value), 24)]...)
	m.buf = append(b, value[max(0, len(value)-16):]...)
	m.mac.Write(m.buf)
	group := &m.marks[groupOf(key)]
	subtle.XORBytes(group[:], group[:], m.mac.Sum(m.buf[:0]))
}

// groupOf is the group of the owner of a row.
func groupOf(key []byte) uint32 {
	return crc32.Checksum(key[:min(len(key), 1+int(key[0]))], castagnoli) % markGroups
}

func metaOf(tx *bbolt.Tx) iter.Seq2[[]byte, []byte] {
	return func(yield func(key, value []byte) bool) {
		cur := tx.Bucket(metaBucket).Cursor()
		for key, value := cur.First(); key != nil && yield(key, value); {
			key, value = cur.Next()
		}
	}
}

// marksPlace binds the marks to the last commit, to the list of tables that have rows of cases, and to the
// Damage: whoever leaves a table out hides its rows from every walk. It also returns the marks, sealed.
func marksPlace(meta iter.Seq2[[]byte, []byte]) (place, sealed []byte) {
	seq := make([]byte, 8)
	var tables, damage []byte
	for key, value := range meta {
		switch {
		case bytes.HasPrefix(key, ownedStart):
			tables = append(append(tables, key...), 0)
		case bytes.Equal(key, seqKey):
			seq = value
		case bytes.Equal(key, marksKey):
			sealed = value
		case bytes.Equal(key, damageKey):
			damage = value
		}
	}
	return slices.Concat([]byte("serasi marks\x00"), seq, tables, damage), sealed
}

// read returns the marks of a file.
func (s *seal) read(tx *bbolt.Tx) (*marking, error) { return s.open(metaOf(tx)) }

func (s *seal) open(meta iter.Seq2[[]byte, []byte]) (*marking, error) {
	place, sealed := marksPlace(meta)
	text, err := s.box.Open(nil, nil, sealed, place)
	if err != nil || len(text) != markGroups*markSize {
		return nil, fmt.Errorf("store: the marks of the file do not fit it, so a part of it is changed or older: %w", ErrDamaged)
	}
	m := s.marking()
	for i := range m.marks {
		copy(m.marks[i][:], text[i*markSize:])
	}
	return m, nil
}

// write keeps the marks with the number of the last commit, which is in tx already.
func (s *seal) write(tx *bbolt.Tx, m *marking) error {
	place, _ := marksPlace(metaOf(tx))
	text := make([]byte, 0, markGroups*markSize)
	for i := range m.marks {
		text = append(text, m.marks[i][:]...)
	}
	if err := tx.Bucket(metaBucket).Put(marksKey, s.box.Seal(nil, nil, text, place)); err != nil {
		return fmt.Errorf("store: %w", err)
	}
	return nil
}

// count makes the marks of the rows that are there.
func (s *seal) count(tx *bbolt.Tx) *marking {
	m := s.marking()
	cur := tx.Bucket(rowsBucket).Cursor()
	for key, value := cur.First(); key != nil; key, value = cur.Next() {
		m.row(key, value)
	}
	return m
}

// Altered returns in how many places rows are lost, or older than they were. It compares the whole
// file with its marks, and updates go on meanwhile.
func (db *DB) Altered() (places int, err error) {
	r, err := db.verified(db.ctx)
	if err != nil {
		return 0, err
	}
	defer r.end()
	return r.damage.Places(), nil
}

// upgrade turns an older file into one of this program. One of format 1 gets marks, and its keys
// are bound to that, so that nobody gets around the marks by calling the file an old one.
func (db *DB) upgrade(tx *bbolt.Tx) error {
	keys, meta := tx.Bucket(keysBucket), tx.Bucket(metaBucket)
	marked := meta.Get(formatKey)[0] > 1
	if err := putFormat(meta); err != nil {
		return err
	}
	if marked {
		return nil
	}
	type renewal struct{ key, value []byte }
	var renewed []renewal
	err := keys.ForEach(func(k, wrapped []byte) error {
		no, err := readKeyNo(k)
		if err != nil {
			return err
		}
		raw, err := db.cfg.Vault.Unwrap(keyPlaceOf1(no), wrapped)
		if err != nil {
			return fmt.Errorf("data key %d: %w", no, err)
		}
		defer clear(raw)
		again, err := db.cfg.Vault.Wrap(keyPlace(no), raw)
		renewed = append(renewed, renewal{keyNo(no), again})
		return err
	})
	if err != nil {
		return fmt.Errorf("store: upgrade the file: %w", err)
	}
	s, wrapped, err := newSeal(db.cfg.Vault)
	if err != nil {
		return err
	}
	for _, r := range append(renewed, renewal{keyNo(ownKey), wrapped}) {
		if err := keys.Put(r.key, r.value); err != nil {
			return fmt.Errorf("store: upgrade the file: %w", err)
		}
	}
	db.seal = s
	return s.write(tx, s.count(tx))
}

// inSign is the letter of the last entry of a record: its signature.
const (
	inSign   = 's'
	signSize = 28 // of an empty text, sealed
	signed   = entryHead + 1 + signSize
)

// sign appends the signature of a record to b, which holds sequence and payload.
func (s *seal) sign(b, record []byte) []byte {
	b = append(b, inSign, 0, 1)
	b = binary.BigEndian.AppendUint32(b, signSize+1)
	return s.box.Seal(append(b, inSign), nil, nil, record)
}

// genuine reports whether this store wrote a record.
func (s *seal) genuine(r record) bool {
	n := len(r.payload) - signed
	if n < 0 || r.payload[n] != inSign {
		return false
	}
	text := append(binary.BigEndian.AppendUint64(nil, r.seq), r.payload[:n]...)
	_, err := s.box.Open(nil, nil, r.payload[n+entryHead+1:], text)
	return err == nil
}
