package district_test

import (
	"fmt"
	"testing"

	"serasi/node/casework"
	"serasi/node/district"
)

func (w *world) program() (a district.Agent) {
	w.is(nil, w.store.View(func(tx casework.Tx) (err error) {
		a, err = w.Desk().Program(tx, "M00001", "token", "uji")
		return err
	}))
	return a
}

func (w *world) handIn(in district.ReferralText) (district.ID, error) {
	in.Need = "kursi roda"
	r, _, err := w.Desk().HandIn(ctx, w.program(), district.Delivery{ReferralText: in})
	return r.ID, err
}

func TestFreeRoomDoesNotTellThatASecretReferralWasAnswered(t *testing.T) {
	w := newWorld(t)
	secret := must(w.handIn(district.ReferralText{Number: "rahasia", Secrecy: []casework.Secrecy{casework.SecretHIV}}))
	for n := range 199 {
		must(w.handIn(district.ReferralText{Number: fmt.Sprint(n)}))
	}
	granted := worker
	granted.Grants = []casework.Secrecy{casework.SecretHIV}
	must(w.Decide(ctx, granted, secret, district.ReferralDecision{Text: "penuh"}))
	w.is(nil, w.Sweep(ctx))
	w.is(casework.TooMany, errorOf(w.handIn(district.ReferralText{Number: "baru"})))
	w.now = w.now.AddDate(0, 0, 8)
	w.is(nil, w.Sweep(ctx))
	must(w.handIn(district.ReferralText{Number: "baru"}))
	w.is(casework.TooMany, errorOf(w.handIn(district.ReferralText{Number: "lagi"})))
}

func TestAnOldNumberDoesNotTellThatItsCaseIsOpen(t *testing.T) {
	w := newWorld(t)
	for number, accept := range map[string]bool{"stays": true, "goes": false} {
		must(w.Decide(ctx, worker, must(w.handIn(district.ReferralText{Number: number})), district.ReferralDecision{Accept: accept, Text: "jawaban", Agrees: map[bool]string{false: "person"}[accept]}))
	}
	w.now = w.now.AddDate(6, 0, 0)
	w.is(nil, w.Sweep(ctx))
	w.is(nil, w.Sweep(ctx))
	if left := must(w.List(ctx, head, district.Query{})).Items; len(left) != 1 {
		t.Fatalf("%d cards are left", len(left))
	}
	for _, number := range []string{"stays", "goes"} {
		w.is(casework.Conflict, errorOf(w.handIn(district.ReferralText{Number: number})))
		w.is(casework.NotFound, errorOf(w.Desk().Get(ctx, w.program(), w.program().IDOf(number))))
	}
}
