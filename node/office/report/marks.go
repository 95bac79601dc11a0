package report

import (
	"math"
	"slices"
	"time"
	"unique"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
)

// A monthNumber counts months from January of the year 0.
type monthNumber int32

const (
	noMonth monthNumber = -1
	forEver monthNumber = math.MaxInt32
)

func numberOfMonth(t time.Time) monthNumber { return monthNumber(t.Year()*12 + int(t.Month()) - 1) }

func monthOfDay(d domain.Day) monthNumber {
	t := d.In(time.UTC)
	if t.IsZero() {
		return noMonth
	}
	return numberOfMonth(t)
}

// A mark says that a case counts in a figure, in each month from first to last.
type mark struct {
	code        string
	about       string  // the account of a worked mark, the bed of a housed mark, the deadline of an overdue one
	value       float64 // what a weighed mark adds; of the others, how often they count
	first, last monthNumber
	kind        markKind
}

type markKind uint8

const (
	perCase   markKind = iota
	perPerson          // once, however many cases of the person say so
	weighed            // in a median or a percentage
	housed             // as atEnd, and it takes a bed
	worked             // in the report of one companion only
	atEnd              // as perCase, but only in the last month of a period
	latest             // as weighed, but only the last of each person in a period
	overdue            // as weighed, once its deadline has passed
)

func (m mark) countsIn(month monthNumber) bool { return m.first <= month && month <= m.last }

// A marker makes the marks of one case.
type marker struct {
	*caseFacts
	zone       *time.Location
	calendar   care.Calendar
	assessment forms.History
	first      monthNumber // earlier marks are left out
	marks      []mark
}

func (k *marker) month(t time.Time) monthNumber { return numberOfMonth(t.In(k.zone)) }

func (k *marker) day(t time.Time) domain.Day { return domain.DayOf(t.In(k.zone)) }

// put adds a mark. Equal marks become one, so that memory grows with months and not with notes.
func (k *marker) put(m mark) {
	m.first = max(m.first, k.first)
	if m.first > m.last || m.code == "" {
		return
	}
	same := slices.IndexFunc(k.marks, func(old mark) bool {
		return old.first == m.first && old.last == m.last && old.kind == m.kind && old.code == m.code && old.about == m.about
	})
	switch {
	case same < 0 || m.kind == weighed || m.kind == latest:
		m.about = interned(m.about)
		k.marks = append(k.marks, m)
	case m.kind != perPerson:
		k.marks[same].value++
	}
}

// interned returns s in memory that equal strings share.
func interned(s string) string { return unique.Make(s).Value() }

func (k *marker) add(code string, in monthNumber) {
	k.put(mark{kind: perCase, code: code, first: in, last: in, value: 1})
}

func (k *marker) person(code string, in monthNumber) {
	k.put(mark{kind: perPerson, code: code, first: in, last: in})
}

func (k *marker) weigh(code string, in monthNumber, value float64) {
	k.put(mark{kind: weighed, code: code, first: in, last: in, value: value})
}

func (k *marker) work(code string, in monthNumber, by domain.UserID) {
	k.put(mark{kind: worked, code: code, first: in, last: in, about: string(by), value: 1})
}

// counts reports whether a mark belongs in the balai's report of the period.
func (p period) counts(m mark) bool {
	if m.kind == atEnd || m.kind == housed {
		return m.countsIn(p.last)
	}
	if m.kind == overdue && domain.Day(m.about) >= p.today {
		return false
	}
	return m.kind != worked && p.overlaps(m.first, m.last)
}

// countMarks adds up the marks of the period, and returns the beds that are taken at its end.
func (p period) countMarks(t tallies, cases []*digest) (taken map[string]bool) {
	taken = map[string]bool{}
	for _, d := range cases {
		for _, m := range d.marks {
			if !p.counts(m) {
				continue
			}
			t.mark(m, d)
			if m.kind == housed {
				taken[m.about] = true
			}
		}
	}
	return taken
}

func (t tallies) mark(m mark, d *digest) {
	switch m.kind {
	case perPerson:
		t.person(m.code, d)
	case weighed, overdue:
		t.weigh(m.code, d.id, m.value)
	case latest:
		t.weighLatest(m, d)
	default:
		t.of(m.code).meet(d)
		for range int(m.value) {
			t.add(m.code, d.id)
		}
	}
}

// A weighing says which of the values of a tally is a person's, and of which month it is.
type weighing struct {
	index int
	month monthNumber
}

func (t tallies) weighLatest(m mark, d *digest) {
	f := t.of(m.code)
	if f.weighings == nil {
		f.weighings = map[domain.PersonID]weighing{}
	}
	switch was, found := f.weighings[d.person]; {
	case !found:
		f.weighings[d.person] = weighing{len(f.values), m.first}
		t.weigh(m.code, d.id, m.value)
	case m.first >= was.month:
		f.weighings[d.person] = weighing{was.index, m.first}
		f.cases[was.index], f.values[was.index] = d.id, m.value
	}
}
