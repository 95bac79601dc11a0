package partnerintake

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// A Message is anything that a program sends about a referral, be it the first or a later one.
type Message struct {
	Subject Subject                       // whom it is about; empty: the person of the referral that it names
	Urgency domain.Urgency                // empty: it does not say
	Groups  []domain.ConfidentialityGroup // how confidential it is
	Past    []string                      // names, NIK, phones and addresses that the person no longer has

	// What it asks.
	First     *Delivery // its content as a new referral; nil: it cannot be one
	NotFirst  error     // why it must not become one, although it has a number
	Later     Addition  // its content as part of a referral that is there
	Cancel    bool
	OnlyIfNew bool // a conditional create: it changes no referral, except to raise urgency or confidentiality or to report on safety

	// Which referral it belongs to. The first of these that finds one counts.
	To         ID                // this one or none
	BasedOn    []ID              // one of these, unless it is about another person
	System     string            // of the number of First
	SameNumber func(Labels) bool // finds the number among the further ones of a referral; may be nil
	SameVisit  func(Labels) bool // finds the referrals that the same visit at the sender led to; may be nil
}

// An Effect is what a message did.
type Effect int

// The effects.
const (
	Unchanged Effect = iota // it had come before, or was refused
	Created
	Updated
)

// followUpDays is how long a referral of which the partner hears nothing takes later messages. No file expires
// sooner, so the limit does not tell what the balai answered.
const followUpDays = 90

func (c *core) followUpEnded(k Card) bool { return c.now().After(k.Sent.AddDate(0, 0, followUpDays)) }

var (
	errAnotherPerson = domain.Conflict.Because(
		"the subject differs from the person of that referral; send another person's referral under a new number")
	errUnproven = domain.Conflict.Because(
		"the subject cannot be matched with the person of that referral; identify the person as in its first message")
	errAnswered = domain.Conflict.Because(
		"the balai has answered this referral, so it cannot be cancelled; add a note, or call the balai")
)

// Receive makes a message a new referral, joins it to the referral of the same person, or refuses it. A later message
// can raise urgency and confidentiality, and never lowers them. The same message again changes nothing.
//
// The error is Invalid, NotFound, Conflict, TooMany, or Unavailable just after a start.
func (s *PartnerService) Receive(ctx context.Context, a Agent, m Message) (out InboundReferral, _ Effect, err error) {
	if m.First != nil {
		first := *m.First
		first.Number, first.Urgency, first.Confidentiality = strings.TrimSpace(first.Number), m.Urgency, m.Groups
		m.First = &first
	}
	if err := cmp.Or(s.Admit(ctx, a, MaySign), m.check(s.cfg.Today())); err != nil {
		return out, Unchanged, err
	}
	// Documents are stored between the search for the referral and its transaction. Two messages about
	// one person must not both find none.
	turn, _ := s.receiving.LoadOrStore(a.Partner.Code, new(sync.Mutex))
	turn.(*sync.Mutex).Lock()
	defer turn.(*sync.Mutex).Unlock()

	id, err := s.locate(ctx, a, m)
	effect := Updated
	switch {
	case err != nil:
	case id != "":
		out, err = s.update(ctx, a, id, m)
	case m.First == nil || m.NotFirst != nil || m.Cancel:
		err = cmp.Or(m.NotFirst, errNoReferral)
	default:
		effect = Created
		out, err = s.create(ctx, a, m)
	}
	if errors.Is(err, errRepeated) {
		effect = Unchanged
		out, err = s.Get(ctx, a, id)
	}
	if err != nil {
		return InboundReferral{}, Unchanged, err
	}
	return out, effect, nil
}

func (m Message) check(today domain.Day) error {
	if m.First != nil {
		return m.First.Check(today)
	}
	f := checkDocuments(m.Later.Documents, nil)
	f.Text("number", m.Later.Number, MaxNumber)
	f.Text("by", m.Later.By, domain.MaxValue)
	f = append(f, m.Later.Safety.Check()...)
	saysMore := len(m.Later.Documents)+len(m.Groups)+m.Later.Safety.Longest() > 0 || m.Urgency != "" || m.Cancel
	f.Prose("text", m.Later.Text, MaxText, !saysMore)
	return domain.JoinFieldErrors(append(f, checkUrgencyAndConfidentiality(cmp.Or(m.Urgency, domain.NotUrgent), m.Groups)...)...)
}

// newID keeps equal numbers of different systems apart.
func (m Message) newID(a Agent) ID {
	if m.System == "" {
		return a.IDOf(m.First.Number)
	}
	return ID(digestOf("referral", a.actor.User, m.System, m.First.Number))
}

func (m Message) print() string { return digestOf(m.Subject, m.Urgency, m.Groups, m.Later)[:8] }

// messageKeys are the ways in which a message can name a stored referral.
type messageKeys struct {
	m             Message
	id            ID // that the message would give a new referral
	withoutSystem ID // that id as an earlier release made it
}

