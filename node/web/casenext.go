package web

import (
	"context"
	"io"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
	"serasi/node/waits"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// A caseTodo is one thing to do in a case.
type caseTodo struct {
	what, detail string
	day          string
	tagKind, tag string // how the deadline stands
	href, button string // no href if the reader cannot do it
	needs        []casework.Need

	// form, if set, draws what href leads to, so that it unfolds in place. It gives nil for a form
	// that is too long for that.
	form      func() (templ.Component, error)
	press     ui.Act       // does it at once, in place of href
	otherWays []ui.NavItem // for when it cannot be done
	besides   []ui.NavItem // what else may be due
}

func (t caseTodo) act(unfolds bool) ui.Act {
	switch {
	case t.href == "" || unfolds:
		return ui.Act{}
	case !t.press.IsZero():
		return t.press.Filled()
	}
	return ui.GoTo(t.href, t.button).Filled()
}

// caseNextStep draws the next step, with its form if that is short.
func caseNextStep(v *visit, f caseFile, next caseTodo) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) (err error) {
		var form templ.Component
		if next.form != nil && next.href != "" {
			if form, err = next.form(); err != nil {
				return err
			}
		}
		return nextStep(v, f, next, form).Render(ctx, w)
	})
}

// caseTodos picks the next step, and returns what else waits. First comes what is urgent or waits
// for the reader, then a task that is due, then the work of the stage, then what waits for others
// and later tasks. A case that cannot be edited has no next step: its notice says why.
func (v *visit) caseTodos(f caseFile) (next caseTodo, others []caseTodo) {
	var pressing, ofOthers, later, messages []caseTodo
	for _, e := range f.waits.Items {
		switch {
		case strings.HasPrefix(e.Kind, waits.IsDue), e.Kind == waits.Resting, e.Kind == waits.HalfTyped:
		case e.Kind == waits.AskForFamily, e.Kind == waits.AskForPartner: // somebody too ill to answer must not hold up the case
			ofOthers = append(ofOthers, v.errandTodo(f, e))
		case e.Urgency != "" || v.isWaitedFor(e) || e.Kind == waits.ToApprove && f.Next == casework.PlanApproved:
			pressing = append(pressing, v.errandTodo(f, e))
		default:
			ofOthers = append(ofOthers, v.errandTodo(f, e))
		}
	}
	notes := f.momentsOf("note")
	for _, d := range f.Dues {
		switch {
		case d.Kind == care.DueStage, asksToRead(d, firstItems(notes, frontNotes)): // the page shows these elsewhere
		case d.Kind == care.DueConsent && d.Due > v.thisDay() && f.Next == casework.Agreed: // it is the work of the stage
		case asksToRead(d, notes):
			messages = append(messages, v.dueTodo(f, d))
		case d.Due <= v.thisDay() && d.For != "" && d.For != v.by.User && d.Late == 0: // it is a colleague's next step
			ofOthers = append(ofOthers, v.dueTodo(f, d))
		case d.Due <= v.thisDay():
			pressing = append(pressing, v.dueTodo(f, d))
		default:
			later = append(later, v.dueTodo(f, d))
		}
	}
	later = append(ofOthers, firstItems(later, frontTasks)...)
	if !f.Editable() && len(f.waits.Items) > 0 && f.waits.Items[0].Kind == waits.ToProtect { // safety waits for no handoff
		next, pressing = pressing[0], pressing[1:]
	}
	if !f.Editable() || f.Case.Died != "" && len(pressing) == 0 {
		return next, slices.Concat(messages, pressing, later)
	}
	if _, sent := f.planErrand(); f.Case.Died == "" && (!sent || f.Next != casework.PlanApproved) {
		pressing = append(pressing, v.stageTodo(f))
	}
	all := append(pressing, later...)
	return all[0], append(messages, all[1:]...)
}

// planErrand is the errand to approve the plan, if that waits for somebody.
func (f caseFile) planErrand() (waits.Errand, bool) {
	return casework.First(f.waits.Items, func(e waits.Errand) bool { return e.Kind == waits.ToApprove })
}

