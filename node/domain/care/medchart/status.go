package medchart

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain/care"
)

const (
	// RecentSpan is how far back a round shows each dose. Older open ones are in a Status.
	RecentSpan = 12 * time.Hour
	// maxOverdue keeps the row of a neglected chart short.
	maxOverdue = 3
)

// A Status is what holds now, beside the doses of the last RecentSpan.
type Status struct {
	Lines   []LineStatus `json:"lines,omitempty" doc:"The medicines that have not ended"`
	Overdue []care.Slot  `json:"overdue,omitempty" doc:"The newest three open doses that are rarer than daily, and over twelve hours old"`
	Backlog int          `json:"backlog,omitempty" doc:"How many other open doses are over twelve hours old"`
	Oldest  time.Time    `json:"oldest,omitzero" doc:"The first of all those"`

	AwayFrom time.Time `json:"awayFrom,omitzero"`
	BackAt   time.Time `json:"backAt,omitzero" doc:"The person has returned, and nothing is offered until checkReturn"`
	Sheet    string    `json:"sheet,omitempty" doc:"After a transfer: awaited until checkReturn compares the travel sheet; differs while a brought line stays unconfirmed"`

	ValidUntil time.Time `json:"validUntil,omitzero" doc:"When an offer next begins or ends by itself"`
}

// A LineStatus is one medicine as it stands now.
type LineStatus struct {
	Line     care.ID         `json:"line"`
	Step     uint64          `json:"step"`
	Orders   []care.Medicine `json:"orders" doc:"The one that holds now, then the planned ones, each with its start and end"`
	Holds    []care.DoseHold `json:"holds,omitempty" doc:"What waits for confirmMedicine or a stop: allergy, stop, unreconciled, duplicate"`
	Last     care.LastDose   `json:"last,omitzero"`
	Next     *care.Slot      `json:"next,omitempty" doc:"The first unanswered dose whose window is not over. Absent while the person is away"`
	AsNeeded *care.Slot      `json:"asNeeded,omitempty" doc:"A dose at this moment, if the order has no times"`

	CheckTimes bool `json:"checkTimes,omitempty" doc:"The time zone was corrected: confirm or change the times. Doses are offered meanwhile"`
	Warned     bool `json:"warned,omitempty" doc:"An allergy that only a partner has reported names it. Doses are offered meanwhile"`
}

// Status returns what holds at now.
func (c *Chart) Status(now time.Time) (s Status) {
	t := instantOf(now)
	for _, l := range c.own {
		if len(l.remaining(t)) > 0 {
			s.Lines = append(s.Lines, l.status(now))
		}
	}
	if away := c.UncheckedReturn(now); away != nil {
		s.AwayFrom, s.BackAt = away.From, away.Until
	}
	s.Sheet = c.SheetState(now)
	var rare []Due
	oldest, recent := never, instantOf(now.Add(-RecentSpan))
	for d := range c.open(t) {
		if d.at >= recent {
			continue
		}
		s.Backlog++
		oldest = min(oldest, d.at)
		if d.IsRare() {
			rare = append(rare, d)
		}
	}
	slices.SortStableFunc(rare, newestFirst)
	for _, d := range rare[:min(len(rare), maxOverdue)] {
		s.Overdue = append(s.Overdue, d.Slot(now))
		s.Backlog--
	}
	s.Oldest, s.ValidUntil = c.timeOf(oldest), c.timeOf(c.nextChange(t))
	return s
}

// UncheckedReturn returns the time of the absences that hold offers until somebody asks about them, or nil.
func (c *Chart) UncheckedReturn(now time.Time) (all *Period) {
	for _, l := range c.own {
		away := l.uncheckedReturn(instantOf(now), never)
		if away != nil && len(l.remaining(instantOf(now))) > 0 && !l.isOutOfCare(never) && !c.isAwayNow(instantOf(now)) {
			all = away.joined(all)
		}
	}
	return all
}

func (l *Line) status(now time.Time) LineStatus {
	t := instantOf(now)
	s := LineStatus{Line: l.ID, Step: l.Version(), Orders: l.Orders(now), Holds: l.Holds(now)}
	s.Last = l.lastDose(l.remaining(t)[0].substance, t)
	s.CheckTimes = !l.AwaitsTimeCheck(now).IsZero()
	s.Warned = l.HasUnconfirmedAllergy(now)
	isHere := !l.isOutOfCare(never) && !l.chart.IsAway(now)
	if next := l.Upcoming(now, 1); len(next) > 0 && isHere {
		s.Next = &next[0]
	}
	if o := l.orderAt(t); o != nil && len(o.times) == 0 {
		s.AsNeeded = new(l.Unscheduled(now))
	}
	return s
}

// next returns the first n unanswered doses, from an instant that depends on the window of each order.
func (l *Line) next(now instant, n int, from func(*order) instant) (slots []care.Slot) {
	var doses []Due
	for _, o := range l.remaining(now) {
		doses = append(doses, o.unanswered(from(o), n)...)
	}
	slices.SortFunc(doses, func(a, b Due) int { return cmp.Compare(a.at, b.at) })
	for _, d := range doses[:min(n, len(doses))] {
		slots = append(slots, l.slot(d.id, now))
	}
	return slots
}

// Holds returns what waits for a confirmation or a stop of the line, planned orders included.
func (l *Line) Holds(now time.Time) (holds []care.DoseHold) {
	t := instantOf(now)
	for _, o := range l.remaining(t) {
		if !l.isOutOfCare(never) {
			holds = append(holds, question{order: o, at: t}.orderHolds(max(t, o.start.at))...)
		}
	}
	slices.Sort(holds)
	return slices.Compact(holds)
}

// IsBrought reports whether the line came from another balai, and waits for somebody to go on with it or stop it.
func (l *Line) IsBrought(now time.Time) bool {
	remaining := l.remaining(instantOf(now))
	return len(remaining) > 0 && !l.isOutOfCare(never) && question{order: remaining[0], at: instantOf(now)}.isBrought()
}

func (c *Chart) nextChange(now instant) instant {
	next := (c.dateAt(now) + 1).midnight() - c.offsetIn(c.legAt(now))
	consider := func(instants ...instant) {
		for _, t := range instants {
			if t > now {
				next = min(next, t)
			}
		}
	}
	if n := c.legAt(now); n < c.lastLeg() {
		consider(c.legs[n].at)
	}
	for _, l := range c.lines {
		for _, o := range l.remaining(now) {
			consider(question{order: o, at: now}.limits())
			consider(o.start.at, o.end)
			for d := range o.doses(now-o.window(), next+o.window()) {
				consider(d.at-o.window(), d.at+o.window()+1)
			}
		}
	}
	return next
}
