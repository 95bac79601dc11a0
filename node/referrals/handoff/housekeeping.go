package handoff

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// anchored is the row that says what of the audit trail the ledger was told.
type anchored struct {
	Count uint64    `json:"count"`
	At    time.Time `json:"at"`
}

// needsRenewal reports whether this balai has been quiet for so long that it sends an anchor only to renew its Lease.
func (svc *Service) needsRenewal(lease LeaseState) bool { return lease.Age >= svc.cfg.AnchorEvery }

// anchorIfDue queues the head of the audit trail for the ledger, where this node cannot change it any more.
// A merged balai does so too, because it goes on editing its cases until they have moved.
func (svc *Service) anchorIfDue(ctx context.Context) error {
	self, isMember, err := svc.replica.Member(svc.cfg.Balai)
	if err != nil {
		return err
	}
	mayAct := self.Standing.MayAct() && !svc.cfg.OwnStanding().Out()
	if !isMember || !mayAct {
		return nil
	}
	lease, err := svc.leaseState()
	if err != nil {
		return err
	}
	// The anchor that the ledger has from another machine of this balai must not be repeated, because it is of another trail.
	mustRenew := svc.needsRenewal(lease) && svc.sealKeys.IsThisIncarnation(self)
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		var last anchored
		if _, err := anchorRow.Get(tx, &last); err != nil {
			return fmt.Errorf("read the last anchor: %w", err)
		}
		if !mustRenew && domain.Elapsed(svc.records.Now(), last.At) < svc.cfg.AnchorEvery {
			return nil
		}
		waiting, err := outbox.PendingOf(tx, func(r outbox.Row) bool { return r.Anchor != nil })
		if err != nil {
			return err
		}
		if len(waiting) > 0 {
			return nil
		}
		body, err := svc.nextAnchor(tx, self.Audit)
		if err != nil {
			return err
		}
		if body == self.Audit && !mustRenew {
			return nil
		}
		return svc.queueAnchor(tx, body)
	})
}

// nextAnchor returns the head of the audit trail. If the trail has not grown, it returns the anchor that the ledger has, because
// the ledger accepts a repetition but no shorter trail.
func (svc *Service) nextAnchor(tx domain.Tx, inLedger ledger.AnchorBody) (ledger.AnchorBody, error) {
	count, hash, err := svc.cfg.TrailHead(tx)
	if err != nil {
		return inLedger, err
	}
	if count <= inLedger.Count {
		return inLedger, nil
	}
	body := ledger.AnchorBody{Count: count}
	if err := body.Head.UnmarshalText([]byte(hash)); err != nil {
		return inLedger, errors.New("the head of the audit trail is no SHA-256")
	}
	return body, nil
}

func (svc *Service) queueAnchor(tx domain.Tx, body ledger.AnchorBody) error {
	row := outbox.Row{Queued: referral.Queued{Act: ledger.Anchor.String()}, Anchor: &body}
	if err := svc.outbox.Enqueue(tx, &row); err != nil {
		return err
	}
	now := svc.moment()
	svc.lease.noteQueued(row.ID, now)
	return anchorRow.Put(tx, anchored{Count: body.Count, At: now.wall})
}

// dropExpired cleans up after ended handoffs. It drops the packet of a failed transfer at
// once, or after keepRevivable. After KeepSealed it drops the packet of a received one, and the
// correspondence about people who never came here.
func (svc *Service) dropExpired(ctx context.Context) error {
	now, err := svc.replica.Now()
	if err != nil {
		return err
	}
	due, err := svc.records.Where(func(r record.Record) bool { return svc.droppable(r, now) })
	if err != nil {
		return err
	}
	var errs []error
	for _, r := range due {
		errs = append(errs, svc.dropPacket(ctx, r))
	}
	return errors.Join(append(errs, svc.changes.ForgetLate(ctx, now))...)
}

