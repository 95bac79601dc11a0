package continuity

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"serasi/node/care/shift"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/tests/tasktest"
)

const unheardArrival = "an arrival that the sender cannot hear of"

// An item is one thing on the pages of a resident: her bed, an order, yesterday's dose, her allergy, a danger or a ban.
type item struct{ kind, id string }

// pages are what the staff of a balai read on one morning.
type pages struct {
	residents map[domain.CaseID]shift.Resident // the nurse's round and roll call
	given     map[domain.CaseID]bool           // who got yesterday's dose
	noGrant   bool                             // the round says that her grant has ended
	tasks     map[string][]todo.TaskItem       // by login
}

// A round is a morning on which a nurse's pages showed a person.
type round struct {
	at    *balai
	pages pages
}

func (w *world) read(b *balai) pages {
	var now, before struct {
		Residents   []shift.Resident
		GrantNotice *struct{}
	}
	path := "/houses/" + string(b.house.ID) + "/shift"
	b.Must(nurse, http.MethodGet, path, nil, &now)
	if b.lastDose == w.day-1 {
		b.Must(nurse, http.MethodGet, path+"?day="+string(w.date().Plus(-1)), nil, &before)
	}
	out := pages{map[domain.CaseID]shift.Resident{}, map[domain.CaseID]bool{}, now.GrantNotice != nil, map[string][]todo.TaskItem{}}
	for _, row := range now.Residents {
		out.residents[row.Person.Case] = row
	}
	for _, row := range before.Residents {
		out.given[row.Person.Case] = slices.ContainsFunc(dosesOf(row), func(d shift.RoundDose) bool { return d.State == care.DoseTaken })
	}
	for _, login := range []string{nurse, lead, head} {
		out.tasks[login] = b.tasksOf(login)
	}
	return out
}

func (b *balai) tasksOf(login string) []todo.TaskItem {
	var list tasklist.TaskItems
	b.Must(login, http.MethodGet, "/errands", nil, &list)
	return list.Items
}

func dosesOf(row shift.Resident) (doses []shift.RoundDose) {
	if row.Medicines == nil {
		return nil
	}
	for _, round := range row.Medicines.Rounds {
		doses = append(doses, round.Doses...)
	}
	return doses
}

func offeredDoses(row shift.Resident) (offered []care.Slot) {
	for _, dose := range dosesOf(row) {
		if dose.Slot != nil && dose.Slot.Offered {
			offered = append(offered, *dose.Slot)
		}
	}
	return offered
}

func (b *balai) contacts(p *person) []caseload.RelatedPersonView {
	var circle caseload.Circle
	b.Must(lead, http.MethodGet, p.path(b, "/people"), nil, &circle)
	return circle.People
}

func (w *world) itemsOf(p *person, b *balai, row shift.Resident) map[item]bool {
	items := map[item]bool{{"bed", row.Bed}: true}
	for _, line := range row.Medicines.Status.Lines {
		items[item{"order", string(line.Line)}] = true
	}
	if allergies := row.Medicines.Allergies; allergies != nil {
		items[item{"allergy", allergies.To}] = true
	}
	for _, sign := range row.Person.Danger.Signs {
		items[item{"danger", string(sign.Kind)}] = true
	}
	for _, contact := range b.contacts(p) {
		if contact.Barred {
			items[item{"ban", string(contact.ID)}] = true
		}
	}
	return items
}

// has reports whether a user has a task of one of these kinds. With a person, it must name her.
func (g pages) has(login string, p *person, kinds ...string) bool {
	return slices.ContainsFunc(g.tasks[login], func(e todo.TaskItem) bool {
		isHers := p == nil || e.Name == p.name
		return isHers && slices.Contains(kinds, e.Kind)
	})
}

func (g pages) hasKey(login, key string) bool {
	return slices.ContainsFunc(g.tasks[login], func(e todo.TaskItem) bool { return e.Key == key })
}

// isNewToday reports whether a user has a new task of a kind, which need not name anybody.
func (b *balai) isNewToday(login, kind string) bool {
	return slices.ContainsFunc(b.today.tasks[login], func(e todo.TaskItem) bool {
		return e.Kind == kind && !b.yesterday.hasKey(login, e.Key)
	})
}

// isToldToday reports whether a user has a new task about the person's safety. An older one says nothing of today's loss.
func (b *balai) isToldToday(login string, p *person) bool {
	return b.isToldSince(b.yesterday, login, p)
}

// isToldSinceShown is isToldToday for a loss since the person was last on this balai's round. That is days ago if she was
// away, hidden or taken for dead meanwhile, and the task may have come on any of those days.
func (b *balai) isToldSinceShown(login string, p *person) bool {
	if p.lastRound.at != b {
		return b.isToldToday(login, p)
	}
	return b.isToldSince(p.lastRound.pages, login, p)
}

