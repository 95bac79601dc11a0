package access

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/domain/staffing"
)

// Replacing a password is a revocation, so that a restore does not bring the old one back. Its record has the hash of
// the new password, with which the owner can return while no IT admin and no other balai is at hand.
// The thief of an old disk can forge such a record. The new password therefore opens the account only together with
// the one that this node has, or with a colleague who vouches for the owner.

// The topics of the revocations. The words are stored.
const (
	passwordTopic        = "password"
	partnerPasswordTopic = "partner password"
)

// A laterPassword is what the revocation of a password says, as JSON.
type laterPassword struct {
	ID string `json:"id"` // see passwordID

	// A partner's record has none of these, because staff give a partner a new link.
	Hash   string `json:"hash,omitempty"`   // as hashed.String
	Factor string `json:"factor,omitempty"` // see account.factorID
	Given  bool   `json:"given,omitempty"`  // an IT admin typed it
}

// passwordID tells passwords apart by their salt, which stays when a hash is renewed at another cost.
func passwordID(hash string) string {
	h, err := parseHash(hash)
	if err != nil {
		return ""
	}
	return hashOf(string(h.salt))[:16]
}

// factorID tells second factors apart.
func (row account) factorID() string { return hashOf("factor " + row.Secret)[:16] }

func parseLaterPassword(says string) (later laterPassword, err error) {
	if err := json.Unmarshal([]byte(says), &later); err != nil {
		return later, fmt.Errorf("read the revocation of a password: %w", err)
	}
	if later.ID == "" || later.Hash != "" && passwordID(later.Hash) != later.ID {
		return later, errors.New("the revocation of a password names no password")
	}
	return later, nil
}

// PasswordRules returns the rules for the passwords of staff and of partners.
func (a *Accounts) PasswordRules() revocation.Rules {
	return revocation.Rules{
		{Table: table.Users, Topic: passwordTopic, Read: readPassword, Apply: a.revokePassword},
		{Table: table.PartnerUsers, Topic: partnerPasswordTopic, Read: readPassword, Apply: a.revokePassword},
	}
}

// readPassword says nothing of the password with which an account was made, because that has replaced none.
func readPassword(tx domain.Tx, e revocation.Effect) (says string, known bool, err error) {
	row, err := stored.As[account](e.Table).Row(tx, e.Owner, e.ID)
	if err != nil {
		return "", false, err
	}
	later := laterPassword{ID: passwordID(row.Password)}
	switch {
	case row.Replacement != nil:
		later = *row.Replacement
	case later.ID == "" || row.PasswordSet.IsZero():
		return "", false, nil
	case e.Table == table.Users:
		later.Hash, later.Factor, later.Given = row.Password, row.factorID(), row.GivenPassword
	}
	text, err := json.Marshal(later)
	return string(text), true, err
}

// revokePassword ends the password of an account with its sessions and tokens, unless it is the one that e names.
func (a *Accounts) revokePassword(ctx context.Context, e revocation.Effect) error {
	later, err := parseLaterPassword(e.Says)
	if err != nil {
		return err
	}
	return a.store.Update(ctx, func(tx domain.Tx) error {
		accounts, what := tx, "password:"
		change := func(row *account) { row.Replacement = &later }
		if e.Table == table.PartnerUsers {
			accounts, what = partnerTx{tx}, "partner-password:"
			change = func(row *account) { row.Password, row.Unclaimed, row.HadPassword = "", true, true }
		}
		row, err := getAccount(accounts, domain.UserID(e.ID))
		switch {
		case errors.Is(err, domain.NotFound): // it was made after this store was copied
			return nil
		case err != nil:
			return err
		case passwordID(row.Password) == later.ID, row.Replacement != nil && *row.Replacement == later:
			return nil
		}
		list := entranceList{facts: a.facts}
		if err := list.shutOut(row.ID, change)(accounts); err != nil {
			return err
		}
		return a.trail.Record(tx, lineOf(domain.Actor{Via: "node"}, "end access", domain.Done, what+row.Login))
	})
}

// withLaterPassword returns the account of a login, and the password that has replaced its own, if this node has
// heard of one. The account is zero for an unknown login.
func (a *Accounts) withLaterPassword(login string) (row account, later *laterPassword, err error) {
	err = a.guard.ViewImpersonal(func(tx domain.Tx) error {
		if row, _, err = byLogin(tx, login); err != nil {
			return err
		}
		later = row.Replacement
		if _, ofPartner := tx.(partnerTx); ofPartner {
			return nil
		}
		says, err := revocation.PendingOf(tx, revocation.Subject(passwordTopic, string(row.ID)))
		if heard, malformed := parseLaterPassword(says); malformed == nil && heard.ID != passwordID(row.Password) {
			later = &heard
		}
		return err
	})
	return row, later, err
}

