package health

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
)

const (
	// EventMonthsKept is how long an event is kept after its end.
	EventMonthsKept = 13

	eventsFormat = 1
	// maxEventsPerBalai allows ten a day. What a balai states about itself may fill only half of that.
	maxEventsPerBalai = 4000
	stateFile         = "state.json"
)

// An EventLog is the history of cluster health as one node knows it. It is stored in one file for each month, so
// that a new event does not rewrite the year. The zero value is empty.
type EventLog struct {
	events map[domain.BalaiCode][]*HealthEvent // by start; "" is the federation
	state  logState
	dirty  map[string]bool // names of the files to write
}

// logState is what the next run needs to continue the log.
type logState struct {
	Begun   time.Time                        `json:"begun"`
	Seen    time.Time                        `json:"seen"`              // the last look
	Stopped bool                             `json:"stopped,omitempty"` // cleanly, after that look
	Members map[domain.BalaiCode]memberState `json:"members,omitempty"`
	Lost    map[domain.BalaiCode]time.Time   `json:"lost,omitempty"` // see Peer.Lost
}

type memberState struct {
	Since       time.Time `json:"since"`
	Version     string    `json:"version,omitempty"`
	Incarnation uint32    `json:"incarnation,omitempty"`
}

type eventFile struct {
	Format int           `json:"v"`
	State  *logState     `json:"state,omitempty"`
	Events []HealthEvent `json:"events,omitempty"`
}

func fileOf(e *HealthEvent) string { return e.Start.Format("2006-01") + ".json" }

func (l *EventLog) touch(file string) {
	if l.dirty == nil {
		l.dirty = map[string]bool{}
	}
	l.dirty[file], l.dirty[stateFile] = true, true
}

func (l *EventLog) add(e *HealthEvent) {
	if l.events == nil {
		l.events = map[domain.BalaiCode][]*HealthEvent{}
	}
	all := l.events[e.Balai]
	if len(all) >= maxEventsPerBalai {
		oldest := max(0, slices.IndexFunc(all, func(x *HealthEvent) bool { return !x.End.IsZero() }))
		l.touch(fileOf(all[oldest]))
		all = slices.Delete(all, oldest, oldest+1)
	}
	at := len(all)
	for at > 0 && all[at-1].Start.After(e.Start) {
		at--
	}
	l.events[e.Balai] = slices.Insert(all, at, e)
	l.touch(fileOf(e))
}

func (l *EventLog) remove(balai domain.BalaiCode, unwanted func(*HealthEvent) bool) {
	if len(l.events[balai]) == 0 {
		return
	}
	l.events[balai] = slices.DeleteFunc(l.events[balai], func(e *HealthEvent) bool {
		if !unwanted(e) {
			return false
		}
		l.touch(fileOf(e))
		return true
	})
}

// setEnd with a zero time continues an event.
func (l *EventLog) setEnd(e *HealthEvent, end time.Time, unknown bool) {
	e.End, e.EndUnknown = end, unknown
	if !end.IsZero() && end.Before(e.Start) {
		e.End = e.Start
	}
	l.touch(fileOf(e))
}

// last returns the newest event with a key, or nil.
func (l *EventLog) last(key eventKey) *HealthEvent {
	for _, e := range slices.Backward(l.events[key.balai]) {
		if e.key() == key {
			return e
		}
	}
	return nil
}

// merge joins an event that a balai states about itself with what was seen of it here. The balai knows the cause
// better, but it cannot shorten or remove anything.
func (l *EventLog) merge(stated HealthEvent) {
	same := func(e *HealthEvent) bool { return e.key() == stated.key() && e.overlaps(stated.Start, stated.End) }
	merged, seen := stated, []HealthEvent(nil)
	for _, e := range l.events[stated.Balai] {
		if !same(e) {
			continue
		}
		if e.End.IsZero() {
			return
		}
		seen = append(seen, *e)
		merged.Start = earliest(e.Start, merged.Start)
		if e.End.After(merged.End) {
			merged.End, merged.EndUnknown = e.End, e.EndUnknown
		}
	}
	if len(seen) == 1 && seen[0] == merged || len(seen) == 0 && len(l.events[stated.Balai]) >= maxEventsPerBalai/2 {
		return
	}
	l.remove(stated.Balai, same)
	l.add(&merged)
}

// prune forgets what is too old, and what a clock that ran ahead has noted. The clock must be trusted.
func (l *EventLog) prune(now time.Time) {
	oldest, latest := now.AddDate(0, -EventMonthsKept, 0), now.Add(clockTolerance)
	for balai := range l.events {
		l.remove(balai, func(e *HealthEvent) bool { return !e.End.IsZero() && (e.End.Before(oldest) || e.End.After(latest)) })
	}
	l.state.Begun = earliest(l.state.Begun, now)
	if l.state.Begun.Before(oldest) {
		l.state.Begun = oldest
	}
}

// Select returns the events that q asks for, in no order. The time before the records begin is an unknown event.
func (l *EventLog) Select(q EventQuery) (found []HealthEvent) {
	take := func(e HealthEvent) {
		if q.matches(e) {
			found = append(found, e)
		}
	}
	for _, all := range l.events {
		for _, e := range all {
			take(*e)
		}
	}
	if l.state.Begun.After(q.From) {
		take(HealthEvent{Kind: EventUnknown, Cause: CauseNoRecord, Start: q.From, End: l.state.Begun})
	}
	for code, m := range l.state.Members {
		if m.Since.After(l.state.Begun.Add(longestGap)) {
			take(HealthEvent{Balai: code, Kind: EventUnknown, Cause: CauseNoRecord, Start: l.state.Begun, End: m.Since})
		}
	}
	return found
}

