package publicrequest_test

import (
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/feature"
)

func TestNoCodeSendsForTheDead(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	c := b.openCase(publicrequest.CaseFromRequest{Consent: agreed})
	b.reply(publicrequest.WriteBack{Appointment: friday})
	b.equal(must(b.Follow(code)).Appointment, friday)

	facts := new(feature.Facts)
	b.is(facts.Reach(b.Service), nil)
	c = must(b.cases.RecordDeath(ctx, worker, c.ID, caseload.DeathReport{Day: domain.DayOf(b.now)}))
	b.is(b.store.Update(ctx, func(tx domain.Tx) error { return feature.Raise(facts, tx, feature.Death{Case: c}) }), nil)
	b.equal(must(b.Follow(code)).Appointment, publicrequest.Appointment{})
	b.equal(b.store.Count(table.Appointments), 0)
}