func (b *balai) isToldSince(before pages, login string, p *person) bool {
	return slices.ContainsFunc(b.today.tasks[login], func(e todo.TaskItem) bool {
		isOld := before.hasKey(login, e.Key)
		return !isOld && e.Name == p.name && tasktest.KindOf(e.Kind).Harm == todo.HarmSafety
	})
}

func (w *world) breach(p *person, format string, args ...any) {
	w.Helper()
	what := p.name + ": " + fmt.Sprintf(format, args...)
	if w.reported[what] { // most last for days
		return
	}
	w.reported[what] = true
	w.Errorf("day %d, %s\n%s", w.day, what, p.lastSteps())
}

func (w *world) check() {
	for _, b := range w.running() {
		b.yesterday, b.today = b.today, w.read(b)
	}
	for _, p := range w.people {
		if p.isLost {
			continue
		}
		w.checkConfidentiality(p)
		w.checkErased(p)
		if p.death != nil {
			w.checkDead(p)
		} else {
			w.checkTransfer(p)
			w.checkInCare(p)
		}
		w.checkLists(p)
		w.checkNextDose(p)
		w.noteChecked(p)
	}
	for _, p := range w.gone {
		w.checkGone(p)
	}
}

func (w *world) checkInCare(p *person) {
	switch b := p.sleepsAt; {
	case !p.isInCare(), b.isOff:
	case w.nurseMaySee(p, b):
		w.checkResident(p, b)
	default:
		w.checkHidden(p, b)
	}
}

func (w *world) checkResident(p *person, b *balai) {
	row, isListed := b.today.residents[p.cases[b]]
	if !isListed || row.Medicines == nil {
		w.breach(p, "she sleeps at %s, and is not on its round", b.Code)
		p.isLost = true
		return
	}
	items, awaited := w.itemsOf(p, b, row), map[item]bool{}
	isTold := b.isToldSinceShown(nurse, p) && b.isToldSinceShown(lead, p)
	roundWarns := p.transfer != nil && !w.inTouch(p.transfer) && row.Medicines.Copy.MayLackEntries()
	for was := range p.shown {
		isWarned, isUncopied := p.uncopied[was]
		neverCame := p.shownAt != b || p.awaited[was]
		switch {
		case items[was], w.doseStays(p, b, was), p.decided[was], p.stoppedFromAfar[was] == b:
		case isUncopied && isWarned:
			w.record(p, b, lostCare)
		case isUncopied:
			w.breach(p, "a restore has lost the %s, and nurse and lead are not told", was.kind)
		case neverCame && roundWarns:
			awaited[was] = true
		case p.built[was], was.kind == "dose":
			w.breach(p, "%s has lost its own %s", b.Code, was.kind)
		case !isTold:
			w.breach(p, "%s has lost the %s, and nurse and lead are not told", b.Code, was.kind)
		}
	}
	if len(p.built) > 0 && !isTold {
		w.breach(p, "the entry that %s has built on is taken back, and nurse and lead are not told", b.Code)
	}
	maps.Copy(items, awaited) // they must come when the outage ends
	p.shown, p.shownAt, p.awaited = items, b, awaited
	p.lastRound = round{b, b.today}
	maps.DeleteFunc(p.stoppedFromAfar, func(order item, _ *balai) bool { return !items[order] })
	clear(p.decided)
	clear(p.built)
	clear(p.uncopied)
	w.checkNowhereElse(p, b)
	w.checkAbsence(p, b, row)
	if !p.isAbsentFrom[b] {
		w.checkDose(p, b, row)
	}
}

// doseStays is false for all other items. Only yesterday's doses are read again.
func (w *world) doseStays(p *person, b *balai, was item) bool {
	isYesterdays := was.id == string(w.date().Plus(-1)) && p.shownAt == b
	return was.kind == "dose" && (!isYesterdays || b.today.given[p.cases[b]])
}

// checkNowhereElse demands that no other balai offers her dose, or counts her as present. One that cannot hear of
// her arrival must be phoned.
func (w *world) checkNowhereElse(p *person, b *balai) {
	isUnheard := p.transfer != nil && !w.inTouch(p.transfer)
	if isUnheard && b.today.has(lead, p, tasklist.NoteUnheard) {
		w.counts[unheardArrival]++
		return
	}
	for _, other := range w.running() {
		row, isListed := other.today.residents[p.cases[other]]
		switch {
		case other == b, !isListed:
		case len(offeredDoses(row)) > 0:
			w.breach(p, "she sleeps at %s, and %s offers her dose", b.Code, other.Code)
		case row.Person.Away == nil:
			w.breach(p, "she sleeps at %s, and is present in the roll call of %s", b.Code, other.Code)
		}
	}
}

