package medchart

import (
	"cmp"
	"maps"
	"math/bits"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A Digest stands in for the entries of one case before a day, so that a page need not read years of them. It is
// void once an entry of those days or a step of the case is added or removed, unless it Survives that step.
//
// A chart with a digest is exact from the day after Before on. To show an earlier day, it needs that day's entries.
type Digest struct {
	Before domain.Day `json:"before"`
	Marks  []Marks    `json:"marks,omitempty"`
	Kept   []Entry    `json:"kept,omitempty"` // the last doses, and the entries of doses that are still open
}

var DoseDigestsTable = stored.Table[Digest]{Name: table.DoseDigests}

// Marks has one bit for each day of one line at one time of day.
type Marks struct {
	Line     care.ID `json:"line"`
	Time     string  `json:"time"`
	First    date    `json:"first"`
	Answered []byte  `json:"answered"`
	NotGiven []byte  `json:"notGiven,omitempty"`
}

func hasBit(set []byte, i int) bool { return i >= 0 && i/8 < len(set) && set[i/8]&(1<<(i%8)) != 0 }

func withBit(set []byte, i int) []byte {
	for len(set) <= i/8 {
		set = append(set, 0)
	}
	set[i/8] |= 1 << (i % 8)
	return set
}

func (m Marks) answerOn(d date) answer {
	switch i := int(d - m.First); {
	case hasBit(m.NotGiven, i):
		return notGiven
	case hasBit(m.Answered, i):
		return done
	}
	return unanswered
}

// skipAnswered returns the first day from d on that has no mark.
func (m Marks) skipAnswered(d date) date {
	i := int(d - m.First)
	for hasBit(m.Answered, i) {
		i += bits.TrailingZeros8(^(m.Answered[i/8] >> (i % 8)))
	}
	return m.First + date(i)
}

func (l *Line) addMarks() {
	l.marks = map[instant]Marks{}
	for _, digest := range l.chart.history.Digests {
		for _, m := range digest.Marks {
			if m.Line == l.ID {
				l.marks[sinceMidnight(m.Time)] = m
			}
		}
	}
}

// Digest sums up the entries of the case before a day, which must not lie before that of the chart's own digest.
func (c *Chart) Digest(before domain.Day) Digest {
	digest, kept := Digest{Before: before}, c.stillNeeded(dateOf(before))
	for _, l := range c.own {
		marks := map[instant]Marks{}
		for clock, m := range l.marks {
			m.Answered, m.NotGiven = slices.Clone(m.Answered), slices.Clone(m.NotGiven)
			marks[clock] = m
		}
		for _, id := range slices.SortedFunc(maps.Keys(l.entries), compareDoses) {
			if id.date < dateOf(before) && l.counting(id) != nil {
				l.mark(marks, id)
				digest.Kept = append(digest.Kept, l.entriesToKeep(id, kept)...)
			}
		}
		for _, clock := range slices.Sorted(maps.Keys(marks)) {
			digest.Marks = append(digest.Marks, marks[clock])
		}
	}
	return digest
}

func compareDoses(a, b doseID) int {
	switch {
	case a.date != b.date || a.clock != b.clock || a.extra == b.extra:
		return cmp.Or(cmp.Compare(a.date, b.date), cmp.Compare(a.clock, b.clock))
	case a.extra:
		return 1
	}
	return -1
}

// mark must get the doses by day. It leaves out the odd minutes of doses that were given as needed.
func (l *Line) mark(marks map[instant]Marks, id doseID) {
	if id.extra || !slices.ContainsFunc(l.orders, func(o *order) bool { return slices.Contains(o.times, id.clock) }) {
		return
	}
	m, found := marks[id.clock]
	if !found {
		m = Marks{Line: l.ID, Time: clockText(id.clock), First: id.date}
	}
	m.Answered = withBit(m.Answered, int(id.date-m.First))
	if l.answerTo(id) == notGiven {
		m.NotGiven = withBit(m.NotGiven, int(id.date-m.First))
	}
	marks[id.clock] = m
}

// stillNeeded returns the entries that gaps, maximums and last doses need from a day on.
func (c *Chart) stillNeeded(from date) map[*entry]bool {
	type medicine struct {
		line *Line
		name string
	}
	recent := from.midnight() - c.offsetIn(c.lastLeg()) - 2*hour // a transfer can move midnight
	for _, s := range c.history.Steps {
		if s.Data.MaxPer24h > 0 {
			recent -= wholeDay
			break
		}
	}
	needed := map[*entry]bool{}
	for _, entries := range [][]*entry{c.given, c.unknown} {
		hasOlder := map[medicine]bool{}
		for _, e := range slices.Backward(entries) {
			if key := (medicine{e.line, e.of.Data.Name}); e.id.date < from && !hasOlder[key] {
				needed[e], hasOlder[key] = true, e.at < recent
			}
		}
	}
	return needed
}

func (l *Line) entriesToKeep(id doseID, needed map[*entry]bool) (kept []Entry) {
	due, isDue := l.findDue(id)
	isOpen := isDue && due.IsRare() && l.answerTo(id) == notGiven
	if !isOpen && !slices.ContainsFunc(l.entries[id], func(e *entry) bool { return needed[e] }) {
		return nil
	}
	for _, e := range l.entries[id] {
		kept = append(kept, e.Entry)
	}
	return kept
}

// Reach returns how many days before and after a day its flags can depend on. A rare dose is filed under the day on
// which it was due, and may be given a whole interval later.
func Reach(steps []Step) int {
	const minutesADay, longestMonth, margin = 24 * 60, 31, 2
	days := 0
	for _, s := range steps {
		interval := max(1, s.Data.EveryDays, longestMonth*s.Data.EveryMonths)
		if len(s.Data.Weekdays) > 0 {
			interval = len(care.Weekdays)
		}
		days = max(days, 2*interval+s.Data.MinGap/minutesADay)
	}
	return days + margin
}

// Survives reports whether a new step leaves the days of the digest as they are. The digest must then be computed
// once more, with the entries of its last days: a new maximum counts those.
func (d Digest) Survives(s Step, zone *time.Location) bool {
	begins := cmp.Or(s.Data.StoppedAt, s.Data.StartsAt)
	return d.Before != "" && (s.Data.Confirms || !begins.Before(d.Before.In(zone)))
}
