package publicrequest_test

import (
	"fmt"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/publicrequest"
)

var friday = publicrequest.ParseAppointment("2026-11-06 10:00")

func (b *balai) reply(in publicrequest.WriteBack) {
	r := b.list(worker)[0]
	must(b.Reply(ctx, worker, r.ID, r.Version, in))
	b.pass(0)
}

func TestMessagesAndAppointmentsEndWithTheConsent(t *testing.T) {
	for _, line := range []error{nil, domain.Unavailable} {
		b := newWorld(t).bks
		code := b.ask(father)
		b.passTo("GWA")
		c := b.gwa.openCase(publicrequest.CaseFromRequest{Consent: agreed})
		b.pass(0)
		b.gwa.reply(publicrequest.WriteBack{Text: "di wisma 2", Appointment: friday})
		b.equal(len(must(b.Follow(code)).Replies), 1)
		b.equal(b.list(desk), "[]")
		b.line = line
		must(b.gwa.cases.WithdrawConsent(ctx, worker, c.ID, must(b.gwa.cases.Consents(ctx, worker, c.ID))[0].ID))
		b.pass(2 * day)
		b.equal(must(b.Follow(code)).News, publicrequest.News{Balai: "GWA"})
	}
}

func TestAnOutcomeShowsOnlyWhileSomebodyAgrees(t *testing.T) {
	b := newWorld(t).bks
	code, served := b.ask(father), publicrequest.RequestEnding{Outcome: publicrequest.Served, AgreedBy: "guardian"}
	b.close(served)
	b.equal(b.list(desk)[0].AgreedBy, "guardian")
	b.close(publicrequest.RequestEnding{Outcome: publicrequest.Closed})
	b.equal(must(b.Follow(code)).News, publicrequest.News{})
	b.passTo("SRK")
	r := b.srk.list(desk)[0]
	b.is(errOf(b.srk.Close(ctx, desk, r.ID, r.Version, served)), domain.Conflict)
}

func TestARequestAboutAKnownPersonIsHiddenAndErasedUnnoticed(t *testing.T) {
	b := newWorld(t).bks
	b.ask(father)
	c := b.openCase(publicrequest.CaseFromRequest{})
	code, known := b.ask(father), publicrequest.RequestEnding{Outcome: publicrequest.Closed, Known: c.ID}
	b.is(b.Add(ctx, code, "halo"), nil)
	b.is(b.Book(ctx, code, friday), nil)
	b.reply(publicrequest.WriteBack{Text: "kami telepon"})
	r := b.list(desk)[0]
	b.is(errOf(b.Close(ctx, colleague, r.ID, r.Version, known)), domain.Invalid)
	b.close(known)
	b.equal(b.list(desk), "[]")
	b.pass(15 * day)
	before := must(b.Follow(code))
	b.erase(c.ID)
	b.equal(b.store.Count(table.PublicRequests), 0)
	b.equal(must(b.Follow(code)), before)
}

func TestSpamAndManyAddressesStayWithinTheLimits(t *testing.T) {
	b := newWorld(t).bks
	b.put(table.RequestLoads, "all", 1000)
	spam := b.ask(father)
	b.close(publicrequest.RequestEnding{Outcome: publicrequest.Spam})
	second := b.ask(father)
	b.is(b.Add(ctx, spam, "lagi"), domain.TooMany)

	b.pass(day)
	for i := range 11 {
		code, err := b.Ask(ctx, fmt.Sprintf("2001:db8:%d::", i), "", father)
		b.equal([]bool{err == nil, b.Book(ctx, code, friday) == nil}, []bool{i < 10, i == 0})
	}
	b.reply(publicrequest.WriteBack{Text: "silakan pilih waktu"})
	b.is(b.Book(ctx, second, friday), nil)
}

func TestAPassedRequestIsRecalledOrComesBack(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	b.passTo("GWA")
	b.pass(10 * day)
	b.is(b.Add(ctx, code, "kapan?"), nil)
	b.pass(0)
	b.equal(b.tasks(head), "[home passed]")

	b.line = domain.Unavailable
	b.passTo("SRK")
	b.close(publicrequest.RequestEnding{Outcome: publicrequest.Referred})
	b.line = domain.Invalid
	b.pass(0)
	b.equal(b.tasks(desk), "[home request]")

	b.line = nil
	b.passTo("GWA")
	b.openCase(publicrequest.CaseFromRequest{})
	b.pass(0)
	r := b.gwa.list(desk)[0]
	b.equal(r.Recalled, true)
	b.is(errOf(b.gwa.Pass(ctx, desk, r.ID, r.Version, publicrequest.RequestPassing{To: "SRK"})), domain.Conflict)
}

