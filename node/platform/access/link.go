package access

import (
	"cmp"
	"context"
	"crypto/subtle"
	"encoding/base32"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/staffing"
)

// An AccountLink lets one person set up an account by themselves, once: nobody else
// knows the password then. Its code stands behind the # of the address, which
// browsers send to nobody: no log and no Referer holds it.
type AccountLink struct {
	Address string    `json:"address,omitempty" doc:"To be opened in a browser"`
	Code    string    `json:"code" doc:"The same for programs"`
	Expires time.Time `json:"expires"`
	Second  string    `json:"second,omitempty" doc:"Name of who confirmed it: they have a code that its owner needs, too"`
}

// LinkPage is the page of an AccountLink.
const LinkPage = "/awal"

// A LinkedAccount is what stands behind an AccountLink that still holds. To look at it
// uses nothing up.
type LinkedAccount struct {
	Founds  bool         `json:"founds" doc:"It makes the first account, an admin IT, who chooses login and name"`
	Login   string       `json:"login,omitempty"`
	Name    string       `json:"name,omitempty"`
	Demands bool         `json:"demands" doc:"The role must have a second factor"`
	Kept    bool         `json:"kept" doc:"A password was chosen already, and only a code was wrong"`
	Second  string       `json:"second,omitempty" doc:"Name of who confirmed it: they have a code that is needed, too"`
	Factor  SecondFactor `json:"factor"`
	Expires time.Time    `json:"expires"`
}

// A LinkClaim is what somebody types who sets up their account.
type LinkClaim struct {
	Code     string `json:"code" maxLength:"100" doc:"Of the link"`
	Login    string `json:"login,omitempty" maxLength:"100" doc:"For the first account"`
	Name     string `json:"name,omitempty" maxLength:"1000" doc:"For the first account"`
	Password string `json:"password,omitempty" maxLength:"1000" doc:"May be left out if one is kept"`
	First    string `json:"first,omitempty" maxLength:"100" doc:"The present code of the app"`
	// The admin who gives the link and the person who confirmed it each have one half, so that neither
	// opens the account of somebody else.
	Second string `json:"second,omitempty" maxLength:"100" doc:"Of who confirmed it, if somebody did"`
	Source string `json:"-"` // address the try comes from; never stored
	Via    string `json:"-"`
}

// Admitted is somebody who has just set up an account.
type Admitted struct {
	User     domain.User `json:"user"`
	Recovery []string    `json:"recovery,omitempty" doc:"Each is good for one sign-in without the app; shown this once"`
}

// How long a link is good: the one for the first account lies on a screen where
// anybody may pass, the others travel to somebody who is not at their desk.
const (
	firstLinkFor = time.Hour
	userLinkFor  = 24 * time.Hour
	maxLinks     = 1000 // kept at once; the oldest goes
)

// link is an account link as it is kept. It holds until it was used or is over: to
// look at it, to load its page again and to mistype change nothing.
type link struct {
	Hash   string        `json:"hash"`
	User   domain.UserID `json:"user,omitempty"` // whose account; empty: it makes the first one
	Era    uint64        `json:"era,omitempty"`  // of that account then: a new password or role ends the link
	Until  time.Time     `json:"until"`
	Factor SecondFactor  `json:"factor"`
	// What the owner typed correctly before a wrong first code: nobody types it again.
	Login    string `json:"login,omitempty"`
	Name     string `json:"name,omitempty"`
	Password string `json:"password,omitempty"` // as hashed.String
}

var linksRow = stored.Setting[[]link]{ID: "account links"}

// deadLink does not reveal which of its three reasons applies.
const deadLink = "this link is wrong, too old, or was used; ask for a new one"

func readLinks(tx domain.Tx, now time.Time) (all []link, err error) {
	if _, err := linksRow.Get(tx, &all); err != nil {
		return nil, fmt.Errorf("account links: %w", err)
	}
	return slices.DeleteFunc(all, func(l link) bool { return !now.Before(l.Until) }), nil
}

// dropLink takes away a link that was used; with the first account, all of them.
func dropLink(tx domain.Tx, now time.Time, l link) error {
	all, err := readLinks(tx, now)
	if err != nil {
		return err
	}
	return writeLinks(tx, slices.DeleteFunc(all, func(one link) bool { return one.Hash == l.Hash || l.User == "" }))
}

