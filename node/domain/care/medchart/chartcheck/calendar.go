package chartcheck

import (
	"cmp"
	"slices"
)

// A model is a history with every dose written out.
type model struct {
	History
	of       map[Kind][]*Event
	orders   []*Event // a later one replaces an earlier one of its line
	doses    map[DoseID]dose
	standing map[DoseID][]*Event // the entries that nobody has corrected
	given    []*Event
}

type dose struct {
	order *Event
	at    Minute
}

const forever Minute = 1 << 40

// newModel writes out the doses whose clock reading lies between two midnights.
func newModel(h History, from, until Minute) *model {
	m := &model{History: h, of: map[Kind][]*Event{}, doses: map[DoseID]dose{}, standing: map[DoseID][]*Event{}}
	for i := range h.Events {
		e := &h.Events[i]
		m.of[e.Kind] = append(m.of[e.Kind], e)
	}
	m.orders = slices.Clone(m.of[Order])
	slices.SortFunc(m.orders, func(a, b *Event) int {
		return cmp.Or(len(m.missedStops(b))-len(m.missedStops(a)), a.Step-b.Step, a.ID-b.ID)
	})
	for _, o := range m.orders {
		m.removeDoses(o, nil)
		m.addDoses(o, from, until)
		for _, stop := range m.missedStops(o) {
			m.removeDoses(stop, o)
		}
	}
	corrected := map[int]bool{}
	for _, e := range slices.Backward(m.of[Entry]) {
		for _, id := range e.Seen {
			corrected[id] = true
		}
		if corrected[e.ID] || e.Outcome == Mistake {
			continue
		}
		m.standing[e.DoseID] = append(m.standing[e.DoseID], e)
		if e.Outcome == Given {
			m.given = append(m.given, e)
		}
	}
	return m
}

func (m *model) missedStops(o *Event) (missed []*Event) {
	for _, stop := range m.of[Stop] {
		if stop.Line == o.Line && !slices.Contains(o.Seen, stop.ID) {
			missed = append(missed, stop)
		}
	}
	return missed
}

// removeDoses removes what the author of an event saw as due from its start on: of one order, or of all.
func (m *model) removeDoses(by, only *Event) {
	for id, d := range m.doses {
		if id.Line == by.Line && (only == nil || only == d.order) && m.dueAt(id, by.Written) >= by.At {
			delete(m.doses, id)
		}
	}
}

func (m *model) addDoses(o *Event, from, until Minute) {
	for day := from; day < until; day += Day {
		if !o.isDueOn(day) {
			continue
		}
		for _, clock := range o.Times {
			id := DoseID{Line: o.Line, Clock: day + clock}
			if at := m.dueAt(id, o.Written); at >= o.At && at < cmp.Or(o.End, forever) {
				m.doses[id] = dose{o, m.dueAt(id, forever)}
			}
		}
	}
}

func (r Regimen) isDueOn(day Minute) bool {
	date, first := day.Time(), r.FirstDay.Time()
	switch {
	case day < r.FirstDay:
		return false
	case r.Weekdays != nil:
		return slices.Contains(r.Weekdays, date.Weekday())
	case r.EveryMonths > 0:
		months := 12*(date.Year()-first.Year()) + int(date.Month()) - int(first.Month())
		endsShortMonth := date.AddDate(0, 0, 1).Day() == 1 && date.Day() < first.Day()
		return months%r.EveryMonths == 0 && (date.Day() == first.Day() || endsShortMonth)
	}
	return (day-r.FirstDay)/Day%Minute(max(r.EveryDays, 1)) == 0
}

func (r Regimen) isRare() bool { return r.EveryDays > 1 || r.EveryMonths > 0 || r.Weekdays != nil }

func (r Regimen) window() Minute {
	if r.TimeCritical {
		return 30
	}
	return Hour
}

// defaultGap walks through the doses of some weeks. It takes a month as 28 days.
func (r Regimen) defaultGap() Minute {
	if r.Times == nil {
		return 30
	}
	r.EveryDays, r.EveryMonths = r.EveryDays+28*r.EveryMonths, 0
	shortest, previous := forever, Minute(0)
	for day := r.FirstDay; day <= r.FirstDay+Minute(max(14, r.EveryDays))*Day; day += Day {
		for _, clock := range r.Times {
			if r.isDueOn(day) {
				shortest, previous = min(shortest, day+clock-previous), day+clock
			}
		}
	}
	return shortest / 2
}

func (m *model) offsetAt(t Minute) Minute {
	offset := m.Offset
	for _, arrival := range m.of[Arrival] {
		if arrival.At <= t {
			offset = arrival.Offset
		}
	}
	return offset
}

// travel takes an instant that was fixed at one time through the arrivals until another.
func (m *model) travel(t, fixed, until Minute) Minute {
	offset := m.offsetAt(fixed)
	for _, arrival := range m.of[Arrival] {
		if arrival.At <= fixed || arrival.At > until {
			continue
		}
		sameReading := t + offset - arrival.Offset
		if t <= arrival.At || sameReading <= arrival.At {
			break
		}
		t, offset = sameReading, arrival.Offset
	}
	return t
}

func (m *model) listedAt(line int) Minute {
	for _, o := range m.of[Order] {
		if o.Line == line {
			return o.Written
		}
	}
	return forever
}

func (m *model) dueAt(id DoseID, seenAt Minute) Minute {
	listed := m.listedAt(id.Line)
	return m.travel(id.Clock-m.offsetAt(listed), listed, seenAt)
}

func (m *model) startOf(e *Event) Minute { return m.travel(e.At, e.Written, forever) }

func (m *model) hasEnded(o *Event, t Minute) bool {
	ends := func(e *Event) bool { return e.Line == o.Line && m.startOf(e) <= t }
	later := m.orders[slices.Index(m.orders, o)+1:]
	return slices.ContainsFunc(later, ends) || slices.ContainsFunc(m.missedStops(o), ends) ||
		o.End != 0 && m.travel(o.End, o.Written, forever) <= t
}

func (m *model) orderAt(line int, t Minute) *Event {
	for _, o := range m.orders {
		if o.Line == line && m.startOf(o) <= t && !m.hasEnded(o, t) {
			return o
		}
	}
	return nil
}

// absenceAt returns the end of the absence that covers t: 0 if there is none, and forever while it lasts.
func (m *model) absenceAt(t Minute) Minute {
	for i, leave := range m.of[Leave] {
		end := forever
		if i < len(m.of[Return]) {
			end = m.of[Return][i].At
		}
		if leave.At <= t && t < end {
			return end
		}
	}
	return 0
}

func (m *model) isDead(t Minute) bool { return len(m.of[Death]) > 0 && m.of[Death][0].At <= t }

// outcomeOf prefers a given dose, then the newest entry. The same medicine in the other record answers too.
func (m *model) outcomeOf(id DoseID) Outcome {
	entries := m.standing[id]
	d, isDue := m.doses[id]
	for other, line := range m.Lines {
		own := m.Lines[id.Line]
		if entries == nil && isDue && line.Record != own.Record && line.Name == own.Name && !m.isPair(id.Line, other, d.at) {
			entries = m.standing[DoseID{Line: other, Clock: id.Clock}]
		}
	}
	if entries == nil {
		return ""
	}
	if slices.ContainsFunc(entries, func(e *Event) bool { return e.Outcome == Given }) {
		return Given
	}
	return entries[0].Outcome
}
