package pages_test

import (
	"html"
	"net/http"
	"regexp"
	"testing"

	"serasi/node/care/shift"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/webtest"
)

func (d *dormitory) rollCall(day domain.Day, id domain.CaseID, state string) error {
	in := shift.RollCall{Day: day, Changes: []shift.RollCallChange{{Case: id, State: state}}}
	return d.shifts.TakeRollCall(d.T.Context(), nurse, d.house.ID, in)
}

func (d *dormitory) moveBed(id domain.CaseID, bed int) {
	d.Become(lead)
	path := "/kasus/" + string(id) + "/hunian/pindah"
	form := d.formOf(d.Get(path))
	form.Set("bed", string(d.house.Beds[bed].ID))
	d.See(d.Do(d.Request(path, form)), "Tersimpan")
}

func TestTheRollCallFromPaperShowsThatDay(t *testing.T) {
	d := newDormitory(t)
	first := d.Base.Today()
	sick, other := d.admit("Sumini", "").ID, d.admit("Kasmin", "").ID
	d.Now = d.Now.AddDate(0, 0, 4)
	d.OK(d.rollCall(first.Plus(2), sick, "rumah sakit"))
	d.moveBed(sick, 2)

	d.Become(nurse)
	path := "/wisma/" + string(d.house.ID)
	for day, want := range map[int]string{1: shift.Present, 2: "rumah sakit", 3: "rumah sakit", 4: "rumah sakit"} {
		if got := d.formOf(d.Get(path + "?hari=" + string(first.Plus(day)))).Get("hadir-" + string(sick)); got != want {
			t.Errorf("on day %d she is shown as %q, want %q", day, got, want)
		}
	}
	paper := d.formOf(d.Get(path + "?hari=" + string(first.Plus(1))))
	paper.Set("hadir-"+string(other), "izin")
	if answer := d.Do(d.Request(path, paper)); answer.StatusCode != http.StatusOK {
		t.Fatalf("the paper was refused: %s", answer.Seen())
	}
	d.OK(d.rollCall(first.Plus(1), sick, shift.Present))
	for _, r := range d.shiftOf(nurse).Residents {
		want := map[domain.CaseID]care.Absence{sick: {Kind: "rumah sakit", From: first.Plus(2)}, other: {Kind: "izin", From: first.Plus(1)}}
		if away := r.Person.Away; away == nil || *away != want[r.Person.Case] {
			t.Errorf("%s is away %+v", r.Person.Name, away)
		}
	}
	if d.rollCall(first.Plus(1), sick, "rumah sakit") == nil {
		t.Error("an absence before the recorded one was taken as saved")
	}
}

var undoLink = regexp.MustCompile(`href="([^"]*salah-input\?entri=[^"]*)"`)

func (d *dormitory) openUndo(page webtest.Answer) webtest.Answer {
	d.T.Helper()
	link := undoLink.FindStringSubmatch(webtest.Between(page.HTML, "<main", "</main>"))
	if link == nil {
		d.T.Fatalf("no link leads to an entry: %s", page.Seen())
	}
	return d.Get(html.UnescapeString(link[1]))
}

func (d *dormitory) undo(page webtest.Answer) {
	d.T.Helper()
	form := d.formOf(page)
	form.Set("reason", webtest.Between(page.HTML, `name="reason" value="`, `"`))
	if answer := d.Do(d.Request(page.Request.URL.RequestURI(), form)); answer.StatusCode != http.StatusOK {
		d.T.Fatalf("the undo was refused: %s", answer.Seen())
	}
}

func TestAnAbsenceBehindABedMoveSaysWhomToAsk(t *testing.T) {
	d := newDormitory(t)
	d.hire(webtest.Supervisor)
	id := d.admit("Paimin", "").ID
	d.OK(d.rollCall("", id, "rumah sakit"))
	d.moveBed(id, 2)

	d.Become(nurse)
	blocked := d.openUndo(d.Get("/kasus/" + string(id) + "/salah-input?bagian=asrama"))
	d.See(blocked, "Pindah tempat tidur", "Ani Pekerja", "catat dahulu sebagai hadir")
	d.SeeNone(blocked, "Buka entri yang harus dibatalkan")

	absence := blocked.Request.URL.RequestURI()
	d.Become(webtest.Supervisor)
	forSupervisor := d.Get(absence)
	d.See(forSupervisor, "Pindah tempat tidur", "Buka entri yang harus dibatalkan")
	d.undo(d.openUndo(forSupervisor))
	d.Become(nurse)
	d.undo(d.Get(absence))
	if away := d.shiftOf(nurse).Residents[0].Person.Away; away != nil {
		t.Errorf("he is still away: %+v", away)
	}
}
