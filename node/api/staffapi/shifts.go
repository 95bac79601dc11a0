package staffapi

import (
	"serasi/node/care/shift"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/paging"
	"serasi/node/platform/access"
)

// ShiftCalls returns the calls about the staff and the daily work of houses and courses.
func ShiftCalls(shifts *shift.Service, cases *caseload.Cases, accounts *access.Accounts) Calls {
	return func(a *API) {
		r := a.chapter("professions")
		workplaceRoutes(r, cases, accounts)
		dormitoryShiftRoutes(r, shifts)
		attendanceRoutes(r, shifts)
	}
}

func workplaceRoutes(r chapter, cases *caseload.Cases, accounts *access.Accounts) {
	r.get("/workplaces", "listWorkplaces", domain.ReadStatus).does("The houses and courses to which you are assigned",
		passActor(cases.Assistance().Workplaces))
	r.get("/workplaces/{id}/staff", "listWorkplaceStaff", domain.ReadStatus).does("Who is assigned to a house or a course",
		passID(accounts.StaffAt))
	r.post("/workplaces/{id}/staff", "assignStaff", domain.SetDuty).does("Assign staff; their access follows the bed or the enrolment",
		passIDBody(accounts.AssignStaff))
	r.delete("/workplaces/{id}/staff/{user}", "endAssignment", domain.SetDuty).does("Take a colleague off a house or a course",
		noInput(func(c call) (noContent, error) {
			return done(accounts.EndAssignment(c, c.by, care.ID(c.id()), domain.UserID(c.param("user"))))
		}))
}

func dormitoryShiftRoutes(r chapter, shifts *shift.Service) {
	r.get("/houses/{id}/shift", "getShift", access.Assist).does("The residents whom you help, their doses, and what has happened",
		withParams(func(c call, q shiftQuery) (shift.DormitoryShift, error) {
			query := shift.Query{Case: domain.CaseID(q.Case), Day: domain.Day(q.Day), Days: q.Days, Notes: q.With == "notes"}
			query.Paper = q.With == "paper"
			return shifts.Dormitory(c, c.by, care.ID(c.id()), query)
		}))
	r.get("/houses/{id}/dose-charts", "getDoseCharts", access.Assist).does("The doses of a month",
		withParams(func(c call, q doseChartsQuery) (shift.DoseCharts, error) {
			return shifts.Charts(c, c.by, care.ID(c.id()), q.Month, domain.CaseID(q.Case))
		}))
	r.post("/houses/{id}/roll-call", "takeRollCall", access.Assist).does("Say who is away or back; a missing person gets an incident",
		withBody(func(c call, b shift.RollCall) (noContent, error) {
			return done(shifts.TakeRollCall(c, c.by, care.ID(c.id()), b))
		}))
	r.post("/houses/{id}/still-here", "disputeArrival", access.Assist).does(
		"Say that a resident is still here, although another balai has recorded their arrival",
		withBody(func(c call, b shift.StillHere) (noContent, error) {
			return done(shifts.DisputeArrival(c, c.by, care.ID(c.id()), b))
		}))
	r.post("/houses/{id}/notes", "addDailyNotes", access.Assist).does("Write a progress note for each of several residents",
		withBody(func(c call, b shift.DailyNotes) (noContent, error) {
			return done(shifts.AddNotes(c, c.by, care.ID(c.id()), b))
		}))
	r.post("/cases/{id}/portrait", "setPortrait", domain.AddToCase).does("Choose the photo by which the team recognises the person",
		withBody(func(c call, b shift.PortraitChoice) (noContent, error) {
			return done(shifts.SetPortrait(c, c.by, c.caseID(), b))
		}))
	r.get("/cases/{id}/portrait", "getPortrait", access.Assist, streams).does("That photo as a small JPEG",
		noInput(func(c call) (download, error) {
			picture, err := shifts.Portrait(c, c.by, c.caseID())
			return sendFile(paging.File{Name: "foto.jpg", Media: "image/jpeg", Content: picture}, err)
		}))
}

func attendanceRoutes(r chapter, shifts *shift.Service) {
	r.get("/courses/{id}/attendance", "getAttendance", access.Assist).does("Who attended a course on a day",
		withParams(func(c call, q chartQuery) (shift.AttendanceList, error) {
			return shifts.Attendance(c, c.by, care.ID(c.id()), domain.Day(q.Day))
		}))
	r.post("/courses/{id}/attendance", "recordAttendance", access.Assist).does("Record attendance; each counts as a service",
		withBody(func(c call, b shift.Attendance) (noContent, error) {
			return done(shifts.RecordAttendance(c, c.by, care.ID(c.id()), b))
		}))
	r.post("/group-sessions", "recordGroupSession", access.Assist).does("Record one service for each person who attended a session",
		withBody(func(c call, b shift.GroupSession) (noContent, error) {
			return done(shifts.RecordGroupSession(c, c.by, b))
		}))
}

type shiftQuery struct {
	Case hexID  `query:"case" doc:"Only this resident"`
	Day  string `query:"day" maxLength:"10" doc:"All doses of this day, at most seven days ago"`
	Days int    `query:"days" minimum:"1" maximum:"7" doc:"How far back the events go; without it: one day"`
	With string `query:"with" enum:"notes,paper" doc:"notes: also those of the last 24 hours. paper: also who is printed alone"`
}

type doseChartsQuery struct {
	Month string `query:"month" maxLength:"7" doc:"2026-11; without it: this month"`
	Case  hexID  `query:"case" doc:"Only this resident"`
}
