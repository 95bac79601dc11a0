package partnerintake_test

import (
	"fmt"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
)

var acceptAndTell = partnerintake.ReferralDecision{Accept: true, Agrees: "person"}

func (w *world) sendHome(id domain.CaseID) {
	must(w.cases.Care().Discharge(ctx, worker, id, must(w.cases.Get(ctx, worker, id)).Case.Version, care.Discharge{
		Reason: "reunifikasi", Outcome: "tercapai", Destination: "rumah", After: "Puskesos",
	}))
}

func TestOneClickTakesAllStepsOfOnePerson(t *testing.T) {
	w := newWorld(t)
	desk, text := w.Desk(), partnerintake.ReferralText{Need: "kursi"}
	steps := func(id partnerintake.ID, state partnerintake.State, want int) {
		t.Helper()
		if r := must(desk.Get(ctx, w.manager, id)); r.State != state || len(r.Steps) != want {
			t.Errorf("%s after %d steps, want %s after %d", r.State, len(r.Steps), state, want)
		}
	}
	id := must(desk.DraftAndPassOn(ctx, w.agent(partnerintake.Facilitator), "", 0, text))
	steps(id, partnerintake.Checking, 1)
	w.is(domain.Invalid, desk.PassOn(ctx, w.manager, id, 1, "")) // no number, so no step is kept
	section := w.agent(partnerintake.SectionHead)
	w.is(nil, desk.PassOn(ctx, section, id, 1, ""))
	steps(id, partnerintake.Signing, 3)
	w.is(domain.Forbidden, desk.PassOn(ctx, section, id, 3, "1"))

	w.is(domain.Invalid, errorOf(desk.DraftAndPassOn(ctx, w.manager, "", 0, text)))
	text.Number = "2"
	steps(must(desk.DraftAndPassOn(ctx, w.manager, "", 0, text)), partnerintake.Sent, 4)
	w.waitsFor("inbound answer", supervisor)
}

func TestTheChainOfAPartner(t *testing.T) {
	w := newWorld(t)
	desk, volunteer := w.Desk(), w.agent(partnerintake.Facilitator)
	back, section := w.agent(partnerintake.BackOffice), w.agent(partnerintake.SectionHead)
	id := must(desk.Draft(ctx, volunteer, "", 0, partnerintake.ReferralText{Need: "kursi"}, true))
	w.is(domain.Forbidden, desk.Advance(ctx, volunteer, id, 1, ""))
	w.is(domain.Conflict, errorOf(desk.Draft(ctx, volunteer, id, 0, partnerintake.ReferralText{Need: "lain"}, false)))
	w.is(nil, desk.Return(ctx, back, id, 1, "kursi apa?"))
	must(desk.Draft(ctx, volunteer, id, 0, partnerintake.ReferralText{Need: "kursi roda"}, true))
	w.is(domain.Conflict, desk.Advance(ctx, back, id, 1, "")) // not the text that they saw
	w.is(nil, desk.Advance(ctx, back, id, 3, ""))
	w.is(domain.Forbidden, desk.Advance(ctx, back, id, 4, ""))
	w.is(nil, desk.Advance(ctx, section, id, 4, ""))
	w.is(domain.Forbidden, desk.Advance(ctx, section, id, 5, "1"))
	w.is(domain.Invalid, desk.Advance(ctx, w.manager, id, 5, ""))
	w.is(domain.NotFound, errorOf(w.Get(ctx, head, id)))
	w.waitsFor("inbound answer")

	w.is(nil, desk.Advance(ctx, w.manager, id, 5, "1"))
	w.waitsFor("inbound answer", supervisor)
	question := partnerintake.NewPartnerMessage{Text: "ada keluarga?", Due: "2030-01-01"}
	must(w.Write(ctx, worker, id, question))
	w.waitsFor("inbound answer")
	w.is(nil, desk.Write(ctx, volunteer, id, "ada", care.SafetyReport{}))
	w.waitsFor("inbound answer", supervisor)
	question.Seen = 1
	must(w.Write(ctx, worker, id, question))
	w.now = w.now.AddDate(1, 0, 0)
	w.is(nil, w.Sweep(ctx))
	w.waitsFor("inbound answer", supervisor, head)
	w.is(domain.Forbidden, desk.Withdraw(ctx, volunteer, id))
	w.is(nil, desk.Withdraw(ctx, w.manager, id))
	w.is(domain.Conflict, errorOf(w.Decide(ctx, worker, id, acceptAndTell)))
	w.waitsFor("inbound reading", supervisor)
}

