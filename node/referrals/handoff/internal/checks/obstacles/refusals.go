package obstacles

import (
	"errors"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

// Refusals collects why the people of a group are refused, so that the user can fix all at once.
type Refusals struct {
	fieldErrors []domain.FieldError
	first       error // the first refusal that is not about a field; it gives the kind and the words
}

// Add notes a refusal under the field that stands for one person. It returns every other error.
func (rs *Refusals) Add(field string, err error) error {
	if !record.IsRefusal(err) && disclosure.ObstacleIn(err) == 0 {
		return err
	}
	faults := domain.FieldErrors(err)
	for _, f := range faults {
		rs.fieldErrors = append(rs.fieldErrors, domain.FieldError{Field: field + "." + f.Field, Words: f.Words})
	}
	if len(faults) == 0 {
		rs.fieldErrors = append(rs.fieldErrors, domain.FieldError{Field: field, Words: record.InWords(err)})
		if rs.first == nil {
			rs.first = err
		}
	}
	return nil
}

func (rs *Refusals) Err() error {
	if rs.first == nil {
		return domain.JoinFieldErrors(rs.fieldErrors...)
	}
	kind, words := domain.Explain(rs.first)
	return kind.Detailed(words, rs.fieldErrors, nil)
}

// RefusalOfCase says which case of a collective offer was refused while it was packed or frozen.
func RefusalOfCase(o referral.NewOffer, id domain.CaseID, err error) error {
	if len(o.Cases) == 1 {
		return err
	}
	var refused Refusals
	other := refused.Add("cases."+string(id), err)
	return errors.Join(other, refused.Err())
}
