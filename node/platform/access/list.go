package access

import (
	"context"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
)

// A Filter picks lines of the trail. Its zero value picks all.
type Filter struct {
	Case domain.CaseID
	User domain.UserID
	From time.Time // the first moment; zero: from the beginning
	To   time.Time // the moment after the last; zero: until now

	by *domain.Actor // only lines that this actor may see; nil for all; set by Narrow
}

// Bounds of one page of the trail.
const (
	maxLines   = 100  // lines a page
	maxLooked  = 5000 // lines looked at in one view, so that a rare match does not hold a view open
	defaultAsk = 25
)

// Narrow returns f cut down to what by may see of the trail: everything, or the
// lines about the cases by stands near enough to, and always what one did
// oneself. The error is Forbidden, or Unknown if nobody is asking.
func (a Authorizer) Narrow(tx domain.Tx, by domain.Actor, f Filter) (Filter, error) {
	if err := checkScope(tx, by, domain.ReadAudit); err != nil {
		return f, err
	}
	whole := a.Rule(by, domain.ReadAudit, NoRelation)
	if whole == nil && ignoresConfidentiality(by, domain.ReadAudit) {
		return f, nil
	}
	if whole != nil && a.Rule(by, domain.ReadAudit, Assigned) != nil {
		return f, whole
	}
	f.by = &by
	return f, nil
}

// List returns lines that match f, newest first, at most limit (25 if zero, 100
// at most), and the cursor of the next page, "" if no more lines match. Only the
// last page is short. The error is Invalid if the cursor was not made here.
//
// List asks no permission: see ListFor.
func (t AuditTrail) List(store domain.Store, f Filter, cursor string, limit int) (lines []domain.AuditEntry, next string, err error) {
	return t.search(context.Background(), store, f, cursor, limit)
}

// search is List for a caller who may give up: a rare match makes it read the whole trail, in many short views.
func (t AuditTrail) search(
	ctx context.Context, store domain.Store, f Filter, cursor string, limit int,
) ([]domain.AuditEntry, string, error) {
	if limit <= 0 {
		limit = defaultAsk
	}
	before, err := paging.NumberIn(cursor, 1<<63)
	if err != nil {
		return nil, "", err
	}
	r := trailPage{f: f, limit: min(limit, maxLines), before: before, seen: map[domain.CaseID]bool{}}
	for {
		r.looked = 0
		if err := store.View(func(tx domain.Tx) error { return r.fill(t, tx) }); err != nil {
			return nil, "", fmt.Errorf("list the audit trail: %w", err)
		}
		if r.next != "" || r.looked < maxLooked {
			return r.lines, r.next, nil
		}
		if err := ctx.Err(); err != nil {
			return nil, "", err
		}
	}
}

// ListFor is List of the lines that by may see, after the line about this look is durable.
func (t AuditTrail) ListFor(
	ctx context.Context, store domain.Store, by domain.Actor, f Filter, cursor string, limit int,
) (page domain.Page[domain.AuditEntry], err error) {
	guard := domain.Guard{Store: store, Trail: t, Authorizer: rule(func(tx domain.Tx, by domain.Actor) (err error) {
		f, err = Authorizer{}.Narrow(tx, by, f)
		return err
	})}
	err = guard.WriteVia(ctx, by, domain.ReadAudit, "", func(r *domain.GuardedTx) error {
		r.Line.Case = f.Case
		return r.May(domain.ReadAudit, nil)
	})
	if err == nil {
		page.Items, page.Next, err = t.search(ctx, store, f, cursor, limit)
	}
	return page, err
}

// CaseTrail is an AuditTrail with its store at hand, for those who show who looked at
// a case.
type CaseTrail struct {
	AuditTrail
	Store domain.Store
}

