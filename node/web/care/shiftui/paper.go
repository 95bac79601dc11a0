package shiftui

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"serasi/node/care/shift"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/office/report"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/doseparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

const emptyBox = "☐"

// doseMarks are explained by the text house.chart.key. A dose without a record has an empty cell.
var doseMarks = map[string]string{
	"": "–", care.DoseTaken: "✓", care.DoseRefused: "M", care.DoseWithheld: "T", care.DoseAway: "L",
	care.DoseUnknown: "?", care.DoseCancelled: "B",
}

func lines(texts ...string) string {
	return strings.Join(sliceutil.Filter(texts, func(s string) bool { return s != "" }), "\n")
}

// onOneSheet leaves out the residents who need their own sheet, unless the page was asked for one resident.
func onOneSheet[T any](v *pageRequest, all []T, resident func(T) shift.Resident) (shared []T, separate []shift.Resident) {
	for _, one := range all {
		if r := resident(one); r.OwnSheet && v.Query("pm") == "" {
			separate = append(separate, r)
		} else {
			shared = append(shared, one)
		}
	}
	return shared, separate
}

func (v *pageRequest) paperListPage() error {
	h, err := v.readDormitory(shift.Query{Day: v.Today(), Case: domain.CaseID(v.Query("pm")), Paper: true})
	var separate []shift.Resident
	h.Residents, separate = onOneSheet(v, h.Residents, func(r shift.Resident) shift.Resident { return r })
	props := ui.PageProps{Title: i18n.Dotted(h.Name, v.T("house.print")), Head: h.Name}
	return v.Present(err, props, paperList(v, h, separate))
}

// listGrid returns the arguments of ui.PaperGrid.
func (v *pageRequest) listGrid(h shift.DormitoryShift) (head ui.GridHead, columns []string, rows [][]ui.GridCell) {
	columns = []string{v.T("house.residents"), v.T("house.rollcall")}
	withMedicines := keepsMedicines(h)
	if withMedicines {
		columns = append(columns, v.T("house.round"))
	}
	for _, r := range h.Residents {
		row := cells(lines(format.JoinNonEmpty(r.Room, r.Bed), r.Person.Name, r.Person.Alert), emptyBox)
		if away := r.Person.Away; journey.Explains(away) {
			row[1].Text = v.Code("care.absence", away.Kind)
		} else if away != nil {
			row[1].Text = lines(emptyBox, v.Code("care.absence", away.Kind))
		}
		if withMedicines {
			row = append(row, ui.GridCell{About: v.aboveDoses(r, r.Person.Name), Text: v.paperDoses(r)})
		}
		rows = append(rows, append(row, ui.GridCell{}))
	}
	return ui.GridHead{About: i18n.Dotted(h.Name, v.Day(v.Today()))}, append(columns, v.T("house.notes")), rows
}

func cells(texts ...string) []ui.GridCell {
	return sliceutil.Map(texts, func(text string) ui.GridCell { return ui.GridCell{Text: text} })
}

// aboveDoses is what each sheet with one of a person's doses says above them.
func (v *pageRequest) aboveDoses(r shift.Resident, who string) string {
	if r.Medicines == nil {
		return ""
	}
	return lines(who, web.RepeatedAllergies(doseparts.AllergyWords(v.PageRequest, r.Medicines.Allergies)))
}

// paperWarnings stand between aboveDoses and the first dose.
func (v *pageRequest) paperWarnings(r shift.Resident) string {
	m := r.Medicines
	texts := []string{v.chartOf(r).SetAsideWarning(), referralparts.CopyWarning(v.PageRequest, m.Copy)}
	texts = append(texts, v.chartOf(r).DisputeWarning(r.Journey))
	if all := doseparts.AllergyWords(v.PageRequest, m.Allergies); all != web.RepeatedAllergies(all) {
		texts = append(texts, all)
	}
	texts = append(texts, v.WordsIf(!m.Status.BackAt.IsZero(), "dose.hold.return"), v.WordsIf(!m.Keeps, "house.round.part"))
	for _, line := range m.Status.Lines {
		if len(line.Holds) > 0 {
			texts = append(texts, i18n.Dotted(line.Orders[0].Name, v.chartOf(r).Holds(line.Holds)))
		}
	}
	return lines(texts...)
}

