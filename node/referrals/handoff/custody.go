package handoff

import (
	"context"
	"errors"
	"time"

	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// Editable returns nil if this balai may edit c, which is its own by the state it
// has here. It is Unavailable while the ledger here contradicts what was seen
// before. It is Frozen if the ledger names another balai, or may do so without this
// node knowing it: addenda stay possible, and follow the case.
func (svc *Service) Editable(c domain.Case) error {
	switch {
	case svc.replica.Diverged.Load():
		return domain.Unavailable.Because("the ledger of this node contradicts what it showed before; editing stops until that is resolved")
	case svc.CheckingCustody(c):
		return domain.Frozen.Because("this node was restored, or its disk was copied, and it has not heard yet who has this case now; write an addendum, which follows the case")
	}
	known, err := svc.replica.Custodies(c.Handle)
	if err != nil {
		return domain.Frozen.Because("the ledger cannot be read here; write an addendum, which follows the case")
	}
	switch k, there := known[c.Handle]; {
	case !there: // it never left
	case k.Owner != ledger.NodeID(svc.cfg.Balai):
		return domain.Frozen.Because("%s has this case now; write an addendum, which follows the case", k.Owner)
	case !k.Open.IsZero():
		return domain.Frozen.Because("this case is on offer to another balai; write an addendum, which follows the case")
	case k.Epoch > max(c.Epoch, 1):
		return domain.Frozen.Because("this case was elsewhere, and its newest file is still on its way here; until then only addenda are possible")
	}
	if c.Epoch != 0 && svc.silence() > Lease {
		return domain.Frozen.Because("this node has not heard of the others for %d days; until it does, only addenda are possible", int(Lease.Hours()/24))
	}
	return nil
}

// CheckingCustody reports whether the state of c here may be out of date for that reason.
func (svc *Service) CheckingCustody(c domain.Case) bool {
	return svc.replica.Restoring() && svc.mayHaveLeft(c)
}

// mayHaveLeft reports whether c may have left without this node knowing it, because the node
// has not caught up with the ledger. After a restore only cases entered since are surely here;
// a node that returned with its own disk knows which never left.
func (svc *Service) mayHaveLeft(c domain.Case) bool {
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
	return max(domain.Since(svc.records.Now(), heard.Time()), time.Duration(time.Since(svc.opened).Nanoseconds()-svc.heardAt.Load()))
}

// noteNews notes the last event. It is no younger than its arrival here, whatever the ledger
// says: with a time that has leapt ahead a node that is cut off would else edit on, from one
// start to the next, while the officers set the time back and give its cases to others.
func (svc *Service) noteNews(at replica.Cursor, head uint64, last ledger.Time) {
	if svc.heardEvent.Swap(head) == head {
		return
	}
	if at.N == head && at.Pulled != 0 { // it came before this start
		last = min(last, at.Pulled)
	}
	svc.heard.Store(int64(last))
	svc.heardAt.Store(time.Since(svc.opened).Nanoseconds())
}

// AlignAfter makes the comparison of all cases with the ledger wait until started is closed, because it would slow
// the start down. Editable asks the ledger itself meanwhile. Call it before Run.
func (svc *Service) AlignAfter(started <-chan struct{}) { svc.alignAfter = started }

// alignIfNeeded corrects the cases that contradict the ledger, once Pull has caught up: after
// a start, and after an event that could not be applied.
func (svc *Service) alignIfNeeded(ctx context.Context) error {
	if !svc.replica.Misaligned.Swap(false) {
		return nil
	}
	if svc.alignAfter != nil {
		<-svc.alignAfter
	}
	// A case that cannot be corrected must not keep the lost ones from being requested, so both steps run.
	alignErr := svc.aligner.AlignAllCases(ctx)
	rebuildErr := svc.inbound.RebuildForgotten(ctx)
	err := errors.Join(alignErr, rebuildErr)
	if err != nil {
		svc.replica.Misaligned.Store(true)
	}
	return err
}
