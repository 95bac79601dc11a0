package handoff

import (
	"fmt"

	"serasi/node/casework"
	"serasi/replication/ledger"
)

// followSetBack copies the times of handoffs anew after the officers have set the ledger's
// time back, which changes them without an event about each.
func (svc *Service) followSetBack(tx casework.Tx, to ledger.Time) error {
	ahead, err := recordsWhere(tx, func(r record) bool {
		t := r.Ticks
		return r.Event != 0 && max(ledger.At(r.Deadline), ledger.At(r.Ended), ledger.At(t.Committed), ledger.At(t.Delivered), ledger.At(t.Read), ledger.At(t.Answered)) > to
	})
	if err != nil {
		return err
	}
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		for i := range ahead {
			id, err := ledger.ParseID(string(ahead[i].ID))
			if h, known := v.Handoff(id); err == nil && known {
				ahead[i].copyTimes(h)
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("read the times of handoffs: %w", err)
	}
	for _, r := range ahead {
		if err := putRecord(tx, r); err != nil {
			return err
		}
	}
	return nil
}

// copyTimes copies what the ledger says of when things happened, and must happen.
func (r *record) copyTimes(h ledger.Handoff) {
	r.Ticks.Committed, r.Ticks.Delivered, r.Ticks.Read, r.Ticks.Answered = wallTime(h.Offered), wallTime(h.Delivered), wallTime(h.Read), wallTime(h.Answered)
	r.Deadline, r.Expected, r.Ended = wallTime(h.Deadline), wallTime(h.Expected), wallTime(h.Ended)
	if h.Stage.Ended() {
		r.Deadline = wallTime(0) // what is left is the time until the ledger drops the last message
	}
}
