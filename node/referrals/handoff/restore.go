package handoff

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/loop"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// Reconciled is what came of a restore: the cases of this balai against the
// ledger, and the commands that waited in the backup.
type Reconciled struct {
	At        time.Time          `json:"at"`
	AsOf      uint64             `json:"asOf"`                // event up to which it was compared
	Cases     int                `json:"cases"`               // compared
	Archived  []domain.CaseID    `json:"archived,omitempty"`  // were handed over after the backup
	Missing   []string           `json:"missing,omitempty"`   // handles of cases that are ours and not here
	Undecided []domain.HandoffID `json:"undecided,omitempty"` // wait for a person: see Decide
	// Went on in a group that the federation was recovered without, and not in the ledger.
	Astray []domain.HandoffID `json:"astray,omitempty"`
}

// MarkCopied marks a node whose data folder is a copy. Only the ledger can tell whether the copy
// is outdated. A node that never pulled an event has no case that could have left.
func MarkCopied(tx domain.Tx) error {
	var already restoration
	at, err := replica.LoadCursor(tx)
	found, also := restoredRow.Get(tx, &already)
	if err = errors.Join(err, also); err != nil {
		return err
	}
	switch {
	case already.Returned || !already.Old.IsZero(): // cases opened since the first mark may have left from the original
		_, err = noteLastCase(tx, restoration{Returned: already.Returned, Copied: already.Copied})
	case !found && at.N > 0:
		err = restoredRow.Put(tx, restoration{Copied: true})
	}
	return err
}

// holdRestored detects whether this node starts from a backup or a copy. After a backup it
// holds the outbox rows back: the ledger may have them already, or people may have changed
// their minds.
func (svc *Service) holdRestored() error {
	var since restoration
	err := svc.cfg.Store.View(func(tx domain.Tx) error {
		found, err := restoredRow.Get(tx, &since)
		svc.replica.Restored.Store(found)
		return errors.Join(err, svc.loadPast(tx))
	})
	svc.restoration = since
	if err != nil || !svc.replica.Restored.Load() || since.Returned {
		return err
	}
	return svc.cfg.Store.Update(context.Background(), func(tx domain.Tx) error {
		if err := record.VoidCursors(tx, svc.records.Now()); err != nil {
			return err
		}
		if svc.restoration, err = noteLastCase(tx, since); err != nil || since.Copied {
			return err
		}
		if !since.Old.IsZero() { // started again: what waits now was said since
			return nil
		}
		rows, err := outbox.PendingOf(tx, func(r outbox.Row) bool { return r.State == outbox.Pending })
		for i := 0; err == nil && i < len(rows); i++ {
			r := rows[i]
			if !r.IsSigned() && r.Handoff == "" { // about this node itself: it is made anew
				err = svc.outbox.Close(tx, r, outbox.Rejected, "this node was restored from a backup", 0)
				continue
			}
			r.State = outbox.Undecided
			err = outbox.Put(tx, r)
		}
		return err
	})
}

// noteLastCase stores the latest date and the highest number of the cases here, unless an earlier
// start has done so.
func noteLastCase(tx domain.Tx, r restoration) (restoration, error) {
	if r.LastNumber != "" {
		return r, nil
	}
	opened, number := time.Unix(0, 1), "0" // not zero, so that a backup without cases is noted too
	err := record.EachCase(tx, func(c domain.Case) {
		if c.Opened.After(opened) {
			opened = c.Opened
		}
		number = max(number, c.Number)
	})
	if err != nil {
		return r, err
	}
	if r.Old.IsZero() {
		r.Old = opened
	}
	r.LastNumber = number
	return r, restoredRow.Put(tx, r)
}

// finishRestore ends a restore once the effects of all that was committed are
// written here. The pull has done most of it: handoffs made after the backup
// were followed event by event, and rows that the ledger has were closed by the
// ids of their commands.
func (svc *Service) finishRestore(ctx context.Context, at replica.Cursor) error {
	asOf, err := svc.cfg.Ledger.Fresh(ctx)
	if err != nil {
		return fmt.Errorf("a restored node waits for a leader: %w", err)
	}
	if asOf > at.N {
		return nil // pull on
	}
	theirs, err := svc.allCustodies()
	if err != nil {
		return err
	}
	astray, err := svc.strays()
	if err != nil {
		return err
	}
	var report Reconciled
	var since restoration
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		if _, err := restoredRow.Get(tx, &since); err != nil {
			return err
		}
		report = Reconciled{At: svc.records.Now(), AsOf: at.N}
		if err := svc.reconcile(tx, theirs, astray, &report); err != nil {
			return err
		}
		for _, over := range []string{restoredRow.ID, pastRow.ID} {
			if err := tx.Delete(table.Settings, domain.NodeOwner, over); err != nil {
				return err
			}
		}
		if since.Copied { // nobody restored anything
			return nil
		}
		return doneRow.Put(tx, report)
	})
	if err != nil {
		return fmt.Errorf("reconcile after a restore: %w", err)
	}
	svc.replica.Restored.Store(false)
	svc.past = nil
	svc.cfg.Log.Warn("this node was restored and is level with the ledger", "copy", since.Copied,
		"cases", report.Cases, "archived", len(report.Archived),
		"missing", len(report.Missing), "undecided", len(report.Undecided), "astray", len(report.Astray))
	svc.outbox.Wake()
	loop.Wake(svc.housekeeping) // it paused during the restore, and the sealing key in force may be younger than the backup
	return nil
}

