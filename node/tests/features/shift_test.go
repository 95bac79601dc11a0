package features_test

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"net/http"
	"strings"
	"testing"

	"serasi/node/care/shift"
	"serasi/node/cases/caseload"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/revocation"
	"serasi/node/domain/staffing"
	"serasi/node/office/report"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
)

func TestTwoNursesRecordADoseOnce(t *testing.T) {
	atShiftBalai(t, func(t *testing.T, b shiftBalai) {
		id := b.admit("Kasmin", 0)
		round := b.prescribe(id, "Amlodipin 5 mg", "Metformin 500 mg", "Fenitoin 100 mg")
		b.prescribe(b.admit("Paimin", 1), "Amlodipin 5 mg")
		if task := b.wantTasks("yanti", tasklist.ToGiveDose, 1)[0]; task.Count != 2 || task.Words != "Cempaka" {
			t.Errorf("the task is %+v", task)
		}
		b.refuses(http.StatusForbidden, "painem", casePath(id, "/rounds"), round)
		results := make(chan error)
		for _, login := range []string{"yanti", "wulan"} {
			go func() { results <- b.Do(login, http.MethodPost, casePath(id, "/rounds"), round, nil) }()
		}
		first, second := <-results, <-results
		if first != nil {
			first, second = second, first
		}
		if first != nil || !client.IsStatus(second, http.StatusConflict) {
			t.Errorf("the nurses hear %v and %v", first, second)
		}
		rows, _, _ := strings.Cut(b.text("yanti", casePath(id, "/medicines")), `"list":`)
		if strings.Count(rows, `"outcome":"taken"`) != 3 {
			t.Errorf("the chart is %s", rows)
		}
	})
}

func TestARoundFromAnOldPageIsRefusedWhole(t *testing.T) {
	atShiftBalai(t, func(t *testing.T, b shiftBalai) {
		id := b.admit("Kasmin", 0)
		round, path := b.prescribe(id, "Amlodipin 5 mg", "Paracetamol 500 mg"), casePath(id, "/rounds")
		b.Must("wulan", http.MethodPut, casePath(id, "/allergies"), nodetest.At{Body: object{"to": "parasetamol, amoksisilin"}}, nil)
		b.refuses(http.StatusConflict, "yanti", path, round)
		round.Doses[1].Outcome = care.DoseWithheld
		b.refuses(http.StatusUnprocessableEntity, "yanti", path, round)
		round.Doses[1].Reason = "alergi"
		line := casePath(id, "/medicines/"+string(round.Doses[0].Medicine))
		b.Must("wulan", http.MethodPut, line, nodetest.At{Version: 1, Body: tablet("Amlodipin 10 mg")}, nil)
		b.refuses(http.StatusConflict, "yanti", path, round)
		if chart := b.text("yanti", casePath(id, "/medicines")); strings.Contains(chart, `"outcome"`) {
			t.Errorf("a refused round has left %s", chart)
		}
		round.Doses[0].Step = 2
		b.post("yanti", path, round)
		b.post("yanti", path, round)

		b.refuses(http.StatusUnprocessableEntity, "yanti", casePath(id, "/medicines"), tablet("Amoxicillin"))
		brand := tablet("Sanmol")
		brand["allergiesCompared"] = false
		b.refuses(http.StatusUnprocessableEntity, "yanti", casePath(id, "/medicines"), brand)
	})
}

func (b shiftBalai) wantEvents(login, query, want string) {
	b.t.Helper()
	counts := map[shift.EventKind]int{}
	for _, e := range b.shift(login, query).Events {
		counts[e.Kind]++
	}
	if got := fmt.Sprint(counts); got != "map["+want+"]" {
		b.t.Errorf("%s is told of %s, want %s", login, got, want)
	}
}

