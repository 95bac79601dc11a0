package nodetest

import (
	"net/http"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// HireConfirmed is Hire for a caseworker with emergency access: they choose their password
// behind a link, and the head confirms that the account is theirs.
func (b *Balai) HireConfirmed(login string, scopes ...string) {
	b.c.T.Helper()
	var u domain.User
	in := access.NewUser{Login: login, Name: "Uji " + login, Roles: []domain.Role{domain.Worker}, Unit: "satu"}
	b.Must("admin", http.MethodPost, "/users", in, &u)
	var l access.AccountLink
	b.Must("admin", http.MethodPost, "/users/"+string(u.ID)+"/link", nil, &l)
	b.Must("", http.MethodPost, "/account-link/claim", access.LinkClaim{Code: l.Code, Password: Password}, nil)
	b.Confirm()
	if len(scopes) > 0 {
		b.tokens.Store(login, b.token(login, scopes))
	}
}
