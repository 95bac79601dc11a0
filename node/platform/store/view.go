package store

import (
	"bytes"
	"crypto/cipher"
	"errors"
	"fmt"
	"strings"

	"go.etcd.io/bbolt"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

var errEnded = errors.New("store: transaction is used after its function returned")

// view reads what is durable: the file, and above it the memory of what only
// the journal has. It is the domain.Tx of View, and the reading half of an
// update.
type view struct {
	db         *DB
	file       *reader
	rows, keys *bbolt.Bucket
	mem        memory
	scratch    []byte // of the row opened last
	ended      bool
	moment     uint64 // see Moment

	seeker   *seeker
	visiting *shelf // nil unless a walk over all owners is under way

	lastNo  uint64 // the key used last: rows of an owner come together
	lastBox cipher.AEAD
}

func (r *reader) view(mem memory) *view {
	rows := r.Bucket(rowsBucket)
	return &view{db: r.db, file: r, rows: rows, keys: r.Bucket(keysBucket), mem: mem, seeker: &seeker{rows: r.cursor(rows)}}
}

// A seeker is what one lookup after the other can use again.
type seeker struct {
	rows   *cursor
	keys   *cursor // nil until it is needed
	key    []byte
	wanted item
}

// find returns what memory says of a key, nil if nothing.
func (v *view) find(key string) *item {
	v.seeker.wanted.key = key
	found, _ := treeOf(v.mem).Get(slotOf(&v.seeker.wanted))
	return found.item
}

// findRow is find for a key of the bucket rows.
func (v *view) findRow(key []byte) *item {
	if treeOf(v.mem).Len() == 0 {
		return nil
	}
	return v.find(inBucket(inRows, key))
}

// View runs f on what was durable when it began. Views inside views, and
// updates inside views, may wait for themselves.
func (db *DB) View(f func(domain.Tx) error) error {
	return db.read(func(v *view) error { return f(v) })
}

func (db *DB) read(f func(*view) error) error {
	r, err := db.begin()
	if err != nil {
		return err
	}
	defer r.end()
	v := r.view(r.mem)
	v.moment = r.moment
	defer func() { v.ended = true }()
	return r.outcome(f(v))
}

// cell is one row found: as stored, or, inside the commit that writes it, as
// JSON.
type cell struct {
	key     []byte // of the bucket rows
	value   []byte
	text    []byte
	decoded hotRow
	ver     byte
	listed  bool // met in a walk over all rows: its key is not kept ready
}

func cellOf(it *item) cell {
	return cell{key: []byte(it.key[1:]), value: it.value, text: it.text, decoded: it.decoded, ver: it.ver}
}

func (it *item) deletes() bool { return it.value == nil && it.text == nil && it.decoded == nil }

// stored returns the value of a key that is sealed elsewhere or not at all; nil
// if there is none.
func (v *view) stored(letter byte, key []byte) []byte {
	if it := v.find(inBucket(letter, key)); it != nil {
		return it.value
	}
	if letter == inKeys {
		if v.seeker.keys == nil {
			v.seeker.keys = v.file.cursor(v.keys)
		}
		return v.seeker.keys.Get(key)
	}
	return v.seeker.rows.Get(key)
}

// box returns the cipher of the data key with number no. Keep says whether to
// have it ready for next time.
func (v *view) box(no uint64, keep bool) (cipher.AEAD, error) {
	if no == v.lastNo && v.lastBox != nil {
		return v.lastBox, nil
	}
	box := v.db.ring.get(no)
	if box == nil {
		var err error
		if box, err = unwrapBox(v.db.cfg.Vault, v.stored(inKeys, keyNo(no)), no); err != nil {
			return nil, fmt.Errorf("%w: %w", err, ErrDamaged)
		}
		if keep {
			v.db.ring.put(no, box)
		}
	}
	v.lastNo, v.lastBox = no, box
	return box, nil
}

// open returns the JSON of a row, good until the next row is opened.
func (v *view) open(c cell) (version byte, text []byte, err error) {
	if c.text != nil {
		return c.ver, c.text, nil
	}
	if c.value == nil && c.decoded != nil {
		text, err = encodeHot(c.decoded)
		return c.ver, text, err
	}
	version, text, err = v.unseal(c)
	if err != nil && v.findRow(c.key) == nil { // a row in memory fails only for a key that is known to be lost
		_ = v.db.suspect()
	}
	if err != nil {
		return 0, nil, fmt.Errorf("%w: %w", err, ErrDamaged)
	}
	return version, text, nil
}

func (v *view) unseal(c cell) (version byte, text []byte, err error) {
	h, sealed, err := cutHead(c.value)
	if err != nil {
		return 0, nil, err
	}
	box, err := v.box(h.key, !c.listed && v.visiting == nil) // the keys of a walk would only push out those in use
	if err != nil {
		return 0, nil, err
	}
	if need := len(sealed); cap(v.scratch) < need {
		v.scratch = make([]byte, 0, need*2)
	}
	text, err = openRow(v.db.pack, box, h, c.key, sealed, v.scratch)
	return h.version, text, err
}

// A stamp is read in place of a row. It changes whenever the row is written, and costs no decryption.
type stamp interface{ SetStamp(tag [tagSize]byte) }

const tagSize = 16 // of AES-GCM, at the end of a sealed row

func (v *view) decode(t table.Name, c cell, into any) error {
	if s, isStamp := into.(stamp); isStamp && len(c.value) >= tagSize {
		s.SetStamp([tagSize]byte(c.value[len(c.value)-tagSize:]))
		return nil
	}
	v.db.decoded.Add(1)
	version, text, err := v.open(c)
	if err != nil {
		return fmt.Errorf("table %s: %w", t, err)
	}
	return decodeRow(t, version, text, into)
}

func (v *view) check(t table.Name, owner, id string) error {
	if v.ended {
		return errEnded
	}
	if t.Table() == nil {
		return t.Admits(owner)
	}
	return checkName(t, owner, id)
}

func (v *view) Get(t table.Name, owner, id string, into any) (bool, error) {
	if len(owner) > maxOwner || len(id) > maxID { // a caller may name any id, and no such row can exist
		return false, nil
	}
	if err := v.check(t, owner, id); err != nil {
		return false, err
	}
	v.seeker.key = appendRowKey(v.seeker.key[:0], t, owner, id)
	key := v.seeker.key
	it := v.findRow(key)
	switch {
	case it == nil:
		value := v.valueOf(owner, key)
		if value == nil && v.file.damage != nil && v.mayLack(owner, key, keyAfter(key)) {
			return false, lacking(t)
		}
		if value == nil {
			return false, v.file.outcome(nil)
		}
		return true, v.decode(t, cell{key: key, value: value}, into)
	case it.deletes():
		return false, nil
	case it.copyDecoded(into):
		return true, nil
	default:
		return true, v.decode(t, cellOf(it), into)
	}
}

func (v *view) Put(table.Name, string, string, any) error {
	return errors.New("store: a view cannot write")
}

func (v *view) Delete(table.Name, string, string) error {
	return errors.New("store: a view cannot write")
}

func (v *view) After(func()) {}

func (v *view) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	if err := v.check(t, owner, "-"); err != nil {
		return err
	}
	if v.file.damage == nil && v.shelfLacks(t, owner) {
		return nil
	}
	first := rowKey(t, owner, from)
	prefix := first[:len(first)-len(from)]
	var stoppedAt []byte
	err := v.scan(v.cursorOf(owner), prefix, first, func(c cell) (bool, error) {
		more, err := f(string(c.key[len(prefix):]), func(into any) error { return v.decode(t, c, into) })
		if !more {
			stoppedAt = c.key
		}
		return more, err
	})
	if err != nil || v.file.damage == nil {
		return err
	}
	if stoppedAt == nil {
		stoppedAt = prefixEnd(prefix)
	}
	if v.mayLack(owner, first, stoppedAt) {
		return lacking(t)
	}
	return nil
}