// Load adds the content of one file.
func (l *EventLog) Load(body []byte) error {
	var file eventFile
	if err := json.Unmarshal(body, &file); err != nil {
		return fmt.Errorf("the health events: %w", err)
	}
	if file.Format != eventsFormat {
		return fmt.Errorf("the health events have the unknown format %d", file.Format)
	}
	if s := file.State; s != nil {
		if !printable(s.Begun, s.Seen) {
			return errors.New("the health events have an impossible time")
		}
		maps.DeleteFunc(s.Members, func(code domain.BalaiCode, m memberState) bool {
			return !domain.IsBalai(code) || !printable(m.Since)
		})
		maps.DeleteFunc(s.Lost, func(code domain.BalaiCode, at time.Time) bool { return !domain.IsBalai(code) || !printable(at) })
		s.Begun, s.Seen = stamp(s.Begun), stamp(s.Seen)
		l.state = *s
	}
	for _, e := range validEvents(file.Events) {
		l.add(&e)
	}
	clear(l.dirty)
	return nil
}

// RanUntil tells a loaded log the last sign of life of a run that did not stop cleanly.
func (l *EventLog) RanUntil(t time.Time) {
	if !l.state.Stopped && !l.state.Seen.IsZero() && t.After(l.state.Seen) {
		l.state.Seen = stamp(t)
	}
}

// NoteShutdown records that this node stops cleanly.
func (l *EventLog) NoteShutdown() {
	l.state.Stopped = true
	l.touch(stateFile)
}

// Changes returns the files that have changed since the last call, by name. One without content is to be removed.
func (l *EventLog) Changes() map[string][]byte {
	if len(l.dirty) == 0 {
		return nil
	}
	months := map[string][]HealthEvent{}
	for _, balai := range slices.Sorted(maps.Keys(l.events)) {
		for _, e := range l.events[balai] {
			if name := fileOf(e); l.dirty[name] {
				months[name] = append(months[name], *e)
			}
		}
	}
	files := map[string][]byte{}
	for name := range l.dirty {
		files[name] = nil
		if len(months[name]) > 0 {
			files[name], _ = json.Marshal(eventFile{Format: eventsFormat, Events: months[name]}) // their times are valid
		}
	}
	files[stateFile], _ = json.Marshal(eventFile{Format: eventsFormat, State: &l.state})
	clear(l.dirty)
	return files
}

// recent yields the events of a balai that began within a time, the newest first.
func (l *EventLog) recent(balai domain.BalaiCode, within time.Duration) func(func(*HealthEvent) bool) {
	return func(yield func(*HealthEvent) bool) {
		for _, e := range slices.Backward(l.events[balai]) {
			if domain.Since(l.state.Seen, e.Start) > within || !yield(e) {
				return
			}
		}
	}
}

// An outage is short below shortOutage. Two are repeated if at most repeatWindow lies between them.
const (
	shortOutage  = 2 * time.Hour
	repeatWindow = 7 * oneDay
)

func (l *EventLog) isShort(e *HealthEvent) bool {
	return e.Duration(l.state.Seen) < shortOutage && !e.EndUnknown && e.Cause != CauseLeftEarly
}

// repeatedOutages returns the cause of a balai's short outages while they repeat, and else "".
func (l *EventLog) repeatedOutages(balai domain.BalaiCode, kinds ...EventKind) EventCause {
	count, next := 0, l.state.Seen
	for e := range l.recent(balai, 2*repeatWindow) {
		if !l.isShort(e) || !slices.Contains(kinds, e.Kind) || domain.Since(next, e.Start) > repeatWindow {
			continue
		}
		count++
		next = e.Start
		if count == 2 { // the earlier one has ended, so its cause is known
			return cmp.Or(e.Cause, CauseNoAnswer)
		}
	}
	return ""
}

// LongShutdowns counts how often in the last week a server was shut down for hours without a declared absence.
func (l *EventLog) LongShutdowns(balai domain.BalaiCode) (count int) {
	for e := range l.recent(balai, repeatWindow) {
		if e.Cause == CauseShutdown && e.Duration(l.state.Seen) >= shortOutage {
			count++
		}
	}
	return count
}

// Each statement goes to every member, so it has only the last events of a long weekend.
const (
	maxStatedEvents = 6
	eventsStatedFor = 4 * oneDay
)

// ToState returns the last ended events of this node's balai, from which others learn causes and what they missed.
func (l *EventLog) ToState(own domain.BalaiCode) (events []HealthEvent) {
	for e := range l.recent(own, DaysKept*oneDay) {
		if isStated(*e) && len(events) < maxStatedEvents && domain.Since(l.state.Seen, e.End) < eventsStatedFor {
			events = append(events, *e)
			events[len(events)-1].Balai = ""
		}
	}
	return events
}

func isStated(e HealthEvent) bool {
	stated := []EventKind{EventOutage, EventPlanned, EventPartition, EventFault, EventBackupFailed, EventUpgradeFailed}
	return !e.End.IsZero() && slices.Contains(stated, e.Kind)
}

// LastSeen is when the node last recorded what it saw; zero if it never has.
func (l *EventLog) LastSeen() time.Time { return l.state.Seen }