func replaceLink(tx domain.Tx, now time.Time, l link) error {
	all, err := readLinks(tx, now)
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(all, func(one link) bool { return one.Hash == l.Hash }); i >= 0 {
		all[i] = l
	}
	return writeLinks(tx, all)
}

func writeLinks(tx domain.Tx, all []link) error {
	return linksRow.Put(tx, all[max(0, len(all)-maxLinks):])
}

// FirstLink returns a link that makes the first account, for whoever sits at the
// machine or may read its data folder. It is good for an hour and for one account;
// those given out before go on. The error is Conflict if an admin IT can sign in.
func (a *Accounts) FirstLink(ctx context.Context) (out AccountLink, err error) {
	err = a.store.Update(ctx, func(tx domain.Tx) error {
		taken, err := anyAdmin(tx)
		if err != nil {
			return err
		}
		if taken {
			return domain.Conflict.Because("this balai has its first account already; its IT admin makes the others. If no IT admin can sign in: serasi new-admin LOGIN")
		}
		out, err = a.addLink(tx, link{Until: a.clock().UTC().Add(firstLinkFor)}, "admin")
		return err
	})
	return out, err
}

// LinkFor returns a link by which the owner of an account chooses a new password and sets up a new
// second factor. It is good for a day; an older one of the same account is void. Only admin IT may,
// for another's account only, and with a second person if that account is in use. If a second
// person confirmed the account or the link, its owner needs their code as well; whoever has that
// code gets no link. The error is NotFound or Forbidden.
func (a *Accounts) LinkFor(ctx context.Context, by domain.Actor, id domain.UserID) (out AccountLink, err error) {
	err = a.manage(ctx, by, "give account link", func(tx domain.Tx) (domain.UserID, error) {
		if id == by.User {
			return id, domain.Forbidden.Because("another IT admin has to do this")
		}
		row, err := getAccount(tx, id)
		if err != nil {
			return id, err
		}
		if row.Disabled {
			return id, domain.Conflict.Because("this account is disabled")
		}
		repeated, err := a.takeRepetition(tx, by, func(s TwoPersonRequest) bool { return s.ID == row.Seconded })
		if err == nil && !repeated {
			err = a.allowLink(tx, by, &row)
		}
		if err != nil {
			return id, err
		}
		s, who, err := twoPersonRequestOf(tx, row)
		switch {
		case err != nil:
			return id, err
		case s.Code != "" && s.Second == by.User:
			return id, domain.Forbidden.Because("you have the code of this account, so another IT admin gives the link")
		case repeated && a.linkWorks(tx, s): // its owner may have it already
			out = s.Link
			out.Second = who
			return id, nil
		}
		out, err = a.addLink(tx, link{User: id, Era: row.Era, Until: a.clock().UTC().Add(userLinkFor)}, row.Login)
		out.Second = who
		return id, err
	})
	return out, err
}

// allowLink notes in an account who stands behind a new link: two people if it is in use, else by alone.
func (a *Accounts) allowLink(tx domain.Tx, by domain.Actor, row *account) error {
	if row.Password != "" || row.HadPassword || row.SecondFactor {
		s, err := a.useConfirmation(tx, by, askAbout(SecondLink, *row))
		if err != nil {
			return err
		}
		row.Seconded = s.ID
	} else if err := markUnconfirmed(tx, by, row); err != nil {
		return err
	}
	return putAccount(tx, *row)
}

func (a *Accounts) addLink(tx domain.Tx, l link, login string) (AccountLink, error) {
	return a.putLink(tx, l, login, newCode())
}

func (a *Accounts) putLink(tx domain.Tx, l link, login, code string) (AccountLink, error) {
	all, err := readLinks(tx, a.clock())
	if err != nil {
		return AccountLink{}, err
	}
	if l.User != "" {
		all = slices.DeleteFunc(all, func(old link) bool { return old.User == l.User })
	}
	l.Hash, l.Factor = hashOf(foldCode(code)), a.newFactor(login)
	return AccountLink{Code: code, Expires: l.Until}, writeLinks(tx, append(all, l))
}

// newFactor draws a secret for an authenticator app. Its address leaves out what apps
// take for granted, so that the QR code fits on a terminal.
func (a *Accounts) newFactor(login string) SecondFactor {
	secret := base32.StdEncoding.EncodeToString(random(20))
	label := url.PathEscape(a.issuer) + ":" + url.PathEscape(login)
	return SecondFactor{
		Address: "otpauth://totp/" + label + "?secret=" + secret + "&issuer=" + url.PathEscape(a.issuer),
		Secret:  secret,
	}
}

