package features_test

import (
	"net/http"
	"testing"

	"serasi/node/care/shift"
	"serasi/node/domain/care"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest/dom"
)

func (r resident) housePage(rest string) *browser {
	return r.browser("worker").open("/wisma/" + string(r.house.ID) + rest)
}

func (r resident) enrol() (attendancePath string) {
	var course struct{ ID string }
	plan := object{"name": "Menjahit", "trade": care.Trades[0], "from": "2027-01-02", "until": "2027-01-30", "places": 9}
	r.Must("head", http.MethodPost, "/courses", plan, &course)
	r.Must("worker", http.MethodPut, r.path("/courses/"+course.ID), object{}, nil)
	return "/courses/" + course.ID + "/attendance"
}

func (r resident) isAwayFromCourse(attendancePath string) bool {
	var list shift.AttendanceList
	r.Must("worker", http.MethodGet, attendancePath, nil, &list)
	return list.People[0].Away
}

// proposedForSession counts whom one button ticks in a group session of the house.
func (r resident) proposedForSession(words ...string) (n int) {
	for _, box := range r.browser("worker").open("/sesi-kelompok?wisma=" + string(r.house.ID)).says(words...).inputs("present") {
		if dom.HasAttr(box, "data-proposed") {
			n++
		}
	}
	return n
}

func TestTheSenderCountsNobodyWhoHasLeft(t *testing.T) {
	withOffer(t, func(x *transfer) {
		at := x.sender
		at.neighbour(1)
		x.accept()
		wantLeft := func(words string) {
			x.T.Helper()
			at.housePage("").says("1 dari 2 orang hadir", words)
			at.housePage("/cetak").says(words, "!☐ "+words)
			at.browser("worker").open("/hunian").says(words)
			at.same([]int{at.takenBeds(), len(at.tasks("worker", tasklist.ToGiveDose)), at.proposedForSession(words)}, "[2 0 1]")
		}
		at.housePage("").says("2 dari 2 orang hadir")
		x.depart()
		x.morning(4)
		wantLeft("Sudah berangkat ke balai lain")
		at.housePage("?hari=2027-01-01").says("2 dari 2 orang hadir")
		at.housePage("").press("Simpan kehadiran")
		x.noteArrival(x.next.Now())
		x.admit()
		x.WaitFor("the arrival at the sender", func() bool { return !at.Handoff(x.id).Arrived.IsZero() })
		wantLeft("Berada di balai lain")
		x.next.housePage("").says("1 dari 1 orang hadir")

		x.lapse(18)
		wantLeft("Berada di balai lain")
		course := at.enrol()
		at.same([]bool{at.isAwayFromCourse(course)}, "[true]")
		x.noteReturn(x.next)
		x.WaitFor("the return", func() bool { return at.file().Lapsed == "" })
		wantLeft("Sudah berangkat ke balai lain")
		x.noteReturn(at)
		at.housePage("").says("2 dari 2 orang hadir")
		at.same([]bool{at.isAwayFromCourse(course)}, "[false]")
		at.same([]int{at.proposedForSession()}, "[2]")
	})
}

func TestAReportedArrivalCountsUntilStaffDisputeIt(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.noteArrival(x.next.Now())
		x.WaitFor("the arrival at the sender", func() bool { return !x.sender.Handoff(x.id).Arrived.IsZero() })
		x.Kill("GWA")
		x.sender.housePage("").says("0 dari 1 orang hadir", "Berada di balai lain")
		x.sender.Must("worker", http.MethodPost, "/houses/"+string(x.sender.house.ID)+"/still-here", shift.StillHere{Case: x.sender.id}, nil)
		x.sender.housePage("").says("1 dari 1 orang hadir")
	})
}
