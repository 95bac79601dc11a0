package caseload

import (
	"fmt"
	"time"

	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// What a transfer has done to a case here. The words are stored. Each transfer
// goes through them once, in one direction, so that an event that is pulled
// again, even after the case has long moved on, has no effect.
const (
	linkNone     = ""         // a referral: it does nothing to the case
	linkOffered  = "offered"  // froze it
	linkThawed   = "thawed"   // ended, and the case stayed
	linkGone     = "gone"     // took it away
	linkArriving = "arriving" // brings it
	linkReceived = "received" // brought it
	linkBack     = "back"     // ended before it was received
)

// HandoffLink is a row of CaseHandoffs.
type HandoffLink struct {
	Handoff domain.HandoffID `json:"handoff"`
	Stage   string           `json:"stage,omitempty"`
	At      time.Time        `json:"at"`
	Settled time.Time        `json:"settled,omitzero"` // when the transfer stopped being Case.Unsettled

	Succession *Succession `json:"succession,omitempty"` // the transfer is part of a merger
}

func (f *caseTx) linkOf(h domain.HandoffID) (HandoffLink, error) {
	l := HandoffLink{Handoff: h, At: f.now}
	if _, err := f.tx.Get(table.CaseHandoffs, string(f.c.ID), string(h), &l); err != nil {
		return l, fmt.Errorf("read handoffs of case %s: %w", f.c.ID, err)
	}
	return l, nil
}

func (f *caseTx) setLink(h domain.HandoffID, stage string) error {
	l, err := f.linkOf(h)
	if err != nil {
		return err
	}
	l.Stage, l.At = stage, f.now
	return put(f.tx, table.CaseHandoffs, f.c.ID, string(h), l)
}

// custodyMove is one move of custody at this balai: it applies if the transfer stands
// at from, and afterwards stands at to.
type custodyMove struct {
	handoff  domain.HandoffID
	from, to string
	state    domain.State
	step     domain.Step
	at       time.Time // when it happened; zero: now
	set      func(*domain.Case)
}

// applyMove applies t. It returns false if the transfer does not stand at t.from, as when an event
// comes twice.
func (f *caseTx) applyMove(t custodyMove) (bool, error) {
	l, err := f.linkOf(t.handoff)
	if err != nil || l.Stage != t.from {
		return false, err
	}
	if err := f.setLedgerTime(t.at); err != nil {
		return false, err
	}
	if l.movesClosedCase() && t.to == linkOffered { // nobody reopens it: it only passes through that state
		f.c.State = domain.Open
	}
	if f.c, err = f.c.Move(t.state); err != nil {
		return false, err
	}
	if l.movesClosedCase() {
		f.moveClosedCase(&t, *l.Succession)
	} else {
		t.set(&f.c)
	}
	if err := f.setLink(t.handoff, t.to); err != nil {
		return false, err
	}
	t.step.Handoff = t.handoff
	if t.to == linkReceived {
		t.step.Arrived = f.c.Arrived
	}
	f.c.Arrived = time.Time{}
	if err := f.step(t.step); err != nil {
		return false, err
	}
	return true, f.save(false)
}

// applyLedgerMove runs a move that the ledger asks for. Nobody signed in does it, so
// its audit line is the node's. It returns false if there was nothing to do.
func (cs *Cases) applyLedgerMove(tx domain.Tx, id domain.CaseID, t custodyMove) (domain.Case, bool, error) {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return domain.Case{}, false, err
	}
	done, err := f.applyMove(t)
	if err != nil {
		return domain.Case{}, false, err
	}
	if done {
		err = cs.recordCustody(tx, f.c, t)
	}
	return f.c, done, err
}

func (cs *Cases) recordCustody(tx domain.Tx, c domain.Case, t custodyMove) error {
	line := domain.Actor{Via: "node"}.Did(domain.Action(t.step.What), ofCustody)
	line.Case, line.Person, line.Handoff = c.ID, c.Person, t.handoff
	return cs.cfg.Record(tx, line)
}