func (v *pageRequest) paperDoses(r shift.Resident) string {
	m := r.Medicines
	if m == nil {
		return v.T("house.round.others")
	}
	show, texts := v.chartOf(r), []string{v.paperWarnings(r)}
	for _, s := range m.Status.Overdue {
		_, title := show.Heading(s)
		texts = append(texts, i18n.Dotted(s.Name, title))
	}
	for _, round := range m.Rounds {
		for _, d := range round.Doses {
			texts = append(texts, v.paperDose(show, d))
		}
	}
	for _, line := range m.Status.Lines {
		name := line.Orders[0].Name
		texts = append(texts, i18n.Dotted(cmp.Or(v.asNeededWords(line), name), show.Last(line.Last, name), v.awayFromAsNeeded(r, line)))
	}
	return lines(texts...)
}

// paperDose has a box to tick only if nothing but the clock stands in the way.
func (v *pageRequest) paperDose(show doseparts.Chart, d shift.RoundDose) string {
	slot, at := *d.Slot, v.HourAndMinute(d.Slot.At)+" "
	if isAnswered(d) {
		return at + v.doseLine(d)
	}
	passing := []care.DoseHold{care.HoldEarly}
	if slot.NotBefore.Before(slot.At) {
		slot.NotBefore, passing = time.Time{}, append(passing, care.HoldGap, care.HoldMaximum)
	}
	if why := show.Why(slot, passing...); why != "" {
		return i18n.Dotted(at+d.Name+", "+d.Dose, why)
	}
	return emptyBox + " " + at + d.Name + ", " + d.Dose
}

// asNeededWords is "" for a medicine with times, and for one that waits for a confirmation.
func (v *pageRequest) asNeededWords(line medchart.LineStatus) string {
	if line.AsNeeded == nil || len(line.Holds) > 0 {
		return ""
	}
	order := line.Orders[0].Prescription
	return v.T("house.asneeded", "what", format.JoinNonEmpty(order.Name, order.Dose, doseparts.Limits(v.PageRequest, order)))
}

func (v *pageRequest) chartsPage() error {
	charts, err := v.Shifts.Charts(v.Ctx, v.By, v.placeID(), v.Query("bulan"), domain.CaseID(v.Query("pm")))
	if err != nil {
		return err
	}
	var separate []shift.Resident
	charts.Charts, separate = onOneSheet(v, charts.Charts, func(c shift.DoseChart) shift.Resident { return c.Resident })
	first, err := time.ParseInLocation(shift.MonthLayout, charts.Month, v.Zone)
	return v.Present(err, ui.PageProps{Title: i18n.Dotted(charts.Name, v.T("house.chart"))}, chartList(v, charts, separate, first))
}

func (v *pageRequest) monthName(first time.Time) string {
	return reportparts.MonthName(v.Ctx, report.Month(first.Format(shift.MonthLayout)))
}

func (v *pageRequest) monthsAround(first time.Time) (chips []ui.NavItem) {
	for step := -1; step <= 1; step++ {
		month := first.AddDate(0, step, 0)
		href := v.dormitoryPath("/kartu-obat", "bulan", month.Format(shift.MonthLayout), "pm", v.Query("pm"))
		chips = append(chips, ui.NavItem{Href: href, Label: v.monthName(month), Current: step == 0})
	}
	return chips
}

// chartGrid returns the arguments of ui.PaperGrid.
func (v *pageRequest) chartGrid(chart shift.DoseChart, first time.Time) (head ui.GridHead, columns []string, rows [][]ui.GridCell) {
	columns = []string{v.monthName(first)}
	days := first.AddDate(0, 1, -1).Day()
	for day := range days {
		columns = append(columns, strconv.Itoa(day+1))
	}
	for _, row := range chart.Rows {
		name := lines(strings.Replace(row.Time, ":", ".", 1)+" "+row.Name, row.Dose, v.WordsIf(row.Allergic, "medicine.allergic"))
		marks := sliceutil.Map(row.States, func(state string) string { return doseMarks[state] })
		rows = append(rows, append(cells(name), cells(marks...)...))
	}
	r := chart.Resident
	for _, line := range r.Medicines.Status.Lines {
		if name := v.asNeededWords(line); name != "" {
			rows = append(rows, append(cells(name), make([]ui.GridCell, days)...))
		}
	}
	who := i18n.Dotted(r.Room, r.Bed, r.Person.Name, r.Person.Number)
	return ui.GridHead{About: v.aboveDoses(r, who), Warnings: lines(v.absenceNow(r), v.paperWarnings(r))}, columns, rows
}
