package health

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// An Alarm is what alerts say about a balai, OwnLine or Federation.
type Alarm struct {
	Known, Ill bool // nothing is known for some minutes after a start
	Cause      EventCause
	Since      time.Time
	First      EventCause    // its cause at that time
	Lasted     time.Duration // as far as this node saw it, without its breaks
	Repeated   EventCause    // if set, it has repeated short outages, which do not make it Ill
}

// Alarm returns the state of a balai, OwnLine or Federation.
func (w *Watcher) Alarm(of domain.BalaiCode) Alarm {
	a := Alarm{Repeated: w.repeatedOutages(of)}
	if s := w.ill[of]; s != nil {
		a.Known, a.Ill, a.Cause = s.known && !w.waitsForOthers(s), s.on, s.cause
		a.Since, a.First, a.Lasted = s.since, s.first, s.bad
	}
	return a
}

// waitsForOthers holds a new alarm back for at most two minutes while another is about to begin, so that both make one message.
func (w *Watcher) waitsForOthers(s *spell) bool {
	if !s.on || s.good > 0 || s.bad > 2*illAfter {
		return false
	}
	for _, other := range w.ill {
		if !other.on && other.bad > 0 && other.good == 0 {
			return true
		}
	}
	return false
}

func (w *Watcher) repeatedOutages(of domain.BalaiCode) EventCause {
	switch of {
	case OwnLine:
		return w.Events.repeatedOutages(w.last.Balai, EventPartition)
	case Federation:
		explains := func(voter domain.BalaiCode) bool { return w.repeatedOutages(voter) != "" || w.isRepetition(voter) }
		if slices.ContainsFunc(w.last.Voters(), explains) { // the message about that voter is enough
			return ""
		}
		return w.Events.repeatedOutages("", EventNoMajority)
	case w.last.Balai:
		return w.Events.repeatedOutages(of, EventOutage)
	}
	return w.Events.repeatedOutages(of, EventOutage, EventPartition)
}

// isRepetition reports whether the present outage is one more of a series, and still short.
func (w *Watcher) isRepetition(of domain.BalaiCode) bool {
	key := eventKey{balai: of, kind: EventOutage}
	switch of {
	case OwnLine:
		key.balai = w.last.Balai
	case Federation:
		if w.majorityWillReturn() {
			return true
		}
		key.balai = ""
	case w.last.Balai:
		return false
	}
	if e := w.rec.open[key]; e != nil {
		return e.Duration(w.Events.state.Seen) < shortOutage && w.repeatedOutages(of) != ""
	}
	if _, begins := w.rec.pending[key]; !begins {
		return false
	}
	for e := range w.Events.recent(key.balai, repeatWindow) {
		if e.isOutage() && w.Events.isShort(e) {
			return true
		}
	}
	return false
}

// majorityWillReturn reports whether the majority is lost only until repeated short outages end.
func (w *Watcher) majorityWillReturn() bool {
	if len(w.last.Federation) == 0 || w.last.Federation[0].Code != "quorum.lost" {
		return false
	}
	returning := slices.DeleteFunc(w.last.Voters(), func(voter domain.BalaiCode) bool { return !w.isRepetition(voter) })
	return 2*(w.last.Group.Reachable+len(returning)) > w.last.Group.Voters
}

// criticalCause returns the cause of the first critical finding that counts, or "".
func criticalCause(findings []Finding, counts func(Finding) bool) EventCause {
	first, _ := domain.First(findings, func(a Finding) bool { return a.Severity == Grave && counts(a) })
	return EventCause(first.Code)
}
