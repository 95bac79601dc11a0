package handoff

import (
	"context"
	"fmt"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// Lease is how long after its own last command in the ledger this balai may still edit the cases that the ledger knows. After that,
// staff can only append entries to them. The officers count ledger.Lease, which is a day longer, from the same command or a later
// one. So the cases are frozen here before they can be reassigned. A quiet balai renews its lease with a daily anchor.
const Lease = ledger.Lease - 24*time.Hour

const (

	// A clock that is set back before a restart extends the lease by at most the sum of these two, which is less than the spare day.
	saveSilenceEvery = 6 * time.Hour
	maxClockSetBack  = 12 * time.Hour // more than the error of a hardware clock that keeps Indonesian local time

	trustRenewalFor = 30 * time.Hour // until the next daily anchor is overdue
)

// silenceRow is the row of Settings that holds a savedSilence. Its prefix keeps it from the backup peers.
var silenceRow = stored.Setting[savedSilence]{ID: "not kept: ledger silence"}

// LeaseState says how much of the Lease is used up.
type LeaseState struct {
	Age     time.Duration // since this balai's last command entered the ledger, at most
	Expired bool          // the cases that the ledger knows take only addenda
}

// savedSilence lets the time without ledger events outlast a restart, also if the clock is set back meanwhile.
type savedSilence struct {
	Event   uint64        `json:"event"`   // the newest event in this node's ledger
	Silence time.Duration `json:"silence"` // for how long no other had come
	At      time.Time     `json:"at"`      // the latest time that this node's clock had shown
}

// A moment is a point in this run of the node, read from two clocks. The wall clock can be set back, and the monotonic one stops
// while the machine is suspended, so the longer of their two durations counts.
type moment struct{ wall, monotonic time.Time }

func (m moment) since(then moment) time.Duration {
	return max(domain.Since(m.wall, then.wall), domain.Since(m.monotonic, then.monotonic))
}

func (svc *Service) moment() moment { return moment{svc.records.Now(), time.Now()} }

// A leaseClock measures the age of the lease. No single clock is trusted: the ledger's time may have leapt ahead, and this node's
// clock may be wrong or be set back. Where they disagree, the lease ends earlier.
type leaseClock struct {
	// These describe the start, and matter only until an event arrives.
	opened      moment
	pulled      time.Time     // when an earlier run last applied an event; zero if that is not known
	latest      time.Time     // the latest time that the clock is known to have shown in an earlier run
	beforeStart time.Duration // for how long no event had come, at least

	mu      sync.Mutex // guards all below
	saved   savedSilence
	event   uint64 // the newest event that was seen in the ledger
	arrived moment // when it came; zero if it was there at the start

	anchorID string // the outbox row of the last anchor that this run has queued
	queued   moment // when it did so
	renewed  moment // queued of the last such anchor that the ledger has committed; zero if there is none
}

// loadLease reads what earlier runs have stored.
func (svc *Service) loadLease() error {
	l := &svc.lease
	l.opened = svc.moment()
	return svc.cfg.Store.View(func(tx domain.Tx) error {
		cursor, err := replica.LoadCursor(tx)
		if err != nil {
			return err
		}
		if _, err := silenceRow.Get(tx, &l.saved); err != nil {
			return fmt.Errorf("read how long the ledger has been silent: %w", err)
		}
		if cursor.Pulled != 0 {
			l.pulled, l.latest = cursor.Pulled.Time(), cursor.Pulled.Time()
			l.beforeStart = domain.Since(l.opened.wall, l.pulled)
		}
		if l.saved.Event != 0 && l.saved.Event == cursor.N {
			l.latest, l.beforeStart = l.saved.At, max(l.beforeStart, l.saved.Silence)
		}
		return nil
	})
}

// leaseState is the one place that decides whether the lease has expired. It reads nothing from the store, so it may be
// called inside a transaction.
func (svc *Service) leaseState() (state LeaseState, err error) {
	now := svc.moment()
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		state.Age = svc.lease.age(v, ledger.NodeID(svc.cfg.Balai), now)
		return nil
	})
	state.Expired = state.Age > Lease
	return state, err
}

