package chartcheck

import (
	"cmp"
	"slices"
)

// objection returns the rule that forbids a dose of an order at t, or 0. due is 0 for one that is given as needed.
// It leaves out the entry that is being judged.
func (m *model) objection(o *Event, due, t Minute, judged *Event) (rule int) {
	switch {
	case o == nil || m.hasEnded(o, t) || m.isDead(t):
		return 5
	case o.Times != nil && (t < due-o.window() || t > due+o.window() && !m.mayBeLate(o, due, t)):
		return 5
	case judged == nil && m.isHeldAway(o.Line, due, t):
		return 6
	case m.awaitsReturnCheck(o.Line, t) || m.mayHaveChanged(o, t):
		return 6
	case m.isBlocked(o, t) || m.isUnreconciled(o, t):
		return 7
	case m.hasDuplicate(o.Line, t, max(t, due)):
		return 8
	case m.breaksLimit(o, t, judged):
		return 5
	}
	return 0
}

func (m *model) mayBeLate(o *Event, due, t Minute) bool {
	return due != 0 && !o.TimeCritical && !o.isRare() && m.isLatest(o.Line, due, t)
}

func (m *model) isLatest(line int, due, t Minute) bool {
	for id, d := range m.doses {
		isLater := id.Line == line && d.at > due
		if isLater && d.order.Written <= t && d.at-d.order.window() <= t {
			return false
		}
	}
	return true
}

func (m *model) isHeldAway(line int, due, t Minute) bool {
	return m.absenceAt(t) != 0 || m.absenceAt(due) != 0 && !m.isReopened(line, due, t)
}

// isReopened is for the latest dose of a line, if it was found not given between the leaving and the return check.
func (m *model) isReopened(line int, due, t Minute) bool {
	back := m.absenceAt(due)
	isRecent := t < due+Day && m.isLatest(line, due, t)
	if back == 0 || back == forever || !isRecent {
		return false
	}
	for id, d := range m.doses {
		if id.Line != line || d.at != due || m.standing[id] == nil || m.outcomeOf(id) != Withheld {
			continue
		}
		answered := m.standing[id][0].Written
		isEarlier := func(check *Event) bool { return back <= check.At && check.At < answered }
		return answered >= m.latest(Leave, due).At && !slices.ContainsFunc(m.of[ReturnCheck], isEarlier)
	}
	return false
}

// asks reports whether the nth absence, which has ended, needs a return check.
func (m *model) asks(n int) bool {
	leave, back := m.of[Leave][n], m.of[Return][n]
	if !leave.Outing || back.At-leave.At > 12*Hour {
		return true
	}
	for _, d := range m.doses {
		if leave.At <= d.at && d.at < back.At && d.order.Written < back.At {
			return true
		}
	}
	return false
}

func (m *model) sameSubstance(a, b int) bool { return m.Lines[a].Substance == m.Lines[b].Substance }

// anyStep searches o, and the orders and confirmations that its line had at t.
func (m *model) anyStep(o *Event, t Minute, fits func(*Event) bool) bool {
	counts := func(e *Event) bool { return e.Line == o.Line && (e == o || e.Written <= t) && fits(e) }
	return slices.ContainsFunc(m.of[Order], counts) || slices.ContainsFunc(m.of[Confirmation], counts)
}

func (m *model) awaitsReturnCheck(line int, t Minute) bool {
	for n, back := range m.of[Return] {
		answers := func(check *Event) bool { return back.At <= check.At && check.At <= t }
		hasReturned := back.At <= t && m.listedAt(line) < back.At
		if hasReturned && !slices.ContainsFunc(m.of[ReturnCheck], answers) && m.asks(n) {
			return true
		}
	}
	return false
}

func (m *model) mayHaveChanged(o *Event, t Minute) bool {
	return slices.ContainsFunc(m.of[ReturnCheck], func(check *Event) bool {
		return check.Changed && check.At <= t && !m.anyStep(o, t, func(e *Event) bool { return e.Written >= check.At })
	})
}

func (m *model) latest(kind Kind, t Minute) (found *Event) {
	for _, e := range m.of[kind] {
		if e.At <= t {
			found = e
		}
	}
	return found
}

func (m *model) isBlocked(o *Event, t Minute) bool {
	isUnseen := func(block *Event) bool {
		return !m.anyStep(o, t, func(e *Event) bool { return (e == o || e.Step > o.Step) && slices.Contains(e.Seen, block.ID) })
	}
	if allergy := m.latest(Allergy, t); allergy != nil && allergy.Substance == m.Lines[o.Line].Substance && isUnseen(allergy) {
		return true
	}
	return slices.ContainsFunc(m.of[Stop], func(stop *Event) bool {
		concerns := stop.Line != o.Line && m.sameSubstance(stop.Line, o.Line) && !slices.Contains(stop.Alongside, o.Line)
		return concerns && stop.At <= t && isUnseen(stop)
	})
}

func (m *model) isUnreconciled(o *Event, t Minute) bool {
	arrival := m.latest(Arrival, t)
	if arrival == nil {
		return false
	}
	if !m.anyStep(o, t, func(e *Event) bool { return e.Site == arrival.Site }) {
		return true
	}
	return m.anyStep(o, t, func(brought *Event) bool {
		hasSeen := func(e *Event) bool { return e.Site == arrival.Site && slices.Contains(e.Seen, brought.ID) }
		return brought.Kind == Order && brought.Site != arrival.Site && !m.anyStep(o, t, hasSeen)
	})
}

func (m *model) isPair(a, b int, t Minute) bool {
	confirms := func(e *Event) bool {
		return e.Written <= t && (e.Line == a && slices.Contains(e.Alongside, b) || e.Line == b && slices.Contains(e.Alongside, a))
	}
	return slices.ContainsFunc(m.of[Order], confirms) || slices.ContainsFunc(m.of[Confirmation], confirms)
}

func (m *model) hasDuplicate(line int, t, due Minute) bool {
	for other := range m.Lines {
		if other != line && m.sameSubstance(line, other) && m.orderAt(other, due) != nil && !m.isPair(line, other, t) {
			return true
		}
	}
	return false
}

func (m *model) breaksLimit(o *Event, t Minute, judged *Event) bool {
	gap, inLastDay := cmp.Or(o.MinGap, o.defaultGap()), 0
	for _, e := range m.given {
		if e == judged || e.At > t || !m.sameSubstance(e.Line, o.Line) {
			continue
		}
		if t-e.At < gap && !m.ignoresForGap(o, e.Line, t) {
			return true
		}
		if t-e.At < Day {
			inLastDay++
		}
	}
	return o.MaxPer24h > 0 && inLastDay >= o.MaxPer24h
}

func (m *model) ignoresForGap(o *Event, line int, t Minute) bool {
	isDaily := !slices.ContainsFunc(m.of[Order], func(e *Event) bool {
		return e.Line == line && e.Written <= t && (e.Times == nil || e.isRare())
	})
	return m.isPair(line, o.Line, t) && (o.MinGap == 0 || o.MinGap > Day && isDaily)
}

func (m *model) isFlagged(e *Event) bool {
	if e.Outcome != Given {
		return false
	}
	if slices.ContainsFunc(m.standing[e.DoseID], func(other *Event) bool { return other != e && other.At <= e.At }) {
		return true
	}
	if d, isDue := m.doses[e.DoseID]; isDue {
		return m.objection(d.order, d.at, e.At, e) != 0
	}
	return m.objection(m.orderAt(e.Line, e.At), 0, e.At, e) != 0
}
