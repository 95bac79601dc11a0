package caseload

import (
	"slices"

	"serasi/node/domain"
)

// Escalate raises the urgency of a case and adds secrecy groups, because whoever referred the person has
// said so since. It lowers nothing. The lead keeps the case, and the head can take it out of a group again.
// The caller has checked the right to do so.
func (cs *Cases) Escalate(tx domain.Tx, id domain.CaseID, urgency domain.Urgency, groups []domain.ConfidentialityGroup) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	if f.c.State == domain.Open && urgency.Rank() < f.c.Urgency.Rank() {
		f.c.Urgency = urgency
	}
	for _, g := range groups {
		if !slices.Contains(f.c.Confidentiality, g) && !slices.Contains(f.c.Cleared, g) {
			f.c.Confidentiality = append(slices.Clone(f.c.Confidentiality), g)
		}
	}
	sameGroups := slices.Equal(f.was.Confidentiality, f.c.Confidentiality)
	if err := f.Save(false); err != nil || sameGroups {
		return err
	}
	return cs.record(tx, domain.Actor{Via: "node"}, domain.GrantSecrecy, ofSecrecy, f.c)
}
