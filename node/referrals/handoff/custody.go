package handoff

import (
	"context"
	"errors"

	"serasi/node/domain"
	"serasi/replication/ledger"
)

// Editable returns nil if this balai may edit c, which is its own by the state it
// has here. It is Unavailable while the ledger here contradicts what was seen
// before. It is Frozen if the ledger names another balai, or may do so without this
// node knowing it: addenda stay possible, and follow the case.
func (svc *Service) Editable(c domain.Case) error {
	if err := svc.CheckNotArchived(c); err != nil {
		return err
	}
	switch {
	case svc.replica.Diverged.Load():
		return domain.Unavailable.Because("the ledger of this node contradicts what it showed before; editing stops until that is resolved")
	case svc.CheckingCustody(c):
		return domain.Frozen.Because("this node was restored, or its disk was copied, and it has not heard yet who has this case now; write an addendum, which follows the case")
	}
	known, err := svc.replica.Custodies(c.Handle)
	if err != nil {
		return errLedgerUnreadable
	}
	k, isInLedger := known[c.Handle]
	switch {
	case !isInLedger: // it never left
	case k.Owner != ledger.NodeID(svc.cfg.Balai):
		return domain.Frozen.Because("%s has this case now; write an addendum, which follows the case", k.Owner)
	case !k.Open.IsZero():
		return domain.Frozen.Because("this case is on offer to another balai; write an addendum, which follows the case")
	case k.Epoch > max(c.Epoch, 1):
		return domain.Frozen.Because("this case was elsewhere, and its newest file is still on its way here; until then only addenda are possible")
	}
	if c.Epoch == 0 && !isInLedger {
		return nil
	}
	return svc.checkLease()
}

// ResponsibleFor returns the balai that the ledger here names for c. It is "" if the case never left, or the ledger cannot be read.
func (svc *Service) ResponsibleFor(c domain.Case) domain.BalaiCode {
	owner, err := svc.replica.OwnerOf(c.Handle)
	if err != nil {
		return ""
	}
	return owner
}

var errLedgerUnreadable = domain.Frozen.Because("the ledger cannot be read here; write an addendum, which follows the case")

// checkLease returns Frozen if the officers may be able to reassign this balai's cases without this node knowing it.
func (svc *Service) checkLease() error {
	lease, err := svc.leaseState()
	if err != nil {
		return errLedgerUnreadable
	}
	if lease.Expired {
		return domain.Frozen.Because(
			"this node has not reached the ledger for %d days, or its clock is wrong; until it does, only addenda are possible",
			int(Lease.Hours()/24))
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
