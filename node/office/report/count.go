package report

import (
	"math"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// A tally is a figure being counted.
type tally struct {
	value float64
	cases []domain.CaseID // behind it, each once for each time it counts

	values []float64 // of a median or a percentage: what each of cases adds
	things []Thing   // what it counts that is no case

	unlisted bool // only a sum is stored, so no list lies behind it

	people    map[domain.PersonID]bool // who is in it
	weighings map[domain.PersonID]weighing
}

// tallies are the figures of one month by code.
type tallies map[string]*tally

func (t tallies) of(code string) *tally {
	f := t[code]
	if f == nil {
		f = &tally{}
		t[code] = f
	}
	return f
}

// add counts one case in a figure.
func (t tallies) add(code string, id domain.CaseID) {
	f := t.of(code)
	f.value++
	f.cases = append(f.cases, id)
}

// person counts the person of a case in a figure, once, however many cases of
// theirs say so.
func (t tallies) person(code string, d *digest) {
	if t.of(code).meet(d) {
		t.add(code, d.id)
	}
}

// meet notes the person of a case, and reports whether they are new to the figure.
func (f *tally) meet(d *digest) bool {
	if f.people == nil {
		f.people = map[domain.PersonID]bool{}
	}
	isNew := d.person == "" || !f.people[d.person]
	f.people[d.person] = true
	return isNew
}

// thing counts something that is no case.
func (t tallies) thing(code string, x Thing) {
	f := t.of(code)
	f.value++
	f.things = append(f.things, x)
}

// weigh adds what one case contributes to a median or a percentage, which
// conclude makes of it. A figure to which nothing was added stays unknown.
func (t tallies) weigh(code string, id domain.CaseID, v float64) {
	f := t.of(code)
	f.cases, f.values = append(f.cases, id), append(f.values, v)
}

func (t tallies) conclude(code string, of func([]float64) float64) {
	if f := t[code]; f != nil {
		f.value = oneDecimal(of(f.values))
	}
}

// A period is a month, a quarter or a year at one balai.
type period struct {
	month       Month
	first, last monthNumber
	from, until time.Time
	zone        *time.Location
	today       domain.Day
}

func (p period) has(t time.Time) bool { return !t.Before(p.from) && t.Before(p.until) }

// hasDay reports whether a civil day lies in the month.
func (p period) hasDay(d domain.Day) bool { return d.Valid() && p.has(d.In(p.zone)) }

func (p period) overlaps(first, last monthNumber) bool { return first <= p.last && p.first <= last }

// lastDay is the last day of the month.
func (p period) lastDay() domain.Day { return domain.DayOf(p.until.AddDate(0, 0, -1)) }

// A beneficiary is a person served in the month: where they stand in the four columns, and in which group
// of each breakdown they were at the start and at the end.
type beneficiary struct {
	Case    domain.CaseID `json:"case"`
	Opening bool          `json:"o,omitempty"`
	In      bool          `json:"i,omitempty"`
	Out     bool          `json:"x,omitempty"`
	Closing bool          `json:"c,omitempty"`
	Start   []string      `json:"a"`
	End     []string      `json:"z,omitempty"` // nil: as at the start
}

// beneficiaryOf counts a presence in the period. ok is false if it lies outside.
func (p period) beneficiaryOf(s presence, firstDay, dayAfter dayNumber) (m beneficiary, ok bool) {
	open := s.out.IsZero()
	m = beneficiary{
		Case:    s.id,
		Opening: s.in.Before(p.from) && (open || !s.out.Before(p.from)),
		In:      p.has(s.in),
		Out:     !open && p.has(s.out) && s.in.Before(p.until),
		Closing: s.in.Before(p.until) && (open || !s.out.Before(p.until)),
	}
	if !m.Opening && !m.In {
		return m, false
	}
	switch {
	case m.Opening:
		m.Start = s.groupsOn(firstDay)
		if m.Closing && s.served.born.ageGroup(dayAfter) != m.Start[ageColumn] {
			m.End = s.groupsOn(dayAfter)
		}
	case m.Out:
		m.Start = s.groupsOn(numberOfDay(s.out.In(p.zone)))
	default:
		m.Start = s.groupsOn(dayAfter)
	}
	return m, true
}

// countPeople counts who was here, came and left.
func (p period) countPeople(people [][]*digest) (tallies, []beneficiary) {
	t := tallies{}
	for _, code := range []string{"open", "in", inNew, inAgain, inHandoff, "out", "out.reunified", "out.referred", "out.goal", "out.resigned",
		"out.left", outDied, outOther, "close", "reunified", "died", "absconded", "nik.none", "nik.recording", "nik.issued", "response",
		"close.families", "close.communities", "close.members", "settled", "assessed", "planned", "conferences", "incidents"} {
		t.of(code)
	}
	movers := make([]beneficiary, 0, len(people))
	firstDay, dayAfter := numberOfDay(p.from), numberOfDay(p.until)
	var times []presence
	for _, cases := range people {
		times = p.presences(times[:0], cases)
		p.countExits(t, times)
		p.countWithoutNIK(t, times)
		if p.first != p.last {
			times = asOnePresence(times)
		}
		for _, one := range times {
			if m, ok := p.beneficiaryOf(one, firstDay, dayAfter); ok {
				movers = append(movers, m)
				t.flow(m, one, one.served.householdIn(p.last))
			}
		}
	}
	return t, movers
}

// alsoCounted are the reasons to leave that the form asks for in a second place.
var alsoCounted = map[string]string{"out.reunified": "reunified", outDied: "died", "out.left": "absconded"}

// countExits counts these reasons also for somebody who came back within the period.
func (p period) countExits(t tallies, times []presence) {
	for _, one := range times {
		switch code := alsoCounted[one.why]; {
		case code == "" || !p.has(one.out):
		case p.first == p.last:
			t.add(code, one.id)
		default:
			t.person(code, one.digest)
		}
	}
}

// countWithoutNIK looks at each admission, so that a quarter or a year has everybody whom one of its months has.
func (p period) countWithoutNIK(t tallies, times []presence) {
	for _, one := range times {
		lacked := one.served.lacksNIK || one.served.nikNoted.After(one.in.Add(settling))
		if lacked && p.has(one.in) && one.served.householdIn(p.last).unit == care.ForPerson {
			t.person("nik.none", one.digest)
		}
	}
}

func (t tallies) flow(m beneficiary, one presence, h household) {
	if m.Opening {
		t.add("open", m.Case)
	}
	if m.In {
		t.add("in", m.Case)
		t.add(one.how, m.Case)
	}
	if m.Out {
		t.add("out", m.Case)
		t.add(one.why, m.Case)
	}
	if m.Closing {
		t.add("close", m.Case)
		t.of("close").meet(one.digest)
		t.household(m.Case, h)
	}
}

// share returns a function that gives the percentage of values that satisfy ok.
func share(ok func(float64) bool) func([]float64) float64 {
	return func(list []float64) float64 {
		n := 0
		for _, v := range list {
			if ok(v) {
				n++
			}
		}
		return 100 * float64(n) / float64(len(list))
	}
}

func median(values []float64) float64 {
	list := slices.Sorted(slices.Values(values))
	n := len(list)
	if n%2 == 1 {
		return list[n/2]
	}
	return (list[n/2-1] + list[n/2]) / 2
}

func oneDecimal(v float64) float64 { return math.Round(v*10) / 10 }
