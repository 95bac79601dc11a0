package member

import (
	"context"
	"fmt"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/replication"
	"serasi/replication/ledger"
)

// foremostClock is how far the foremost clock of another voter is at least ahead of ours.
func (rt *FederationRuntime) foremostClock() (time.Duration, bool) {
	if gossip := rt.gossip.Load(); gossip != nil {
		return gossip.ForemostClock()
	}
	return 0, false
}

// votersTime is what the voters' clocks show: their median, or else this node's clock.
func (rt *FederationRuntime) votersTime() time.Time {
	now := rt.clock()
	if by, known := rt.ClockSkew(); known {
		return now.Add(-by)
	}
	return now
}

// clockSlack is how far the ledger's time may be ahead of a clock that is right, and how
// long a person may take to confirm a time.
const clockSlack = 15 * time.Minute

// aheadBy is how far the ledger's time has leapt ahead of a clock, or zero.
func aheadBy(last ledger.Time, now time.Time) time.Duration {
	if by := domain.Since(last.Time(), now); by > clockSlack {
		return by
	}
	return 0
}

// LedgerTime compares the ledger's time with the clocks.
func (m *Member) LedgerTime(ctx context.Context, by domain.Actor) (membership.LedgerTime, error) {
	c, err := m.authorize(ctx, by, domain.ManageNode)
	if err != nil {
		return membership.LedgerTime{}, err
	}
	return c.ledgerTime(), nil
}

// LedgerBearsClockOut reports whether this node's clock is at most a day beyond the ledger's time, which no
// single clock moves. Only then may anything be destroyed for its age.
func (m *Member) LedgerBearsClockOut() bool {
	c := m.Connection()
	return c != nil && domain.Since(m.clock(), c.ledger.Status().Time.Time()) < 24*time.Hour
}

func (rt *FederationRuntime) ledgerTime() membership.LedgerTime {
	st := rt.ledger.Status()
	facts := rt.timeFacts(st)
	return membership.LedgerTime{
		Ledger:       timeOrZero(st.Time),
		Clock:        rt.clock().UTC().Truncate(time.Second),
		Voters:       rt.votersTime().UTC().Truncate(time.Second),
		AheadSeconds: int64(facts.Ahead.Seconds()),
		CanSetBack:   facts.CanSetBack,
		LeapSeconds:  int64(facts.Leap.Seconds()),
	}
}

func (rt *FederationRuntime) timeFacts(st replication.Status) *health.LedgerTime {
	t := &health.LedgerTime{Ahead: aheadBy(st.Time, rt.votersTime()), Leap: st.Leap, Stalled: st.Stalled}
	rt.ledger.Present(func(v ledger.View) {
		state, _ := v.Realm()
		t.CanSetBack = state.Version >= setBackVersion
	})
	return t
}

var setBackVersion = ledger.MinVersion(ledger.SetBack, ledger.OfFederation)

// ConfirmTime takes a person's word for the time. It must be what this node's clock shows:
// a word that was given earlier says nothing about a later leap.
func (m *Member) ConfirmTime(ctx context.Context, by domain.Actor, now time.Time) (membership.LedgerTime, error) {
	c, err := m.authorize(ctx, by, domain.ManageNode)
	if err != nil {
		return membership.LedgerTime{}, err
	}
	if domain.Left(c.clock(), now).Abs() > clockSlack {
		return membership.LedgerTime{}, domain.JoinFieldErrors(domain.FieldError{Field: "now", Words: "is not what the clock of this node shows"})
	}
	if c.ledger.Status().Leap > 0 {
		if err := m.record(ctx, by, "confirm time"); err != nil {
			return membership.LedgerTime{}, err
		}
		if err := c.ledger.ConfirmTime(now); err != nil {
			return membership.LedgerTime{}, fmt.Errorf("note the time: %w", err)
		}
	}
	return c.ledgerTime(), nil
}

// maySetBack refuses to ask the officers for what the ledger cannot do yet, or need not.
func maySetBack(v ledger.View, state ledger.FederationState, now time.Time) error {
	if _, _, last := v.Head(); aheadBy(last, now) == 0 {
		return domain.Conflict.Because("the ledger's time is not ahead of the voters' clocks")
	}
	if state.Version < setBackVersion {
		return refusal(ledger.NotInForce)
	}
	return nil
}
