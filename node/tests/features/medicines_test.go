package features_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"serasi/node/care/medicines"
	"serasi/node/care/shift"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/staffing"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestAReturnAsksWhatWasGivenElsewhere(t *testing.T) {
	withResident(t, func(r resident) {
		line := r.add(order("Glibenklamid", "1", "07:00 12:00 19:00"))
		r.clock(jan(2, 9, 0))
		r.rollCall("rumah sakit")
		r.clock(jan(3, 18, 30))
		r.wantOpen("2 07:00 [away late]")
		r.rollCall("hadir")
		chart := r.chart("")
		r.same([]any{chart.OpenDoses[0].Holds, chart.Return[0].Time, chart.ReturnOthers}, "[[return] 12:00 3]")
		last := taken(line, "12:00")
		last.GivenAt = jan(3, 16, 30)
		r.post("/doses/return", medicines.ReturnReport{Doses: []medicines.NewDose{last}, Others: care.DoseUnknown, Changed: "yes"}, nil)
		r.wantOpen("3 19:00 [unreconciled gap], 2 07:00 [unreconciled gap late]")
		r.step(line, "/continue", nil)
		r.clock(jan(3, 19, 0))
		r.wantOpen("3 19:00 [], 2 07:00 [late]")
	})
}

func TestARareDoseStaysUntilItIsGiven(t *testing.T) {
	withResident(t, func(r resident) {
		r.assign("yanti", staffing.Nurse)
		line := r.add(order("Haloperidol dekanoat", "1", "09:00", "everyDays", 28))
		r.clock(jan(2, 8, 30))
		r.step(line, "", order("Haloperidol dekanoat", "1", "06:00"))
		dose := medicines.NewDose{Medicine: line, Day: "2027-01-02", Time: "06:00", Outcome: care.DoseRefused}
		r.write(dose)
		r.clock(jan(12, 10, 0))
		r.post("/doses/backlog", medicines.BacklogAnswer{Before: r.Now(), Outcome: care.DoseUnknown, Remark: "kertas hilang"}, nil)
		r.same(r.chart("").Status.Overdue[0].State, "refused")
		r.same([]int{len(r.tasks("yanti", tasklist.ToGiveDose)), len(r.tasks("worker", tasklist.ToGiveDose))}, "[1 1]")
		dose.Outcome, dose.Corrects, dose.GivenAt = care.DoseTaken, 1, r.Now()
		r.same(r.write(dose).Flags, "[late]")
		r.wantOpen("")
		r.wantDoses(3, 50, "30 06:00 1")
		r.step(line, "", order("Haloperidol dekanoat", "1", "06:00", "everyMonths", 1))
		r.wantDoses(3, 50, "12 Feb 06:00 1")
	})
}

func TestAMedicineThatIsListedAgainIsNotDueAgain(t *testing.T) {
	withResident(t, func(r resident) {
		line := r.add(order("Haloperidol 2 mg", "1", "19:00"))
		r.clock(jan(2, 19, 0))
		r.write(taken(line, "19:00"))
		r.step(line, "/stop", object{"why": "diturunkan"})
		var preview medchart.Preview
		r.post("/medicine-preview", object{"order": order("Haloperidol 1,5 mg", "1", "19:00")}, &preview)
		r.same([]any{preview.Last.Given.What, len(preview.Next), preview.Next[0].Day, len(preview.Stops)}, "[Haloperidol 2 mg, 1 3 2027-01-03 1]")
		line = r.add(order("Haloperidol 1,5 mg", "1", "19:00"))
		r.wantOpen("")

		r.clock(jan(3, 19, 0))
		twice := r.add(order("haloperidol 1,5 mg tablet", "1", "19:00"))
		r.wantOpen("3 19:00 [duplicate], 3 19:00 [duplicate]")
		r.step(twice, "/stop", object{"why": "ganda", "at": jan(3, 18, 0)})
		r.step(line, "/continue", nil)
		r.wantOpen("3 19:00 [stop]")
		r.step(line, "/confirm", object{"basis": r.chart("").Basis})
		r.wantOpen("3 19:00 []")
	})
}

