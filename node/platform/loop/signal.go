package loop

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"
)

// A Signal says that something has changed, such as the store or the ledger. It lets loops sleep while nothing does.
// The zero value is ready for use. A nil Signal knows of no changes, so its loops never sleep.
type Signal struct {
	// Fallback is how long a loop sleeps at most, for what changes without a ring, such as the time. 0: a minute.
	Fallback time.Duration

	mu    sync.RWMutex
	bells []chan struct{}
}

// Ring wakes all loops. It never waits for one.
func (s *Signal) Ring() {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for _, bell := range s.bells {
		Wake(bell)
	}
}

func (s *Signal) listen() (changed <-chan struct{}, stop func()) {
	bell := make(chan struct{}, 1)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.bells = append(s.bells, bell)
	return bell, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.bells = slices.DeleteFunc(s.bells, func(other chan struct{}) bool { return other == bell })
	}
}

// A Turn is one pass of a loop.
type Turn struct{ staysAwake bool }

// AgainIf asks for the next turn after the interval, for work that waits for the time or has failed.
func (t *Turn) AgainIf(busy bool) { t.staysAwake = t.staysAwake || busy }

// Every is like the function Every, but leaves out the turns for which nothing has changed. A change is
// seen no later than it would be there: after a sleep at once, and otherwise when the interval is over.
func (s *Signal) Every(ctx context.Context, interval time.Duration, bell <-chan struct{}) func(func(*Turn) bool) {
	return func(work func(*Turn) bool) {
		if s == nil {
			Every(ctx, interval, bell)(func() bool { return work(&Turn{}) })
			return
		}
		changed, stop := s.listen()
		defer stop()
		sleep := max(cmp.Or(s.Fallback, time.Minute)-interval, 0)
		for turn := (Turn{}); ctx.Err() == nil; turn = (Turn{}) {
			due := time.After(interval)
			if !work(&turn) {
				return
			}
			select {
			case <-ctx.Done():
			case <-bell:
			case <-due:
				if !turn.staysAwake {
					sleepUntil(ctx, sleep, changed, bell)
				}
			}
			drain(changed) // the next turn sees all that has rung until now
		}
	}
}

func sleepUntil(ctx context.Context, longest time.Duration, changed, bell <-chan struct{}) {
	select {
	case <-ctx.Done():
	case <-changed:
	case <-bell:
	case <-time.After(longest):
	}
}

func drain(bell <-chan struct{}) {
	select {
	case <-bell:
	default:
	}
}
