package caseload

import (
	"time"

	"serasi/node/cases/caseload/caseforms"
	"serasi/node/cases/caseload/internal/stagework"
	"serasi/node/domain"
	"serasi/node/domain/forms"
)

func (f *caseTx) StageWork() stagework.Reader {
	otherBasis := func() (time.Time, bool, error) {
		decision, found, err := f.otherBasis()
		return decision.At, found, err
	}
	return stagework.Reader{File: f, NewConsent: f.newConsent, OtherBasis: otherBasis, FilledDomains: f.filledDomains}
}

func (f *caseTx) filledDomains(s forms.FormInstance, latest map[string]forms.SavedSection) (int, error) {
	form, err := forms.ClassifiedOfCase(f.tx, f.c.ID, s.Form)
	if err != nil {
		return 0, err
	}
	p, err := domain.PersonOf(f.tx, f.c)
	if err != nil {
		return 0, err
	}
	return caseforms.FilledDomains(f, p, s, form, latest), nil
}
