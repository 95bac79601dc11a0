package continuity

import (
	"net/http"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/platform/feature"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/tasktest"
)

const deathUndone = "undoes the death"

// A death stops the steps of a transfer until staff undo it, or end the case.
type death struct {
	at        *balai // which has recorded it
	day       domain.Day
	isMistake bool
	due       int  // the day of the next step
	isShared  bool // both balai of the transfer have been in touch since
	event     string
}

// recordDeath is done where she sleeps, or by the sender after a phone call.
func (w *world) recordDeath(p *person, isMistake bool, event string) {
	d := &death{at: p.responsible, day: w.date(), isMistake: isMistake, due: w.inDays(1, 1, 2, 3), event: event}
	if p.isInCare() && !p.sleepsAt.isOff && w.chance(60) {
		d.at = p.sleepsAt
	}
	p.death = d
	offerEnds := "withdrawn"
	if x := p.transfer; x != nil && x.isOffered && w.isPastDeadline(x) {
		offerEnds = "expired"
		x.waitStage(offerEnds)
	}
	w.enterDeath(p, d)
	w.mayLose(d.at, func() { w.enterDeath(p, d) })
	w.settle()
	switch x := p.transfer; {
	case x == nil:
	case x.isOffered:
		w.endOffer(p, offerEnds)
	case !w.inTouch(x):
		virtual.Sleep(2 * noticeTakes) // then the node asks staff to phone
	}
}

func (w *world) enterDeath(p *person, d *death) {
	if p.sleepsAt != d.at { // a restore may have lost the arrival
		d.at = p.responsible
	}
	d.at.Must(lead, http.MethodPost, p.path(d.at, "/death"), caseload.DeathReport{Day: d.day}, nil)
	w.record(p, d.at, "records the death")
}

// followDeath takes the place of takeStep.
func (w *world) followDeath(p *person) {
	d, x := p.death, p.transfer
	isUnderWay := x != nil && x.isAccepted
	switch {
	case isUnderWay && w.inTouch(x) && w.isPastDeadline(x):
		w.lapse(p)
	case w.day < d.due:
	case d.isMistake:
		w.undoDeath(p)
	case w.outage != nil, !d.isShared:
	case isUnderWay:
		w.endTransferOfDead(p)
	default:
		w.closeAfterDeath(p)
	}
	w.settle()
}

func (w *world) undoDeath(p *person) {
	d, x := p.death, p.transfer
	b := d.at
	isElsewhere := d.isShared && p.isInCare() && p.sleepsAt != b
	if isElsewhere && (!w.inTouch(x) || w.chance(50)) {
		b = p.sleepsAt
	}
	if b.isOff {
		return
	}
	if w.outage == nil && w.chance(50) {
		w.agreeToDeath(p)
	}
	turnsUp := p.place() == onTheRoad && d.isShared && w.inTouch(x) && w.chance(50)
	if turnsUp {
		b = x.to
		w.noteArrival(p)
	}
	undo := func() {
		if p.sleepsAt != b {
			b = p.responsible
		}
		b.Must(lead, http.MethodPost, p.path(b, "/death/take-back"), object{"why": "keliru orang"}, nil)
		w.record(p, b, deathUndone)
	}
	undo()
	w.mayLose(b, undo)
	if turnsUp {
		w.giveBed(p)
		x.then(w.handOver, w.inDays(1, 5))
	}
	p.death, p.unchecked = nil, append(p.unchecked, d.event)
}

// undoStaleDeath is for somebody who arrives alive, while an outage holds back the sender's correction.
func (w *world) undoStaleDeath(p *person) {
	b := p.sleepsAt
	if file, err := b.Case(p.cases[b]); err == nil && file.Case.Died != "" {
		b.Must(lead, http.MethodPost, p.path(b, "/death/take-back"), object{"why": "tiba dengan selamat"}, nil)
		w.record(p, b, deathUndone)
	}
}

// agreeToDeath lets the balai that once had her record the death too. Nobody there reads the correction.
func (w *world) agreeToDeath(p *person) {
	for _, b := range w.formerBalai(p) {
		if id, found := b.waitingNotice(p, feature.Died); found {
			b.Must(head, http.MethodPost, "/wishes/"+id+"/decision", object{}, nil)
			w.record(p, b, "records the death in its old copy")
		}
	}
	w.settle()
}

