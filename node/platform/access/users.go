package access

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/namehistory"
	"serasi/node/domain/staffing"
)

func newUserFieldErrors(n NewUser) []domain.FieldError {
	faults := staffing.LoginFieldErrors(n.Login)
	if n.Name == "" {
		faults = append(faults, domain.FieldError{Field: "name", Words: "is empty"})
	}
	faults = append(faults, textFieldErrors("name", n.Name, maxName)...)
	faults = append(faults, textFieldErrors("unit", n.Unit, maxUnit)...)
	faults = append(faults, roleFieldErrors(n.Roles)...)
	if n.Password != "" {
		faults = append(faults, passwordFieldErrors("password", n.Password, n.Login)...)
	}
	return faults
}

// Create makes an account. Only admin IT may, and for the roles of TwoPersonRoles only with a second person,
// and without a password: see LinkFor. The error is Invalid with the faulty fields, Conflict if the
// login is taken, or Forbidden.
func (a *Accounts) Create(ctx context.Context, by domain.Actor, in NewUser) (domain.User, error) {
	in.Login = staffing.FoldLogin(in.Login)
	if err := domain.JoinFieldErrors(newUserFieldErrors(in)...); err != nil {
		return domain.User{}, err
	}
	if err := a.ask(ctx, by, a.right(domain.ManageUsers), SecondAccount); err != nil { // before the hash, which costs much
		return domain.User{}, err
	}
	row, err := a.newAccount(ctx, in)
	if err != nil {
		return domain.User{}, err
	}
	err = a.manage(ctx, by, SecondAccount, func(tx domain.Tx) (domain.UserID, error) {
		if len(gainedRoles(nil, in.Roles)) > 0 {
			headed, err := anyHead(tx)
			if err == nil && headed && in.Password != "" {
				err = domain.JoinFieldErrors(domain.FieldError{
					Field: "password",
					Words: "is for its owner to choose; leave it out, and give them a link",
				})
			}
			if err != nil {
				return row.ID, err
			}
			ask := askToCreate(SecondAccount, in)
			existing, taken, err := byLogin(tx, in.Login)
			if err != nil {
				return row.ID, err
			}
			if taken {
				row = existing
				return row.ID, a.repeatedCreate(tx, by, ask, existing)
			}
			s, err := a.useConfirmation(tx, by, ask)
			if err != nil {
				return row.ID, err
			}
			row.Seconded = s.ID
		}
		row.GivenPassword = in.Password != ""
		if err := markUnconfirmed(tx, by, &row); err != nil {
			return row.ID, err
		}
		a.noteIfHead(tx, row.Roles)
		return row.ID, addAccount(tx, row)
	})
	return stored.ZeroOnError(row.User, err)
}

func askToCreate(act string, in NewUser) TwoPersonRequest {
	change := TwoPersonChange{Login: in.Login, Name: in.Name, Unit: in.Unit}
	return TwoPersonRequest{Act: act, About: in.Login + ": " + domain.JoinCodes(in.Roles), Name: in.Name, Roles: in.Roles, Change: change}
}

// ErrLoginTaken refuses a new account.
var ErrLoginTaken = domain.Conflict.Because("this login is taken")

// repeatedCreate returns errUndone if existing is the account that the confirmation of ask has made.
func (a *Accounts) repeatedCreate(tx domain.Tx, by domain.Actor, ask TwoPersonRequest, existing account) error {
	done, err := a.doneFor(tx, by, func(s TwoPersonRequest) bool { return s.About == ask.About && s.Change == ask.Change })
	if err != nil || done.ID == "" || existing.Disabled || !slices.Equal(existing.Roles, ask.Roles) {
		return cmp.Or(err, ErrLoginTaken)
	}
	return errUndone
}

// blankAccount is newAccount without the hash of the password.
func (a *Accounts) blankAccount(in NewUser) account {
	return account{User: domain.User{
		ID: domain.UserID(newID()), Login: in.Login, Name: in.Name, Roles: in.Roles, Unit: in.Unit,
		Created: a.clock().UTC(), Version: 1, Unclaimed: in.Password == "",
	}}
}

// newAccount makes the row of an account that is not stored yet.
func (a *Accounts) newAccount(ctx context.Context, in NewUser) (account, error) {
	row := a.blankAccount(in)
	if in.Password == "" {
		return row, nil
	}
	var err error
	row.Password, err = a.passwords.hash(ctx, in.Password)
	return row, err
}

// addAccount stores a new account unless its login is taken.
func addAccount(tx domain.Tx, row account) error {
	_, taken, err := byLogin(tx, row.Login)
	if err != nil {
		return err
	}
	if taken {
		return ErrLoginTaken
	}
	return putAccount(tx, row)
}