func TestTheGuardOfAnAsNeededDoseLooksAcrossMidnight(t *testing.T) {
	withResident(t, func(r resident) {
		r.assign("yanti", staffing.Nurse)
		dose := taken(r.add(order("Diazepam", "1", "", "minGap", 360)), "")
		r.clock(jan(2, 23, 59))
		r.write(dose)
		r.clock(jan(3, 0, 0))
		r.refuses(http.StatusConflict, "yanti", r.path("/doses"), dose)
		r.same(r.write(dose).Time, "23:59")
		r.clock(jan(3, 1, 0))
		dose.IfOffered = true
		r.refuses(http.StatusConflict, "yanti", r.path("/doses"), dose)
		dose.IfOffered = false
		r.same(r.write(dose).Flags, "[gap]")
		dose.Day, dose.Time = "2027-01-02", "09:15"
		r.write(dose)
		r.wantDoses(2, 3, "2 09:15 1, 2 23:59 1, 3 01:00 1")
	})
}

func TestAHouseThatRecordsNothingGetsOneTask(t *testing.T) {
	withResident(t, func(r resident) {
		for bed := 1; bed < 6; bed++ {
			r = r.neighbour(bed)
			r.add(order("Metformin", "1", "07:00 12:00 19:00"))
		}
		r.clock(jan(61, 21, 0))
		r.same(len(r.tasks("worker", tasklist.ToGiveDose)), "1")
		r.assign("yanti", staffing.Nurse)
		tasks := r.tasks("yanti", tasklist.ToGiveDose)
		r.same([]any{len(tasks), tasks[0].Count, tasks[0].Since.Equal(jan(2, 7, 0)), r.chart("").OpenCount}, "[1 5 true 180]")
		var house shift.DormitoryShift
		r.Must("yanti", http.MethodGet, "/houses/"+string(r.house.ID)+"/shift?case="+string(r.id), nil, &house)
		r.same(house.Events[len(house.Events)-1].State, shift.StillOpen)

		r.post("/doses/backlog", medicines.BacklogAnswer{Before: jan(61, 19, 0), Outcome: care.DoseUnknown, Remark: "kertas hilang"}, nil)
		r.wantOpen("2 19:00 []")
		r.same(r.chart("2027-01-09").Rows[0].Slots[0].Written[0].By, string(r.Worker()))
	})
}

func TestARetractedRoundLeavesTheDigest(t *testing.T) {
	withResident(t, func(r resident) {
		line := r.add(order("Metformin", "1", "07:00", "until", "2027-01-02"))
		r.clock(jan(2, 7, 0))
		r.write(taken(line, "07:00"))
		r.clock(jan(9, 7, 0))
		r.setAllergies(object{})
		r.wantOpen("")
		var entries struct{ Items []caseload.FileEntry }
		r.Must("worker", http.MethodGet, r.path("/entries?kind=rounds"), nil, &entries)
		r.post("/retractions", caseload.NewRetraction{Entry: entries.Items[0].ID, Reason: "wrong-person"}, nil)
		r.wantOpen("2 07:00 [ended late]")
	})
}

func TestTheHeadLetsACarerGiveDoses(t *testing.T) {
	withResident(t, func(r resident) {
		carer := r.assign("painem", staffing.Carer)
		dose, secret := taken(r.add(order("Metformin", "1", "05:00")), "05:00"), taken(r.add(order("TLD", "1", "05:00")), "05:00")
		r.setAllergies(object{"to": "nevirapin, udang"})
		r.refuses(http.StatusForbidden, "painem", r.path("/doses"), dose)
		carer.GivesDoses = true
		r.refuses(http.StatusUnprocessableEntity, "supervisor", r.staffPath(), access.NewAssignments{Staff: []access.Assignee{carer}})
		r.Must("head", http.MethodPost, r.staffPath(), access.NewAssignments{Staff: []access.Assignee{carer}}, nil)
		house := "/houses/" + string(r.house.ID)
		for _, path := range []string{r.path("/medicines"), house + "/shift", house + "/dose-charts"} {
			var text json.RawMessage
			r.Must("painem", http.MethodGet, path, nil, &text)
			has := func(word string) bool { return strings.Contains(string(text), word) }
			r.same([]bool{has("Metformin"), has("udang"), has("TLD"), has("nevirapin")}, "[true true false false]")
		}
		r.same(len(r.tasks("painem", tasklist.ToGiveDose)), "1")
		r.Must("painem", http.MethodPost, r.path("/doses"), dose, nil)
		r.same([]int{len(r.tasks("painem", tasklist.ToGiveDose)), len(r.tasks("worker", tasklist.ToGiveDose))}, "[0 1]")
		r.refuses(http.StatusNotFound, "painem", r.path("/doses"), secret)
		r.refuses(http.StatusForbidden, "painem", r.path("/medicines"), order("Diazepam", "1", ""))
		carer.GivesDoses = false
		r.Must("supervisor", http.MethodPost, r.staffPath(), access.NewAssignments{Staff: []access.Assignee{carer}}, nil)
		r.refuses(http.StatusForbidden, "painem", r.path("/doses"), dose)
	})
}