// OfCase returns a page of the lines about one case, as List does. It asks no
// permission: check domain.ReadAudit for the case first.
func (t CaseTrail) OfCase(id domain.CaseID, cursor string, limit int) (lines []domain.AuditEntry, next string, err error) {
	if id == "" {
		return nil, "", domain.NotFound.Because("there is no such case")
	}
	return t.List(t.Store, Filter{Case: id}, cursor, limit)
}

// trailPage collects one page.
type trailPage struct {
	f      Filter
	limit  int
	lines  []domain.AuditEntry
	before uint64 // the last line that was looked at; the search goes on below it
	looked int    // in this view
	next   string
	seen   map[domain.CaseID]bool // whether f.by may see the lines of a case, asked once a page
}

// fill goes on with the search for as long as one view may last.
func (r *trailPage) fill(t AuditTrail, tx domain.Tx) error {
	if r.f.Case != "" {
		return r.ofCase(tx, r.before)
	}
	count, _, err := t.Head(tx)
	if err != nil {
		return err
	}
	return r.down(tx, min(r.before-1, count))
}

// down reads the trail from line seq down to the first.
func (r *trailPage) down(tx domain.Tx, seq uint64) error {
	for ; seq > 0; seq-- {
		if more, err := r.take(tx, seq); err != nil || !more {
			return err
		}
	}
	return nil
}

// ofCase reads the lines filed under a case, and no others.
func (r *trailPage) ofCase(tx domain.Tx, before uint64) error {
	numbers, err := LinesOfCase(tx, r.f.Case)
	if err != nil {
		return err
	}
	older, _ := slices.BinarySearch(numbers, before)
	for _, seq := range slices.Backward(numbers[:older]) {
		if more, err := r.take(tx, seq); err != nil || !more {
			return err
		}
	}
	return nil
}

// take adds line seq if it matches, and reports whether this view goes on.
// A page gets a cursor only from a match for which it has no room, so the next page is never empty.
func (r *trailPage) take(tx domain.Tx, seq uint64) (more bool, err error) {
	line, err := r.read(tx, seq)
	if err != nil {
		return false, err
	}
	ok, err := r.matches(tx, line)
	if err != nil {
		return false, err
	}
	if ok && len(r.lines) == r.limit {
		r.next = paging.CursorAt(seq + 1)
		return false, nil
	}
	if ok {
		r.lines = append(r.lines, line)
	}
	r.before = seq
	r.looked++
	return r.looked < maxLooked, nil
}

// read never says which cases a line covers: with the kind of list, that would tell of their content.
func (r *trailPage) read(tx domain.Tx, seq uint64) (domain.AuditEntry, error) {
	if r.f.Case != "" {
		return LineOfCase(tx, r.f.Case, seq)
	}
	line, err := getLine(tx, seq)
	line.Cases = ""
	return line, err
}

func (r *trailPage) matches(tx domain.Tx, line domain.AuditEntry) (bool, error) {
	f := r.f
	switch {
	case f.Case != "" && line.Case != f.Case,
		f.User != "" && line.User != f.User,
		!f.From.IsZero() && line.At.Before(f.From),
		!f.To.IsZero() && !line.At.Before(f.To):
		return false, nil
	case f.by == nil || line.User == f.by.User:
		return true, nil
	}
	return r.visible(tx, line.Case)
}

// visible reports whether f.by may see what others did to a case. A case that is
// not here, or none at all, is nobody's: such lines are for those who see the
// whole trail.
func (r *trailPage) visible(tx domain.Tx, id domain.CaseID) (bool, error) {
	if yes, asked := r.seen[id]; asked {
		return yes, nil
	}
	var c *domain.Case
	if id != "" {
		var row domain.Case
		found, err := domain.CasesTable.Get(tx, id, id, &row)
		if err != nil {
			return false, fmt.Errorf("case of an audit line: %w", err)
		}
		if found {
			c = &row
		}
	}
	r.seen[id] = Authorizer{}.judge(tx, *r.f.by, domain.ReadAudit, c) == nil
	return r.seen[id], nil
}
