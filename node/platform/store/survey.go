package store

import (
	"bytes"
	"crypto/cipher"
	"encoding/binary"
	"fmt"
	"iter"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/replication/pages"
)

// A survey reads a file that may be damaged, without bbolt. It opens every key and row, and finds out from
// the marks where rows are lost.
type survey struct {
	db   *DB
	walk *pages.Walk

	buckets  map[string]pages.Bucket
	meta     []fileRow
	written  *marking          // as the file says
	keys     map[uint64][]byte // those that open, wrapped
	lastKey  uint64
	counts   map[table.Name]int64
	entries  map[string]uint64 // owner -> number of its key
	hasRows  map[string]bool
	accepted *marking  // of the rows that open
	rejected []fileRow // the others
	breaks   []Gap     // between the rows that open, wherever something else lay
	faults   int       // beside those of the walk

	last    []byte // key of the last row that opened
	broken  bool   // something was skipped since
	boxNo   uint64
	box     cipher.AEAD
	scratch []byte
}

func (s *survey) metaRows() iter.Seq2[[]byte, []byte] {
	return func(yield func(key, value []byte) bool) {
		for _, row := range s.meta {
			if !yield(row.key, row.value) {
				return
			}
		}
	}
}

func (s *survey) metaValue(key []byte) []byte {
	if i := slices.IndexFunc(s.meta, func(row fileRow) bool { return bytes.Equal(row.key, key) }); i >= 0 {
		return s.meta[i].value
	}
	return nil
}

// beginSurvey reads the bucket meta. The error is ErrDamaged if that is not whole.
func beginSurvey(db *DB, file pages.File) (*survey, error) {
	s := &survey{db: db, walk: pages.NewWalk(file)}
	s.buckets = s.walk.Buckets()
	for _, name := range buckets {
		if _, found := s.buckets[string(name)]; !found {
			return nil, fmt.Errorf("store: %s has no bucket %s: %w", fileName, name, ErrDamaged)
		}
	}
	s.walk.Rows(s.buckets[string(metaBucket)], func(key, value []byte) { s.meta = append(s.meta, fileRow{key, value}) }, func() {})
	if s.walk.Faults > 0 {
		return nil, fmt.Errorf("store: the description of %s cannot be read: %w", fileName, ErrDamaged)
	}
	return s, nil
}

// readPages checks only how the pages fit together, and returns the store's own key, wrapped.
func (s *survey) readPages() (own []byte) {
	s.walk.Rows(s.buckets[string(keysBucket)], func(no, wrapped []byte) {
		if own == nil && bytes.Equal(no, keyNo(ownKey)) {
			own = wrapped
		}
	}, func() {})
	s.walk.Rows(s.buckets[string(rowsBucket)], func(_, _ []byte) {}, func() {})
	s.walk.Freelist()
	return own
}

// readAll gives keep each row that opens, in order. The entries of the owners are in s.entries afterwards.
// The error is ErrDamaged if the marks or the key of the node's own rows are lost.
func (s *survey) readAll(keep func(key, value []byte)) (err error) {
	if s.written, err = s.db.seal.open(s.metaRows()); err != nil {
		return err
	}
	s.keys, s.entries, s.hasRows = map[uint64][]byte{}, map[string]uint64{}, map[string]bool{}
	s.counts, s.accepted = map[table.Name]int64{}, s.db.seal.marking()
	s.walk.Rows(s.buckets[string(keysBucket)], s.readKey, func() {})
	s.walk.Rows(s.buckets[string(rowsBucket)], func(key, value []byte) {
		if s.readRow(key, value) {
			keep(key, value)
		}
	}, func() { s.broken = true })
	s.endBreak(nil)
	s.settleEntries()
	if s.buckets[string(keysBucket)].Sequence < s.lastKey {
		s.faults++
	}
	no, hasNodeRows := s.entries[domain.NodeOwner]
	if s.keys[ownKey] == nil || hasNodeRows && s.keys[no] == nil {
		return fmt.Errorf("store: the key of the node's own rows is lost: %w", ErrDamaged)
	}
	return nil
}

func (s *survey) readKey(key, wrapped []byte) {
	no, err := readKeyNo(key)
	if err == nil {
		_, err = unwrapBox(s.db.cfg.Vault, wrapped, no)
	}
	if err != nil {
		s.faults++
		return
	}
	s.keys[no], s.lastKey = wrapped, max(s.lastKey, no)
}

func (s *survey) readRow(key, value []byte) (opens bool) {
	t, owner, _, err := cutKey(key)
	if err == nil && len(t) == 0 && len(value) == 8 {
		if !s.hasRows[string(owner)] {
			s.entries[string(owner)] = binary.BigEndian.Uint64(value)
		}
		return false
	}
	if err != nil || bytes.Compare(key, s.last) <= 0 || !s.opens(key, value) {
		s.rejected, s.broken = append(s.rejected, fileRow{key, value}), true
		return false
	}
	if !s.hasRows[string(owner)] { // an entry is not authenticated, but a row is
		if s.entries[string(owner)] != s.boxNo {
			s.faults++
		}
		s.hasRows[string(owner)], s.entries[string(owner)] = true, s.boxNo
	}
	s.endBreak(key)
	s.last = key
	s.counts[table.Name(t)]++
	s.accepted.row(key, value)
	return true
}

