package frontdeskui

import (
	"maps"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// broughtByField is the question of form F1 that the short form asks.
const broughtByField = "f1.pelapor.nama"

func asksInF1(def forms.Form, field string) bool {
	return slices.ContainsFunc(def.Sections, func(s forms.Section) bool {
		return slices.ContainsFunc(s.Fields, func(f forms.Field) bool { return sectionPrefix(s)+f.Key == field })
	})
}

// shortIntakeFields are the questions, hidden fields and buttons of the short form.
var shortIntakeFields = []string{
	"name", "sex", "age", "need", "urgency", broughtByField, "secrecy", "alert",
	"basis", "standing", "nobody", "tua", "simpan", "cari", "ganda", "ini", "sini", "lanjut",
}

// needsFullIntake reports whether the visitor asked for the full form, or the short one would lose
// an answer or hide a fault. A child of a known mother may be unborn, which only the full form asks.
func needsFullIntake(form *ui.Form) bool {
	names := slices.Collect(maps.Keys(form.Values))
	for _, f := range form.FieldErrors {
		names = append(names, f.Field)
	}
	return form.Value("_ibu") != "" || slices.ContainsFunc(names, func(name string) bool {
		return !strings.HasPrefix(name, "_") && !slices.Contains(shortIntakeFields, name)
	})
}

// lookUpNewcomer shows who may be known already, and registers nobody.
func (v *pageRequest) lookUpNewcomer(form *ui.Form, r caseload.Registration) error {
	suspects, err := v.suspects(r)
	if err != nil && !v.MarkFaults(form, err) {
		return err
	}
	// A part of a name is no double yet, and a full list of suspects may have been cut.
	mayMiss := len(suspects) == 0 || len(suspects) >= caseparts.FirstMatches
	if name := form.Trim("name"); name != "" && err == nil && mayMiss {
		page, err := v.Cases.List(v.Ctx, v.By, domain.Query{Text: name, Limit: caseparts.MostMatches})
		if err != nil {
			return err
		}
		for _, card := range page.Items {
			if slices.ContainsFunc(suspects, func(d caseload.Double) bool { return d.Card.ID == card.ID }) {
				continue
			}
			suspects = append(suspects, caseload.Double{Card: card, Verdict: domain.Undecided})
		}
	}
	return v.showIntake(form, suspects)
}

// knownLine is somebody whom looking up has found, with the one way to go on.
func (v *pageRequest) knownLine(c domain.Card) ui.LineProps {
	act := ui.GoTo(paths.Card(c), v.T("intake.open"))
	if !caseparts.IsActive(c) {
		act = ui.Press("lanjut", string(c.ID), v.T("counter.again"))
	} else if c.Shut {
		act = ui.Press("sini", string(c.ID), v.T("counter.here"))
	}
	return ui.LineProps{Note: v.AgeAndSex(c), What: i18n.Dotted(c.Number, caseparts.ComesFrom(v.PageRequest, c)), Act: act.About(c.Number)}
}

// continueWithKnown asks the other questions about somebody whom looking up has found. It drops
// what was typed to find them: half a name must not become their name.
func (v *pageRequest) continueWithKnown(form *ui.Form, id string) error {
	form.Values.Set("_lagi", id)
	if !parts.AtCounter(v.PageRequest) { // a new episode of the counter holds only what it typed
		form.Values.Del("name")
	}
	return v.showIntake(form, nil)
}

// openedSectionID marks the part of form F1 that was just asked for, so that the browser goes there.
const openedSectionID = "bagian"

// sectionPrefix begins the names of the fields of a part of form F1.
func sectionPrefix(s forms.Section) string { return "f1." + s.Key + "." }
