package handoff

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/replication/ledger"
)

// Only the ledger's current state says who has a case, never a past handoff: a case may have
// left, come back and left again while this node ran on another disk.

// custodies returns what the ledger says of the cases with these handles.
func (svc *Service) custodies(handles ...string) (map[string]ledger.Custody, error) {
	all := map[string]ledger.Custody{}
	err := svc.cfg.Ledger.View(func(v ledger.View) error {
		for _, handle := range handles {
			id, err := ledger.ParseID(handle)
			if err != nil {
				continue
			}
			if k, known := v.Custody(id); known {
				all[handle] = k
			}
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read who has a case: %w", err)
	}
	return all, nil
}

// Editable returns nil if this balai may edit c, which is its own by the state it
// has here. It is Unavailable while the ledger here contradicts what was seen
// before. It is Frozen if the ledger names another balai, or may do so without this
// node knowing it: addenda stay possible, and follow the case.
func (svc *Service) Editable(c casework.Case) error {
	switch {
	case svc.diverged.Load():
		return casework.Unavailable.Because("the ledger of this node contradicts what it showed before; editing stops until that is resolved")
	case svc.CheckingCustody(c):
		return casework.Frozen.Because("this node was restored, or its disk was copied, and it has not heard yet who has this case now; write an addendum, which follows the case")
	}
	known, err := svc.custodies(c.Handle)
	if err != nil {
		return casework.Frozen.Because("the ledger cannot be read here; write an addendum, which follows the case")
	}
	switch k, there := known[c.Handle]; {
	case !there: // it never left
	case k.Owner != ledger.NodeID(svc.cfg.Balai):
		return casework.Frozen.Because("%s has this case now; write an addendum, which follows the case", k.Owner)
	case !k.Open.IsZero():
		return casework.Frozen.Because("this case is on offer to another balai; write an addendum, which follows the case")
	case k.Epoch > max(c.Epoch, 1):
		return casework.Frozen.Because("this case was elsewhere, and its newest file is still on its way here; until then only addenda are possible")
	}
	if c.Epoch != 0 && svc.silence() > Lease {
		return casework.Frozen.Because("this node has not heard of the others for %d days; until it does, only addenda are possible", int(Lease.Hours()/24))
	}
	return nil
}

// Restoring reports whether the node was restored and has yet to compare its cases with the ledger.
func (svc *Service) Restoring() bool { return svc.restored.Load() }

// CheckingCustody reports whether the state of c here may be out of date for that reason.
func (svc *Service) CheckingCustody(c casework.Case) bool {
	return svc.Restoring() && svc.mayHaveLeft(c)
}

// mayHaveLeft reports whether c may have left without this node knowing it, because the node
// has not caught up with the ledger. After a restore only cases entered since are surely here;
// a node that returned with its own disk knows which never left.
func (svc *Service) mayHaveLeft(c casework.Case) bool {
	return c.Epoch != 0 || svc.restoration.covers(c)
}

// silence is how long this node has not heard of the ledger. A clock that was set
// back makes it no shorter than what this process saw pass. Time that was not seen
// counts here, because the officers count it too; and nothing ends by it.
func (svc *Service) silence() time.Duration {
	heard := ledger.Time(svc.heard.Load())
	if heard == 0 {
		return 0
	}
	return max(casework.Since(svc.now(), heard.Time()), time.Duration(time.Since(svc.opened).Nanoseconds()-svc.heardAt.Load()))
}

// noteNews notes the last event. It is no younger than its arrival here, whatever the ledger
// says: with a time that has leapt ahead a node that is cut off would else edit on, from one
// start to the next, while the officers set the time back and give its cases to others.
func (svc *Service) noteNews(at cursor, head uint64, last ledger.Time) {
	if svc.heardEvent.Swap(head) == head {
		return
	}
	if at.N == head && at.Pulled != 0 { // it came before this start
		last = min(last, at.Pulled)
	}
	svc.heard.Store(int64(last))
	svc.heardAt.Store(time.Since(svc.opened).Nanoseconds())
}

// custodyOf returns the custody of a case, and whether Pull has applied all events about it.
func (svc *Service) custodyOf(tx casework.Tx, handle string) (k ledger.Custody, level bool, err error) {
	id, err := ledger.ParseID(handle)
	if err != nil {
		return k, false, fmt.Errorf("handle of a case: %w", err)
	}
	at, err := loadCursor(tx)
	if err != nil {
		return k, false, err
	}
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		k, _ = v.Custody(id)
		head, _, _ := v.Head()
		news := v.Since(at.N, pullBatch)
		level = head >= at.N && len(news) < pullBatch && !slices.ContainsFunc(news, func(e ledger.Event) bool {
			h, _ := v.Handoff(e.Subject.ID())
			return e.Subject.Kind == ledger.OfCase && e.Subject.ID() == id || e.Subject.Kind == ledger.OfHandoff && h.Case == id
		})
		return nil
	})
	return k, level, err
}

