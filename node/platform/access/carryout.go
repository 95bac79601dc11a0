package access

import (
	"cmp"
	"fmt"
	"slices"

	"serasi/node/domain"
)

// A confirmation carries out what was asked, in the same transaction. Scripts for earlier releases repeat
// the act after the confirmation; such a repetition succeeds and changes nothing.

// BackupHooks are how the accounts reach the backups, whose key takes two people.
type BackupHooks struct {
	// SetKey makes a recipient the recovery key of all later backups.
	SetKey func(tx domain.Tx, recipient string) error
	// HeadAdded is called when an account has become a head, who must be asked about a key that one person chose.
	HeadAdded func()
}

// SetBackupHooks must be called before the accounts are in use.
func (a *Accounts) SetBackupHooks(hooks BackupHooks) { a.backups = hooks }

func (a *Accounts) noteIfHead(tx domain.Tx, roles []domain.Role) {
	if a.backups.HeadAdded != nil && slices.Contains(roles, domain.Head) {
		tx.After(a.backups.HeadAdded)
	}
}

// askAbout returns the request for an act on an account as it is now.
func askAbout(act string, row account) TwoPersonRequest {
	change := TwoPersonChange{Account: row.ID, Version: row.Version, Login: row.Login}
	return TwoPersonRequest{Act: act, About: string(row.ID), Name: row.Name, Roles: row.Roles, Change: change}
}

var errOutdated = domain.Conflict.Because("an account has changed since this was asked; refuse it, and have it asked again")

// carryOut does what s asks for, in the name of whoever asked. The caller stores s.
func (a *Accounts) carryOut(tx domain.Tx, s *TwoPersonRequest) error {
	if err := NotSuspended(tx); err != nil {
		return err
	}
	asker, err := askerOf(tx, *s)
	if err != nil {
		return err
	}
	s.Used, s.Repeatable = a.clock().UTC(), true
	if s.Act == SecondKey {
		if err := a.backups.SetKey(tx, s.Change.Recipient); err != nil {
			return err
		}
		return a.trail.Record(tx, lineOf(asker, "set backup key", domain.Done, s.About))
	}
	id, about, err := a.carryOutOnAccount(tx, asker, *s)
	if err != nil {
		return err
	}
	if err := a.activateLink(tx, s, id); err != nil {
		return err
	}
	if s.Act == SecondAdmin {
		if err := a.tellEverybody(tx, NoticeAdminMade, *s); err != nil {
			return err
		}
	}
	return a.trail.Record(tx, lineOf(asker, s.Act, domain.Done, about))
}

// askerOf refuses the request of somebody who is no IT admin any more: it would be the act of one person.
func askerOf(tx domain.Tx, s TwoPersonRequest) (domain.Actor, error) {
	if s.Act == SecondAdmin {
		return domain.Actor{Name: s.Asker, Via: "node"}, nil
	}
	row, err := getAccount(tx, s.AskedBy)
	if err == nil && (row.Disabled || row.Password == "" || !slices.Contains(row.Roles, domain.AdminIT)) {
		err = errOutdated
	}
	return row.actor("node"), err
}

// carryOutOnAccount returns the account, and what the audit line says about it.
func (a *Accounts) carryOutOnAccount(tx domain.Tx, asker domain.Actor, s TwoPersonRequest) (_ domain.UserID, about string, _ error) {
	change := s.Change
	if change.Account == "" {
		row := a.blankAccount(NewUser{Login: change.Login, Name: change.Name, Roles: s.Roles, Unit: change.Unit})
		row.Seconded = s.ID
		return row.ID, aboutAccount(row.ID), addAccount(tx, row)
	}
	row, err := getAccount(tx, change.Account)
	if err != nil || row.Version != change.Version {
		return "", "", cmp.Or(err, errOutdated)
	}
	changed := row.User
	switch s.Act {
	case SecondRoles, SecondUnit:
		patch := UserPatch{Name: &change.Name, Roles: &s.Roles, Unit: &change.Unit, Disabled: new(false)}
		changed, err = a.applyChange(tx, asker, row, patchedUser(row.User, patch), s)
	case SecondDrop:
		err = dropFactor(tx, row)
	case SecondLink, SecondAdmin:
		row.Seconded = s.ID
		err = putAccount(tx, row)
	default:
		err = fmt.Errorf("the act %q cannot be carried out", s.Act)
	}
	return row.ID, aboutChange(row.User, changed), err
}

// activateLink makes the link work that was handed out when s was asked.
func (a *Accounts) activateLink(tx domain.Tx, s *TwoPersonRequest, id domain.UserID) error {
	if !s.Opens() {
		s.Link = AccountLink{}
		return nil
	}
	row, err := getAccount(tx, id)
	if err != nil {
		return err
	}
	s.Link, err = a.putLink(tx, link{User: id, Era: row.Era, Until: s.Used.Add(userLinkFor)}, row.Login, s.Link.Code)
	return err
}

// findTwoPersonRequest returns the newest request that matches, or the zero Second.
func findTwoPersonRequest(tx domain.Tx, matches func(TwoPersonRequest) bool) (found TwoPersonRequest, err error) {
	err = eachRow(tx, SecondsTable, "", func(_ string, s TwoPersonRequest) {
		if matches(s) {
			found = s
		}
	})
	return found, err
}

// doneFor returns the newest matching request of by that was carried out within the last week, or the zero Second.
func (a *Accounts) doneFor(tx domain.Tx, by domain.Actor, matches func(TwoPersonRequest) bool) (TwoPersonRequest, error) {
	now := a.clock()
	return findTwoPersonRequest(tx, func(s TwoPersonRequest) bool {
		return s.AskedBy == by.User && now.Before(s.Used.Add(SecondFor)) && matches(s)
	})
}

// takeRepetition is doneFor for acts that can also be meant anew. Only their first repetition counts as one.
func (a *Accounts) takeRepetition(tx domain.Tx, by domain.Actor, matches func(TwoPersonRequest) bool) (repeated bool, err error) {
	s, err := a.doneFor(tx, by, func(s TwoPersonRequest) bool { return s.Repeatable && matches(s) })
	if err != nil || s.ID == "" {
		return false, err
	}
	s.Repeatable = false
	return true, putTwoPersonRequest(tx, s)
}

// linkWorks reports whether the link of a request that was carried out is still good.
func (a *Accounts) linkWorks(tx domain.Tx, s TwoPersonRequest) bool {
	if s.Link.Code == "" || !a.clock().Before(s.Link.Expires) {
		return false
	}
	_, _, err := a.findLink(tx, s.Link.Code)
	return err == nil
}

// whyNoLink tells somebody who opens a link too early that it only waits.
func (a *Accounts) whyNoLink(tx domain.Tx, hash string) error {
	now := a.clock()
	s, err := findTwoPersonRequest(tx, func(s TwoPersonRequest) bool {
		return s.Open(now) && s.Link.Code != "" && hashOf(foldCode(s.Link.Code)) == hash
	})
	if err == nil && s.ID != "" {
		return domain.Forbidden.Because("this link works once a second person has confirmed it; ask the kepala balai, then open it again")
	}
	return cmp.Or(err, domain.Forbidden.Because(deadLink))
}
