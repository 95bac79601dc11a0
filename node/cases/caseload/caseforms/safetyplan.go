package caseforms

import (
	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// isPlanFromElsewhere reports whether s is a safety plan of another balai. Even an unsigned one is not
// continued here: a new place needs a plan of its own.
func isPlanFromElsewhere(s forms.FormInstance, here domain.BalaiCode) bool {
	code, _, _, _ := s.Form.Split()
	return code == forms.SafetyPlan && s.Balai != here
}

// isOutdatedInPlan reports whether the answer to a question of a safety plan must be given anew.
// What the plan says of the person holds anywhere. Its other arrangements hold at the balai
// that made them, and the companion for the night only on that day.
func isOutdatedInPlan(f File, a forms.SavedSection, question string) bool {
	switch question {
	case "tanda", "tenang":
		return false
	case "teman":
		return a.Balai != f.Balai() || domain.DayOf(a.At.In(f.Zone())) != f.Day(f.Now())
	}
	return a.Balai != f.Balai()
}
