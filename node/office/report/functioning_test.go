package report_test

import (
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/forms"
)

func TestProtectedScoresStayOutOfReports(t *testing.T) {
	w := newWorld(t)
	w.at("2026-01-05 09:00")
	c := w.serve(w.open("P", "2015", domain.Intake{}))
	assess(w, c, "2026-01-13 09:00", "1")
	assess(w, c, "2026-01-20 09:00", "3")
	for i, step := range []struct {
		class           domain.Class
		group           domain.ConfidentialityGroup
		counted, points bool
	}{
		{domain.Common, "", true, true},
		{domain.Specific, "", true, false},
		{domain.Secret, domain.SecretHIV, false, false},
	} {
		own, _ := forms.BuiltInByRef("F3/1")
		own.Balai, own.Version, own.Sections = "SRK", i+1, slices.Clone(own.Sections)
		section := &own.Sections[slices.IndexFunc(own.Sections, func(s forms.Section) bool { return s.Key == "keberfungsian" })]
		section.Class, section.Confidentiality = step.class, step.group
		w.put(func(tx domain.Tx) error { return forms.PutVersion(tx, own, false) })

		if f := w.get("2026-01").Figure("functioning"); f.Known != step.counted {
			t.Errorf("%s: the figure is %+v", step.class, f)
		}
		behind, err := w.desk.Behind(t.Context(), head, "2026-01", "functioning", "")
		if step.counted {
			w.must(err)
		}
		if points := len(behind.Items) > 0 && behind.Items[0].Value != nil; points != step.points {
			t.Errorf("%s: the list behind the figure is %+v", step.class, behind)
		}
	}
}
