// Package expiry describes something that ends on a date unless somebody renews it, such as a grant or a consent.
//
// Package renewal lists all such things of a balai, and package tasklist makes the reminders.
package expiry

import (
	"time"

	"serasi/node/domain"
)

const (
	// NoticeDays is how long before its last day something is reminded of, and how long after it.
	NoticeDays = 30
	// shortDays is the longest life of something that was meant to be short: a month.
	shortDays = 31
)

// A Kind says what ends. It is also the kind of its task, so add and never rename.
type Kind string

// The kinds.
const (
	Grant         Kind = "grants end"
	ProgramKey    Kind = "key ends"
	Token         Kind = "token ends"
	Agreement     Kind = "agreement"
	Accreditation Kind = "accreditation"
	Certificate   Kind = "certificate ends"
	Assignment    Kind = "assignment ends"
	Delegation    Kind = "delegation ends"
)

// An Expiry is one thing that ends on a date, and that nothing newer replaces.
type Expiry struct {
	Kind    Kind       `json:"kind" doc:"That of its task: grants end, key ends, token ends, agreement, accreditation, certificate ends, assignment ends or delegation ends"`
	ID      string     `json:"id" doc:"Unique within its kind; of a grant, what renewGrants takes"`
	Name    string     `json:"name" doc:"The colleague, the partner, or the label of a token"`
	Detail  string     `json:"detail,omitempty" doc:"The group of a grant, the number of an agreement, and the like"`
	LastDay domain.Day `json:"lastDay"`
	Ends    time.Time  `json:"ends" doc:"The first moment at which it no longer holds"`
	Planned bool       `json:"planned,omitempty" doc:"It was made for a month or less, or the head lets it end, so nobody is reminded"`
	Path    string     `json:"path" doc:"The page that renews it"`

	Holder domain.UserID `json:"holder,omitempty" doc:"The account that has the grant or the token"`
}

// RemindFrom is when the task to renew e begins.
func (e Expiry) RemindFrom(zone *time.Location) time.Time {
	return e.LastDay.Plus(-NoticeDays).In(zone)
}

// ListedUntil is when e leaves the list. It is zero for a grant that awaits the head's decision, because residents may
// be missing from a round until then.
func (e Expiry) ListedUntil() time.Time {
	switch {
	case e.Kind == Grant && !e.Planned:
		return time.Time{}
	case e.Kind == Token: // the account's page no longer shows it
		return e.Ends
	}
	return e.Ends.AddDate(0, 0, NoticeDays)
}

// IsListed reports whether e has not ended, or its end still matters.
func (e Expiry) IsListed(now time.Time) bool {
	until := e.ListedUntil()
	return until.IsZero() || now.Before(until)
}

// Between sets the dates of something that holds until a moment. A zero end is none.
func (e Expiry) Between(from, end time.Time, zone *time.Location) Expiry {
	if end.IsZero() {
		return e
	}
	e = e.OnDays(domain.DayOf(from.In(zone)), domain.DayOf(end.Add(-time.Nanosecond).In(zone)), zone)
	e.Ends = end
	return e
}

// OnDays sets the dates of something that holds for whole days. Either day may be empty.
func (e Expiry) OnDays(first, last domain.Day, zone *time.Location) Expiry {
	if !last.Valid() {
		return e
	}
	e.LastDay = last
	e.Ends = last.Plus(1).In(zone)
	if first.Valid() && first.Until(last) <= shortDays {
		e.Planned = true
	}
	return e
}
