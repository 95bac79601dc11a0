package caseload

// This file changes the state of a case as its transfer to another balai proceeds. Package handoff calls each
// method inside its own transaction, so the case and the record of the transfer change together or not at all.
//
//	             the transfer begins   the person is received   the transfer ends without a handover
//	sender       Freeze                HandOver                 Thaw
//	destination  Adopt (adopt.go)      TakeOver                 Release
//
// custodyrecovery.go has the corrections that follow a restore or a decision of the federation officers.

import (
	"fmt"
	"time"

	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// These stored values say how far one transfer has changed a case at this balai. Each change requires the stage before
// it, so a ledger event that the node reads a second time changes nothing, even if the case has changed again since.
const (
	linkNone     = ""         // nothing has changed the case yet; a referral for a service, which leaves the case here, never does
	linkOffered  = "offered"  // at the sender: the case is offered to another balai, and cannot be edited meanwhile
	linkThawed   = "thawed"   // at the sender: the transfer did not take place, and the case is editable again
	linkGone     = "gone"     // at the sender: the other balai has become responsible for the case
	linkArriving = "arriving" // at the destination: the case file is here, but the sender is still responsible
	linkReceived = "received" // at the destination: this balai has become responsible for the case
	linkBack     = "back"     // at the destination: the transfer ended before the person was received
)

// A HandoffLink records how far one transfer or referral has changed one case at this balai. It is a row of table.CaseHandoffs.
type HandoffLink struct {
	Handoff domain.HandoffID `json:"handoff"`
	Stage   string           `json:"stage,omitempty"`
	At      time.Time        `json:"at"`
	// Settled is when the person of an ended transfer stopped counting as on the road, or as present at both balai.
	Settled time.Time `json:"settled,omitzero"`

	Succession *Succession `json:"succession,omitempty"` // set if the transfer is part of a merger of two balai
}

var CaseHandoffsTable = stored.Table[HandoffLink]{Name: table.CaseHandoffs}

// Freeze locks a case that this balai offers to transfer to another one: staff can add to it but no longer edit it. The caller
// queues the offer for the ledger in the same transaction, so a crash never leaves a frozen case without its offer. The caller
// also checks access and writes the audit entry. packed is the version that the case had when it was exported for sending.
//
// The error is Conflict if the case has changed since that export, is closed or is at another balai, and Frozen if
// another transfer has locked it. A second call for the same transfer h has no effect.
func (cs *Cases) Freeze(
	tx domain.Tx, by domain.UserID, id domain.CaseID, packed VersionStamp, h domain.HandoffID, to domain.BalaiCode,
) (domain.Case, error) {
	f, err := cs.loadCase(tx, id, by)
	if err != nil {
		return domain.Case{}, err
	}
	link, err := f.linkOf(h)
	if err != nil {
		return f.c, err
	}
	if link.Stage != linkNone {
		// This transfer has locked the case before, so the call is a repetition and changes nothing.
		return f.c, nil
	}
	if err := f.checkOffer(link, packed); err != nil {
		return f.c, err
	}
	if err := cs.indexForTravel(tx, f.c); err != nil {
		return f.c, err
	}
	_, err = f.applyMove(custodyMove{
		handoff: h,
		from:    linkNone,
		to:      linkOffered,
		state:   domain.OnOffer,
		step:    domain.HistoryEntry{What: domain.WasOffered, Other: to},
		set:     func(c *domain.Case) { c.Handoff, c.To = h, to },
	})
	return f.c, err
}

// checkOffer returns an error if the case may not be transferred, or has changed since it was exported for the other balai.
func (f *caseTx) checkOffer(link HandoffLink, packed VersionStamp) error {
	// When a balai merges into another, its closed cases are transferred too, although nobody may edit them.
	isClosedCaseOfMerger := link.movesClosedCase() && f.c.State == domain.Closed
	if !isClosedCaseOfMerger {
		if err := f.c.Editable(); err != nil {
			return err
		}
	}
	// The copy of the case for the destination was made before this transaction. If somebody has written to the case
	// since, the destination would get a file without that entry.
	current, err := f.MarkOf(f.tx, f.c.ID)
	if err != nil {
		return err
	}
	if current != packed {
		return domain.Conflict.Because("case %s has changed since it was packed; offer it again", f.c.Number)
	}
	return nil
}

// indexForTravel stores the ids by which other balai know a case and its person. If the person is ever transferred
// back here, those ids lead to the case file that this balai already has.
func (cs *Cases) indexForTravel(tx domain.Tx, c domain.Case) error {
	if err := put(tx, domain.HandlesTable, domain.NodeOwner, c.Handle, c.ID); err != nil {
		return err
	}
	return put(tx, travellersTable, domain.NodeOwner, string(c.Person), c.ID)
}

var travellersTable = stored.Table[domain.CaseID]{Name: table.Travellers}

// HandOver ends the sender's responsibility for a case, once the ledger says that the balai stub.To has received
// the person. The case stays here read-only, and stub is stored with it to tell staff where it went.
//
// The error is Conflict if this transfer has not locked the case with Freeze, as on a node that was restored from
// a backup made before the transfer began. The caller must then call Freeze first. A second call has no effect.
func (cs *Cases) HandOver(tx domain.Tx, stub Stub) (domain.Case, error) {
	c, moved, err := cs.applyLedgerMove(tx, stub.Case, custodyMove{
		handoff: stub.Handoff,
		from:    linkOffered,
		to:      linkGone,
		state:   domain.HandedOver,
		step:    domain.HistoryEntry{What: domain.WentAway, Other: stub.To},
		at:      stub.At,
		set: func(c *domain.Case) {
			c.To, c.Epoch, c.Stage = stub.To, max(c.Epoch, stub.Epoch), domain.Termination
			c.Ended, c.Reason = stub.At, domain.EndedReferred
		},
	})
	if err != nil {
		return c, err
	}
	if !moved {
		return c, cs.caseIn(tx, c, "").checkRepeated(stub.Handoff, linkGone)
	}
	return c, put(tx, stubsTable, stub.Case, string(stub.Case), stub)
}

// NoteArrival records or corrects the time at which a transferred person arrived at this balai. From then on staff
// can record the person's care, even before the ledger has made this balai responsible. A zero time takes the
// arrival back. It does nothing unless h is the transfer that brings the case.
func NoteArrival(tx domain.Tx, c domain.Case, h domain.HandoffID, at time.Time) error {
	isBroughtByHandoff := c.State == domain.Arriving && c.Handoff == h
	if !isBroughtByHandoff || c.Arrived.Equal(at) {
		return nil
	}
	c.Arrived = at.UTC()
	return put(tx, domain.CasesTable, c.ID, string(c.ID), c)
}

// TakeOver makes the destination responsible for a case, once the ledger says that the person was received.
// The case becomes editable, and gets a number in this balai's register. at is when the person came; zero means now.
//
// The error is Conflict if the case file of the transfer h is not stored here yet. The caller must then store it
// with Adopt first. A second call has no effect.
func (cs *Cases) TakeOver(tx domain.Tx, id domain.CaseID, h domain.HandoffID, epoch uint64, at time.Time) (domain.Case, error) {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return domain.Case{}, err
	}
	link, err := f.linkOf(h)
	if err != nil {
		return f.c, err
	}
	if link.Stage != linkArriving {
		return f.c, f.checkRepeated(h, linkReceived)
	}
	err = f.becomeResponsible(custodyMove{
		handoff: h,
		from:    linkArriving,
		to:      linkReceived,
		state:   domain.Open,
		step:    domain.HistoryEntry{What: domain.WasReceived, Other: f.c.From},
		at:      at,
		set: func(c *domain.Case) {
			c.Epoch, c.Ended, c.Reason = max(c.Epoch, epoch), time.Time{}, ""
			// The person can arrive days before the file. The case then begins here on the day of the arrival.
			if f.EventTime().Before(c.Opened) {
				c.Opened = f.EventTime()
			}
		},
	})
	return f.c, err
}

