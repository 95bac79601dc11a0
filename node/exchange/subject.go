package exchange

import (
	"errors"
	"slices"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/standing"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// openToTake opens a case if by may take an archive of it out of the balai.
func openToTake(r *casework.Reader, by casework.Actor, id casework.CaseID, kind string) error {
	_, refused := r.Case(casework.Export, id)
	hidden := errors.Is(refused, casework.NotFound)
	if !hidden && !errors.Is(refused, casework.Forbidden) || kind != SubjectCopy || !slices.Contains(by.Roles, casework.DPO) {
		return refused
	}
	c, err := r.Case(casework.KeepPrivacy, id)
	if err != nil {
		return refused
	}
	switch asked, err := copyAsked(r, id); {
	case err != nil:
		return err
	case !asked && hidden: // only its request tells the officer of a secret case
		return refused
	case !asked:
		return casework.Forbidden.Because("nobody has asked for a copy of this case; write the request down first")
	case !c.OpensTo(by.Grants):
		return casework.Forbidden.Because("this case is of a confidentiality group; the head makes its copy")
	case !by.StepUp:
		return stepUpError{casework.Forbidden.Because("sign in again to confirm this")}
	}
	return nil
}

// releaseArchive lets a restriction stop every archive but the copy that the person has asked the data
// protection officer for.
func (svc *Service) releaseArchive(tx casework.Tx, by casework.Actor, id casework.CaseID, kind string) (standing.Release, error) {
	to := standing.CarriedOut()
	if asked, err := copyAsked(tx, id); err != nil {
		return standing.Release{}, err
	} else if asked && kind == SubjectCopy && slices.Contains(by.Roles, casework.DPO) {
		to = standing.ThePerson()
	}
	return standing.MayLeave(tx, id, to, svc.now())
}

// copyAsked reports whether an open request of the case asks for a copy of the
// data (UU 27/2022 art. 7).
func copyAsked(tx casework.Tx, id casework.CaseID) (asked bool, err error) {
	all, err := stored.Rows[access.SubjectRequest](tx, table.Requests, id)
	return slices.ContainsFunc(all, func(r access.SubjectRequest) bool {
		return r.Kind == access.AskCopy && r.Done.IsZero()
	}), err
}

// stepUpError is a refusal that signing in again would lift.
type stepUpError struct{ error }

func (c stepUpError) Unwrap() error { return c.error }
func (c stepUpError) StepUp() bool  { return true }
