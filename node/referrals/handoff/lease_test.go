package handoff_test

import (
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/referrals/handoff"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

const oneDay = 24 * time.Hour

// A leaseScene is a case that SRK has received. SRK has the shipped interval of anchors, and a clock that can be wrong.
type leaseScene struct {
	scene
	skew *atomic.Int64
}

func newLeaseScene(t *testing.T) leaseScene {
	s := leaseScene{transferAt(t, "received"), new(atomic.Int64)}
	s.srk.paused = false
	s.srk.configure = func(cfg *handoff.Config) {
		cfg.AnchorEvery = oneDay
		cfg.Clock = func() time.Time { return s.now().Add(time.Duration(s.skew.Load())) }
	}
	s.srk.restart()
	idle()
	return s
}

func (s leaseScene) heard() (at time.Time) {
	s.view(func(v ledger.View) { at = v.Heard("SRK").Time() })
	return at
}

func (s leaseScene) isFrozen() bool {
	s.t.Helper()
	err := s.srk.service.Editable(s.srk.theCase(s.there))
	s.wantEqual("the status says that the lease has expired", must(s.srk.service.Status()).Lease.Expired, err != nil)
	return errors.Is(err, domain.Frozen)
}

// live lets days pass one by one. SRK follows the ledger and keeps house, as far as it can.
func (s leaseScene) live(days int) {
	s.t.Helper()
	for range days {
		s.pass(oneDay)
		s.wantError(s.srk.service.KeepHouse(s.t.Context()), nil)
		idle()
	}
}

// wantFrozenBeforeReassignment goes to half a day before the officers may decide, and then has them decide.
func (s leaseScene) wantFrozenBeforeReassignment() {
	s.t.Helper()
	s.pass(s.heard().Add(ledger.Lease - oneDay/2).Sub(s.now()))
	s.wantEqual("frozen before the reassignment", s.isFrozen(), true)
	s.pass(oneDay / 2)
	s.reassign(s.handle, "MGL")
	s.wantEqual("frozen after the reassignment", s.isFrozen(), true)
}

func TestACaseFreezesBeforeItCanBeReassigned(t *testing.T) {
	before := map[string]func(leaseScene){
		"it follows the ledger, and nothing that it sends arrives": func(s leaseScene) {
			s.with(faults{lost: 100})
			s.live(9)
		},
		"the same with a clock that is a week behind": func(s leaseScene) {
			s.skew.Store(int64(-7 * oneDay))
			s.with(faults{lost: 100})
			s.live(9)
		},
		"it misses the event of its last command": func(s leaseScene) {
			s.srk.setOnline(false)
			s.pass(3 * oneDay)
			s.command("SRK", ledger.Command{Act: ledger.Tick, Subject: ledger.FederationSubject(), Body: &ledger.TickBody{}})
		},
		"its clock is set back while it runs": func(s leaseScene) {
			s.srk.setOnline(false)
			s.srk.pause()
			s.skew.Store(int64(-15 * oneDay))
			<-time.After(15 * oneDay) // virtual time, which the monotonic clock shows
		},
		"its clock is set back between two starts": func(s leaseScene) {
			s.srk.setOnline(false)
			s.live(13)
			s.skew.Store(int64(-10 * oneDay))
			s.srk.restart()
		},
		"it starts with the clock of a dead battery": func(s leaseScene) {
			s.srk.setOnline(false)
			s.skew.Store(int64(-3000 * oneDay))
			s.srk.restart()
		},
	}
	for quiet := range 15 {
		before[fmt.Sprintf("%d quiet days", quiet)] = func(s leaseScene) { s.live(quiet) }
	}
	for name, happens := range before {
		t.Run(name, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				s := newLeaseScene(t)
				happens(s)
				s.srk.setOnline(false)
				s.wantFrozenBeforeReassignment()
			})
		})
	}
}

// The leader's clock is five days behind, so the ledger dates an anchor too early. The officers count from that date once it is right.
func TestALedgerWhoseTimeIsBehindDoesNotExtendTheLease(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := newLeaseScene(t)
		s.skew.Store(int64(5 * oneDay))
		s.wantError(s.srk.service.KeepHouse(t.Context()), nil)
		idle()
		s.srk.setOnline(false)
		s.pass(9*oneDay + oneDay/2) // in truth that is 14.5 days after the date of the anchor
		s.wantEqual("frozen", s.isFrozen(), true)
	})
}

func TestAQuietBalaiThatReachesALeaderNeverFreezes(t *testing.T) {
	for name, skew := range map[string]time.Duration{"right": 0, "weeks ahead": 20 * oneDay, "weeks behind": -20 * oneDay} {
		t.Run("its clock is "+name, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				s := newLeaseScene(t)
				s.skew.Store(int64(skew))
				for range 20 {
					s.live(1)
					s.wantEqual("frozen", s.isFrozen(), false)
					s.wantEqual("heard within two days", s.now().Sub(s.heard()) < 2*oneDay, true)
				}
			})
		})
	}
}

func TestAMergedBalaiRenewsItsLease(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := newLeaseScene(t)
		s.carryOut("MGL", ledger.Succeed, ledger.MemberSubject("SRK"), &ledger.SucceedBody{Successor: "GWA"})
		s.live(16)
		s.wantEqual("frozen", s.isFrozen(), false)
	})
}

func TestABalaiKeepsEditingThroughTwelveDaysAlone(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := newLeaseScene(t)
		s.live(6)
		s.srk.setOnline(false)
		for range 12 {
			s.live(1)
			s.srk.restart()
			s.wantEqual("frozen", s.isFrozen(), false)
		}
	})
}

func TestAReturningBalaiThawsAsSoonAsItReachesALeader(t *testing.T) {
	for name, away := range map[string]func(leaseScene){
		"it was cut off": func(s leaseScene) { s.live(30) },
		"it was switched off": func(s leaseScene) {
			s.srk.stop()
			s.pass(30 * oneDay)
			s.srk.start()
		},
	} {
		t.Run(name, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				s := newLeaseScene(t)
				s.srk.setOnline(false)
				away(s)
				s.wantEqual("frozen", s.isFrozen(), true)
				s.srk.setOnline(true)
				idle()
				s.wantEqual("frozen", s.isFrozen(), false)
			})
		})
	}
}

// The officers may pass the case on at once, because the ledger has not heard its new balai for 15 days either.
func TestACaseThatIsReassignedToASilentBalaiStaysFrozenThere(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		s := transferAt(t, "received")
		s.pass(ledger.Lease + time.Hour)
		s.carryOut("GWA", ledger.Reassign, ledger.CaseOf(must(ledger.ParseID(s.handle))), &ledger.ReassignBody{To: "MGL"})
		s.wantError(s.mgl.service.Pull(t.Context()), nil)
		s.wantEqual("the state", s.mgl.theCase(s.here).State, domain.Open)
		s.wantError(s.mgl.service.Editable(s.mgl.theCase(s.here)), domain.Frozen)
	})
}

// carryOut has a balai carry out a decision of the officers.
func (w *world) carryOut(through domain.BalaiCode, act ledger.Act, subject ledger.Subject, body ledger.Body) {
	w.t.Helper()
	var m ledger.Motion
	w.view(func(v ledger.View) { m = v.MotionFor(act, subject, ledger.ContentOf(body)) })
	ledger.Approved(body, []ledger.Approval{approvalOf(m)})
	w.command(through, ledger.Command{Act: act, Subject: subject, Body: body})
}
