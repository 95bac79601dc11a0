package forms

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

const maxProposedGoals = 100

// A ProposedGoal is a line for the plan that some answers to one question call for. Its texts go
// into the file, so they are Indonesian.
type ProposedGoal struct {
	Section   string   `json:"section"`
	Field     string   `json:"field"`
	Is        []string `json:"is,omitempty" doc:"The answers that call for it; left out: any answer"`
	Problem   string   `json:"problem"`
	Aim       string   `json:"aim"`
	Component string   `json:"component" doc:"K1, K2, K3, K4a, K4b, K4c, K5, K6 or K7"`
	Activity  string   `json:"activity"`
}

// ProposedGoals returns the goals that the newest answers of a sheet call for, each aim once.
func (f Form) ProposedGoals(latest map[string]SavedSection) (goals []ProposedGoal) {
	for _, g := range f.Goals {
		answer := latest[g.Section]
		said := answer.Values[g.Field]
		calls := overlaps(g.Is, said) || len(g.Is) == 0 && len(said) > 0 && said[0] != domain.NotYet
		if calls && answer.Confidentiality == "" && !slices.ContainsFunc(goals, func(have ProposedGoal) bool { return have.Aim == g.Aim }) {
			goals = append(goals, g)
		}
	}
	return goals
}

func (f Form) checkGoals(out *domain.Checker) {
	if len(f.Goals) > maxProposedGoals {
		out.Addf("goals", "has %d entries; at most %d are possible", len(f.Goals), maxProposedGoals)
		return
	}
	for i, g := range f.Goals {
		out.Within(domain.IndexedFieldName("goals", i), g.check(f))
	}
}

func (g ProposedGoal) check(f Form) []domain.FieldError {
	var out domain.Checker
	out.Need("problem", g.Problem, domain.MaxValue)
	out.Need("aim", g.Aim, domain.MaxValue)
	out.OneOf("component", g.Component, care.Components...)
	out.Need("activity", g.Activity, domain.MaxValue)
	section, known := f.Section(g.Section)
	field, asked := section.Field(g.Field)
	switch {
	case !known:
		out.Addf("section", "is not a section of this form")
	case section.Confidentiality != "":
		out.Addf("section", "is confidential, and every reader of a case reads its plan")
	case !asked:
		out.Addf("field", "is not a field of that section")
	case len(f.options(field)) > 0:
		out.Codes("is", g.Is, func(code string) bool {
			_, listed := f.option(field, code)
			return listed
		})
	}
	return out
}