func (w *world) endTransferOfDead(p *person) {
	x := p.transfer
	switch {
	case w.chance(25):
		p.death.due = w.day + 15 // the heads let it lapse
	case x.arrived != 0 && w.chance(50):
		w.handOver(p)
	default:
		x.from.Act(x.id, "cancel", object{"reason": "lainnya", "text": "meninggal dunia"})
		x.waitStage("cancelling")
		x.to.Act(x.id, "confirm-cancel", nil)
		x.waitStage("cancelled")
		p.transfer = nil
		w.record(p, x.from, "cancels the transfer")
	}
}

func (w *world) closeAfterDeath(p *person) {
	w.closeCase(p, care.EndedByDeath)
	if p.place() == lapsedThere {
		w.recordReturn(p, p.transfer.to)
	}
	w.replace(p)
	if p.wantsErasure || w.chance(50) {
		w.settle()
		w.erase(p, p.responsible)
	}
}

func (w *world) closeCase(p *person, reason string) {
	b := p.responsible
	file, err := b.Case(p.cases[b])
	if err != nil {
		w.Fatal(err)
	}
	b.Must(lead, http.MethodPost, p.path(b, "/close"), at(file.Case.Version, object{"reason": reason}), nil)
	w.record(p, b, "closes the case")
}

// checkDead is for somebody whose death is recorded, also by mistake.
func (w *world) checkDead(p *person) {
	d, x := p.death, p.transfer
	isNews := !d.isShared && (x == nil || w.inTouch(x))
	d.isShared = d.isShared || isNews
	for _, b := range w.running() {
		isInformed := b == d.at || d.isShared
		if isInformed {
			w.checkOutOfCare(p, b)
		}
	}
	if !d.isShared {
		w.checkUnheardDeath(p)
		return
	}
	b := p.sleepsAt
	wasOnRound := isNews && p.isInCare() && p.shownAt == b
	if wasOnRound && b != d.at && !(b.isNewToday(nurse, tasklist.Removed+"care") && b.isToldToday(lead, p)) {
		w.breach(p, "a death from %s takes her off the round at %s, and nurse and lead are not told", d.at.Code, b.Code)
	}
	if w.outage == nil {
		w.checkEndIsAsked(p)
	}
	if !d.isMistake && d.event != "" {
		p.unchecked, d.event = append(p.unchecked, d.event), ""
	}
}

// checkUnheardDeath demands a task to phone if the other balai goes on with her care, or with her transfer.
func (w *world) checkUnheardDeath(p *person) {
	x := p.transfer
	b := p.death.at
	if p.sleepsAt != b {
		w.checkInCare(p)
	}
	if b.isOff {
		return
	}
	known := b.Handoff(x.id)
	isCountedOn := known.Ended.IsZero() || known.CareContinues()
	if isCountedOn && !b.today.has(head, p, todo.ToTellOfDeath) && !b.today.has(lead, p, tasklist.RecordUnheard) {
		w.breach(p, "the other balai has not heard of her death, and nobody at %s is asked to tell it", b.Code)
	}
}

// checkEndIsAsked demands a task at each balai whose case is still open. Such a case can never be erased.
func (w *world) checkEndIsAsked(p *person) {
	x := p.transfer
	if x != nil && x.isAccepted {
		w.want(p, x.from, head, todo.ToTellOfDeath)
		w.want(p, x.to, head, todo.ToTellOfDeath)
		return
	}
	w.want(p, p.responsible, lead, tasklist.ToCloseAfterDeath)
	if p.place() == lapsedThere {
		w.want(p, x.to, head, todo.ToTellOfDeath)
	}
}

// checkOutOfCare is for somebody who has died, or whose case has ended.
func (w *world) checkOutOfCare(p *person, b *balai) {
	id, hasCase := p.cases[b]
	if !hasCase {
		return
	}
	if _, isListed := b.today.residents[id]; isListed {
		w.breach(p, "her care has ended, and she is on the round and the roll call at %s", b.Code)
	}
	for login, tasks := range b.today.tasks {
		for _, e := range tasks {
			isHers := e.Name == p.name || e.Case == id
			if isHers && asksForCare(e.Kind) {
				w.breach(p, "her care has ended, and the %s at %s has the task %q", login, b.Code, e.Kind)
			}
		}
	}
}

// asksForCare is false for the tasks that end a case, tell another balai of its end, or ask whether it is the right person.
func asksForCare(kind string) bool {
	endsCare := []string{tasklist.ToCloseAfterDeath, todo.ToTellOfDeath, tasklist.RecordUnheard, tasklist.NoteUnheard, tasklist.NoDeparture}
	if slices.Contains(endsCare, kind) || strings.HasPrefix(kind, tasklist.ToKnow) || kind == tasklist.Removed+"care" {
		return false
	}
	harm := tasktest.KindOf(kind).Harm
	return harm == todo.HarmSafety || harm == todo.HarmCare
}
