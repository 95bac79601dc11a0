package importexport

import (
	"errors"
	"slices"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

// openToTake opens a case if by may take an archive of it out of the balai.
func openToTake(r *domain.GuardedTx, by domain.Actor, id domain.CaseID, kind string) error {
	_, refused := r.Case(domain.Export, id)
	hidden := errors.Is(refused, domain.NotFound)
	if !hidden && !errors.Is(refused, domain.Forbidden) || kind != SubjectCopy || !slices.Contains(by.Roles, domain.DPO) {
		return refused
	}
	c, err := r.Case(domain.KeepPrivacy, id)
	if err != nil {
		return refused
	}
	switch asked, err := copyAsked(r, id); {
	case err != nil:
		return err
	case !asked && hidden: // only its request tells the officer of a secret case
		return refused
	case !asked:
		return domain.Forbidden.Because("nobody has asked for a copy of this case; write the request down first")
	case !c.OpensTo(by.Grants):
		return domain.Forbidden.Because("this case is of a confidentiality group; the head makes its copy")
	case !by.StepUp:
		return stepUpError{domain.Forbidden.Because("sign in again to confirm this")}
	}
	return nil
}

// releaseArchive lets a restriction stop every archive but the copy that the person has asked the data
// protection officer for.
func (svc *Service) releaseArchive(tx domain.Tx, by domain.Actor, id domain.CaseID, kind string) (disclosure.DisclosurePermit, error) {
	to := disclosure.CarriedOut()
	if asked, err := copyAsked(tx, id); err != nil {
		return disclosure.DisclosurePermit{}, err
	} else if asked && kind == SubjectCopy && slices.Contains(by.Roles, domain.DPO) {
		to = disclosure.ThePerson()
	}
	return disclosure.AuthorizeDisclosure(tx, id, to, svc.now())
}

// copyAsked reports whether an open request of the case asks for a copy of the
// data (UU 27/2022 art. 7).
func copyAsked(tx domain.Tx, id domain.CaseID) (asked bool, err error) {
	all, err := privacy.RequestsTable.Rows(tx, id)
	return slices.ContainsFunc(all, func(r privacy.SubjectRequest) bool {
		return r.Kind == privacy.AskCopy && r.Done.IsZero()
	}), err
}

// stepUpError is a refusal that signing in again would lift.
type stepUpError struct{ error }

func (c stepUpError) Unwrap() error { return c.error }
func (c stepUpError) StepUp() bool  { return true }
