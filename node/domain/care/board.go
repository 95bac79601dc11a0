package care

import (
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
)

// A Board is the houses of a balai, and the people who may need a bed in them.
type Board struct {
	domain.Page[DormitoryView]
	Unhoused []Unhoused `json:"unhoused,omitempty" doc:"People who may need a bed, of the cases you may read"`
}

// The reasons why a person may need a bed.
const (
	BedForEmergency = "emergency" // registered as an emergency in the last days
	BedOnArrival    = "arrival"   // came from another balai in the last days
	BedByPlan       = "plan"      // a residential goal of the plan in force is running
)

// BedReasons are all of them, the most pressing first.
var BedReasons = []string{BedForEmergency, BedOnArrival, BedByPlan}

// Unhoused is a person who may need a bed and has had none at this balai.
type Unhoused struct {
	Case   domain.CaseID `json:"case"`
	Number string        `json:"number"`
	Name   string        `json:"name"`
	Sex    string        `json:"sex,omitempty"`
	Age    string        `json:"age,omitempty" doc:"In years, or from and to: 34, 9-11"`
	Reason string        `json:"reason" enum:"emergency,arrival,plan"`
	Admit  bool          `json:"admit,omitempty" doc:"You may give this person a bed"`
	Bed    ID            `json:"bed,omitempty" doc:"A free bed that is known to suit"`
	Family int           `json:"family,omitempty" doc:"How many other members of their family are in this case"`
	OldBed string        `json:"oldBed,omitempty" doc:"House, room and bed at the balai that has merged into this one"`
}

// A bedNeed says why a case may need a bed, and on which days.
type bedNeed struct {
	reason      string
	from, until domain.Day
}

// newcomerDays is how long after an emergency or an arrival the board asks about a bed.
const newcomerDays = 3

// BedReason returns why the case of d may need a bed on a day, or "". The tasks carry this because
// the node keeps them in memory, so the board need not read every case.
func (d Due) BedReason(day domain.Day) string {
	if d.bed == nil || day < d.bed.from || day > d.bed.until {
		return ""
	}
	return d.bed.reason
}

// SuggestBed returns a free bed that is known to suit a person of a sex and an age, or "". It is
// stricter than Dormitory.Suits, because a suggestion is taken with one click: it puts nobody into a
// room with the other sex, and no child with adults.
func SuggestBed(dormitories []DormitoryView, sex, age string) ID {
	youngest, oldest, known := ageRange(age)
	if !known || sex != "L" && sex != "P" {
		return ""
	}
	for _, view := range dormitories {
		h := view.House
		if h.Sex != "" && h.Sex != sex || youngest < h.AgeMin || h.AgeMax != 0 && oldest > h.AgeMax {
			continue
		}
		for _, b := range view.Beds {
			if b.Free() && !slices.ContainsFunc(view.Beds, func(other BedView) bool {
				return other.Taken && other.Bed.Room == b.Bed.Room && !other.sharesWith(h, sex, youngest, oldest)
			}) {
				return b.Bed.ID
			}
		}
	}
	return ""
}

// sharesWith reports whether the occupant of b may share a room with a person. Of an occupant whom
// the reader may not see, only the limits of the house are known.
func (b BedView) sharesWith(h Dormitory, sex string, youngest, oldest int) bool {
	const adult = 18
	from, to, known := ageRange(b.Age)
	if !known {
		from, to = h.AgeMin, h.AgeMax
	}
	children := (known || to != 0) && max(to, oldest) < adult
	return (h.Sex == sex || b.Sex == sex) && (children || min(from, youngest) >= adult)
}

// ageRange reads an age as a card has it: 34, or 9-11.
func ageRange(age string) (youngest, oldest int, known bool) {
	from, to, isRange := strings.Cut(age, "-")
	if !isRange {
		to = from
	}
	youngest, errFrom := strconv.Atoi(from)
	oldest, errTo := strconv.Atoi(to)
	return youngest, oldest, errFrom == nil && errTo == nil
}

// Free reports whether somebody can be given b.
func (b BedView) Free() bool { return !b.Taken && !b.Bed.Closed }

// A BedView is one bed as the board shows it. Only people who may find the case see who has the
// bed.
type BedView struct {
	Bed      Bed           `json:"bed"`
	Taken    bool          `json:"taken,omitempty"`
	Case     domain.CaseID `json:"case,omitempty"`
	Number   string        `json:"number,omitempty"`
	Initials string        `json:"initials,omitempty"`
	Name     string        `json:"name,omitempty" doc:"Only if you may read the case"`
	Sex      string        `json:"sex,omitempty"`
	Age      string        `json:"age,omitempty" doc:"In years, or from and to: 34, 9-11"`
	OnOffer  bool          `json:"onOffer,omitempty" doc:"The case is offered to another balai"`
	Since    domain.Day    `json:"since,omitempty"`
	Away     string        `json:"away,omitempty"` // kind of the absence under way

	Family bool `json:"family,omitempty" doc:"A member of the family of this case has the bed"`
}

// A DormitoryView is one house with who lives in it.
type DormitoryView struct {
	House Dormitory `json:"house"`
	Beds  []BedView `json:"beds"`
	Taken int       `json:"taken"`
	Free  int       `json:"free"` // in use and not taken
}

// CountDormitory adds up the beds of a house.
func CountDormitory(h Dormitory, beds []BedView) DormitoryView {
	v := DormitoryView{House: h, Beds: beds}
	for _, b := range beds {
		switch {
		case b.Taken:
			v.Taken++
		case !b.Bed.Closed:
			v.Free++
		}
	}
	return v
}