func (s *survey) opens(key, value []byte) bool {
	h, sealed, err := cutHead(value)
	if err != nil {
		return false
	}
	if s.box == nil || s.boxNo != h.key {
		s.boxNo = h.key
		if s.box, err = unwrapBox(s.db.cfg.Vault, s.keys[h.key], h.key); err != nil {
			return false
		}
	}
	s.scratch = slices.Grow(s.scratch[:0], len(sealed))
	_, err = s.box.Open(s.scratch, nil, sealed, rowPlace(key, h.version))
	return err == nil
}

// endBreak notes the gaps of the two owners on either side of what was skipped.
func (s *survey) endBreak(next []byte) {
	if !s.broken {
		return
	}
	s.broken = false
	before, after := Gap{From: s.last}.owner(), Gap{From: next}.owner()
	if s.last != nil && next != nil && before == after {
		s.breaks = append(s.breaks, Gap{keyAfter(s.last), bytes.Clone(next)})
		return
	}
	if s.last != nil {
		s.breaks = append(s.breaks, Gap{keyAfter(s.last), ownerEnd(before)})
	}
	if next != nil {
		s.breaks = append(s.breaks, Gap{ownerKey(after), bytes.Clone(next)})
	}
}

// settleEntries drops the entries that name the store's own key or that of another owner's rows, and counts the others in.
func (s *survey) settleEntries() {
	claimed := map[uint64]bool{ownKey: true}
	for owner := range s.hasRows {
		claimed[s.entries[owner]] = true
	}
	for owner, no := range s.entries {
		if !s.hasRows[owner] && claimed[no] {
			delete(s.entries, owner)
			s.faults++
			continue
		}
		s.accepted.row(ownerKey(owner), keyNo(no))
	}
}

// isSound reports whether the file is as it was written.
func (s *survey) isSound() bool {
	return s.walk.Faults+s.faults+len(s.rejected) == 0 && s.written.marks == s.accepted.marks
}

// damage adds what is lost to what was lost earlier. It returns earlier itself, which may be nil, if the rows are whole.
func (s *survey) damage(earlier *Damage, now time.Time) *Damage {
	if s.written.marks == s.accepted.marks {
		return earlier
	}
	d := &Damage{Since: now.UTC()}
	if earlier != nil {
		*d = *earlier
		d.Gaps, d.Groups = slices.Clone(d.Gaps), slices.Clone(d.Groups)
	}
	lost := s.unclaimedKeys()
	unnamed := s.nameLostRows(d)
	if lost > 0 {
		d.Groups = append(d.Groups, slices.Sorted(maps.Keys(unnamed))...)
	}
	s.placeLostRows(d, unnamed, lost > d.Lost && len(s.breaks) > 0)
	d.Lost = max(d.Lost, lost)
	d.countCases()
	return d
}

func (s *survey) unclaimedKeys() int {
	unclaimed := maps.Clone(s.keys)
	delete(unclaimed, ownKey)
	for _, no := range s.entries {
		delete(unclaimed, no)
	}
	return len(unclaimed)
}

// nameLostRows adds a gap for each row that does not open although the marks confirm its name. It returns the
// groups that lack other rows.
func (s *survey) nameLostRows(d *Damage) (unnamed map[uint32]bool) {
	found := s.db.seal.marking()
	found.marks = s.accepted.marks
	for _, row := range s.rejected {
		found.row(row.key, row.value)
	}
	for _, row := range s.rejected {
		if group := groupOf(row.key); found.marks[group] == s.written.marks[group] {
			d.Gaps = appendGap(d.Gaps, Gap{bytes.Clone(row.key), keyAfter(row.key)}, s.keys[s.entries[Gap{From: row.key}.owner()]] == nil)
		}
	}
	unnamed = map[uint32]bool{}
	for group := range uint32(markGroups) {
		if found.marks[group] != s.written.marks[group] && s.accepted.marks[group] != s.written.marks[group] {
			unnamed[group] = true
		}
	}
	return unnamed
}

// appendGap adds g, or with whole a gap over all rows of its owner, unless that is the last already.
func appendGap(gaps []Gap, g Gap, whole bool) []Gap {
	if whole {
		g = wholeGap(g.owner())
	}
	if n := len(gaps); n > 0 && bytes.Equal(gaps[n-1].From, g.From) && bytes.Equal(gaps[n-1].To, g.To) {
		return gaps
	}
	return append(gaps, g)
}

func wholeGap(owner string) Gap { return Gap{ownerKey(owner), ownerEnd(owner)} }

// placeLostRows adds the gaps for groups that lack rows. If neither a break nor a lost owner explains a group,
// rows were removed or put back, and all its owners are in doubt.
func (s *survey) placeLostRows(d *Damage, groups map[uint32]bool, ownersLost bool) {
	explained := map[uint32]bool{}
	for _, g := range s.breaks {
		if groups[groupOf(g.From)] {
			d.Gaps, explained[groupOf(g.From)] = append(d.Gaps, g), true
		}
	}
	owners := slices.Sorted(maps.Keys(s.entries))
	if _, known := s.entries[domain.NodeOwner]; !known {
		owners = append(owners, domain.NodeOwner)
	}
	for _, owner := range owners {
		switch group := groupOf(ownerKey(owner)); {
		case !groups[group]:
		case !s.hasRows[owner]:
			d.Gaps = append(d.Gaps, wholeGap(owner))
		case explained[group] || ownersLost:
		case owner == domain.NodeOwner: // without its rows, nothing would work
			d.Unplaced = true
		default:
			d.Gaps = append(d.Gaps, wholeGap(owner))
		}
	}
}