func (v *visit) isWaitedFor(e waits.Errand) bool {
	hasRole := func(r casework.Role) bool { return slices.Contains(v.by.Roles, r) }
	return slices.Contains(e.Users, v.by.User) || slices.ContainsFunc(e.Roles, hasRole)
}

func asksToRead(d care.Due, notes []caseload.Moment) bool {
	return slices.ContainsFunc(notes, func(m caseload.Moment) bool { return care.ID(m.Note.ID) == d.ID })
}

func (f caseFile) isUnread(n casework.Note) bool {
	return slices.ContainsFunc(f.Dues, func(d care.Due) bool { return d.ID == care.ID(n.ID) })
}

func (v *visit) errandTodo(f caseFile, e waits.Errand) caseTodo {
	names := mapped(e.Users, func(u casework.UserID) string { return f.who[u] })
	names = append(names, v.codes("role", stringsIn(e.Roles))...)
	todo := caseTodo{what: v.errandWhat(e), detail: v.errandDetail(e), button: v.t("front.open"), tagKind: ui.Wait}
	todo.detail = words.Dotted(todo.detail, v.tOf("front.waitsfor", "who", joinNonEmpty(names...)))
	if v.isWaitedFor(e) {
		todo.button = v.errandAct(e)
	}
	if todo.tag, _ = v.errandWhen(e); v.isLate(e) {
		todo.tagKind = ui.Bad
	}
	if path := errandPath(e); v.opensUnder(f, path) && path != v.casePath() {
		todo.href = path
	}
	if e.Kind == waits.ToFillSection && !v.isWaitedFor(e) { // its page is hers alone
		todo.what, todo.href = v.t("ask.waiting", "name", joinNonEmpty(names...)), v.casePath("asesmen")
		todo.detail = ""
	}
	if sheet, isForm := strings.CutPrefix(todo.href, v.casePath("formulir")+"/"); isForm && f.mayAdd() && !strings.ContainsAny(sheet, "/?#") {
		todo.form = func() (templ.Component, error) { return v.shortSheet(f, sheet) }
	}
	return todo
}

func (v *visit) dueTodo(f caseFile, d care.Due) caseTodo {
	todo := caseTodo{what: v.dueWords(d), day: words.Day(v.ctx, d.Due.In(v.cfg.Zone)), button: v.t("front.task")}
	todo.detail = joinNonEmpty(strings.Replace(d.At, ":", ".", 1), d.Place)
	if d.For != v.by.User {
		todo.detail, todo.button = words.Dotted(todo.detail, f.who[d.For]), v.t("front.open")
	}
	if f.Can(casework.AddToCase) {
		todo.href = duePage(d)
	}
	switch {
	case d.Kind == care.DueTask && d.For == v.by.User && f.mayAdd():
		todo.press = ui.PostTo(v.casePath("tugas", string(d.ID), "selesai"), v.t("today.task.finish"), "kembali", v.casePath())
	case !f.mayEdit():
	case d.Kind == care.DueConsent:
		todo.button, todo.form = v.t("next.open.agreement"), v.agreementInPlace
	case d.Kind == care.DueReview:
		todo.button, todo.form = v.t("next.open.review"), func() (templ.Component, error) { return v.conferenceInPlace(f) }
	}
	todo.tagKind, todo.tag = v.lateness(d)
	return todo
}

// stageTodo is the work that takes the case on.
func (v *visit) stageTodo(f caseFile) caseTodo {
	if f.refersNext() {
		return v.referTodo(f)
	}
	todo := v.workTodo(f)
	// The decision to serve is assumed, so it is listed only where somebody decided otherwise.
	assumed := func(m casework.Milestone) bool { return m == casework.ToBeServed && f.Reached[m] }
	if !f.Reached[f.Next] && f.NextOf == f.Case.Stage {
		todo.needs = casework.Missing(f.Case, min(f.Case.Stage+1, casework.Termination), assumed)
	}
	if i := slices.IndexFunc(f.Dues, func(d care.Due) bool { return d.Kind == care.DueStage }); i >= 0 {
		todo.day = v.t("front.deadline", "day", words.ShortDate(v.ctx, f.Dues[i].Due.In(v.cfg.Zone)))
		todo.tagKind, todo.tag = v.lateness(f.Dues[i])
	}
	if !f.mayEdit() {
		todo.href, todo.otherWays, todo.besides = "", nil, nil
	}
	return todo
}

