package tasklist

import (
	"time"

	"serasi/node/domain"
)

// The ages at which a child becomes an adult (UU 35/2014), and an adult elderly (UU 13/1998).
const adultAge, elderlyAge = 18, 60

// An ageGroup puts a person among the children or the elderly by their birth, whatever cluster
// their case is in.
type ageGroup struct {
	first, last    dayNumber // on which the person may be born; zero: not known
	child, elderly bool
}

// A dayNumber is a day as 20261226. The same day n years later is n*year more.
type dayNumber int32

const year dayNumber = 10000

func numberOf(t time.Time) dayNumber {
	y, m, d := t.Date()
	return dayNumber(y*int(year) + int(m)*100 + d) //nolint:gosec // years have four digits
}

func (a ageGroup) at(now time.Time) ageGroup {
	if today := numberOf(now); a.first != 0 {
		a.child, a.elderly = today < a.first+adultAge*year, today >= a.last+elderlyAge*year
	}
	return a
}

func (r *reader) ageGroupOf(c domain.Case) (ageGroup, error) {
	p, err := domain.PersonOf(r.tx, c)
	born, known := p.Born()
	if !known {
		return ageGroup{}, err
	}
	return ageGroup{first: numberOf(born.First), last: numberOf(born.Last)}.at(r.cfg.Clock().In(r.cfg.Zone)), err
}

// regroupByAge moves those whose birthday has changed their group, once a day. The caller holds x.mu.
func (x *Index) regroupByAge(now time.Time) {
	now = now.In(x.cfg.Zone)
	if today := domain.DayOf(now); today != x.tally.agedOn {
		x.tally.agedOn = today
		for _, t := range x.things.cases {
			if age := t.age.at(now); t.isOpenCase() && (age.child != t.age.child || age.elderly != t.age.elderly) {
				x.tally.remove(t)
				t.age = age
				x.tally.add(t)
			}
		}
	}
}
