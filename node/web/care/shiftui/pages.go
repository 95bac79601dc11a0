// Package shiftui serves a dormitory's shift page, attendance lists, and the assignment of staff to dormitories and courses.
package shiftui

import (
	"serasi/node/care/shift"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web"
)

// visit is a request, with the services that these pages use.
type visit struct {
	*web.Visit
	Deps

	names   map[domain.UserID]string // see colleagues
	stamper web.Stamper              // only the round has one
}

// Deps are what these pages need.
type Deps struct {
	Shifts   *shift.Service
	Cases    *caseload.Cases
	Accounts *access.Accounts
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.Visit) *visit { return &visit{Visit: v, Deps: d} })
	r.Page("GET /wisma/{row}", web.Unfilled((*visit).showRollCall), "getShift", access.Assist)
	r.Page("POST /wisma/{row}", (*visit).takeRollCall, "takeRollCall", access.Assist)
	r.Page("GET /wisma/{row}/obat", (*visit).roundPage, "getShift", access.Assist)
	r.Page("GET /wisma/{row}/obat/{id}", (*visit).dosesPage, "getShift", access.Assist)
	r.Page("POST /wisma/{row}/obat/{id}", (*visit).recordRound, "recordRound", access.Assist)
	r.Page("POST /wisma/{row}/obat/{id}/batal", (*visit).takeBackRound, "takeBackRound", access.Assist)
	r.Page("POST /wisma/{row}/masih/{id}", (*visit).disputeArrival, "disputeArrival", access.Assist)
	r.Page("GET /wisma/{row}/catatan", (*visit).notesPage, "getShift", access.Assist)
	r.Page("POST /wisma/{row}/catatan", (*visit).addNotes, "addDailyNotes", access.Assist)
	r.Page("GET /wisma/{row}/cetak", (*visit).paperListPage, "getShift", access.Assist)
	r.Page("GET /wisma/{row}/kartu-obat", (*visit).chartsPage, "getDoseCharts", access.Assist)

	r.Page("GET /kursus/{row}/hadir", web.Unfilled((*visit).showAttendance), "getAttendance", access.Assist)
	r.Page("POST /kursus/{row}/hadir", (*visit).recordAttendance, "recordAttendance", access.Assist)
	r.Page("GET /sesi-kelompok", (*visit).groupSessionPage, "listAssisted listWorkplaces", access.Assist)
	r.Page("POST /sesi-kelompok", (*visit).recordGroupSession, "recordGroupSession", access.Assist)

	r.Page("GET /penugasan/{row}", web.Unfilled((*visit).showStaff), "listWorkplaceStaff", domain.ReadStatus)
	r.Page("POST /penugasan/{row}", (*visit).assignStaff, "assignStaff", domain.SetDuty)
	r.Page("POST /penugasan/{row}/obat", (*visit).allowDoses, "assignStaff", domain.SetDuty)
	r.Page("POST /penugasan/{row}/akhiri", (*visit).endAssignment, "endAssignment", domain.SetDuty)

	r.Page("GET /dampingan/{id}/foto", (*visit).portrait, "getPortrait", access.Assist)
	r.Page("POST /kasus/{id}/foto", (*visit).setPortrait, "setPortrait", domain.AddToCase)
	return r.Section()
}
