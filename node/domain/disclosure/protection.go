package disclosure

import (
	"errors"

	"serasi/node/domain"
)

// A Protection guards data about a person that is in no case yet, such as an entry from a phone or a row of an import.
// Make it when the data is read and never store it, because a case can become confidential at any time.
type Protection struct {
	Groups []domain.ConfidentialityGroup // what the content calls for
	Cases  []domain.CaseID               // the cases that are, or may be, the person's
}

// OpensTo reports whether by has the grants for the content, and may know of every one of the cases.
// Callers exempt whoever wrote the data: a refusal would tell them of a hidden case.
func (p Protection) OpensTo(tx domain.Tx, authorizer domain.Authorizer, by domain.Actor) (bool, error) {
	if !(domain.Case{Confidentiality: p.Groups}).OpensTo(by.Grants) {
		return false, nil
	}
	for _, id := range p.Cases {
		c, err := domain.UnopenedCase(tx, id)
		if errors.Is(err, domain.NotFound) { // an erased case no longer says which grants it needed
			c, err = (&domain.Case{Hidden: true}).Unopened(), nil
		}
		if err != nil {
			return false, err
		}
		err = c.May(tx, authorizer, by, domain.Find)
		if errors.Is(err, domain.Forbidden) {
			return false, nil
		}
		if err != nil {
			return false, err
		}
	}
	return true, nil
}

// OwnSheet is the rule for every print about several people: a confidential or restricted person gets a separate sheet.
// Paper is read by people whom no access check has seen. A case that cannot be read also gets its own sheet.
func OwnSheet(tx domain.Tx, id domain.CaseID) bool {
	s, err := Of(tx, id)
	return err != nil || s.Secret || s.Restricted
}