func TestARestoredBalaiUndoesNothingAtTheOther(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	b.passTo("GWA")
	backup := b.store.Rows()
	b.is(b.Add(ctx, code, "satu"), nil)
	b.is(b.Withdraw(ctx, code), nil)
	b.pass(0)
	b.restore(backup)
	b.is(b.Add(ctx, code, "dua"), nil)
	b.pass(0)
	r := b.gwa.list(desk)[0]
	b.equal([]any{len(r.Added), r.Withdrawn}, "[2 true]")
}

func TestRequestsDoNotBlockTheCourier(t *testing.T) {
	b := newWorld(t).bks
	b.ask(father)
	b.passTo("GWA")
	b.gwa.put(table.RequestLoads, b.gwa.list(desk)[0].Network, 301)
	b.gwa.openCase(publicrequest.CaseFromRequest{Consent: agreed})
	b.ask(father)
	b.passTo("GWA")
	b.equal(b.list(desk)[0].Bounced, "GWA")
	b.line = domain.Unavailable
	for range 5 {
		b.pass(day)
	}
	b.equal(b.gwa.store.Count(table.CourierQueue), 1)
}

func TestTheCounterClosesNothingUnread(t *testing.T) {
	b := newWorld(t).bks
	b.is(b.Add(ctx, b.ask(father), "jangan telepon"), nil)
	id := b.list(desk)[0].ID
	b.atCounter(func(tx *domain.GuardedTx) error { return b.CameIn(tx, desk, id, "") })
	b.equal(b.tasks(desk), "[home request]")
}

func TestTakingARequestBackTellsNothingOfACase(t *testing.T) {
	observe := func(end func(*balai, domain.CaseID)) []any {
		b := newWorld(t).bks
		b.ask(father)
		known, code := b.openCase(publicrequest.CaseFromRequest{}).ID, b.ask(father)
		b.passTo("GWA")
		b.gwa.reply(publicrequest.WriteBack{Text: "silakan datang", Appointment: friday})
		end(b, known)
		look := func() publicrequest.Status {
			b.pass(day)
			st := must(b.Follow(code))
			st.Code, st.Number = "", ""
			return st
		}
		return []any{look(), b.Add(ctx, code, "halo"), b.Book(ctx, code, friday), look(), b.Withdraw(ctx, code), look()}
	}
	w, want := &world{t: t}, observe(func(b *balai, _ domain.CaseID) { b.close(seen) })
	w.equal(observe(func(b *balai, _ domain.CaseID) { b.openCase(publicrequest.CaseFromRequest{}) }), want)
	w.equal(observe(func(b *balai, id domain.CaseID) {
		b.close(publicrequest.RequestEnding{Outcome: publicrequest.Closed, Known: id})
	}), want)
}

func TestABounceShowsOnlyWhatTheOtherBalaiHasNotAnswered(t *testing.T) {
	for _, becomesCase := range []bool{false, true} {
		b := newWorld(t).bks
		code := b.ask(father)
		b.is(b.Add(ctx, code, "dahulu"), nil)
		b.passTo("GWA")
		b.gwa.openCase(publicrequest.CaseFromRequest{})
		b.pass(0)
		b.line = domain.Invalid
		b.is(b.Add(ctx, code, "baru"), nil)
		b.pass(0)
		r := b.list(desk)[0]
		b.equal([]any{b.tasks(desk), r.Said.Name, r.Said.Need == father.Need, r.Added[0].Text}, "[[home request]  false baru]")
		if becomesCase {
			b.openCase(publicrequest.CaseFromRequest{})
		} else {
			b.close(seen)
		}
		b.equal([]any{b.list(desk), b.store.Holds(table.Notes, "dahulu")}, "[[] false]")
	}
}

func TestNothingTiesAComplaintToARequest(t *testing.T) {
	b, complaint := newWorld(t).bks, publicrequest.Submission{Complaint: true, Need: "dibentak di loket"}
	for range 29 {
		b.ask(complaint)
	}
	code := b.ask(father)
	r := b.list(desk)[0]
	b.equal([]any{r.Alike, len(must(b.Follow(code)).Free) > 0}, "[0 true]")
	b.equal(len(must(b.List(ctx, supervisor, publicrequest.Query{Network: r.Network})).Items), 1)
	b.is(errOf(b.Ask(ctx, "192.0.2.1", "", complaint)), domain.TooMany) // both kinds share one allowance
}

func TestACodeForASecretCaseIsRefusedAsForAnUnknownOne(t *testing.T) {
	b := newWorld(t).bks
	b.ask(father)
	secret := b.openCase(publicrequest.CaseFromRequest{Confidentiality: domain.ConfidentialityGroups[:1]})
	give := func(id domain.CaseID) error {
		return errOf(b.GiveCode(ctx, supervisor, id, publicrequest.CodeOrder{Holder: "adik", NewsConsent: agreed}))
	}
	b.is(give(secret.ID), domain.NotFound)
	b.equal(give(secret.ID), give("ffffffffffffffffffffffffffffffff"))
}
