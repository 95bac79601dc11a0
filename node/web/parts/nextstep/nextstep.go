// Package nextstep works out the next step of a case, and renders its form on the case's page.
package nextstep

import (
	"slices"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/domain/staffing"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/formparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/parts/taskparts"
	"serasi/node/web/ui"
)

func AgreementInPlace(v *web.PageRequest) (templ.Component, error) {
	form := v.Form()
	form.Action = v.CasePath("kesepakatan")
	return AgreementForm(v, form), nil
}

// A Todo is one thing to do in a case.
type Todo struct {
	What, Detail string
	Day          string
	TagKind, Tag string // how the deadline stands
	Href, Button string // no href if the reader cannot do it
	Needs        []domain.Need

	// form, if set, draws what href leads to, so that it unfolds in place. It gives nil for a form
	// that is too long for that.
	Form      func() (templ.Component, error)
	Press     ui.Act       // does it at once, in place of href
	OtherWays []ui.NavItem // for when it cannot be done
	Besides   []ui.NavItem // what else may be due
}

func (t Todo) Act(unfolds bool) ui.Act {
	switch {
	case t.Href == "" || unfolds:
		return ui.Act{}
	case !t.Press.IsZero():
		return t.Press.Filled()
	}
	return ui.GoTo(t.Href, t.Button).Filled()
}

func IsWaitedFor(v *web.PageRequest, e todo.TaskItem) bool {
	hasRole := func(r domain.Role) bool { return slices.Contains(v.By.Roles, r) }
	return slices.Contains(e.Users, v.By.User) || slices.ContainsFunc(e.Roles, hasRole)
}

func TaskTodo(v *web.PageRequest, formService *caseload.Forms, dir *directory.Directory, f web.CaseFile, e todo.TaskItem) Todo {
	names := sliceutil.Map(e.Users, func(u domain.UserID) string { return f.Names[u] })
	names = append(names, parts.Codes(v, "role", sliceutil.Strings(e.Roles))...)
	step := Todo{What: taskparts.TaskWhat(v, e), Detail: taskparts.TaskDetail(v, dir, e), Button: v.T("front.open"), TagKind: ui.Wait}
	step.Detail = i18n.Dotted(step.Detail, v.TOf("front.waitsfor", "who", format.JoinNonEmpty(names...)))
	if IsWaitedFor(v, e) {
		step.Button = taskparts.TaskAct(v, e)
	}
	if step.Tag, _ = taskparts.TaskWhen(v, e); taskparts.IsLate(v, e) {
		step.TagKind = ui.Bad
		if tasklist.IsDanger(e) {
			step.TagKind = ui.Urgent
		}
	}
	if path := e.Page(); v.OpensUnder(f, path) && path != v.CasePath() {
		step.Href = path
	}
	if e.Kind == tasklist.ToFillSection && !IsWaitedFor(v, e) { // its page is hers alone
		step.What, step.Href = v.T("ask.waiting", "name", format.JoinNonEmpty(names...)), v.CasePath("asesmen")
		step.Detail = ""
	}
	if sheet, isForm := strings.CutPrefix(step.Href, v.CasePath("formulir")+"/"); isForm && f.MayAdd() && !strings.ContainsAny(sheet, "/?#") {
		step.Form = func() (templ.Component, error) { return formparts.ShortSheet(v, formService, f, sheet) }
	}
	if step.Href != "" && IsWaitedFor(v, e) {
		step.Href = taskparts.Link(v, e)
		if e.Acknowledge {
			step.Press, step.Besides = taskparts.Button(v, e), []ui.NavItem{{Href: e.Form, Label: v.T("front.open")}}
		}
	}
	return step
}

// StageTodo is the work that takes the case on.
func StageTodo(v *web.PageRequest, careService *caseload.Care, accounts *access.Accounts, f web.CaseFile) Todo {
	if f.RefersNext() {
		return referTodo(v, f)
	}
	step := workTodo(v, careService, accounts, f)
	step.What = taskparts.StageWork(v, f)
	// The decision to serve is assumed, so it is listed only where somebody decided otherwise.
	assumed := func(m domain.Milestone) bool { return m == domain.ToBeServed && f.Reached[m] }
	if !f.Reached[f.Next] && f.NextOf == f.Case.Stage {
		step.Needs = domain.Missing(f.Case, min(f.Case.Stage+1, domain.Termination), assumed)
	}
	if i := slices.IndexFunc(f.Dues, func(d care.Due) bool { return d.Kind == care.DueStage }); i >= 0 {
		step.Day = v.T("front.deadline", "day", i18n.ShortDate(v.Ctx, f.Dues[i].Due.In(v.Zone)))
		step.TagKind, step.Tag = taskparts.Lateness(v, f.Dues[i])
	}
	if !f.MayEdit() {
		step.Href, step.OtherWays, step.Besides = "", nil, nil
	}
	return step
}

