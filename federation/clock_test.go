package federation_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"serasi/federation"
	"serasi/federation/link"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

// watch is a wall clock that a test sets.
type watch struct{ ahead atomic.Int64 }

func (w *watch) now() time.Time       { return time.Now().Add(time.Duration(w.ahead.Load())).Round(0) }
func (w *watch) set(by time.Duration) { w.ahead.Store(int64(by)) }

// timed opens the gossip of all, each with a clock of its own that the others may
// ask for.
func timed(t *testing.T, all group) map[string]*watch {
	t.Helper()
	clocks := map[string]*watch{}
	for _, n := range all {
		clocks[n.id] = &watch{}
	}
	for _, n := range all {
		c := n.config()
		c.Now = clocks[n.id].now
		c.Clock = func(_ context.Context, id string) (time.Time, error) { return clocks[id].now(), nil }
		n.open(t, c)
	}
	return clocks
}

// A clock that is wrong is told, whichever way, and one that was set right is not.
func TestWrongClocksAreFound(t *testing.T) { virtual.Test(t, testWrongClocksAreFound) }

func testWrongClocksAreFound(t *testing.T) {
	all := ports(t, "SOE", "ANT", "GAU")
	clocks := timed(t, all)
	all.allSee(t)
	offset := func(n *node, want time.Duration) {
		t.Helper()
		wait.For(t, n.id+" to find the others ahead by "+want.String(), func() bool {
			got, clocks := n.gossip.ClockOffset()
			return clocks == 3 && (got-want).Abs() < 2*time.Second
		})
	}
	for _, by := range []time.Duration{2 * time.Minute, 0, -2 * time.Minute, 0} {
		clocks["SOE"].set(by)
		offset(all[0], -by)
		offset(all[1], 0)
	}
}

// The mean of the two middle clocks would make all four look wrong.
func TestTwoSlowClocksOfFourProveNoClockWrong(t *testing.T) {
	virtual.Test(t, testTwoSlowClocksOfFourProveNoClockWrong)
}

func testTwoSlowClocksOfFourProveNoClockWrong(t *testing.T) {
	all := ports(t, "SOE", "ANT", "GAU", "SAT")
	clocks := timed(t, all)
	all.allSee(t)
	awaitVerdict := func(n *node, want time.Duration, wantJudged bool) {
		t.Helper()
		wait.For(t, n.id+" to find the others ahead by "+want.String(), func() bool {
			_, known := n.gossip.ClockOffset()
			ahead, isJudged := n.gossip.JudgeClock()
			return known == 4 && isJudged == wantJudged && (ahead-want).Abs() < 2*time.Second
		})
	}
	clocks["GAU"].set(-3 * time.Minute)
	clocks["SAT"].set(-3 * time.Minute)
	for _, n := range all {
		awaitVerdict(n, 0, false)
	}
	clocks["SAT"].set(-time.Hour) // three clocks prove this one slow
	awaitVerdict(all[3], 57*time.Minute, true)
	awaitVerdict(all[0], 0, false)
	clocks["GAU"].set(0)
	awaitVerdict(all[3], time.Hour, true)
	awaitVerdict(all[0], 0, true)
}

// Messages that were long on their way, or signed long before, as released nodes
// send them, make no clock wrong; not even while nobody can be asked.
func TestOldMessagesAreNoWrongClock(t *testing.T) {
	t.Parallel()
	for name, ask := range map[string]func(context.Context, string) (time.Time, error){
		"the clock can be asked for": func(context.Context, string) (time.Time, error) { return time.Now(), nil },
		"the answer takes a minute": func(context.Context, string) (time.Time, error) {
			return time.Now().Add(-time.Minute), errors.New("too late")
		},
		"nobody asks": nil,
	} {
		virtual.Run(t, name, func(t *testing.T) {
			all := ports(t, "SOE", "ANT", "GAU")
			c := all[0].config()
			c.Clock = ask
			all[0].open(t, c)
			for event, old := range []time.Duration{67 * time.Second, 150 * time.Second, 90 * time.Second, 10 * time.Minute} {
				for _, n := range all[1:] {
					old := time.Now().Add(-old)
					b, err := federation.SignedMeta(n.id, 1, n.endpoint.Advertised(), federation.Position{Event: uint64(event + 1)}, old, n.sign)
					if err != nil {
						t.Fatal(err)
					}
					conn, err := n.endpoint.Dial(t.Context(), "SOE", link.Gossip)
					if err != nil {
						t.Fatal(err)
					}
					if err := federation.Beat(conn, b); err != nil {
						t.Fatal(err)
					}
					wait.For(t, "the beat to be heard", func() bool { return all[0].sees(n.id).Position.Event == uint64(event+1) })
					_ = conn.Close()
				}
				if got, clocks := all[0].gossip.ClockOffset(); got.Abs() > 2*time.Second || clocks != 3 {
					t.Errorf("messages %v old: others are ahead by %v, by %d clocks", old, got, clocks)
				}
			}
		})
	}
}

// A node that hears all voters tells the others whom it misses, and takes it back.
func TestMissingVotersAreTold(t *testing.T) { virtual.Test(t, testMissingVotersAreTold) }

func testMissingVotersAreTold(t *testing.T) {
	all := ports(t, "SOE", "ANT", "GAU")
	var gone atomic.Bool
	for i, n := range all {
		c := n.config()
		if i == 0 {
			c.Missing = func() map[string]time.Duration {
				if gone.Load() {
					return map[string]time.Duration{"GAU": 40 * time.Second}
				}
				return nil
			}
		}
		n.open(t, c)
	}
	all.allSee(t)
	for _, is := range []bool{true, false, true} {
		gone.Store(is)
		for _, n := range all[:2] {
			wait.For(t, n.id+" to hear of it", func() bool {
				age, missed := n.sees("GAU").Missed["SOE"]
				return missed == is && (!is || age >= 40*time.Second && age < 2*time.Minute)
			})
		}
	}
	if m := all[1].sees("SOE").Missed; len(m) > 0 {
		t.Errorf("nobody misses SOE, and it is told: %v", m)
	}
}
