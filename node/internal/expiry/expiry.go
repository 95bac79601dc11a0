// Package expiry lists what ends on a date unless somebody renews it, such as grants, keys and agreements.
//
// Package waits makes the reminders from this list. To add something, give it a row in [Sources] and a kind of task.
// A test in node/tests/architecture fails for a stored end date that is neither read here nor exempt.
package expiry

import (
	"slices"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/partnerapp"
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
	Kind    Kind         `json:"kind" doc:"That of its task: grants end, key ends, token ends, agreement, accreditation, certificate ends, assignment ends or delegation ends"`
	ID      string       `json:"id" doc:"Unique within its kind; of a grant, what renewGrants takes"`
	Name    string       `json:"name" doc:"The colleague, the partner, or the label of a token"`
	Detail  string       `json:"detail,omitempty" doc:"The group of a grant, the number of an agreement, and the like"`
	LastDay casework.Day `json:"lastDay"`
	Ends    time.Time    `json:"ends" doc:"The first moment at which it no longer holds"`
	Planned bool         `json:"planned,omitempty" doc:"It was made for a month or less, or the head lets it end, so nobody is reminded"`
	Path    string       `json:"path" doc:"The page that renews it"`

	Holder casework.UserID `json:"holder,omitempty" doc:"The account that has the grant or the token"`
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

// A Source reads all expiries of one kind.
type Source struct {
	Kind   Kind
	Tables []table.Name    // a write to one of them may change the result, as may a change of accounts
	Right  casework.Action // of whoever renews; "": only the holder can
	Role   casework.Role   // who is reminded first

	read func(reader) ([]Expiry, error)
}

// Sources has one row for each kind.
var Sources = []Source{
	{Grant, []table.Name{table.Grants}, casework.GrantSecrecy, casework.Head, reader.grants},
	{ProgramKey, []table.Name{table.Apps, table.AppTokens, table.Partners}, partnerapp.Right, casework.Head, reader.programKeys},
	{Token, []table.Name{table.Tokens}, "", "", reader.tokens},
	{Agreement, []table.Name{table.Partners}, casework.SetUp, casework.Supervisor, reader.agreements},
	{Accreditation, []table.Name{table.Partners}, casework.SetUp, casework.Supervisor, reader.accreditations},
	{Certificate, []table.Name{table.Staff}, casework.WriteReport, casework.Supervisor, reader.certificates},
	{Assignment, []table.Name{table.Assignments}, casework.SetDuty, casework.Supervisor, reader.assignments},
	{Delegation, []table.Name{table.Settings}, casework.Offer, casework.Head, reader.delegations},
}

// Read returns the expiries, also those of the past: it does not depend on the time.
func (s Source) Read(tx casework.Tx, zone *time.Location) ([]Expiry, error) {
	staff, err := access.StaffOf(tx)
	if err != nil {
		return nil, err
	}
	r := reader{tx: tx, zone: zone, active: map[casework.UserID]casework.User{}}
	for _, m := range staff {
		if !m.Disabled {
			r.active[m.ID] = m.User
		}
	}
	list, err := s.read(r)
	for i := range list {
		list[i].Kind = s.Kind
	}
	return slices.DeleteFunc(list, func(e Expiry) bool { return e.Ends.IsZero() }), err
}

// between sets the dates of something that holds until a moment. A zero end is none.
func (e Expiry) between(from, end time.Time, zone *time.Location) Expiry {
	if end.IsZero() {
		return e
	}
	e = e.onDays(casework.DayOf(from.In(zone)), casework.DayOf(end.Add(-time.Nanosecond).In(zone)), zone)
	e.Ends = end
	return e
}

// onDays sets the dates of something that holds for whole days. Either day may be empty.
func (e Expiry) onDays(first, last casework.Day, zone *time.Location) Expiry {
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
