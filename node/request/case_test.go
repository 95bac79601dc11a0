package request_test

import (
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/request"
)

var seen = request.RequestEnding{Outcome: request.Closed}

func TestLaterAdditionsReachTheCaseOnce(t *testing.T) {
	for _, passed := range []bool{false, true} {
		b := newWorld(t).bks
		code, holder := b.ask(father), b
		if passed {
			b.passTo("GWA")
			holder = b.gwa
		}
		c := holder.openCase(request.CaseFromRequest{})
		b.is(b.Add(ctx, code, " "), casework.Invalid)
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
	for state, notes := range map[casework.State]int{casework.OnOffer: 2, casework.Closed: 1, casework.HandedOver: 1} {
		b := newWorld(t).bks
		code := b.ask(father)
		c := b.openCase(request.CaseFromRequest{})
		c.State = state
		b.is(b.store.Update(ctx, func(tx casework.Tx) error { return tx.Put(table.Cases, string(c.ID), string(c.ID), c) }), nil)
		b.is(b.Add(ctx, code, "demam"), nil)
		b.close(seen)
		b.equal(b.store.Count(table.Notes), notes)
		b.equal(b.store.Holds(table.Notes, `"addendum":true`), state == casework.OnOffer)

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
		id := string(b.openCase(request.CaseFromRequest{}).ID)
		b.is(b.Add(ctx, code, "demam"), nil)
		switch why {
		case "restricted":
			b.is(b.store.Update(ctx, func(tx casework.Tx) error { return tx.Put(table.Limits, id, id, struct{}{}) }), nil)
		case "withdrawn":
			b.is(b.Withdraw(ctx, code), nil)
		case "spam":
			ending.Outcome = request.Spam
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
	b.gwa.openCase(request.CaseFromRequest{Consent: agreed})
	b.pass(100 * day)
	b.gwa.startWithoutIndex("GWA")
	b.pass(0)
	b.equal([]any{must(b.Follow(code)).Progress.Accepted, b.gwa.store.Count(table.PublicRequests)}, "[2026-11-02 1]")
}
