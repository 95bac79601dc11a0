package outbox

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

// Outbox returns the commands of this node on their way to the ledger, newest
// first: those in one state (Pending, Committed, Rejected, Undecided), or all.
// The cursor is Next of the page before.
func (svc *Queue) Outbox(
	_ context.Context, by domain.Actor, state, cursor string, limit int,
) (page domain.Page[referral.Queued], err error) {
	limit, err = paging.Limit(limit)
	if err == nil && !slices.Contains([]string{"", Pending, Committed, Rejected, Undecided}, state) {
		err = domain.JoinFieldErrors(domain.FieldError{Field: "state", Words: "must be pending, committed, rejected or undecided"})
	}
	before, bad := paging.NumberIn(cursor, math.MaxUint64)
	if err = cmp.Or(err, bad); err != nil {
		return page, err
	}
	err = svc.cfg.ViewImpersonal(func(tx domain.Tx) error {
		if err := svc.cfg.Authorizer.Check(tx, by, domain.ReadStatus, nil); err != nil {
			return err
		}
		page, err = svc.outRows(tx, state, before, limit)
		return err
	})
	return page, err
}

// outRows returns a page of the rows whose number is below before.
func (svc *Queue) outRows(tx domain.Tx, state string, before uint64, limit int) (page domain.Page[referral.Queued], err error) {
	keys, err := keysInState(tx, state)
	if err != nil {
		return page, fmt.Errorf("list the outbox: %w", err)
	}
	page.Total = len(keys)
	keys = slices.DeleteFunc(keys, func(k rowKey) bool { return k.number >= before })
	slices.SortFunc(keys, func(a, b rowKey) int { return cmp.Compare(b.number, a.number) })
	if len(keys) > limit {
		page.Next = paging.CursorAt(keys[limit].number + 1)
		keys = keys[:limit]
	}
	for _, k := range keys {
		r, err := outboxTable.Row(tx, k.owner, rowID(k.number))
		if err != nil {
			return page, err
		}
		page.Items = append(page.Items, svc.queued(r))
	}
	return page, nil
}

type rowKey struct {
	owner  string
	number uint64
}

// keysInState finds the rows in one state, or all. Ended rows are kept for ever,
// so it decodes them only to tell the committed from the rejected.
func keysInState(tx domain.Tx, state string) (keys []rowKey, err error) {
	owners := []string{domain.NodeOwner}
	if state != Pending && state != Undecided {
		owners = append(owners, closedOwner)
	}
	for _, owner := range owners {
		ids, err := idsInState(tx, owner, state)
		if err != nil {
			return nil, err
		}
		for _, id := range ids {
			number, err := strconv.ParseUint(id, 16, 64)
			if err != nil {
				return nil, err
			}
			keys = append(keys, rowKey{owner, number})
		}
	}
	return keys, nil
}

func idsInState(tx domain.Tx, owner, state string) (ids []string, err error) {
	if state == "" {
		return stored.IDs(tx, table.Outbox, owner)
	}
	err = referral.QueuedTable.Each(tx, owner, "", func(id string, q referral.Queued) error {
		if q.State == state {
			ids = append(ids, id)
		}
		return nil
	})
	return ids, err
}

// queued is a row as people see it, with what the sender knows of it by now.
func (svc *Queue) queued(r Row) referral.Queued {
	q := r.Queued
	if r.State == Pending {
		sending := svc.progressOf(r.ID)
		q.Tries += sending.tries
		q.Waits = sending.delay.text()
	}
	return q
}
