package careparts

import (
	"cmp"

	"github.com/a-h/templ"

	"serasi/node/cases/caseload"
	"serasi/node/domain/care"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// PlanBase is the version of the plan that the next change starts from.
func PlanBase(p care.PlanView) *care.Record[care.Plan] {
	return cmp.Or(p.Draft, p.Current)
}

func BaseVersion(p care.PlanView) uint64 {
	return cmp.Or(PlanBase(p), new(care.Record[care.Plan])).Version
}

// PlanForm is the form that sends a plan to be approved.
func PlanForm(v *web.PageRequest, file care.File, f *ui.Form) *ui.Form {
	f.Action = v.CasePath("rencana")
	if len(file.Proposed) > 0 {
		f.Set("base", file.Proposed[0].Base)
	}
	if draft := file.Plan.Draft; draft != nil && !f.Bad() { // a revision may be made with other people than the plan in force
		ui.Fill(f, draft.Data, "withPerson", "withFamily")
	}
	return f
}

// HasPlanToSend reports whether there are goals, written or proposed, that no approval covers.
func HasPlanToSend(file care.File) bool {
	draft := file.Plan.Draft
	return file.Write == nil && (draft != nil && len(draft.Data.Goals) > 0 || len(file.Proposed) > 0)
}

// PlanInPlace is nil while there is nothing to send: then the first goal must be written.
func PlanInPlace(v *web.PageRequest, careService *caseload.Care) (templ.Component, error) {
	file, err := ReadPart(v, careService, care.PartPlan)
	if err != nil || !HasPlanToSend(file) {
		return nil, err
	}
	return SendPlanForm(v, file, PlanForm(v, file, v.Form()), true), nil
}

func proposalOptions(v *web.PageRequest, file care.File) (options []ui.Option) {
	for _, g := range file.Proposed {
		options = append(options, ui.Option{Value: g.Aim, Label: g.Aim, Hint: i18n.Dotted(g.Problem, format.Capitalize(g.Activity))})
	}
	return options
}

// OpenGoals are the goals of the plan in force without a result.
func OpenGoals(file care.File) []care.Goal {
	if file.Plan.Current == nil {
		return nil
	}
	return sliceutil.Filter(file.Plan.Current.Data.Goals, func(g care.Goal) bool { return g.Outcome == "" })
}
