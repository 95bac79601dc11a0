package web

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/report"
	"serasi/node/waits"
	"serasi/node/web/words"
)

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

// duePages are the pages of a case on which the tasks that the node made get done.
var duePages = map[string]string{
	care.DueStage:   "",
	care.DueConsent: "/persetujuan?hal=" + casework.ForProcessing,
	care.DueDouble:  "/ganda",
	care.DueGoal:    "/rencana",
	care.DueReview:  "/rencana",
}

// errandActPath is where the button of an errand leads.
func errandActPath(e waits.Errand) string {
	if e.Kind == waits.BedAhead {
		return "/hunian"
	}
	if e.Kind == waits.NoBed && e.Case != "" {
		return casePath(e.Case, "hunian/masuk")
	}
	kind, isDue := strings.CutPrefix(e.Kind, waits.IsDue+" ")
	if page, known := duePages[kind]; isDue && known && e.Case != "" {
		return "/kasus/" + string(e.Case) + page
	}
	return errandPath(e)
}

// errandAct is the label of the button of an errand: that of its kind, else of the first word of
// its kind.
func (v *visit) errandAct(e waits.Errand) string {
	if e.Secret && e.Name == "" {
		return v.t("today.act.grant")
	}
	family, _, _ := strings.Cut(e.Kind, " ")
	for _, kind := range []string{e.Kind, family} {
		if words.Has(v.ctx, "today.act."+kind) {
			return v.t("today.act." + kind)
		}
	}
	return v.t("today.act.open")
}

// errandWhat says what waits, without the name of the person.
func (v *visit) errandWhat(e waits.Errand) string {
	switch {
	case e.Kind == waits.IsDue && e.Words != "":
		return words.Stored(v.ctx, e.Words)
	case e.Kind == waits.MonthToSign:
		return v.t("month.sign", "month", monthName(v.ctx, report.Month(e.Words)))
	case e.Kind == waits.ToGiveDose:
		return v.t("dose.errand", "time", v.hourAndMinute(e.At))
	case strings.HasPrefix(e.Kind, "section "):
		return v.t("ask.errand."+e.Kind, "name", e.Words)
	case e.Stage != 0:
		return v.t("today.stage", "stage", v.shortStageName(e.Stage))
	case words.Has(v.ctx, "today.what."+e.Kind):
		return v.t("today.what."+e.Kind, "balai", spokenBalai(e.Balai))
	}
	return words.Dotted(v.code("errand", e.Kind), spokenBalai(e.Balai))
}

// spokenBalai is a balai as colleagues call it: "Satria" for "Sentra Satria (BTR)".
func spokenBalai(code casework.BalaiCode) string {
	return strings.TrimPrefix(strings.TrimPrefix(balaiWords(code), "Sentra "), "Terpadu ")
}

// errandDetail is what errandWhat leaves out.
func (v *visit) errandDetail(e waits.Errand) string {
	if detail := v.dangerDetail(e); detail != "" {
		return detail
	}
	detail := e.Words
	switch {
	case e.Secret && e.Name != "": // whoever reads this gives the case a worker, and needs no grant
		detail = v.t("casefile.secret")
	case e.Secret:
		detail = v.t("errand.secret")
	case e.Count > 0:
		detail = v.n("classes.count", e.Count)
	case e.Reason != "":
		detail = words.Reason(v.ctx, e.Reason)
	case e.Kind == waits.IsDue, e.Kind == waits.MonthToSign, strings.HasPrefix(e.Kind, "section "):
		detail = ""
	case e.Kind == waits.ToKnow+access.NoticeWebhook:
		detail = e.Words
	case strings.HasPrefix(e.Kind, waits.ToKnow) && e.Words != "":
		detail = v.t("today.by", "who", e.Words)
	}
	if e.NeedsBed && e.Kind != waits.BedAhead {
		detail = words.Dotted(detail, v.t("handoff.bed.asked"))
	}
	if e.Kind == waits.ToTelephone && e.Balai != "" {
		return words.Dotted(detail, v.callAdvice("today.telephone", e.Balai))
	}
	return words.Dotted(detail, words.Advice(v.ctx, e.Kind))
}

// callAdvice is the text id, which says why to call a balai, and then its number.
func (v *visit) callAdvice(id string, balai casework.BalaiCode) string {
	return words.Sentences(v.t(id), cmp.Or(v.tOf("agent.dial", "phone", v.cfg.Directory.Phone(balai)), v.t("today.telephone.none")))
}

// errandWhen says by when an errand is due: in short, and exactly.
func (v *visit) errandWhen(e waits.Errand) (short, exact string) {
	if e.Due.IsZero() {
		if !e.Since.IsZero() {
			exact = v.t("today.from", "when", v.nearMoment(e.Since))
		}
		return "", exact
	}
	left, days := casework.Left(v.now(), e.Due), v.daysUntil(e.Due)
	wholeDay := v.daysUntil(e.Due.Add(time.Minute)) > days // a task may be done until its day is over
	switch {
	case days < 0:
		return v.n("today.overdue", -days), v.t("today.from", "when", v.nearMoment(e.Due))
	case left < 0:
		return v.t("today.late"), v.t("today.from", "when", v.nearMoment(e.Due))
	case days == 0 && !e.At.IsZero():
		return v.t("today.at", "when", v.hourAndMinute(e.At)), e.Where
	case days == 0 && wholeDay:
		return v.t("today.title"), e.Where
	case left < time.Hour:
		return v.n("today.minutes", int(left.Minutes())), v.t("today.until", "when", v.hourAndMinute(e.Due))
	case left < 24*time.Hour && days > 0:
		return v.n("today.hours", int(left.Hours())), v.t("today.until.tomorrow", "when", v.hourAndMinute(e.Due))
	case left < 24*time.Hour:
		return v.n("today.hours", int(left.Hours())), v.t("today.until", "when", v.hourAndMinute(e.Due))
	}
	exact = words.Dotted(v.nearMoment(e.Due), v.hourAndMinute(e.At), e.Where)
	if days == 1 {
		return v.t("today.tomorrow"), exact
	}
	return v.n("today.days", days), exact
}

func (v *visit) isLate(e waits.Errand) bool { return !e.Due.IsZero() && e.Due.Before(v.now()) }

// daysUntil counts as people do: the 26th is seven days after the 19th.
func (v *visit) daysUntil(t time.Time) int { return v.thisDay().Until(v.dayOf(t)) }

// nearMoment is the time of a moment today, and else its day, without the year if it is this one.
func (v *visit) nearMoment(t time.Time) string {
	switch v.daysUntil(t) {
	case 0:
		return v.hourAndMinute(t)
	case -1:
		return v.t("today.yesterday")
	}
	day, _, _ := strings.Cut(words.Time(v.ctx, t), ",")
	return strings.TrimSuffix(day, " "+strconv.Itoa(v.now().In(v.cfg.Zone).Year()))
}

func (v *visit) hourAndMinute(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.In(v.cfg.Zone).Format("15.04")
}

// yearsOld writes the age of a card, "" if it is not known.
func (v *visit) yearsOld(age string) string {
	return v.tOf("find.age", "band", strings.Replace(age, "-", "–", 1))
}

func (v *visit) newsWords(e waits.Errand) string {
	if e.Kind == waits.NewsRegistered && e.Words == "" {
		return v.t("news.unassigned", "name", e.Name)
	}
	return v.t("news."+e.Kind, "name", cmp.Or(e.Name, e.Number), "balai", spokenBalai(e.Balai), "who", e.Words)
}
