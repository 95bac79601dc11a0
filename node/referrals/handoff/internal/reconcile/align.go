package reconcile

import (
	"context"
	"fmt"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// contradictsLedger reports whether the local state of a case disagrees with its custody in
// the ledger.
func (svc *Aligner) contradictsLedger(here domain.State, k ledger.Custody) bool {
	held := here == domain.Open || here == domain.OnOffer || here == domain.Closed
	return held != (k.Owner == ledger.NodeID(svc.cfg.Balai)) && here != domain.Arriving || here == domain.Open && !k.Open.IsZero()
}

func (svc *Aligner) AlignAllCases(ctx context.Context) error {
	type place struct {
		id     domain.CaseID
		handle string
		state  domain.State
	}
	var all []place
	var handles []string
	err := svc.cfg.Store.View(func(tx domain.Tx) error {
		return record.EachCase(tx, func(c domain.Case) {
			all, handles = append(all, place{c.ID, c.Handle, c.State}), append(handles, c.Handle)
		})
	})
	if err != nil {
		return err
	}
	theirs, err := svc.cfg.Replica.Custodies(handles...)
	if err != nil {
		return err
	}
	all = slices.DeleteFunc(all, func(c place) bool {
		k, known := theirs[c.handle]
		return !known || !svc.contradictsLedger(c.state, k)
	})
	if len(all) == 0 {
		return nil
	}
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		for _, c := range all {
			if err := svc.AlignCase(tx, c.id); err != nil {
				return err
			}
		}
		return nil
	})
}

// AlignCase corrects one case that contradicts the ledger, unless an event or a file that is
// still on its way will do so.
func (svc *Aligner) AlignCase(tx domain.Tx, id domain.CaseID) error {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	k, level, err := svc.cfg.Replica.CustodyOf(tx, c.Handle)
	if err != nil || k.Owner == "" || !svc.contradictsLedger(c.State, k) {
		return err
	}
	if !level {
		svc.cfg.Replica.Misaligned.Store(true)
		return nil
	}
	return svc.correctCustody(tx, c, k)
}

// AwaitsNewerFile reports whether a file of a case is still to be fetched that is newer than
// an epoch.
func (svc *Aligner) AwaitsNewerFile(tx domain.Tx, handle string, than uint64) (found bool, err error) {
	err = record.Each(tx, func(r record.Record) (bool, error) {
		found = r.Handle == handle && r.WantsPacket() && r.Epoch > than
		return !found, nil
	})
	return found, err
}

// AlignAfterRestore gives each case the custodian that the ledger names. No case is deleted:
// one that has left stays readable.
func (svc *Aligner) AlignAfterRestore(tx domain.Tx, theirs map[string]ledger.Custody) error {
	var wrong []domain.Case
	err := record.EachCase(tx, func(c domain.Case) {
		if k, known := theirs[c.Handle]; known && svc.contradictsLedger(c.State, k) {
			wrong = append(wrong, c)
		}
	})
	for i := 0; err == nil && i < len(wrong); i++ {
		err = svc.correctCustody(tx, wrong[i], theirs[wrong[i].Handle])
	}
	return err
}

// correctCustody calls applyCustody and logs the result, unless a newer file of the case is on
// its way.
func (svc *Aligner) correctCustody(tx domain.Tx, c domain.Case, k ledger.Custody) error {
	if c.State == domain.HandedOver {
		if comes, err := svc.AwaitsNewerFile(tx, c.Handle, c.Epoch); err != nil || comes {
			return err
		}
	}
	err := svc.applyCustody(tx, c, k)
	if record.IsRefusal(err) {
		svc.cfg.Log.Error("a case does not stand as the ledger says", "case", c.ID, "err", err)
		return nil
	}
	svc.cfg.Log.Warn("a case stands again as the ledger says", "case", c.ID, "owner", k.Owner, "epoch", k.Epoch, "was", c.State)
	return err
}

// applyCustody hands a case over, takes it back or freezes it, as k requires.
func (svc *Aligner) applyCustody(tx domain.Tx, c domain.Case, k ledger.Custody) error {
	by := domain.HandoffID(ledger.ID(k.Head[:len(ledger.ID{})]).String()) // this state of the ledger moved it
	if k.Owner != ledger.NodeID(svc.cfg.Balai) {
		if c.State == domain.OnOffer {
			if _, err := svc.cfg.Cases.Thaw(tx, c.ID, c.Handoff); err != nil {
				return err
			}
		}
		return svc.SurrenderCase(tx, caseload.Stub{Case: c.ID, Handoff: by, To: domain.BalaiCode(k.Owner), Epoch: k.Epoch, At: k.Since.Time()})
	}
	if c.State == domain.HandedOver {
		if _, err := svc.cfg.Cases.TakeBack(tx, c.ID, by, k.Epoch); err != nil {
			return err
		}
	}
	rec, found, err := record.Load(tx, domain.HandoffID(k.Open.String()))
	if err != nil || !found {
		return err
	}
	if err := svc.cfg.Cases.Revive(tx, c.ID, rec.ID); err != nil {
		return err
	}
	mark, err := svc.cfg.Cases.MarkOf(tx, c.ID)
	if err != nil {
		return err
	}
	_, err = svc.cfg.Cases.Freeze(tx, "", c.ID, mark, rec.ID, rec.To)
	return err
}

// SurrenderCase hands a case over that no transfer known here has taken away.
func (svc *Aligner) SurrenderCase(tx domain.Tx, s caseload.Stub) error {
	if err := svc.cfg.Cases.Unclose(tx, s.Case); err != nil {
		return err
	}
	before, err := domain.CaseOf(tx, s.Case)
	if err != nil || before.State == domain.HandedOver {
		return err
	}
	mark, err := svc.cfg.Cases.MarkOf(tx, s.Case)
	if err != nil {
		return err
	}
	if _, err := svc.cfg.Cases.Freeze(tx, "", s.Case, mark, s.Handoff, s.To); err != nil {
		return fmt.Errorf("freeze: %w", err)
	}
	c, err := svc.cfg.Cases.HandOver(tx, s)
	if err != nil {
		return err
	}
	return svc.cfg.Changes.ForwardAddenda(tx, c, s.At)
}
