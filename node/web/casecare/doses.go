package casecare

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/internal/careparts"
	"serasi/node/web/internal/format"
	"serasi/node/web/internal/paths"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// dayParts are the columns of the doses, each with its first time.
var dayParts = []struct{ name, from string }{{"morning", "00:00"}, {"noon", "11:00"}, {"afternoon", "15:00"}, {"night", "18:00"}}

func partOfDay(clock string) (part int) {
	for i, p := range dayParts {
		if p.from <= clock {
			part = i
		}
	}
	return part
}

// doseTable returns the arguments of ui.Doses. It has a column for each part of the day with a dose.
func (v *visit) doseTable(m medicineDay) (caption, corner string, columns []ui.DoseColumn, rows []ui.DoseRow) {
	for _, r := range m.Rows {
		row := ui.DoseRow{Name: r.Medicine.Name, Note: r.Medicine.Dose}
		if r.Medicine.Stopped != "" {
			row.Note = v.T("dose.stopped")
		} else if slices.Contains(m.Allergic, r.Medicine.Line) {
			row.Note = v.T("medicine.allergic")
		} else if r.Medicine.HasInterval() {
			row.Note += ", " + v.MedicineTimes(r.Medicine.Prescription)
		} else if len(r.Medicine.Times) == 0 {
			row.Note += ", " + v.T("medicine.asneeded")
			if m.Keeps && m.Day == v.Today() {
				row.Act = ui.PostTo(v.dosePath(r), v.T("dose.give"), "outcome", care.DoseTaken)
			}
		} else if !slices.ContainsFunc(r.Slots, func(s care.Slot) bool { return s.State != care.DoseBefore }) {
			row.Note = words.Dotted(row.Note, v.T("dose.later"))
		}
		rows = append(rows, row)
	}
	for part, p := range dayParts {
		times, now := timesIn(m.Rows, part)
		if len(times) == 0 {
			continue
		}
		column := ui.DoseColumn{Label: v.T("dose.part." + p.name), Now: now}
		if len(times) == 1 {
			column.Label += " " + spokenTime(times[0])
		}
		columns = append(columns, column)
		for i, r := range m.Rows {
			var cell []ui.Dose
			for _, s := range r.Slots {
				if partOfDay(s.Time) == part && s.State != care.DoseBefore {
					cell = append(cell, v.dose(m, r, s, len(times) > 1))
				}
			}
			rows[i].Cells = append(rows[i].Cells, cell)
		}
	}
	return v.T("dose.of", "day", v.Day(m.Day)), v.T("medicine.name"), columns, rows
}

// timesIn returns the times of a part of the day, and whether a dose is open at one of them.
func timesIn(rows []care.ChartRow, part int) (times []string, open bool) {
	for _, r := range rows {
		for _, s := range r.Slots {
			if partOfDay(s.Time) == part {
				if open = open || s.IsOpen(); !slices.Contains(times, s.Time) {
					times = append(times, s.Time)
				}
			}
		}
	}
	return times, open
}

func (v *visit) dosePath(r care.ChartRow) string {
	return careparts.OwnPath(v.Visit, "obat", string(r.Medicine.Line), "dosis")
}

func (v *visit) dose(m medicineDay, r care.ChartRow, s care.Slot, withTime bool) ui.Dose {
	d := ui.Dose{Kind: ui.Plain, About: r.Medicine.Name + ", " + spokenTime(s.Time)}
	if withTime {
		d.Note = spokenTime(s.Time)
	}
	if d.Word = v.Code("dose.state", s.State); m.Keeps && s.State != care.DoseLater && m.Day >= v.Today().Plus(-caseload.DoseDays) {
		d.Href = paths.WithQuery(v.dosePath(r), url.Values{"hari": {string(m.Day)}, "jam": {s.Time}})
	}
	if last, settled := s.Settled(); settled {
		if d.Kind = ui.Bad; last.Outcome == care.DoseTaken {
			d.Kind = ui.Good
		}
		d.Note = words.Dotted(d.Note, v.doseAuthor(m, last), last.Remark)
	}
	if s.IsOpen() && d.Href != "" && !slices.Contains(m.Allergic, r.Medicine.Line) {
		click := func(outcome string) ui.Act {
			return ui.PostTo(v.dosePath(r), v.T("dose.click."+outcome), "day", string(m.Day), "time", s.Time, "outcome", outcome)
		}
		d.Acts = []ui.Act{click(care.DoseTaken).Filled(), click(care.DoseRefused)}
	}
	return d
}

