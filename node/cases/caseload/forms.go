package caseload

import (
	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// ofReadiness is a word of the audit trail.
const ofReadiness = "readiness"

// Forms holds the use cases of package caseforms, and two that need the rest of the case file: registering a person
// with the intake form, and what a case lacks before it leaves a stage.
type Forms struct {
	*caseforms.Service
	cs *Cases
}

// Forms returns the use cases of forms on the cases of cs.
func (cs *Cases) Forms() *Forms {
	return &Forms{cs: cs, Service: caseforms.New(caseforms.Config{
		Guard:        cs.cfg.Guard,
		Balai:        cs.cfg.Balai,
		Now:          cs.cfg.Now,
		Open:         func(tx domain.Tx, c domain.Case, by domain.UserID) caseforms.File { return cs.caseIn(tx, c, by) },
		MaySeeGroup:  cs.maySeeGroup,
		ProfessionIn: cs.Assistance().authorizer().ProfessionIn,
		KnownAnswers: knownToAsked,
	})}
}

// sightOf says which answers by may see in a case that they may read. If that cannot be decided, they see none.
func (cs *Cases) sightOf(tx domain.Tx, by domain.Actor, c domain.Case) forms.Sight {
	return func(group domain.ConfidentialityGroup) bool { return cs.maySeeGroup(tx, by, c, group) == nil }
}

func (cs *Cases) maySeeGroup(tx domain.Tx, by domain.Actor, c domain.Case, group domain.ConfidentialityGroup) error {
	if group == "" {
		return cs.authorizer.MaySee(tx, by, c, domain.Specific, "")
	}
	return cs.authorizer.MaySee(tx, by, c, domain.Secret, group)
}
