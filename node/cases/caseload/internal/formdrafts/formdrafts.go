// Package formdrafts keeps what a user has typed into a form and not saved yet.
package formdrafts

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// A Draft is what somebody was typing into a form. It is one's own: nobody else
// sees it, and it is no part of a case.
type Draft struct {
	Form   string              `json:"form"`
	Case   domain.CaseID       `json:"case,omitempty"`
	By     domain.UserID       `json:"by"`
	At     time.Time           `json:"at"`
	Fields map[string][]string `json:"fields,omitempty"`
}

var DraftsTable = stored.Table[Draft]{Name: table.Drafts}

// UnfiledVisit begins the form name of a draft that holds a visit which the node could not file.
// Its fields are "who", "day" and "text". It is the only copy, so it never expires.
const UnfiledVisit = "kunjungan/"

// IsVisit reports whether d is an unfiled visit.
func (d Draft) IsVisit() bool {
	id, found := strings.CutPrefix(d.Form, UnfiledVisit)
	return found && d.Case == "" && domain.IsID(id)
}

// IsInternal reports whether a page keeps d for itself, so that no list shows it.
func (d Draft) IsInternal() bool { return strings.HasPrefix(d.Form, "_") }

// draftAge is how long one is kept after the last keystroke.
var draftAge = time.Duration(table.Drafts.Days()) * 24 * time.Hour

var formName = regexp.MustCompile(`^[a-z0-9_./ -]{1,120}$`)

// A Service has the use cases.
type Service struct {
	Guard domain.Guard
	Now   func() time.Time

	// InCases returns the owner and the id of each row that a user has under a case.
	InCases func(ctx context.Context, of domain.UserID) ([][2]string, error)
	// MarkDanger marks the person if a draft has a dangerous answer.
	MarkDanger func(ctx context.Context, by domain.Actor, d Draft) error
	// CheckNotErased returns NotFound for a case that was erased.
	CheckNotErased func(tx domain.Tx, id domain.CaseID) error
}

// Save keeps what by is typing into a form, in place of what was kept before. A draft about a
// case lies under the case, sealed with its key, and is erased with it; it is no part of the case
// and never travels. Whoever may read the case or assist in it may begin one, and keeps access to it
// after losing that right. The error is Invalid, ErrTooMany, or that of reading the case.
func (s Service) Save(ctx context.Context, by domain.Actor, form string, id domain.CaseID, fields map[string][]string) error {
	d := Draft{Form: form, Case: id, By: by.User, At: s.Now(), Fields: fields}
	if err := d.check(); err != nil {
		return err
	}
	was, err := s.Get(ctx, by, form, id)
	if err != nil {
		return err
	}
	if err := s.MarkDanger(ctx, by, d); err != nil { // first, so that no dangerous answer is ever stored without its mark
		return err
	}
	if isNew := was.Form == ""; !isNew {
		return s.put(ctx, by, d, func(domain.Tx) error { return nil })
	}
	inCases, err := s.InCases(ctx, by.User)
	if err != nil {
		return err
	}
	return s.put(ctx, by, d, func(tx domain.Tx) error { return checkRoom(tx, d, inCases) })
}

// Hold keeps a request that waits for its user's password. Its name begins with HeldRequest. At the limit the oldest
// such request is forgotten, because a refusal would stop a signature.
func (s Service) Hold(ctx context.Context, by domain.Actor, name string, fields map[string][]string) error {
	d := Draft{Form: name, By: by.User, At: s.Now(), Fields: fields}
	if err := d.check(); err != nil {
		return err
	}
	if d.kind() != heldRequest {
		return errNoForm
	}
	return s.put(ctx, by, d, func(tx domain.Tx) error { return forgetOldestHeld(tx, by.User) })
}

var errNoForm = domain.Invalid.Because("this is no form that keeps drafts")

func (d Draft) check() error {
	if d.By == "" {
		return domain.Unknown.Because("sign in first")
	}
	if !formName.MatchString(d.Form) {
		return errNoForm
	}
	size := 0
	for name, values := range d.Fields {
		size += len(name) + len(strings.Join(values, " "))
	}
	if size > MaxSize {
		return domain.Invalid.Because("this is more than a draft keeps")
	}
	return nil
}

// put stores d, unless makeRoom fails in the same transaction.
func (s Service) put(ctx context.Context, by domain.Actor, d Draft, makeRoom func(domain.Tx) error) error {
	return s.Guard.UpdateOwn(ctx, by, func(tx domain.Tx) error {
		if d.Case != "" {
			if err := s.CheckNotErased(tx, d.Case); err != nil { // a moment ago
				return err
			}
		}
		if err := makeRoom(tx); err != nil {
			return err
		}
		return DraftsTable.Put(tx, d.Case, RowID(by.User, d.Form), d)
	})
}

func (s Service) hasExpired(d Draft) bool {
	return !d.IsVisit() && domain.Since(s.Now(), d.At) > draftAge
}

// Begun is Get without the question whether by may begin a draft about the case.
func (s Service) Begun(by domain.Actor, form string, id domain.CaseID) (Draft, error) {
	d, _, err := s.ownDraft(by, form, id)
	if err != nil {
		return Draft{}, err
	}
	if s.hasExpired(d) {
		return Draft{}, nil
	}
	return d, nil
}