func (keys messageKeys) fit(k *Card) bool {
	return keys.basedOn(k) || keys.numbered(k) || keys.sameVisit(k)
}

func (keys messageKeys) basedOn(k *Card) bool {
	return !keys.m.Cancel && slices.Contains(keys.m.BasedOn, k.ID)
}

func (keys messageKeys) numbered(k *Card) bool {
	if k.ID == keys.id {
		return true
	}
	if k.ID == keys.withoutSystem && k.Print == keys.m.First.print() {
		return true
	}
	return keys.m.SameNumber != nil && keys.m.SameNumber(k.Labels)
}

func (keys messageKeys) sameVisit(k *Card) bool {
	return !keys.m.Cancel && keys.m.SameVisit != nil && keys.m.SameVisit(k.Labels)
}

// locate returns the referral that a message belongs to, or "" if there is none.
func (s *PartnerService) locate(ctx context.Context, a Agent, m Message) (ID, error) {
	if m.To != "" || m.First == nil {
		return m.To, nil
	}
	id := m.newID(a)
	keys := messageKeys{m: m, id: id, withoutSystem: a.IDOf(m.First.Number)}
	cards, err := stored.In(s.cfg.ViewImpersonal, func(tx domain.Tx) ([]*Card, error) {
		return s.cardsWhere(tx, func(k *Card) bool { return a.sees(*k) && keys.fit(k) })
	})
	if err != nil || len(cards) == 0 {
		return "", err
	}
	var byPlan, byNumber, byVisit ID
	var refusal error
	err = s.read(ctx, a, MayDraft, ofReferral, func(tx *domain.GuardedTx) error {
		for _, k := range cards {
			switch isOld := s.cardIsOld(*k); {
			case isOld && k.ID == id:
				return errNumberUsed
			case isOld:
				continue
			}
			rec, err := s.load(tx, k.ID)
			if err != nil {
				return err
			}
			switch person := s.match(rec, m.Subject); {
			case person == anotherPerson && k.ID == id && k.Print != m.First.print():
				refusal = errAnotherPerson
			case keys.numbered(k) && (person != anotherPerson || k.ID == id):
				byNumber = k.ID
			case keys.numbered(k) && k.Number == m.First.Number:
				refusal = errAnotherPerson
			case keys.basedOn(k) && person != anotherPerson:
				byPlan = k.ID
			case keys.sameVisit(k) && person == samePerson && s.isOpen(rec):
				byVisit = k.ID
			}
		}
		return s.KnowsNews()
	})
	if named := cmp.Or(byPlan, byNumber); named != "" {
		return named, err
	}
	return byVisit, cmp.Or(err, refusal)
}

// isOpen reports whether, as far as the partner may know, the balai still deals with a referral.
func (s *PartnerService) isOpen(rec *record) bool {
	known := rec.shownToPartner()
	return known.TakesMessages() || known.State == Received && !s.followUpEnded(rec.Card)
}

// decide reports whether the content of a message is to be filed with a referral. If not, and without an error, the
// message only cancels. It goes by what the partner may know, so that no answer tells more.
func (s *PartnerService) decide(rec *record, m Message) (files bool, _ error) {
	known := rec.shownToPartner()
	person := samePerson
	if len(m.Subject) > 0 || m.First != nil && !slices.Contains(m.BasedOn, rec.ID) {
		person = s.match(rec, m.Subject)
	}
	reports := !known.Safety.NewIn(m.Later.Safety).IsEmpty()
	raises := reports || m.escalationOf(known.ReferralText).any()
	hasNews := raises || !m.Later.isEmpty()
	// A bare note invites a reply, which a partner that hears nothing would never get.
	takes := known.TakesMessages() || s.isOpen(rec) && (raises || len(m.Subject) > 0)
	former := digestOf(m.Later) // an earlier release kept it with the message
	repeats := slices.Contains(rec.Later, m.print()) ||
		!raises && slices.ContainsFunc(known.Messages, func(old PartnerMessage) bool { return old.Print == former })

	switch {
	case !m.Cancel && m.First != nil && rec.Print == m.First.print():
		return false, errRepeated
	case person == anotherPerson:
		return false, errAnotherPerson
	case m.Cancel && known.State == Withdrawn:
		return false, errRepeated
	case m.Cancel && known.State != Sent && known.State != Received:
		return false, errAnswered
	case m.Cancel:
		return hasNews && takes && person == samePerson && !repeats && max(len(rec.Later), len(rec.file.Messages)) < maxEntries, nil
	case m.First != nil && m.Later.isEmpty():
		return false, errNumberUsed
	case repeats, !hasNews:
		return false, errRepeated
	case person == unproven && s.isOpen(rec):
		return false, errUnproven
	case m.OnlyIfNew && !raises:
		return false, errRepeated
	case !takes, len(rec.Later) >= maxEntries:
		return false, errNoMessages
	}
	return true, nil
}
