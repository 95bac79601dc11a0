package web

import (
	"slices"
	"strings"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/exchange"
	"serasi/node/web/ui"
)

// This file is about days on which something happened in somebody's life: people write
// them down late, and clocks go wrong.

// stepLinks lead to where the day of a step is corrected, if the reader can do that. s may be nil.
func (v *visit) stepLinks(f caseFile, s *casework.Step) []ui.NavItem {
	if s == nil || !s.Dated() || s.Balai != v.cfg.Balai || v.datePath(f, s.ID) == "" {
		return nil
	}
	return []ui.NavItem{{Href: v.datePath(f, s.ID), Label: v.t("dates.correct")}}
}

// fromWrongClock reports whether a time is of a clock that was wrong.
func (v *visit) fromWrongClock(at time.Time, marked bool) bool {
	return marked || casework.Left(v.now(), at) > time.Hour
}

// datePath is where the day of a step is corrected, or, without one, that on which the
// person came; "" if the reader cannot.
func (v *visit) datePath(f caseFile, step string) string {
	if !f.Can(casework.WriteCase) || !f.Editable() && f.Case.State != casework.Closed {
		return ""
	}
	path := v.casePath("tanggal")
	if step != "" {
		path += "?langkah=" + step
	}
	return path
}

func (v *visit) datePage() error {
	form := v.plain()
	form.Set("langkah", v.query("langkah"))
	return v.showDate(form)
}

func (v *visit) showDate(form *ui.Form) error {
	f, err := v.file()
	if err != nil {
		return err
	}
	s, err := v.findDatedStep(form.Value("langkah"))
	if err != nil {
		return err
	}
	happened := f.Case.Opened // without a step, the day on which the person came
	if s != nil {
		happened = s.At
	}
	if form.SetVersion(f.Case.Version); !form.Bad() {
		form.SetDate("day", string(v.dayOf(happened)))
	}
	return v.show(ui.PageProps{Title: v.t("dates.title"), Form: form}, dateBody(v, form, f, s))
}

// findDatedStep finds a step of the case of this visit; nil if id is "".
func (v *visit) findDatedStep(id string) (*casework.Step, error) {
	for next := ""; id != ""; {
		page, err := v.cfg.Cases.History(v.ctx, v.by, v.caseID(), "step", next, 100)
		if err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(page.Items, func(m caseload.Moment) bool { return m.Step.ID == id }); i >= 0 {
			return page.Items[i].Step, nil
		}
		if next = page.Next; next == "" {
			return nil, casework.NotFound.Because("there is no such step whose day can be corrected here")
		}
	}
	return nil, nil
}

func (v *visit) redate() error {
	form := v.plain()
	_, err := v.cfg.Cases.Redate(v.ctx, v.by, v.caseID(), v.version(), form.Value("langkah"), casework.Day(form.Date("day")))
	return v.finish(form, err, v.showDate, v.casePath(), v.t("dates.done"))
}

// columnNames are the headings of some columns of an import.
func columnNames(u exchange.Upload, columns []int) string {
	return strings.Join(mapped(columns, func(n int) string { return columnLabel(u, n) }), ", ")
}

// asWritten is when something was handed over, as somebody wrote it or as an older
// program did: 2026-12-20 14.30.
func (v *visit) asWritten(text string) string {
	day, rest, _ := strings.Cut(text, " ")
	if said := v.day(casework.Day(day)); said != "" {
		return strings.TrimSuffix(said+", "+rest, ", ")
	}
	return text
}
