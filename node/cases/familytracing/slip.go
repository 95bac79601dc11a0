package familytracing

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"serasi/node/domain"
)

// The kinds of notice.
const (
	Found  = "found"  // the person of the case is here, and nobody knows where they belong
	Sought = "sought" // the person of the case is missing, or misses somebody
)

// Bands are the ages that a notice may tell, and bandsBegin the first year of each.
var (
	Bands      = []string{"0-5", "6-12", "13-17", "18-29", "30-44", "45-59", "60-74", "75+"}
	bandsBegin = []int{0, 6, 13, 18, 30, 45, 60, 75}
)

func bandOf(age int) string {
	next, _ := slices.BinarySearch(bandsBegin, age+1)
	return Bands[max(next-1, 0)]
}

// Provinces are the codes of all provinces.
var Provinces = sync.OnceValue(func() (codes []string) {
	for n := 11; n < 100; n++ {
		if code := fmt.Sprint(n); domain.Place(code) != code {
			codes = append(codes, code)
		}
	}
	return codes
})

// Traits are all that a notice says of somebody.
type Traits struct {
	Kind     string `json:"kind" doc:"found or sought"`
	Sex      string `json:"sex" doc:"L or P"`
	Age      string `json:"age" doc:"Today: 0-5, 6-12, 13-17, 18-29, 30-44, 45-59, 60-74 or 75+"`
	Province string `json:"province" doc:"Where the person was found or last seen, by its code: 33"`
	Month    string `json:"month" doc:"When: 2026-12"`
}

const monthLayout = "2006-01"

// check takes any two digits for a province: another balai may know of a new one.
func (t Traits) check() (f domain.Checker) {
	f.OneOf("kind", t.Kind, Found, Sought)
	f.OneOf("sex", t.Sex, "L", "P")
	f.OneOf("age", t.Age, Bands...)
	if len(t.Province) != 2 || !domain.IsDigits(t.Province) {
		f.Addf("province", "is not a province")
	}
	if at, err := time.Parse(monthLayout, t.Month); err != nil || at.Year() < 1940 {
		f.Addf("month", "is not a month such as 2026-12")
	}
	return f
}

// fits reports whether two notices may be about one person. Ages are guessed, so the next band counts too.
// People go far, so the province only decides the order. Nobody is found long before they were lost.
func (t Traits) fits(other Traits) bool {
	found, sought := t, other
	if t.Kind == Sought {
		found, sought = other, t
	}
	lost := domain.Day(sought.Month + "-01").Months(-1)
	return t.Kind != other.Kind && t.Sex == other.Sex && t.bandsFrom(other) <= 1 && domain.Day(found.Month+"-01") >= lost
}

func (t Traits) bandsFrom(other Traits) int {
	apart := slices.Index(Bands, t.Age) - slices.Index(Bands, other.Age)
	return max(apart, -apart)
}

// distance is less for the notice that should be read first.
func (t Traits) distance(other Traits) int {
	d := 2 * t.bandsFrom(other)
	if t.Province != other.Province {
		d++
	}
	if t.Province[0] != other.Province[0] { // another island
		d++
	}
	return d
}

// A Slip is a notice as all balai see it.
type Slip struct {
	ID string `json:"id"`
	Traits
	Until domain.Day `json:"until" doc:"The last day on which it is up"`
}

func (n Slip) isValid() bool { return domain.IsID(n.ID) && len(n.check()) == 0 && n.Until.Valid() }

// A Posted is a slip on the board.
type Posted struct {
	Slip
	Balai domain.BalaiCode `json:"balai"`
	Case  domain.CaseID    `json:"case,omitempty" doc:"Of a notice of this balai, if you may read it"`
}
