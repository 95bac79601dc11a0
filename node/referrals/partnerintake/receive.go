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
	Subject Subject          // whom it is about; empty: the person of the referral that it names
	Urgency domain.Urgency   // empty: it does not say
	Groups  []domain.Secrecy // how confidential it is

	// What it asks.
	First     *Delivery // its content as a new referral; nil: it cannot be one
	NotFirst  error     // why it must not become one, although it has a number
	Later     Addition  // its content as part of a referral that is there
	Cancel    bool
	OnlyIfNew bool // a conditional create: it changes no referral, except to raise urgency or confidentiality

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

func (r *room) followUpEnded(k Card) bool { return r.now().After(k.Sent.AddDate(0, 0, followUpDays)) }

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
func (d *Desk) Receive(ctx context.Context, a Agent, m Message) (out InboundReferral, _ Effect, err error) {
	if m.First != nil {
		first := *m.First
		first.Number, first.Urgency, first.Secrecy = strings.TrimSpace(first.Number), m.Urgency, m.Groups
		m.First = &first
	}
	if err := cmp.Or(d.Admit(ctx, a, MaySign), m.check(d.cfg.Today())); err != nil {
		return out, Unchanged, err
	}
	// Documents are stored between the search for the referral and its transaction. Two messages about
	// one person must not both find none.
	turn, _ := d.receiving.LoadOrStore(a.Partner.Code, new(sync.Mutex))
	turn.(*sync.Mutex).Lock()
	defer turn.(*sync.Mutex).Unlock()

	id, err := d.locate(ctx, a, m)
	effect := Updated
	switch {
	case err != nil:
	case id != "":
		out, err = d.update(ctx, a, id, m)
	case m.First == nil || m.NotFirst != nil || m.Cancel:
		err = cmp.Or(m.NotFirst, errNoReferral)
	default:
		effect = Created
		out, err = d.create(ctx, a, m)
	}
	if errors.Is(err, errRepeated) {
		effect = Unchanged
		out, err = d.Get(ctx, a, id)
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
	saysMore := len(m.Later.Documents)+len(m.Groups) > 0 || m.Urgency != "" || m.Cancel
	f.Prose("text", m.Later.Text, MaxText, !saysMore)
	return domain.Faulty(append(f, checkUrgencyAndSecrecy(cmp.Or(m.Urgency, domain.NotUrgent), m.Groups)...)...)
}

// newID keeps equal numbers of different systems apart.
func (m Message) newID(a Agent) ID {
	if m.System == "" {
		return a.IDOf(m.First.Number)
	}
	return ID(digestOf("referral", a.actor.User, m.System, m.First.Number))
}

func (m Message) print() string { return digestOf(m.Subject, m.Urgency, m.Groups, m.Later)[:8] }

// locate returns the referral that a message belongs to, or "" if there is none.
func (d *Desk) locate(ctx context.Context, a Agent, m Message) (ID, error) {
	if m.To != "" || m.First == nil {
		return m.To, nil
	}
	id := m.newID(a)
	withoutSystem := a.IDOf(m.First.Number) // as an earlier release made it
	basedOn := func(k *Card) bool { return !m.Cancel && slices.Contains(m.BasedOn, k.ID) }
	numbered := func(k *Card) bool {
		return k.ID == id || k.ID == withoutSystem && k.Print == m.First.print() || m.SameNumber != nil && m.SameNumber(k.Labels)
	}
	sameVisit := func(k *Card) bool { return !m.Cancel && m.SameVisit != nil && m.SameVisit(k.Labels) }
	cards, err := stored.In(d.cfg.Plain, func(tx domain.Tx) ([]*Card, error) {
		return d.cardsWhere(tx, func(k *Card) bool { return a.sees(*k) && (basedOn(k) || numbered(k) || sameVisit(k)) })
	})
	if err != nil || len(cards) == 0 {
		return "", err
	}
	var byPlan, byNumber, byVisit ID
	var refusal error
	err = d.read(ctx, a, MayDraft, ofReferral, func(tx *domain.Reader) error {
		for _, k := range cards {
			if d.cardIsOld(*k) {
				if k.ID == id {
					return errNumberUsed
				}
				continue
			}
			rec, err := d.load(tx, k.ID)
			if err != nil {
				return err
			}
			switch person := d.match(rec, m.Subject); {
			case person == anotherPerson && k.ID == id && k.Print != m.First.print():
				refusal = errAnotherPerson
			case numbered(k) && (person != anotherPerson || k.ID == id):
				byNumber = k.ID
			case numbered(k) && k.Number == m.First.Number:
				refusal = errAnotherPerson
			case basedOn(k) && person != anotherPerson:
				byPlan = k.ID
			case sameVisit(k) && person == samePerson && d.isOpen(rec):
				byVisit = k.ID
			}
		}
		return d.KnowsNews()
	})
	if named := cmp.Or(byPlan, byNumber); named != "" {
		return named, err
	}
	return byVisit, cmp.Or(err, refusal)
}

// isOpen reports whether, as far as the partner may know, the balai still deals with a referral.
func (d *Desk) isOpen(rec *record) bool {
	known := rec.shownToPartner()
	return known.TakesMessages() || known.State == Received && !d.followUpEnded(rec.Card)
}

// decide reports whether the content of a message is to be filed with a referral. If not, and without an error, the
// message only cancels. It goes by what the partner may know, so that no answer tells more.
func (d *Desk) decide(rec *record, m Message) (files bool, _ error) {
	known := rec.shownToPartner()
	person := samePerson
	if len(m.Subject) > 0 || m.First != nil && !slices.Contains(m.BasedOn, rec.ID) {
		person = d.match(rec, m.Subject)
	}
	raises := m.escalationOf(known.ReferralText).any()
	hasNews := raises || !m.Later.isEmpty()
	// A bare note invites a reply, which a partner that hears nothing would never get.
	takes := known.TakesMessages() || d.isOpen(rec) && (raises || len(m.Subject) > 0)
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
	case person == unproven && d.isOpen(rec):
		return false, errUnproven
	case m.OnlyIfNew && !raises:
		return false, errRepeated
	case !takes, len(rec.Later) >= maxEntries:
		return false, errNoMessages
	}
	return true, nil
}
