// Package noteindex lists the notes of a case without their words, so that a page decodes only the notes that it shows.
//
// It remembers the lists of thick files in memory. Unless the store says that no note has changed, it compares the stamp
// of every row with the remembered one. So a list is exactly that of its transaction, whoever has written or erased notes.
package noteindex

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"sort"
	"strings"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// An Outline is a note without its words.
type Outline struct {
	ID           domain.NoteID    `json:"id"`
	At           time.Time        `json:"at"`
	Written      time.Time        `json:"written"`
	By           domain.UserID    `json:"by"`
	Balai        domain.BalaiCode `json:"balai"`
	Kind         string           `json:"kind"`
	Profession   string           `json:"profession"`
	For          domain.UserID    `json:"for"`
	Corrects     domain.NoteID    `json:"corrects"`
	Confidential bool             `json:"confidential"`
	Addendum     bool             `json:"addendum"`

	stamp stamp
}

// Key is the place of the note in a list that has the newest first.
func (o *Outline) Key() paging.Key { return paging.By.Newest(o.At).TextDown(string(o.ID)) }

// WithoutWords returns the note as far as o tells it.
func (o *Outline) WithoutWords() domain.Note {
	return domain.Note{
		ID: o.ID, At: o.At, Written: o.Written, By: o.By, Balai: o.Balai, Kind: o.Kind, Profession: o.Profession,
		For: o.For, Corrects: o.Corrects, Confidential: o.Confidential, Addendum: o.Addendum,
	}
}

// A stamp changes whenever its row is written.
type stamp [16]byte

// SetStamp takes the stamp that the store has of a durable row.
func (s *stamp) SetStamp(tag [16]byte) { *s = tag }

// UnmarshalJSON makes one for any other row.
func (s *stamp) UnmarshalJSON(text []byte) error {
	sum := sha256.Sum256(text)
	*s = stamp(sum[:len(s)])
	return nil
}

// A List has the notes of one case. Many readers share it, so nobody may change it.
type List struct {
	All []*Outline // in the order of their ids

	of        domain.CaseID
	version   version
	corrected map[domain.NoteID]domain.NoteID
	newest    *order
}

// An order is made when it is first needed, because a write needs none.
type order struct {
	once   sync.Once
	sorted []*Outline
}

// Of returns the list of a case as tx has it.
func Of(tx stored.Tx, id domain.CaseID) (*List, error) {
	old, now := remembered.get(id), versionOf(tx, id)
	if now != (version{}) && now == old.version {
		return old, nil
	}
	walk := merge{old: old.All}
	if err := tx.Each(table.Notes, string(id), "", walk.add); err != nil {
		return nil, fmt.Errorf("read %s: %w", table.Notes, err)
	}
	list := new(*old)
	if walk.differs || walk.next < len(old.All) {
		walk.diverge()
		list = newList(id, walk.all)
	}
	list.version = now
	remembered.put(list)
	return list, nil
}

// A version is what the store calls the state of a case's notes. Zero is an unknown one.
type version [2]uint64

type versioned interface {
	Version(t table.Name, owner string) (version [2]uint64, isKnown bool)
}

func versionOf(tx stored.Tx, id domain.CaseID) version {
	if store, ok := tx.(versioned); ok {
		if v, isKnown := store.Version(table.Notes, string(id)); isKnown {
			return v
		}
	}
	return version{}
}

// A merge walks over the rows beside an older list, and decodes those that the list lacks.
type merge struct {
	old     []*Outline
	next    int  // in old
	differs bool // until then the result is old[:next], and all is not filled
	all     []*Outline
	stamp   stamp
}

func (m *merge) diverge() {
	if !m.differs {
		m.differs, m.all = true, append(make([]*Outline, 0, len(m.old)+1), m.old[:m.next]...)
	}
}

func (m *merge) add(id string, decode func(any) error) (bool, error) {
	if err := decode(&m.stamp); err != nil {
		return false, err
	}
	for m.next < len(m.old) && string(m.old[m.next].ID) < id {
		m.diverge()
		m.next++
	}
	if m.next < len(m.old) && string(m.old[m.next].ID) == id && m.old[m.next].stamp == m.stamp {
		if m.differs {
			m.all = append(m.all, m.old[m.next])
		}
		m.next++
		return true, nil
	}
	m.diverge()
	o := &Outline{stamp: m.stamp}
	err := decode(o)
	o.ID, m.all = domain.NoteID(id), append(m.all, o)
	return true, err
}

func newList(id domain.CaseID, all []*Outline) *List {
	l := &List{All: all, of: id, corrected: map[domain.NoteID]domain.NoteID{}, newest: new(order)}
	for _, o := range all {
		if o.Corrects != "" {
			l.corrected[o.Corrects] = o.ID
		}
	}
	return l
}

// Find returns a note, or nil.
func (l *List) Find(id domain.NoteID) *Outline {
	i, found := slices.BinarySearchFunc(l.All, id,
		func(o *Outline, id domain.NoteID) int { return strings.Compare(string(o.ID), string(id)) })
	if !found {
		return nil
	}
	return l.All[i]
}

// Where returns the wanted notes, in the order of their ids.
func (l *List) Where(wanted func(*Outline) bool) (some []*Outline) {
	for _, o := range l.All {
		if wanted(o) {
			some = append(some, o)
		}
	}
	return some
}

// Newest returns all notes, the newest first.
func (l *List) Newest() []*Outline {
	l.newest.once.Do(func() {
		l.newest.sorted = slices.Clone(l.All)
		paging.Sort(l.newest.sorted, func(o **Outline) paging.Key { return (*o).Key() })
	})
	return l.newest.sorted
}

// After returns the notes that can be on the page after a cursor, and one more if there is one. The error is paging.ErrCursor.
func (l *List) After(cursor string, limit int) ([]*Outline, error) {
	last, err := paging.KeyIn(cursor)
	if err != nil {
		return nil, err
	}
	all := l.Newest()
	all = all[sort.Search(len(all), func(i int) bool { return all[i].Key() > last }):]
	return all[:min(len(all), limit+1)], nil
}

// CorrectedBy returns the note that took the place of one, or "".
func (l *List) CorrectedBy(id domain.NoteID) domain.NoteID { return l.corrected[id] }

// FirstWording returns the note that one corrects, through all corrections.
func (l *List) FirstWording(id domain.NoteID) domain.NoteID {
	for range len(l.corrected) { // notes from elsewhere could correct each other in a circle
		o := l.Find(id)
		if o == nil || l.Find(o.Corrects) == nil {
			break
		}
		id = o.Corrects
	}
	return id
}

// Read returns whole notes, each with the one that corrected it. tx must be the one that gave l.
func (l *List) Read(tx stored.Tx, some ...*Outline) ([]domain.Note, error) {
	notes := make([]domain.Note, len(some))
	for i, o := range some {
		n, err := domain.NotesTable.Row(tx, l.of, o.ID)
		if err != nil {
			return nil, err
		}
		n.Corrected = l.corrected[o.ID]
		notes[i] = n
	}
	return notes, nil
}
