package features_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"serasi/node/care/shift"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestAccessFollowsTheBedAndTheAssignment(t *testing.T) {
	atShiftBalai(t, func(_ *testing.T, b shiftBalai) {
		stays, moves, dies := b.admit("Kasmin", 0), b.admit("Paimin", 1), b.admit("Rasmin", 2)
		for _, id := range []domain.CaseID{stays, moves, dies} {
			b.prescribe(id, "Amlodipin 5 mg")
			b.wantAccess(true, "yanti", id)
		}
		b.wantTasks("wulan", tasklist.ToGiveDose, 1)
		b.wantAccess(false, "yanti", b.Open("Slamet", nil).ID)
		elsewhere := care.Admission{Bed: b.addDormitory("Melati").Beds[0].ID, From: b.today()}
		b.post("worker", casePath(moves, "/stays/move"), nodetest.At{Version: 1, Body: elsewhere})
		b.wantAccess(false, "yanti", moves)
		b.Close(b.caseOf(dies))
		b.wantAccess(false, "yanti", dies)
		b.unassign("wulan")
		b.wantAccess(false, "wulan", stays)
		b.wantTasks("wulan", tasklist.ToGiveDose, 0)

		standIn := access.NewAssignments{Staff: []access.Assignee{b.staff["wulan"]}, Until: b.Now().Add(time.Hour)}
		b.post("head", staffPath(b.house.ID), standIn)
		b.wantAccess(true, "wulan", stays)
		b.wantTasks("wulan", tasklist.ToGiveDose, 1)
		b.SetClock(2 * time.Hour)
		b.wantAccess(false, "wulan", stays)
		b.wantAccess(true, "yanti", stays)
	})
}

func TestAnAssignmentShowsWhatATeamMemberSees(t *testing.T) {
	atShiftBalai(t, func(t *testing.T, b shiftBalai) {
		id := b.admit("Kasmin", 0)
		b.prescribe(id, "Amlodipin 5 mg")
		b.Note(id, "progress", "Banyak utang")
		b.post("wulan", casePath(id, "/incident-reports"), object{"event": "menyakiti diri", "account": "Luka di lengan"})
		for assigned, role := range map[string]domain.Role{"yanti": staffing.Nurse, "painem": staffing.Carer} {
			b.post("head", casePath(id, "/team"), b.hire(string(role), role))
			paths := []string{"/assisted/" + string(id), "/cases?q=Kasmin", "/errands", b.dormitoryPath("/shift?with=notes")}
			for _, part := range []string{"", "/medicines", "/danger", "/notes", "/timeline", "/documents"} {
				paths = append(paths, casePath(id, part))
			}
			for _, path := range paths {
				got, want := b.text(assigned, path), b.text(string(role), path)
				if clock.ReplaceAllString(got, "") != clock.ReplaceAllString(want, "") || strings.Contains(got, "utang") {
					t.Errorf("%s gives the assigned %s\n%s\nand the team member\n%s", path, role, got, want)
				}
			}
		}
		seen := b.text("painem", b.dormitoryPath("/shift?with=notes")) + b.text("painem", b.dormitoryPath("/dose-charts"))
		if strings.Contains(seen, "Amlodipin") || strings.Contains(seen, "Luka") {
			t.Errorf("the carer reads %s", seen)
		}
		b.wantTasks("yanti", tasklist.InDanger, 1)
	})
}

var clock = regexp.MustCompile(`"since":"[^"]*"`)

