package casefileui

import (
	"slices"
	"strconv"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/doseparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// Fields with which somebody confirms that all doses of a day are wrong. The count is that of the list which they read.
const (
	fieldAllDoses  = "doses"
	fieldDoseCount = "doseCount"
)

// confirmedDoses is 0 unless the box is ticked.
func confirmedDoses(form *ui.Form) int {
	if form.Value(fieldAllDoses) == "" {
		return 0
	}
	count, _ := strconv.Atoi(form.Value(fieldDoseCount)) // anything else confirms nothing
	return count
}

func hasSeveralDoses(e caseload.FileEntry) bool { return e.Kind == table.Rounds && len(e.Doses) > 1 }

// dropOutdatedConfirmation clears the tick if a dose was recorded after it was set, so that the new list is confirmed anew.
func dropOutdatedConfirmation(form *ui.Form, e caseload.FileEntry) {
	if confirmedDoses(form) != len(e.Doses) {
		form.Values.Del(fieldAllDoses)
	}
}

// entryText is in the reader's language for doses and medicines. Other entries consist of what people wrote.
func (v *pageRequest) entryText(e caseload.FileEntry) string {
	if e.Kind == table.Rounds && len(e.Doses) > 0 {
		return v.N("retract.doses.day", len(e.Doses), "day", v.Day(e.Doses[0].Day))
	}
	return v.outlineText(e.Outline())
}

func (v *pageRequest) outlineText(e caseload.EntryOutline) string {
	if e.Danger != "" {
		return format.Capitalize(e.Danger.Name().In(v.Lang))
	}
	if e.Medicine != nil {
		return v.medicineText(*e.Medicine, v.DayOf(e.Written))
	}
	if i := strings.LastIndex(e.Text, ", "); e.Kind == table.Consents && i >= 0 { // it ends with the recipient
		return e.Text[:i] + v.WithBalaiNames(e.Text[i:])
	}
	return e.Text
}

func (v *pageRequest) medicineText(m care.Medicine, written domain.Day) string {
	if m.Stopped != "" {
		if !m.StoppedAt.IsZero() {
			written = v.DayOf(m.StoppedAt)
		}
		return i18n.Sentences(m.Name, v.T("medicine.stopped", "day", v.Day(written), "why", m.Stopped))
	}
	order := format.JoinNonEmpty(m.Name, m.Dose, v.MedicineTimes(m.Prescription), doseparts.Limits(v.PageRequest, m.Prescription))
	if m.Until != "" {
		return i18n.Sentences(order, v.T("medicine.until", "who", m.Prescriber, "from", v.Day(m.From), "until", v.Day(m.Until)))
	}
	return i18n.Sentences(order, v.T("medicine.from", "who", m.Prescriber, "from", v.Day(m.From)))
}

func (v *pageRequest) outlineLine(e caseload.EntryOutline) (title string, line ui.LineProps) {
	return v.entryTitle(e.Kind, e.Claim, e.Change), ui.LineProps{
		Note: v.WordsIf(e.InPart, "retract.along.part"), What: v.outlineText(e),
		When: i18n.Time(v.Ctx, e.Written), WhenNote: v.Author(e.By, e.Balai, e.Written),
	}
}

// doseLine shows the dose at an index of e.Doses. The newest record of each dose leads to the correction of that dose alone.
func (v *pageRequest) doseLine(e caseload.FileEntry, i int) (title string, line ui.LineProps) {
	d := e.Doses[i]
	due := v.T("retract.dose.due", "day", v.Day(d.Day), "time", strings.Replace(d.Time, ":", ".", 1))
	line.What = i18n.Dotted(due, v.Code("dose.state", d.Outcome), i18n.Stored(v.Ctx, d.Giver), d.Remark)
	line.When = i18n.Time(v.Ctx, d.At)
	isCorrected := slices.ContainsFunc(e.Doses[i+1:], d.IsOfSlot)
	if e.MayCorrectDoses && !isCorrected && d.Outcome != care.DoseSlip {
		link := v.chart().DoseLink(care.Slot{Medicine: d.Medicine, Day: d.Day, Time: d.Time, Extra: d.Extra})
		line.Act = ui.GoTo(link, v.T("retract.dose.one")).About(format.JoinNonEmpty(d.What, due))
	}
	return d.What, line
}

// chart lies among the assisted cases for a profession that reads no files.
func (v *pageRequest) chart() doseparts.Chart {
	if !v.May(domain.ReadCase) {
		return doseparts.Chart{Path: paths.Brief(v.CaseID()) + "/obat"}
	}
	return doseparts.Chart{Path: v.CasePath("obat")}
}

// dosesAdvice says how to undo one dose among several, or is "".
func (v *pageRequest) dosesAdvice(e caseload.FileEntry) string {
	switch {
	case !hasSeveralDoses(e):
		return ""
	case e.MayCorrectDoses:
		return v.T("retract.doses.one")
	}
	return v.T("retract.doses.ask")
}

// mostDosesListed keeps the page of a medicine that was given for years small. A day has at most as many.
const mostDosesListed = 500

// firstListedDose is the index in e.Doses from which on the page lists them.
func firstListedDose(e caseload.FileEntry) int { return max(0, len(e.Doses)-mostDosesListed) }
