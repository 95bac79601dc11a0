package medchart

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// previewed is how many doses an author sees ahead, and can choose the first from.
const previewed = 3

// A Preview is what an author sees before a step is saved.
type Preview struct {
	Order   care.Prescription `json:"order" doc:"As it would be saved"`
	Last    care.LastDose     `json:"last,omitzero"`
	Next    []care.Slot       `json:"next,omitempty" doc:"The next three doses of the line"`
	First   *care.Slot        `json:"first,omitempty" doc:"The first dose of the new order"`
	Choices []FirstDose       `json:"choices,omitempty"`

	Allergic bool `json:"allergic,omitempty" doc:"The allergies that you see name it. Saving also checks confidential ones"`

	Dropped []care.Medicine `json:"dropped,omitempty" doc:"Planned orders that it replaces"`
	Related
}

// Related is what else the person's records say about a substance.
type Related struct {
	Others []care.Medicine `json:"others,omitempty" doc:"The orders of the substance on other lines"`
	Stops  []care.Medicine `json:"stops,omitempty" doc:"The stops of the substance"`
}

// A FirstDose is a dose with which an order can begin.
type FirstDose struct {
	At       time.Time `json:"at"`
	StartsAt time.Time `json:"startsAt" doc:"What the order needs for that"`
}

// draft returns the order of an unsaved step, beginning as early as it can without being backdated.
func (c *Chart) draft(s Step) *order {
	s.Data.Format, s.Data.StartsAt = 1, time.Time{}
	unsaved := &step{Step: s, written: instantOf(s.Written), substance: care.SubstanceOf(s.Data.Name)}
	l := c.Line(s.Data.Line)
	if l == nil {
		l = &Line{chart: c, leg: c.legAt(unsaved.written)}
	}
	return l.newOrder(unsaved)
}

// DefaultStart is the start of an order whose author names none. If the medicine that it replaces was just given,
// that dose stands for the first one.
func (c *Chart) DefaultStart(s Step) time.Time {
	o := c.draft(s)
	next, last := o.unanswered(o.start.at, 2), latestOf(c.given, o.substance)
	if len(next) < 2 || last == nil || o.Data.IsRare() || next[0].at >= last.at+o.defaultGap() || last.id.date != next[0].id.date {
		return c.timeOf(o.start.at)
	}
	if last.line != o.line && last.line.orderAt(max(next[0].at, o.written)) != nil {
		return c.timeOf(o.start.at)
	}
	for _, old := range o.line.remaining(o.written) {
		if between := old.unanswered(o.start.at, 1); len(between) == 0 || between[0].at <= next[0].at {
			return c.timeOf(o.start.at) // the old order must not give one more dose
		}
	}
	return c.timeOf(next[0].at + minute)
}

// firstDoses lets the order before it end at midnight, or halfway between two doses. If it ended only with the chosen
// dose, moving 07:00 to 08:00 would leave both on that day.
func (o *order) firstDoses() (choices []FirstDose) {
	c := o.line.chart
	for i, d := range o.unanswered(o.start.at, max(previewed, len(o.times)+1)) {
		start := d.at - d.id.clock
		if place := slices.Index(o.times, d.id.clock); place > 0 {
			start = d.at - (d.id.clock-o.times[place-1])/2/minute*minute
		}
		if i == 0 && !o.Data.IsRare() {
			start = o.start.at
		}
		choices = append(choices, FirstDose{d.At(), c.timeOf(max(start, o.start.at))})
	}
	return choices
}

// Preview shows the line as it would be with an order.
func (c *Chart) Preview(s Step) Preview {
	now, after := instantOf(s.Written), c.With([]Step{s}, nil).Line(s.Data.Line)
	o := after.orders[len(after.orders)-1]
	draft := c.draft(s)
	p := Preview{Order: s.Data.Prescription, Last: draft.line.lastDose(o.substance, now), Choices: draft.firstDoses()}
	p.Related = c.Related(s.Data.Line, s.Data.Name, s.Written)
	p.Next = after.next(now, previewed, func(o *order) instant { return now - o.window() })
	for _, d := range o.unanswered(o.start.at, 1) {
		p.First = new(d.Slot(s.Written))
	}
	if before := c.Line(s.Data.Line); before != nil {
		p.Dropped = slices.DeleteFunc(before.Orders(s.Written), func(m care.Medicine) bool {
			return !m.StartsAt.After(s.Written) || m.StartsAt.Before(s.Data.StartsAt)
		})
	}
	return p
}

// Related returns the other lines and the stops of a medicine's substance. It leaves out the prescribers, and why
// another case stopped it.
func (c *Chart) Related(line care.ID, name string, now time.Time) (r Related) {
	substance := care.SubstanceOf(name)
	for _, l := range c.lines {
		for _, m := range l.Orders(now) {
			if l.ID != line && !l.isOutOfCare(never) && care.SubstanceOf(m.Name).Overlaps(substance) {
				m.Prescriber = ""
				r.Others = append(r.Others, m)
			}
		}
	}
	for _, stop := range c.stopsOf(substance) {
		m := stop.by.Data
		m.StoppedAt, m.Prescriber = c.timeOf(stop.at), ""
		if stop.by.Case != c.history.Case {
			m.Stopped = ""
		}
		r.Stops = append(r.Stops, m)
	}
	return r
}

// Blocks are what a new step can name as seen.
type Blocks struct {
	OwnLine   []care.ID // its stops, and its orders from other balai
	Stops     []care.ID // of the substance
	Allergies []care.ID
	Cleared   []care.ID // those stops and allergies that the line's newest order has been confirmed against
}

// Blocks returns them for a step that a balai is about to write.
func (c *Chart) Blocks(line care.ID, name string, here domain.BalaiCode) (b Blocks) {
	isCleared := func(func(*step) bool) bool { return false }
	if l := c.Line(line); l != nil {
		for _, s := range l.steps {
			isBrought := s.Balai != here && !l.isConfirmation(s)
			if s.isStop() || isBrought || l.hasLostOrder(s) {
				b.OwnLine = append(b.OwnLine, s.ID)
			}
		}
		if head := l.head(); len(l.orders) > 0 && !head.isStop() && head.Data.Name == name {
			isCleared = question{order: l.orders[len(l.orders)-1]}.anyStepSince
		}
	}
	for _, stop := range c.stopsOf(care.SubstanceOf(name)) {
		b.Stops = append(b.Stops, stop.by.ID)
		if isCleared(func(s *step) bool { return s.hasSeen(stop.by) }) {
			b.Cleared = append(b.Cleared, stop.by.ID)
		}
	}
	for _, a := range slices.DeleteFunc(c.allergiesNaming(name), func(a Allergy) bool { return !a.Until.IsZero() }) {
		b.Allergies = append(b.Allergies, a.ID)
		if isCleared(func(s *step) bool { return c.isOverruled(a, s) }) {
			b.Cleared = append(b.Cleared, a.ID)
		}
	}
	return b
}

// Basis changes with any step of the person and with the allergies that are shown. By it an author says what they have seen.
func (c *Chart) Basis(allergies string) string {
	sum := sha256.New()
	fmt.Fprintln(sum, allergies)
	for _, l := range c.lines {
		for _, s := range l.steps {
			fmt.Fprintln(sum, s.ID)
		}
	}
	return fmt.Sprintf("%x", sum.Sum(nil)[:8])
}

// LastGivenDay returns the day of the line's latest given dose, or "".
func (l *Line) LastGivenDay() domain.Day {
	if e := l.lastGiven(); e != nil {
		return l.chart.dateAt(e.at).day()
	}
	return ""
}
