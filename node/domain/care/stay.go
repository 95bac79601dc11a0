package care

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// The short lists of a stay. They are stored and travel: add, never rename.
var (
	// AbsenceKinds are why somebody who lives here is elsewhere for a while.
	// The balai stays responsible.
	AbsenceKinds = []string{"rumah sakit", "izin", "tanpa izin", "lainnya"}
	// LeavingKinds are why a stay ended.
	LeavingKinds = []string{"selesai", "pindah balai", "keluarga", "tanpa izin", "meninggal", "pindah kamar", "lainnya"}
)

// maxBeds is how many beds one house may have.
const maxBeds = 500

// A Bed is one place to sleep.
type Bed struct {
	ID     ID     `json:"id,omitempty"`
	Room   string `json:"room,omitempty"`
	Name   string `json:"name"`
	Closed bool   `json:"closed,omitempty"` // out of use; whoever sleeps there may stay
}

// A Dormitory is one asrama or barak of this balai with its beds.
type Dormitory struct {
	ID      ID     `json:"id"`
	Site    string `json:"site,omitempty"`
	Name    string `json:"name"`
	Sex     string `json:"sex,omitempty"`    // L or P; "": both
	AgeMin  int    `json:"ageMin,omitempty"` // whole years
	AgeMax  int    `json:"ageMax,omitempty"` // 0: no limit
	Beds    []Bed  `json:"beds"`
	Version uint64 `json:"version"`
}

var HousesTable = stored.Table[Dormitory]{Name: table.Houses}

// Check returns what is wrong with d, except for what the node sets.
func (d Dormitory) Check() []domain.FieldError {
	var f domain.Checker
	f.Need("name", d.Name, domain.MaxValue)
	f.Text("site", d.Site, domain.MaxValue)
	f.OneOfOrEmpty("sex", d.Sex, "L", "P")
	if d.AgeMin < 0 || d.AgeMin > 130 {
		f.Addf("ageMin", "must be 0 to 130")
	}
	if d.AgeMax < 0 || d.AgeMax > 130 || d.AgeMax != 0 && d.AgeMax < d.AgeMin {
		f.Addf("ageMax", "must be 0 to 130 and not below the lower limit")
	}
	if n := len(d.Beds); n > maxBeds {
		f.Addf("beds", "has %d entries; at most %d are possible", n, maxBeds)
		return f
	}
	seen := map[string]bool{}
	for i, b := range d.Beds {
		at := domain.IndexedFieldName("beds", i)
		f.ID(at+".id", string(b.ID))
		f.Need(at+".name", b.Name, domain.MaxValue)
		f.Text(at+".room", b.Room, domain.MaxValue)
		if place := b.Room + "\x00" + b.Name; seen[place] {
			f.Addf(at+".name", "is there twice")
		} else {
			seen[place] = true
		}
	}
	return f
}

// Bed returns the bed of d with an id.
func (d Dormitory) Bed(id ID) (Bed, bool) {
	return domain.First(d.Beds, func(b Bed) bool { return b.ID == id })
}

// Suits returns why somebody may not live in d, or nothing. What is not known
// of the person is no reason.
func (d Dormitory) Suits(p domain.Person, at time.Time) []domain.FieldError {
	var f domain.Checker
	if sex := p.Value(domain.DetailSex); d.Sex != "" && (sex == "L" || sex == "P") && sex != d.Sex {
		f.Addf("bed", "is in a house for the other sex")
	}
	born, ok := p.Born()
	if !ok {
		return f
	}
	youngest, oldest := born.Age(at)
	if oldest < d.AgeMin {
		f.Addf("bed", "is in a house for people of %d years and more", d.AgeMin)
	}
	if d.AgeMax != 0 && youngest > d.AgeMax {
		f.Addf("bed", "is in a house for people of up to %d years", d.AgeMax)
	}
	return f
}

// An Absence is a while that somebody who lives here spent elsewhere.
type Absence struct {
	Kind  string     `json:"kind"`
	Where string     `json:"where,omitempty"`
	From  domain.Day `json:"from"`
	Until domain.Day `json:"until,omitempty"` // "": not back yet

	LeftAt time.Time `json:"leftAt,omitzero" doc:"Absent if only the day is known"`
	BackAt time.Time `json:"backAt,omitzero" doc:"Absent if only the day is known"`
}

// A Stay is one bed that somebody had for a while. The names of house and bed
// are kept with it, because they travel and houses change.
type Stay struct {
	House     ID         `json:"house"`
	Bed       ID         `json:"bed"`
	Place     string     `json:"place"` // house, room and bed in words
	From      domain.Day `json:"from"`
	Until     domain.Day `json:"until,omitempty"` // "": still here
	Companion bool       `json:"companion,omitempty"`
	Away      []Absence  `json:"away,omitempty"` // oldest first
	Left      string     `json:"left,omitempty"` // one of LeavingKinds

	FamilyBeds []ID `json:"familyBeds,omitempty" doc:"Further beds, for the members of a family that is one case"`
}

var StaysTable = stored.Table[Record[Stay]]{Name: table.Stays}

// Check returns what is wrong with s.
func (s Stay) Check() []domain.FieldError {
	var f domain.Checker
	f.NeedID("house", string(s.House))
	f.NeedID("bed", string(s.Bed))
	for i, bed := range s.FamilyBeds {
		f.NeedID(domain.IndexedFieldName("familyBeds", i), string(bed))
	}
	f.Text("place", s.Place, domain.MaxText)
	f.NeedDay("from", s.From)
	f.Day("until", s.Until)
	f.InOrder("until", s.From, s.Until)
	f.OneOfOrEmpty("left", s.Left, LeavingKinds...)
	if n := len(s.Away); n > domain.MaxRows {
		f.Addf("away", "has %d entries; at most %d are possible", n, domain.MaxRows)
		return f
	}
	for i, a := range s.Away {
		f.Within(domain.IndexedFieldName("away", i), a.Check())
	}
	return f
}

// Check returns what is wrong with a.
func (a Absence) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("kind", a.Kind, AbsenceKinds...)
	f.Text("where", a.Where, domain.MaxValue)
	f.NeedDay("from", a.From)
	f.Day("until", a.Until)
	f.InOrder("until", a.From, a.Until)
	return f
}

// NowAway returns the absence that has not ended, or nil.
func (s Stay) NowAway() *Absence {
	if n := len(s.Away); n > 0 && s.Away[n-1].Until == "" {
		a := s.Away[n-1]
		return &a
	}
	return nil
}

// Here reports whether s counts among those who live at the balai on day.
func (s Stay) Here(day domain.Day) bool { return s.From <= day && (s.Until == "" || s.Until > day) }

// CurrentStay returns the stay at balai that has not ended.
func CurrentStay(all []Record[Stay], balai domain.BalaiCode) (Record[Stay], bool) {
	return domain.First(all, func(r Record[Stay]) bool { return r.Balai == balai && r.Data.Until == "" })
}

// An Admission is which bed somebody gets, and from when on.
type Admission struct {
	Bed       ID         `json:"bed"`
	From      domain.Day `json:"from"`
	Companion bool       `json:"companion,omitempty"` // a carer stays with the person

	// A pointer keeps the Go client's Admission comparable, as it was released.
	FamilyBeds *[]ID `json:"familyBeds,omitempty" doc:"Further beds, at most one for each other member of the family"`
}

// BedUse says who has a bed. The access check reads it, and package caseload writes it.
type BedUse struct {
	Case domain.CaseID `json:"case"`
	Stay ID            `json:"stay"`
}