// newestHash is the hash with which a typed password is compared. The replaced password thus counts as a wrong one.
func (row account) newestHash(later *laterPassword) string {
	if later != nil {
		return later.Hash
	}
	return row.Password
}

// PasswordPage is where the owner of an account gets a lost password back.
const PasswordPage = "/pemulihan/sandi"

// ErrPasswordLost is the answer to somebody who types the password that this node lost in a restore or a revert.
var ErrPasswordLost = domain.Unknown.Because(
	"the server went back to a time before you chose this password; confirm it on the page /pemulihan/sandi, and then sign in")

// A PasswordRecovery is what somebody types whose newest password the node has lost.
type PasswordRecovery struct {
	Login    string `json:"login" maxLength:"100"`
	Password string `json:"password" maxLength:"1000" doc:"The newest one"`
	Previous string `json:"previous,omitempty" maxLength:"1000" doc:"The one from the time to which the node went back"`

	Colleague         string `json:"colleague,omitempty" maxLength:"100" doc:"In place of previous: login of a colleague who vouches for you"`
	ColleaguePassword string `json:"colleaguePassword,omitempty" maxLength:"1000"`
	ColleagueCode     string `json:"colleagueCode,omitempty" maxLength:"100" doc:"One-time code, if the colleague has a second factor"`

	Source string `json:"-"` // address the try comes from; never stored
	Via    string `json:"-"`
}

// What the audit trail calls the two parts of a recovery.
const (
	recoverPassword = "recover password"
	vouchForOwner   = "vouch for a colleague"
)

// RecoverPassword makes the password work again that a restore or a revert has lost. If a colleague vouches, it also
// drops a second factor that was replaced since. The error is Unknown, in the same words whatever was wrong, or TooMany.
func (a *Accounts) RecoverPassword(ctx context.Context, in PasswordRecovery) error {
	login := staffing.FoldLogin(in.Login)
	row, later, err := a.withLaterPassword(login)
	if err != nil {
		return err
	}
	at := row.counter(login, Credentials{Source: in.Source})
	if err := a.countTry(at); err != nil {
		return err
	}
	colleague, err := a.proveOwner(ctx, in, row, later)
	if errors.Is(err, domain.Unknown) && later != nil { // strangers cannot fill the trail through other accounts
		if err := a.guard.RecordDenial(ctx, lineOf(row.actor(in.Via), recoverPassword, domain.Denied, "")); err != nil {
			return err
		}
	}
	if err != nil {
		return err
	}
	a.throttle.good(at.key, at.source)
	return a.store.Update(ctx, func(tx domain.Tx) error {
		now, err := getAccount(tx, row.ID)
		if err != nil {
			return err
		}
		if isClosed(tx, now) || now.Password != row.Password {
			return errNotOwner
		}
		now.takeLaterPassword(*later, colleague != "")
		now.PasswordSet = a.clock().UTC()
		if err := putAccount(tx, now); err != nil {
			return err
		}
		if err := revokeAll(tx, now.ID); err != nil {
			return err
		}
		return a.trail.Record(tx, lineOf(now.actor(in.Via), recoverPassword, domain.Done, string(colleague)))
	})
}

var errNotOwner = domain.Unknown.Because(wrong)

// proveOwner returns the colleague who has vouched for the owner of an account, if it took one.
func (a *Accounts) proveOwner(ctx context.Context, in PasswordRecovery, row account, later *laterPassword) (domain.UserID, error) {
	hasNewest, err := a.passwords.matches(ctx, in.Password, row.newestHash(later))
	if err != nil {
		return "", err
	}
	if !hasNewest || later == nil {
		return "", errNotOwner
	}
	if staffing.FoldLogin(in.Colleague) == row.Login {
		return "", errNotOwner
	}
	if in.Colleague != "" {
		// The source has just been counted. Past its free tries, a second count would have to wait for the first, at every try.
		proof := Credentials{Login: in.Colleague, Password: in.ColleaguePassword, Code: in.ColleagueCode, Via: in.Via}
		colleague, _, err := a.prove(ctx, proof, vouchForOwner)
		return colleague.User, err
	}
	hasPrevious, err := a.passwords.matches(ctx, in.Previous, row.Password)
	if err == nil && !hasPrevious {
		return "", errNotOwner
	}
	return "", err
}

func (row *account) takeLaterPassword(later laterPassword, isVouchedFor bool) {
	row.Password, row.GivenPassword, row.Replacement = later.Hash, later.Given, nil
	row.Failed, row.Browsers, row.Unclaimed = 0, nil, false
	row.Era++
	row.Version++
	if isVouchedFor && later.Factor != row.factorID() { // the owner's app has a secret that this node lacks
		row.Secret, row.Pending, row.Recovery, row.SecondFactor = "", "", nil, false
	}
}
