package handoff

import (
	"context"
	"errors"
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// Custody reads from the ledger of this node who is responsible for a case here.
// Strong first waits until this node has applied all that was committed when it
// was asked; the error is then Unavailable if no leader can be reached.
func (svc *Service) Custody(ctx context.Context, by domain.Actor, id domain.CaseID, strong bool) (c referral.Custody, err error) {
	err = svc.cfg.WriteVia(ctx, by, domain.ReadCase, "custody", func(r *domain.GuardedTx) error {
		local, err := r.Case(domain.ReadCase, id)
		if errors.Is(err, domain.Forbidden) {
			if left, ok, failed := r.Listed(domain.FollowUp, id); failed != nil || ok && left.State == domain.HandedOver {
				local, err = left, failed
			}
		}
		r.Line.Person = "" // the lines of handoffs name the case alone
		c = referral.Custody{Case: id, Handle: local.Handle, Owner: svc.cfg.Balai, Strong: strong}
		c.Missing = local.State == domain.HandedOver
		c.Checking = !strong && svc.MayBeOutdated(local)
		return err
	})
	if err != nil {
		return referral.Custody{}, err
	}
	if strong {
		if _, err := svc.cfg.Ledger.Fresh(ctx); err != nil {
			svc.cfg.Log.Info("a strong read found no leader", "err", err)
			return referral.Custody{}, domain.Unavailable.Because("no leader answers now; ask for the local state instead")
		}
	}
	handle, err := ledger.ParseID(c.Handle)
	if err != nil {
		return referral.Custody{}, fmt.Errorf("handle of case %s: %w", id, err)
	}
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		c.AsOf, _, _ = v.Head()
		if have, ok := v.Custody(handle); ok {
			c.Owner, c.Epoch, c.Since = domain.BalaiCode(have.Owner), have.Epoch, have.Since.Time()
			if !have.Open.IsZero() {
				c.Open = domain.HandoffID(have.Open.String())
			}
		}
		return nil
	})
	c.Missing = c.Missing && c.Owner == svc.cfg.Balai
	return c, err
}

// Status is the state of the service, for the health page.
type Status struct {
	Cursor    uint64                         `json:"cursor"`          // last event whose effects are written
	Head      uint64                         `json:"head"`            // last event of the ledger here
	Diverged  bool                           `json:"diverged"`        // see ErrDiverged
	Restoring bool                           `json:"restoring"`       // back from a backup, not yet caught up
	Pending   int                            `json:"pending"`         // commands that wait
	Undecided int                            `json:"undecided"`       // commands that a person must decide about
	Oldest    time.Time                      `json:"oldest,omitzero"` // when the oldest that waits was made
	Fetching  int                            `json:"fetching"`        // packets on their way
	Awaited   []domain.HandoffID             `json:"awaited"`         // handoffs that these belong to
	Late      int                            `json:"late"`            // cases that what was written here is still to follow
	Waiting   map[domain.BalaiCode]time.Time `json:"waiting"`         // Oldest, by whom it is for; "" for the federation
	KeyAge    time.Duration                  `json:"keyAge"`          // of the sealing key in force

	Lease LeaseState `json:"-"`
}

// IsRestoring is Status.Restoring, and reads nothing.
func (svc *Service) IsRestoring() bool { return svc.replica.Restored.Load() }

// Status returns the current state of the service.
func (svc *Service) Status() (s Status, err error) {
	s.Diverged, s.Restoring = svc.replica.Diverged.Load(), svc.IsRestoring()
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		s.Head, _, _ = v.Head()
		if m, ok := v.Member(ledger.NodeID(svc.cfg.Balai)); ok && m.SealSince != 0 { // a newcomer first reads its own invitation
			s.KeyAge = domain.Since(svc.records.Now(), m.SealSince.Time())
		}
		return nil
	})
	if err != nil {
		return s, err
	}
	s.Lease, err = svc.leaseState()
	if err != nil {
		return s, err
	}
	s.Awaited, s.Fetching = svc.fetches.UnderWay()
	err = svc.cfg.Store.View(func(tx domain.Tx) error {
		at, err := replica.LoadCursor(tx)
		if err != nil {
			return err
		}
		untold, err := record.LateAddendaTable.IDsWhere(tx, func(row record.LateAddenda) bool { return row.To == "" })
		if err != nil {
			return err
		}
		stalled, err := svc.documents.StalledDocuments(tx)
		if err != nil {
			return err
		}
		s.Awaited = append(s.Awaited, stalled...)
		s.Late = len(untold)
		s.Cursor, s.Waiting = at.N, map[domain.BalaiCode]time.Time{}
		rows, err := outbox.PendingOf(tx, func(outbox.Row) bool { return true })
		for _, r := range rows {
			if r.State == outbox.Undecided {
				s.Undecided++
				continue
			}
			s.Pending++
			if s.Oldest.IsZero() {
				s.Oldest = r.Created
			}
			if at, seen := s.Waiting[r.To]; !seen || r.Created.Before(at) {
				s.Waiting[r.To] = r.Created
			}
		}
		return err
	})
	return s, err
}
