package web

import (
	"cmp"
	"net/url"
	"strings"

	"serasi/node/domain"
)

// All tabs of a browser share one session. A form in an old tab could therefore be saved under the name of whoever
// has signed in since. To prevent that, the number of each form ends with the user for whom it was drawn.

const ownerSeparator = "."

var errOthersForm = domain.Conflict.Because("this form was opened by another user, so nothing was saved; open the page again")

// sessionUser is the account that holds the session, also while it is locked or in training. It is empty without a session.
func (v *PageRequest) sessionUser() domain.UserID {
	trainee, _ := v.Request.Context().Value(traineeKey{}).(domain.UserID)
	return cmp.Or(trainee, v.session.User, v.By.User, v.partner)
}

// ownerSuffix ends the numbers of the forms of this page. A page that names nobody has forms for everybody.
func (v *PageRequest) ownerSuffix() string {
	if !v.SignedIn() && v.partner == "" {
		return ""
	}
	return ownerSeparator + string(v.sessionUser())
}

// CheckFormIsOf refuses the fields of a form that was drawn for another account than user, and empties them so that no
// page shows them and no draft keeps them. A post without a number names no account.
func CheckFormIsOf(user domain.UserID, fields url.Values) error {
	_, owner, isOwned := strings.Cut(fields.Get(FieldNumber), ownerSeparator)
	if !isOwned || user == "" || domain.UserID(owner) == user {
		return nil
	}
	clear(fields)
	return errOthersForm
}

// checkFormOwner checks a form that is sent to the staff's port. Pages that need no account take any form,
// apart from the one that stores the display settings with the account.
func (v *PageRequest) checkFormOwner(k routeKind) error {
	if k.open && v.route != "POST /tampilan" {
		return nil
	}
	return CheckFormIsOf(v.sessionUser(), v.Request.PostForm)
}
