package handoff_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/tests/nodetest/wait"
)

func TestRetentionShowsAConfidentialOfferToNobodyNew(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 73, "MGL", "SRK")
		mgl, srk, ctx := w.balai["MGL"], w.balai["SRK"], t.Context()
		id := mgl.open("SRK")
		mgl.makeSecret(id)
		secret, plain := mgl.offer(letter("SRK", id)), mgl.offer(letter("SRK", mgl.open("SRK")))
		for _, h := range []domain.HandoffID{secret, plain} {
			srk.sees(h, "offered")
			srk.act(h, "decline", referral.StepInput{Reason: "penuh"})
			srk.sees(h, "declined")
		}
		w.settled()
		w.pass(100 * 24 * time.Hour)
		srk.sees(mgl.offer(letter("SRK", mgl.open("SRK"))), "offered") // retention goes by the ledger's time
		srk.wantError(feature.TableHooksOf(srk.service).Sweep(ctx), nil)
		if srk.get(secret).Summary != nil {
			t.Fatal("the summary is still there")
		}
		by := withoutGrants(domain.Supervisor)
		check := func() {
			srk.wantError(errorOf(srk.service.Get(ctx, by, secret)), domain.NotFound)
			page, err := srk.service.List(ctx, by, referral.HandoffQuery{State: "declined"})
			if err != nil || len(page.Items) != 1 || page.Items[0].ID != plain {
				t.Errorf("the list has %+v (error: %v), want only the offer that is not confidential", page.Items, err)
			}
		}
		check()
		srk.write(func(tx domain.Tx) error { // as an earlier release left it
			rec, err := record.HandoffsTable.Row(tx, domain.NodeOwner, secret)
			srk.wantError(err, nil)
			rec.Forgotten = ""
			return tx.Put(table.Handoffs, domain.NodeOwner, string(secret), rec)
		})
		check()
	})
}