// becomeResponsible makes a case editable at this balai, and gives it a number in the balai's register of cases if it has none.
func (f *caseTx) becomeResponsible(move custodyMove) error {
	if err := f.numbers.Register(f); err != nil {
		return err
	}
	moved, err := f.applyMove(move)
	if err != nil {
		return err
	}
	if !moved {
		return nil
	}
	// A case that returns to this balai still has the row that tells staff where it went, which is no longer true.
	if err := f.tx.Delete(table.Stubs, string(f.c.ID), string(f.c.ID)); err != nil {
		return fmt.Errorf("drop the stub of case %s: %w", f.c.ID, err)
	}
	return f.recordCustody(f.tx, f.c, move)
}

// Thaw makes a case editable again at the sender, because the transfer that locked it will not take place. The
// ledger refused the offer, or the transfer was declined, redirected, withdrawn or cancelled, or a deadline passed,
// or the federation's officers ended it by reassigning the case. What staff added meanwhile stays in the file.
func (cs *Cases) Thaw(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Case, error) {
	c, _, err := cs.applyLedgerMove(tx, id, custodyMove{
		handoff: h,
		from:    linkOffered,
		to:      linkThawed,
		state:   domain.Open,
		step:    domain.HistoryEntry{What: domain.WasThawed},
		set:     func(c *domain.Case) { c.Handoff, c.To = "", "" },
	})
	return c, err
}

