package continuity

import (
	"net/http"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/nodetest"
)

const (
	lapsedInCare    = "lapses after the arrival"
	cancelledInCare = "is cancelled after the arrival"
	never           = 1000 // days
)

// A transfer has one next step. Staff take it on the day due, unless the deadline comes first.
type transfer struct {
	id       domain.HandoffID
	from, to *balai
	next     func(*person)
	due      int
	contact  care.ID // see takeBackContact

	isAccepted bool // and the deadline has not passed
	departed   int  // the day, if it was recorded
	arrived    int  // likewise
	lapsed     int  // the day, until a new offer is accepted
	isOffered  bool // and not answered

	isCancelled bool // lapsed is the day of a cancellation, which ends alike
}

func (x *transfer) then(step func(*person), day int) { x.next, x.due = step, day }

func (x *transfer) waitStage(stage string) {
	x.from.WaitStage(x.id, stage)
	x.to.WaitStage(x.id, stage)
}

// moveOn takes the step that is due, and then compares what both balai show of the transfer.
func (w *world) moveOn(p *person) {
	x, events := p.transfer, len(p.history)
	w.takeStep(p)
	hasTwoPages := x != nil && w.inTouch(x) && !p.isErasedAt[x.from]
	if hasTwoPages && len(p.history) > events {
		w.checkAgreement(p, x)
	}
}

func (w *world) takeStep(p *person) {
	switch x := p.transfer; {
	case p.isLost:
	case p.death != nil:
		w.followDeath(p)
	case x == nil && p.wantsErasure && w.outage == nil:
		w.leaveToBeErased(p)
	case x == nil:
		w.drawTransfer(p)
	case !w.inTouch(x):
		w.travelInOutage(p)
	case x.isAccepted && w.isPastDeadline(x):
		w.lapse(p)
	case x.isAccepted && w.outage == nil && w.chance(3):
		w.cancel(p)
	case w.day >= x.due:
		x.next(p)
		w.settle()
	}
}

func (w *world) drawTransfer(p *person) {
	percent := 5
	if w.hasFaults { // which end many transfers early
		percent = 15
	}
	if !w.chance(percent) {
		return
	}
	x := &transfer{from: p.responsible, to: w.otherThan(p.responsible)}
	if w.inTouch(x) {
		p.transfer = x
		w.offer(p)
	}
}

func (w *world) isPastDeadline(x *transfer) bool {
	return x.from.Handoff(x.id).Deadline.Before(morningOf(w.day)) // it is zero after the end
}

func (w *world) offer(p *person) {
	const day = 24 * 3600
	x := p.transfer
	terms := object{"residential": true, "answerIn": 7 * day, "arriveIn": 14*day - day/2} // it lapses at night, between two checks
	x.id, x.isOffered = x.from.Offer(p.cases[x.from], x.to.Code, terms).ID, true
	x.waitStage("offered")
	w.record(p, x.from, "is offered")
	x.then(w.answer, w.inDays(1, 1, 4))
}

func (w *world) answer(p *person) {
	x := p.transfer
	if w.isPastDeadline(x) { // during an outage
		w.endOffer(p, "expired")
		return
	}
	if w.chance(15) {
		x.to.Act(x.id, "decline", object{"reason": "penuh"})
		w.endOffer(p, "declined")
		return
	}
	w.accept(p)
}

func (w *world) accept(p *person) {
	x := p.transfer
	x.to.Act(x.id, "accept", object{"worker": x.to.Worker()})
	x.waitStage("accepted")
	x.to.WaitPacket(x.id)
	p.cases[x.to] = x.to.Handoff(x.id).Case
	p.isErasedAt[x.to] = false
	x.isOffered, x.isAccepted, x.lapsed, x.isCancelled = false, true, 0, false
	if p.sleepsAt == x.to {
		w.record(p, x.to, "is accepted again")
		x.then(w.handOver, w.inDays(1, 2, never))
		return
	}
	w.record(p, x.to, "is accepted")
	x.then(w.depart, w.inDays(1, 1, 1, 2, 2, 5, 12, never))
}

func (w *world) endOffer(p *person, stage string) {
	x := p.transfer
	x.waitStage(stage)
	x.isOffered = false
	w.record(p, x.to, "the offer is "+stage)
	if p.sleepsAt == x.to {
		x.then(w.goBack, w.inDays(1, 5))
	} else {
		p.transfer = nil
	}
}