func TestFromReferralToAftercare(t *testing.T) {
	w := newWorld(t)
	id := w.send(partnerintake.ReferralText{Urgency: domain.Within24h})
	w.waitsFor("inbound answer", supervisor, head)
	c := must(w.Decide(ctx, worker, id, acceptAndTell)).Case
	found := must(w.cases.List(ctx, worker, domain.Query{Text: "421 / pks / iii"})).Items
	if len(found) != 1 || found[0].ID != c || must(w.cases.Get(ctx, worker, c)).SenderNumbers[0] != "421/PKS/III" {
		t.Errorf("the partner's number finds %+v", found)
	}
	if r := must(w.Get(ctx, clerk, id)); r.Name+r.Need != "" || r.Number == "" {
		t.Errorf("whoever may not read the case sees %+v", r)
	}
	w.is(domain.Forbidden, errorOf(w.Write(ctx, clerk, id, partnerintake.NewPartnerMessage{Text: "halo"})))
	visit := care.Visit{Day: "2026-06-01", Condition: "sehat"}
	w.is(domain.Conflict, w.Desk().Visit(ctx, w.manager, id, visit))
	w.sendHome(c)
	w.now = w.now.AddDate(0, 3, 0)
	if todo := must(w.Desk().Day(ctx, w.manager, partnerintake.Query{})).Todo; len(todo) != 1 || todo[0].Progress.Left == "" {
		t.Errorf("the partner is asked for %+v", todo)
	}
	w.is(nil, w.Desk().Visit(ctx, w.manager, id, visit))
	if v := must(w.cases.Care().Visits.List(ctx, worker, c))[0].Data; v.Month != 3 || !strings.Contains(v.Condition, "Jebres") {
		t.Errorf("the case has the visit %+v", v)
	}
	w.waitsFor("inbound reading", worker)
	must(w.Settle(ctx, worker, id, partnerintake.ReferralReading{Seen: 1}))
	w.waitsFor("inbound reading")

	w.cfg.Store = domaintest.NoScans(w.store, table.PartnerReferralCards)
	w.StaffService = must(partnerintake.Open(w.cfg))
	for _, kept := range []bool{true, false} {
		if w.is(nil, w.Sweep(ctx)); w.store.Holds(table.PartnerReferrals, "Wagiman") != kept {
			t.Errorf("on %s the file is kept: %t", w.now, !kept)
		}
		w.now = w.now.AddDate(1, 0, 0)
	}
}

// A confidential return ends all news, just as a withdrawn consent does.
func TestAPartnerDoesNotVisitSomebodyWhoIsBack(t *testing.T) {
	for _, groups := range [][]domain.ConfidentialityGroup{nil, {domain.SecretHIV}} {
		w := newWorld(t)
		id := w.send(partnerintake.ReferralText{})
		c := must(w.Decide(ctx, worker, id, acceptAndTell)).Case
		w.sendHome(c)
		w.now = w.now.AddDate(0, 2, 0)
		again := domain.Intake{Again: c, Confidentiality: groups, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask}
		_, _, _, err := w.cases.Open(ctx, worker, again)
		w.is(nil, err)
		r := must(w.Desk().Get(ctx, w.manager, id))
		if hasNews := r.Progress.Left != ""; r.NextVisit() != "" || hasNews != (groups == nil) {
			t.Errorf("after a return in the groups %v, the partner reads %+v", groups, r.Progress)
		}
	}
}

