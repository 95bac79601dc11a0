// Package disclosure decides which of a person's data may be disclosed outside the balai, given their
// confidentiality, restrictions and consent.
//
// [Of] reads secrecy, restriction and consents over all cases of a person. [AuthorizeDisclosure] is the one
// question "may this leave, to them, now?". Only it makes a [DisclosurePermit] of a case, and whatever packs
// a file or queues a message takes one.
//
// The person's own "stop", a restriction or a withdrawn consent, counts in whichever case it was
// said. The secrecy of another case never causes a refusal that staff could see, because that would
// tell them of it. It only silences what outsiders read by themselves.
//
// Who may act is the authorizer's question. Taking back asks only the authorizer, so no standing can refuse it.
package disclosure

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
)

// Secret is the one definition of the word: c needs a grant, or its categories or assessments call
// for one, whatever the head has decided about that. Nothing that could tell why may reach
// somebody outside the staff. What cannot be read counts as secret.
func Secret(tx domain.Tx, c domain.Case) bool {
	if LooksSecret(c) || c.ID == "" { // without an id it stands in for one that is not here
		return LooksSecret(c)
	}
	assessed, err1 := forms.AssessedGroups(domain.UnguardedTx(tx), c.ID)
	pending, err2 := revocation.PendingFor(tx, c.ID)
	return cmp.Or(err1, err2) != nil || len(assessed) > 0 || pending.Hides()
}

// LooksSecret is Secret for a page, as far as c was given to its reader. It decides nothing that leaves.
func LooksSecret(c domain.Case) bool {
	return len(c.Groups())+len(c.Cleared)+len(c.Assessed)+len(domain.ConfidentialityOf(c.PPKS)) > 0
}

// A Standing is how a person stands, seen from one of their cases.
type Standing struct {
	Case       domain.Case
	Secret     bool // this case is
	Restricted bool // any case of the person is

	restrictedHere  bool
	restrictedByUs  bool // and not only on the word of another balai
	secretElsewhere bool
	consents        []domain.Consent // of this case
	elsewhere       []domain.Consent // of the others
	others          []domain.Case
}

// RestrictedByUs reports whether somebody at this balai has restricted a case of the person.
func (s Standing) RestrictedByUs() bool { return s.restrictedByUs }

// Source is the part of a restriction that says where the person asked for it.
type Source struct {
	From domain.BalaiCode `json:"from,omitempty" doc:"The person asked at this other balai. Until somebody here restricts the case too, what is for their care still leaves"`
}

var LimitSourcesTable = stored.ReadOnly[Source]{Name: table.Limits}

// Of returns how the person of a case stands. The error is NotFound if there is no such case.
func Of(tx domain.Tx, id domain.CaseID) (Standing, error) {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return Standing{}, err
	}
	tx = domain.UnguardedTx(tx)
	all, err := domain.CasesIncludingConfidential(tx, c)
	if err != nil {
		return Standing{}, err
	}
	var s Standing
	for _, episode := range all {
		one, err := ofOneCase(tx, episode)
		if err != nil {
			return Standing{}, err
		}
		s.Restricted, s.restrictedByUs = s.Restricted || one.Restricted, s.restrictedByUs || one.restrictedByUs
		if episode.ID == id {
			s.Case, s.Secret, s.restrictedHere, s.consents = one.Case, one.Secret, one.Restricted, one.consents
		} else {
			s.secretElsewhere, s.elsewhere = s.secretElsewhere || one.Secret, slices.Concat(s.elsewhere, one.consents)
			s.others = append(s.others, episode)
		}
	}
	return s, nil
}

// hidden reports whether any case of the person, or of one of their likely doubles, is secret or
// restricted. Otherwise somebody in hiding could be traced through a second, harmless case.
func (s Standing) hidden(tx domain.Tx, doubles []domain.CaseID) (bool, error) {
	for _, id := range doubles {
		double, err := Of(domain.UnguardedTx(tx), id)
		if errors.Is(err, domain.NotFound) {
			continue
		}
		if err != nil || double.Secret || double.secretElsewhere || double.Restricted {
			return true, err
		}
	}
	return s.Secret || s.secretElsewhere || s.Restricted, nil
}
