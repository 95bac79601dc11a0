package replica

import (
	"sync/atomic"

	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/record"
)

// A node cannot always tell that its disk was reverted: that start looks like any other. So after every start,
// the handoffs that were under way count as unchecked until the node has caught up with the ledger. This only
// marks answers, and forbids nothing.

// StartCheck is the state of that check.
type StartCheck struct {
	Running atomic.Bool
	Open    atomic.Pointer[map[domain.HandoffID]bool] // under way at the start; nil until they are read
}

func (s *StartCheck) Covers(id domain.HandoffID) bool {
	open := s.Open.Load()
	return s.Running.Load() && (open == nil || (*open)[id])
}

// IsUnchecked reports whether the ledger may have a later stage of a handoff than this node shows.
func (svc *Ledger) IsUnchecked(rec record.Record) bool {
	return !rec.HasEnded() && (svc.Restoring() || svc.Start.Covers(rec.ID))
}