func (v *visit) doseAuthor(m medicineDay, d care.WrittenDose) string {
	name := m.who[d.By]
	if d.Balai != v.Balai {
		name = v.SpokenBalai(d.Balai)
	}
	return format.JoinNonEmpty(name, v.NearMoment(d.At))
}

// openYesterday reports whether a dose from before midnight is still asked for.
func (v *visit) openYesterday(m medicineDay) bool {
	return len(m.Open) > 0 && v.DayOf(m.Open[0].At) < m.Day
}

func (v *visit) chartPath(day casework.Day) string {
	return careparts.OwnPath(v.Visit, "obat") + "?hari=" + string(day) + "#pemberian"
}

func (v *visit) dosePage() error {
	f := v.Form()
	f.Set("day", v.Query("hari"))
	f.Set("time", v.Query("jam"))
	return v.showDose(http.StatusOK, f)
}

// showDose is all that was written about one dose, and the form that adds to it.
func (v *visit) showDose(status int, f *ui.Form) error {
	m, err := v.readMedicines(casework.Day(f.Value("day")))
	if err != nil {
		return err
	}
	row, _ := casework.First(m.Rows, func(r care.ChartRow) bool { return string(r.Medicine.Line) == v.Part("row") })
	slot, found := casework.First(row.Slots, func(s care.Slot) bool { return s.Time == f.Value("time") })
	if !found || !m.Keeps {
		return casework.Conflict.Because("this dose is not on the list any more; look at the list again")
	}
	f.Values.Set("corrects", strconv.FormatUint(slot.Version, 10))
	if status == http.StatusConflict { // nothing may be preselected that writes over a colleague
		f.Values.Del("outcome")
	}
	return v.showOwn(status, ui.PageProps{Title: v.T("dose.title"), Form: f}, doseBody(v, f, m, row, slot, status == http.StatusConflict))
}

func (v *visit) doseOutcomes(s care.Slot) []ui.Option {
	options := v.Options("dose.state", care.DoseTaken, care.DoseRefused, care.DoseWithheld)
	if _, settled := s.Settled(); settled {
		options = append(options, ui.Option{Value: care.DoseSlip, Label: v.T("dose.slip")})
	}
	return options
}

func (v *visit) writeDose() error {
	f := v.Form()
	in := caseload.NewDose{
		Medicine: care.ID(v.Part("row")), Day: casework.Day(f.Value("day")), Time: f.Value("time"), Outcome: f.Value("outcome"), Remark: f.Trim("remark"),
	}
	in.Corrects, _ = strconv.ParseUint(f.Value("corrects"), 10, 64) // anything else corrects nothing
	_, err := v.cases.Medicines().WriteDose(v.Ctx, v.By, v.CaseID(), in)
	if both, stale := casework.BothVersions(err); stale {
		slot, _ := both.Current.(care.Slot)
		f.Values.Set("time", slot.Time)
		return v.showDose(http.StatusConflict, f)
	}
	if err != nil {
		return v.ShowFaults(f, err, func(f *ui.Form) error { return v.showDose(http.StatusOK, f) })
	}
	back := v.ownHome("obat")
	if day := cmp.Or(in.Day, v.Today()); day != v.Today() {
		back = v.chartPath(day)
	}
	return v.Done(back, v.T("dose.saved."+in.Outcome))
}
