package caseload

import (
	"serasi/node/cases/caseload/internal/formdrafts"
	"serasi/node/domain"
)

// A Draft is what somebody was typing into a form.
type Draft = formdrafts.Draft

// UnfiledVisit begins the form name of a draft that holds a visit which the node could not file.
const UnfiledVisit = formdrafts.UnfiledVisit

// HeldRequest begins the form name of a draft that holds a request while its user gives the password.
const HeldRequest = formdrafts.HeldRequest

// ErrTooManyDrafts refuses a new draft of a user who has reached the limit.
var ErrTooManyDrafts = formdrafts.ErrTooMany

// Drafts returns the use cases on forms that were not saved.
func (cs *Cases) Drafts() formdrafts.Service {
	checkNotErased := func(tx domain.Tx, id domain.CaseID) error {
		if caseErased(tx, id) {
			return errNoCase
		}
		return nil
	}
	return formdrafts.Service{
		Guard: cs.cfg.Guard, Now: cs.now, InCases: cs.taskIndex.Drafts, MarkDanger: cs.raiseFromDraft, CheckNotErased: checkNotErased,
	}
}
