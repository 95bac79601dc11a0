package caseload

import (
	"cmp"
	"context"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// A Message is what the counter heard from somebody who has a case already. It may be empty.
type Message struct {
	Text         string         `json:"text,omitempty" doc:"Becomes a note of the case, in the name of whoever sends it"`
	Urgency      domain.Urgency `json:"urgency,omitempty" doc:"24h, 3d or normal: how the notice is marked. The case keeps its own urgency"`
	Confidential bool           `json:"confidential,omitempty" doc:"The note is confidential"`
}

// note is m as the case keeps it. Notes are Indonesian.
func (m Message) note(at time.Time) domain.Note {
	return domain.Note{
		Kind:         "progress",
		Place:        "Loket",
		Text:         m.Text,
		Confidential: m.Confidential,
		At:           at,
		Written:      at,
		Version:      1,
	}
}

func (m Message) check() (faults domain.Checker) {
	if m.Text != "" {
		faults = m.note(time.Unix(1, 0)).Check()
	}
	urgencies := domain.StringsOf(domain.Within24h, domain.Within3d, domain.NotUrgent)
	faults.OneOfOrEmpty("urgency", string(m.Urgency), urgencies...)
	return faults
}

// TellWorker tells the worker of a case that its person is here and waits, and returns the card of
// the case. It takes no more than finding the case: whoever sits at the counter need not open it.
//
// The error is Invalid, NotFound, Forbidden, or Conflict if nobody here works with the case any
// more: then a new episode begins.
func (cs *Cases) TellWorker(ctx context.Context, by domain.Actor, id domain.CaseID, m Message) (card domain.Card, err error) {
	err = cs.cfg.WriteVia(ctx, by, domain.Register, ofCase, func(r *domain.GuardedTx) error {
		c, shown, err := cs.tellWorker(r, by, id, m)
		card, r.Line.Case, r.Line.Person = shown, c.ID, c.Person
		return err
	})
	return stored.ZeroOnError(card, err)
}

// TellWorkerIn is TellWorker inside the caller's transaction. The caller audits a refusal.
func (cs *Cases) TellWorkerIn(tx domain.Tx, by domain.Actor, id domain.CaseID, m Message) (domain.Card, error) {
	c, card, err := cs.tellWorker(tx, by, id, m)
	if err != nil {
		return card, err
	}
	return card, cs.record(tx, by, domain.Register, ofCase, c)
}

func (cs *Cases) tellWorker(tx domain.Tx, by domain.Actor, id domain.CaseID, m Message) (c domain.Case, card domain.Card, err error) {
	if err := cmp.Or(domain.JoinFieldErrors(m.check()...), cs.authorizer.Check(tx, by, domain.Register, nil)); err != nil {
		return c, card, err
	}
	if c, err = cs.findableCase(tx, by, id); err != nil {
		return c, card, err
	}
	if c.State == domain.Closed || c.State == domain.HandedOver {
		return c, card, domain.Conflict.Because("nobody here works with this case any more; open a new episode")
	}
	if card, err = cs.cardFor(tx, by, c); err != nil {
		return c, card, err
	}
	if err := cs.keepMessage(tx, by, id, m); err != nil || cs.cfg.NotifyLead == nil {
		return c, card, err
	}
	n := access.Notice{Kind: access.NoticeHere, Case: id, Number: c.Number, By: by.Name, Urgency: m.Urgency}
	return c, card, cs.cfg.NotifyLead(tx, c, n, by.User)
}

// FindCard returns the card of a case. The error is NotFound also if by may not find it.
func (cs *Cases) FindCard(tx domain.Tx, by domain.Actor, id domain.CaseID) (domain.Card, error) {
	c, err := cs.findableCase(tx, by, id)
	if err != nil {
		return domain.Card{}, err
	}
	return cs.cardFor(tx, by, c)
}

// KeepMessage adds a note of by to a case. The caller has asked the authorizer. The audit line is in the
// node's name: people read their own lines, and by need not be allowed to know of this case.
func (cs *Cases) KeepMessage(tx domain.Tx, by domain.Actor, id domain.CaseID, m Message) error {
	if m.Text == "" {
		return nil
	}
	return cs.addUnseen(tx, by.User, id, domain.Register, ofNotes, func(f *caseTx) error { return f.addMessage(m) })
}

// addUnseen lets the node add to a case for somebody who gets nothing of it back, and writes the audit line in its own name.
func (cs *Cases) addUnseen(
	tx domain.Tx, by domain.UserID, id domain.CaseID, act domain.Action, what string, add func(*caseTx) error,
) error {
	f, err := cs.loadCase(domain.UnguardedTx(tx), id, by)
	if err != nil {
		return err
	}
	if err := add(f); err != nil {
		return err
	}
	return cs.record(f.tx, domain.Actor{Via: "node"}, act, what, f.c)
}

// keepMessage writes the text into the case and not into the notice: there it is sealed,
// read and erased like the rest of the file.
func (cs *Cases) keepMessage(tx domain.Tx, by domain.Actor, id domain.CaseID, m Message) error {
	if m.Text == "" {
		return nil
	}
	f, err := cs.loadCase(tx, id, by.User)
	if err != nil {
		return err
	}
	if err := f.addMessage(m); err != nil {
		return err
	}
	return cs.record(tx, by, domain.Register, ofNotes, f.c)
}

func (f *caseTx) addMessage(m Message) error {
	how, err := f.addition(f.c, true)
	if err != nil {
		return err
	}
	n := m.note(f.now)
	n.ID, n.Case, n.By, n.Balai = domain.NoteID(f.cfg.NewID()), f.c.ID, f.by, f.cfg.Balai
	n.Addendum, n.Handoff, n.Epoch = how.addendum, how.under, how.epoch
	if err := f.putNote(n, ""); err != nil {
		return err
	}
	if danger.Suspected(n.Text) {
		return f.askToCheck()
	}
	return f.Save(true)
}