func TestAnAssignmentNeverOpensTheFile(t *testing.T) {
	atShiftBalai(t, func(t *testing.T, b shiftBalai) {
		id := b.admit("Kasmin", 0)
		both := client.NewUser{Login: "ganda", Name: "Uji", Roles: domain.StringsOf(domain.Worker, staffing.Nurse), Password: nodetest.Password}
		user, err := b.As("admin").CreateUser(t.Context(), both)
		if err != nil {
			t.Fatal(err)
		}
		b.assign(b.house.ID, access.Assignee{User: domain.UserID(user.ID), As: staffing.Nurse})
		if _, err := b.SignIn("ganda").GetCase(t.Context(), string(id)); !client.IsStatus(err, http.StatusForbidden) {
			t.Errorf("a social worker who is the nurse of the house opens the case: %v", err)
		}
		path := staffPath(b.house.ID)
		for _, wrong := range []access.Assignee{
			{User: b.Worker(), As: domain.Worker}, {User: b.staff["painem"].User, As: staffing.Nurse}, b.hire("gunawan", staffing.Instructor),
		} {
			b.refuses(http.StatusUnprocessableEntity, "head", path, access.NewAssignments{Staff: []access.Assignee{wrong}})
		}
		for _, login := range []string{"worker", "yanti", "admin"} {
			b.refuses(http.StatusForbidden, login, path, access.NewAssignments{Staff: []access.Assignee{b.staff["yanti"]}})
		}
		b.refuses(http.StatusForbidden, "gunawan", b.dormitoryPath("/roll-call"), shift.RollCall{})
	})
}

func TestAConfidentialResidentKeepsTheGrant(t *testing.T) {
	atShiftBalai(t, func(t *testing.T, b shiftBalai) {
		b.prescribe(b.admit("Kasmin", 0), "Amlodipin 5 mg")
		view := func() string {
			all := b.text("yanti", b.dormitoryPath("/shift")) + b.text("yanti", b.dormitoryPath("/dose-charts")) + b.text("yanti", "/day")
			return clock.ReplaceAllString(all, "")
		}
		before := view()
		id := b.admit("Paimin", 1)
		round := b.prescribe(id, "Dolutegravir 50 mg")
		b.wantTasks("worker", tasklist.MedicinesUnseen, 0)
		b.hide(id)
		b.wantAccess(false, "yanti", id)
		if after := view(); after != before {
			t.Errorf("the resident changes what the nurse sees, from\n%s\nto\n%s", before, after)
		}
		b.refuses(http.StatusNotFound, "yanti", casePath(id, "/rounds"), round)
		b.wantTasks("worker", tasklist.MedicinesUnseen, 1)
		b.wantTasks("worker", tasklist.ToGiveDose, 1)

		b.post("head", "/grants", object{"user": b.staff["yanti"].User, "group": "HIV", "until": b.Now().Add(time.Hour), "why": "memberi obat"})
		b.wantAccess(true, "yanti", id)
		b.wantAccess(false, "wulan", id)
		b.wantTasks("worker", tasklist.MedicinesUnseen, 0)
		b.SetClock(2 * time.Hour)
		b.wantTasks("worker", tasklist.MedicinesUnseen, 1)
	})
}

func TestTheReviewAfterARestoreEndsAnAssignment(t *testing.T) {
	atShiftBalai(t, func(_ *testing.T, b shiftBalai) {
		id := b.admit("Kasmin", 0)
		var place access.WorkplaceStaff
		b.Must("head", http.MethodGet, staffPath(b.house.ID), nil, &place)
		hers, _ := domain.First(place.Staff, func(s access.StaffAssignment) bool { return s.User == b.staff["wulan"].User })
		saved := b.Backup()
		b.Stop()
		b.RestoreSuspended(saved)
		b.Start()
		b.PassReview("assignment:" + hers.ID)
		b.wantAccess(false, "wulan", id)
		b.wantAccess(true, "yanti", id)
	})
}

func TestATransferEndsAccess(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		b := furnish(t, nodetest.Start(t, nil, "TMG", "KPG"))
		id, next := b.admit("Kasmin", 0), b.cluster.Of("KPG")
		b.assign(b.addCourse(id), b.staff["yanti"])
		round := b.prescribe(id, "Amlodipin 5 mg")
		handoff := b.Offer(id, "KPG", nil).ID
		next.WaitStage(handoff, "offered")
		b.post("yanti", casePath(id, "/rounds"), round) // care goes on until the person leaves
		b.post("painem", b.dormitoryPath("/notes"), shift.DailyNotes{Notes: []shift.DailyNote{{Case: id, Text: "Sudah berkemas"}}})
		next.Act(handoff, "accept", nil)
		next.WaitPacket(handoff)
		next.Act(handoff, "receive", nil)
		b.cluster.WaitFor("the handover", func() bool { return b.caseOf(id).State == domain.HandedOver })
		b.wantAccess(false, "yanti", id)
	})
}
