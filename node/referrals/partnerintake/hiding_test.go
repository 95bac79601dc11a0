package partnerintake_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partnerintake"
)

func TestAConsentOpensOnlyItsOwnReferral(t *testing.T) {
	w := newWorld(t)
	first, second := w.send(partnerintake.ReferralText{}), w.send(partnerintake.ReferralText{})
	hears := func(want ...bool) {
		t.Helper()
		for i, id := range []partnerintake.ID{first, second} {
			if r := must(w.Desk().Get(ctx, w.manager, id)); r.Hears != want[i] {
				t.Errorf("referral %d shows %+v", i+1, r)
			}
		}
	}
	c := must(w.Decide(ctx, worker, first, acceptAndTell)).Case
	must(w.Decide(ctx, worker, second, partnerintake.ReferralDecision{Accept: true, Known: c}))
	hears(true, false)
	must(w.cases.WithdrawConsent(ctx, worker, c, must(w.cases.Consents(ctx, worker, c))[0].ID))
	must(w.Consent(ctx, worker, second, partnerintake.ReferralConsent{Agrees: "person"}))
	hears(false, true)
	must(w.Consent(ctx, worker, first, partnerintake.ReferralConsent{Agrees: "person"}))
	hears(true, true)
}

func TestNeitherTheFrontDeskNorARelativeOpensNews(t *testing.T) {
	w := newWorld(t)
	id := w.send(partnerintake.ReferralText{})
	w.is(domain.Forbidden, errorOf(w.Decide(ctx, clerk, id, acceptAndTell)))
	w.is(domain.Forbidden, errorOf(w.Decide(ctx, clerk, id, partnerintake.ReferralDecision{Text: "penuh", Agrees: "person"})))
	w.is(domain.Invalid, errorOf(w.Decide(ctx, worker, id, partnerintake.ReferralDecision{Accept: true, Agrees: "family"})))
	must(w.Decide(ctx, clerk, id, partnerintake.ReferralDecision{Accept: true}))
	must(w.Decide(ctx, supervisor, w.send(partnerintake.ReferralText{}), acceptAndTell))
}

func TestAnErasureDoesNotShowInAWithdrawnReferral(t *testing.T) {
	const nik = "3372040101500001"
	w := newWorld(t)
	known := must(w.Decide(ctx, worker, w.send(partnerintake.ReferralText{NIK: nik}), partnerintake.ReferralDecision{Accept: true}))
	id := w.send(partnerintake.ReferralText{NIK: nik})
	w.is(nil, w.Desk().Withdraw(ctx, w.manager, id))
	look := func() string {
		return fmt.Sprint(must(w.Desk().Get(ctx, w.manager, id)), must(w.Desk().Day(ctx, w.manager, partnerintake.Query{})))
	}
	before := look()
	w.erase(known.Case)
	if after := look(); after != before || w.store.Count(table.PartnerReferrals) > 0 {
		t.Errorf("before: %s\nafter: %s", before, after)
	}
}

func TestAPartnerWithdrawsWithoutKnowingTheAnswer(t *testing.T) {
	w := newWorld(t)
	secret := w.send(partnerintake.ReferralText{Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}})
	w.is(nil, w.Desk().Withdraw(ctx, w.manager, secret))
	w.waitsFor("inbound answer")
	w.waitsFor("inbound reading", head)

	accepted := must(w.Decide(ctx, worker, w.send(partnerintake.ReferralText{}), partnerintake.ReferralDecision{Accept: true})).ID
	w.is(nil, w.Desk().Withdraw(ctx, w.manager, accepted))
	w.waitsFor("inbound reading", head, worker)
	if r := must(w.Get(ctx, worker, accepted)); !r.Recalled || r.Case == "" {
		t.Errorf("staff see %+v", r)
	}
	a, b := must(w.Desk().Get(ctx, w.manager, secret)), must(w.Desk().Get(ctx, w.manager, accepted))
	if b.ID = a.ID; fmt.Sprint(a) != fmt.Sprint(b) {
		t.Errorf("unanswered: %+v\naccepted: %+v", a, b)
	}
}

