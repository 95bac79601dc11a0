package disclosure

import (
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
)

// A DisclosurePermit lets something leave the balai. It holds for the moment at which it was made: nobody
// stores one, and whoever sends later asks again. The zero value releases nothing.
type DisclosurePermit struct {
	made bool
	c    domain.Case
	to   Recipient
}

// NothingOfAPerson releases what tells nothing of anybody: an id, a recall, a request to repeat.
func NothingOfAPerson() DisclosurePermit { return DisclosurePermit{made: true} }

// WithoutCase releases what lies in no case of this balai, so that nobody's standing is known here:
// a request from home, the list of a trip, the answer to another balai's order or offer.
// A test lists who claims this, or NothingOfAPerson.
func WithoutCase() DisclosurePermit { return DisclosurePermit{made: true} }

// Case is the case that is released, or the zero Case.
func (p DisclosurePermit) Case() domain.Case { return p.c }

// Covers reports whether p was made for a case or, if id is empty, for none.
func (p DisclosurePermit) Covers(id domain.CaseID) bool { return p.made && p.c.ID == id }

// Reaches reports whether p lets something go to a balai.
func (p DisclosurePermit) Reaches(to domain.BalaiCode) bool {
	return p.made && (p.c.ID == "" || p.to.code == to && (p.to.kind == toBalai || p.to.kind == toCustodian || p.to.isTracer()))
}

// A Question is what must be asked again before something that waited leaves for a balai. It may
// be stored. The zero value has nothing to ask.
type Question struct {
	Case  domain.CaseID `json:"case"`
	Basis domain.Basis  `json:"basis,omitempty"`

	Tracing bool `json:"tracing,omitempty"` // the balai is a Tracer
}

// Question returns the question to which p was the answer.
func (p DisclosurePermit) Question() Question {
	if p.to.kind != toBalai && !p.to.isTracer() {
		return Question{}
	}
	return Question{p.c.ID, p.to.basis, p.to.isTracer()}
}

// An Obstacle is why something may not leave.
type Obstacle uint8

// The obstacles. Zero is none. The numbers are stored: only ever add.
const (
	Restricted Obstacle = iota + 1
	Withdrawn           // the consent
	NoConsent
	IsSecret
	Died
	Unchecked // after a repair
)

// IsStop reports whether the person has said "stop" or has died, which also ends what is under way.
func (o Obstacle) IsStop() bool { return o == Restricted || o == Withdrawn || o == Died }

// LacksConsent reports whether a new consent would remove o.
func (o Obstacle) LacksConsent() bool { return o == Withdrawn || o == NoConsent }

type refusal struct {
	error
	obstacle Obstacle
}

func (r refusal) Unwrap() error { return r.error }

// ObstacleIn returns why AuthorizeDisclosure refused, or zero for any other error.
func ObstacleIn(err error) Obstacle {
	r, _ := errors.AsType[refusal](err)
	return r.obstacle
}

// AuthorizeDisclosure says whether something of a case may go to a recipient now. The caller has asked the authorizer.
//
// The error is NotFound, Invalid with the field "basis" if a consent is missing, Forbidden, or
// Conflict after a death. The last three have an Obstacle.
func AuthorizeDisclosure(tx domain.Tx, id domain.CaseID, to Recipient, now time.Time) (DisclosurePermit, error) {
	s, err := Of(tx, id)
	if err != nil {
		return DisclosurePermit{}, err
	}
	if err := checkRepaired(tx, id, to); err != nil {
		return DisclosurePermit{}, err
	}
	switch to.kind {
	case 0:
		err = errors.New("standing: there is no recipient")
	case toCustodian, toPerson:
	case toOutsider:
		var hidden bool
		if hidden, err = s.hidden(tx, to.doubles); hidden && err == nil {
			err = errSecret
		} else if err == nil {
			err = s.refusalFor(to, now)
		}
	default:
		err = s.refusalFor(to, now)
	}
	if err != nil {
		return DisclosurePermit{}, err
	}
	return DisclosurePermit{true, s.Case, to}, nil
}

// checkRepaired lets a handoff that is under way go on, with its letters. Package handoff refuses a new one.
func checkRepaired(tx domain.Tx, id domain.CaseID, to Recipient) error {
	if slices.Contains([]kind{toCustodian, toBalai, toAddressee}, to.kind) {
		return nil
	}
	unchecked, err := restorestate.UncheckedOf(tx, id)
	if unchecked.IsSet() {
		return refusal{restorestate.ErrUnchecked, Unchecked}
	}
	return err
}

var errSecret error = refusal{domain.Forbidden.Because("cases of confidentiality groups go to no register"), IsSecret}

func (s Standing) refusalFor(to Recipient, now time.Time) error {
	spared := !s.restrictedByUs && s.Case.State != domain.HandedOver && to.isForCare() // no word from afar stops care
	switch {
	case s.restrictedHere && !spared:
		return refusal{domain.Forbidden.Because("the use of this case is restricted, as the person asked; lift that first"), Restricted}
	case s.Restricted && !spared:
		return refusal{domain.Forbidden.Because("the person asked to restrict the use of their data; ask the head"), Restricted}
	case s.Case.Died != "" && to.isAskedForHelp():
		return refusal{domain.Conflict.Because("this person has died; if that is a mistake, take it back first"), Died}
	case (to.kind == toRegister || to.kind == toDriver) && s.Secret:
		return errSecret
	case to.basis != domain.ByConsent && to.kind != toOffice:
		return nil
	}
	obstacle := s.consentTo(to, now)
	if obstacle == 0 || obstacle == NoConsent && to.basis != domain.ByConsent && !s.Secret {
		return nil
	}
	if err := s.ageRefusal(to, now); err != nil && obstacle == NoConsent {
		return refusal{err, obstacle}
	}
	words := "there is no consent to share this case with this partner; record one, or name another basis and why"
	if to.kind == toBalai {
		words = "there is no consent to share this case with " + string(to.code) + "; record one, or name another basis and why"
	}
	return refusal{domain.JoinFieldErrors(domain.FieldError{Field: "basis", Words: words}), obstacle}
}

// Agreed reports whether a consent to share with a recipient holds. It releases nothing.
func (s Standing) Agreed(to Recipient, now time.Time) bool { return s.consentTo(to, now) == 0 }

// consentTo returns zero if a consent of this case holds, and the person has not said otherwise since, in any
// case. One that has only run out, or waits for a clock that was set back, is no stop.
func (s Standing) consentTo(to Recipient, now time.Time) Obstacle {
	about := func(c domain.Consent) bool {
		return c.Scope == domain.ForSharing && to.IsNamedIn(c) || c.RefusesAll()
	}
	ended := slices.DeleteFunc(slices.Concat(s.consents, s.elsewhere), func(c domain.Consent) bool {
		isVoidRefusal := c.Refused && c.InError // a consent in error still stops what rested on it
		return !about(c) || c.Withdrawn.IsZero() || isVoidRefusal
	})
	// A consent may name the recipient by its code and a withdrawal by its name, which Consents cannot see.
	standing := slices.DeleteFunc(s.Consents(), func(c domain.Consent) bool {
		overruled := slices.ContainsFunc(ended, func(refusal domain.Consent) bool { return refusal.Overrules(c) })
		return !about(c) || !c.Withdrawn.IsZero() || overruled
	})
	switch {
	case slices.ContainsFunc(standing, func(c domain.Consent) bool { return c.Valid(now) }):
		return 0
	case len(ended) == 0, slices.ContainsFunc(standing, func(c domain.Consent) bool { return !c.NeedsGuardian }):
		return NoConsent
	}
	return Withdrawn
}
