package national_test

import (
	"testing"

	"serasi/node/referrals/directory"
)

func TestARenamedMemberCountsOnceUnderItsNewName(t *testing.T) {
	w := newWorld(t, 2, 0)
	a, b := w.members[0], w.members[1]
	month := a.country().Month
	w.listed = append(w.listed, directory.Candidate{Profile: directory.Profile{Name: "Sentra Efata", Sentra: 23, Region: "53.71"}})
	a.enter(month, "Efata", flowOf(10, 0, 0, 10))
	b.sign(month)
	w.settle()

	w.listed = w.listed[:2] // the member says that it is that unit
	w.listed[1].Profile.Name, w.listed[1].Profile.Sentra = "Sentra Baru", 23
	if total := a.country().Total; total.Counted != 1 || total.Expected != 2 || a.line("B02").Name != "Sentra Baru" {
		t.Errorf("%+v", a.country().Balai)
	}
}