func patchedUser(u domain.User, c UserPatch) domain.User {
	if c.Name != nil {
		u.Name = *c.Name
	}
	if c.Roles != nil {
		u.Roles = slices.Clone(*c.Roles)
	}
	if c.Unit != nil {
		u.Unit = *c.Unit
	}
	if c.Outgoing != nil {
		u.Outgoing = *c.Outgoing
	}
	wasDisabled := u.Disabled
	if c.Disabled != nil {
		u.Disabled = *c.Disabled
	}
	u.Outgoing = u.Outgoing && isHead(u) && !wasDisabled
	u.Version++
	return u
}

// Change edits an account that the caller read at version. Only admin IT may. A
// change of roles, and disabling, revoke the tokens of the account: they were
// given to somebody who was something else. Its login sessions end as well. What
// opens more cases to the account takes a second person: see widensAccess. If the admin IT may
// know its password, the owner then sets the account up anew, behind a link.
//
// The error is Invalid with the faulty fields, Conflict with both versions if
// somebody else was faster, Conflict if nobody would be left to manage accounts,
// NotFound, or Forbidden.
func (a *Accounts) Change(ctx context.Context, by domain.Actor, id domain.UserID, version uint64, c UserPatch) (domain.User, error) {
	var out domain.User
	err := a.write(ctx, by, a.right(domain.ManageUsers), "change account", func(tx *domain.GuardedTx) error {
		tx.Line.Why = aboutAccount(id)
		row, err := getAccount(tx, id)
		if err != nil {
			return err
		}
		next := patchedUser(row.User, c)
		if row.Version != version {
			out = row.User
			return a.repeatedChange(tx, by, version, row.User, next)
		}
		if err := domain.JoinFieldErrors(newUserFieldErrors(asNew(next))...); err != nil {
			return err
		}
		if err := checkOutgoing(tx, c, next); err != nil {
			return err
		}
		var confirmed TwoPersonRequest
		if widensAccess(row.User, next) {
			confirmed, err = a.useConfirmation(tx, by, askToChange(row, next))
			if err != nil {
				return err
			}
		}
		out, err = a.applyChange(tx, by, row, next, confirmed)
		if err != nil {
			return err
		}
		tx.Line.Why = aboutChange(row.User, out)
		return nil
	})
	return stored.ZeroOnError(out, err)
}

// aboutAccount is what an audit line says of the account that it concerns.
func aboutAccount(id domain.UserID) string { return "account " + string(id) }

// aboutChange is aboutAccount, with both names if the account was renamed.
func aboutChange(before, after domain.User) string {
	if before.Name == after.Name {
		return aboutAccount(after.ID)
	}
	return fmt.Sprintf("%s: %s → %s", aboutAccount(after.ID), before.Name, after.Name)
}

func askToChange(row account, next domain.User) TwoPersonRequest {
	ask := askAbout(SecondRoles, row)
	ask.About += ": " + domain.JoinCodes(next.Roles) + "; " + next.Unit
	ask.Roles, ask.Change.Name, ask.Change.Unit = next.Roles, next.Name, next.Unit
	if !row.Disabled && len(gainedRoles(row.Roles, next.Roles)) == 0 {
		ask.Act = SecondUnit
	}
	return ask
}

// repeatedChange answers a change of an outdated version: with errUndone if its own confirmation has outdated it.
func (a *Accounts) repeatedChange(tx domain.Tx, by domain.Actor, version uint64, current, next domain.User) error {
	done, err := a.doneFor(tx, by, func(s TwoPersonRequest) bool { return s.Change.Account == current.ID && s.Change.Version == version })
	inForce := next.Name == current.Name && next.Unit == current.Unit && next.Disabled == current.Disabled &&
		slices.Equal(next.Roles, current.Roles)
	if err != nil || done.ID == "" || !inForce {
		return cmp.Or(err, domain.Stale(current, next))
	}
	return errUndone
}

// applyChange stores a change that is allowed. confirmed is zero if it took no second person.
func (a *Accounts) applyChange(
	tx domain.Tx, by domain.Actor, row account, next domain.User, confirmed TwoPersonRequest,
) (domain.User, error) {
	if confirmed.Opens() {
		if err := revokeAll(tx, row.ID); err != nil {
			return next, err
		}
		row = account{User: row.User, Era: row.Era + 1, Look: row.Look, Seconded: confirmed.ID}
		next.SecondFactor, next.Unclaimed = false, true
	} else if confirmed.ID == "" && mayBreakGlass(next.Roles) && !mayBreakGlass(row.Roles) {
		if err := markUnconfirmed(tx, by, &row); err != nil {
			return next, err
		}
	}
	if slices.Contains(row.Roles, domain.Head) {
		if err := headRow.Put(tx, true); err != nil {
			return next, err
		}
	}
	if next.Disabled && !row.Disabled || !slices.Equal(next.Roles, row.Roles) {
		if err := revokeAll(tx, row.ID); err != nil {
			return next, err
		}
		row.Era, row.Left = row.Era+1, a.clock().UTC()
	}
	if next.Name != row.Name {
		former := namehistory.FormerAccountName{Name: row.Name, Until: a.clock().UTC()}
		next.FormerNames = append(slices.Clone(row.FormerNames), former)
	}
	row.User = next
	if err := saveAccount(a.facts, tx, row); err != nil {
		return next, err
	}
	a.noteIfHead(tx, next.Roles)
	return next, adminLeft(tx)
}

