package todo

import (
	"errors"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
)

// A Provider is all that a feature adds to the task lists. The zero value adds nothing.
type Provider struct {
	// Kinds describe each value of TaskItem.Kind that is the feature's own. A test in node/tests/tasks asks for a script for each.
	Kinds   map[string]Kind
	Sources []Source

	// Fold may replace one user's tasks by a single one. It gets those whose kind Folds.
	Fold func([]Task) (one Task, folds bool)
	// Filter prepares a check of the feature's tasks that comes on top of Assignees.May. It runs for each list that has one.
	Filter func(tx domain.Tx, authorizer domain.Authorizer, by domain.Actor) (Filter, error)
	// Bookings lists the feature's appointments on some days, apart from those that are tasks: see Kind.Booking.
	Bookings func(tx *domain.GuardedTx, days []domain.Day, now time.Time) ([]care.Booking, error)
}

// A Filter reports whether the user may know of t, and may remove its details. The id and the lead are those of its case, if any.
type Filter func(t *Task, id domain.CaseID, lead domain.UserID) (shown bool, err error)

// A Source says what waits because of each row of one table. Make it with Rows or Setting.
type Source struct {
	Table table.Name
	ID    string // if set, only the row with this id counts
	Options
	// Read is also called for a row that was removed.
	Read func(*Reader) ([]Task, error)
}

// Options describe the rows of a Source. Combine them with |.
type Options uint8

const (
	// UnderCases says that the rows have other owners than the node.
	UnderCases Options = 1 << iota
	// OutlivesDeath keeps the tasks when the person of their case has died, because they are owed to somebody else.
	// Without it they are hidden.
	OutlivesDeath
	// Family says that Source.ID is only the beginning of the ids.
	Family
)

// Has reports whether an option is set.
func (o Options) Has(option Options) bool { return o&option != 0 }

// Covers reports whether the row of s.Table with an id belongs to s.
func (s Source) Covers(id string) bool {
	return s.ID == "" || id == s.ID || s.Has(Family) && strings.HasPrefix(id, s.ID)
}

// Rows returns the source that calls of for each row of a table.
func Rows[T any](rows stored.ReadOnly[T], of func(*Reader, T) ([]Task, error), options Options) Source {
	return Source{Table: rows.Name, Options: options, Read: func(r *Reader) ([]Task, error) {
		var row T
		found, err := rows.Get(r.Tx, r.Owner, r.ID, &row)
		if err != nil {
			return nil, err
		}
		if !found {
			return nil, nil
		}
		return of(r, row)
	}}
}

// Setting is Rows for one of the node's settings, or for a Family of them.
func Setting[T any](row stored.Setting[T], of func(*Reader, T) ([]Task, error), options Options) Source {
	source := Rows(stored.As[T](table.Settings).ReadOnly, of, options)
	source.ID = row.ID
	return source
}

// A Reader is what a Source gets for one row. The task list notes what is read through Tx, and calls the source again when
// any of that is written. So the tasks must not depend on anything else. A source that asks Clock calls rowcache.Expires.
type Reader struct {
	Tx    domain.Tx
	Staff Staff
	Balai domain.BalaiCode
	Zone  *time.Location
	Clock func() time.Time

	Owner, ID string // of the row

	// The source sets the fields below.

	Case   domain.Case                   // that the tasks are about, usually set by About; zero if there is none
	Groups []domain.ConfidentialityGroup // whose grants a user needs to know of the tasks; About sets those of the case
	News   []Task                        // what the row tells without asking anything

}

// About notes which case the tasks are about, and returns it. It returns nil if the case is not here.
func (r *Reader) About(id domain.CaseID) (*domain.Case, error) {
	if id == "" {
		return nil, nil
	}
	c, err := domain.CaseOf(r.Tx, id)
	if errors.Is(err, domain.NotFound) {
		return nil, nil
	}
	r.Case, r.Groups = c, c.Groups()
	return &c, err
}

// EndOfDay returns the last minute of a day at the balai.
func (r *Reader) EndOfDay(d domain.Day) time.Time { return d.Plus(1).In(r.Zone).Add(-time.Minute) }

// OfPaper returns the head's task if the person has said "stop", or has died, while a partner has a
// letter about them. No node can fetch paper back.
func (r *Reader) OfPaper(e TaskItem, to disclosure.Recipient) ([]Task, error) {
	_, err := disclosure.AuthorizeDisclosure(r.Tx, e.Case, to, r.Clock())
	switch obstacle := disclosure.ObstacleIn(err); {
	case obstacle.IsStop():
		if e.Kind, e.Due = ToStop, e.Since; obstacle == disclosure.Died {
			e.Kind, e.Due = ToTellOfDeath, time.Time{}
		}
		return []Task{{TaskItem: e, For: Assignees{Roles: []domain.Role{domain.Head}, May: domain.ReadCase}}}, nil
	case obstacle != 0:
		return nil, nil
	}
	return nil, err
}
