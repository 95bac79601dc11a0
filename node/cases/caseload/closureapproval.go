package caseload

import (
	"cmp"

	"serasi/node/domain"
)

// NeedsClosureApproval reports whether the lead must not close the case alone: a risk stands, or the supervisor has been involved.
func (o Overview) NeedsClosureApproval() bool {
	isReviewed := o.Review.Closure != nil || o.Review.IsSentBack(ReviewClosure)
	return o.Case.State == domain.Open && o.Case.Died == "" && (o.Danger.Stands() || isReviewed)
}

// CheckDirectClosure returns a Conflict if closing c needs approval. The caller has opened the case.
func (cs *Cases) CheckDirectClosure(tx domain.Tx, by domain.Actor, c domain.Case) error {
	o, err := cs.overview(tx, by, c, true)
	if err != nil || o.NeedsClosureApproval() {
		return cmp.Or(err, domain.Conflict.Because("this closure needs approval and a follow-up contact; close the case on its own page"))
	}
	return nil
}