// findLink returns the link with a code and the account it is for, with what was kept
// of it. The error is Forbidden if there is none that holds.
func (a *Accounts) findLink(tx domain.Tx, code string) (l link, row account, err error) {
	all, err := readLinks(tx, a.clock())
	if err != nil {
		return l, row, err
	}
	hash := hashOf(foldCode(code))
	i := slices.IndexFunc(all, func(one link) bool { return subtle.ConstantTimeCompare([]byte(one.Hash), []byte(hash)) == 1 })
	if i < 0 {
		return l, row, a.whyNoLink(tx, hash)
	}
	if err := NotSuspended(tx); err != nil {
		return l, row, err
	}
	if l = all[i]; l.User == "" {
		taken, err := anyAdmin(tx)
		if err == nil && taken {
			err = domain.Forbidden.Because(deadLink)
		}
		row.Login, row.Name, row.Roles = l.Login, l.Name, []domain.Role{domain.AdminIT}
		return l, row, err
	}
	if row, err = getAccount(tx, l.User); err == nil && (isClosed(tx, row) || row.Era != l.Era) {
		err = domain.Forbidden.Because(deadLink)
	}
	return l, row, err
}

// lookUpLink is findLink for somebody who is not signed in, whose wrong tries are counted.
func (a *Accounts) lookUpLink(code, source string) (l link, row account, err error) {
	key, from := "link "+sourceKey(source), sourceKey(source)
	if err := a.countTry(counter{key: key, source: from}); err != nil {
		return l, row, err
	}
	err = a.guard.ViewImpersonal(func(tx domain.Tx) error {
		l, row, err = a.findLink(tx, code)
		return err
	})
	if err == nil {
		a.throttle.good(key, from)
	}
	return l, row, err
}

// BehindLink returns what a link is for. To look uses nothing up. The error is
// Forbidden if the link is wrong, over or used, or TooMany.
func (a *Accounts) BehindLink(_ context.Context, code, source string) (LinkedAccount, error) {
	l, row, err := a.lookUpLink(code, source)
	if err != nil {
		return LinkedAccount{}, err
	}
	out := LinkedAccount{
		Founds:  l.User == "",
		Login:   row.Login,
		Name:    row.Name,
		Kept:    l.Password != "",
		Factor:  l.Factor,
		Expires: l.Until,
	}
	err = a.guard.ViewImpersonal(func(tx domain.Tx) (err error) {
		if _, out.Second, err = twoPersonRequestOf(tx, row); err != nil {
			return err
		}
		row.SecondFactor = false // the link replaces it
		out.Demands, err = a.mustEnrol(tx, row)
		return err
	})
	return out, err
}

// ClaimLink sets up the account of a link with the password and the second factor of its owner, and
// uses the link up. by is then the owner, with a fresh proof of identity. The error is Invalid with
// the faulty fields, and the link goes on; or Forbidden, or TooMany.
func (a *Accounts) ClaimLink(ctx context.Context, in LinkClaim) (by domain.Actor, out Admitted, err error) {
	l, row, err := a.lookUpLink(in.Code, in.Source)
	if err == nil {
		err = a.fillIn(ctx, &l, row, in)
	}
	var mistyped error
	if err == nil {
		err = a.store.Update(ctx, func(tx domain.Tx) error {
			by, out, err = a.finishLink(tx, l, in)
			if domain.FieldErrors(err) == nil {
				return err
			}
			mistyped = err
			return replaceLink(tx, a.clock(), l)
		})
	}
	if err == nil {
		err = mistyped
	}
	if err != nil {
		return domain.Actor{}, Admitted{}, a.guard.Deny(ctx, domain.AuditEntry{Via: in.Via, Act: claimAccount}, err)
	}
	return by, out, nil
}

// claimAccount is what the trail calls the use of a link.
const claimAccount = "claim account"

