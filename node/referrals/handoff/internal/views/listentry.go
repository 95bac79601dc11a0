package views

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// CollectiveHandoffs returns the handoffs of a collective referral, oldest first. Every member can read
// its id in the ledger, so an offer of a third balai under the same id does not belong to it.
func (svc *Service) CollectiveHandoffs(tx domain.Tx, group string) (ids []domain.HandoffID, err error) {
	entries, err := svc.listEntries(tx, referral.HandoffQuery{Group: group}, svc.cfg.Records.Now())
	slices.SortFunc(entries, func(a, b *listEntry) int { return cmp.Or(a.created.Compare(b.created), cmp.Compare(a.id, b.id)) })
	for _, e := range entries {
		if e.other == entries[0].other && e.box == entries[0].box {
			ids = append(ids, e.id)
		}
	}
	return ids, err
}

// A listEntry is what a list filters and sorts a handoff by. The service keeps one in memory for
// each handoff, so that a list decodes only the rows of its page.
type listEntry struct {
	id                 domain.HandoffID
	sortKey            paging.Key
	change             uint64
	box                referral.Box
	other              domain.BalaiCode
	caseID             domain.CaseID
	staff              domain.UserID
	group, stage, turn string
	held               string
	created, deadline  time.Time
	journey            referral.NoteKind
	ended, differs     bool
	merger, troubled   bool
}

func entryOf(r record.Record) *listEntry {
	return &listEntry{
		id:       r.ID,
		sortKey:  paging.By.Newest(r.Created).Text(string(r.ID)),
		change:   r.Change,
		box:      r.Box,
		other:    r.Other(),
		caseID:   r.Case,
		staff:    r.Staff,
		group:    r.Group,
		stage:    r.Stage,
		turn:     turnOf(r),
		held:     r.Held,
		created:  r.Created,
		deadline: r.Deadline,
		ended:    r.HasEnded(),
		journey:  r.JourneyState(),
		merger:   r.Merger,
		troubled: r.Trouble != "",
		differs:  !r.Unreconciled.IsZero(),
	}
}

// listEntries returns the entries that a query asks for. All readers share them, so the caller asks
// the access check about each.
func (svc *Service) listEntries(tx domain.Tx, f referral.HandoffQuery, now time.Time) ([]*listEntry, error) {
	tx = domain.UnguardedTx(tx)
	list, err := svc.listed.Select(tx, record.HandoffsTable.ReadOnly, entryOf, func(e *listEntry) bool { return e.fits(f, now) })
	if err != nil || f.Order != referral.ByUrgency {
		return list, err
	}
	sorted := make([]*listEntry, len(list))
	for i, e := range list {
		var p referral.Told
		if !e.ended { // what has ended is urgent no more
			if _, err := referral.ToldTable.Get(tx, e.held, e.id, &p); err != nil {
				return nil, fmt.Errorf("read how urgent handoff %s is: %w", e.id, err)
			}
		}
		sorted[i] = e.byUrgency(cmp.Or(p.Summary, &referral.Summary{}).Urgency)
	}
	return sorted, nil
}

// byUrgency returns a copy of e that sorts as a task does.
func (e listEntry) byUrgency(u domain.Urgency) *listEntry {
	due := int64(math.MaxInt64)
	if !e.deadline.IsZero() && !e.ended {
		due = e.deadline.Unix()
	}
	e.sortKey = paging.By.Least(int64(u.Rank())).Least(due).Least(e.created.Unix()).Text(string(e.id))
	return &e
}

func (e *listEntry) fits(f referral.HandoffQuery, now time.Time) bool {
	for _, no := range []bool{
		e.merger && !e.troubled && f.Case == "", // thousands of them would bury the referrals
		f.Box != "" && e.box != f.Box,
		f.Other != "" && e.other != f.Other,
		f.Case != "" && e.caseID != f.Case,
		f.Group != "" && e.group != f.Group,
		f.Among != nil && !slices.Contains(f.Among, e.id),
		f.Staff != "" && e.staff != f.Staff,
		(f.Late || f.Within > 0) && e.deadline.IsZero(),
		f.Late && !e.deadline.Before(now),
		f.Within > 0 && e.deadline.After(now.AddDate(0, 0, f.Within)),
	} {
		if no {
			return false
		}
	}
	switch f.State {
	case "":
		return true
	case "open":
		return !e.ended
	case "ended":
		return e.ended
	case stateUnreconciled:
		return e.differs
	case referral.Ours, referral.Theirs:
		return !e.ended && e.turn == f.State
	}
	return e.stage == f.State || string(e.journey) == f.State
}

// MergerTransfers returns the transfers of a merger with another balai that are under way, and how many have arrived.
func (svc *Service) MergerTransfers(other domain.BalaiCode) (open []domain.HandoffID, arrived int, err error) {
	err = svc.cfg.Store.View(func(tx domain.Tx) error {
		isOfMerger := func(e *listEntry) bool { return e.merger && e.other == other }
		list, err := svc.listed.Select(tx, record.HandoffsTable.ReadOnly, entryOf, isOfMerger)
		for _, e := range list {
			if !e.ended {
				open = append(open, e.id)
			} else if e.stage == ledger.Received.String() {
				arrived++
			}
		}
		return err
	})
	return open, arrived, err
}

func (svc *Service) OpenIDs() (map[domain.HandoffID]bool, error) {
	ids := map[domain.HandoffID]bool{}
	err := svc.cfg.Store.View(func(tx domain.Tx) error {
		open, err := svc.listEntries(tx, referral.HandoffQuery{State: "open"}, svc.cfg.Records.Now())
		for _, e := range open {
			ids[e.id] = true
		}
		return err
	})
	return ids, err
}