// contradictsLedger reports whether the local state of a case disagrees with its custody in
// the ledger.
func (svc *Service) contradictsLedger(here casework.State, k ledger.Custody) bool {
	held := here == casework.Open || here == casework.OnOffer || here == casework.Closed
	return held != (k.Owner == ledger.NodeID(svc.cfg.Balai)) && here != casework.Arriving || here == casework.Open && !k.Open.IsZero()
}

// AlignAfter makes the comparison of all cases with the ledger wait until started is closed, because it would slow
// the start down. Editable asks the ledger itself meanwhile. Call it before Run.
func (svc *Service) AlignAfter(started <-chan struct{}) { svc.alignAfter = started }

// alignIfNeeded corrects the cases that contradict the ledger, once Pull has caught up: after
// a start, and after an event that could not be applied.
func (svc *Service) alignIfNeeded(ctx context.Context) error {
	if !svc.misaligned.Swap(false) {
		return nil
	}
	if svc.alignAfter != nil {
		<-svc.alignAfter
	}
	err := errors.Join(svc.alignAllCases(ctx), svc.rebuildForgotten(ctx))
	if err != nil {
		svc.misaligned.Store(true)
	}
	return err
}

func (svc *Service) alignAllCases(ctx context.Context) error {
	type place struct {
		id     casework.CaseID
		handle string
		state  casework.State
	}
	var all []place
	var handles []string
	err := svc.cfg.Store.View(func(tx casework.Tx) error {
		return eachCase(tx, func(c casework.Case) {
			all, handles = append(all, place{c.ID, c.Handle, c.State}), append(handles, c.Handle)
		})
	})
	if err != nil {
		return err
	}
	theirs, err := svc.custodies(handles...)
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
	return svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		for _, c := range all {
			if err := svc.alignCase(tx, c.id); err != nil {
				return err
			}
		}
		return nil
	})
}

// alignCase corrects one case that contradicts the ledger, unless an event or a file that is
// still on its way will do so.
func (svc *Service) alignCase(tx casework.Tx, id casework.CaseID) error {
	c, err := casework.CaseOf(tx, id)
	if err != nil {
		return err
	}
	k, level, err := svc.custodyOf(tx, c.Handle)
	if err != nil || k.Owner == "" || !svc.contradictsLedger(c.State, k) {
		return err
	}
	if !level {
		svc.misaligned.Store(true)
		return nil
	}
	return svc.correctCustody(tx, c, k)
}

// awaitsNewerFile reports whether a file of a case is still to be fetched that is newer than
// an epoch.
func (svc *Service) awaitsNewerFile(tx casework.Tx, handle string, than uint64) (found bool, err error) {
	err = eachRecord(tx, func(r record) (bool, error) {
		found = r.Handle == handle && r.wantsPacket() && r.Epoch > than
		return !found, nil
	})
	return found, err
}

// alignAfterRestore gives each case the custodian that the ledger names. No case is deleted:
// one that has left stays readable.
func (svc *Service) alignAfterRestore(tx casework.Tx, theirs map[string]ledger.Custody) error {
	var wrong []casework.Case
	err := eachCase(tx, func(c casework.Case) {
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
func (svc *Service) correctCustody(tx casework.Tx, c casework.Case, k ledger.Custody) error {
	if c.State == casework.HandedOver {
		if comes, err := svc.awaitsNewerFile(tx, c.Handle, c.Epoch); err != nil || comes {
			return err
		}
	}
	err := svc.applyCustody(tx, c, k)
	if isRefusal(err) {
		svc.cfg.Log.Error("a case does not stand as the ledger says", "case", c.ID, "err", err)
		return nil
	}
	svc.cfg.Log.Warn("a case stands again as the ledger says", "case", c.ID, "owner", k.Owner, "epoch", k.Epoch, "was", c.State)
	return err
}

// applyCustody hands a case over, takes it back or freezes it, as k requires.
func (svc *Service) applyCustody(tx casework.Tx, c casework.Case, k ledger.Custody) error {
	by := casework.HandoffID(ledger.ID(k.Head[:len(ledger.ID{})]).String()) // this state of the ledger moved it
	if k.Owner != ledger.NodeID(svc.cfg.Balai) {
		s := pulledEvent{Event: ledger.Event{Time: k.Since, Outcome: ledger.Outcome{Epoch: k.Epoch}}}
		if c.State == casework.OnOffer {
			if _, err := svc.cfg.Cases.Thaw(tx, c.ID, c.Handoff); err != nil {
				return err
			}
		}
		return svc.surrenderCase(tx, c.ID, by, casework.BalaiCode(k.Owner), s)
	}
	if c.State == casework.HandedOver {
		if _, err := svc.cfg.Cases.TakeBack(tx, c.ID, by, k.Epoch); err != nil {
			return err
		}
	}
	rec, found, err := loadRecord(tx, casework.HandoffID(k.Open.String()))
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
