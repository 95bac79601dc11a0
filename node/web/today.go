package web

import (
	"errors"
	"math"
	"time"

	"serasi/node/casework"
	"serasi/node/waits"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) todayRoutes() {
	s.page("GET /{$}", (*visit).todayPage)
	s.menu(10, "/", "today.title", nil)
}

// mostErrands is how many errands the page of the day shows at once.
const mostErrands = 25

// todayPage shows what waits, the most urgent first. If the list cannot be read, the page
// says so, because an empty list must mean that nothing waits.
func (v *visit) todayPage() error {
	page, err := v.cfg.Waits.Errands(v.ctx, v.by, waits.ErrandQuery{Cursor: v.query("dari"), Limit: mostErrands})
	switch {
	case errors.Is(err, casework.Invalid): // a truncated address
		return v.to("/")
	case err != nil:
		v.cfg.Log.Error("what waits cannot be shown", "request", v.id, "err", err)
		page.Partial = true
	}
	return v.show(ui.PageProps{Title: v.t("today.title")}, todayBody(v, page))
}

// errandPath is where an errand leads.
func errandPath(e waits.Errand) string {
	switch {
	case e.Path != "":
		return e.Path
	case e.Handoff != "":
		return "/rujukan/" + string(e.Handoff)
	case e.Case != "":
		return "/kasus/" + string(e.Case)
	}
	return "/"
}

// urgency is how the deadline of an errand is shown.
func (v *visit) urgency(due time.Time) (kind, words string) {
	left := casework.Left(v.now(), due)
	switch {
	case due.IsZero():
		return "", ""
	case left <= -24*time.Hour:
		return ui.Bad, v.n("today.overdue", int(math.Ceil(-left.Hours()/24)))
	case left < 0:
		return ui.Bad, v.t("today.late")
	case left < 24*time.Hour:
		return ui.Wait, v.t("today.soon")
	}
	return ui.Plain, v.n("today.days", v.dayOf(v.now()).Until(v.dayOf(due))) // as people count: the 26th is seven days after the 19th
}

// waitedFor names who is waited for, in the list of a case.
func (v *visit) waitedFor(e waits.Errand, who map[casework.UserID]string) string {
	var names []string
	for _, u := range e.Users {
		names = append(names, who[u])
	}
	for _, r := range e.Roles {
		names = append(names, words.Code(v.ctx, "role", string(r)))
	}
	return joinNonEmpty(names...)
}