func TestAMissingPersonGetsOneIncident(t *testing.T) {
	atShiftBalai(t, func(t *testing.T, b shiftBalai) {
		missing, ill, path := b.admit("Kasmin", 1), b.admit("Paimin", 2), b.dormitoryPath("/roll-call")
		afterLeaving := tablet("Amlodipin 5 mg")
		afterLeaving["times"] = []string{"09:30"}
		b.post("worker", casePath(ill, "/medicines"), afterLeaving)
		call := shift.RollCall{Changes: []shift.RollCallChange{
			{Case: missing, State: shift.Missing}, {Case: ill, State: "rumah sakit"}, {Case: b.Open("Slamet", nil).ID, State: "izin"},
		}}
		b.refuses(http.StatusUnprocessableEntity, "painem", path, call)
		b.wantTasks("worker", tasklist.IncidentOpen, 0)
		call.Changes = call.Changes[:2]
		b.post("painem", path, call)
		b.post("yanti", path, call)
		b.wantTasks("worker", tasklist.IncidentOpen, 1)
		b.wantTasks("supervisor", tasklist.IncidentOpen, 1)
		b.wantTasks("yanti", tasklist.ToGiveDose, 0)
		b.wantEvents("wulan", "", "arrival:2 departure:2 incident:1 medicine:1")
		b.wantEvents("painem", "", "arrival:2 departure:2 incident:1")
		h := b.shift("wulan", "")
		if first := h.Residents[0].Person; first.Case != ill || first.Away == nil || h.RollCall.By != b.staff["yanti"].User {
			t.Errorf("the house is %+v", h)
		}
		b.post("painem", path, shift.RollCall{Changes: []shift.RollCallChange{{Case: ill, State: shift.Present}}})
		b.wantTasks("yanti", tasklist.ToGiveDose, 1)
	})
}

func TestPaperIsEnteredAfterAPowerCut(t *testing.T) {
	atShiftBalai(t, func(t *testing.T, b shiftBalai) {
		id, cut := b.admit("Kasmin", 0), b.today()
		round := b.prescribe(id, "Amlodipin 5 mg")
		b.post("yanti", b.dormitoryPath("/notes"), shift.DailyNotes{Notes: []shift.DailyNote{{Case: id, Text: "Lama"}}})
		b.daysLater(2)
		b.wantEvents("yanti", "?days=7&with=notes", "arrival:1 dose:2 medicine:1")
		round.Day = cut
		b.post("yanti", casePath(id, "/rounds"), round)
		notes := shift.DailyNotes{Day: cut, Notes: []shift.DailyNote{{Case: id, Text: "Tidur nyenyak"}}}
		b.post("painem", b.dormitoryPath("/notes"), notes)
		b.post("painem", b.dormitoryPath("/notes"), notes)
		b.post("painem", b.dormitoryPath("/roll-call"), shift.RollCall{Day: cut.Plus(1), Changes: []shift.RollCallChange{{Case: id, State: "izin"}}})
		b.wantEvents("yanti", "?days=7", "arrival:1 departure:1 dose:1 medicine:1") // nobody knows whether he left before yesterday's dose
		if got := b.shift("yanti", "?with=notes").Residents[0].Notes; len(got) != 1 || domain.DayOf(got[0].At) != cut {
			t.Errorf("the notes are %+v", got)
		}
		var month shift.DoseCharts
		b.Must("wulan", http.MethodGet, b.dormitoryPath("/dose-charts?month="+string(cut[:7])), nil, &month)
		if states := month.Charts[0].Rows[0].States; states[(cut[:8]+"01").Until(cut)] != care.DoseTaken {
			t.Errorf("the month is %q", states)
		}
		notes.Day = b.today().Plus(-shift.PaperDays - 1)
		b.refuses(http.StatusUnprocessableEntity, "painem", b.dormitoryPath("/notes"), notes)
	})
}

func (b shiftBalai) addCourse(participants ...domain.CaseID) care.ID {
	var course struct{ ID care.ID }
	details := object{"name": "Menjahit", "trade": care.Trades[0], "from": b.today(), "until": b.today().Plus(9), "places": 9}
	b.Must("head", http.MethodPost, "/courses", details, &course)
	for _, id := range participants {
		b.Must("worker", http.MethodPut, casePath(id, "/courses/"+string(course.ID)), object{}, nil)
	}
	return course.ID
}

func (b shiftBalai) wantFigure(code string, want float64) {
	b.t.Helper()
	var month report.Report
	b.Must("head", http.MethodGet, "/reports/"+string(b.today()[:7]), nil, &month)
	if f, _ := domain.First(month.Figures, func(f report.Figure) bool { return f.Code == code }); f.Value != want {
		b.t.Errorf("the report has %+v, want %v", f, want)
	}
}

