package publicrequest_test

import (
	"fmt"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/publicrequest"
)

func TestWhatAnotherBalaiAnsweredIsNotSentAgain(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	b.passTo("GWA")
	b.gwa.openCase(publicrequest.CaseFromRequest{Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}})
	b.pass(0)
	b.is(b.Add(ctx, code, "dahulu"), nil)
	b.pass(0)
	b.equal(b.gwa.list(worker)[0].Said, father)
	b.gwa.close(seen)
	b.pass(0)

	b.pass(time.Duration(publicrequest.KeepDays-1) * day)
	b.line = domain.Unavailable
	b.is(b.Add(ctx, code, "halo"), nil)
	b.pass(day) // GWA destroys its copy
	b.line = nil
	b.pass(0)
	b.pass(8 * day)
	b.passTo("SRK")
	for _, other := range []*balai{b.gwa, b.srk} {
		b.equal([]any{other.store.Holds(table.PublicRequests, father.Name), other.list(desk)[0].Added[0].Text}, "[false halo]")
	}
}

func TestWhoeverBookedHereIsExpectedHere(t *testing.T) {
	b := newWorld(t).bks
	code := b.ask(father)
	b.passTo("SRK")
	b.is(b.Book(ctx, code, friday), nil)
	b.pass(0)
	b.srk.openCase(publicrequest.CaseFromRequest{})
	b.pass(4 * day)
	b.equal(len(must(b.List(ctx, desk, publicrequest.Query{Number: code})).Items), 1)
	b.atCounter(func(tx *domain.GuardedTx) error {
		list, err := b.AppointmentsIn(tx, desk, friday.Day)
		b.equal(len(list) == 1 && list[0].Said.Name == "", true)
		return err
	})
	b.pass(day)
	b.equal(b.list(desk), "[]")
}

func TestAReminderKeepsTheAppointment(t *testing.T) {
	b, later := newWorld(t).bks, publicrequest.ParseAppointment("2026-11-20 10:00")
	code := b.ask(father)
	b.passTo("GWA")
	b.gwa.reply(publicrequest.WriteBack{Appointment: later})
	b.pass(8 * day)
	b.passTo("GWA")
	b.equal([]any{must(b.Follow(code)).Appointment, b.gwa.tasks(desk)}, []any{later, "[home request]"})
	b.passTo("SRK")
	b.equal(b.gwa.list(desk)[0].Appointment, publicrequest.Appointment{})
}

func TestAFullQueueDoesNotRefuseARecall(t *testing.T) {
	b := newWorld(t).bks
	b.ask(father)
	b.passTo("GWA")
	for i := range 1000 {
		b.put(table.CourierQueue, fmt.Sprintf("GWA/%016x", i), struct{}{})
	}
	b.openCase(publicrequest.CaseFromRequest{})
	b.equal(b.store.Count(table.CourierQueue), 1001)
}