// Freeze puts a case on offer to another balai, inside the transaction that
// queues the offer. mark is that of the bundle that was packed. The caller has
// asked the gate and writes the audit line of the offer.
//
// The error is Conflict if the case has changed since it was packed, is closed
// or is elsewhere; Frozen if another transfer has it. The same handoff twice
// has no effect.
func (cs *Cases) Freeze(tx domain.Tx, by domain.UserID, id domain.CaseID, mark Mark, h domain.HandoffID, to domain.BalaiCode) (domain.Case, error) {
	f, err := cs.loadCase(tx, id, by)
	if err != nil {
		return domain.Case{}, err
	}
	l, err := f.linkOf(h)
	if err != nil || l.Stage != linkNone {
		return f.c, err
	}
	isArchive := l.movesClosedCase() && f.c.State == domain.Closed
	if err := f.c.Editable(); err != nil && !isArchive {
		return f.c, err
	}
	now, err := cs.MarkOf(tx, id)
	if err != nil {
		return f.c, err
	}
	if mark != now {
		return f.c, domain.Conflict.Because("case %s has changed since it was packed; offer it again", f.c.Number)
	}
	if err := cs.indexForTravel(tx, f.c); err != nil {
		return f.c, err
	}
	_, err = f.applyMove(custodyMove{
		handoff: h,
		from:    linkNone,
		to:      linkOffered,
		state:   domain.OnOffer,
		step:    domain.Step{What: domain.WasOffered, Other: to},
		set:     func(c *domain.Case) { c.Handoff, c.To = h, to },
	})
	return f.c, err
}

// indexForTravel notes under which names other balai will know the case and person.
func (cs *Cases) indexForTravel(tx domain.Tx, c domain.Case) error {
	if err := put(tx, table.Handles, domain.NodeOwner, c.Handle, c.ID); err != nil {
		return err
	}
	return put(tx, table.Travellers, domain.NodeOwner, string(c.Person), c.ID)
}

// Thaw makes a case editable again whose offer ended without a move: declined,
// withdrawn, expired, lapsed or cancelled. Addenda stay, as part of the file.
func (cs *Cases) Thaw(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Case, error) {
	c, _, err := cs.applyLedgerMove(tx, id, custodyMove{
		handoff: h,
		from:    linkOffered,
		to:      linkThawed,
		state:   domain.Open,
		step:    domain.Step{What: domain.WasThawed},
		set:     func(c *domain.Case) { c.Handoff, c.To = "", "" },
	})
	return c, err
}

// Revive lets a transfer that had ended here freeze the case again: what ended it
// was lost when the federation was recovered.
func (cs *Cases) Revive(tx domain.Tx, id domain.CaseID, h domain.HandoffID) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	l, err := f.linkOf(h)
	if err != nil || l.Stage != linkThawed {
		return err
	}
	return f.setLink(h, linkNone)
}

// Unclose opens a case that is closed here though the ledger gave it to another balai, so
// that it can be handed over: it was not for this balai to close. Any other case stays as it is.
func (cs *Cases) Unclose(tx domain.Tx, id domain.CaseID) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil || f.c.State != domain.Closed {
		return err
	}
	f.c.State, f.c.Ended, f.c.Reason = domain.Open, time.Time{}, ""
	if err := f.save(false); err != nil { // first, so that the step is no edit that follows the case
		return err
	}
	return f.step(domain.Step{What: domain.WasReopened})
}

// SawEpoch notes the custody epoch of a case as the ledger has it. It never
// goes back, and changes nothing that people edit.
func (cs *Cases) SawEpoch(tx domain.Tx, id domain.CaseID, epoch uint64) error {
	c, err := domain.CaseOf(tx, id)
	if err != nil || epoch <= c.Epoch {
		return err
	}
	c.Epoch = epoch
	return put(tx, table.Cases, id, string(id), c)
}

// HandOver ends responsibility for a case that s.To has received: what stays
// is a stub and the rows as they were, read-only. A case that is not on offer
// with s.Handoff (this node was restored from an older state) is Conflict:
// Freeze it with that handoff first.
func (cs *Cases) HandOver(tx domain.Tx, s Stub) (domain.Case, error) {
	c, done, err := cs.applyLedgerMove(tx, s.Case, custodyMove{
		handoff: s.Handoff,
		from:    linkOffered,
		to:      linkGone,
		state:   domain.HandedOver,
		step:    domain.Step{What: domain.WentAway, Other: s.To},
		at:      s.At,
		set: func(c *domain.Case) {
			c.To, c.Epoch, c.Stage = s.To, max(c.Epoch, s.Epoch), domain.Termination
			c.Ended, c.Reason = s.At, domain.EndedReferred
		},
	})
	switch {
	case err != nil:
		return c, err
	case done:
		return c, put(tx, table.Stubs, s.Case, string(s.Case), s)
	}
	return c, cs.mustHaveBeen(tx, c, s.Handoff, linkGone)
}

// mustHaveBeen returns Conflict unless a transfer stands at stage. That tells a repeated event
// from one that came out of order.
func (cs *Cases) mustHaveBeen(tx domain.Tx, c domain.Case, h domain.HandoffID, stage string) error {
	l, err := (&caseTx{Cases: cs, tx: tx, c: c}).linkOf(h)
	if err == nil && l.Stage != stage {
		err = domain.Conflict.Because("case %s does not stand where this transfer expects it", c.Number)
	}
	return err
}

