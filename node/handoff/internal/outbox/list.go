package outbox

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/listing"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
)

// Outbox returns the commands of this node on their way to the ledger, newest
// first: those in one state (Pending, Committed, Rejected, Undecided), or all.
// The cursor is Next of the page before.
func (svc *Queue) Outbox(
	_ context.Context, by casework.Actor, state, cursor string, limit int,
) (page casework.Page[referral.Queued], err error) {
	limit, err = listing.Limit(limit)
	if err == nil && !slices.Contains([]string{"", Pending, Committed, Rejected, Undecided}, state) {
		err = casework.Faulty(casework.Fault{Field: "state", Words: "must be pending, committed, rejected or undecided"})
	}
	before, bad := listing.NumberIn(cursor, math.MaxUint64)
	if err = cmp.Or(err, bad); err != nil {
		return page, err
	}
	err = svc.cfg.Plain(func(tx casework.Tx) error {
		if err := svc.cfg.Gate.Check(tx, by, casework.ReadStatus, nil); err != nil {
			return err
		}
		page, err = svc.outRows(tx, state, before, limit)
		return err
	})
	return page, err
}

// outRows walks the rows down by number, those that wait and those that ended.
func (svc *Queue) outRows(tx casework.Tx, state string, before uint64, limit int) (page casework.Page[referral.Queued], err error) {
	var last uint64
	if _, err := tx.Get(table.Settings, casework.NodeOwner, counterRow, &last); err != nil {
		return page, fmt.Errorf("read the outbox counter: %w", err)
	}
	for n := last; n > 0; n-- {
		id := fmt.Sprintf("%016x", n)
		r, found, err := Load(tx, id)
		if err == nil && !found {
			found, err = tx.Get(table.Outbox, sentOwner, id, &r)
		}
		switch {
		case err != nil:
			return page, err
		case !found || state != "" && r.State != state:
			continue
		case n >= before: // on an earlier page
		case len(page.Items) < limit:
			page.Items = append(page.Items, svc.queued(r))
		case page.Next == "":
			page.Next = listing.CursorAt(n + 1)
		}
		page.Total++
	}
	return page, nil
}

// queued is a row as people see it, with what the sender knows of it by now.
func (svc *Queue) queued(r Row) referral.Queued {
	q := r.Queued
	if r.State == Pending {
		a := svc.attempt(r.ID)
		q.Tries += a.n
		q.Waits = a.waits
	}
	return q
}
