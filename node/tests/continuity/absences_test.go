package continuity

import (
	"net/http"

	"serasi/node/care/shift"
	"serasi/node/cases/journey"
	"serasi/node/domain/care"
	"serasi/node/tests/nodetest/carepages"
)

const (
	goesToHospital = "goes to hospital"
	goesOnLeave    = "goes on leave"
	movesWhileAway = "gets another bed while she is away"
	carePagesRead  = "the pages of her care are read"
)

// followAbsence records a stay in hospital, a leave, the return or another bed. Transfers, deaths and outages go on meanwhile.
func (w *world) followAbsence(p *person) {
	b := p.sleepsAt
	canRecord := p.isInCare() && !p.isLost && p.death == nil
	if !canRecord || w.outage != nil {
		return
	}
	switch draw := w.absences.IntN(100); {
	case p.isAbsentFrom[b] && draw < 35:
		w.takeRollCall(p, shift.Present, "returns")
	case p.isAbsentFrom[b] && draw < 60:
		w.moveBed(p)
	case p.isAbsentFrom[b]:
	case draw < 2:
		w.takeRollCall(p, "rumah sakit", goesToHospital)
	case draw < 4:
		w.takeRollCall(p, "izin", goesOnLeave)
	}
}

func (w *world) takeRollCall(p *person, state, event string) {
	b := p.sleepsAt
	call := shift.RollCall{Changes: []shift.RollCallChange{{Case: p.cases[b], State: state}}}
	b.Must(lead, http.MethodPost, "/houses/"+string(b.house.ID)+"/roll-call", call, nil)
	p.isAbsentFrom[b] = state != shift.Present
	w.record(p, b, event)
}

// moveBed changes between the two beds that have her number.
func (w *world) moveBed(p *person) {
	b := p.sleepsAt
	var file care.File
	b.Must(lead, http.MethodGet, p.path(b, "/stays"), nil, &file)
	stay, bed := care.LatestStay(file.Care.Stays, file.Here), b.house.Beds[p.number].ID
	if stay.Data.Bed == bed {
		bed = b.house.Beds[peopleCount+p.number].ID
	}
	b.Must(lead, http.MethodPost, p.path(b, "/stays/move"), at(stay.Version, care.Admission{Bed: bed, From: w.date()}), nil)
	w.record(p, b, movesWhileAway)
}

// checkAbsence demands that she is away from the balai of her bed exactly from the recorded absence to the recorded return.
func (w *world) checkAbsence(p *person, b *balai, row shift.Resident) {
	away := row.Person.Away
	switch {
	case p.isAbsentFrom[b] && (away == nil || len(offeredDoses(row)) > 0):
		w.breach(p, "nobody has recorded her return, and %s counts her as present", b.Code)
	case !p.isAbsentFrom[b] && away != nil && !journey.Explains(away):
		w.breach(p, "she is at %s, whose roll call says %q", b.Code, away.Kind)
	}
}

// checkNextDose demands that no balai names a next dose while its roll call has her away. After each of her steps it also
// reads the pages.
func (w *world) checkNextDose(p *person) {
	hasNewStep := len(p.history) > p.stepsRead
	p.stepsRead = len(p.history)
	for _, b := range w.running() {
		row, isListed := b.today.residents[p.cases[b]]
		if !isListed {
			continue
		}
		if row.Person.Away != nil && carepages.HasNextDose(row) {
			w.breach(p, "she is away from %s, which names her next dose", b.Code)
		}
		if hasNewStep {
			w.checkCarePages(p, b, row)
		}
	}
}

func (w *world) checkCarePages(p *person, b *balai, row shift.Resident) {
	browser := w.signIn(b, lead)
	defer browser.CloseIdleConnections()
	w.counts[carePagesRead]++
	id, house, isAway := p.cases[b], "/wisma/"+string(b.house.ID), row.Person.Away != nil
	if carepages.SaysPresent(carepages.Rows(w.open(browser, b, house))[id]) == isAway {
		w.breach(p, "she is away from %s: %t, and the page of its roll call differs", b.Code, isAway)
	}
	if !isAway {
		return
	}
	for _, path := range []string{house + "/obat?pm=" + string(id), "/kasus/" + string(id) + "/layanan", "/kasus/" + string(id) + "/obat"} {
		if carepages.NamesNextDose(w.open(browser, b, path)) {
			w.breach(p, "she is away from %s, and %s names her next dose", b.Code, path)
		}
	}
}