// NoteArrival says since when the person of an arriving case is here, or corrects that time. From then on the case is
// InCare, and what is written in it is an addendum. A zero time takes the arrival back. It does nothing unless h is bringing the case.
func NoteArrival(tx domain.Tx, c domain.Case, h domain.HandoffID, at time.Time) error {
	if c.State != domain.Arriving || c.Handoff != h || c.Arrived.Equal(at) {
		return nil
	}
	c.Arrived = at.UTC()
	return put(tx, table.Cases, c.ID, string(c.ID), c)
}

// TakeOver makes a case that arrived editable: this balai is responsible from
// now on. It enters the register here. A case that was never adopted with h is
// Conflict: adopt it first. at is when the person came; zero: now.
func (cs *Cases) TakeOver(tx domain.Tx, id domain.CaseID, h domain.HandoffID, epoch uint64, at time.Time) (domain.Case, error) {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return domain.Case{}, err
	}
	l, err := f.linkOf(h)
	switch {
	case err != nil:
		return f.c, err
	case l.Stage != linkArriving:
		return f.c, cs.mustHaveBeen(tx, f.c, h, linkReceived)
	}
	if err := f.numbers.Register(f); err != nil {
		return f.c, err
	}
	t := custodyMove{
		handoff: h,
		from:    linkArriving,
		to:      linkReceived,
		state:   domain.Open,
		step:    domain.Step{What: domain.WasReceived, Other: f.c.From},
		at:      at,
		set: func(c *domain.Case) {
			c.Epoch, c.Ended, c.Reason = max(c.Epoch, epoch), time.Time{}, ""
			if f.eventTime().Before(c.Opened) { // the person was here before the file
				c.Opened = f.eventTime()
			}
		},
	}
	err = f.receive(t)
	return f.c, err
}

// receive applies a move that makes this balai responsible.
func (f *caseTx) receive(t custodyMove) error {
	if done, err := f.applyMove(t); err != nil || !done {
		return err
	}
	if err := f.tx.Delete(table.Stubs, string(f.c.ID), string(f.c.ID)); err != nil {
		return fmt.Errorf("drop the stub of case %s: %w", f.c.ID, err)
	}
	return f.recordCustody(f.tx, f.c, t)
}

// TakeBack makes a case that went elsewhere editable again, as it was left
// here: officers made this balai responsible for it by the act h, because the
// one that had it is gone. What was written there is lost unless that balai
// returns. The same act twice has no effect.
func (cs *Cases) TakeBack(tx domain.Tx, id domain.CaseID, h domain.HandoffID, epoch uint64) (domain.Case, error) {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return domain.Case{}, err
	}
	if err := f.numbers.Register(f); err != nil {
		return f.c, err
	}
	t := custodyMove{
		handoff: h,
		from:    linkNone,
		to:      linkReceived,
		state:   domain.Open,
		step:    domain.Step{What: domain.WasReceived, Other: f.c.To},
		set: func(c *domain.Case) {
			c.Handoff, c.To, c.Epoch, c.Ended, c.Reason = h, "", max(c.Epoch, epoch), time.Time{}, ""
			c.Secrecy, c.Hidden = c.Groups(), false // the reason is lost, so the head decides anew
		},
	}
	err = f.receive(t)
	return f.c, err
}

// Release ends the arrival of a case that was not received: the transfer was
// cancelled or lapsed, and the sender is still responsible. Addenda written
// here stay, and Addenda returns them for the sender.
func (cs *Cases) Release(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Case, error) {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return c, err
	}
	c, done, err := cs.applyLedgerMove(tx, id, custodyMove{
		handoff: h,
		from:    linkArriving,
		to:      linkBack,
		state:   domain.HandedOver,
		step:    domain.Step{What: domain.WentBack, Other: c.From},
		set:     func(c *domain.Case) { c.To = c.From },
	})
	if err != nil || !done {
		return c, err
	}
	if err := lostdocs.StopAwaiting(tx, id, h, cs.now()); err != nil {
		return c, err
	}
	return c, put(tx, table.Stubs, id, string(id), Stub{Case: id, Handoff: h, To: c.From, Epoch: c.Epoch, At: c.Changed})
}

// Link notes a referral of a case, which leaves custody where it is, so that
// the timeline shows it. A handoff that is known already is left alone.
func (cs *Cases) Link(tx domain.Tx, id domain.CaseID, h domain.HandoffID) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	var have HandoffLink
	if found, err := tx.Get(table.CaseHandoffs, string(id), string(h), &have); err != nil || found {
		return err
	}
	return f.setLink(h, linkNone)
}