// widensAccess reports whether a change lets an account read the cases of others, or confirm, where it did
// not: by a role of TwoPersonRoles, by another unit to supervise, or because such an account is in use
// again.
func widensAccess(before, after domain.User) bool {
	return !after.Disabled && (len(gainedRoles(before.Roles, after.Roles)) > 0 ||
		before.Disabled && len(gainedRoles(nil, after.Roles)) > 0 ||
		before.Unit != after.Unit && slices.Contains(after.Roles, domain.Supervisor))
}

func asNew(u domain.User) NewUser {
	return NewUser{Login: u.Login, Name: u.Name, Roles: u.Roles, Unit: u.Unit}
}

var errNoAdminLeft = domain.Conflict.Because("nobody would be left who can manage accounts")

// adminLeft refuses a change after which nobody could undo it.
func adminLeft(tx domain.Tx) error {
	left, err := anyAdmin(tx)
	if err == nil && !left {
		return errNoAdminLeft
	}
	return err
}

// anyAdmin reports whether an admin IT can sign in. Only the review after a restore can shut out the last.
func anyAdmin(tx domain.Tx) (bool, error) { return hasOtherAdmin(tx, "") }

// SetPassword gives an account a new password. For one's own account old is the
// present password, and the login session that asks goes on; for another's, only
// admin IT may, and old is not looked at. Once the balai has a head, they set no more
// than the first password of somebody who reads no cases of others: see LinkFor. All
// tokens and all other login sessions of the account end: whoever knew the old password
// may have made them. The error is Invalid with the field "password" or "old", TooMany
// after wrong tries, NotFound, or Forbidden.
func (a *Accounts) SetPassword(ctx context.Context, by domain.Actor, id domain.UserID, old, password string) error {
	own := by.User == id
	if err := a.ask(ctx, by, a.ownerOrAdmin(id), "set password"); err != nil {
		return err
	}
	row, err := a.account(id)
	if err != nil {
		return err
	}
	if err := domain.JoinFieldErrors(passwordFieldErrors("password", password, row.Login)...); err != nil {
		return err
	}
	if own {
		if err := a.reprove(ctx, by, row, old); err != nil {
			return err
		}
		mustDiffer := a.passwordDays > 0 || by.Session != "" && a.mustChoosePassword(row)
		if mustDiffer && password == old {
			return domain.JoinFieldErrors(domain.FieldError{Field: "password", Words: "is the present one; choose another"})
		}
	}
	hash, err := a.passwords.hash(ctx, password)
	if err != nil {
		return err
	}
	set := func(tx domain.Tx) (domain.UserID, error) {
		now, err := getAccount(tx, id)
		if err != nil {
			return id, err
		}
		if own && now.Password != row.Password {
			return id, domain.Conflict.Because("the password was changed meanwhile")
		}
		if !own && (now.Password != "" || now.HadPassword || len(gainedRoles(nil, now.Roles)) > 0) {
			headed, err := anyHead(tx)
			if err == nil && headed {
				err = domain.Forbidden.Because("only its owner chooses this password; give them a link")
			}
			if err != nil {
				return id, err
			}
		}
		now.Password, now.Failed, now.Era, now.Browsers, now.Unclaimed = hash, 0, now.Era+1, nil, false
		now.PasswordSet, now.Replacement = a.clock().UTC(), nil
		now.GivenPassword = !own || now.GivenPassword && password == old
		if own {
			err = a.askAboutOwner(tx, now)
		} else {
			err = markUnconfirmed(tx, by, &now)
		}
		if err != nil {
			return id, err
		}
		if err := putAccount(tx, now); err != nil {
			return id, err
		}
		if err := revokeAll(tx, id); err != nil || !own {
			return id, err
		}
		return id, a.keepOwnSession(tx, by, now)
	}
	if !own {
		return a.manage(ctx, by, "set password", set)
	}
	return a.write(ctx, by, a.ownerOrAdmin(id), "set password", func(r *domain.GuardedTx) error {
		_, err := set(r)
		return err
	})
}

func (a *Accounts) account(id domain.UserID) (account, error) {
	return stored.In(a.guard.ViewImpersonal, func(tx domain.Tx) (account, error) { return getAccount(tx, id) })
}