func TestNothingTellsWhereAPersonWent(t *testing.T) {
	w := newWorld(t)
	id := w.send(partnerintake.ReferralText{})
	c := must(w.Decide(ctx, worker, id, partnerintake.ReferralDecision{Accept: true, Agrees: "person", Text: "ke Magelang"})).Case
	must(w.Write(ctx, worker, id, partnerintake.NewPartnerMessage{Text: "besok ke Magelang"}))
	w.is(nil, w.store.Update(ctx, func(tx domain.Tx) error { // this world has no second balai
		gone := must(domain.CaseOf(tx, c))
		gone.State, gone.To = domain.HandedOver, "MGL"
		return tx.Put(table.Cases, string(c), string(c), gone)
	}))
	seen := string(must(json.Marshal(must(w.Desk().Get(ctx, w.manager, id)))))
	if !strings.Contains(seen, "referred") || strings.Contains(seen, "MGL") || strings.Contains(seen, "Magelang") {
		t.Errorf("the partner sees %s", seen)
	}
	must(w.cases.WithdrawConsent(ctx, worker, c, must(w.cases.Consents(ctx, worker, c))[0].ID))
	if r := must(w.Desk().Get(ctx, w.manager, id)); r.State != partnerintake.Received {
		t.Errorf("after the other balai told of a withdrawal, the partner sees %+v", r)
	}
}

func TestAMessageThatStaffDidNotSeeStaysUnread(t *testing.T) {
	w := newWorld(t)
	id := w.send(partnerintake.ReferralText{})
	w.is(nil, w.Desk().Write(ctx, w.manager, id, "ia jatuh lagi", care.SafetyReport{}))
	must(w.Write(ctx, worker, id, partnerintake.NewPartnerMessage{Text: "sebentar"}))
	r := must(w.Decide(ctx, worker, id, partnerintake.ReferralDecision{Text: "penuh", Agrees: "person"}))
	w.is(domain.Conflict, errorOf(w.Settle(ctx, worker, id, partnerintake.ReferralReading{})))
	w.waitsFor("inbound reading", supervisor)
	must(w.Settle(ctx, worker, id, partnerintake.ReferralReading{Seen: r.Arrivals}))
	w.waitsFor("inbound reading")
}

func TestNoNewsUntilDoublesCanBeFound(t *testing.T) {
	w := newWorldWithoutIndex(t)
	id := must(w.Decide(ctx, worker, w.send(partnerintake.ReferralText{}), acceptAndTell)).ID
	for _, want := range []partnerintake.State{partnerintake.Received, partnerintake.Accepted} {
		if got := must(w.Desk().Get(ctx, w.manager, id)).State; got != want {
			t.Errorf("the partner sees %s, want %s", got, want)
		}
		w.is(nil, w.cases.Rebuild(ctx, nil))
	}
}

func (w *world) erase(id domain.CaseID) {
	w.is(nil, w.shred(ctx, append(must(feature.TableHooksOf(w).Erase(ctx, w.store, []domain.CaseID{id}, nil)), string(id))...))
}

func TestASecretCaseAndItsLetterAreLikeUnknownOnes(t *testing.T) {
	w, signer := newWorld(t), head
	signer.StepUp = true
	granted := signer
	granted.Grants = domain.ConfidentialityGroups
	secret := must(
		w.Decide(ctx, worker, w.send(partnerintake.ReferralText{}),
			partnerintake.ReferralDecision{Accept: true, Confidentiality: domain.ConfidentialityGroups[:1]}),
	)
	c := must(w.Get(ctx, granted, secret.ID)).Case
	in := referral.NewPartnerReferral{Partner: "M00001", Reason: "a", Wanted: "b", Basis: domain.ByPublicTask, BasisWhy: "c"}
	letter, waiting := must(w.partners.Refer(ctx, granted, c, in)).ID, w.send(partnerintake.ReferralText{})
	answers := func(c domain.CaseID, letter domain.HandoffID) string {
		all := []error{
			errorOf(w.partners.Refer(ctx, signer, c, in)),
			errorOf(w.partners.Outside(ctx, signer, letter)),
			errorOf(w.partners.Recall(ctx, supervisor, letter, "salah")),
			errorOf(w.Decide(ctx, supervisor, waiting, partnerintake.ReferralDecision{Accept: true, Known: c})),
		}
		for _, err := range all {
			w.is(domain.NotFound, err)
		}
		return fmt.Sprint(all)
	}
	const unknown = "ffffffffffffffffffffffffffffffff"
	if got, want := answers(c, letter), answers(unknown, unknown); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
