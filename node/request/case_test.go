package request_test

import (
	"testing"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/request"
)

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
		notes := caseload.Bundle{Notes: must(holder.cases.Notes(ctx, worker, c.ID, "", 10)).Items}.ForSubject().Notes
		b.equal(len(notes), 3)
		b.equal(notes[0].Text, "Tambahan dari pemegang kode: alergi\nsulfa")
	}
}

func TestAddingTellsNothingOfTheStateOfTheCase(t *testing.T) {
	for state, notes := range map[casework.State]int{casework.OnOffer: 2, casework.Closed: 2, casework.HandedOver: 1} {
		b := newWorld(t).bks
		code := b.ask(father)
		c := b.openCase(request.CaseFromRequest{})
		c.State = state
		b.is(b.store.Update(ctx, func(tx casework.Tx) error { return tx.Put(table.Cases, string(c.ID), string(c.ID), c) }), nil)
		b.is(b.Add(ctx, code, "demam"), nil)
		b.equal(b.store.Count(table.Notes), notes)
		b.equal(b.store.Holds(table.Notes, `"addendum":true`), state == casework.OnOffer)

		b.is(b.shred(ctx, string(c.ID)), nil)
		b.is(b.Add(ctx, code, "halo"), nil)
		b.equal(b.store.Count(table.Notes), 0)
	}
}
