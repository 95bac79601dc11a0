package web

import (
	"errors"
	"net/url"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) careRoutes() {
	for _, sheet := range sheets {
		s.sheetRoutes(sheet)
	}
	s.conferenceRoutes()
	s.planRoutes()
	s.taskRoutes()
	s.stayRoutes()
	s.endRoutes()
	s.page("GET /kalender", (*visit).calendarPage, "getCalendar", casework.ReadStatus)
	s.page("POST /kalender", (*visit).saveCalendar, "setCalendar listBooked", casework.SetUp)
	s.setting("/kalender", (*visit).calendarState)
}

// casePath is the address of a page under a case.
func casePath(id casework.CaseID, rest string) string {
	if rest == "" {
		return "/kasus/" + string(id)
	}
	return "/kasus/" + string(id) + "/" + rest
}

// carePart reads the part of the care that a page shows.
func (v *visit) carePart(name string) (care.File, error) {
	file, err := v.cfg.Care.File(v.ctx, v.by, v.caseID(), name)
	if err == nil {
		v.nameCase(file.Case, file.Person, "")
	}
	return file, err
}

// day writes a day of the calendar.
func (v *visit) day(d casework.Day) string {
	if !d.Valid() {
		return ""
	}
	return words.Date(v.ctx, d.In(v.cfg.Zone))
}

// readOnly says why a part cannot be changed now, or "".
func (v *visit) readOnly(f care.File) string {
	if f.Write == nil {
		return ""
	}
	if errors.Is(f.Write, casework.Forbidden) || errors.Is(f.Write, casework.Frozen) || errors.Is(f.Write, casework.Conflict) {
		return v.say(f.Write)
	}
	return v.t("care.readonly")
}

// dayOf is the day of t at this balai.
func (v *visit) dayOf(t time.Time) casework.Day {
	if t.IsZero() {
		return ""
	}
	return casework.DayOf(t.In(v.cfg.Zone))
}

// filterChip leads to the first page of this list with one filter changed. An empty value clears it.
func (v *visit) filterChip(name, value, label string) ui.NavItem {
	query := v.r.URL.Query()
	query.Del("dari")
	query.Del(name)
	if value != "" {
		query.Set(name, value)
	}
	to := url.URL{Path: v.r.URL.Path, RawQuery: query.Encode()}
	return ui.NavItem{Href: to.String(), Label: label, Current: v.query(name) == value}
}

// countNote is a count behind a heading. Nothing is not counted.
func countNote(n int) string {
	if n == 0 {
		return ""
	}
	return numeral(n)
}
