package nodetest

import (
	"net/http"

	"serasi/node/client"
	"serasi/node/domain"
)

// Hire makes one more account, with a token that As and Do use under its login. Once there is a
// head, it takes two people to make some: then the owner has a link from the one and a
// code from the other.
func (b *Balai) Hire(login string, role domain.Role, scopes ...string) domain.UserID {
	b.c.T.Helper()
	in := client.NewUser{Login: login, Name: "Uji " + login, Roles: []string{string(role)}, Password: password, Unit: "satu"}
	u, err := b.As("admin").CreateUser(background, in)
	if client.IsStatus(err, http.StatusUnprocessableEntity) {
		in.Password = ""
		code := b.byTwo(func(admin string) error {
			u, err = b.As(admin).CreateUser(background, in)
			return err
		})
		var link client.AccountLink
		if link, err = b.As("admin").LinkUser(background, u.ID); err == nil {
			_, err = b.As("").ClaimLink(background, client.ClaimLinkInput{Code: link.Code, Second: code, Password: password})
		}
	}
	b.require("hire "+login, err)
	if len(scopes) > 0 {
		b.tokens.Store(login, b.token(login, scopes))
	}
	return domain.UserID(u.ID)
}

// ByTwo is Must for what an admin IT may not do alone: the head confirms it. If that opens
// an account, code is what the head gives its owner.
func (b *Balai) ByTwo(method, path string, in, out any) (code string) {
	b.c.T.Helper()
	return b.byTwo(func(admin string) error { return b.Do(admin, method, path, in, out) })
}

// byTwo does something as the admin, and with the head for a second person if it takes
// two.
func (b *Balai) byTwo(do func(admin string) error) (code string) {
	b.c.T.Helper()
	err := do("admin")
	if client.IsStatus(err, http.StatusForbidden) {
		const steppedUp = "admin who proved it"
		if _, there := b.tokens.Load(steppedUp); !there {
			b.tokens.Store(steppedUp, b.token("admin", []string{"read", "node", "stepup"}))
		}
		_ = do(steppedUp) // asks the second person
		code = b.Confirm()
		err = do(steppedUp)
	}
	if err != nil {
		b.c.T.Fatalf("%s: by two: %v", b.Code, err)
	}
	return code
}

// Confirm has the head confirm all that waits for a second person. It returns the code
// that they get with the last.
func (b *Balai) Confirm() (code string) {
	b.c.T.Helper()
	all, err := b.As("head").ListSeconds(background)
	b.require("list what waits for a second person", err)
	for _, s := range all.Items {
		if s.Confirmed.IsZero() && s.Refused.IsZero() {
			s, err = b.As("head").ConfirmSecond(background, s.ID)
			b.require("confirm as the second person", err)
			code = s.Code
		}
	}
	return code
}
