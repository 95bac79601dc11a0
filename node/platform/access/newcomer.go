package access

import (
	"slices"

	"serasi/node/domain"
)

// One admin IT makes the account of a caseworker alone, so that a new colleague can work at
// once. That admin may have typed its password, used its link or invented its owner. So such
// an account opens nobody else's case by itself:
//
//   - Emergency access, the only way to a case that nobody gave it, waits until its owner
//     has chosen a password and the kepala balai or the data protection officer has confirmed
//     afterwards that the account is theirs. Until then a supervisor adds them to the team.
//   - Cards without names, and offers with initials, stay open: nobody can register a person
//     or prepare an answer without them. Secret cases show in neither.
//   - Any other case is given to it by a second person. An admin who still knows the password
//     can read that case, and the trail shows each look under the owner's name. A link
//     instead of a typed password avoids this.
//
// Accounts from before the first kepala balai count as confirmed: whoever made them also made
// that account alone.

// markUnconfirmed notes that by alone gave somebody the way into an account.
func markUnconfirmed(tx domain.Tx, by domain.Actor, row *account) error {
	headed, err := anyHead(tx)
	// An account that two people made opens only with the code of the second.
	if headed && (row.Seconded == "" || !row.Unclaimed) {
		row.SoleAdmin = by.User
	}
	return err
}

func mayBreakGlass(roles []domain.Role) bool {
	return slices.ContainsFunc(roles, func(r domain.Role) bool { return allow(r, domain.BreakGlass).may })
}

// ownerQuestion asks a second person whether an account belongs to whom it names.
func ownerQuestion(tx domain.Tx, row account) (TwoPersonRequest, error) {
	admin, err := getAccount(tx, row.SoleAdmin)
	return TwoPersonRequest{
		Act:     SecondOwner,
		About:   string(row.ID),
		Name:    row.Name + ", " + row.Login, // two accounts may have one name
		Roles:   row.Roles,
		AskedBy: admin.ID,
		Asker:   admin.Name,
	}, err
}

// askAboutOwner asks as soon as the owner has chosen a password, so that the answer is there
// before the first emergency.
func (a *Accounts) askAboutOwner(tx domain.Tx, row account) error {
	if row.SoleAdmin == "" || row.GivenPassword || !mayBreakGlass(row.Roles) {
		return nil
	}
	ask, err := ownerQuestion(tx, row)
	if err != nil {
		return err
	}
	return a.askSecond(tx, ask)
}

// needConfirmedOwner refuses an account that one admin IT could be using.
func needConfirmedOwner(tx domain.Tx, id domain.UserID) error {
	row, err := getAccount(tx, id)
	switch {
	case err != nil || row.SoleAdmin == "":
		return err
	case row.GivenPassword:
		return domain.Forbidden.Because("an IT admin knows your password; choose your own, and have the kepala balai confirm your account. If it cannot wait, ask a supervisor to add you to the team of the case")
	}
	ask, err := ownerQuestion(tx, row)
	if err != nil {
		return err
	}
	return twoPersonError{domain.Forbidden.Because("the kepala balai or the data protection officer has to confirm your account first, on the page Confirmations. If it cannot wait, ask a supervisor to add you to the team of the case"), ask}
}

// confirmOwner notes that by knows the owner of an account. No admin IT may say so: any of
// them may have given its link.
func confirmOwner(tx domain.Tx, by domain.Actor, id domain.UserID) error {
	if by.User == id || slices.Contains(by.Roles, domain.AdminIT) {
		return domain.Forbidden.Because("the kepala balai confirms this")
	}
	row, err := getAccount(tx, id)
	if err != nil {
		return err
	}
	row.SoleAdmin = ""
	return putAccount(tx, row)
}
