package disclosure

import (
	"strings"

	"serasi/node/domain"
)

// A Recipient is who is to get something of a case, and on what basis. The zero value gets nothing.
type Recipient struct {
	kind    kind
	code    domain.BalaiCode
	basis   domain.Basis
	named   func(domain.Consent) bool // whether a consent is about them
	doubles []domain.CaseID
}

type kind uint8

const (
	toBalai kind = iota + 1
	toPartner
	toOffice
	toRegister
	toOutsider
	toStaff
	toAddressee
	toCustodian
	toPerson
	toDriver
)

// Balai is another balai. With the basis domain.ByConsent it needs a consent that names it. What
// names nobody, such as a question for a place, has no basis and ends only with a restriction.
func Balai(code domain.BalaiCode, basis domain.Basis) Recipient {
	named := func(c domain.Consent) bool { return c.Recipient == code }
	return Recipient{kind: toBalai, code: code, basis: basis, named: named}
}

// Partner is a partner of the balai self that gets a letter. Each balai numbers its own partners,
// so in a consent from elsewhere only the name counts.
func Partner(self, code domain.BalaiCode, name string, basis domain.Basis) Recipient {
	named := func(c domain.Consent) bool {
		return c.Recipient == code && (c.Balai == "" || c.Balai == self) || name != "" && strings.EqualFold(strings.TrimSpace(c.Partner), name)
	}
	return Recipient{kind: toPartner, code: code, basis: basis, named: named}
}

// Office is a partner that gets names for a programme. That is never urgent, so no other basis
// overrules a withdrawn consent, and a secret case always needs one.
func Office(self, code domain.BalaiCode, name string, basis domain.Basis) Recipient {
	to := Partner(self, code, name, basis)
	to.kind = toOffice
	return to
}

// isAskedForHelp reports whether the recipient is to do something for the person. A note may still
// tell another balai of a death.
func (to Recipient) isAskedForHelp() bool {
	return to.kind == toPartner || to.kind == toOffice || to.kind == toBalai && to.basis != ""
}

// isForCare reports whether the person's care may depend on what the recipient gets.
func (to Recipient) isForCare() bool {
	return to.kind == toBalai || to.kind == toPartner || to.kind == toAddressee || to.kind == toDriver
}

// IsNamedIn reports whether a consent is about this recipient.
func (to Recipient) IsNamedIn(c domain.Consent) bool { return to.named != nil && to.named(c) }

// Outsider reads by themselves, with a code or an account, under a consent that named accepts. They
// get nothing while any case of the person, or of these likely doubles, is secret or restricted.
func Outsider(named func(domain.Consent) bool, doubles []domain.CaseID) Recipient {
	return Recipient{kind: toOutsider, basis: domain.ByConsent, named: named, doubles: doubles}
}

// Register is a register of the ministry. It gets no secret case.
func Register() Recipient { return Recipient{kind: toRegister} }

// Driver takes the person to another balai, with a sheet that may get lost. They have no grant, so
// they get nothing of a secret case.
func Driver() Recipient { return Recipient{kind: toDriver} }

// CarriedOut is whoever gets what staff carry out of the balai: an archive, a list.
func CarriedOut() Recipient { return Recipient{kind: toStaff} }

// Addressee is whoever gets a signed letter.
func Addressee() Recipient { return Recipient{kind: toAddressee} }

// Custodian is the balai that answers for the case by the ledger. Nothing is kept from it, or a
// case could be lost.
func Custodian(code domain.BalaiCode) Recipient { return Recipient{kind: toCustodian, code: code} }

// ThePerson has asked for a copy of their own data. Nothing is kept from them.
func ThePerson() Recipient { return Recipient{kind: toPerson} }
