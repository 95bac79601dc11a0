package web

import (
	"errors"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/words"
)

func (s *Site) careRoutes() {
	for _, sheet := range sheets {
		s.sheetRoutes(sheet)
	}
	s.planRoutes()
	s.taskRoutes()
	s.stayRoutes()
	s.endRoutes()
	s.page("GET /kalender", (*visit).calendarPage)
	s.page("POST /kalender", (*visit).saveCalendar)
}

// carePages are the pages that lead to each other, in the order of the work. The
// page of the case leads to the others.
var carePages = []struct{ path, words string }{
	{"rencana", "care.plan"}, {"layanan", "care.services"}, {"konferensi", "care.conferences"}, {"tugas", "care.tasks"}, {"hunian", "care.stay"},
	{"terminasi", "care.ending"},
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

// careTitle says what a record of care in the timeline is.
func (v *visit) careTitle(m care.Moment) string {
	title := words.Code(v.ctx, "care.moment", m.What)
	list := map[string]string{
		care.MomentService:   "component",
		care.MomentProvision: "provision.state",
		care.MomentLeft:      "left",
		care.MomentIncident:  "incident",
		care.MomentCivil:     "civil.state",
		care.MomentVisit:     "way",
		care.MomentEnded:     "reason",
	}[m.What]
	if m.State == "" || list == "" {
		return title
	}
	return title + ": " + words.Code(v.ctx, "care."+list, m.State)
}

// dayOf is the day of t at this balai.
func (v *visit) dayOf(t time.Time) casework.Day {
	if t.IsZero() {
		return ""
	}
	return casework.DayOf(t.In(v.cfg.Zone))
}
