package integration_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestARevokedBalaiGetsItsUnsentOffersBack(t *testing.T) {
	virtual.Test(t, testARevokedBalaiGetsItsUnsentOffersBack)
}

func testARevokedBalaiGetsItsUnsentOffersBack(t *testing.T) {
	c := nodetest.StartWithSeats(t, 1, nil, "TMG", "KPG")
	tmg, kpg := c.Of("TMG"), c.Of("KPG")
	waiting, withdrawn := kpg.Open("Paimin", nil).ID, kpg.Open("Yatmi", nil).ID
	kpg.Assign(waiting)
	kpg.Assign(withdrawn)
	c.Cut("KPG")
	offers := []domain.HandoffID{kpg.Offer(waiting, "TMG", nil).ID, kpg.Offer(withdrawn, "TMG", nil).ID}
	virtual.Sleep(time.Minute)
	kpg.Act(offers[1], "withdraw", map[string]any{"reason": "rencana berubah"})
	c.Decide(tmg, "revoke", "KPG")
	virtual.Sleep(time.Minute)
	if canEdit(kpg, waiting) || canEdit(kpg, withdrawn) {
		t.Fatal("a case thaws although the node has no proof that its offer is void")
	}

	c.Heal("KPG")
	for _, id := range offers {
		kpg.WaitStage(id, "rejected")
	}
	if !canEdit(kpg, waiting) || !canEdit(kpg, withdrawn) {
		t.Error("a case is still frozen")
	}
	if left := kpg.Outbox("pending"); len(left) > 0 {
		t.Errorf("the outbox still has %+v", left)
	}
	_, err := kpg.TryOffer(waiting, "TMG", nil)
	wantConflict(t, "a new offer", err, "no member")

	virtual.Sleep(time.Minute)
	c.Cut("KPG") // nobody can tell it again
	kpg.Stop()
	kpg.Start()
	_, err = kpg.TryOffer(waiting, "TMG", nil)
	wantConflict(t, "a new offer after a restart", err, "no member")
}
