package careui

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/doseparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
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
func (v *pageRequest) doseTable(m medicineDay) (caption, corner string, columns []ui.DoseColumn, rows []ui.DoseRow) {
	m.Rows = sliceutil.Filter(m.Rows, func(r care.ChartRow) bool { return len(r.Slots) > 0 })
	for _, r := range m.Rows {
		rows = append(rows, ui.DoseRow{Name: r.Medicine.Name, Note: v.doseRowNote(m, r.Medicine)})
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
				if open = open || s.Open; !slices.Contains(times, s.Time) {
					times = append(times, s.Time)
				}
			}
		}
	}
	return times, open
}

func (v *pageRequest) doseRowNote(m medicineDay, order care.Medicine) string {
	note, status := order.Dose, m.status(order.Line)
	if order.Stopped != "" {
		note = v.T("dose.stopped")
	} else if order.IsRare() || len(order.Times) == 0 {
		note += ", " + v.MedicineTimes(order.Prescription)
	}
	if len(status.Orders) == 0 {
		return note
	}
	return i18n.Dotted(note, m.show.LastAndNext(status))
}

func (v *pageRequest) dose(m medicineDay, r care.ChartRow, s care.Slot, withTime bool) ui.Dose {
	d := ui.Dose{Kind: ui.Plain, Word: v.Code("dose.state", s.State), About: s.Name + ", " + spokenTime(s.Time)}
	if withTime || s.At.In(v.Zone).Format(medchart.ClockLayout) != s.Time { // it was due in another zone
		d.Note = v.HourAndMinute(s.At)
	}
	if s.Name != r.Medicine.Name {
		d.Note = i18n.Dotted(d.Note, s.Name, s.Dose)
	} else if s.Dose != r.Medicine.Dose {
		d.Note = i18n.Dotted(d.Note, s.Dose)
	}
	if m.Gives && s.State != care.DoseLater {
		d.Href = m.show.DoseLink(s)
	}
	switch last, settled := s.Settled(); {
	case s.Offered && m.Gives:
		step := m.Whole.Line(s.Medicine).Version()
		d.Acts = []ui.Act{
			m.show.Tap(s, step, care.DoseTaken, m.show.GiveLabel(s, v.T("dose.click.taken"))).Filled(),
			m.show.Tap(s, step, care.DoseRefused, v.T("dose.click.refused")),
		}
	case settled:
		d.Kind, d.Note = ui.Bad, i18n.Dotted(d.Note, m.show.Entry(last), last.Remark, m.show.Holds(s.Flags))
		if last.Outcome == care.DoseTaken && !doseparts.IsDangerous(s.Flags) {
			d.Kind = ui.Good
		}
	case doseparts.IsLate(s):
		d.Kind, d.Note = ui.Bad, i18n.Dotted(d.Note, m.show.Why(s, care.HoldLate))
	case s.Open && !s.Offered:
		d.Word, d.Note = v.T("dose.notyet"), i18n.Dotted(d.Note, m.show.Why(s))
	default:
		d.Note = i18n.Dotted(d.Note, v.AuthorName(s.CancelledBy, s.CancelledAt))
	}
	return d
}

// acrossMidnight returns the recent open doses that today's table lacks.
func (v *pageRequest) acrossMidnight(m medicineDay) []care.Slot {
	recent := v.Now().Add(-medchart.RecentSpan)
	return sliceutil.Filter(m.OpenDoses, func(s care.Slot) bool { return s.Day != m.Day && !s.At.Before(recent) })
}

// chartPath names no day for today, so that an open page goes on past midnight.
func (v *pageRequest) chartPath(day domain.Day) string {
	if day == v.Today() {
		return careparts.OwnPath(v.PageRequest, "obat") + "#pemberian"
	}
	return careparts.OwnPath(v.PageRequest, "obat") + "?hari=" + string(day) + "#pemberian"
}
