package web

import (
	"math"
	"time"

	"serasi/node/casework"
	"serasi/node/waits"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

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
