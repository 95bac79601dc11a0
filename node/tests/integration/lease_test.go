package integration_test

import (
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// A receivedCase is a case that KPG has received from TMG, which is the only voter.
type receivedCase struct {
	*nodetest.Cluster
	tmg, kpg    *nodetest.Balai
	here, there domain.CaseID
	handle      string
	ahead       time.Duration // of all clocks
}

func startWithReceivedCase(t *testing.T, adjust func(*datadir.Config)) *receivedCase {
	t.Helper()
	c := nodetest.StartWithSeats(t, 1, adjust, "TMG", "KPG")
	r := &receivedCase{Cluster: c, tmg: c.Of("TMG"), kpg: c.Of("KPG")}
	r.here = r.tmg.Open("Paimin", nil).ID
	r.tmg.Assign(r.here)
	offer := r.tmg.Offer(r.here, "KPG", nil)
	r.kpg.WaitStage(offer.ID, "offered")
	r.kpg.Act(offer.ID, "accept", map[string]any{"worker": r.kpg.Worker()})
	r.kpg.WaitPacket(offer.ID)
	r.kpg.Act(offer.ID, "receive", map[string]any{"form": nodetest.Record})
	r.tmg.WaitStage(offer.ID, "received")
	r.kpg.WaitStage(offer.ID, "received")
	received := r.kpg.Handoff(offer.ID)
	r.there, r.handle = received.Case, received.Handle
	return r
}

// skip moves all clocks, and confirms the date at the only voter.
func (r *receivedCase) skip(d time.Duration) {
	r.ahead += d
	for _, b := range r.Balai {
		b.SetClock(r.ahead)
	}
	r.tmg.RenewTokens()
	r.tmg.ConfirmTime()
}

// passQuietDays lets the nodes do their periodic work on each day. Nobody signs in at KPG, so its audit trail does not grow.
func (r *receivedCase) passQuietDays(days int) {
	const awake = 11 * time.Minute
	for range days {
		r.skip(24 * time.Hour)
		virtual.Sleep(awake)
	}
}

func (r *receivedCase) estate() (e membership.Estate) {
	r.tmg.Must("admin", http.MethodGet, "/members/KPG/estate", nil, &e)
	return e
}

func (r *receivedCase) reassignment(evenIfSeen bool) membership.Matter {
	return membership.Matter{Act: "reassign", Terms: &membership.MotionTerms{To: "TMG", Case: r.handle, EvenIfSeen: evenIfSeen}}
}

func canEdit(b *nodetest.Balai, id domain.CaseID) bool {
	over, err := b.Case(id)
	if err != nil {
		return false
	}
	return b.TryEdit(over.Case, domain.Patch{Need: new(fmt.Sprint("diubah ", over.Case.Version))}) == nil
}

// KPG follows the ledger through a holiday, and then loses its connection. The officers act at the first moment that they may.
func TestOneBalaiEditsAReassignedCase(t *testing.T) {
	long.Test(t)
	for quiet := range 15 {
		if quiet != 3 && !long.Whole() {
			continue
		}
		virtual.Run(t, fmt.Sprintf("%d quiet days", quiet), func(t *testing.T) {
			r := startWithReceivedCase(t, nodetest.WithSlowTimers)
			r.passQuietDays(2 + quiet) // the first two anchor its last work
			r.Cut("KPG")
			if e := r.estate(); !e.Seen.IsZero() || r.tmg.Now().Sub(e.Heard) > 25*time.Hour {
				t.Errorf("a quiet balai that renews its lease has this estate: %+v", e)
			}
			r.skip(r.estate().Free.Sub(r.tmg.Now()) + time.Second)
			r.DecideMatter(r.tmg, r.reassignment(false))
			r.WaitFor("TMG to edit the case", func() bool { return canEdit(r.tmg, r.here) })
			r.kpg.RenewTokens()
			if canEdit(r.kpg, r.there) {
				t.Error("KPG can edit the case too")
			}
			r.Heal("KPG")
			r.Check()
		})
	}
}

func TestWhatGoesOnAfterTwoWeeksAlone(t *testing.T) {
	virtual.Test(t, testWhatGoesOnAfterTwoWeeksAlone)
}

func testWhatGoesOnAfterTwoWeeksAlone(t *testing.T) {
	r := startWithReceivedCase(t, nil)
	r.Cut("KPG")
	r.skip(20 * 24 * time.Hour)
	r.kpg.RenewTokens()
	if canEdit(r.kpg, r.there) {
		t.Error("the received case can be edited")
	}
	if over, err := r.kpg.Case(r.there); err != nil || !strings.Contains(over.Held, "14") {
		t.Errorf("the case does not say why it is frozen: %q, %v", over.Held, err)
	}
	addendum := map[string]any{"kind": "progress", "text": "susulan", "addendum": true}
	r.kpg.Must("worker", http.MethodPost, "/cases/"+string(r.there)+"/notes", addendum, nil)
	own := r.kpg.Open("Yatmi", nil).ID
	r.kpg.Assign(own)
	if !canEdit(r.kpg, own) {
		t.Error("a case that never travelled is frozen")
	}
	if checkup := r.kpg.Checkup(); checkup.Alone != (health.Alone{Days: 0, Limit: "ledger lease"}) {
		t.Errorf("doctor says %+v", checkup.Alone)
	}

	r.Heal("KPG")
	r.WaitFor("the case to thaw", func() bool { return canEdit(r.kpg, r.there) })
	if codes := r.kpg.Checkup().Codes(); slices.Contains(codes, "ledger.lease") {
		t.Errorf("doctor still finds %v", codes)
	}
	r.Check()
}

func TestReassignmentWaitsFromWhenAnOlderReleaseWasLastSeen(t *testing.T) {
	virtual.Test(t, testReassignmentWaitsFromWhenAnOlderReleaseWasLastSeen)
}

func testReassignmentWaitsFromWhenAnOlderReleaseWasLastSeen(t *testing.T) {
	const day = 24 * time.Hour
	r := startWithReceivedCase(t, func(cfg *datadir.Config) {
		nodetest.WithSlowTimers(cfg)
		cfg.Tuning.HidesLeaseFlag = filepath.Base(cfg.Dir) == "KPG"
	})
	// Like a quiet node of release 1.1, KPG goes on receiving and sends no command. Here that is because it cannot store one.
	r.kpg.SetDiskFull(true)
	r.skip(5 * day)
	virtual.Sleep(11 * time.Minute)
	r.Cut("KPG")
	r.Decide(r.tmg, "revoke", "KPG") // gossip now forgets KPG, and a restart must not lose the rest
	r.tmg.Stop()
	r.tmg.Start()
	e := r.estate()
	if e.Seen.Sub(e.Heard) < 5*day || !e.Free.Equal(e.Seen.Add(15*day)) {
		t.Fatalf("the estate is %+v", e)
	}

	ask := func(m membership.Matter) error { return r.tmg.Do("admin", http.MethodPost, "/motions", m, nil) }
	if err := ask(r.reassignment(true)); !client.IsStatus(err, http.StatusConflict) {
		t.Errorf("the officers overrule the ledger's own wait: %v", err)
	}
	r.skip(11 * day)
	if err := ask(r.reassignment(false)); !client.IsStatus(err, http.StatusConflict) || !strings.Contains(err.Error(), "--even-if-seen") {
		t.Errorf("16 days after its last command, and 11 after it was seen: %v", err)
	}
	if err := ask(r.reassignment(true)); err != nil {
		t.Errorf("the officers cannot overrule the wait: %v", err)
	}
	r.skip(4*day + time.Hour)
	if err := ask(r.reassignment(false)); err != nil {
		t.Errorf("15 days after it was seen: %v", err)
	}
	r.DecideMatter(r.tmg, r.reassignment(true))
	r.WaitFor("TMG to edit the case", func() bool { return canEdit(r.tmg, r.here) })
}