// checkDose demands that today's dose is offered where she sleeps, or that the nurse is told why not.
func (w *world) checkDose(p *person, b *balai, row shift.Resident) {
	status := row.Medicines.Status
	if len(status.Lines) == 0 || len(offeredDoses(row)) > 0 {
		return
	}
	roundAsks := !status.BackAt.IsZero()
	if !roundAsks && !b.today.has(nurse, p, tasklist.ToCheckMedicines, tasklist.MedicinesHeld) {
		w.breach(p, "%s offers no dose, and its nurse is not told: %+v", b.Code, dosesOf(row))
	}
}

// checkHidden is for a resident whom the nurse may not see.
func (w *world) checkHidden(p *person, b *balai) {
	wasShown := p.shownAt == b
	p.shownAt = nil
	if wasShown {
		w.record(p, b, hiddenByGrant)
	}
	isTold := b.today.has(nurse, nil, "grant ended") && b.isToldSinceShown(lead, p)
	if wasShown && !isTold {
		w.breach(p, "an ended grant takes her off the round at %s, and nurse and lead are not told", b.Code)
	}
	if !b.today.noGrant {
		w.breach(p, "the round at %s does not say that the nurse's grant has ended", b.Code)
	}
	if len(b.chart(p).Status.Lines) > 0 && !b.today.has(head, nil, "no dose giver") {
		w.breach(p, "no nurse at %s may give her doses, and the head is not told", b.Code)
	}
}

func (w *world) checkConfidentiality(p *person) {
	for b, id := range p.cases {
		if b.isOff {
			continue
		}
		_, isListed := b.today.residents[id]
		tasks := fmt.Sprintf("%+v", b.today.tasks[nurse])
		isNamed := isListed || strings.Contains(tasks, p.name) || strings.Contains(tasks, string(id))
		if isNamed && !w.nurseMaySee(p, b) {
			w.breach(p, "the nurse at %s has no grant, and is told who she is", b.Code)
		}
	}
}

// want demands a task of one of these kinds that names her.
func (w *world) want(p *person, b *balai, login string, kinds ...string) {
	w.Helper()
	if !b.isOff && !b.today.has(login, p, kinds...) {
		w.breach(p, "the %s at %s lacks the task %q", login, b.Code, kinds)
	}
}

// checkTransferInOutage demands of each balai only what it can know by itself.
func (w *world) checkTransferInOutage(p *person) {
	switch x := p.transfer; p.place() {
	case lapsedThere:
		w.want(p, x.to, head, tasklist.LapsedHere, tasklist.CancelledHere)
	case lapsedOnRoad:
		w.want(p, x.from, lead, tasklist.ToLocate)
	case onTheRoad:
		if w.day > x.departed+2 {
			w.want(p, x.from, lead, tasklist.ArrivalLate, tasklist.ToLocate)
		}
	}
}

// checkAway demands that the end of her transfer has not brought back somebody who is on the road.
func (w *world) checkAway(p *person) {
	b := p.transfer.from
	row, isListed := b.today.residents[p.cases[b]]
	if isListed && (row.Person.Away == nil || len(offeredDoses(row)) > 0) {
		w.breach(p, "she is on the road, and %s counts her as present", b.Code)
	}
}

// checkTransfer demands the tasks for somebody who is between two balai.
func (w *world) checkTransfer(p *person) {
	x := p.transfer
	want := func(b *balai, login, kind string) { w.want(p, b, login, kind) }
	switch {
	case x == nil || x.isOffered:
	case !w.inTouch(x):
		w.checkTransferInOutage(p)
	case x.isCancelled && x.arrived != 0:
		want(x.from, lead, tasklist.ToBringBack)
		want(x.to, head, tasklist.CancelledHere)
	case x.lapsed != 0 && x.arrived != 0:
		want(x.from, head, "offer again")
		want(x.to, head, "lapsed here")
	case x.lapsed != 0:
		w.checkAway(p)
		want(x.from, lead, "locate after lapse")
		if w.nurseMaySee(p, x.from) {
			want(x.from, nurse, "locate after lapse")
		}
	case x.arrived != 0:
		if w.day > x.arrived+3 {
			want(x.from, head, "handover late")
			want(x.to, head, "handover late")
		}
	case x.departed != 0:
		want(x.to, lead, tasklist.Travels)
		if w.day > x.departed+2 {
			want(x.from, lead, "arrival late")
			want(x.to, lead, "arrival late")
		}
	}
}