// scan calls f for the rows with a prefix, from a key on, in order: it merges
// the file with the memory above it.
func (v *view) scan(cur fileCursor, prefix, from []byte, f func(cell) (bool, error)) (err error) {
	key, value := cur.Seek(from)
	inside := func() bool { return key != nil && bytes.HasPrefix(key, prefix) }
	more := true
	visit := func(c cell) bool {
		more, err = f(c)
		more = more && err == nil
		return more
	}
	upTo := func(end []byte) bool {
		for inside() && (end == nil || bytes.Compare(key, end) < 0) {
			c := cell{key: key, value: value}
			key, value = cur.Next()
			if !visit(c) {
				return false
			}
		}
		return true
	}
	first := inBucket(inRows, from)
	inMemory := first[:1+len(prefix)]
	treeOf(v.mem).Ascend(slotOf(&item{key: first}), func(it slot) bool {
		if !strings.HasPrefix(it.key, inMemory) {
			return false
		}
		c := cellOf(it.item)
		if !upTo(c.key) {
			return false
		}
		if inside() && bytes.Equal(key, c.key) {
			key, value = cur.Next()
		}
		return it.deletes() || visit(c)
	})
	if more {
		upTo(nil)
	}
	return v.file.outcome(err)
}

func (v *view) Last(t table.Name, owner string) (string, error) {
	if err := v.check(t, owner, "-"); err != nil {
		return "", err
	}
	prefix := tablePrefix(t, owner)
	end := prefixEnd(prefix)
	last := ""
	inMemory := inBucket(inRows, prefix)
	treeOf(v.mem).Descend(slotOf(&item{key: inBucket(inRows, end)}), func(it slot) bool {
		if !strings.HasPrefix(it.key, inMemory) {
			return false
		}
		if !it.deletes() {
			last = it.key[len(inMemory):]
		}
		return it.deletes()
	})
	cur := v.file.cursor(v.rows)
	for key := cur.Before(end); bytes.HasPrefix(key, prefix); key = cur.Before(key) {
		if it := v.findRow(key); it == nil || !it.deletes() {
			last = max(last, string(key[len(prefix):]))
			break
		}
	}
	if v.file.damage != nil && v.mayLack(owner, keyAfter(rowKey(t, owner, last)), end) {
		return "", lacking(t)
	}
	return last, v.file.outcome(nil)
}

// prefixEnd returns the least key that is beyond all with this prefix. The last
// byte of a prefix here is never 0xff: names are text.
func prefixEnd(prefix []byte) []byte {
	b := bytes.Clone(prefix)
	b[len(b)-1]++
	return b
}
