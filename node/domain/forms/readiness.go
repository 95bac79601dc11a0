package forms

import "serasi/node/domain"

// Readiness says where a case stands and what lies between it and each stage
// that may follow.
type Readiness struct {
	Stage   domain.Stage       `json:"stage"`
	Version uint64             `json:"version"` // of the case
	Agreed  bool               `json:"agreed"`  // there is an agreement
	Reached []domain.Milestone `json:"reached"`
	Ways    []ReadinessTo      `json:"ways"`
	Next    domain.Milestone   `json:"next,omitempty" doc:"The work that takes the case on by itself: one of the milestones, or review"`
}

// ReadinessTo is one stage that may follow.
type ReadinessTo struct {
	Stage   domain.Stage  `json:"stage"`
	Missing []domain.Need `json:"missing"`
}

// Reviewed is reached when a plan was looked at after its first service, which begins stage 6.
// Whoever moves a case by hand needs no review.
const Reviewed domain.Milestone = "review"

// Milestones are all of them, in the order of the stages.
var Milestones = []domain.Milestone{
	domain.RapidAssessed, domain.ToBeServed, domain.Agreed, domain.Assessed, domain.FourDomains,
	domain.TeamHeard, domain.Conferred, domain.Planned, domain.PlanApproved, domain.Served,
}

// LacksOf returns what a refusal to move a case names.
func LacksOf(err error) []domain.Need {
	lacks, _ := domain.DetailOf(err).(domain.Lacks)
	return lacks
}

// DecidedToServe returns the decision of a sheet of the intake or the rapid
// assessment, given its newest answers, and whether there is one.
func DecidedToServe(code string, latest map[string]SavedSection) (serve, decided bool) {
	section := map[string]string{Intake: "putusan", Rapid: "kesimpulan"}[code]
	said := latest[section].Values.One(fieldDecision)
	return said == toServe, said != "" && said != domain.NotYet
}

// Unready is the refusal to move a case, with what is missing as faults: the
// field is the milestone, so that a page can lead to where it is reached. It
// returns nil if nothing is missing, or a reason stands in for all of it.
func Unready(missing []domain.Need, why string) error {
	var list []domain.FieldError
	for _, n := range missing {
		if !n.Reason || domain.Visible(why) == "" {
			list = append(list, domain.FieldError{Field: string(n.Of), Words: n.Words})
		}
	}
	if list == nil {
		return nil
	}
	return domain.Conflict.Detailed("the case is not ready for this stage", list, domain.Lacks(missing))
}