func TestSilenceLooksTheSameWhateverItsCause(t *testing.T) {
	type story struct {
		decision partnerintake.ReferralDecision
		then     func(*world, domain.CaseID)
	}
	hiding := []domain.ConfidentialityGroup{domain.SecretTPPO}
	var first string
	for name, s := range map[string]story{
		"no consent":          {decision: partnerintake.ReferralDecision{Accept: true, Text: "datang"}},
		"declined":            {decision: partnerintake.ReferralDecision{Text: "penuh"}},
		"declined and secret": {decision: partnerintake.ReferralDecision{Text: "penuh", Agrees: "person", Confidentiality: hiding}},
		"secret":              {decision: partnerintake.ReferralDecision{Accept: true, Agrees: "person", Confidentiality: hiding}},
		"secret later": {acceptAndTell, func(w *world, c domain.CaseID) {
			must(w.cases.Edit(ctx, worker, c, 1, domain.Patch{Confidentiality: &hiding}))
		}},
		"withdrawn": {acceptAndTell, func(w *world, c domain.CaseID) {
			w.sendHome(c)
			must(w.cases.WithdrawConsent(ctx, worker, c, must(w.cases.Consents(ctx, worker, c))[0].ID))
		}},
		"erased": {acceptAndTell, func(w *world, c domain.CaseID) {
			w.erase(c)
			if w.store.Count(table.PartnerReferrals) > 0 || w.store.Holds(table.PartnerReferralCards, string(c)) {
				t.Error("the referral outlives the erasure")
			}
		}},
	} {
		w := newWorld(t)
		a, id, desk := w.agent(partnerintake.BackOffice), w.send(partnerintake.ReferralText{}), w.Desk()
		if r := must(w.Decide(ctx, worker, id, s.decision)); s.then != nil {
			s.then(w, r.Case)
		}
		seen := fmt.Sprint(must(desk.Get(ctx, a, id)), must(desk.Day(ctx, a, partnerintake.Query{})),
			desk.Write(ctx, a, id, "halo", care.SafetyReport{}), desk.Visit(ctx, a, id, care.Visit{}), desk.Withdraw(ctx, w.manager, id),
			must(desk.Get(ctx, a, id)), must(desk.Day(ctx, a, partnerintake.Query{})), desk.Withdraw(ctx, w.manager, id))
		if first == "" {
			first = seen
		}
		if seen != first || strings.Contains(seen, "Wagiman") {
			t.Errorf("%s:\n%s\n%s", name, seen, first)
		}
		if n := must(w.List(ctx, supervisor, partnerintake.Query{})).Counts["all"]; strings.Contains(name, "secret") && n > 0 {
			t.Errorf("%s: staff without a grant count it", name)
		}
	}
}

func TestASecretReferralReachesTheHead(t *testing.T) {
	w := newWorld(t)
	id := w.send(partnerintake.ReferralText{Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}})
	w.is(domain.NotFound, errorOf(w.Desk().Get(ctx, w.agent(partnerintake.FrontOffice), id)))
	w.is(domain.NotFound, errorOf(w.Get(ctx, supervisor, id)))
	w.waitsFor("inbound answer", head)
	if r := must(w.Desk().Get(ctx, w.manager, id)); !r.Veiled { // a supervisor without a grant can make such an account
		t.Errorf("the public port still shows %+v", r)
	}
}

func TestSomebodyHearsOfEveryRefusal(t *testing.T) {
	w := newWorld(t)
	must(w.Decide(ctx, worker, w.send(partnerintake.ReferralText{}), partnerintake.ReferralDecision{Text: "penuh", Agrees: "guardian"}))
	w.waitsFor("inbound refusal")
	silent := must(w.Decide(ctx, worker, w.send(partnerintake.ReferralText{}), partnerintake.ReferralDecision{Text: "penuh"}))
	w.waitsFor("inbound refusal", supervisor)
	must(w.Settle(ctx, worker, silent.ID, partnerintake.ReferralReading{}))
	w.waitsFor("inbound refusal")
	if todo := must(w.Desk().Day(ctx, w.manager, partnerintake.Query{})).Todo; len(todo) != 1 || todo[0].ID == silent.ID {
		t.Errorf("the partner is shown %+v", todo)
	}
}

