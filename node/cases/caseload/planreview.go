package caseload

import (
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// readReviewNeeds adds what shortens the time between reviews. Every reader of a case sees its deadlines, so a sign
// of danger that some of them may not see does not count.
func readReviewNeeds(tx domain.Tx, d *care.Dossier, cal care.Calendar) (err error) {
	if cal.Deadlines.ReviewIntensive == 0 || isOver(d.Case) || care.PlanOf(d.Care.Plans).Current == nil {
		return nil
	}
	if d.Care.Stays, err = care.RecordsOf(tx, care.StaysTable, d.Case.ID); err != nil {
		return err
	}
	file, err := DangersOf(tx, d.Case, d.Balai)
	if err != nil {
		return err
	}
	if signs := file.Travelling(); len(signs) > 0 {
		d.AtRiskSince = signs[len(signs)-1].Since
	}
	return nil
}

// CheckSharedReview returns a Conflict unless a meeting about many cases can stand for the review of c.
// The caller has opened the case.
func (k *Care) CheckSharedReview(tx domain.Tx, by domain.Actor, c domain.Case) error {
	plans, err := care.RecordsOf(tx, care.PlansTable, c.ID)
	if err != nil {
		return err
	}
	if care.PlanOf(plans).Current == nil {
		return domain.Conflict.Because("there is no approved plan yet")
	}
	file, err := DangersOf(tx, c, k.cs.cfg.Balai)
	if err != nil {
		return err
	}
	if file.For(tx, k.cs.authorizer, by).Stands() {
		return domain.Conflict.Because("this person is at high risk; review the plan in their own case")
	}
	return nil
}
