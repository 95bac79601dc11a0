package transport

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"serasi/node/tests/nodetest/virtual"
)

// stuckFirstCall never answers the first call, like a TCP connection that has backed off. It answers later calls once
// the drop is over.
type stuckFirstCall struct {
	uncheckedAnswers
	dropEnds time.Time
	calls    atomic.Int64
	done     <-chan struct{}
}

func (s *stuckFirstCall) checkedCall(_ raft.ServerID, term uint64, answer raft.WithRPCHeader, _ func() error) error {
	isFirst := s.calls.Add(1) == 1
	if isFirst || time.Now().Before(s.dropEnds) {
		select {
		case <-s.done:
		case <-time.After(10 * time.Second):
		}
		return context.DeadlineExceeded
	}
	*answer.(*raft.AppendEntriesResponse) = raft.AppendEntriesResponse{Term: term, Success: true}
	return nil
}

func TestAnUnansweredHeartbeatIsHedged(t *testing.T) {
	t.Parallel()
	const lease = 6500 * time.Millisecond
	for name, c := range map[string]struct {
		drop       time.Duration
		isAnswered bool
		calls      int64
	}{
		"a drop that ends early":        {time.Second, true, 2},
		"a drop that ends just in time": {lease - 300*time.Millisecond, true, 1 + hedges},
		"a power cut":                   {time.Hour, false, 1 + hedges},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			tr := bareTransport(&deadLine{ln: quietListener{}}, Config{Timeout: time.Second, Heartbeat: time.Second, HedgeWithin: lease})
			defer tr.Close()
			began := time.Now()
			peer := &stuckFirstCall{dropEnds: began.Add(c.drop), done: tr.ctx.Done()}
			peer.isLeader = func() bool { return true }
			tr.checks = peer
			tr.Peers.follows("BBB", 1, began)

			var answer raft.AppendEntriesResponse
			err := tr.AppendEntries("b", "BBB", &raft.AppendEntriesRequest{Term: 1}, &answer)
			isAnswered := err == nil && answer.Success && time.Since(began) < lease
			if isAnswered != c.isAnswered || peer.calls.Load() != c.calls {
				t.Errorf("after %v and %d calls: %v", time.Since(began), peer.calls.Load(), err)
			}
		})
	}
}
