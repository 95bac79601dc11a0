package web

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"slices"
	"strconv"

	"github.com/a-h/templ"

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
	{name: "activity", beside: true},
	{name: "base", kind: inPick, list: "base", codes: care.Bases},
	{name: "lead", kind: inUser, optional: true},
	{name: "partner", optional: true, beside: true},
	{name: "from", kind: inDay},
	{name: "until", kind: inDay, beside: true},
	{name: "sessions", kind: inNumber, optional: true, unfolded: true},
	{name: "cost", kind: inNumber, optional: true},
	{name: "funds", optional: true, beside: true},
}

var resultInputs = []careInput{
	{name: "outcome", kind: inPick, list: "outcome", codes: care.Outcomes},
	{name: "result", kind: inText, optional: true, unfolded: true},
}

func (s *Site) planRoutes() {
	at := "/kasus/{id}/rencana"
	s.page("GET "+at, func(v *visit) error { return v.showPlanTab(v.plain()) }, "getPlan listSheets listConferences getTasks getEnding", casework.ReadCase)
	s.page("POST "+at, (*visit).savePlan, "editPlan addGoal", casework.WriteCase)
	s.page("POST "+at+"/setujui", (*visit).approvePlan, "approvePlan", casework.Assign)
	s.page("GET "+at+"/tujuan", func(v *visit) error { return v.goalPage(nil, nil) }, "getPlan", casework.WriteCase)
	s.page("POST "+at+"/tujuan", (*visit).saveGoal, "addGoal editGoal", casework.WriteCase)
	s.page("GET "+at+"/tujuan/{row}", func(v *visit) error { return v.goalPage(nil, nil) }, "getPlan", casework.WriteCase)
	s.page("POST "+at+"/tujuan/{row}", (*visit).saveGoal, "addGoal editGoal", casework.WriteCase)
	s.page("POST "+at+"/tujuan/{row}/hapus", (*visit).dropGoal, "dropGoal", casework.WriteCase)
	s.page("GET "+at+"/tujuan/{row}/hasil", func(v *visit) error { return v.resultPage(nil, nil) }, "getPlan", casework.WriteCase)
	s.page("POST "+at+"/tujuan/{row}/hasil", (*visit).saveResult, "endGoal", casework.WriteCase)
	s.page("POST /kasus/{id}/formulir", (*visit).beginSheet, "beginSheet", casework.AddToCase)
}

// planBase is the version of the plan that the next change starts from.
func planBase(p care.PlanView) *care.Record[care.Plan] {
	return cmp.Or(p.Draft, p.Current)
}

func baseVersion(p care.PlanView) uint64 {
	return cmp.Or(planBase(p), new(care.Record[care.Plan])).Version
}

// planForm is the form that sends a plan to be approved.
func (v *visit) planForm(file care.File, f *ui.Form) *ui.Form {
	f.Action = v.casePath("rencana")
	if r := planBase(file.Plan); r != nil && !f.Bad() {
		ui.Fill(f, r.Data, "withPerson", "withFamily")
	}
	return f
}

// hasPlanToSend reports whether there are goals, written or proposed, that no approval covers.
func hasPlanToSend(file care.File) bool {
	draft := file.Plan.Draft
	return file.Write == nil && (draft != nil && len(draft.Data.Goals) > 0 || len(file.Proposed) > 0)
}

// planInPlace is nil while there is nothing to send: then the first goal must be written.
func (v *visit) planInPlace() (templ.Component, error) {
	file, err := v.carePart(care.PartPlan)
	if err != nil || !hasPlanToSend(file) {
		return nil, err
	}
	return sendPlanForm(v, file, v.planForm(file, v.plain()), true), nil
}

func (v *visit) proposalOptions(file care.File) (options []ui.Option) {
	for _, g := range file.Proposed {
		options = append(options, ui.Option{Value: g.Aim, Label: g.Aim, Hint: words.Dotted(g.Problem, withCapital(g.Activity))})
	}
	return options
}

