package access

import (
	"strings"
	"time"

	"serasi/node/domain"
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

// A Second is an act that waits for its second person, or was confirmed by one. The confirmation carries it out.
// Only what an earlier release has asked has no Change; whoever asked then does the same again, once.
type Second struct {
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

	Change     SecondChange `json:"change,omitzero" doc:"What the confirmation carries out"`
	Repeatable bool         `json:"repeatable,omitempty" doc:"It was carried out, and the same call by who asked succeeds once more without effect"`
}

// A SecondChange has what it takes, beside Act and Roles, to carry out a Second.
type SecondChange struct {
	Account   domain.UserID `json:"account,omitempty" doc:"Empty for a new account"`
	Version   uint64        `json:"version,omitempty" doc:"Of the account when this was asked"`
	Login     string        `json:"login,omitempty"`
	Name      string        `json:"name,omitempty"`
	Unit      string        `json:"unit,omitempty"`
	Recipient string        `json:"recipient,omitempty" doc:"The public half of a recovery key"`
}

// sameAs reports whether s is the request that ask would make.
func (s Second) sameAs(ask Second) bool {
	return s.Act == ask.Act && s.About == ask.About && s.AskedBy == ask.AskedBy && (s.Change == ask.Change || s.Change == SecondChange{})
}

// replacedBy reports whether ask corrects s, which nobody should confirm by mistake afterwards.
func (s Second) replacedBy(ask Second) bool {
	sameSubject := s.Change.Login == ask.Change.Login || s.Act == SecondAdmin // recovery keys have no login
	return s.Act == ask.Act && s.AskedBy == ask.AskedBy && sameSubject && ask.Change != SecondChange{}
}

// Opens reports whether s ends in a link that opens an account. Whoever asks for or confirms a role
// of their own has just proved who they are, and keeps the password they have.
func (s Second) Opens() bool {
	if s.Act == SecondRoles {
		confirmedByOwner := s.Second != "" && s.Second == s.Change.Account
		return !strings.HasPrefix(s.About, string(s.AskedBy)) && !confirmedByOwner
	}
	return s.Act == SecondAccount || s.Act == SecondLink || s.Act == SecondAdmin
}

// How long a second person has time, and how long what they confirmed may be done. If
// nobody is there who could confirm, it may be done after SecondAlone: by then all who
// work here have seen it.
const (
	SecondFor   = 7 * 24 * time.Hour
	SecondAlone = 3 * 24 * time.Hour
)

// Open reports whether s waits for a second person at a time.
func (s Second) Open(at time.Time) bool {
	return s.Confirmed.IsZero() && s.Refused.IsZero() && (s.Act == SecondKeyInUse || at.Before(s.Asked.Add(SecondFor)))
}

// Holds reports whether s was confirmed and may still be done.
func (s Second) Holds(at time.Time) bool {
	return !s.Confirmed.IsZero() && s.Used.IsZero() && at.Before(s.Confirmed.Add(SecondFor))
}
