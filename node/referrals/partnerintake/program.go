package partnerintake

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/referrals/partner"
)

// Program returns the agent of a partner's program, whose token the caller has checked. It hears what the
// partner's manager hears of all that was sent. The error is Unknown if the balai no longer works with the partner.
func (s *PartnerService) Program(tx domain.Tx, code domain.BalaiCode, token, purpose string) (Agent, error) {
	p, err := partner.Load(tx, code)
	if err != nil || p.Ended {
		return Agent{}, cmp.Or(err, domain.Unknown.Because("this account does not exist or is disabled"))
	}
	name := "Aplikasi " + p.Name
	by := domain.Actor{
		User: domain.UserID(digestOf("program", s.cfg.Balai, code)), Name: name, Roles: Program.stored(), Unit: string(code),
		Token: token, Via: "partner",
	}
	return Agent{Name: name, Role: Program, Partner: p, actor: by, purpose: purpose}, nil
}

// digestOf returns 32 hex digits.
func digestOf(parts ...any) string {
	text, _ := json.Marshal(parts) // of words and bytes
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:16])
}

// IDOf is the id of the referral that a program has handed in, or would hand in, under a number.
func (a Agent) IDOf(number string) ID {
	return ID(digestOf("referral", a.actor.User, strings.TrimSpace(number)))
}

// Read is the line of the audit trail for something that the agent reads outside the PartnerService.
func (a Agent) Read(what string) domain.AuditEntry { return a.line(partnerReads, what) }

// Wrote is Read for a change.
func (a Agent) Wrote(what string) domain.AuditEntry { return a.line(partnerWrites, what) }

func (a Agent) line(act domain.Action, what string) domain.AuditEntry {
	line := a.actor.Did(act, what)
	line.Why = a.purpose
	return line
}

// withPurpose adds the purpose of a program to the line of what f does.
func (a Agent) withPurpose(f func(*domain.GuardedTx) error) func(*domain.GuardedTx) error {
	return func(tx *domain.GuardedTx) error {
		err := f(tx)
		tx.Line.Why = strings.TrimSpace(tx.Line.Why + " " + a.purpose)
		return err
	}
}

// A Delivery is a referral as a program hands it in: checked and signed in the partner's own system.
type Delivery struct {
	ReferralText
	By        string // who refers; empty: the program
	Note      string // what has no field; it becomes the first message
	Documents []NewDocument
	Labels    Labels
}

// Check returns what HandIn would find wrong with the delivery itself.
func (in Delivery) Check(today domain.Day) error {
	f := in.ReferralText.check(today)
	if in.Number == "" {
		f.Addf("number", "is missing")
	}
	f.Text("by", in.By, domain.MaxValue)
	f.Prose("note", in.Note, MaxText, false)
	return domain.JoinFieldErrors(append(f, checkDocuments(in.Documents, nil)...)...)
}

// errRepeated undoes a transaction that has nothing new to write.
var errRepeated = errors.New("done before")

// HandIn sends a referral under the partner's own number. The same delivery again returns that referral as it
// stands now, and fresh is false. The error is Invalid, TooMany, or Conflict if the number has another referral.
func (s *PartnerService) HandIn(ctx context.Context, a Agent, in Delivery) (out InboundReferral, fresh bool, err error) {
	out, effect, err := s.Receive(ctx, a, Message{First: &in, Urgency: in.Urgency, Groups: in.Confidentiality})
	return out, effect == Created, err
}

var errNumberUsed = domain.Conflict.Because("you have sent another referral under this number; add to that one, or take a new number")

// checkNew refuses the number of a referral whose card has expired, and a partner with too many unanswered referrals.
func checkNew(tx domain.Tx, k Card) error {
	gone, err := usedRows.Of(k.ID).Get(tx, new(bool))
	if err != nil || gone {
		return cmp.Or(err, errNumberUsed)
	}
	return checkRoom(tx, k.Partner)
}

// print is kept on the card, so that an erasure changes no answer. It is too short to tell who was meant.
func (in Delivery) print() string { return digestOf(in)[:6] }

// create makes a new referral of a message.
func (s *PartnerService) create(ctx context.Context, a Agent, m Message) (out InboundReferral, err error) {
	in := *m.First
	card := Card{
		ID: m.newID(a), Partner: a.Partner.Code, Writer: a.actor.User, Discreet: in.isDiscreet(), Print: in.print(), Format: cardFormat,
	}
	if err := s.cfg.ViewImpersonal(func(tx domain.Tx) error { return checkNew(tx, card) }); err != nil {
		return out, err
	}
	rec, by := &record{Card: card, sender: a.Partner}, cmp.Or(in.By, a.Name)
	rec.Labels, rec.file.Subject = in.Labels, m.Subject
	rec.file.ReferralText, rec.file.Steps = in.ReferralText, []ChainStep{{From: Signing, By: by, At: s.now()}}
	if strings.TrimSpace(in.Note) != "" {
		rec.file.Messages = []PartnerMessage{{By: by, At: s.now(), Text: in.Note}}
	}
	if rec.file.Documents, err = s.storeDocuments(ctx, rec.ID, in.Documents); err != nil {
		return out, err
	}
	err = s.write(ctx, a, MaySign, ofReferral, func(tx *domain.GuardedTx) error {
		tx.Line.Why = string(rec.ID)
		if err := checkNew(tx, card); err != nil {
			return err
		}
		if err := s.send(tx, rec, s.now()); err != nil {
			return err
		}
		return s.save(tx, rec)
	})
	return stored.ZeroOnError(rec.shownToPartner(), err)
}

// An Addition is what a program adds to a referral.
type Addition struct {
	Number    string // the partner's own; empty: the same words and documents count once
	By        string
	Text      string
	Documents []NewDocument
	Labels    Labels // join those of the referral, and replace none

	Safety care.SafetyReport `json:",omitzero"` // left out if empty, so that a message keeps the print of earlier releases
}

func (in Addition) isEmpty() bool { return in.Text == "" && len(in.Documents) == 0 }

// NoteWrite runs f in one transaction with the audit line of a change that is about no person.
func (s *PartnerService) NoteWrite(ctx context.Context, a Agent, what string, f func(domain.Tx) error) error {
	return s.write(ctx, a, MayDraft, what, func(tx *domain.GuardedTx) error { return f(tx) })
}

// NoteRead records that an agent is given something that is about no person, before it is.
func (s *PartnerService) NoteRead(ctx context.Context, a Agent, what string) error {
	return s.read(ctx, a, MayDraft, what, func(*domain.GuardedTx) error { return nil })
}
