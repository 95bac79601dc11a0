package handoff_test

import (
	"crypto/ed25519"
	"errors"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// A person who was received is sent back in one step; the two handoffs name
// each other.
func TestReturnInOneStep(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 61, "MGL", "SRK")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		there := referral.NewOnward{Reason: "dikembalikan", Text: "needs a hospital first", Basis: domain.ByPublicTask, BasisWhy: "letter 7"}
		id := mgl.open("SRK")
		first := letter("SRK", id)
		first.Bidang = referral.Protection
		h := mgl.offer(first)
		srk.sees(h, "offered")
		if _, err := srk.service.SendOn(t.Context(), head, h, there); !errors.Is(err, domain.Conflict) {
			t.Errorf("sent back before it was received: %v", err)
		}
		srk.act(h, "accept", referral.StepInput{})
		srk.sees(h, "accepted")
		srk.act(h, "receive", referral.StepInput{})
		got := srk.sees(h, "received")
		if _, err := srk.service.SendOn(t.Context(), head, h, referral.NewOnward{Reason: "because"}); len(domain.FieldErrors(err)) != 2 {
			t.Errorf("no reason, no words: %v", err)
		}
		back, err := srk.service.SendOn(t.Context(), head, h, there)
		if err != nil {
			t.Fatal(err)
		}
		if back.To != "MGL" || back.Follows != h || back.Case != got.Case || srk.get(h).Next != back.ID || back.Summary.Bidang != first.Bidang {
			t.Errorf("the return transfer has unexpected terms: %+v", back)
		}
		if _, err := srk.service.SendOn(t.Context(), head, h, there); !errors.Is(err, domain.Conflict) {
			t.Errorf("sent back twice: %v", err)
		}
		mgl.sees(back.ID, "offered")
		mgl.act(back.ID, "accept", referral.StepInput{})
		mgl.sees(back.ID, "accepted")
		mgl.act(back.ID, "receive", referral.StepInput{})
		mgl.sees(back.ID, "received")
		w.settled()
		if c := mgl.theCase(id); c.State != domain.Open {
			t.Errorf("the case is %s where it came from", c.State)
		}
	})
}

func TestAssignHandoffs(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 62, "MGL", "SRK")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		h := mgl.offer(letter("SRK", mgl.open("SRK")))
		other := mgl.offer(letter("SRK", mgl.open("SRK")))
		srk.sees(h, "offered")
		srk.sees(other, "offered")
		user := domain.UserID("00112233445566778899aabbccddeeff")
		if err := srk.service.Assign(t.Context(), head, []domain.HandoffID{h}, user); err != nil {
			t.Fatal(err)
		}
		for name, q := range map[string]struct {
			query referral.HandoffQuery
			want  int
		}{
			"mine":       {referral.HandoffQuery{Staff: user}, 1},
			"our turn":   {referral.HandoffQuery{State: referral.Ours}, 2},
			"their turn": {referral.HandoffQuery{State: referral.Theirs}, 0},
			"from MGL":   {referral.HandoffQuery{Other: "MGL"}, 2},
			"from GWA":   {referral.HandoffQuery{Other: "GWA"}, 0},
			"late":       {referral.HandoffQuery{Late: true}, 0},
			"tomorrow":   {referral.HandoffQuery{Within: 1}, 0},
			"this month": {referral.HandoffQuery{Within: 30}, 2},
		} {
			if p, err := srk.service.List(t.Context(), head, q.query); err != nil || len(p.Items) != q.want {
				t.Errorf("the list %s has %d handoffs, want %d (error: %v)", name, len(p.Items), q.want, err)
			}
		}
		if err := srk.service.Assign(t.Context(), nobody, []domain.HandoffID{h}, user); !errors.Is(err, domain.Forbidden) {
			t.Errorf("without a role: %v", err)
		}
		if err := srk.service.Assign(t.Context(), head, nil, "x"); len(domain.FieldErrors(err)) != 2 {
			t.Errorf("nothing to nobody: %v", err)
		}
		if _, err := mgl.service.LayAside(t.Context(), head, h); !errors.Is(err, domain.Conflict) {
			t.Errorf("laid aside though the other side is there: %v", err)
		}
	})
}

// TestOfferToMergedBalai names a balai by the code it had before it became part
// of another.
func TestOfferToMergedBalai(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 63, "MGL", "SRK", "BTR")
		mgl := w.balai["MGL"]
		alone, shared := mgl.open("BTR"), mgl.open("BTR", "SRK")
		w.merge("BTR", "SRK")
		toMerged := letter("BTR", alone)
		if _, err := mgl.service.Offer(t.Context(), head, toMerged); len(domain.FieldErrors(err)) != 1 || !strings.Contains(err.Error(), "SRK") {
			t.Errorf("the person never agreed to the successor: %v", err)
		}
		p, err := mgl.service.Prepare(t.Context(), head, referral.NewDraft{Offer: new(letter("BTR", shared))})
		if err != nil || p.To != "SRK" {
			t.Errorf("prepared for %s: %v", p.To, err)
		}
		w.balai["SRK"].sees(mgl.offer(letter("BTR", shared)), "offered")
		if _, err := w.balai["SRK"].service.Offer(t.Context(), head, letter("BTR", w.balai["SRK"].open("BTR"))); !errors.Is(err, domain.Invalid) {
			t.Errorf("offered to itself under an old code: %v", err)
		}
	})
}

// merge makes one balai part of another by the officers' word.
func (w *world) merge(code, into domain.BalaiCode) {
	w.t.Helper()
	body := &ledger.SucceedBody{Successor: ledger.NodeID(into)}
	officer := seedKey("officer")
	a := ledger.Approval{Officer: ledger.KeyIDOf(officer.Public().(ed25519.PublicKey))}
	w.view(func(v ledger.View) {
		m := v.MotionFor(ledger.Succeed, ledger.MemberSubject(ledger.NodeID(code)), ledger.ContentOf(body))
		copy(a.Sig[:], ed25519.Sign(officer, m.Bytes()))
	})
	body.Approvals = []ledger.Approval{a}
	w.command(into, ledger.Command{Act: ledger.Succeed, Subject: ledger.MemberSubject(ledger.NodeID(code)), Body: body})
}