// age returns how long ago the last command of self entered the ledger. If this node has missed the event of a later command,
// the result is too long, which is safe.
func (l *leaseClock) age(v ledger.View, self ledger.NodeID, now moment) time.Duration {
	event, _, eventTime := v.Head()
	l.notice(event, now)
	l.mu.Lock()
	defer l.mu.Unlock()

	heard := v.Heard(self)
	if heard == 0 {
		// A balai that has signed nothing yet has sent and received no case, so its first lease begins with its admission.
		member, _ := v.Member(self)
		heard = member.Since
	}
	if heard == 0 {
		return 0
	}
	inLedger := domain.Since(eventTime.Time(), heard.Time())
	sinceEvent := max(domain.Since(now.wall, eventTime.Time()), l.silence(now))
	if l.wasSetBackWhileOff(now) {
		sinceEvent = max(sinceEvent, ledger.Lease)
	}
	// A node whose clock is weeks ahead still knows that its anchor entered the ledger after it was queued. Without a new anchor
	// it goes by its clock again, because that may be right and the ledger's time behind.
	if sinceRenewal := now.since(l.renewed); sinceRenewal < trustRenewalFor {
		return max(inLedger, min(inLedger+sinceEvent, sinceRenewal))
	}
	return inLedger + sinceEvent
}

// notice records when the ledger's newest event arrived.
func (l *leaseClock) notice(event uint64, now moment) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.event != 0 && event != l.event {
		l.arrived = now
	}
	l.event = event
}

// silence returns for how long no event has arrived, without relying on the times in the ledger. The caller holds mu.
func (l *leaseClock) silence(now moment) time.Duration {
	if !l.arrived.monotonic.IsZero() {
		return now.since(l.arrived)
	}
	silence := l.beforeStart + domain.Since(now.monotonic, l.opened.monotonic)
	if l.pulled.IsZero() {
		return silence
	}
	return max(silence, domain.Since(now.wall, l.pulled))
}

// wasSetBackWhileOff reports whether the clock shows an earlier time than before this start, and no event has come since.
// The node then cannot tell for how long it was off. The caller holds mu.
func (l *leaseClock) wasSetBackWhileOff(now moment) bool {
	return l.arrived.monotonic.IsZero() && domain.Left(now.wall, l.latest) > maxClockSetBack
}

// noteQueued remembers an anchor that this run has just queued.
func (l *leaseClock) noteQueued(rowID string, at moment) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.anchorID, l.queued = rowID, at
}

// noteCommitted is told of each outbox row that the ledger has committed.
func (l *leaseClock) noteCommitted(rowID string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if rowID == l.anchorID {
		l.renewed = l.queued
	}
}

// unsaved returns the silence if it has grown enough to be stored again. An expired lease needs no more writes.
func (l *leaseClock) unsaved(now moment) (next savedSilence, isDue bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	next = savedSilence{Event: l.event, Silence: l.silence(now), At: now.wall}
	var stored time.Duration
	if l.saved.Event == l.event {
		stored = l.saved.Silence
	}
	if l.arrived.monotonic.IsZero() && l.latest.After(next.At) {
		next.At = l.latest
	}
	hasGrown := next.Silence-stored >= saveSilenceEvery
	return next, l.event != 0 && hasGrown && stored <= Lease
}

// saveSilence stores for how long no event has arrived.
func (svc *Service) saveSilence(ctx context.Context) error {
	next, isDue := svc.lease.unsaved(svc.moment())
	if !isDue {
		return nil
	}
	err := svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return silenceRow.Put(tx, next) })
	if err != nil {
		return fmt.Errorf("store how long the ledger has been silent: %w", err)
	}
	svc.lease.mu.Lock()
	defer svc.lease.mu.Unlock()
	svc.lease.saved = next
	return nil
}
