package care_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

func TestFindingWorkKeepsTheDayOfCompletion(t *testing.T) {
	passed := care.Provision{Kind: care.ProvisionTraining, State: care.TrainingPassed, Since: "2026-03-20"}
	for state, want := range map[string]domain.Day{
		"bekerja": "2026-03-20", "usaha": "2026-03-20", "lulus": "2026-06-01", "mengikuti": "", "berhenti": "",
	} {
		typed := care.Provision{Kind: care.ProvisionTraining, State: state, Since: "2026-06-01", Passed: "2020-01-01"}
		edited := typed.Keeping(passed)
		for _, p := range []care.Provision{edited, typed.Keeping(edited), passed.WithResult(state, typed.Since)} {
			if got := p.PassedOn(); got != want {
				t.Errorf("%s: completed on %q, want %q", state, got, want)
			}
		}
	}
}