func (w *world) depart(p *person) {
	x := p.transfer
	if w.chance(15) && w.canNote(x.to, x) {
		w.record(p, x.from, "leaves without a recorded departure")
		w.recordArrival(p)
		return
	}
	x.from.Act(x.id, "depart", nil)
	w.mayLose(x.from, func() { w.departAgain(p) })
	if w.inTouch(x) {
		x.waitStage("departed")
	}
	x.departed, p.sleepsAt = w.day, nil
	w.record(p, x.from, "departs")
	x.then(w.arrive, w.inDays(1, 1, 1, 1, 2, 4, 13, never))
}

func (w *world) arrive(p *person) {
	x := p.transfer
	if w.chance(75) {
		w.recordArrival(p)
		return
	}
	p.sleepsAt, p.isRecorded = x.to, false
	w.record(p, x.to, "arrives, which nobody records")
	x.then(w.recordArrival, w.inDays(1, 3))
}

func (w *world) recordArrival(p *person) {
	x := p.transfer
	w.noteArrival(p)
	if !w.inTouch(x) {
		w.undoStaleDeath(p)
	}
	w.giveBed(p)
	w.mayLose(x.to, func() { w.arriveAgain(p) })
	x.then(w.handOver, w.inDays(1, 5, 9, never, never))
}

func (w *world) noteArrival(p *person) {
	x := p.transfer
	x.to.Must(lead, http.MethodPost, "/handoffs/"+string(x.id)+"/notes", object{"kind": "arrived", "text": "lelah"}, nil)
	x.arrived, p.sleepsAt, p.isRecorded = w.day, x.to, true
	w.record(p, x.to, "arrives")
}

func (w *world) giveBed(p *person) {
	b := p.sleepsAt
	b.Must(lead, http.MethodPost, p.path(b, "/stays"), care.Admission{Bed: b.house.Beds[p.number].ID, From: w.date()}, nil)
}

func (w *world) handOver(p *person) {
	x := p.transfer
	x.to.Act(x.id, "receive", object{"form": nodetest.Record})
	x.waitStage("received")
	p.responsible, p.transfer = x.to, nil
	p.isAbsentFrom[x.from] = false
	w.record(p, x.to, "is handed over")
}

func (w *world) lapse(p *person) {
	p.transfer.waitStage("lapsed")
	w.endWithoutHandover(p, "lapses")
}

// cancel is paperwork, which the heads may do at any step after the acceptance.
func (w *world) cancel(p *person) {
	x := p.transfer
	x.from.Act(x.id, "cancel", object{"reason": "rencana berubah"})
	x.waitStage("cancelling")
	x.to.Act(x.id, "confirm-cancel", nil)
	x.waitStage("cancelled")
	x.isCancelled = true
	w.endWithoutHandover(p, "is cancelled")
}

func (w *world) endWithoutHandover(p *person, how string) {
	x := p.transfer
	w.settle()
	x.isAccepted, x.lapsed = false, w.day
	switch {
	case x.arrived != 0:
		w.record(p, x.to, how+" after the arrival")
		x.then(w.offer, w.inDays(1, 3, 20))
		if w.chance(30) {
			x.next = w.goBack
		}
	case x.departed != 0:
		w.record(p, x.from, how+" on the road")
		p.sleepsAt = nil
		x.then(w.comeHome, w.inDays(1, 2))
	default:
		w.record(p, x.from, how+" before the departure")
		p.transfer = nil
	}
}

// goBack brings somebody back who lived at the destination. Either balai is the first to record that.
func (w *world) goBack(p *person) {
	x := p.transfer
	if w.chance(50) {
		w.recordReturn(p, x.from)
		w.settle()
	}
	w.recordReturn(p, x.to)
	p.isAbsentFrom[x.to] = false
	w.comeHome(p)
}

func (w *world) recordReturn(p *person, b *balai) {
	var file struct{ Case struct{ Lapsed string } }
	b.Must(head, http.MethodGet, p.path(b, ""), nil, &file)
	b.Must(lead, http.MethodPost, "/handoffs/"+file.Case.Lapsed+"/notes", object{"kind": "returned"}, nil)
	w.record(p, b, "is recorded as returned")
}

func (w *world) comeHome(p *person) {
	if away := p.responsible.chart(p).Journey; away != nil && away.Place != journey.Disputed {
		p.responsible.Must(lead, http.MethodPost, "/handoffs/"+string(away.Handoff)+"/notes", object{"kind": "returned"}, nil)
	}
	p.sleepsAt, p.isRecorded, p.transfer = p.responsible, true, nil
	w.record(p, p.sleepsAt, "is back")
}