func TestAPartnersWordsOfDangerAreReadThatDay(t *testing.T) {
	w := newWorld(t)
	id := w.send(partnerintake.ReferralText{})
	must(w.Decide(ctx, worker, id, acceptAndTell))
	w.is(nil, w.Desk().Write(ctx, w.manager, id, "Tidak ada riwayat bunuh diri", care.SafetyReport{}))
	w.waitsFor("inbound reading", worker)
	w.is(nil, w.Desk().Write(ctx, w.manager, id, "Semalam ia bilang ingin mati", care.SafetyReport{}))
	w.waitsFor("inbound reading", worker, supervisor, head)
}

func TestASenderOnPaperIsOwedNews(t *testing.T) {
	w := newWorld(t)
	in := partnerintake.PaperReferral{Partner: "M00001", ReferralText: partnerintake.ReferralText{Number: "9/2026", Need: "tongkat"}}
	id := must(w.Enter(ctx, clerk, in)).ID
	w.is(domain.NotFound, errorOf(w.Desk().Get(ctx, w.manager, id)))
	known := acceptAndTell
	known.Known = must(w.Decide(ctx, worker, w.send(partnerintake.ReferralText{}), acceptAndTell)).Case
	if r := must(w.Decide(ctx, worker, id, known)); r.Case != known.Known || w.store.Count(table.Consents) != 1 {
		t.Errorf("a second referral of one person: %+v", r)
	}
	w.waitsFor("inbound news", worker)
	must(w.Settle(ctx, worker, id, partnerintake.ReferralReading{}))
	w.waitsFor("inbound news")
	w.sendHome(known.Known)
	w.waitsFor("inbound news", worker)
}

func TestLettersToAPartnerNeedConsent(t *testing.T) {
	w, signer := newWorld(t), head
	signer.StepUp = true
	c := must(w.Decide(ctx, worker, w.send(partnerintake.ReferralText{}), acceptAndTell)).Case
	in := referral.NewPartnerReferral{Partner: "M00001", Reason: "a", Wanted: "b", Basis: domain.ByPublicTask, BasisWhy: "c"}
	id := must(w.partners.Refer(ctx, signer, c, in)).ID
	w.is(domain.NotFound, errorOf(w.Desk().Letter(ctx, w.manager, id)))
	must(w.cases.AddConsent(ctx, worker, c, domain.Consent{
		Scope: domain.ForSharing, Recipient: "M00001", Purpose: "rujukan", How: "spoken", GivenBy: "person",
	}))
	must(w.Desk().Letter(ctx, w.manager, id))
	must(w.cases.Edit(ctx, worker, c, 1, domain.Patch{PPKS: &[]string{"16"}}))
	w.is(domain.NotFound, errorOf(w.Desk().Letter(ctx, w.manager, id)))
}

func TestAccountsOfStaffAndPartnersAreApart(t *testing.T) {
	w := newWorld(t)
	inside, outside, account := w.accounts.Sessions(), w.Desk().Sessions(), w.account(partnerintake.Manager)
	w.is(domain.Forbidden, errorOf(inside.BehindLink(ctx, account.Link.Code, "")))
	cookie := w.claim(account)
	_, _, err := inside.Session(ctx, cookie)
	w.is(domain.Unknown, err)
	w.is(domain.Unknown, errorOf(w.accounts.SignIn(ctx, access.Credentials{Login: account.Login, Password: password})))

	admin := access.SignIn{Login: "admin", Password: password}
	for range 5 {
		_, _, err = outside.SignIn(ctx, admin)
		w.is(domain.Unknown, err)
	}
	_, _, err = outside.SignIn(ctx, admin)
	w.is(domain.TooMany, err)
	staffCookie, _, err := inside.SignIn(ctx, admin) // tries at the public port do not slow the staff
	w.is(nil, err)
	w.is(domain.Unknown, errorOf(w.Desk().Agent(ctx, staffCookie)))

	must(w.Desk().Agent(ctx, cookie))
	must(w.ChangeAccount(ctx, head, account.ID, partnerintake.PartnerAccountChange{Disabled: true}))
	w.is(domain.Unknown, errorOf(w.Desk().Agent(ctx, cookie)))
	cookie = w.claim(w.account(partnerintake.Clerk))
	must(w.partners.Change(ctx, head, "M00001", 2, partner.Details{Name: "Bubar", Kind: "puskesos", Ended: true}))
	w.is(domain.Unknown, errorOf(w.Desk().Agent(ctx, cookie)))
}

