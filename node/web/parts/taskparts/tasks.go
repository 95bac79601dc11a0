package taskparts

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/tasklist"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

// TaskDetails are time and place of a task, and who does it if that is not the reader.
func TaskDetails(v *web.PageRequest, d care.Due) string {
	var clock, who string
	if at, err := time.ParseInLocation("2006-01-02 15:04", string(d.Due)+" "+d.At, v.Zone); err == nil {
		clock = i18n.Of(v.Ctx).Clock(at)
	}
	if d.For != "" && d.For != v.By.User {
		who = v.NameOf(d.For)
	}
	return format.JoinNonEmpty(clock, d.Place, who)
}

// DueWords say what is due.
func DueWords(v *web.PageRequest, d care.Due) string {
	switch d.Kind {
	case care.DueTask:
		return d.What
	case care.DueStage:
		return listedStageWork(v, d.Case, domain.Stage(d.Step))
	case care.DueGoal:
		return v.T("care.due.goal.of", "activity", d.What)
	case care.DueFeedback:
		return v.T("care.due.feedback.of", "n", format.Number(d.Step), "balai", v.BalaiName(domain.BalaiCode(d.What)))
	case care.DueAftercare:
		return v.T("care.due.aftercare.of", "n", format.Number(d.Step))
	}
	return v.Code("errand", tasklist.IsDue+" "+d.Kind)
}

// Lateness says how a deadline stands, and how that is shown.
func Lateness(v *web.PageRequest, d care.Due) (kind, said string) {
	left := v.Today().Until(d.Due)
	switch {
	case d.Late > 0:
		return ui.Bad, v.N("care.late", d.Late)
	case left == 0:
		return ui.Wait, v.T("care.due.today")
	case left <= 3:
		return ui.Wait, v.N("care.left", left)
	}
	return ui.Plain, v.N("care.left", left)
}