// forgetStrangers destroys what was told about people who never came here. The
// keys go first, so that a crash between leaves something to do again.
func (svc *Service) forgetStrangers(ctx context.Context, due []record.Record) error {
	if len(due) == 0 {
		return nil
	}
	owners := make([]string, len(due))
	for i, r := range due {
		owners[i] = r.Held
		if err := svc.records.Update(ctx, r.ID, noteConfidentiality); err != nil {
			return err
		}
	}
	if err := svc.cfg.Shred(ctx, owners...); err != nil {
		return fmt.Errorf("destroy what was told of people who never came: %w", err)
	}
	var errs []error
	for _, r := range due {
		errs = append(errs, svc.forgetCorrespondence(ctx, r.ID))
	}
	return errors.Join(errs...)
}

// keepRevivable is how long the source keeps the packet of a transfer that ended without an act of
// the destination. A federation that is recovered from an earlier event may still complete it.
const keepRevivable = 7 * 24 * time.Hour

// droppable reports whether the sealed parts of r have expired.
func (svc *Service) droppable(r record.Record, now time.Time) bool {
	if !r.HasEnded() || r.Packed == nil && len(r.Ready) == 0 {
		return false
	}
	if r.Outdated {
		return true
	}
	revivable := []ledger.Stage{ledger.Withdrawn, ledger.Expired, ledger.Lapsed}
	if r.Box == referral.Out && slices.Contains(revivable, r.AsLedger().Stage) {
		return domain.Since(now, r.Ended) > min(keepRevivable, svc.cfg.KeepSealed)
	}
	return r.Box == referral.Out && r.Stage != ledger.Received.String() || domain.Since(now, r.Ended) > svc.cfg.KeepSealed
}

func (svc *Service) dropPacket(ctx context.Context, r record.Record) error {
	for _, f := range r.Ready {
		if err := svc.cfg.Files.DropPacket(f.Name); err != nil {
			return fmt.Errorf("drop a packet: %w", err)
		}
	}
	if r.Packed != nil {
		if err := svc.packets.DropPacked(*r.Packed); err != nil {
			return fmt.Errorf("drop a packet: %w", err)
		}
	}
	return svc.records.Update(ctx, r.ID, func(tx domain.Tx, now record.Record) error {
		now.Outdated = false
		if now.Packed, now.Ready = nil, nil; now.Box == referral.Out {
			now.Packet = record.PacketGone
		}
		return record.Put(tx, now)
	})
}

// forgettable reports whether r is about somebody who never came here, and long
// over.
func (svc *Service) forgettable(r record.Record, now time.Time) bool {
	return r.Box == referral.In && r.Case == "" && r.Held != "" && r.HasEnded() && domain.Since(now, r.Ended) > svc.cfg.KeepSealed
}

// noteConfidentiality comes before the summary is destroyed, so that nobody sees the offer afterwards who could not before.
func noteConfidentiality(tx domain.Tx, r record.Record) error {
	if r.Forgotten != "" {
		return nil
	}
	r.Forgotten = referral.WasConfidential
	if p, err := record.LoadCorrespondence(tx, r); err == nil && p.Summary != nil && len(p.Summary.Groups()) == 0 {
		r.Forgotten = referral.WasOrdinary
	}
	return record.Put(tx, r)
}

func (svc *Service) forgetCorrespondence(ctx context.Context, id domain.HandoffID) error {
	return svc.records.Update(ctx, id, func(tx domain.Tx, now record.Record) error {
		if err := tx.Delete(table.Correspondence, now.Held, string(id)); err != nil {
			return fmt.Errorf("drop the correspondence: %w", err)
		}
		now.Held = ""
		now.ClearNoteTimes()
		return record.Put(tx, now)
	})
}

func packetFiles(tx domain.Tx, keep func(name string)) error {
	return record.Each(tx, func(r record.Record) (bool, error) {
		if r.Packed != nil {
			for _, name := range r.Packed.Blobs() {
				keep(name)
			}
		}
		return true, nil
	})
}

// forgetOld goes by the ledger's time, so it waits for a node that has none yet.
func (svc *Service) forgetOld(ctx context.Context) error {
	now, err := svc.replica.Now()
	if err != nil {
		return nil //nolint:nilerr // nothing is due without that time
	}
	due, err := svc.records.Where(func(r record.Record) bool { return svc.forgettable(r, now) })
	if err != nil {
		return err
	}
	return svc.forgetStrangers(ctx, due)
}
