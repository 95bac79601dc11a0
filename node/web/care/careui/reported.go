package careui

import (
	"slices"

	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// This file shows what partners have reported, beside the list of medicines.

// fieldReport names the report that the nurse has compared.
const fieldReport = "laporan"

func (v *pageRequest) compareReported() error {
	err := v.medicines().CompareReported(v.Ctx, v.By, v.CaseID(), care.ID(v.Form().Value(fieldReport)))
	return v.Pressed(err, careparts.OwnPath(v.PageRequest, "obat"), v.T("care.saved"))
}

func (v *pageRequest) comparedAct(m medicineDay, e medicines.ReportedEntry) ui.Act {
	return ui.PostTo(m.show.Path+"/laporan", v.T("reported.compared"), fieldReport, string(e.ID)).About(reportedName(e))
}

// isMention reports whether the reader is asked about a report among the allergies that are not on the list.
func (m medicineDay) isMention(e medicines.ReportedEntry) bool {
	return slices.ContainsFunc(m.Unlisted, func(mention caseload.AllergyMention) bool { return mention.ID == e.ID })
}

// waitingReports are those that no nurse has answered, and that the page shows nowhere else.
func (m medicineDay) waitingReports() []medicines.ReportedEntry {
	return sliceutil.Filter(m.Reported, func(e medicines.ReportedEntry) bool { return e.Waits && !m.isMention(e) })
}

func (m medicineDay) otherReports() []medicines.ReportedEntry {
	return sliceutil.Filter(m.Reported, func(e medicines.ReportedEntry) bool { return !e.Waits })
}

// reportsOn returns the report behind a mention, and those that contradict it.
func (m medicineDay) reportsOn(mention caseload.AllergyMention) []medicines.ReportedEntry {
	own, found := domain.First(m.Reported, func(e medicines.ReportedEntry) bool { return e.ID == mention.ID })
	if !found {
		return nil
	}
	return sliceutil.Filter(m.Reported, func(e medicines.ReportedEntry) bool {
		return e.ID == own.ID || e.Allergy != nil && e.Allergy.Contradicts(*own.Allergy)
	})
}

func reportedName(e medicines.ReportedEntry) string {
	switch {
	case e.Allergy != nil:
		return e.Allergy.Substance
	case e.Medicine != nil:
		return e.Medicine.Name
	}
	return e.Warning
}

// reportedWords says what kind of report it is, and all that it says.
func (v *pageRequest) reportedWords(e medicines.ReportedEntry) (kind, words string) {
	switch {
	case e.Allergy != nil && e.Allergy.Refuted:
		return v.T("reported.refuted"), e.Allergy.String()
	case e.Allergy != nil && e.Waits:
		return v.T("reported.unconfirmed"), e.Allergy.String()
	case e.Allergy != nil:
		return v.T("reported.allergy"), e.Allergy.String()
	case e.Medicine != nil && e.Medicine.Stopped:
		return v.T("reported.stopped"), e.Medicine.String()
	case e.Medicine != nil:
		return v.T("reported.medicine"), e.Medicine.String()
	}
	return v.T("reported.warning"), e.Warning
}

func (v *pageRequest) reportedBy(e medicines.ReportedEntry) string {
	return v.T("reported.by", "who", e.Source, "day", v.Day(v.DayOf(e.At)))
}