func (v *visit) savePlan() error {
	f := v.plain()
	if f.Value("kirim") != "" {
		return v.sendPlan(f)
	}
	_, err := v.cfg.Care.EditPlan(v.ctx, v.by, v.caseID(), v.version(), ui.Read[care.PlanHead](f))
	return v.finish(f, err, v.showPlanTab, casePath(v.caseID(), "rencana"), v.t("care.saved"))
}

// sendPlan lets the plan rest on the last conference unless it names one, and takes the proposed goals that were ticked.
func (v *visit) sendPlan(f *ui.Form) error {
	file, err := v.carePart(care.PartPlan)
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
	_, err = v.cfg.Care.SendPlan(v.ctx, v.by, v.caseID(), v.version(), head, goals)
	return v.finish(f, err, v.showPlanTab, v.casePath(), v.t("plan.sent"))
}

func (v *visit) approvePlan() error {
	f := v.plain()
	_, err := v.cfg.Care.ApprovePlan(v.ctx, v.by, v.caseID(), v.version())
	return v.finish(f, err, v.showPlanTab, v.casePath(), v.t("care.plan.approved.told"))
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
		catalogue: true,
	}
	if file.Plan.Draft == nil && file.Plan.Current != nil {
		p.head = "care.goal.next"
	}
	if row != "" {
		p.title = v.t("care.goal.edit")
		g, ok := cmp.Or(planBase(file.Plan), new(care.Record[care.Plan])).Data.Goal(row)
		if !ok {
			return casework.NotFound.Because("there is no such goal in the plan")
		}
		if fresh {
			fillCare(f, goalInputs, g)
		}
	} else if fresh {
		if i := slices.IndexFunc(file.Proposed, func(g care.Goal) bool { return proposalKey(g) == v.query("usul") }); i >= 0 {
			fillCare(f, goalInputs, file.Proposed[i])
		}
		v.fillToday(f, goalInputs)
	}
	return v.careForm(p)
}

// proposalKey names a proposed goal in an address, where the history of a shared computer keeps it.
func proposalKey(g care.Goal) string {
	sum := sha256.Sum256([]byte(g.Aim))
	return hex.EncodeToString(sum[:4])
}

func (v *visit) saveGoal() error {
	row := care.ID(v.part("row"))
	f := v.form("care goal "+string(row), v.caseID())
	g, err := readCare[care.Goal](f, goalInputs)
	if err == nil {
		g.ID = row
		_, err = v.cfg.Care.PutGoal(v.ctx, v.by, v.caseID(), v.version(), g)
	}
	if _, stale := casework.BothVersions(err); stale {
		return v.goalPage(f, v.goalPairs(err, g))
	}
	return v.finish(f, err, func(f *ui.Form) error { return v.goalPage(f, nil) }, v.casePath("rencana"), v.t("care.saved"))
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
	return v.pressed(err, casePath(v.caseID(), "rencana"), v.t("care.goal.dropped"))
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
	})
}

func (v *visit) saveResult() error {
	row := care.ID(v.part("row"))
	f := v.form("care result "+string(row), v.caseID())
	said, err := readCare[care.GoalResult](f, resultInputs)
	if err == nil {
		_, err = v.cfg.Care.EndGoal(v.ctx, v.by, v.caseID(), v.version(), row, said)
	}
	return v.finishEdit(f, err, v.resultPage, v.afterSaving("rencana"), v.t("care.saved"))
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

// planDetails say what a plan is beside its goals.
func (v *visit) planDetails(r *care.Record[care.Plan], file care.File) string {
	p := r.Data
	agreed := v.t("care.plan.with.nobody")
	switch {
	case p.WithPerson && p.WithFamily:
		agreed = v.t("plan.with.both")
	case p.WithPerson:
		agreed = v.t("plan.with.person")
	case p.WithFamily:
		agreed = v.t("plan.with.family")
	}
	details := []string{agreed}
	for _, c := range file.Care.Conferences {
		if c.ID == p.Conference {
			details = append(details, v.t("plan.conference", "day", v.day(c.Data.Day)))
		}
	}
	if !p.Approved.IsZero() {
		details = append(details, v.t("plan.approved", "day", v.day(v.dayOf(p.Approved)), "who", v.nameOrBalai(p.ApprovedBy, r.Balai)))
	}
	return words.Sentences(details...)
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
