package taskparts

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/todo"
	"serasi/node/office/report"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/expiry"
	"serasi/node/referrals/directory"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
)

// Awaited says for whom the task of a kind at a page waits, or that nobody can do it. It is "" if
// nothing waits.
func Awaited(v *web.PageRequest, tasks *tasklist.Index, kind, page string) (sentence string, somebody bool) {
	names, waiting, err := tasks.Awaited(v.Ctx, kind, page)
	switch {
	case err != nil:
		v.Log.Warn("who is waited for is not known", "request", v.RequestID, "err", err)
		return "", false
	case !waiting:
		return "", false
	case len(names) == 0:
		return v.T("awaited.nobody"), false
	}
	return v.T("awaited.names", "who", format.JoinNonEmpty(names...)), true
}

// SavedFor is the notice after something was saved for somebody else to act on. promise names them.
func SavedFor(v *web.PageRequest, tasks *tasklist.Index, promise, kind, page string) string {
	if _, somebody := Awaited(v, tasks, kind, page); !somebody {
		return v.T("care.saved")
	}
	return promise
}

// dangerDetail is TaskDetail for a task about danger or an incident, or "".
func dangerDetail(v *web.PageRequest, dir *directory.Directory, e todo.TaskItem) string {
	switch {
	case e.Kind == tasklist.IncidentOpen && e.Words != "":
		return v.T("incident.by", "who", e.Words)
	case e.Kind == tasklist.MissedContact:
		what := cmp.Or(i18n.Stored(v.Ctx, e.Words), v.T("errand.due aftercare"))
		return i18n.Dotted(what, format.JoinNonEmpty(sliceutil.Map(e.Users, v.NameOf)...))
	case e.Kind == tasklist.DangerUnheard:
		return callAdvice(v, dir, "danger.call", e.Balai)
	case e.Kind == tasklist.DangerUnattended:
		return unattendedAdvice(v, e)
	case e.Kind == tasklist.InDanger:
		return danger.Advice(e.Dangers, v.Lang)
	}
	return ""
}

// unattendedAdvice says whom to phone about a hidden danger, and what to do if nobody answers.
func unattendedAdvice(v *web.PageRequest, e todo.TaskItem) string {
	otherwise := v.T("unattended.head")
	if v.May(domain.GrantSecrecy) {
		otherwise = v.T("unattended.grant")
	}
	return i18n.Sentences(v.TOf("unattended.call", "who", e.Words), otherwise)
}

// TaskAct is the label of the button of a task: that of its kind, else of the first word of
// its kind.
func TaskAct(v *web.PageRequest, e todo.TaskItem) string {
	if e.Secret && e.Name == "" {
		return v.T("today.act.grant")
	}
	family, _, _ := strings.Cut(e.Kind, " ")
	for _, kind := range []string{e.Kind, family} {
		if i18n.Has(v.Ctx, "today.act."+kind) {
			return v.T("today.act." + kind)
		}
	}
	return v.T("today.act.open")
}

// TaskWhat says what waits, without the name of the person.
func TaskWhat(v *web.PageRequest, e todo.TaskItem) string {
	switch {
	case e.Kind == tasklist.IsDue && e.Words != "":
		return i18n.Stored(v.Ctx, e.Words)
	case !e.Departed.IsZero():
		return v.T("journey.since", "balai", v.SpokenBalai(e.Balai), "when", v.DayAndTime(e.Departed))
	case e.Kind == tasklist.ToSecond && v.ConfirmsRecoveryKey(e.Since):
		return v.T("firstday.key")
	case e.Kind == tasklist.ToSign && e.Act != "":
		return i18n.Dotted(v.T("today.what.sign.step"), v.T("prepared.act."+e.Act, "balai", v.SpokenBalai(e.Balai)))
	case e.Kind == tasklist.ToSign && !e.Secret:
		return i18n.Dotted(v.T("today.what.sign.offer"), v.SpokenBalai(e.Balai))
	case e.Kind == tasklist.Answered && e.Act == "answer":
		return v.T("today.what.answered.question", "balai", v.SpokenBalai(e.Balai))
	case e.Kind == tasklist.Answered && e.Act == "close":
		return v.T("today.what.answered.report", "balai", v.SpokenBalai(e.Balai))
	case e.Kind == tasklist.MonthToSign:
		return v.T("month.sign", "month", reportparts.MonthName(v.Ctx, report.Month(e.Words)))
	case e.Kind == tasklist.ToGiveDose:
		return i18n.Dotted(e.Words, doseTask(v, e))
	case strings.HasPrefix(e.Kind, "section "):
		return v.T("ask.errand."+e.Kind, "name", e.Words)
	case e.Stage != 0:
		return listedStageWork(v, e.Case, e.Stage)
	case i18n.Has(v.Ctx, "today.what."+e.Kind):
		return v.T("today.what."+e.Kind, "balai", v.SpokenBalai(e.Balai))
	}
	return i18n.Dotted(v.Code("errand", e.Kind), v.SpokenBalai(e.Balai))
}