// Release makes the destination's copy of a case read-only, because the transfer was cancelled or ran out of time
// before the person was received. The sender is still responsible. What staff here added meanwhile stays in the
// copy, so that it can still be sent to the sender.
func (cs *Cases) Release(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Case, error) {
	arriving, err := domain.CaseOf(tx, id)
	if err != nil {
		return arriving, err
	}
	c, moved, err := cs.applyLedgerMove(tx, id, custodyMove{
		handoff: h,
		from:    linkArriving,
		to:      linkBack,
		state:   domain.HandedOver,
		step:    domain.HistoryEntry{What: domain.WentBack, Other: arriving.From},
		set:     func(c *domain.Case) { c.To = c.From },
	})
	if err != nil {
		return c, err
	}
	if !moved {
		return c, nil
	}
	// Documents of this transfer whose content is still on its way will not come any more, so stop waiting for them.
	if err := lostdocs.StopAwaiting(tx, id, h, cs.now()); err != nil {
		return c, err
	}
	stub := Stub{Case: id, Handoff: h, To: c.From, Epoch: c.Epoch, At: c.Changed}
	return c, put(tx, stubsTable, id, string(id), stub)
}

// SawEpoch stores a case's epoch, a counter that the ledger raises whenever another balai becomes responsible for the case. It
// never lowers the stored value. It leaves the case's version alone, so that a form which somebody has open does not become stale.
func (cs *Cases) SawEpoch(tx domain.Tx, id domain.CaseID, epoch uint64) error {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	if epoch <= c.Epoch {
		return nil
	}
	c.Epoch = epoch
	return put(tx, domain.CasesTable, id, string(id), c)
}

// Link records that the person was referred to another balai for a service while the case stays here, so that the
// case's timeline shows it. It does nothing if the referral h is recorded already.
func (cs *Cases) Link(tx domain.Tx, id domain.CaseID, h domain.HandoffID) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	isRecorded, err := CaseHandoffsTable.Get(tx, id, h, new(HandoffLink))
	if err != nil {
		return err
	}
	if isRecorded {
		return nil
	}
	return f.setLink(h, linkNone)
}

// A custodyMove describes how one event of a transfer changes the case at this balai.
type custodyMove struct {
	handoff  domain.HandoffID
	from, to string              // how far the transfer must have come before this change, and has come after it (HandoffLink.Stage)
	state    domain.State        // the state of the case after this change
	step     domain.HistoryEntry // the entry that this change adds to the case's history
	at       time.Time           // when the event happened; zero means now
	set      func(*domain.Case)  // sets the fields of the case that change together with its state
}

