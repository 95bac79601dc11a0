package frontdesk_test

import (
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/frontdesk"
	"serasi/node/office/publicrequest"
	"serasi/node/office/tasklist"
)

func (w *world) miss(t frontdesk.Ticket) frontdesk.Ticket {
	must(w.Call(w.ctx, clerk, t.ID))
	return must(w.End(w.ctx, clerk, t.ID, frontdesk.TicketEnd{State: frontdesk.Left}))
}

func TestAMissedCallIsUndoneOnTheSameDay(t *testing.T) {
	w := newWorld(t)
	first, late := w.arrive(frontdesk.Arrival{}), w.arrive(frontdesk.Arrival{})
	w.pass(1)
	w.arrive(frontdesk.Arrival{})
	w.miss(first)
	w.miss(late)
	must(w.Move(w.ctx, clerk, first.ID, "A"))
	w.equal(w.callAll(), "[A 01 A 03]")
	must(w.End(w.ctx, clerk, first.ID, frontdesk.TicketEnd{State: frontdesk.Served}))
	month := must(w.Month(w.ctx, head, "2026-11"))[0]
	w.equal([]any{month.Ends, month.Waiting.Count}, "[map[left:1 served:1] 2]")
	w.is(domain.Conflict, errorOf(w.Call(w.ctx, clerk, first.ID)))
	w.pass(24 * 60)
	w.is(domain.Conflict, errorOf(w.Call(w.ctx, clerk, late.ID)))
}

func TestAnUrgentVisitorWhoLeftIsFollowedUp(t *testing.T) {
	w := newWorld(t)
	missed := w.miss(w.arrive(frontdesk.Arrival{Urgency: domain.Within3d}))
	w.equal(w.callAll(), "[]")
	w.pass(70 * 24 * 60)
	w.is(nil, w.Sweep(w.ctx))
	w.equal([]any{w.tasks(clerk), w.tasks(supervisor)}, "[[visitor left] [visitor left]]")
	w.is(domain.Conflict, errorOf(w.Move(w.ctx, clerk, missed.ID, "A")))
	w.is(domain.Invalid, errorOf(w.End(w.ctx, clerk, missed.ID, frontdesk.TicketEnd{State: frontdesk.Left})))
	must(w.End(w.ctx, clerk, missed.ID, frontdesk.TicketEnd{State: frontdesk.Left, Answer: "sudah ditelepon"}))
	w.equal([]any{w.tasks(clerk), must(w.Month(w.ctx, head, "2026-11"))[0].Ends}, "[[] map[left:1]]")
}

func TestNobodyHoldsTwoNumbers(t *testing.T) {
	w := newWorld(t)
	opened, first, err := w.RegisterSeated(w.ctx, clerk, frontdesk.Seat{}, registration(domain.NotUrgent))
	w.is(nil, err)
	again := w.arrive(frontdesk.Arrival{Case: opened[0].Case.ID, Urgency: domain.Within3d})
	w.equal([]any{first.Number, again.Number, again.Urgency, w.told}, "[A 01 A 01 3d [here]]")
	w.miss(again)
	again = w.arrive(frontdesk.Arrival{Case: opened[0].Case.ID})
	w.equal([]any{again.Number, again.State, again.FollowUp}, "[A 01 waiting false]")

	booked := publicrequest.PublicRequest{Card: publicrequest.Card{ID: "1", Appointment: publicrequest.Appointment{Day: "2026-11-30", Time: "09:00"}}}
	w.requests = bookedRequests{booked}
	w.miss(must(w.ArriveByAppointment(w.ctx, clerk, "1")))
	w.equal(must(w.ArriveByAppointment(w.ctx, clerk, "1")).Number, "A 02")
	w.equal(must(w.Call(w.ctx, clerk, first.ID)).CalledBy, string(clerk.User))
	w.equal(must(w.Call(w.ctx, worker, first.ID)).CalledBy, string(clerk.User))
}

func registration(u domain.Urgency) caseload.Registration {
	return caseload.Registration{Intake: domain.Intake{Urgency: u, Basis: domain.ByConsent}, People: []caseload.Newcomer{{}}}
}

func TestOnlyThoseWhoWaitGetANumberWithTheirCase(t *testing.T) {
	w := newWorld(t)
	yesterday := registration(domain.NotUrgent)
	yesterday.At = w.now.AddDate(0, 0, -1)
	for by, r := range map[*domain.Actor]caseload.Registration{&worker: registration(domain.NotUrgent), &clerk: yesterday} {
		_, ticket, err := w.RegisterSeated(w.ctx, *by, frontdesk.Seat{}, r)
		w.is(nil, err)
		w.equal(ticket.ID, "")
	}
}

func TestOneEmergencyIsOneRow(t *testing.T) {
	w := newWorld(t)
	w.arrive(frontdesk.Arrival{Urgency: domain.Within24h})
	for by, kind := range map[*domain.Actor]string{&head: tasklist.NoWorker, &clerk: frontdesk.VisitorWaits} {
		first := must(w.taskIndex.Day(w.ctx, *by)).Sections[0]
		w.equal([]any{first.Name, first.Count, first.Items[0].Kind}, "[emergency 1 "+kind+"]")
	}
}
