package health

import (
	"cmp"
	"maps"
	"time"

	"serasi/node/domain"
)

// An absence is judged minute by minute: only the declared hours that a server misses are its downtime.

const (
	// nearClosing is how early a server may be shut down cleanly without an alert. Beyond hoursGrace it still counts as downtime.
	nearClosing = time.Hour
	// heardSlack allows for two clocks, and for news that travels by gossip.
	heardSlack = 2 * time.Minute
)

// A planPart is a time in which a server is to be on, or off for one cause.
type planPart struct {
	TimeSpan
	off EventCause
}

// divide cuts a time wherever the plan changes between on and off.
func (p ServerPlan) divide(s TimeSpan) (parts []planPart) {
	if p.IsZero() || domain.Since(s.Until, s.From) > DaysKept*oneDay { // the plan may have been another
		return []planPart{{TimeSpan: s}}
	}
	for at := s.From; parts == nil || at.Before(s.Until); {
		off, next := p.stateAt(at)
		next = earliest(next, s.Until)
		if n := len(parts); n > 0 && (parts[n-1].off == "") == (off == "") {
			parts[n-1].Until = next
		} else {
			parts = append(parts, planPart{TimeSpan{at, next}, off})
		}
		at = next
	}
	return parts
}

// present returns the part of the plan in which an absence is now.
func (p ServerPlan) present(since, now time.Time) planPart {
	parts := p.divide(TimeSpan{since, now})
	return parts[len(parts)-1]
}

// absenceAfterStop is absenceFrom for a server that may have been shut down cleanly near closing time.
func (p ServerPlan) absenceAfterStop(t time.Time, clean bool) PlannedAbsence {
	a := p.absenceFrom(t)
	if a.Cause == "" && clean {
		return p.absenceFrom(t.Add(nearClosing - hoursGrace))
	}
	return a
}

// explainDowntime divides a time in which this node did not run into its planned parts and the hours that it missed.
// The nights after a crash are neither.
func explainDowntime(gap HealthEvent, plan ServerPlan, stopped bool) (events []HealthEvent) {
	add := func(kind EventKind, cause EventCause, s TimeSpan) {
		events = append(events, HealthEvent{Balai: gap.Balai, Kind: kind, Cause: cause, Start: stamp(s.From), End: stamp(s.Until)})
	}
	rest, cause := TimeSpan{gap.Start, gap.End}, CausePower
	if stopped {
		cause = CauseShutdown
	}
	if absence := plan.absenceFrom(gap.Start); absence.lastsAt(gap.End) {
		add(EventPlanned, absence.Cause, rest)
		return events
	} else if absence.Until.After(gap.Start) {
		add(EventPlanned, absence.Cause, TimeSpan{gap.Start, absence.Until})
		rest.From, cause = absence.Until, CauseNotStarted
	} else if plan.absenceAfterStop(gap.Start, stopped).Until.After(gap.Start) {
		cause = CauseLeftEarly
	}
	parts := plan.divide(rest)
	for i, part := range parts {
		isLateStart := i > 0 && i == len(parts)-1 && domain.Since(part.Until, part.From) <= hoursGrace
		switch {
		case part.off != "" && stopped:
			add(EventPlanned, part.off, part.TimeSpan)
			cause = CauseNotStarted
		case part.off == "" && !(isLateStart && stopped):
			add(EventOutage, cause, part.TimeSpan)
		}
	}
	return events
}

// excusedEvent is the entry in the history of a peer whose absence wakes nobody.
func (p Peer) excusedEvent(f Facts, a PlannedAbsence) *HealthEvent {
	e := &HealthEvent{Balai: p.Code, Kind: EventPlanned, Cause: a.Cause, Start: p.goneSince(f)}
	if a.Cause == CauseRelayHours || p.plan().absenceFrom(e.Start).Cause != "" {
		return e
	}
	parts := p.plan().divide(TimeSpan{e.Start, f.Now})
	if len(parts) == 1 {
		e.Kind, e.Cause = EventOutage, CauseLeftEarly
	} else {
		e.Start = parts[1].From
	}
	return e
}

// missedHours narrows an outage to the declared hours that p is missing now. Outside its hours that is nil.
func (p Peer) missedHours(f Facts, outage HealthEvent) *HealthEvent {
	part := p.plan().present(outage.Start, f.Now)
	if part.off != "" {
		return nil
	}
	outage.Start = part.From
	return &outage
}

// leftUnseen reports whether this node can tell neither when p went off, nor that it was shut down.
func (p Peer) leftUnseen() bool {
	age, _ := p.heard()
	return age < 0 && p.Lost.IsZero() && !p.hasShutDown()
}

// ranAfter reports whether p is known to have run after t.
func (p Peer) ranAfter(f Facts, t time.Time) bool {
	t = t.Add(heardSlack)
	age, _ := p.heard()
	return age >= 0 && f.Now.Add(-age).After(t) || p.Said != nil && p.Said.At.After(t)
}

// lostAt returns when p fell silent while this node listened, or zero. before is what was noted so far.
func (p Peer) lostAt(f Facts, before time.Time) time.Time {
	age, _ := p.heard()
	switch {
	case age >= 0 && !p.seemsGone(f):
		return time.Time{}
	case !before.IsZero() && !before.After(f.Now) && !p.ranAfter(f, before):
		return before
	case age >= 0 && !deaf(f) && !p.ranAfter(f, p.lastHeard(f)):
		return stamp(p.lastHeard(f))
	}
	return time.Time{}
}

// RecallAbsences sets Lost and Returned in the peers of f, and keeps Lost across a restart. Call it before f is examined.
func (w *Watcher) RecallAbsences(f Facts) {
	if f.Group == nil { // the node is not connected yet, and knows no peers
		return
	}
	w.noteComebacks(f)
	lost := map[domain.BalaiCode]time.Time{}
	for _, p := range f.Peers {
		if at := p.lostAt(f, w.Events.state.Lost[p.Code]); !at.IsZero() {
			lost[p.Code] = at
		}
	}
	for i, p := range f.Peers {
		f.Peers[i].Lost = lost[p.Code]
	}
	if !maps.EqualFunc(lost, w.Events.state.Lost, time.Time.Equal) {
		w.Events.state.Lost = lost
		w.Events.touch(stateFile)
	}
}

// goneSince is when p was last heard, or said that it stops, or else when this node began to listen.
func (p Peer) goneSince(f Facts) time.Time {
	if age, _ := p.heard(); age < 0 && p.Lost.IsZero() && p.hasShutDown() {
		return earliest(p.Said.At, f.Now)
	}
	return cmp.Or(p.lastHeard(f), f.Now.Add(-p.listenedTo(f)))
}
