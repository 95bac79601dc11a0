package counter_test

import (
	"testing"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/counter"
	"serasi/node/request"
	"serasi/node/waits"
)

func (w *world) miss(t counter.Ticket) counter.Ticket {
	must(w.Call(w.ctx, clerk, t.ID))
	return must(w.End(w.ctx, clerk, t.ID, counter.TicketEnd{State: counter.Left}))
}

func TestAMissedCallIsUndoneOnTheSameDay(t *testing.T) {
	w := newWorld(t)
	first, late := w.arrive(counter.Arrival{}), w.arrive(counter.Arrival{})
	w.pass(1)
	w.arrive(counter.Arrival{})
	w.miss(first)
	w.miss(late)
	must(w.Move(w.ctx, clerk, first.ID, "A"))
	w.equal(w.callAll(), "[A 01 A 03]")
	must(w.End(w.ctx, clerk, first.ID, counter.TicketEnd{State: counter.Served}))
	month := must(w.Month(w.ctx, head, "2026-11"))[0]
	w.equal([]any{month.Ends, month.Waiting.Count}, "[map[left:1 served:1] 2]")
	w.is(casework.Conflict, errorOf(w.Call(w.ctx, clerk, first.ID)))
	w.pass(24 * 60)
	w.is(casework.Conflict, errorOf(w.Call(w.ctx, clerk, late.ID)))
}

func TestAnUrgentVisitorWhoLeftIsFollowedUp(t *testing.T) {
	w := newWorld(t)
	missed := w.miss(w.arrive(counter.Arrival{Urgency: casework.Within3d}))
	w.equal(w.callAll(), "[]")
	w.pass(70 * 24 * 60)
	w.is(nil, w.Sweep(w.ctx))
	w.equal([]any{w.errands(clerk), w.errands(supervisor)}, "[[visitor left] [visitor left]]")
	w.is(casework.Conflict, errorOf(w.Move(w.ctx, clerk, missed.ID, "A")))
	w.is(casework.Invalid, errorOf(w.End(w.ctx, clerk, missed.ID, counter.TicketEnd{State: counter.Left})))
	must(w.End(w.ctx, clerk, missed.ID, counter.TicketEnd{State: counter.Left, Answer: "sudah ditelepon"}))
	w.equal([]any{w.errands(clerk), must(w.Month(w.ctx, head, "2026-11"))[0].Ends}, "[[] map[left:1]]")
}

func TestNobodyHoldsTwoNumbers(t *testing.T) {
	w := newWorld(t)
	opened, first, err := w.RegisterSeated(w.ctx, clerk, counter.Seat{}, registration(casework.NotUrgent))
	w.is(nil, err)
	again := w.arrive(counter.Arrival{Case: opened[0].Case.ID, Urgency: casework.Within3d})
	w.equal([]any{first.Number, again.Number, again.Urgency, w.told}, "[A 01 A 01 3d [here]]")
	w.miss(again)
	again = w.arrive(counter.Arrival{Case: opened[0].Case.ID})
	w.equal([]any{again.Number, again.State, again.FollowUp}, "[A 01 waiting false]")

	booked := request.PublicRequest{Card: request.Card{ID: "1", Appointment: request.Appointment{Day: "2026-11-30", Time: "09:00"}}}
	w.requests = bookedRequests{booked}
	w.miss(must(w.ArriveByAppointment(w.ctx, clerk, "1")))
	w.equal(must(w.ArriveByAppointment(w.ctx, clerk, "1")).Number, "A 02")
	w.equal(must(w.Call(w.ctx, clerk, first.ID)).CalledBy, string(clerk.User))
	w.equal(must(w.Call(w.ctx, worker, first.ID)).CalledBy, string(clerk.User))
}

func registration(u casework.Urgency) caseload.Registration {
	return caseload.Registration{Intake: casework.Intake{Urgency: u, Basis: casework.ByConsent}, People: []caseload.Newcomer{{}}}
}

func TestOnlyThoseWhoWaitGetANumberWithTheirCase(t *testing.T) {
	w := newWorld(t)
	yesterday := registration(casework.NotUrgent)
	yesterday.At = w.now.AddDate(0, 0, -1)
	for by, r := range map[*casework.Actor]caseload.Registration{&worker: registration(casework.NotUrgent), &clerk: yesterday} {
		_, ticket, err := w.RegisterSeated(w.ctx, *by, counter.Seat{}, r)
		w.is(nil, err)
		w.equal(ticket.ID, "")
	}
}

func TestOneEmergencyIsOneRow(t *testing.T) {
	w := newWorld(t)
	w.arrive(counter.Arrival{Urgency: casework.Within24h})
	for by, kind := range map[*casework.Actor]string{&head: waits.NoWorker, &clerk: waits.VisitorWaits} {
		first := must(w.waits.Day(w.ctx, *by)).Sections[0]
		w.equal([]any{first.Name, first.Count, first.Items[0].Kind}, "[emergency 1 "+kind+"]")
	}
}
