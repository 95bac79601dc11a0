package access

import "serasi/node/domain"

// passwordExpired reports whether a password is older than Config.PasswordDays. An earlier release did not
// note when it was set, so such a password counts as being as old as its account.
func (a *Accounts) passwordExpired(row account) bool {
	set := row.PasswordSet
	if set.IsZero() {
		set = row.Created
	}
	return a.passwordDays > 0 && !a.clock().Before(set.AddDate(0, 0, a.passwordDays))
}

// mustChoosePassword reports whether the pages open only after a change of password. A password that an IT admin has
// typed still makes tokens, because scripts create the accounts of programs that way.
func (a *Accounts) mustChoosePassword(row account) bool {
	return a.passwordExpired(row) || a.ownPasswords && row.GivenPassword
}

// ErrPasswordExpired is the answer to somebody who has proved who they are with an expired password.
var ErrPasswordExpired = domain.Forbidden.Because("your password has expired; choose a new one in the browser, under My account")
