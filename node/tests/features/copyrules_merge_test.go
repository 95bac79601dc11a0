package features_test

import (
	"testing"

	"serasi/node/domain/copyrules"
)

func TestMerge(t *testing.T) {
	const (
		allergy = "PM alergi terhadap udang."
		old     = "PM sedang menggunakan Haloperidol 5 mg."
		current = "PM sedang menggunakan Risperidon 2 mg."
		own     = "Mudah mabuk di jalan."
		edited  = "PM sedang menggunakan Haloperidol 5 mg sesudah makan."
	)
	for name, c := range map[string]struct {
		base, text, current, want string
		conflict                  bool
	}{
		"untouched":                    {old, old, current, current, false},
		"first filled":                 {"", "", current, current, false},
		"own sentence stays":           {old, old + " " + own, current, current + " " + own, false},
		"only own sentence is left":    {old, own + "\r\n" + old, "", own, false},
		"new sentence is added":        {old, old + " " + own, allergy + " " + old, old + " " + own + " " + allergy, false},
		"deleted sentence stays out":   {allergy + " " + old, allergy, allergy + " " + current, allergy, false},
		"emptied":                      {old, "", current, "", false},
		"own text":                     {old, own, current, own, false},
		"reworded and outdated":        {old, edited, current, edited, true},
		"reworded and still true":      {allergy + " " + old, allergy + " " + edited, old, edited, false},
		"lines":                        {"makan\nterapi", "makan\nterapi\nsandang", "makan\nkonseling", "makan\nkonseling\nsandang", false},
		"a word that recurs by chance": {"makan", "Perlu makan dan asrama", "terapi", "Perlu makan dan asrama", false},
		"merged before":                {old, current + " " + own, current, current + " " + own, false},
	} {
		if got, conflict := copyrules.Merge(c.base, c.text, c.current); got != c.want || conflict != c.conflict {
			t.Errorf("%s: got %q, %v; want %q, %v", name, got, conflict, c.want, c.conflict)
		}
	}
}

func TestAChangeOfHealthNeverHidesBehindTheWritersOwnWords(t *testing.T) {
	const (
		allergy = "PM alergi terhadap udang."
		old     = "PM sedang menggunakan Haloperidol 5 mg."
		current = "PM sedang menggunakan Risperidon 2 mg."
		own     = "Minum haldol tiap malam."
	)
	for name, c := range map[string]struct {
		base, text, current string
		conflict            bool
	}{
		"own text, and a new allergy":       {old, own, allergy + " " + old, true},
		"own text, and a stopped medicine":  {old, own, "", true},
		"own text in a case that was empty": {"", own, allergy, true},
		"own words for one sentence":        {allergy + " " + old, allergy + " " + own, allergy + " " + current, true},
		"own text, and no change":           {old, own, old, false},
		"the change is merged":              {old, old + " " + own, current, false},
		"left out on purpose":               {allergy + " " + old, allergy, allergy + " " + current, false},
	} {
		if _, conflict := copyrules.MergeField("health", c.base, c.text, c.current); conflict != c.conflict {
			t.Errorf("%s: conflict is %t", name, conflict)
		}
	}
}

func FuzzMerge(f *testing.F) {
	f.Add("Satu dua tiga. Empat", "Satu dua tiga lima.\nEmpat", "Empat")
	f.Fuzz(func(t *testing.T, base, text, current string) {
		if got, conflict := copyrules.Merge(base, text, current); conflict && got != text {
			t.Errorf("a conflict changed the text to %q", got)
		}
	})
}
