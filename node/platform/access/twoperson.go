package access

import (
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// Acts of an admin IT that open the way to cases. One person alone may not do them:
// a second one confirms first. They are stored: add, never rename.
const (
	SecondAccount  = "create account"     // of a role that reads the cases of others, or that confirms
	SecondRoles    = "change account"     // such a role for an account that lacked it, or one that was closed
	SecondUnit     = "change unit"        // of somebody who reads the cases of their unit
	SecondDrop     = "drop second factor" // of somebody else
	SecondLink     = "give account link"  // for an account that is in use
	SecondKey      = "backup key"         // whom backups open to
	SecondKeyInUse = "backup key in use"  // one that an admin IT chose alone before
	SecondOwner    = "account owner"      // of a caseworker whom one admin IT let in, before it has emergency access
	SecondAdmin    = "new admin"          // asked by root on the server, when no admin IT can sign in
)

// TwoPersonRoles are the roles whose accounts it takes two people to make: those that read the cases of
// others, and those that confirm.
var TwoPersonRoles = []domain.Role{domain.Supervisor, domain.Head, domain.AdminIT, domain.DPO}

// A TwoPersonRequest is an act that waits for its second person, or was confirmed by one. The confirmation carries it out.
// Only what an earlier release has asked has no Change; whoever asked then does the same again, once.
type TwoPersonRequest struct {
	ID        string        `json:"id"`
	Act       string        `json:"act" doc:"create account, change account, change unit, drop second factor, give account link, backup key, backup key in use, account owner, or new admin"`
	About     string        `json:"about" doc:"What exactly: an account, a login and its roles, or a key"`
	Name      string        `json:"name,omitempty" doc:"Of the person whose account it is"`
	Roles     []domain.Role `json:"roles,omitempty" doc:"That the account gets"`
	Asked     time.Time     `json:"asked"`
	AskedBy   domain.UserID `json:"askedBy,omitempty"`
	Asker     string        `json:"asker,omitempty" doc:"Name of who asked; empty: the node itself"`
	Confirmed time.Time     `json:"confirmed,omitzero"`
	Second    domain.UserID `json:"second,omitempty" doc:"Who confirmed or refused it"`
	Refused   time.Time     `json:"refused,omitzero"`
	Used      time.Time     `json:"used,omitzero" doc:"When it was done"`
	// Code is the half of an account that the admin IT does not have: see LinkClaim.
	Code string `json:"code,omitempty" doc:"Shown to who confirmed it, until the account is set up: they give it to its owner in person"`
	// Link is the other half.
	Link AccountLink `json:"link,omitzero" doc:"Shown to who asked, until the account is set up. It works for a day after the confirmation"`

	Change     TwoPersonChange `json:"change,omitzero" doc:"What the confirmation carries out"`
	Repeatable bool            `json:"repeatable,omitempty" doc:"It was carried out, and the same call by who asked succeeds once more without effect"`
}

var SecondsTable = stored.Table[TwoPersonRequest]{Name: table.Seconds}

// A TwoPersonChange has what it takes, beside Act and Roles, to carry out a TwoPersonRequest.
type TwoPersonChange struct {
	Account   domain.UserID `json:"account,omitempty" doc:"Empty for a new account"`
	Version   uint64        `json:"version,omitempty" doc:"Of the account when this was asked"`
	Login     string        `json:"login,omitempty"`
	Name      string        `json:"name,omitempty"`
	Unit      string        `json:"unit,omitempty"`
	Recipient string        `json:"recipient,omitempty" doc:"The public half of a recovery key"`
}

// sameAs reports whether r is the request that ask would make.
func (r TwoPersonRequest) sameAs(ask TwoPersonRequest) bool {
	return r.Act == ask.Act && r.About == ask.About && r.AskedBy == ask.AskedBy && (r.Change == ask.Change || r.Change == TwoPersonChange{})
}

// replacedBy reports whether ask corrects r, which nobody should confirm by mistake afterwards.
func (r TwoPersonRequest) replacedBy(ask TwoPersonRequest) bool {
	sameSubject := r.Change.Login == ask.Change.Login || r.Act == SecondAdmin // recovery keys have no login
	return r.Act == ask.Act && r.AskedBy == ask.AskedBy && sameSubject && ask.Change != TwoPersonChange{}
}

// Opens reports whether r ends in a link that opens an account. Whoever asks for or confirms a role
// of their own has just proved who they are, and keeps the password they have.
func (r TwoPersonRequest) Opens() bool {
	if r.Act == SecondRoles {
		confirmedByOwner := r.Second != "" && r.Second == r.Change.Account
		return !strings.HasPrefix(r.About, string(r.AskedBy)) && !confirmedByOwner
	}
	return r.Act == SecondAccount || r.Act == SecondLink || r.Act == SecondAdmin
}

// How long a second person has time, and how long what they confirmed may be done. If
// nobody is there who could confirm, it may be done after SecondAlone: by then all who
// work here have seen it.
const (
	SecondFor   = 7 * 24 * time.Hour
	SecondAlone = 3 * 24 * time.Hour
)

// Open reports whether r waits for a second person at a time.
func (r TwoPersonRequest) Open(at time.Time) bool {
	return r.Confirmed.IsZero() && r.Refused.IsZero() && (r.Act == SecondKeyInUse || at.Before(r.Asked.Add(SecondFor)))
}

// Holds reports whether r was confirmed and may still be done.
func (r TwoPersonRequest) Holds(at time.Time) bool {
	return !r.Confirmed.IsZero() && r.Used.IsZero() && at.Before(r.Confirmed.Add(SecondFor))
}
