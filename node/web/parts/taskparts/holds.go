package taskparts

import (
	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/web"
	"serasi/node/web/i18n"
)

// holdDetail names the other balai of a task about a hold on erasure, and its number if it must be phoned. It is "" for other tasks.
func holdDetail(v *web.PageRequest, dir *directory.Directory, e todo.TaskItem) string {
	balai := domain.BalaiCode(e.Words)
	switch e.Kind {
	case tasklist.ToKnow + access.NoticeHoldUntold, tasklist.ToKnow + access.NoticeHoldEndUntold:
		return i18n.Dotted(v.SpokenBalai(balai), callAdvice(v, dir, "hold.phone", balai))
	case tasklist.ToKnow + access.NoticeHoldEnded:
		return i18n.Dotted(v.SpokenBalai(balai), v.T("hold.decide"))
	}
	return ""
}