func doseTask(v *web.PageRequest, e todo.TaskItem) string {
	if v.DayOf(e.At) < v.Today() {
		return v.T("dose.errand.since", "when", v.DayAndTime(e.Since))
	}
	if e.Since.Before(e.At) {
		return v.T("dose.errand.more", "time", v.HourAndMinute(e.At), "when", v.DayAndTime(e.Since))
	}
	return v.T("dose.errand", "time", v.HourAndMinute(e.At))
}

// noticesOfThings have a title or the name of an organisation where other notices name who acted.
var noticesOfThings = []string{
	access.NoticeCircular, access.NoticeFormDraft, access.NoticeWebhook, access.NoticeUndelivered, access.NoticeUnsent,
	access.NoticeMerger, access.NoticeMergerDone, access.NoticeAdminAsked, access.NoticeAdminMade,
}

// TaskDetail is what TaskWhat leaves out.
func TaskDetail(v *web.PageRequest, dir *directory.Directory, e todo.TaskItem) string {
	if detail := dangerDetail(v, dir, e); detail != "" {
		return detail
	}
	if detail := holdDetail(v, dir, e); detail != "" {
		return detail
	}
	detail := e.Words
	switch {
	case e.Secret && e.Name != "": // whoever reads this gives the case a worker, and needs no grant
		detail = v.T("casefile.secret")
	case e.Secret:
		detail = v.T("errand.secret")
	case e.Kind == string(expiry.Grant):
		detail = v.N("grant.count", e.Count)
	case e.Kind == string(expiry.Consent), e.Kind == string(expiry.TeamPlace):
		detail = v.T("front.until", "day", v.Day(domain.Day(e.Words)))
	case e.Kind == tasklist.GrantEnded:
		detail = v.Code("secrecy", e.Words)
	case e.Count > 0:
		detail = v.N("classes.count", e.Count)
	case e.Reason != "":
		detail = i18n.Reason(v.Ctx, e.Reason)
	case e.Kind == tasklist.IsDue, e.Kind == tasklist.MonthToSign, strings.HasPrefix(e.Kind, "section "):
		detail = ""
	case slices.Contains(noticesOfThings, strings.TrimPrefix(e.Kind, tasklist.ToKnow)):
		detail = e.Words
	case strings.HasPrefix(e.Kind, tasklist.ToKnow) && e.Words != "":
		detail = v.T("today.by", "who", e.Words)
	}
	if e.NeedsBed && e.Kind != tasklist.BedAhead {
		detail = i18n.Dotted(detail, v.T("handoff.bed.asked"))
	}
	if e.Kind == tasklist.ToTelephone && e.Balai != "" {
		return i18n.Dotted(detail, callAdvice(v, dir, "today.telephone", e.Balai))
	}
	return i18n.Dotted(detail, i18n.Advice(v.Ctx, e.Kind))
}

// callAdvice is the text id, which says why to call a balai, and then its number.
func callAdvice(v *web.PageRequest, dir *directory.Directory, id string, balai domain.BalaiCode) string {
	return i18n.Sentences(v.T(id), cmp.Or(v.TOf("agent.dial", "phone", dir.Phone(balai)), v.T("today.telephone.none")))
}

// TaskWhen says by when a task is due: in short, and exactly.
func TaskWhen(v *web.PageRequest, e todo.TaskItem) (short, exact string) {
	if e.Due.IsZero() {
		if !e.Since.IsZero() {
			exact = v.T("today.from", "when", v.NearMoment(e.Since))
		}
		return "", exact
	}
	left, days := domain.Left(v.Now(), e.Due), v.DaysUntil(e.Due)
	wholeDay := v.DaysUntil(e.Due.Add(time.Minute)) > days // a task may be done until its day is over
	switch {
	case days < 0:
		return v.N("today.overdue", -days), v.T("today.from", "when", v.NearMoment(e.Due))
	case left < 0:
		return v.T("today.late"), v.T("today.from", "when", v.NearMoment(e.Due))
	case days == 0 && !e.At.IsZero():
		return v.T("today.at", "when", v.HourAndMinute(e.At)), e.Where
	case days == 0 && wholeDay:
		return v.T("today.title"), e.Where
	case left < time.Hour:
		return v.N("today.minutes", int(left.Minutes())), v.T("today.until", "when", v.HourAndMinute(e.Due))
	case left < 24*time.Hour && days > 0:
		return v.N("today.hours", int(left.Hours())), v.T("today.until.tomorrow", "when", v.HourAndMinute(e.Due))
	case left < 24*time.Hour:
		return v.N("today.hours", int(left.Hours())), v.T("today.until", "when", v.HourAndMinute(e.Due))
	}
	exact = i18n.Dotted(v.NearMoment(e.Due), v.HourAndMinute(e.At), e.Where)
	if days == 1 {
		return v.T("today.tomorrow"), exact
	}
	return v.N("today.days", days), exact
}

func IsLate(v *web.PageRequest, e todo.TaskItem) bool {
	return !e.Due.IsZero() && e.Due.Before(v.Now())
}