func (v *visit) workTodo(f caseFile) caseTodo {
	switch {
	case f.Case.Stage == casework.Termination:
		return caseTodo{what: v.t("next.reopened"), href: v.casePath("tahap"), button: v.t("casefile.stage")}
	case f.NextOf >= casework.Implementation && f.Next != casework.Agreed:
		return v.serviceTodo(f)
	}
	todo := caseTodo{what: v.t("front.do." + string(f.Next)), button: v.t("next.open." + string(f.Next))}
	withReason := []ui.NavItem{{Href: v.casePath("tahap"), Label: v.t("next.impossible")}}
	switch f.Next {
	case casework.RapidAssessed:
		v.leadToForm(f, &todo, forms.Rapid)
	case casework.Assessed, casework.FourDomains:
		v.leadToForm(f, &todo, forms.Assessment)
	case casework.ToBeServed:
		todo.href = v.casePath("rujuk")
		todo.otherWays = []ui.NavItem{
			{Href: v.casePath("selesai"), Label: v.t("care.settle")}, {Href: v.casePath("rencana") + "#formulir", Label: v.t("next.decide")},
		}
	case casework.Agreed:
		todo.href, todo.form, todo.otherWays = v.casePath("persetujuan"), v.agreementInPlace, withReason
	case casework.Conferred:
		todo.href, todo.otherWays = v.casePath("konferensi", "baru"), withReason
		todo.form = func() (templ.Component, error) { return v.conferenceInPlace(f) }
	case casework.TeamHeard:
		todo.otherWays = withReason
		v.colleagueTodo(f, &todo)
	default:
		todo.href, todo.form = v.casePath("rencana", "tujuan"), v.planInPlace
	}
	if f.Reached[f.Next] { // the case was taken back, and the work is to be done anew
		todo.detail, todo.otherWays = v.t("next.anew"), []ui.NavItem{{Href: v.casePath("tahap"), Label: v.t("next.asitis")}}
	}
	return todo
}

// leadToForm has todo open the questions of a form. One that is signed already is begun again.
func (v *visit) leadToForm(f caseFile, todo *caseTodo, code string) {
	todo.href = v.casePath("formulir", code)
	if f.Reached[f.Next] || f.Next == casework.FourDomains {
		todo.press = ui.PostTo(v.casePath("formulir"), todo.button, "form", code)
	}
}

// serviceTodo is the next service, as long as a goal of the plan is open, and then the end.
func (v *visit) serviceTodo(f caseFile) caseTodo {
	if f.Reached[casework.PlanApproved] && len(f.OpenGoals) == 0 {
		return caseTodo{what: v.t("front.end"), href: v.casePath("terminasi"), button: v.t("next.open.end")}
	}
	todo := caseTodo{what: v.t("front.do.service"), href: v.casePath("layanan") + "#tujuan", button: v.t("next.open.service")}
	if todo.form = v.servicesInPlace; !f.Days[casework.Served].IsZero() {
		todo.what, todo.besides = v.t("next.service"), []ui.NavItem{{Href: v.casePath("konferensi", "baru"), Label: v.t("next.open.review")}}
	}
	if f.Case.Stage == casework.Monitoring {
		todo.besides = append(todo.besides, ui.NavItem{Href: v.casePath("terminasi"), Label: v.t("front.end")})
	}
	return todo
}

// servicesInPlace are the open goals, each with the one click that records its service.
func (v *visit) servicesInPlace() (templ.Component, error) {
	file, err := v.carePart(care.PartServices)
	if err != nil || file.Write != nil || file.Plan.Current == nil || !v.may(access.Assist) {
		return nil, err
	}
	work := sessionWork{records: true, thenToCase: true}
	for _, g := range openGoals(file) {
		work.goals = append(work.goals, caseload.BriefGoalOf(g, file.Care.Services, file.Today))
	}
	return nextServices(v, work), nil
}
