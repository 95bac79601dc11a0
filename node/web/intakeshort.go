package web

import (
	"maps"
	"slices"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/web/ui"
)

// broughtByField is the question of form F1 that the short form asks.
const broughtByField = "f1.pelapor.nama"

func asksWhoBrought(def forms.Form) bool {
	return slices.ContainsFunc(def.Sections, func(s forms.Section) bool {
		return slices.ContainsFunc(s.Fields, func(f forms.Field) bool { return "f1."+s.Key+"."+f.Key == broughtByField })
	})
}

// shortIntakeFields are the questions, hidden fields and buttons of the short form.
var shortIntakeFields = []string{
	"name", "sex", "age", "need", "urgency", broughtByField,
	"basis", "standing", "nobody", "tua", "simpan", "cari", "ganda", "ini", "sini",
}

// needsFullIntake reports whether the visitor asked for the full form, or the short one would lose
// an answer or hide a fault. A child of a known mother may be unborn, which only the full form asks.
func needsFullIntake(form *ui.Form) bool {
	names := slices.Collect(maps.Keys(form.Values))
	for _, f := range form.Faults {
		names = append(names, f.Field)
	}
	return form.Value("_ibu") != "" || slices.ContainsFunc(names, func(name string) bool {
		return !strings.HasPrefix(name, "_") && !slices.Contains(shortIntakeFields, name)
	})
}

// lookUpNewcomer shows who may be known already, and registers nobody.
func (v *visit) lookUpNewcomer(form *ui.Form, r caseload.Registration) error {
	suspects, err := v.suspects(r)
	if err != nil && !v.markFaults(form, err) {
		return err
	}
	if name := form.Trim("name"); name != "" && err == nil && len(suspects) == 0 { // a part of a name is no double yet
		page, err := v.cfg.Cases.List(v.ctx, v.by, casework.Query{Text: name, Limit: 5})
		if err != nil {
			return err
		}
		for _, card := range page.Items {
			suspects = append(suspects, caseload.Double{Card: card, Verdict: casework.Undecided})
		}
	}
	return v.showIntake(form, suspects)
}

// openedSectionID marks the part of form F1 that was just asked for, so that the browser goes there.
const openedSectionID = "bagian"

// drawsSection reports whether a part of form F1 was asked for, was on the page, or has a fault.
// All eight parts together would make the page too heavy for a slow line.
func drawsSection(form *ui.Form, s forms.Section) bool {
	prefix := "f1." + s.Key + "."
	return form.Value("lengkap") == s.Key || inUse(form, prefix) || form.Values.Has("bagian."+s.Key)
}
