package integration_test

import (
	"net/http"
	"testing"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestABalaiHidesAnOfferWhenTheCaseBecomesConfidential(t *testing.T) {
	virtual.Test(t, testABalaiHidesAnOfferWhenTheCaseBecomesConfidential)
}

func testABalaiHidesAnOfferWhenTheCaseBecomesConfidential(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
	id := srk.Open("Paimin", nil).ID
	declined := srk.Offer(id, "MGL", nil).ID
	mgl.WaitStage(declined, "offered")
	mgl.Act(declined, "decline", map[string]any{"reason": "penuh"})
	srk.WaitStage(declined, "declined")
	cancelled := srk.Offer(id, "GWA", nil).ID
	gwa.WaitStage(cancelled, "offered")
	gwa.Act(cancelled, "accept", nil)
	gwa.WaitPacket(cancelled)
	srk.WaitStage(cancelled, "accepted")
	srk.Act(cancelled, "cancel", map[string]any{"reason": "gagal berangkat"})
	gwa.WaitStage(cancelled, "cancelling")
	gwa.Act(cancelled, "confirm-cancel", nil)
	srk.WaitStage(cancelled, "cancelled")
	gwa.WaitStage(cancelled, "cancelled")
	showsSummary := func(b *nodetest.Balai, h domain.HandoffID) bool {
		got, err := b.As("head").GetHandoff(t.Context(), string(h))
		if client.IsStatus(err, http.StatusNotFound) || client.IsStatus(err, http.StatusForbidden) {
			return false
		}
		must(t, err)
		return got.Summary != nil && got.Summary.Initials != ""
	}
	if !showsSummary(mgl, declined) || !showsSummary(gwa, cancelled) {
		t.Fatal("an ordinary offer is hidden")
	}

	gwa.Stop()
	over, err := srk.Case(id)
	must(t, err)
	srk.Edit(over.Case, domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}})
	c.WaitFor("MGL to hide the offer", func() bool { return !showsSummary(mgl, declined) })
	gwa.Start()
	c.WaitFor("GWA, which was off, to hide the offer", func() bool { return !showsSummary(gwa, cancelled) })

	for _, b := range []*nodetest.Balai{mgl, gwa} {
		var heard client.WishList
		c.WaitFor(b.Code+" to hear the request", func() bool { // a balai that had the file hides it on an earlier message
			heard = okOf[client.WishList](t)(b.As("dpo").ListWishes(t.Context(), client.ListWishesQuery{}))
			return len(heard.Items) > 0
		})
		if len(heard.Items) != 1 || heard.Items[0].Kind != "hide" {
			t.Errorf("%s should have heard one request, to hide: %+v", b.Code, heard.Items)
		}
	}
	if own := okOf[client.WishList](t)(srk.As("dpo").ListWishes(t.Context(), client.ListWishesQuery{})); len(own.Items) > 0 {
		t.Errorf("somebody without the grant learns that the case is confidential: %+v", own.Items)
	}
	let(srk, domain.SecretHIV) // Check reads the case
	c.Check()
}
