package houses

import (
	"strconv"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/internal/shift"
	"serasi/node/report"
	"serasi/node/web/internal/format"
	"serasi/node/web/internal/sliceutil"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

const emptyBox = "☐"

// doseMarks are explained by the text house.chart.key. A dose without a record has an empty cell.
var doseMarks = map[string]string{"": "–", care.DoseTaken: "✓", care.DoseRefused: "M", care.DoseWithheld: "T", care.DoseAway: "L"}

func lines(texts ...string) string {
	return strings.Join(sliceutil.Filter(texts, func(s string) bool { return s != "" }), "\n")
}

func (v *visit) paperListPage() error {
	h, err := v.readHouse(shift.Query{Day: v.Today()})
	props := ui.PageProps{Title: words.Dotted(h.Name, v.T("house.print")), Head: h.Name}
	return v.Present(err, props, paperList(v, h))
}

// listGrid returns the arguments of ui.PaperGrid.
func (v *visit) listGrid(h shift.HouseShift) (caption string, columns []string, rows [][]string) {
	columns = []string{v.T("house.residents"), v.T("house.rollcall")}
	withMedicines := keepsMedicines(h)
	if withMedicines {
		columns = append(columns, v.T("house.round"))
	}
	for _, r := range h.Residents {
		row := []string{lines(format.JoinNonEmpty(r.Room, r.Bed), r.Person.Name, r.Person.Alert), emptyBox}
		if away := r.Person.Away; away != nil {
			row[1] = lines(emptyBox, v.Code("care.absence", away.Kind))
		}
		if withMedicines {
			row = append(row, v.paperDoses(r.Medicines))
		}
		rows = append(rows, append(row, ""))
	}
	return v.Day(v.Today()), append(columns, v.T("house.notes")), rows
}

func (v *visit) paperDoses(m *shift.ResidentMedicines) string {
	if m == nil {
		return v.T("house.round.others")
	}
	texts := []string{v.allergyWords(m)}
	for _, round := range m.Rounds {
		for _, d := range round.Doses {
			if d.Written != nil || d.Allergic {
				texts = append(texts, v.HourAndMinute(round.At)+" "+v.doseLine(d))
			} else {
				texts = append(texts, emptyBox+" "+v.HourAndMinute(round.At)+" "+d.Name+", "+d.Dose)
			}
		}
	}
	return lines(append(texts, v.asNeededWords(m))...)
}

func (v *visit) asNeededWords(m *shift.ResidentMedicines) string {
	return v.TOf("house.asneeded", "what", strings.Join(m.AsNeeded, "; "))
}

func (v *visit) chartsPage() error {
	charts, err := v.shifts.Charts(v.Ctx, v.By, v.placeID(), v.Query("bulan"), casework.CaseID(v.Query("pm")))
	if err != nil {
		return err
	}
	first, err := time.ParseInLocation(shift.MonthLayout, charts.Month, v.Zone)
	return v.Present(err, ui.PageProps{Title: words.Dotted(charts.Name, v.T("house.chart"))}, chartList(v, charts, first))
}

func (v *visit) monthName(first time.Time) string {
	return format.MonthName(v.Ctx, report.Month(first.Format(shift.MonthLayout)))
}

func (v *visit) monthsAround(first time.Time) (chips []ui.NavItem) {
	for step := -1; step <= 1; step++ {
		month := first.AddDate(0, step, 0)
		href := v.housePath("/kartu-obat", "bulan", month.Format(shift.MonthLayout), "pm", v.Query("pm"))
		chips = append(chips, ui.NavItem{Href: href, Label: v.monthName(month), Current: step == 0})
	}
	return chips
}

// chartGrid returns the arguments of ui.PaperGrid. The caption says all that must stay with a sheet.
func (v *visit) chartGrid(chart shift.DoseChart, first time.Time) (caption string, columns []string, rows [][]string) {
	columns = []string{v.monthName(first)}
	days := first.AddDate(0, 1, -1).Day()
	for day := range days {
		columns = append(columns, strconv.Itoa(day+1))
	}
	for _, row := range chart.Rows {
		name := lines(strings.Replace(row.Time, ":", ".", 1)+" "+row.Name, row.Dose, v.WordsIf(row.Allergic, "medicine.allergic"))
		rows = append(rows, append([]string{name}, sliceutil.Map(row.States, func(state string) string { return doseMarks[state] })...))
	}
	r := chart.Resident
	for _, name := range r.Medicines.AsNeeded {
		rows = append(rows, append([]string{v.T("house.asneeded", "what", name)}, make([]string, days)...))
	}
	return lines(words.Dotted(r.Room, r.Bed, r.Person.Name, r.Person.Number), v.allergyWords(r.Medicines)), columns, rows
}
