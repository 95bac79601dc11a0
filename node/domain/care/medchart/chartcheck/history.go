// Package chartcheck draws random medicine histories, and checks a chart against the eight rules of
// deploy/guide/reference/medicines.md. Only tests use it.
//
// It imports nothing of SERASI. It writes out every dose and searches all events for each answer, so that it
// shares neither code nor shortcuts with package medchart.
package chartcheck

import "time"

// A Minute counts minutes since 1970. As a clock reading it counts them on the wall clock.
type Minute int64

// Lengths of time.
const (
	Hour Minute = 60
	Day         = 24 * Hour
)

// Time returns m in UTC, or the zero time for 0.
func (m Minute) Time() time.Time {
	if m == 0 {
		return time.Time{}
	}
	return time.Unix(int64(m)*60, 0).UTC()
}

// MinuteOf undoes Minute.Time.
func MinuteOf(t time.Time) Minute {
	if t.IsZero() {
		return 0
	}
	return Minute(t.Unix() / 60)
}

// A Kind is what an Event records.
type Kind string

// The kinds of event.
const (
	Order        Kind = "order"
	Confirmation Kind = "confirmation"
	Stop         Kind = "stop"
	Entry        Kind = "entry"
	Leave        Kind = "leave"
	Return       Kind = "return"
	ReturnCheck  Kind = "return check"
	Arrival      Kind = "arrival"
	Allergy      Kind = "allergy" // it replaces the one before
	Death        Kind = "death"
)

// An Outcome is what became of a dose.
type Outcome string

// The outcomes, in the words of the REST API.
const (
	Given     Outcome = "taken"
	Refused   Outcome = "refused"
	Withheld  Outcome = "withheld"
	Unknown   Outcome = "unknown"
	Cancelled Outcome = "cancelled"
	Mistake   Outcome = "slip"
)

// A Line is one medicine on the list of one of the person's two records. The chart is that of record 0.
type Line struct {
	Record    int
	Name      string
	Substance string
}

// A Regimen is when an order is due. Without times it is given as needed.
type Regimen struct {
	Times                  []Minute // after midnight, ascending
	FirstDay               Minute   // its midnight on the wall clock
	EveryDays, EveryMonths int
	Weekdays               []time.Weekday
	MinGap                 Minute
	MaxPer24h              int
	TimeCritical           bool
}

// A DoseID names a due dose, or an entry that answers none.
type DoseID struct {
	Line  int
	Clock Minute
	Extra bool
}

// An Event is one thing that somebody wrote down. Each kind uses only some fields.
type Event struct {
	Kind      Kind
	ID        int    // its index in History.Events
	Site      int    // how many transfers lie before the balai that wrote it
	Written   Minute // no two events share one
	Delivered Minute // when the balai that has the person learns of it
	At        Minute // the start of an order; otherwise when it happened
	End       Minute // of an order; 0: none

	DoseID
	Regimen
	Step      int
	Seen      []int // events; for an entry those that it corrects
	Alongside []int // lines
	Outcome   Outcome
	Substance string // of an allergy; empty: none
	Offset    Minute // of the zone of an arrival
	Outing    bool   // a leave is neither a journey nor a visit to a doctor
	Changed   bool   // a return check has found that the medicines may have been changed
}

// A History is all that was written about one person, in the order of writing.
type History struct {
	Begin, End Minute
	Offset     Minute // of the first zone
	Lines      []Line
	Events     []Event
}

// KnownAt returns h without the events that have not been delivered by now.
func (h History) KnownAt(now Minute) History {
	all := h.Events
	h.Events = make([]Event, 0, len(all))
	for _, e := range all {
		if e.Delivered <= now {
			h.Events = append(h.Events, e)
		}
	}
	return h
}
