package care_test

import (
	"testing"

	"serasi/node/domain/care"
)

func TestASuggestedBedIsKnownToSuit(t *testing.T) {
	taken := func(sex, age string) care.BedView { return care.BedView{Taken: true, Sex: sex, Age: age} }
	closed, hidden := care.BedView{Bed: care.Bed{ID: "closed", Closed: true}}, taken("", "")
	for name, row := range map[string]struct {
		house    care.Dormitory
		beside   care.BedView
		sex, age string
		want     care.ID
	}{
		"an empty room":                {care.Dormitory{}, closed, "L", "7", "free"},
		"sex unknown":                  {care.Dormitory{}, closed, "", "7", ""},
		"age unknown":                  {care.Dormitory{}, closed, "L", "", ""},
		"a house for women":            {care.Dormitory{Sex: "P"}, closed, "L", "30", ""},
		"perhaps too old":              {care.Dormitory{AgeMax: 17}, closed, "L", "16-19", ""},
		"too young":                    {care.Dormitory{AgeMin: 60}, closed, "L", "59", ""},
		"a boy with a boy":             {care.Dormitory{}, taken("L", "9-11"), "L", "7", "free"},
		"a boy with a girl":            {care.Dormitory{}, taken("P", "9"), "L", "7", ""},
		"a boy with a man":             {care.Dormitory{Sex: "L"}, taken("L", "18"), "L", "7", ""},
		"a man with a boy":             {care.Dormitory{Sex: "L"}, taken("L", "17"), "L", "40", ""},
		"a boy with somebody hidden":   {care.Dormitory{Sex: "L"}, hidden, "L", "7", ""},
		"the same in a house for boys": {care.Dormitory{Sex: "L", AgeMax: 17}, hidden, "L", "7", "free"},
	} {
		dormitory := care.CountDormitory(row.house, []care.BedView{row.beside, {Bed: care.Bed{ID: "free"}}})
		if got := care.SuggestBed([]care.DormitoryView{dormitory}, row.sex, row.age); got != row.want {
			t.Errorf("%s: suggests %q, want %q", name, got, row.want)
		}
	}
}

func TestATaskTakesOnlyATimeOfDay(t *testing.T) {
	for at, valid := range map[string]bool{"": true, "00:00": true, "23:59": true, "9:30": false, "24:00": false, "pagi": false} {
		if faults := (care.Task{What: "kontrol", Due: "2026-03-02", At: at}).Check(); (len(faults) == 0) != valid {
			t.Errorf("%q: %v", at, faults)
		}
	}
}