// applyLedgerMove loads a case and changes it for one event of its transfer. No user has asked for the change, so the audit
// entry names the node. moved is false if the event does not fit how far the transfer has come, and nothing was changed.
func (cs *Cases) applyLedgerMove(tx domain.Tx, id domain.CaseID, move custodyMove) (c domain.Case, moved bool, err error) {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return domain.Case{}, false, err
	}
	moved, err = f.applyMove(move)
	if err != nil {
		return domain.Case{}, false, err
	}
	if !moved {
		return f.c, false, nil
	}
	return f.c, true, cs.recordCustody(tx, f.c, move)
}

// applyMove changes a case for one event of its transfer, adds that to the case's history, and saves the case. If the
// transfer is not at the stage move.from, as when the node reads a ledger event twice, it changes nothing and moved is false.
func (f *caseTx) applyMove(move custodyMove) (moved bool, err error) {
	link, err := f.linkOf(move.handoff)
	if err != nil {
		return false, err
	}
	if link.Stage != move.from {
		return false, nil
	}
	if err := f.setLedgerTime(move.at); err != nil {
		return false, err
	}
	if link.movesClosedCase() {
		err = f.changeClosedCase(&move, *link.Succession)
	} else {
		err = f.changeCase(move)
	}
	if err != nil {
		return false, err
	}
	if err := f.setLink(move.handoff, move.to); err != nil {
		return false, err
	}
	move.step.Handoff = move.handoff
	// Case.Arrived is kept only until this balai becomes responsible. The time of the arrival then goes into the case's history.
	if move.to == linkReceived {
		move.step.Arrived = f.c.Arrived
	}
	f.c.Arrived = time.Time{}
	if err := f.Step(move.step); err != nil {
		return false, err
	}
	return true, f.Save(false)
}

// changeCase sets the state and the other fields that a case has after one event of its transfer. It does not save the case.
func (f *caseTx) changeCase(move custodyMove) (err error) {
	f.c, err = f.c.Move(move.state)
	if err != nil {
		return err
	}
	move.set(&f.c)
	return nil
}

// changeClosedCase applies one event of a transfer to a closed case, which is transferred because its balai merges into another.
func (f *caseTx) changeClosedCase(move *custodyMove, merger Succession) (err error) {
	// Only an open case may be offered for transfer, so the closed one is opened first. That state is never stored, so nobody sees it.
	if move.to == linkOffered {
		f.c.State = domain.Open
	}
	f.c, err = f.c.Move(move.state)
	if err != nil {
		return err
	}
	f.moveClosedCase(move, merger)
	return nil
}

// checkRepeated is called when a ledger event of a transfer has not changed the case. If the transfer is already at the stage
// that the event leads to, the event is a harmless repetition. Otherwise it came out of order, and the error is Conflict.
func (f *caseTx) checkRepeated(h domain.HandoffID, stage string) error {
	link, err := f.linkOf(h)
	if err != nil {
		return err
	}
	if link.Stage != stage {
		return domain.Conflict.Because("case %s does not stand where this transfer expects it", f.c.Number)
	}
	return nil
}

// recordCustody writes to the audit log that a transfer has changed a case. The entry names the node as its actor, and no user.
func (cs *Cases) recordCustody(tx domain.Tx, c domain.Case, move custodyMove) error {
	entry := domain.Actor{Via: "node"}.Did(domain.Action(move.step.What), ofCustody)
	entry.Case, entry.Person, entry.Handoff = c.ID, c.Person, move.handoff
	return cs.cfg.Record(tx, entry)
}

// linkOf returns the record of how far the transfer h has changed this case. If none is stored, it returns a new one without a stage.
func (f *caseTx) linkOf(h domain.HandoffID) (HandoffLink, error) {
	link := HandoffLink{Handoff: h, At: f.now}
	if _, err := CaseHandoffsTable.Get(f.tx, f.c.ID, h, &link); err != nil {
		return link, fmt.Errorf("read handoffs of case %s: %w", f.c.ID, err)
	}
	return link, nil
}

// setLink stores the stage that the transfer h has now reached for this case.
func (f *caseTx) setLink(h domain.HandoffID, stage string) error {
	link, err := f.linkOf(h)
	if err != nil {
		return err
	}
	link.Stage, link.At = stage, f.now
	return put(f.tx, CaseHandoffsTable, f.c.ID, string(h), link)
}