// reconcile brings the records and the cases in line with the custodies of the ledger.
func (svc *Service) reconcile(tx domain.Tx, theirs map[string]ledger.Custody, astray []stray, report *Reconciled) error {
	for _, s := range astray {
		if err := svc.resolveStray(tx, s); err != nil {
			return err
		}
		report.Astray = append(report.Astray, s.id)
	}
	if err := svc.outbox.DropTakenBack(tx); err != nil {
		return err
	}
	if err := svc.aligner.AlignAfterRestore(tx, theirs); err != nil {
		return err
	}
	if err := svc.compareCases(tx, theirs, report); err != nil {
		return err
	}
	return svc.closeUndecided(tx, report)
}

// closeUndecided rejects the restored commands that nobody needs to decide, and reports the others.
func (svc *Service) closeUndecided(tx domain.Tx, report *Reconciled) error {
	rows, err := outbox.PendingOf(tx, func(r outbox.Row) bool { return r.State == outbox.Undecided })
	if err != nil {
		return err
	}
	for _, r := range rows {
		if svc.parted() && svc.past.Gone && r.Handoff != "" { // it was for a member of the federation before
			why := record.InWords(domain.Conflict.Because("it was for a federation that is gone: offer again"))
			if err := svc.outbox.Reject(tx, r, why); err != nil {
				return err
			}
			continue
		}
		if r.Handoff == "" || r.Receipt { // nobody needs to decide these
			if err := svc.outbox.Close(tx, r, outbox.Rejected, "this node was restored from a backup", 0); err != nil {
				return err
			}
			continue
		}
		report.Undecided = append(report.Undecided, r.Handoff)
	}
	return nil
}

// allCustodies copies the custody of all cases that the ledger knows.
func (svc *Service) allCustodies() (map[string]ledger.Custody, error) {
	all := map[string]ledger.Custody{}
	err := svc.cfg.Ledger.View(func(v ledger.View) error {
		v.Custodies(func(c ledger.Custody) bool {
			all[c.Case.String()] = c
			return true
		})
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read the custodies: %w", err)
	}
	return all, nil
}

// compareCases looks at each case here by owner and epoch. One that another
// balai has is archived already by the pull, if its handoff was followed; what
// is left is told to people.
func (svc *Service) compareCases(tx domain.Tx, theirs map[string]ledger.Custody, report *Reconciled) error {
	here := map[string]bool{}
	self := ledger.NodeID(svc.cfg.Balai)
	err := record.EachCase(tx, func(c domain.Case) {
		report.Cases++
		custody, known := theirs[c.Handle]
		here[c.Handle] = c.State != domain.HandedOver
		if known && custody.Owner != self && c.State == domain.HandedOver {
			report.Archived = append(report.Archived, c.ID)
		}
	})
	if err != nil {
		return err
	}
	lastHandoffs := map[string]record.Record{} // the last handoff of each case that is missing
	err = record.Each(tx, func(r record.Record) (bool, error) {
		if r.WantsPacket() {
			here[r.Handle] = true
		}
		if last, seen := lastHandoffs[r.Handle]; r.Handle != "" && (!seen || r.Event > last.Event) {
			lastHandoffs[r.Handle] = r
		}
		return true, nil
	})
	var lost []record.Record
	for handle, c := range theirs {
		if err != nil || c.Owner != self || here[handle] || lastHandoffs[handle].Erased { // no copy must bring the erased back
			continue
		}
		report.Missing = append(report.Missing, handle)
		if last, found := lastHandoffs[handle]; found {
			lost = append(lost, last)
		}
	}
	if err == nil {
		_, err = svc.fetches.RequestCopies(tx, lost...)
	}
	return err
}

// LastReconciled returns what came of the last restore; false if there was none.
func (svc *Service) LastReconciled() (r Reconciled, ok bool, err error) {
	ok, err = svc.records.ReadSetting(doneRow, &r)
	return r, ok, err
}

// Decide says what becomes of a command that waited in a backup: it is sent
// after all, or dropped and what was done here because of it undone. The error
// is NotFound if no such row is undecided.
func (svc *Service) Decide(ctx context.Context, by domain.Actor, outID string, send bool) error {
	missing := domain.NotFound.Because("no such command waits for a decision")
	return svc.cfg.WriteVia(ctx, by, domain.Offer, "undecided command", func(r *domain.GuardedTx) error {
		row, waiting, err := outbox.Load(r, outID)
		if err != nil || !waiting || row.State != outbox.Undecided {
			return cmp.Or(err, missing)
		}
		act := cmp.Or(permission.RightFor[row.LedgerAct()], domain.Offer)
		r.Line.Act = string(act)
		rec, err := permission.NamedRecord(r, row.Handoff)
		if err == nil {
			err = svc.permissions.Open(r, by, act, rec)
		}
		switch {
		case errors.Is(err, domain.NotFound):
			return missing
		case err != nil:
			return err
		case !send:
			return svc.outbox.Reject(r, row, "dropped after this node was restored from a backup")
		}
		row.State = outbox.Pending
		r.After(svc.outbox.Wake)
		return outbox.Put(r, row)
	})
}