func TestAttendanceCountsAsAService(t *testing.T) {
	atShiftBalai(t, func(t *testing.T, b shiftBalai) {
		ids := []domain.CaseID{b.admit("Kasmin", 0), b.admit("Paimin", 1), b.admit("Rasmin", 2)}
		course := b.addCourse(ids[:2]...)
		path := "/courses/" + string(course) + "/attendance"
		b.assign(course, b.hire("gunawan", staffing.Instructor))
		b.refuses(http.StatusUnprocessableEntity, "gunawan", path, shift.Attendance{Present: ids})
		b.refuses(http.StatusUnprocessableEntity, "painem", path, shift.Attendance{Present: ids[:1]})
		b.refuses(http.StatusUnprocessableEntity, "gunawan", path, shift.Attendance{Day: b.today().Plus(-1), Present: ids[:1]})
		b.post("gunawan", path, shift.Attendance{Present: ids[:2]})
		b.post("worker", path, shift.Attendance{Present: ids[:2]})
		b.wantFigure("k5", 2)
		b.post("gunawan", path, shift.Attendance{Absent: ids[:1]})
		b.wantFigure("k5", 1)

		session := shift.GroupSession{Activity: "Senam pagi", Component: "K4a", Present: ids}
		b.refuses(http.StatusUnprocessableEntity, "painem", "/group-sessions", session)
		b.post("yanti", "/group-sessions", session)
		b.post("wulan", "/group-sessions", session)
		b.wantFigure("k4", 3)

		if len(b.shift("gunawan", "").Residents) > 0 {
			t.Error("the instructor learns where the participants sleep")
		}
		b.Must("gunawan", http.MethodPut, casePath(ids[0], "/courses/"+string(course)), object{"state": "berhenti"}, nil)
		b.wantAccess(false, "gunawan", ids[0])
		b.daysLater(41)
		if people := b.text("gunawan", "/assisted"); people == "refused" || strings.Contains(people, "Paimin") {
			t.Errorf("long after the course, the instructor has %s", people)
		}
	})
}

func TestOnlyAChosenPhotoIsAPortrait(t *testing.T) {
	atShiftBalai(t, func(t *testing.T, b shiftBalai) {
		var picture bytes.Buffer
		if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 8, 8))); err != nil {
			t.Fatal(err)
		}
		id := b.admit("Kasmin", 0)
		path := casePath(id, "/portrait")
		want := func(shown bool) {
			t.Helper()
			err := b.Do("yanti", http.MethodGet, path, nil, nil)
			if b.shift("yanti", "").Residents[0].Portrait != shown || (err == nil) != shown {
				t.Errorf("want a portrait: %v; the call gives %v", shown, err)
			}
		}
		face, wound := b.Document(id, "photo", "Wajah", picture.String()), b.Document(id, "medical", "Luka", picture.String()+" ")
		want(false)
		b.refuses(http.StatusUnprocessableEntity, "worker", path, shift.PortraitChoice{Document: wound.ID})
		b.refuses(http.StatusForbidden, "yanti", path, shift.PortraitChoice{Document: face.ID})
		b.post("worker", path, shift.PortraitChoice{Document: face.ID})
		want(true)
		b.unassign("wulan")
		if err := b.Do("wulan", http.MethodGet, path, nil, nil); !client.IsStatus(err, http.StatusForbidden) {
			t.Errorf("a nurse of no house asks for the portrait: %v", err)
		}
		b.post("worker", casePath(id, "/retractions"), object{"entry": face.ID, "reason": revocation.WrongContent})
		want(false)
	})
}

func TestTheHistorySearchFindsOnlyWhatItsReaderMaySee(t *testing.T) {
	atShiftBalai(t, func(t *testing.T, b shiftBalai) {
		id := b.admit("Kasmin", 0)
		b.post("head", casePath(id, "/team"), object{"user": b.hire("rekan", domain.Worker).User, "as": "instruktur"})
		b.post("yanti", b.dormitoryPath("/notes"), shift.DailyNotes{Notes: []shift.DailyNote{{Case: id, Text: "Kejang dua menit"}}})
		b.Document(id, "medical", "Surat dokter tentang kejangnya", "isi")
		path := casePath(id, "/timeline/search")
		for q, want := range map[caseload.HistorySearch][2]int{
			{Words: "KEJANG"}:                                    {2, 1},
			{Words: "menit kejang"}:                              {1, 0},
			{Words: "kejang", Kind: "document"}:                  {1, 1},
			{Words: "kejang", From: b.today(), Until: b.today()}: {2, 1},
			{Words: "kejang", Until: b.today().Plus(-1)}:         {0, 0},
			{Words: "kejang", From: b.today().Plus(1)}:           {0, 0},
		} {
			for i, login := range []string{"worker", "rekan"} {
				var page domain.Page[caseload.TimelineEntry]
				b.Must(login, http.MethodPost, path, q, &page)
				if len(page.Items) != want[i] || page.Total != want[i] {
					t.Errorf("%s finds %d of %d with %+v, want %d", login, len(page.Items), page.Total, q, want[i])
				}
			}
		}
		b.refuses(http.StatusForbidden, "yanti", path, caseload.HistorySearch{Words: "kejang"})
		b.refuses(http.StatusUnprocessableEntity, "worker", path, caseload.HistorySearch{From: "kemarin"})
	})
}