// OutsideCases returns the drafts of by that lie under no case and whose form name begins with prefix, newest first.
// They have only the given fields. Drafts with other names are not read.
func (s Service) OutsideCases(by domain.Actor, prefix string, fields ...string) (mine []Draft, err error) {
	err = s.Guard.ViewOwn(by, func(tx domain.Tx) error {
		return DraftsTable.Each(tx, domain.NodeOwner, RowID(by.User, prefix), func(_ string, d Draft) error {
			whole := d.Fields
			d.Fields = map[string][]string{}
			for _, name := range fields {
				d.Fields[name] = whole[name]
			}
			mine = append(mine, d)
			return nil
		})
	})
	return stored.ZeroOnError(s.newestFirst(mine), err)
}

// Visits returns the unfiled visits of by, newest first, without their content. No other draft is read.
func (s Service) Visits(by domain.Actor) (mine []Draft, err error) {
	err = s.Guard.ViewOwn(by, func(tx domain.Tx) (err error) {
		mine, err = headersOutsideCases(tx, by.User, UnfiledVisit)
		return err
	})
	mine = slices.DeleteFunc(mine, func(d Draft) bool { return !d.IsVisit() })
	return stored.ZeroOnError(s.newestFirst(mine), err)
}

// headersOutsideCases drops the content of each draft as it reads it, so that only one is in memory at a time.
func headersOutsideCases(tx domain.Tx, by domain.UserID, prefix string) (drafts []Draft, err error) {
	err = DraftsTable.Each(tx, domain.NodeOwner, RowID(by, prefix), func(_ string, d Draft) error {
		d.Fields = nil
		drafts = append(drafts, d)
		return nil
	})
	return drafts, err
}

// newestFirst sorts drafts, and leaves out those that have expired.
func (s Service) newestFirst(drafts []Draft) []Draft {
	drafts = slices.DeleteFunc(drafts, s.hasExpired)
	slices.SortFunc(drafts, func(a, b Draft) int { return b.At.Compare(a.At) })
	return drafts
}

// Get returns what by was typing into a form; it is empty if nothing is kept. People keep drafts
// about the cases they may read or assist in, and go on with what they began: it holds their own words only.
func (s Service) Get(ctx context.Context, by domain.Actor, form string, id domain.CaseID) (Draft, error) {
	d, begun, err := s.ownDraft(by, form, id)
	switch {
	case err == nil && !begun && id != "":
		return Draft{}, s.Guard.Peek(ctx, by, domain.ReadCase, "case", func(r *domain.GuardedTx) error {
			_, err := r.Case(domain.ReadCase, id)
			if errors.Is(err, domain.Forbidden) { // a nurse or a carer writes notes, incidents and sections without reading the case
				_, err = r.Case(access.Assist, id)
			}
			return err
		})
	case err != nil, s.hasExpired(d):
		return Draft{}, err
	}
	return d, nil
}

func (s Service) ownDraft(by domain.Actor, form string, id domain.CaseID) (d Draft, found bool, err error) {
	err = s.Guard.ViewOwn(by, func(tx domain.Tx) (err error) {
		found, err = DraftsTable.Get(tx, id, RowID(by.User, form), &d)
		return err
	})
	return d, found, err
}

// Drop forgets what by was typing into a form; a missing draft is no error.
func (s Service) Drop(ctx context.Context, by domain.Actor, form string, id domain.CaseID) error {
	if _, there, err := s.ownDraft(by, form, id); err != nil || !there {
		return err
	}
	return s.Guard.UpdateOwnInBatch(ctx, by, func(tx domain.Tx) error {
		return tx.Delete(table.Drafts, string(id), RowID(by.User, form))
	})
}

// List returns all drafts of by, newest first, without their content.
func (s Service) List(ctx context.Context, by domain.Actor) (mine []Draft, err error) {
	rows, err := s.InCases(ctx, by.User)
	if err != nil {
		return nil, err
	}
	err = s.Guard.ViewOwn(by, func(tx domain.Tx) (err error) {
		mine, err = headersOutsideCases(tx, by.User, "")
		if err != nil {
			return err
		}
		for _, r := range rows {
			d, err := DraftsTable.Row(tx, r[0], r[1])
			if err != nil {
				return err
			}
			if d.By == by.User { // else the draft was dropped a moment ago
				d.Fields = nil
				mine = append(mine, d)
			}
		}
		return nil
	})
	return stored.ZeroOnError(s.newestFirst(mine), err)
}

// Sweep removes drafts that nobody touched for thirty days. For a draft saved while the
// clock was ahead, the thirty days begin now.
func (s Service) Sweep(ctx context.Context) (n int, err error) {
	type row struct{ owner, id string }
	var due []row
	now := s.Now()
	err = s.Guard.Store.View(func(tx domain.Tx) error {
		return DraftsTable.All(tx, func(owner, id string, d Draft) error {
			if !d.IsVisit() && domain.Elapsed(now, d.At) > draftAge {
				due = append(due, row{owner, id})
			}
			return nil
		})
	})
	if err != nil || len(due) == 0 {
		return 0, err
	}
	err = s.Guard.Store.Update(ctx, func(tx domain.Tx) error {
		for _, r := range due {
			var d Draft
			found, err := DraftsTable.Get(tx, r.owner, r.id, &d)
			switch {
			case err != nil:
				return err
			case !found || domain.Elapsed(now, d.At) <= draftAge: // somebody was quicker
			case d.At.After(now):
				d.At = now
				err = DraftsTable.Put(tx, r.owner, r.id, d)
			default:
				n++
				err = tx.Delete(table.Drafts, r.owner, r.id)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	return n, err
}

// RowID is the id of a draft in table.Drafts.
func RowID(by domain.UserID, form string) string { return string(by) + " " + form }
