package peerbackup

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/loop"
)

// A write starts a batch after this fraction of the fixed interval, so that the writes of one action share it.
const (
	writeDelaysATick   = 20  // 3 s
	handoffDelaysATick = 600 // 100 ms
)

// The steps of one handoff start a batch each. Those of many at once start one a second.
const (
	handoffBatchesATick = 60
	handoffBatchBurst   = 5
)

// A backup peer of any release holds 131,072 batches (weightAWard), each for 35 days. This rate limit allows
// 110,400 in that time, and leaves the rest for the names of documents.
const (
	batchesATick = 2
	batchBurst   = 9600 // eight hours with a batch every 3 s
)

// A schedule starts a batch soon after a write, ahead of the fixed interval.
type schedule struct {
	written chan struct{}
	handoff chan struct{}

	handoffWritten atomic.Bool // since the last batch began
	paused         atomic.Bool // the rate limit is reached
	halfUsed       atomic.Bool // half of its burst is used
}

// follow slows the batches down as they near the rate limit. Steps of handoffs can start a batch every second. They lose that
// speed first, or they would use up the burst in three hours, and all work would then wait for the fixed interval.
func (s *schedule) follow(limit batchLimit, now time.Time, tick time.Duration) {
	s.paused.Store(limit.isReached(now, tick))
	s.halfUsed.Store(limit.level(now) >= batchBurst/2*(tick/batchesATick))
}

func newSchedule() *schedule {
	return &schedule{written: make(chan struct{}, 1), handoff: make(chan struct{}, 1)}
}

// waitsForTick reports whether a row starts no batch. It goes with the next one.
func waitsForTick(t table.Name, id string) bool {
	switch t {
	case table.Settings:
		return id == "audit head" || id == "courier time" // written with the rows below
	case table.Audit, table.AuditByCase, table.Tokens, table.Drafts:
		// Reading and typing write these. A batch for each would multiply the traffic, and show a peer every click.
		return true
	case table.TracingHeard, table.TracingCounts, table.TracingMatters, table.TracingContacts, table.CourierReceipts, table.CourierCounts:
		// Another balai's question writes these. In a batch of their own, their size would tell it of a match.
		return true
	}
	return false
}

// scheduleBatch runs on the store's writer, and never waits.
func (s *Service) scheduleBatch(t table.Name, owner, id string) {
	if waitsForTick(t, id) || !s.folder.DB.InBatches(t, owner, id) {
		return
	}
	if t == table.Handoffs {
		s.schedule.handoffWritten.Store(true)
		if !s.schedule.halfUsed.Load() {
			loop.Wake(s.schedule.handoff)
		}
	}
	loop.Wake(s.schedule.written)
}

// runSchedule wakes Run after each write. The delay counts from the first write, so steady work cannot postpone it.
func (s *Service) runSchedule(ctx context.Context) {
	gather := s.every / handoffDelaysATick
	batches := rate.NewLimiter(rate.Every(s.every/handoffBatchesATick), handoffBatchBurst)
	for {
		select {
		case <-ctx.Done():
			return
		case <-s.schedule.written:
		}
		earliest := time.Now().Add(batches.Reserve().Delay()) // at most a second away, so before the delay of any write ends
		if !loop.Pause(ctx, s.every/writeDelaysATick-gather, s.schedule.handoff) {
			return
		}
		if !loop.Pause(ctx, max(gather, time.Until(earliest)), nil) {
			return
		}
		drain(s.schedule.written) // this batch has those writes
		drain(s.schedule.handoff)
		// A failed attempt may read the whole store, so only cutRetry repeats it.
		if !s.schedule.paused.Load() && !s.failing.Load() {
			loop.Wake(s.bell)
		}
	}
}

// A cutRetry rings the cutter's bell after an attempt to make a batch or a base has failed.
type cutRetry struct {
	tick  time.Duration
	bell  chan<- struct{}
	delay time.Duration // after the last failure; zero after a success
	timer *time.Timer
}

func newCutRetry(tick time.Duration, bell chan<- struct{}) *cutRetry {
	return &cutRetry{tick: tick, bell: bell}
}

// schedule waits 2 s while the store is unavailable, because such an attempt costs nothing and the disk may answer
// at any moment. Any other failure may have read the whole store, so the delay doubles up to the fixed interval.
func (r *cutRetry) schedule(failure error) {
	last := r.delay
	r.cancel()
	r.delay = r.tick / retriesATick
	if !isStoreUnavailable(failure) {
		r.delay = min(max(r.delay, 2*last), r.tick)
	}
	r.timer = time.AfterFunc(r.delay, func() { loop.Wake(r.bell) })
}

func (r *cutRetry) cancel() {
	if r.timer != nil {
		r.timer.Stop()
	}
	r.delay = 0
}

// isStoreUnavailable reports whether the store has refused a write, as it does while the disk hangs.
func isStoreUnavailable(err error) bool { return errors.Is(err, domain.Unavailable) }

func drain(bell <-chan struct{}) {
	select {
	case <-bell:
	default:
	}
}

// A batchLimit is a leaky bucket of batches. It is stored with the chain, so a restart does not empty it.
type batchLimit struct {
	EmptyAt time.Time `json:"emptyAt,omitzero"`
}

// add counts one batch. The level is capped, because a clock that was far ahead would keep it full for years.
func (l batchLimit) add(now time.Time, tick time.Duration) batchLimit {
	each := tick / batchesATick
	level := min(l.level(now), batchBurst*each+batchBurst*each/10)
	return batchLimit{EmptyAt: now.Add(level + each)}
}

func (l batchLimit) isReached(now time.Time, tick time.Duration) bool {
	return l.level(now) >= batchBurst*(tick/batchesATick)
}

func (l batchLimit) level(now time.Time) time.Duration {
	if !l.EmptyAt.After(now) {
		return 0
	}
	return domain.Since(l.EmptyAt, now)
}
