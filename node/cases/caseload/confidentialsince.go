package caseload

import (
	"time"

	"serasi/node/cases/caseload/internal/hiddencases"
	"serasi/node/domain"
)

// noteMadeConfidential records when an ordinary case becomes confidential. A case that becomes so while it is being
// opened gets no row, because nobody has seen it as an ordinary case.
func (f *caseTx) noteMadeConfidential() error {
	wasOrdinary := f.was.State != 0 && !f.isBeingOpened && !f.was.NeedsGrant()
	if !wasOrdinary || !f.c.NeedsGrant() {
		return nil
	}
	return hiddencases.NoteMadeConfidential(f.tx, f.c.ID, f.now)
}

// HiddenSince reports whether a case is confidential and hidden from by. If it was an ordinary case before, since is
// when that changed. The caller must show neither result.
func HiddenSince(
	tx domain.Tx, authorizer domain.Authorizer, by domain.Actor, id domain.CaseID,
) (isHidden bool, since time.Time, err error) {
	hidden, err := hiddencases.Lookup(tx, authorizer, by, id)
	if err != nil {
		return false, since, err
	}
	if hidden == nil {
		return false, since, nil
	}
	return true, hidden.Since, nil
}