func workTodo(v *web.PageRequest, careService *caseload.Care, accounts *access.Accounts, f web.CaseFile) Todo {
	switch {
	case f.Case.Stage == domain.Termination:
		return Todo{Href: v.CasePath("tahap"), Button: v.T("casefile.stage")}
	case f.NextOf >= domain.Implementation && f.Next != domain.Agreed:
		return serviceTodo(v, careService, f)
	}
	step := Todo{Button: v.T("next.open." + string(f.Next))}
	withReason := []ui.NavItem{{Href: v.CasePath("tahap"), Label: v.T("next.impossible")}}
	switch f.Next {
	case domain.RapidAssessed:
		leadToForm(v, f, &step, forms.Rapid)
	case domain.Assessed, domain.FourDomains:
		leadToForm(v, f, &step, forms.Assessment)
		askBeforeSigning(v, f, &step)
	case domain.ToBeServed:
		step.Href = v.CasePath("rujuk")
		step.OtherWays = []ui.NavItem{
			{Href: v.CasePath("selesai"), Label: v.T("care.settle")}, {Href: v.CasePath("rencana") + "#formulir", Label: v.T("next.decide")},
		}
	case domain.Agreed:
		step.Href, step.OtherWays = v.CasePath("persetujuan")+"?hal="+domain.ForProcessing, withReason
		step.Form = func() (templ.Component, error) { return AgreementInPlace(v) }
	case domain.Conferred:
		step.Href, step.OtherWays = v.CasePath("konferensi", "baru"), withReason
		step.Form = func() (templ.Component, error) { return careparts.ConferenceInPlace(v, accounts, f) }
	case domain.TeamHeard:
		step.OtherWays = withReason
		colleagueTodo(v, f, &step)
	default:
		step.Href = v.CasePath("rencana", "tujuan")
		step.Form = func() (templ.Component, error) { return careparts.PlanInPlace(v, careService) }
	}
	if f.Reached[f.Next] { // the case was taken back, and the work is to be done anew
		step.Detail, step.OtherWays = v.T("next.anew"), []ui.NavItem{{Href: v.CasePath("tahap"), Label: v.T("next.asitis")}}
	}
	return step
}

// leadToForm has step open the questions of a form. One that is signed already is begun again.
func leadToForm(v *web.PageRequest, f web.CaseFile, step *Todo, code string) {
	step.Href = v.CasePath("formulir", code)
	if f.Reached[f.Next] || f.Next == domain.FourDomains {
		step.Press = ui.PostTo(v.CasePath("formulir"), step.Button, "form", code)
	}
}

// askBeforeSigning puts the request to a psychologist before the assessment. Her section cannot be added to
// a signed sheet, which would have to be begun and signed again.
func askBeforeSigning(v *web.PageRequest, f web.CaseFile, step *Todo) {
	isPsychologist := func(c domain.Colleague) bool {
		return c.ID != v.By.User && slices.Contains(c.Roles, staffing.Psychologist)
	}
	asked := slices.ContainsFunc(taskparts.InCase(f), func(e todo.TaskItem) bool { return strings.HasPrefix(e.Kind, "section ") })
	if asked || f.Reached[domain.Assessed] || f.Reached[domain.TeamHeard] || !slices.ContainsFunc(f.Colleagues, isPsychologist) {
		return
	}
	*step = Todo{
		Detail: v.T("next.askfirst"),
		Href:   v.CasePath("asesmen") + "?minta=1#rekan", Button: v.T("next.open.team"),
		OtherWays: []ui.NavItem{{Href: step.Href, Label: v.T("next.withoutasking")}},
	}
}

// serviceTodo is the next service, as long as a goal of the plan is open, and then the end.
func serviceTodo(v *web.PageRequest, careService *caseload.Care, f web.CaseFile) Todo {
	if f.Reached[domain.PlanApproved] && len(f.OpenGoals) == 0 {
		return Todo{Href: v.CasePath("terminasi"), Button: v.T("next.open.end")}
	}
	if !f.Reached[domain.PlanApproved] { // an imported client, whose services began long ago
		return Todo{Href: v.CasePath("layanan", "baru"), Button: v.T("next.open.service")}
	}
	step := Todo{Href: v.CasePath("layanan") + "#tujuan", Button: v.T("next.open.service")}
	if step.Form = func() (templ.Component, error) { return servicesInPlace(v, careService) }; !f.Days[domain.Served].IsZero() {
		step.Besides = []ui.NavItem{{Href: v.CasePath("konferensi", "baru"), Label: v.T("next.open.review")}}
	}
	if f.Case.Stage == domain.Monitoring {
		step.Besides = append(step.Besides, ui.NavItem{Href: v.CasePath("terminasi"), Label: v.T("front.end")})
	}
	return step
}

// servicesInPlace are the open goals, each with the one click that records its service.
func servicesInPlace(v *web.PageRequest, careService *caseload.Care) (templ.Component, error) {
	file, err := careparts.ReadPart(v, careService, care.PartServices)
	if err != nil || file.Write != nil || file.Plan.Current == nil || !v.May(access.Assist) {
		return nil, err
	}
	work := careparts.SessionWork{Records: true, ThenToCase: true}
	for _, g := range careparts.OpenGoals(file) {
		work.Goals = append(work.Goals, caseload.BriefGoalOf(g, file.Care.Services, file.Today))
	}
	return nextServices(v, work), nil
}

// colleagueTodo is the step of hearing another profession: to ask, or to wait for whoever was asked.
func colleagueTodo(v *web.PageRequest, f web.CaseFile, step *Todo) {
	step.Href = v.CasePath("asesmen") + "?minta=1"
	isSection := func(e todo.TaskItem) bool { return e.Kind == tasklist.ToFillSection }
	if e, asked := domain.First(taskparts.InCase(f), isSection); asked && len(e.Users) > 0 {
		step.Detail = v.T("ask.waiting", "name", f.Names[e.Users[0]])
		step.Href, step.Button = v.CasePath("asesmen"), v.T("today.act.section")
	}
}

func referTodo(v *web.PageRequest, f web.CaseFile) Todo {
	step := Todo{What: taskparts.StageWork(v, f), Detail: v.T("path.next.more"), Button: v.T("care.settle")}
	if f.MayEdit() {
		step.Href = v.CasePath("selesai")
	}
	return step
}