func TestAnAccountCannotFillTheDisk(t *testing.T) {
	w := newWorld(t)
	var err error
	for range 201 {
		_, err = w.Desk().Draft(ctx, w.manager, "", 0, partnerintake.ReferralText{Need: "x"}, false)
	}
	w.is(domain.TooMany, err)
	w.now = w.now.AddDate(0, 0, 91)
	w.is(nil, w.Sweep(ctx))
	w.is(nil, w.Sweep(ctx))
	for range 201 { // an answer makes room too
		must(w.Decide(ctx, worker, w.send(partnerintake.ReferralText{}), partnerintake.ReferralDecision{Text: "penuh"}))
	}
}

func TestAReferralCountsInItsField(t *testing.T) {
	w := newWorld(t)
	w.send(partnerintake.ReferralText{Bidang: "jaminan"})
	paper := partnerintake.ReferralText{Number: "9", Need: "tongkat"}
	must(w.Enter(ctx, clerk, partnerintake.PaperReferral{Partner: "M00001", ReferralText: paper}))
	must(w.Desk().Draft(ctx, w.manager, "", 0, paper, true))
	w.is(nil, w.store.View(func(tx domain.Tx) error {
		counts, err := care.MonthCounts(tx, "2026-03")
		for _, bidang := range []referral.Bidang{"jaminan", "rehabilitasi"} {
			if counts[bidang.AskedFigure()] != 1 {
				t.Errorf("%s: the month has %v", bidang, counts)
			}
		}
		return err
	}))
}

func TestRemindersBeforeAnEnd(t *testing.T) {
	w := newWorld(t)
	in := partner.Details{Name: "LKS Kasih", Kind: "lks", Grade: "B", GradeUntil: "2026-06-01"}
	in.Agreements = []partner.Memo{{Number: "1", From: "2025-01-01", Until: "2026-03-04"}}
	p := must(w.partners.Add(ctx, head, in))
	w.waitsFor("accreditation")
	w.waitsFor("agreement", supervisor, head)
	in.Agreements = append(in.Agreements, partner.Memo{Number: "2", From: "2026-03-05", Until: "2029-03-04"})
	must(w.partners.Change(ctx, head, p.Code, 1, in))
	w.waitsFor("agreement")
	w.now = w.now.AddDate(0, 2, 0)
	w.waitsFor("accreditation", supervisor)
}

// Whatever a partner could send must be able to become a case.
func FuzzWhatWasSentCanBeAccepted(f *testing.F) {
	f.Add("1/I", "Sri", "1950", "3372 04", "+62 811", "kursi\nroda")
	f.Fuzz(func(t *testing.T, number, name, born, nik, phone, need string) {
		w := newWorld(t)
		text := partnerintake.ReferralText{Number: number, Name: name, Born: born, NIK: nik, Phone: phone, Need: need}
		r, err := w.Enter(ctx, clerk, partnerintake.PaperReferral{Partner: "M00001", ReferralText: text})
		if err != nil {
			w.is(domain.Invalid, err)
			return
		}
		w.is(nil, errorOf(w.Decide(ctx, worker, r.ID, acceptAndTell)))
	})
}
