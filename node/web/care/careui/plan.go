package careui

import (
	"cmp"
	"net/http"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

var goalInputs = []careparts.Input{
	{Name: "problem", Kind: careparts.InText},
	{Name: "aim", Kind: careparts.InText},
	{Name: "kind", Kind: careparts.InPick, Label: "goal.kind", List: "goal.kind", Codes: care.GoalKinds, Optional: true},
	{Name: "indicator", Kind: careparts.InText, Optional: true},
	{Name: "component", Kind: careparts.InPick, List: "component", Codes: care.Components},
	{Name: "activity", Beside: true},
	{Name: "base", Kind: careparts.InPick, List: "base", Codes: care.Bases},
	{Name: "lead", Kind: careparts.InUser, Optional: true},
	{Name: "partner", Optional: true, Beside: true},
	{Name: "from", Kind: careparts.InDay},
	{Name: "until", Kind: careparts.InDay, Beside: true},
	{Name: "sessions", Kind: careparts.InNumber, Optional: true, Unfolded: true},
	{Name: "cost", Kind: careparts.InNumber, Optional: true},
	{Name: "funds", Optional: true, Beside: true},
}

var resultInputs = []careparts.Input{
	{Name: "outcome", Kind: careparts.InPick, List: "outcome", Codes: care.Outcomes},
	{Name: "result", Kind: careparts.InText, Optional: true, Unfolded: true},
}

func planRoutes(r router) {
	at := "/kasus/{id}/rencana"
	r.Page("GET "+at, func(v *pageRequest) error { return v.showPlanTab(v.Form()) },
		"getPlan listSheets listConferences getTasks getEnding", domain.ReadCase)
	r.Page("POST "+at, (*pageRequest).savePlan, "editPlan addGoal", domain.WriteCase)
	r.Page("POST "+at+"/setujui", (*pageRequest).approvePlan, "approvePlan", domain.Assign)
	r.Page("GET "+at+"/tujuan", func(v *pageRequest) error { return v.goalPage(nil, nil) }, "getPlan", domain.WriteCase)
	r.Page("POST "+at+"/tujuan", (*pageRequest).saveGoal, "addGoal editGoal", domain.WriteCase)
	r.Page("GET "+at+"/tujuan/{row}", func(v *pageRequest) error { return v.goalPage(nil, nil) }, "getPlan", domain.WriteCase)
	r.Page("POST "+at+"/tujuan/{row}", (*pageRequest).saveGoal, "addGoal editGoal", domain.WriteCase)
	r.Page("POST "+at+"/tujuan/{row}/hapus", (*pageRequest).dropGoal, "dropGoal", domain.WriteCase)
	r.Page("GET "+at+"/tujuan/{row}/hasil", func(v *pageRequest) error { return v.resultPage(nil, nil) }, "getPlan", domain.WriteCase)
	r.Page("POST "+at+"/tujuan/{row}/hasil", (*pageRequest).saveResult, "endGoal", domain.WriteCase)
	r.Page("POST /kasus/{id}/formulir", (*pageRequest).beginSheet, "beginSheet", domain.AddToCase)
}

func (v *pageRequest) savePlan() error {
	f := v.Form()
	if f.Value("kirim") != "" {
		return v.sendPlan(f)
	}
	_, err := v.Care.EditPlan(v.Ctx, v.By, v.CaseID(), v.Version(), ui.Read[care.PlanHead](f))
	return v.Finish(f, err, v.showPlanTab, paths.Case(v.CaseID(), "rencana"), v.T("care.saved"))
}

// sendPlan lets the plan rest on the last conference unless it names one, and takes the proposed goals that were ticked.
func (v *pageRequest) sendPlan(f *ui.Form) error {
	file, err := careparts.ReadPart(v.PageRequest, v.Care, care.PartPlan)
	if err != nil {
		return err
	}
	head := ui.Read[care.PlanHead](f, "withPerson", "withFamily")
	if draft := file.Plan.Draft; draft != nil {
		head.Conference = draft.Data.Conference
	}
	if n := len(file.Care.Conferences); n > 0 && head.Conference == "" {
		head.Conference = file.Care.Conferences[n-1].ID
	}
	goals := slices.DeleteFunc(file.Proposed, func(g care.Goal) bool { return !f.Has("goals", g.Aim) })
	for i := range goals {
		goals[i].Base = cmp.Or(f.Value("base"), goals[i].Base)
		if !slices.Contains(care.Bases, goals[i].Base) {
			f.FieldErrors = []domain.FieldError{{Field: "base", Words: v.T("ui.chooseone")}}
			return v.showPlanTab(f)
		}
	}
	_, err = v.Care.SendPlan(v.Ctx, v.By, v.CaseID(), v.Version(), head, goals)
	return v.Finish(f, err, v.showPlanTab, v.CasePath(), v.T("plan.sent"))
}

func (v *pageRequest) approvePlan() error {
	f := v.Form()
	_, err := v.Care.ApprovePlan(v.Ctx, v.By, v.CaseID(), v.Version())
	return v.Finish(f, err, v.showPlanTab, v.CasePath(), v.T("care.plan.approved.told"))
}

func (v *pageRequest) goalPage(f *ui.Form, both []web.Difference) error {
	file, err := careparts.ReadPart(v.PageRequest, v.Care, care.PartPlan)
	if err != nil {
		return err
	}
	row := care.ID(v.Part("row"))
	fresh := f == nil
	if fresh {
		f = v.DraftForm("care goal "+string(row), v.CaseID())
	}
	p := careFormProps{
		title:     v.T("care.goal.new"),
		file:      file,
		f:         f,
		inputs:    goalInputs,
		version:   careparts.BaseVersion(file.Plan),
		both:      both,
		catalogue: true,
	}
	if file.Plan.Draft == nil && file.Plan.Current != nil {
		p.head, p.revises = "care.goal.next", true
	}
	if row != "" {
		p.title = v.T("care.goal.edit")
		g, ok := cmp.Or(careparts.PlanBase(file.Plan), new(care.Record[care.Plan])).Data.Goal(row)
		if !ok {
			return domain.NotFound.Because("there is no such goal in the plan")
		}
		if fresh {
			fillCare(f, goalInputs, g)
		}
	} else if fresh {
		v.fillToday(f, goalInputs)
	}
	return v.careForm(p)
}

func (v *pageRequest) saveGoal() error {
	row := care.ID(v.Part("row"))
	f := v.DraftForm("care goal "+string(row), v.CaseID())
	g, err := careparts.Read[care.Goal](f, goalInputs)
	if err == nil {
		g.ID = row
		err = v.putGoal(f, g)
	}
	if _, stale := domain.BothVersions(err); stale {
		return v.goalPage(f, v.goalPairs(err, g))
	}
	return v.Finish(f, err, func(f *ui.Form) error { return v.goalPage(f, nil) }, v.CasePath("rencana"), v.T("care.saved"))
}

// fieldRevises marks the form of a goal that also asks with whom the revision was made.
const fieldRevises = "_revisi"

func (v *pageRequest) putGoal(f *ui.Form, g care.Goal) (err error) {
	if f.Value(fieldRevises) == "" {
		_, err = v.Care.PutGoal(v.Ctx, v.By, v.CaseID(), v.Version(), g)
		return err
	}
	with := ui.Read[care.PlanHead](f, "withPerson", "withFamily")
	_, err = v.Care.RevisePlan(v.Ctx, v.By, v.CaseID(), v.Version(), g, with)
	return err
}

// goalPairs is what differs between a goal as it was typed and as it stands in
// the plan of whoever was quicker. Another goal of theirs is no difference.
func (v *pageRequest) goalPairs(err error, typed care.Goal) []web.Difference {
	both, _ := domain.BothVersions(err)
	theirs, ok := both.Current.(care.Plan)
	if !ok {
		return web.BothTexts(err)
	}
	g, found := theirs.Goal(typed.ID)
	if !found {
		return []web.Difference{}
	}
	typed.Outcome, typed.Result = g.Outcome, g.Result
	return append([]web.Difference{}, web.Differ(g, typed)...)
}

// dropGoal begins no revision, because its button cannot ask with whom that was made.
func (v *pageRequest) dropGoal() error {
	file, err := careparts.ReadPart(v.PageRequest, v.Care, care.PartPlan)
	if err != nil {
		return err
	}
	if file.Write == nil && file.Plan.Draft == nil {
		return domain.Conflict.Because("someone else changed this meanwhile")
	}
	_, err = v.Care.DropGoal(v.Ctx, v.By, v.CaseID(), v.Version(), care.ID(v.Part("row")))
	return v.Pressed(err, paths.Case(v.CaseID(), "rencana"), v.T("care.goal.dropped"))
}

func (v *pageRequest) resultPage(f *ui.Form, both []web.Difference) error {
	file, err := careparts.ReadPart(v.PageRequest, v.Care, care.PartPlan)
	if err != nil {
		return err
	}
	row := care.ID(v.Part("row"))
	if file.Plan.Current == nil {
		return domain.Conflict.Because("there is no approved plan yet")
	}
	g, ok := file.Plan.Current.Data.Goal(row)
	if !ok {
		return domain.NotFound.Because("there is no such goal in the plan")
	}
	if f == nil {
		f = v.DraftForm("care result "+string(row), v.CaseID())
	}
	if v.Request.Method == http.MethodGet {
		fillCare(f, resultInputs, g)
	}
	return v.careForm(careFormProps{
		title:   v.T("care.goal.result"),
		file:    file,
		f:       f,
		inputs:  resultInputs,
		version: file.Plan.Current.Version,
		both:    both,
	})
}

func (v *pageRequest) saveResult() error {
	row := care.ID(v.Part("row"))
	f := v.DraftForm("care result "+string(row), v.CaseID())
	said, err := careparts.Read[care.GoalResult](f, resultInputs)
	if err == nil {
		_, err = v.Care.EndGoal(v.Ctx, v.By, v.CaseID(), v.Version(), row, said)
	}
	return v.FinishEdit(f, err, v.resultPage, v.afterSaving("rencana"), v.T("care.saved"))
}

// money writes whole rupiah, or nothing for none.
func (v *pageRequest) money(n int64) string {
	if n == 0 {
		return ""
	}
	return i18n.Of(v.Ctx).Rupiah(n)
}

// planDetails say what a plan is beside its goals.
func (v *pageRequest) planDetails(r *care.Record[care.Plan], file care.File) string {
	p := r.Data
	agreed := v.T("care.plan.with.nobody")
	switch {
	case p.WithPerson && p.WithFamily:
		agreed = v.T("plan.with.both")
	case p.WithPerson:
		agreed = v.T("plan.with.person")
	case p.WithFamily:
		agreed = v.T("plan.with.family")
	}
	details := []string{agreed}
	for _, c := range file.Care.Conferences {
		if c.ID == p.Conference {
			details = append(details, v.T("plan.conference", "day", v.Day(c.Data.Day)))
		}
	}
	if !p.Approved.IsZero() {
		approver := v.OrSomebody(v.Author(p.ApprovedBy, r.Balai, p.Approved))
		details = append(details, v.T("plan.approved", "day", v.Day(v.DayOf(p.Approved)), "who", approver))
	}
	return i18n.Sentences(details...)
}

// outcomeKind is how the outcome of a goal is shown.
func outcomeKind(outcome string) string {
	switch outcome {
	case "tercapai":
		return ui.Good
	case "sebagian":
		return ui.Wait
	}
	return ui.Bad
}

// goalDetails say when, by whom and at what cost a goal is worked on.
func (v *pageRequest) goalDetails(g care.Goal) string {
	lead := v.T("care.lead")
	if g.Lead != "" {
		lead = v.NameOf(g.Lead)
	}
	base := i18n.Code(v.Ctx, "care.base", g.Base)
	return format.JoinNonEmpty(parts.DaySpan(v.PageRequest, g.From, g.Until), i18n.Code(v.Ctx, "care.goal.kind", g.Kind), base, lead,
		g.Partner, v.money(g.Cost), g.Funds)
}

// goalLine offers to note a result only for the plan in force.
func (v *pageRequest) goalLine(file care.File, r *care.Record[care.Plan], g care.Goal) ui.LineProps {
	line := ui.LineProps{Note: g.Problem, What: i18n.Code(v.Ctx, "care.component", g.Component) + ": " + g.Activity}
	if file.Write == nil && file.Plan.Current == r && care.MayJudge(*r, g, file.Here) {
		line.Act = ui.GoTo(paths.Goal(file, g)+"/hasil", v.T("care.goal.result"))
	}
	return line
}
