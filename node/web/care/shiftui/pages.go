// Package shiftui serves a dormitory's shift page, attendance lists, and the assignment of staff to dormitories and courses.
package shiftui

import (
	"serasi/node/care/shift"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/web"
)

// pageRequest is a request, with the services that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps

	names   map[domain.UserID]string // see colleagues
	stamper web.Stamper              // only the round has one
}

// Deps are what these pages need.
type Deps struct {
	Shifts   *shift.Service
	Cases    *caseload.Cases
	Accounts *access.Accounts
	Tasks    *tasklist.Index
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET /wisma/{row}", web.Unfilled((*pageRequest).showRollCall), "getShift", access.Assist)
	r.Page("POST /wisma/{row}", (*pageRequest).takeRollCall, "takeRollCall", access.Assist)
	r.Page("GET /wisma/{row}/obat", (*pageRequest).roundPage, "getShift listArrivals", access.Assist)
	r.Page("GET /wisma/{row}/obat/{id}", (*pageRequest).dosesPage, "getShift", access.Assist)
	r.Page("POST /wisma/{row}/obat/{id}", (*pageRequest).recordRound, "recordRound", access.Assist)
	r.Page("POST /wisma/{row}/obat/{id}/batal", (*pageRequest).takeBackRound, "takeBackRound", access.Assist)
	r.Page("POST /wisma/{row}/masih/{id}", (*pageRequest).disputeArrival, "disputeArrival", access.Assist)
	r.Page("GET /wisma/{row}/catatan", (*pageRequest).notesPage, "getShift", access.Assist)
	r.Page("POST /wisma/{row}/catatan", (*pageRequest).addNotes, "addDailyNotes", access.Assist)
	r.Page("GET /wisma/{row}/cetak", (*pageRequest).paperListPage, "getShift", access.Assist)
	r.Page("GET /wisma/{row}/kartu-obat", (*pageRequest).chartsPage, "getDoseCharts", access.Assist)

	r.Page("GET /kursus/{row}/hadir", web.Unfilled((*pageRequest).showAttendance), "getAttendance", access.Assist)
	r.Page("POST /kursus/{row}/hadir", (*pageRequest).recordAttendance, "recordAttendance", access.Assist)
	r.Page("GET /sesi-kelompok", (*pageRequest).groupSessionPage, "listAssisted listWorkplaces", access.Assist)
	r.Page("POST /sesi-kelompok", (*pageRequest).recordGroupSession, "recordGroupSession", access.Assist)

	r.Page("GET /penugasan/{row}", web.Unfilled((*pageRequest).showStaff), "listWorkplaceStaff", domain.ReadStatus)
	r.Page("POST /penugasan/{row}", (*pageRequest).assignStaff, "assignStaff", domain.SetDuty)
	r.Page("POST /penugasan/{row}/obat", (*pageRequest).allowDoses, "assignStaff", domain.SetDuty)
	r.Page("POST /penugasan/{row}/akhiri", (*pageRequest).endAssignment, "endAssignment", domain.SetDuty)

	r.Page("GET /dampingan/{id}/foto", (*pageRequest).portrait, "getPortrait", access.Assist)
	r.Page("POST /kasus/{id}/foto", (*pageRequest).setPortrait, "setPortrait", domain.AddToCase)
	return r.Section()
}
