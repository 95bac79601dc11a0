package partnerui

import (
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// The fields of a report on safety. Each has one item on each line, and the faults of care.SafetyReport have their names.
const (
	fieldAllergies = "allergies"
	fieldMedicines = "medicines"
	fieldWarnings  = "warnings"
)

func linesOf(f *ui.Form, field string) (lines []string) {
	for line := range strings.Lines(f.Value(field)) {
		if text := domain.Visible(line); text != "" {
			lines = append(lines, text)
		}
	}
	return lines
}

// readSafety ends the name of an allergy or a medicine at its first colon. The colon of a time of day has no space after it.
func readSafety(f *ui.Form) (report care.SafetyReport) {
	for _, line := range linesOf(f, fieldAllergies) {
		substance, detail, _ := strings.Cut(line, care.DetailSeparator)
		report.Allergies = append(report.Allergies, care.ReportedAllergy{Substance: substance, Detail: detail})
	}
	for _, line := range linesOf(f, fieldMedicines) {
		name, dosage, _ := strings.Cut(line, care.DetailSeparator)
		report.Medicines = append(report.Medicines, care.ReportedMedicine{Name: name, Dosage: dosage})
	}
	report.Warnings = linesOf(f, fieldWarnings)
	return report
}

// fillSafety is the reverse of readSafety, for a draft.
func fillSafety(f *ui.Form, report care.SafetyReport) {
	var allergies, medicines []string
	for _, a := range report.Allergies {
		allergies = append(allergies, a.String())
	}
	for _, m := range report.Medicines {
		medicines = append(medicines, m.String())
	}
	f.Set(fieldAllergies, strings.Join(allergies, "\n"))
	f.Set(fieldMedicines, strings.Join(medicines, "\n"))
	f.Set(fieldWarnings, strings.Join(report.Warnings, "\n"))
}

// safetyFacts has one row for each item, the warnings first.
func (v *pageRequest) safetyFacts(report care.SafetyReport) (f parts.Facts) {
	for _, w := range report.Warnings {
		f.Add(v.T("reported.warning"), w)
	}
	for _, a := range report.Allergies {
		label := v.T("reported.allergy")
		if a.Refuted {
			label = v.T("reported.refuted")
		}
		f.Add(label, a.String())
	}
	for _, m := range report.Medicines {
		label := v.T("reported.medicine")
		if m.Stopped {
			label = v.T("reported.stopped")
		}
		f.Add(label, m.String())
	}
	return f
}