func TestAnAllergyInAWarningOrAFormCounts(t *testing.T) {
	withResident(t, func(r resident) {
		r.setAllergies(object{})
		r.add(order("Ibuprofen", "1", "05:00"))
		r.wantOpen("2 05:00 []")
		r.same(len(r.tasks("worker", tasklist.MedicinesHeld)), "0")
		var sheet struct{ ID string }
		r.post("/forms", object{"form": "F3"}, &sheet)
		answers := nodetest.At{Body: object{"values": object{"riwayat": []string{"Asma. Alergi ibuprofen sejak kecil"}}}}
		r.Must("worker", http.MethodPut, r.path("/forms/"+sheet.ID+"/sections/biologis"), answers, nil)
		r.same(len(r.tasks("worker", tasklist.MedicinesHeld)), "1")
		before, _ := r.Case(r.id)
		r.Edit(before.Case, domain.Patch{Alert: new("Alergi penisilin: beri tahu klinik")})
		after, _ := r.Case(r.id)
		r.same(after.Protection.Allergies.To, "penisilin, ibuprofen")
		r.refuses(http.StatusUnprocessableEntity, "worker", r.path("/medicines"), order("Penicillin V 250 mg", "1", "07:00"))

		r.setAllergies(object{"to": "Penicillin"})
		r.wantOpen("2 05:00 [allergy]")
		r.setAllergies(object{"to": "Penicillin", "strikeOut": r.chart("").Unlisted[0].ID})
		r.wantOpen("2 05:00 []")
		r.same([]any{r.chart("").Allergies.Data.To, len(r.tasks("worker", tasklist.MedicinesHeld))}, "[Penicillin 0]")
	})
}

// The sender is cut off, and then off at the arrival, so its stop and its allergy come after the destination's own entries.
func TestALateStopAndALateAllergyWin(t *testing.T) {
	virtual.TestAt(t, jan(2, 5, 0), func(t *testing.T) {
		cluster := nodetest.Start(t, nil, "TMG", "GWA", "MGL")
		sender, next := firstResident(t, cluster.Of("TMG")), resident{Balai: cluster.Of("GWA"), t: t}
		sender.setAllergies(object{})
		stopped, kept := sender.add(order("Amoksisilin", "1", "07:00")), sender.add(order("Metformin", "1", "05:45 19:00"))
		h := sender.Offer(sender.id, "GWA", nil).ID
		next.WaitStage(h, "offered")
		next.Act(h, "accept", nil)
		next.WaitPacket(h)
		sender.WaitStage(h, "accepted")
		cluster.Cut("TMG")
		sender.step(stopped, "/stop", object{"why": "ruam"})
		sender.setAllergies(object{"to": "amoksisilin"})
		sender.Act(h, "depart", nil)
		sender.wantOpen("")
		sender.Stop()
		cluster.Heal("TMG")
		next.Act(h, "receive", nil)
		next.WaitStage(h, "received")
		next.id = next.Handoff(h).Case
		next.Assign(next.id)

		next.same([]any{next.chart("").Incomplete, next.chart("").Allergies}, "[true <nil>]")
		next.wantOpen("2 07:00 [unreconciled], 2 06:45 [unreconciled]")
		next.post("/doses/return", object{"changed": "no"}, nil)
		next.step(kept, "/continue", nil)
		next.step(stopped, "/continue", nil)
		next.step(stopped, "", order("Amoksisilin", "2", "07:00"))
		next.setAllergies(object{"to": "udang"})
		next.setAllergies(object{"to": "udang, telur"})
		sender.Start()
		cluster.WaitFor("the last entries", func() bool { return !next.chart("").Incomplete })
		next.wantOpen("2 06:45 []")
		next.wantDoses(2, 3, "2 06:45 1, 2 19:00 1, 3 05:45 1, 3 19:00 1")
		next.same(next.chart("").Allergies.Data.To, "amoksisilin, udang, telur")
	})
}
