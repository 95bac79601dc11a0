package web

import (
	"cmp"
	"net/http"
	"strconv"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

var goalInputs = []careInput{
	{name: "problem", kind: inText},
	{name: "aim", kind: inText},
	{name: "kind", kind: inPick, label: "goal.kind", list: "goal.kind", codes: care.GoalKinds, optional: true},
	{name: "indicator", kind: inText, optional: true},
	{name: "component", kind: inPick, list: "component", codes: care.Components},
	{name: "activity", kind: inLine, beside: true},
	{name: "base", kind: inPick, list: "base", codes: care.Bases},
	{name: "lead", kind: inUser, optional: true},
	{name: "partner", kind: inLine, optional: true, beside: true},
	{name: "from", kind: inDay},
	{name: "until", kind: inDay, beside: true},
	{name: "cost", kind: inNumber, optional: true},
	{name: "funds", kind: inLine, optional: true, beside: true},
}

var resultInputs = []careInput{
	{name: "outcome", kind: inPick, list: "outcome", codes: care.Outcomes},
	{name: "result", kind: inText, optional: true, unfolded: true},
}

func (s *Site) planRoutes() {
	at := "/kasus/{id}/rencana"
	s.page("GET "+at, (*visit).planPage, "getPlan", casework.ReadCase)
	s.page("POST "+at, (*visit).savePlan, "editPlan", casework.WriteCase)
	s.page("POST "+at+"/setujui", (*visit).approvePlan, "approvePlan", casework.Assign)
	s.page("GET "+at+"/tujuan", func(v *visit) error { return v.goalPage(nil, nil) }, "getPlan", casework.WriteCase)
	s.page("POST "+at+"/tujuan", (*visit).saveGoal, "addGoal editGoal", casework.WriteCase)
	s.page("GET "+at+"/tujuan/{row}", func(v *visit) error { return v.goalPage(nil, nil) }, "getPlan", casework.WriteCase)
	s.page("POST "+at+"/tujuan/{row}", (*visit).saveGoal, "addGoal editGoal", casework.WriteCase)
	s.page("POST "+at+"/tujuan/{row}/hapus", (*visit).dropGoal, "dropGoal", casework.WriteCase)
	s.page("GET "+at+"/tujuan/{row}/hasil", func(v *visit) error { return v.resultPage(nil, nil) }, "getPlan", casework.WriteCase)
	s.page("POST "+at+"/tujuan/{row}/hasil", (*visit).saveResult, "endGoal", casework.WriteCase)
}

// planBase is the version of the plan that the next change starts from.
func planBase(p care.PlanView) *care.Record[care.Plan] {
	return cmp.Or(p.Draft, p.Current)
}

func baseVersion(p care.PlanView) uint64 {
	if r := planBase(p); r != nil {
		return r.Version
	}
	return 0
}

func (v *visit) planPage() error { return v.planAgain(v.plain()) }

func (v *visit) planAgain(f *ui.Form) error {
	file, err := v.carePart(care.PartPlan)
	if err != nil {
		return err
	}
	if r := planBase(file.Plan); r != nil && !f.Bad() {
		ui.Fill(f, r.Data, "withPerson", "withFamily", "conference")
	}
	return v.show(ui.PageProps{Title: v.t("care.plan"), Form: f, OwnHead: true}, planBody(v, file, f))
}

// conferenceOptions are the conferences a plan may rest on.
func (v *visit) conferenceOptions(file care.File) []ui.Option {
	out := []ui.Option{{Label: v.t("casefile.notsaid")}}
	for _, r := range file.Care.Conferences {
		out = append(out, ui.Option{Value: string(r.ID), Label: v.day(r.Data.Day) + " · " + r.Data.Topic})
	}
	return out
}

func (v *visit) savePlan() error {
	f := v.plain()
	_, err := v.cfg.Care.EditPlan(v.ctx, v.by, v.caseID(), v.version(), ui.Read[care.PlanHead](f))
	if err != nil {
		return v.showFaults(f, err, v.planAgain)
	}
	return v.done(nil, casePath(v.caseID(), "rencana"), v.t("care.saved"))
}

func (v *visit) approvePlan() error {
	f := v.plain()
	_, err := v.cfg.Care.ApprovePlan(v.ctx, v.by, v.caseID(), v.version())
	if err != nil {
		return v.showFaults(f, err, v.planAgain)
	}
	return v.done(nil, casePath(v.caseID(), "rencana"), v.t("care.plan.approved.told"))
}

func (v *visit) goalPage(f *ui.Form, both []difference) error {
	file, err := v.carePart(care.PartPlan)
	if err != nil {
		return err
	}
	row := care.ID(v.part("row"))
	fresh := f == nil
	if fresh {
		f = v.form("care goal "+string(row), v.caseID())
	}
	p := careFormProps{
		title:     v.t("care.goal.new"),
		file:      file,
		f:         f,
		inputs:    goalInputs,
		version:   baseVersion(file.Plan),
		both:      both,
		back:      "rencana",
		backTo:    "care.plan",
		catalogue: true,
	}
	if file.Plan.Draft == nil && file.Plan.Current != nil {
		p.head = "care.goal.next"
	}
	if row != "" {
		p.title = v.t("care.goal.edit")
		var g care.Goal
		ok := false
		if r := planBase(file.Plan); r != nil {
			g, ok = r.Data.Goal(row)
		}
		if !ok {
			return casework.NotFound.Because("there is no such goal in the plan")
		}
		if fresh {
			fillCare(f, goalInputs, g)
		}
	} else if fresh {
		v.fillToday(f, goalInputs)
	}
	if !fresh && both == nil {
		p.version = v.version()
	}
	return v.careForm(p)
}

func (v *visit) saveGoal() error {
	row := care.ID(v.part("row"))
	f := v.form("care goal "+string(row), v.caseID())
	g, err := readCare[care.Goal](f, goalInputs)
	if err == nil {
		g.ID = row
		_, err = v.cfg.Care.PutGoal(v.ctx, v.by, v.caseID(), v.version(), g)
	}
	if v.markFaults(f, err) {
		return v.goalPage(f, nil)
	}
	if _, stale := casework.BothVersions(err); stale {
		return v.goalPage(f, v.goalPairs(err, g))
	}
	if err != nil {
		return err
	}
	return v.done(f, casePath(v.caseID(), "rencana"), v.t("care.saved"))
}

// goalPairs is what differs between a goal as it was typed and as it stands in
// the plan of whoever was quicker. Another goal of theirs is no difference.
func (v *visit) goalPairs(err error, typed care.Goal) []difference {
	both, _ := casework.BothVersions(err)
	theirs, ok := both.Current.(care.Plan)
	if !ok {
		return bothTexts(err)
	}
	g, found := theirs.Goal(typed.ID)
	if !found {
		return []difference{}
	}
	typed.Outcome, typed.Result = g.Outcome, g.Result
	return append([]difference{}, differ(g, typed)...)
}

func (v *visit) dropGoal() error {
	_, err := v.cfg.Care.DropGoal(v.ctx, v.by, v.caseID(), v.version(), care.ID(v.part("row")))
	if err != nil {
		return err
	}
	return v.done(nil, casePath(v.caseID(), "rencana"), v.t("care.goal.dropped"))
}

func (v *visit) resultPage(f *ui.Form, both []difference) error {
	file, err := v.carePart(care.PartPlan)
	if err != nil {
		return err
	}
	row := care.ID(v.part("row"))
	if file.Plan.Current == nil {
		return casework.Conflict.Because("there is no approved plan yet")
	}
	g, ok := file.Plan.Current.Data.Goal(row)
	if !ok {
		return casework.NotFound.Because("there is no such goal in the plan")
	}
	if f == nil {
		f = v.form("care result "+string(row), v.caseID())
	}
	if v.r.Method == http.MethodGet {
		fillCare(f, resultInputs, g)
	}
	return v.careForm(careFormProps{
		title:   v.t("care.goal.result"),
		file:    file,
		f:       f,
		inputs:  resultInputs,
		version: file.Plan.Current.Version,
		both:    both,
		back:    "rencana",
		backTo:  "care.plan",
	})
}

func (v *visit) saveResult() error {
	row := care.ID(v.part("row"))
	f := v.form("care result "+string(row), v.caseID())
	said, err := readCare[care.GoalResult](f, resultInputs)
	if err == nil {
		_, err = v.cfg.Care.EndGoal(v.ctx, v.by, v.caseID(), v.version(), row, said)
	}
	if err != nil {
		return v.showFaultsOrConflict(f, err, v.resultPage)
	}
	return v.done(f, casePath(v.caseID(), "rencana"), v.t("care.saved"))
}

// span writes from when until when.
func (v *visit) span(from, until casework.Day) string {
	return v.t("care.span", "from", v.day(from), "until", v.day(until))
}

// money writes whole rupiah, or nothing for none.
func (v *visit) money(n int64) string {
	if n == 0 {
		return ""
	}
	return words.Of(v.ctx).Rupiah(n)
}

// planFacts say what a plan is beside its goals.
func (v *visit) planFacts(r *care.Record[care.Plan], file care.File) []ui.Fact {
	p := r.Data
	agreed := v.t("care.plan.with.nobody")
	switch {
	case p.WithPerson && p.WithFamily:
		agreed = v.t("care.plan.with.both")
	case p.WithPerson:
		agreed = v.t("care.plan.with.person")
	case p.WithFamily:
		agreed = v.t("care.plan.with.family")
	}
	facts := []ui.Fact{{Label: v.t("care.plan.with"), Value: agreed}}
	for _, c := range file.Care.Conferences {
		if c.ID == p.Conference {
			facts = append(facts, ui.Fact{
				Label: v.t("care.plan.conference"),
				Value: v.day(c.Data.Day) + " · " + c.Data.Topic,
			})
		}
	}
	if !p.Approved.IsZero() {
		by := v.nameOf(p.ApprovedBy)
		if r.Balai != file.Here {
			by = string(r.Balai)
		}
		facts = append(facts, ui.Fact{
			Label: v.t("care.plan.approved"),
			Value: words.Date(v.ctx, p.Approved.In(v.cfg.Zone)) + " · " + by,
		})
	}
	return facts
}

func numeral(n int) string { return strconv.Itoa(n) }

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
func (v *visit) goalDetails(g care.Goal) string {
	lead := v.t("care.lead")
	if g.Lead != "" {
		lead = v.nameOf(g.Lead)
	}
	base := words.Code(v.ctx, "care.base", g.Base)
	return joinNonEmpty(v.span(g.From, g.Until), words.Code(v.ctx, "care.goal.kind", g.Kind), base, lead, g.Partner, v.money(g.Cost), g.Funds)
}

func goalPath(file care.File, g care.Goal) string {
	return casePath(file.Case.ID, "rencana/tujuan/"+string(g.ID))
}

// goalLine offers to note a result only for the plan in force.
func (v *visit) goalLine(file care.File, r *care.Record[care.Plan], g care.Goal) ui.LineProps {
	line := ui.LineProps{Note: g.Problem, What: words.Code(v.ctx, "care.component", g.Component) + ": " + g.Activity}
	if file.Write == nil && file.Plan.Current == r && care.MayJudge(*r, g, file.Here) {
		line.Act = ui.GoTo(goalPath(file, g)+"/hasil", v.t("care.goal.result"))
	}
	return line
}
