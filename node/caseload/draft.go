package caseload

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// A Draft is what somebody was typing into a form. It is one's own: nobody else
// sees it, and it is no part of a case.
type Draft struct {
	Form   string              `json:"form"`
	Case   casework.CaseID     `json:"case,omitempty"`
	By     casework.UserID     `json:"by"`
	At     time.Time           `json:"at"`
	Fields map[string][]string `json:"fields,omitempty"`
}

// Limits of drafts.
const (
	draftSize = 256 << 10 // bytes of one
	maxDrafts = 200       // of one person
)

// draftAge is how long one is kept after the last keystroke.
var draftAge = time.Duration(table.Drafts.Days()) * 24 * time.Hour

var formName = regexp.MustCompile(`^[a-z0-9_./ -]{1,120}$`)

// SaveDraft keeps what by is typing into a form, in place of what was kept before. A draft about a
// case lies under the case, sealed with its key, and is erased with it; it is no part of the case
// and never travels. Whoever may read the case may begin one, and keeps access to it after losing
// that right. The error is Invalid, or that of reading the case.
func (cs *Cases) SaveDraft(ctx context.Context, by casework.Actor, form string, id casework.CaseID, fields map[string][]string) error {
	if by.User == "" {
		return casework.Unknown.Because("sign in first")
	}
	if !formName.MatchString(form) {
		return casework.Invalid.Because("this is no form that keeps drafts")
	}
	size := 0
	for name, values := range fields {
		size += len(name) + len(strings.Join(values, " "))
	}
	if size > draftSize {
		return casework.Invalid.Because("this is more than a draft keeps")
	}
	if _, err := cs.Draft(ctx, by, form, id); err != nil {
		return err
	}
	mine, err := cs.Drafts(ctx, by)
	if err != nil {
		return err
	}
	d := Draft{Form: form, Case: id, By: by.User, At: cs.now(), Fields: fields}
	if err := cs.raiseFromDraft(ctx, by, d); err != nil { // first, so that no dangerous answer is ever stored without its mark
		return err
	}
	return cs.cfg.UpdateOwn(ctx, by, func(tx casework.Tx) error {
		if id != "" && caseErased(tx, id) { // a moment ago
			return errNoCase
		}
		for _, old := range mine[min(len(mine), maxDrafts-1):] {
			if old.IsVisit() && !d.IsVisit() {
				continue
			}
			if err := tx.Delete(table.Drafts, string(old.Case), draftRow(by.User, old.Form)); err != nil {
				return err
			}
		}
		return put(tx, table.Drafts, id, draftRow(by.User, form), d)
	})
}

// Draft returns what by was typing into a form; it is empty if nothing is kept. People keep drafts
// about the cases they may read, and go on with what they began: it holds their own words only.
func (cs *Cases) Draft(ctx context.Context, by casework.Actor, form string, id casework.CaseID) (Draft, error) {
	d, begun, err := cs.ownDraft(by, form, id)
	switch {
	case err == nil && !begun && id != "":
		return Draft{}, cs.cfg.Peek(ctx, by, casework.ReadCase, ofCase, func(r *casework.Reader) error {
			_, err := r.Case(casework.ReadCase, id)
			if errors.Is(err, casework.Forbidden) && strings.HasPrefix(form, "f-") { // a section that a colleague is asked for
				_, err = r.Case(access.Assist, id)
			}
			return err
		})
	case err != nil || !d.IsVisit() && casework.Since(cs.now(), d.At) > draftAge:
		return Draft{}, err
	}
	return d, nil
}

func (cs *Cases) ownDraft(by casework.Actor, form string, id casework.CaseID) (d Draft, found bool, err error) {
	err = cs.cfg.ViewOwn(by, func(tx casework.Tx) (err error) {
		found, err = tx.Get(table.Drafts, string(id), draftRow(by.User, form), &d)
		return err
	})
	return d, found, err
}

// DropDraft forgets what by was typing into a form; a missing draft is no error.
func (cs *Cases) DropDraft(ctx context.Context, by casework.Actor, form string, id casework.CaseID) error {
	if _, there, err := cs.ownDraft(by, form, id); err != nil || !there {
		return err
	}
	return cs.cfg.UpdateOwn(ctx, by, func(tx casework.Tx) error {
		return tx.Delete(table.Drafts, string(id), draftRow(by.User, form))
	})
}

// Drafts returns all drafts of by, newest first, without their content.
func (cs *Cases) Drafts(ctx context.Context, by casework.Actor) (mine []Draft, err error) {
	rows, err := cs.waits.Drafts(ctx, by.User)
	if err != nil {
		return nil, err
	}
	err = cs.cfg.ViewOwn(by, func(tx casework.Tx) (err error) {
		mine, err = stored.WithPrefix[Draft](tx, table.Drafts, casework.NodeOwner, draftRow(by.User, ""))
		for _, r := range rows {
			d, failed := stored.Row[Draft](tx, table.Drafts, r[0], r[1])
			mine, err = append(mine, d), cmp.Or(err, failed)
		}
		return err
	})
	for i := range mine {
		mine[i].Fields = nil
	}
	mine = slices.DeleteFunc(mine, func(d Draft) bool {
		return d.By != by.User || !d.IsVisit() && casework.Since(cs.now(), d.At) > draftAge
	})
	slices.SortFunc(mine, func(a, b Draft) int { return b.At.Compare(a.At) })
	return mine, err
}

// SweepDrafts removes drafts that nobody touched for thirty days. For a draft saved while the
// clock was ahead, the thirty days begin now.
func (cs *Cases) SweepDrafts(ctx context.Context) (n int, err error) {
	type row struct{ owner, id string }
	var due []row
	now := cs.now()
	err = cs.cfg.Store.View(func(tx casework.Tx) error {
		return stored.All(tx, table.Drafts, func(owner, id string, d Draft) error {
			if !d.IsVisit() && casework.Elapsed(now, d.At) > draftAge {
				due = append(due, row{owner, id})
			}
			return nil
		})
	})
	if err != nil || len(due) == 0 {
		return 0, err
	}
	err = cs.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		for _, r := range due {
			var d Draft
			found, err := tx.Get(table.Drafts, r.owner, r.id, &d)
			switch {
			case err != nil:
				return err
			case !found || casework.Elapsed(now, d.At) <= draftAge: // somebody was quicker
			case d.At.After(now):
				d.At = now
				err = put(tx, table.Drafts, casework.CaseID(r.owner), r.id, d)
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

func draftRow(by casework.UserID, form string) string { return string(by) + " " + form }
