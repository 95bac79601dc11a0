package access

import (
	"slices"

	"serasi/node/domain"
)

// A planned change of head marks the old account as outgoing. It works until another head signs in,
// so the balai is never without one.

func isHead(u domain.User) bool { return !u.Disabled && slices.Contains(u.Roles, domain.Head) }

// checkOutgoing refuses a patch whose account could not end by itself. next is the patched account.
func checkOutgoing(tx domain.Tx, patch UserPatch, next domain.User) error {
	if patch.Outgoing == nil || !*patch.Outgoing || next.Disabled {
		return nil
	}
	if !next.Outgoing {
		return domain.JoinFieldErrors(domain.FieldError{Field: "outgoing", Words: "is only for the active account of a head"})
	}
	spare, err := hasOtherAdmin(tx, next.ID)
	if err == nil && !spare {
		return errNoAdminLeft
	}
	return err
}

func hasOtherAdmin(tx domain.Tx, than domain.UserID) (found bool, err error) {
	err = eachAccount(tx, func(row account) bool {
		found = row.ID != than && !row.Disabled && row.Password != "" && slices.Contains(row.Roles, domain.AdminIT)
		return !found
	})
	return found, err
}

// endOutgoingHeads disables the outgoing heads if the user who has just signed in succeeds them.
func (a *Accounts) endOutgoingHeads(tx domain.Tx, signedIn domain.User) error {
	if !isHead(signedIn) || signedIn.Outgoing {
		return nil
	}
	var outgoing []account
	err := eachAccount(tx, func(row account) bool {
		if row.Outgoing && isHead(row.User) {
			outgoing = append(outgoing, row)
		}
		return true
	})
	if err != nil {
		return err
	}
	for _, row := range outgoing {
		if err := a.endOutgoingHead(tx, row); err != nil {
			return err
		}
	}
	return nil
}

// endOutgoingHead leaves an account alone that has meanwhile become the only IT admin.
func (a *Accounts) endOutgoingHead(tx domain.Tx, row account) error {
	spare, err := hasOtherAdmin(tx, row.ID)
	if err != nil || !spare {
		return err
	}
	node := domain.Actor{Name: "SERASI", Via: "node"}
	if _, err := a.applyChange(tx, node, row, patchedUser(row.User, UserPatch{Disabled: new(true)}), TwoPersonRequest{}); err != nil {
		return err
	}
	return a.trail.Record(tx, lineOf(node, SecondRoles, domain.Done, "account "+string(row.ID)))
}

// HeadIsAwaited reports whether a head's account exists that its owner has yet to set up. It is for the node itself.
func (a *Accounts) HeadIsAwaited() (awaited bool, err error) {
	err = a.guard.ViewImpersonal(func(tx domain.Tx) error {
		return eachAccount(tx, func(row account) bool {
			awaited = isHead(row.User) && row.Password == ""
			return !awaited
		})
	})
	return awaited, err
}
