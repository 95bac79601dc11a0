package request_test

import (
	"testing"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/request"
	"serasi/node/room"
)

func TestNoCodeSendsForTheDead(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	c := b.openCase(request.CaseFromRequest{Consent: agreed})
	b.reply(request.WriteBack{Appointment: friday})
	b.equal(must(b.Follow(code)).Appointment, friday)

	facts := new(room.Facts)
	b.is(facts.Reach(b.Service), nil)
	c = must(b.cases.RecordDeath(ctx, worker, c.ID, caseload.DeathReport{Day: casework.DayOf(b.now)}))
	b.is(b.store.Update(ctx, func(tx casework.Tx) error { return room.Raise(facts, tx, room.Death{Case: c}) }), nil)
	b.equal(must(b.Follow(code)).Appointment, request.Appointment{})
	b.equal(b.store.Count(table.Appointments), 0)
}
