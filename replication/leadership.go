package replication

import (
	"context"
	"errors"

	"github.com/hashicorp/raft"
)

// leadership is the period in which one node leads, or none does. Its context ends with
// that period.
type leadership struct {
	over context.Context
	end  context.CancelFunc
}

func newLeadership() *leadership {
	r := &leadership{}
	r.over, r.end = context.WithCancel(context.Background())
	return r
}

var errDeposed = errors.New("replication: who was asked leads no more")

// watchLeader ends the current leadership when raft has another leader, or none.
func (rep *Replica) watchLeader() {
	seen := make(chan raft.Observation, 1) // a second one says no more than the first
	o := raft.NewObserver(seen, false, func(o *raft.Observation) bool { _, is := o.Data.(raft.LeaderObservation); return is })
	rep.raft.RegisterObserver(o)
	defer rep.raft.DeregisterObserver(o)
	for {
		select {
		case <-rep.ctx.Done():
			rep.leadership.Load().end()
			return
		case <-seen:
			rep.leadership.Swap(newLeadership()).end()
		}
	}
}

// whileLeads returns a context for a call to the leader, which ends as soon as it
// leads no more: it may stand still and never answer. end must be called, and
// tells whether that happened.
func (rep *Replica) whileLeads(ctx context.Context, leader string) (_ context.Context, end func() (deposed bool)) {
	now := rep.leadership.Load()
	ctx, cancel := context.WithCancelCause(ctx)
	stop := context.AfterFunc(now.over, func() { cancel(errDeposed) })
	if rep.leader() != leader { // since before we looked
		cancel(errDeposed)
	}
	return ctx, func() bool {
		stop()
		defer cancel(nil)
		return errors.Is(context.Cause(ctx), errDeposed)
	}
}
