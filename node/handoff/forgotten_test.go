package handoff_test

import (
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/handoff"
	"serasi/node/nodetest/wait"
	"serasi/node/room"
)

func TestRetentionShowsAConfidentialOfferToNobodyNew(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := found(t, 73, "MGL", "SRK")
		mgl, srk, ctx := w.balai["MGL"], w.balai["SRK"], t.Context()
		id := mgl.open("SRK")
		mgl.makeSecret(id)
		secret, plain := mgl.offer(letter("SRK", id)), mgl.offer(letter("SRK", mgl.open("SRK")))
		for _, h := range []casework.HandoffID{secret, plain} {
			srk.sees(h, "offered")
			srk.act(h, "decline", referral.Said{Reason: "penuh"})
			srk.sees(h, "declined")
		}
		w.settled()
		w.pass(100 * 24 * time.Hour)
		srk.sees(mgl.offer(letter("SRK", mgl.open("SRK"))), "offered") // retention goes by the ledger's time
		srk.wantError(room.KeepersOf(srk.desk).Sweep(ctx), nil)
		if srk.get(secret).Summary != nil {
			t.Fatal("the summary is still there")
		}
		by := withoutGrants(casework.Supervisor)
		check := func() {
			srk.wantError(errorOf(srk.desk.Get(ctx, by, secret)), casework.NotFound)
			page, err := srk.desk.List(ctx, by, referral.HandoffQuery{State: "declined"})
			if err != nil || len(page.Items) != 1 || page.Items[0].ID != plain {
				t.Errorf("listed: %+v, %v", page.Items, err)
			}
		}
		check()
		srk.write(func(tx casework.Tx) error { // as an earlier release left it
			rec, err := stored.Row[handoff.Record](tx, table.Handoffs, casework.NodeOwner, secret)
			srk.wantError(err, nil)
			rec.Forgotten = ""
			return tx.Put(table.Handoffs, casework.NodeOwner, string(secret), rec)
		})
		check()
	})
}