// fillIn puts what was typed into l, if it is valid. The password is hashed outside of any
// transaction.
func (a *Accounts) fillIn(ctx context.Context, l *link, row account, in LinkClaim) (err error) {
	l.Login, l.Name = row.Login, row.Name
	var faults []domain.FieldError
	if l.User == "" { // any other account was checked when it was made
		l.Login, l.Name = staffing.FoldLogin(in.Login), strings.TrimSpace(in.Name)
		faults = newUserFieldErrors(NewUser{Login: l.Login, Name: l.Name, Roles: row.Roles, Unit: row.Unit})
	}
	if in.Password != "" || l.Password == "" {
		faults = append(faults, passwordFieldErrors("password", in.Password, l.Login)...)
	}
	if err := domain.JoinFieldErrors(faults...); err != nil || in.Password == "" {
		return err
	}
	l.Password, err = a.passwords.hash(ctx, in.Password)
	return err
}

// finishLink stores the account of l as its owner wants it, unless the first code is
// wrong or somebody was faster.
func (a *Accounts) finishLink(tx domain.Tx, l link, in LinkClaim) (by domain.Actor, out Admitted, err error) {
	_, row, err := a.findLink(tx, in.Code)
	if err != nil {
		return by, out, err
	}
	if l.User == "" {
		if _, taken, err := byLogin(tx, l.Login); err != nil || taken { // by an admin whom a review shut out
			return by, out, cmp.Or(err, domain.JoinFieldErrors(domain.FieldError{Field: "login", Words: "this login is taken"}))
		}
		row.User = domain.User{
			ID:      domain.UserID(newID()),
			Login:   l.Login,
			Name:    l.Name,
			Roles:   row.Roles,
			Created: a.clock().UTC(),
		}
	}
	s, who, err := twoPersonRequestOf(tx, row)
	if err != nil {
		return by, out, err
	}
	if who != "" && subtle.ConstantTimeCompare([]byte(foldCode(s.Code)), []byte(foldCode(in.Second))) != 1 {
		return by, out, domain.JoinFieldErrors(domain.FieldError{
			Field: "second",
			Words: "is not the code that whoever confirmed this account has for you",
		})
	}
	if out.Recovery, err = a.enrolBy(tx, &row, l.Factor.Secret, in.First); err != nil {
		return by, out, err
	}
	if s.Code, row.Seconded = "", ""; who != "" {
		row.SoleAdmin = "" // the second person met its owner
		s.Link = AccountLink{}
		if err := putTwoPersonRequest(tx, s); err != nil {
			return by, out, err
		}
	}
	row.Password, row.Failed, row.Era, row.Version, row.Browsers, row.Unclaimed = l.Password, 0, row.Era+1, row.Version+1, nil, false
	row.GivenPassword, row.PasswordSet, row.Replacement = false, a.clock().UTC(), nil
	if err := a.askAboutOwner(tx, row); err != nil {
		return by, out, err
	}
	if err := revokeAll(tx, row.ID); err != nil {
		return by, out, err
	}
	if err := dropLink(tx, a.clock(), l); err != nil {
		return by, out, err
	}
	if err := a.noteIfNewBalai(tx); err != nil {
		return by, out, err
	}
	if err := putAccount(tx, row); err != nil {
		return by, out, err
	}
	if err := a.endOutgoingHeads(tx, row.User); err != nil {
		return by, out, err
	}
	if by, err = a.actorAt(tx, row, in.Via); err != nil {
		return by, out, err
	}
	by.StepUp, out.User = true, row.User
	return by, out, a.trail.Record(tx, lineOf(by, claimAccount, domain.Done, ""))
}

// enrolBy gives an account the second factor with that secret, if first is its present code.
// Without a code the account gets no second factor, if its roles allow that. The error is Invalid
// with the field "first".
func (a *Accounts) enrolBy(tx domain.Tx, row *account, secret, first string) (recovery []string, err error) {
	row.Secret, row.Pending, row.Recovery, row.SecondFactor = "", "", nil, false
	if strings.TrimSpace(first) == "" {
		must, err := a.mustEnrol(tx, *row)
		if err == nil && must {
			err = domain.JoinFieldErrors(domain.FieldError{Field: "first", Words: "is needed: your role must have a second factor"})
		}
		return nil, err
	}
	step, ok := codeStep(secret, first, a.clock())
	if !ok {
		return nil, domain.JoinFieldErrors(domain.FieldError{Field: "first", Words: "is not the present code of the app"})
	}
	row.Secret, row.Step, row.SecondFactor = secret, step, true
	return row.newRecovery(), nil
}
