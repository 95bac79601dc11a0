package features_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"serasi/node/care/shift"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/tests/nodetest"
)

// wantClass compares a list with names, each followed by "+" if present and "~" if away.
func (b shiftBalai) wantClass(login string, course care.ID, day domain.Day, want string) {
	b.t.Helper()
	var list shift.AttendanceList
	b.Must(login, http.MethodGet, fmt.Sprintf("/courses/%s/attendance?day=%s", course, day), nil, &list)
	var got []string
	for _, a := range list.People {
		got = append(got, a.Person.Name+map[bool]string{true: "+"}[a.Present]+map[bool]string{true: "~"}[a.Away])
	}
	if strings.Join(got, " ") != want {
		b.t.Errorf("on %s, %s has %q, want %q", day, login, got, want)
	}
}

func TestAttendanceBelongsToItsCourseAndDay(t *testing.T) {
	atShiftBalai(t, func(_ *testing.T, b shiftBalai) {
		first := b.today()
		kasmin, paimin, rasmin := b.admit("Kasmin", 0), b.admit("Paimin", 1), b.admit("Rasmin", 2)
		course, namesake := b.addCourse(kasmin, paimin, rasmin), b.addCourse(kasmin)
		path := "/courses/" + string(course)
		b.assign(course, b.hire("gunawan", staffing.Instructor))
		b.post("gunawan", path+"/attendance", shift.Attendance{Present: []domain.CaseID{kasmin}})
		b.wantClass("worker", namesake, first, "Kasmin")
		b.post("worker", casePath(rasmin, "/services"), care.Service{Day: first, Component: "K5", Activity: "Menjahit", Base: "harian"})

		renamed := object{"name": "Tata Busana", "trade": care.Trades[0], "from": first, "until": first.Plus(9), "places": 9}
		b.Must("head", http.MethodPut, path, nodetest.At{Version: 1, Body: renamed}, nil)
		b.wantClass("gunawan", course, first, "Kasmin+ Paimin Rasmin+")

		b.daysLater(2)
		late := b.admit("Tukimin", 3)
		b.Must("worker", http.MethodPut, casePath(late, path), object{}, nil)
		b.Must("worker", http.MethodPut, casePath(paimin, path), object{"state": "berhenti", "day": first.Plus(1)}, nil)
		b.post("yanti", b.dormitoryPath("/roll-call"), object{"changes": []object{{"case": kasmin, "state": "rumah sakit"}}})
		b.wantClass("gunawan", course, first.Plus(2), "Kasmin~ Rasmin Tukimin")
		b.wantClass("worker", course, first, "Kasmin+ Paimin Rasmin+")
		b.wantClass("gunawan", course, first, "Kasmin+ Paimin Rasmin+")
		b.refuses(http.StatusUnprocessableEntity, "gunawan", path+"/attendance", shift.Attendance{Present: []domain.CaseID{paimin}})
		b.post("gunawan", path+"/attendance", shift.Attendance{Day: first.Plus(1), Present: []domain.CaseID{paimin}})
		b.wantClass("gunawan", course, first.Plus(1), "Kasmin Paimin+ Rasmin")
		b.wantAccess(false, "gunawan", paimin)
		b.refuses(http.StatusUnprocessableEntity, "worker", path+"/attendance", shift.Attendance{Day: first, Present: []domain.CaseID{late}})
		b.post("worker", path+"/attendance", shift.Attendance{Day: first, Present: []domain.CaseID{kasmin, paimin, rasmin}})
		b.wantClass("worker", course, first, "Kasmin+ Paimin+ Rasmin+")
		for _, id := range []domain.CaseID{kasmin, rasmin} {
			if services := b.text("worker", casePath(id, "/services")); strings.Count(services, `"K5"`) != 1 {
				b.t.Errorf("one day is recorded as %s", services)
			}
		}

		b.daysLater(shift.PaperDays + 2)
		tooLate := shift.Attendance{Day: first.Plus(1), Present: []domain.CaseID{paimin}}
		b.refuses(http.StatusUnprocessableEntity, "gunawan", path+"/attendance", tooLate)
	})
}
