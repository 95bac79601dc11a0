package publicrequest_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/access"
)

var seen = publicrequest.RequestEnding{Outcome: publicrequest.Closed}

func TestLaterAdditionsReachTheCaseOnce(t *testing.T) {
	for _, passed := range []bool{false, true} {
		b := newWorld(t).bks
		code, holder := b.ask(father), b
		if passed {
			b.passTo("GWA")
			holder = b.gwa
		}
		c := holder.openCase(publicrequest.CaseFromRequest{})
		b.is(b.Add(ctx, code, " "), domain.Invalid)
		for _, text := range []string{"demam", "demam", "alergi\nsulfa"} {
			b.is(b.Add(ctx, code, text), nil)
			b.pass(time.Minute)
		}
		b.equal(holder.store.Count(table.Notes), 1)
		holder.close(seen)
		holder.close(seen)
		notes := must(holder.cases.Notes(ctx, worker, c.ID, "", 10)).Items
		b.equal(notes[0].Confidential && notes[1].Confidential, true)
		b.equal(len(notes), 3)
		b.equal(notes[0].Text, "Tambahan dari pemegang kode: alergi\nsulfa")
	}
}

func TestAddingTellsNothingOfTheStateOfTheCase(t *testing.T) {
	for state, notes := range map[domain.State]int{domain.OnOffer: 2, domain.Closed: 1, domain.HandedOver: 1} {
		b := newWorld(t).bks
		code := b.ask(father)
		c := b.openCase(publicrequest.CaseFromRequest{})
		c.State = state
		b.is(b.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Cases, string(c.ID), string(c.ID), c) }), nil)
		b.is(b.Add(ctx, code, "demam"), nil)
		b.close(seen)
		b.equal(b.store.Count(table.Notes), notes)
		b.equal(b.store.Holds(table.Notes, `"addendum":true`), state == domain.OnOffer)

		b.is(b.shred(ctx, string(c.ID)), nil)
		b.is(b.Add(ctx, code, "halo"), nil)
		b.close(seen)
		b.equal(b.store.Count(table.Notes), 0)
	}
}

func TestSomeAdditionsStayOutOfTheCase(t *testing.T) {
	for _, why := range []string{"restricted", "withdrawn", "spam", "only a reader"} {
		b := newWorld(t).bks
		code, by, ending := b.ask(father), worker, seen
		id := string(b.openCase(publicrequest.CaseFromRequest{}).ID)
		b.is(b.Add(ctx, code, "demam"), nil)
		switch why {
		case "restricted":
			b.is(b.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Limits, id, id, struct{}{}) }), nil)
		case "withdrawn":
			b.is(b.Withdraw(ctx, code), nil)
		case "spam":
			ending.Outcome = publicrequest.Spam
		default:
			by = head
		}
		r := b.list(by)[0]
		must(b.Close(ctx, by, r.ID, r.Version, ending))
		b.equal([]any{why, b.store.Count(table.Notes)}, []any{why, 1})
	}
}

func TestANodeThatHasJustStartedEndsNoNews(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	b.passTo("GWA")
	b.gwa.openCase(publicrequest.CaseFromRequest{Consent: agreed})
	b.pass(100 * day)
	b.gwa.startWithoutIndex("GWA")
	b.pass(0)
	b.equal([]any{must(b.Follow(code)).Progress.Accepted, b.gwa.store.Count(table.PublicRequests)}, "[2026-11-02 1]")
}

func (b *balai) addColleague(id domain.CaseID, as string) {
	m := access.TeamMember{User: colleague.User, As: as}
	b.is(b.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Teams, string(id), string(m.User), m) }), nil)
}

func TestARequestAboutAKnownPersonReachesTheCaseAndItsLead(t *testing.T) {
	for _, by := range []domain.Actor{worker, colleague, head} {
		b := newWorld(t).bks
		gwa := b.gwa
		gwa.ask(father)
		c := gwa.openCase(publicrequest.CaseFromRequest{})
		gwa.addColleague(c.ID, "pekerja sosial")
		b.is(b.Add(ctx, b.ask(publicrequest.Submission{Need: "dipukul lagi", Name: "Rewa kecil", Reach: "pos ronda"}), "semalam"), nil)
		b.passTo("GWA")
		r := gwa.list(desk)[0]
		must(gwa.Close(ctx, by, r.ID, r.Version, publicrequest.RequestEnding{Outcome: publicrequest.Closed, Known: c.ID}))
		b.pass(0)
		b.equal([]any{b.list(desk), gwa.list(desk)}, "[[] []]")
		if by.User != worker.User {
			b.equal(gwa.tasks(worker), "[home request]")
			gwa.close(seen)
		}
		for _, text := range []string{"dipukul lagi", "Rewa kecil", "pos ronda", "semalam"} {
			b.equal([]any{text, gwa.store.Holds(table.Notes, text)}, []any{text, true})
		}
		b.equal([]any{gwa.tasks(worker), gwa.store.Count(table.Notes)}, "[[] 2]")
	}
}

func TestARequestIsAsClosedAsItsConfidentialNotes(t *testing.T) {
	b := newWorld(t).bks
	b.ask(father)
	id := b.openCase(publicrequest.CaseFromRequest{}).ID
	for as, want := range map[string]int{"pengasuh": 0, "pekerja sosial": 1} {
		b.addColleague(id, as)
		b.equal(len(b.list(colleague)), want)
	}
}

func TestAHandoverSealsTheRequestToo(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	b.is(b.Add(ctx, code, "dahulu"), nil)
	b.reply(publicrequest.WriteBack{Text: "bawa obatnya"})
	c := b.openCase(publicrequest.CaseFromRequest{})
	c.State = domain.HandedOver
	b.is(b.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Cases, string(c.ID), string(c.ID), c) }), nil)
	r := b.list(head)[0]
	b.equal([]any{r.Said.Name + r.Said.Reach, r.Said.Need == father.Need, r.Added, r.Replies}, "[ false [] []]")
	b.is(b.Add(ctx, code, "baru"), nil)
	r = b.list(head)[0]
	b.equal([]string{r.Said.Name, r.Said.Reach, r.Added[0].Text}, []string{"", father.Reach, "baru"})
	b.close(seen)

	b.ask(father) // the sealed file lacks this one, so the former lead must be able to read it
	r = b.list(desk)[0]
	must(b.Close(ctx, head, r.ID, r.Version, publicrequest.RequestEnding{Outcome: publicrequest.Closed, Known: c.ID}))
	b.equal(must(b.Get(ctx, worker, r.ID)).Said, father)
}
