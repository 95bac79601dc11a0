package partnerintake_test

import (
	"fmt"
	"testing"

	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
)

func (w *world) program() (a partnerintake.Agent) {
	w.is(nil, w.store.View(func(tx domain.Tx) (err error) {
		a, err = w.Desk().Program(tx, "M00001", "token", "uji")
		return err
	}))
	return a
}

func (w *world) handIn(in partnerintake.ReferralText) (partnerintake.ID, error) {
	in.Need = "kursi roda"
	r, _, err := w.Desk().HandIn(ctx, w.program(), partnerintake.Delivery{ReferralText: in})
	return r.ID, err
}

func TestFreeRoomDoesNotTellThatASecretReferralWasAnswered(t *testing.T) {
	w := newWorld(t)
	secret := must(w.handIn(partnerintake.ReferralText{Number: "rahasia", Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}}))
	for n := range 199 {
		must(w.handIn(partnerintake.ReferralText{Number: fmt.Sprint(n)}))
	}
	granted := worker
	granted.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	must(w.Decide(ctx, granted, secret, partnerintake.ReferralDecision{Text: "penuh"}))
	w.is(nil, w.Sweep(ctx))
	w.is(domain.TooMany, errorOf(w.handIn(partnerintake.ReferralText{Number: "baru"})))
	w.now = w.now.AddDate(0, 0, 8)
	w.is(nil, w.Sweep(ctx))
	must(w.handIn(partnerintake.ReferralText{Number: "baru"}))
	w.is(domain.TooMany, errorOf(w.handIn(partnerintake.ReferralText{Number: "lagi"})))
}

func TestAnOldNumberDoesNotTellThatItsCaseIsOpen(t *testing.T) {
	w := newWorld(t)
	for number, accept := range map[string]bool{"stays": true, "goes": false} {
		must(w.Decide(ctx, worker, must(w.handIn(partnerintake.ReferralText{Number: number})), partnerintake.ReferralDecision{Accept: accept, Text: "jawaban", Agrees: map[bool]string{false: "person"}[accept]}))
	}
	w.now = w.now.AddDate(6, 0, 0)
	w.is(nil, w.Sweep(ctx))
	w.is(nil, w.Sweep(ctx))
	if left := must(w.List(ctx, head, partnerintake.Query{})).Items; len(left) != 1 {
		t.Fatalf("%d cards are left", len(left))
	}
	for _, number := range []string{"stays", "goes"} {
		w.is(domain.Conflict, errorOf(w.handIn(partnerintake.ReferralText{Number: number})))
		w.is(domain.NotFound, errorOf(w.Desk().Get(ctx, w.program(), w.program().IDOf(number))))
	}
}
