package casefileui

import (
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// This file is about days on which something happened in somebody's life: people write
// them down late, and clocks go wrong.

// stepLinks lead to where the day of a step is corrected, if the reader can do that. s may be nil.
func (v *pageRequest) stepLinks(f web.CaseFile, s *domain.HistoryEntry) []ui.NavItem {
	if s == nil || !s.Dated() || s.Balai != v.Balai || v.datePath(f, s.ID) == "" {
		return nil
	}
	return []ui.NavItem{{Href: v.datePath(f, s.ID), Label: v.T("dates.correct")}}
}

// fromWrongClock reports whether a time is of a clock that was wrong.
func (v *pageRequest) fromWrongClock(at time.Time, marked bool) bool {
	return marked || domain.Left(v.Now(), at) > time.Hour
}

// datePath is where the day of a step is corrected, or, without one, that on which the
// person came; "" if the reader cannot.
func (v *pageRequest) datePath(f web.CaseFile, step string) string {
	if !f.Can(domain.WriteCase) || !f.Editable() && f.Case.State != domain.Closed {
		return ""
	}
	path := v.CasePath("tanggal")
	if step != "" {
		path += "?langkah=" + step
	}
	return path
}

func (v *pageRequest) datePage() error {
	form := v.Form()
	form.Set("langkah", v.Query("langkah"))
	return v.showDate(form)
}

func (v *pageRequest) showDate(form *ui.Form) error {
	f, err := v.CaseFile()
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
		form.SetDate("day", string(v.DayOf(happened)))
	}
	return v.Show(ui.PageProps{Title: v.T("dates.title"), Form: form}, dateBody(v, form, f, s))
}

// findDatedStep finds a step of the case of this visit; nil if id is "".
func (v *pageRequest) findDatedStep(id string) (*domain.HistoryEntry, error) {
	for next := ""; id != ""; {
		page, err := v.Cases.History(v.Ctx, v.By, v.CaseID(), "step", next, 100)
		if err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(page.Items, func(m caseload.TimelineEntry) bool { return m.Step.ID == id }); i >= 0 {
			return page.Items[i].Step, nil
		}
		if next = page.Next; next == "" {
			return nil, domain.NotFound.Because("there is no such step whose day can be corrected here")
		}
	}
	return nil, nil
}

func (v *pageRequest) redate() error {
	form := v.Form()
	_, err := v.Cases.Redate(v.Ctx, v.By, v.CaseID(), v.Version(), form.Value("langkah"), domain.Day(form.Date("day")))
	return v.Finish(form, err, v.showDate, v.CasePath(), v.T("dates.done"))
}
