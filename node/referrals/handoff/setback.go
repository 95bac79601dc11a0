package handoff

import (
	"fmt"

	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// followSetBack copies the times of handoffs anew after the officers have set the ledger's
// time back, which changes them without an event about each.
func (svc *Service) followSetBack(tx domain.Tx, to ledger.Time) error {
	ahead, err := record.Where(tx, func(r record.Record) bool {
		t := r.Ticks
		latest := max(ledger.At(r.Deadline), ledger.At(r.Ended), ledger.At(t.Committed), ledger.At(t.Delivered), ledger.At(t.Read))
		return r.Event != 0 && max(latest, ledger.At(t.Answered), ledger.At(t.Accepted)) > to
	})
	if err != nil {
		return err
	}
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		for i := range ahead {
			id, err := ledger.ParseID(string(ahead[i].ID))
			if h, known := v.Handoff(id); err == nil && known {
				ahead[i].CopyTimes(h)
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("read the times of handoffs: %w", err)
	}
	for _, r := range ahead {
		if ledger.At(r.Ticks.Accepted) > to { // the ledger does not keep this time
			r.Ticks.Accepted = record.WallTime(to)
		}
		if err := record.Put(tx, r); err != nil {
			return err
		}
	}
	return nil
}
