package caselist

import (
	"encoding/hex"
	"maps"
	"slices"
	"unique"

	"github.com/RoaringBitmap/roaring/v2"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
)

// An index holds what can be asked about all cases. Its bitmaps hold positions in rows.
type index struct {
	follower   rowcache.Follower
	rows       []row
	positions  map[caseKey]uint32
	columns    map[string]map[level]bitmaps // by attribute
	byAccess   map[accessKey]*roaring.Bitmap
	links      map[uint32]domain.PersonID // only of people with several cases
	linked     *roaring.Bitmap            // the keys of links
	unreadable map[domain.CaseID]bool
}

type bitmaps = map[value]*roaring.Bitmap

// A caseKey is a CaseID in a third of the memory.
type caseKey [16]byte

func keyOf(id domain.CaseID) (key caseKey) {
	if len(id) == 2*len(key) {
		_, _ = hex.Decode(key[:], []byte(id)) // any other text gives a key that no case has
	}
	return key
}

func (k caseKey) caseID() domain.CaseID { return domain.CaseID(hex.EncodeToString(k[:])) }

type row struct {
	id caseKey
	dates
	history []event // the stays, then the services, then the deliveries

	stayCount, serviceCount int32
}

type dates struct {
	bornFirst, bornLast calendarDate // equal, unless the date of birth is an estimate
	died                calendarDate
	opened              day
	changed             uint32 // Unix seconds
}

type eventKind int

const (
	noEvents   eventKind = iota
	stays                // times as a beneficiary of this balai
	services             // given by this balai
	deliveries           // of assistive devices, by this balai
	eventKinds
)

type event struct {
	first, last day // a service has only the first
	rupiah      int64
	details     unique.Handle[eventDetails]
}

type eventDetails struct {
	code           string // the reason for leaving, or the component of a service
	activity, item value
	wasHandedOver  bool // of a stay
}

func (e eventSummary) event() event { return event{e.first, e.last, e.rupiah, unique.Make(e.details)} }

func (r *row) events(kind eventKind) []event {
	if kind == stays {
		return r.history[:r.stayCount]
	}
	if kind == services {
		return r.history[r.stayCount:][:r.serviceCount]
	}
	return r.history[r.stayCount+r.serviceCount:]
}

func newIndex() *index {
	return &index{
		follower:   rowcache.Follower{Owners: table.Cases},
		positions:  map[caseKey]uint32{},
		columns:    map[string]map[level]bitmaps{},
		byAccess:   map[accessKey]*roaring.Bitmap{},
		links:      map[uint32]domain.PersonID{},
		linked:     roaring.New(),
		unreadable: map[domain.CaseID]bool{},
	}
}

// add takes a case that is new, or that was cleared.
func (x *index) add(s *summary) {
	n, known := x.positions[s.id]
	if !known {
		n = uint32(len(x.rows))
		x.positions[s.id] = n
		x.rows = append(x.rows, row{})
	}
	history := make([]event, 0, len(s.stays)+len(s.services)+len(s.deliveries))
	for _, e := range slices.Concat(s.stays, s.services, s.deliveries) {
		history = append(history, e.event())
	}
	x.rows[n] = row{s.id, s.dates, history, int32(len(s.stays)), int32(len(s.services))}
	bitmapIn(x.byAccess, s.access).Add(n)
	if s.isLinked {
		x.links[n] = s.person
		x.linked.Add(n)
	}
	for _, e := range s.entries {
		column := x.columns[e.attribute]
		if column == nil {
			column = map[level]bitmaps{}
			x.columns[e.attribute] = column
		}
		if column[e.level] == nil {
			column[e.level] = bitmaps{}
		}
		bitmapIn(column[e.level], e.value).Add(n)
	}
}

// clear leaves nothing of these cases but their positions.
func (x *index) clear(cases *roaring.Bitmap) {
	for n := range roaring.Values(cases) {
		x.rows[n] = row{}
		delete(x.links, n)
	}
	x.linked.AndNot(cases)
	removeFrom(x.byAccess, cases)
	for _, column := range x.columns {
		for _, values := range column {
			removeFrom(values, cases)
		}
	}
}

func (x *index) bitmapOf(ids []domain.CaseID) *roaring.Bitmap {
	cases := roaring.New()
	for _, id := range ids {
		if n, known := x.positions[keyOf(id)]; known {
			cases.Add(n)
		}
	}
	return cases
}

func bitmapIn[K comparable](all map[K]*roaring.Bitmap, key K) *roaring.Bitmap {
	cases := all[key]
	if cases == nil {
		cases = roaring.New()
		all[key] = cases
	}
	return cases
}

func removeFrom[K comparable](all map[K]*roaring.Bitmap, gone *roaring.Bitmap) {
	maps.DeleteFunc(all, func(_ K, cases *roaring.Bitmap) bool {
		if cases.Intersects(gone) {
			cases.AndNot(gone)
		}
		return cases.IsEmpty()
	})
}
