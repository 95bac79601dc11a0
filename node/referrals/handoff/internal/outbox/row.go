package outbox

import (
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// These are the states of a queued ledger command (a Row). Their values are stored, and the REST API shows them.
const (
	Pending   = "pending"   // The command is sent again and again until the ledger commits or refuses it.
	Committed = "committed" // The ledger has committed the command, and this node has applied the event.
	Rejected  = "rejected"  // The command will never take effect, and the row's Reason says why.
	Undecided = "undecided" // The command was restored from a backup, and a user must decide whether it is still to be sent.
)

// A Row is one command that is queued for the ledger, as the database table Outbox stores it.
//
// Enqueue stores the row unsigned. The background loop Queue.Run later signs it and stores the bytes, and only then sends them.
// Sending ends when this node applies the command's event from the ledger, or when the command is refused or withdrawn for good.
type Row struct {
	referral.Queued
	// Handle is the id by which all balai know the case that is being transferred.
	Handle string `json:"handle,omitempty"`
	// Prev is the hash of the transfer's or referral's latest step, such as "accept", as the user saw it.
	// The ledger refuses the command if another step came since.
	Prev ledger.Hash `json:"prev"`

	// One of these four fields is the body of the command. A command that only confirms delivery or reading has none of them.
	Offer  *ledger.OfferBody  `json:"offer,omitempty"`
	Step   *ledger.StepBody   `json:"step,omitempty"`
	Rotate *ledger.RotateBody `json:"rotate,omitempty"`
	Anchor *ledger.AnchorBody `json:"anchor,omitempty"`

	// Held is the id under which the staff's message for this command is stored: that of the case, or else that of the handoff.
	Held string `json:"held,omitempty"`
	// HasMessage is true if staff wrote a message to the other balai that is sent with the command.
	HasMessage bool `json:"hasWord,omitempty"`
	// Staff is the pseudonym under which the ledger shows the user who issued the command.
	Staff ledger.Staff `json:"staff"`
	// By is the user who issued the command, and who is notified if the ledger refuses it.
	By domain.UserID `json:"by,omitempty"`
	// Receipt is true for the commands "deliver" and "read", with which a node confirms that a message arrived or was read.
	Receipt bool `json:"receipt,omitempty"`

	// The remaining fields are zero until the command is signed.
	// Every try then sends exactly these bytes, so that the ledger can recognise a repetition by the id in Command.
	Command ledger.ID `json:"command"`
	Bytes   []byte    `json:"bytes,omitempty"`
	Sig     [64]byte  `json:"sig"`
	Payload []byte    `json:"payload,omitempty"`
}

var outboxTable = stored.Table[Row]{Name: table.Outbox}

// counterRow is the key in the table Settings under which the number of the newest outbox row is stored.
var counterRow = stored.Setting[uint64]{ID: "outbox counter"}

// closedOwner is the key prefix under which the table Outbox keeps finished rows.
// Queue.Run reads only the unfinished rows, which have another prefix, so the finished ones do not slow it down.
const closedOwner = "sent"

// rowID returns the id of the outbox row with a number. The ids have a fixed width, so they sort in the order of the numbers.
func rowID(number uint64) string { return fmt.Sprintf("%016x", number) }

// LedgerAct returns the kind of the row's command, such as "accept", as a ledger.Act.
func (r Row) LedgerAct() ledger.Act {
	act, _ := ledger.ParseAct(r.Act)
	return act
}

// isStepOfStaff reports whether the row is a user's decision in a transfer or referral, such as "accept".
// It is false for the commands that the node sends by itself, such as a delivery confirmation or a key rotation.
func (r Row) isStepOfStaff() bool { return r.Handoff != "" && !r.Receipt }

// IsSigned reports whether the row holds signed bytes. If it does, they may have reached the ledger.
// If it does not, this node has sent nothing of the row that can still take effect.
func (r Row) IsSigned() bool { return len(r.Bytes) > 0 }

// Proposal returns the signed command and its payload in the form in which the ledger takes them.
func (r Row) Proposal() ledger.Proposal {
	return ledger.Proposal{Signed: ledger.Signed{Bytes: r.Bytes, Sig: r.Sig}, Payload: r.Payload}
}

// DropSignature removes the signed bytes, so that the next try builds and signs a new command.
// Call it only if the old command can never take effect, or the ledger could commit both.
func (r *Row) DropSignature() {
	r.Command = ledger.ID{}
	r.dropBytes()
}

func (r *Row) dropBytes() {
	r.Bytes = nil
	r.Sig = [64]byte{}
	r.Payload = nil
}

// Enqueue gives a row the next id and stores it as pending, inside the caller's transaction.
// Once that transaction has committed, Run is woken to sign the row's command and send it to the ledger.
func (svc *Queue) Enqueue(tx domain.Tx, row *Row) error {
	var number uint64
	if _, err := counterRow.Get(tx, &number); err != nil {
		return fmt.Errorf("read the outbox counter: %w", err)
	}
	number++
	if err := counterRow.Put(tx, number); err != nil {
		return fmt.Errorf("write the outbox counter: %w", err)
	}
	row.ID = rowID(number)
	row.State = Pending
	row.Created = svc.cfg.Records.Now()
	tx.After(svc.Wake)
	if err := indexTable.Put(tx, indexOwner, indexID(*row), struct{}{}); err != nil {
		return err
	}
	return Put(tx, *row)
}

// Put stores an outbox row whose command is not yet committed or rejected.
func Put(tx domain.Tx, row Row) error {
	return outboxTable.Put(tx, domain.NodeOwner, row.ID, row)
}

// Load returns the outbox row with an id. isOpen is false if there is no such row, or if its command was committed or rejected.
func Load(tx domain.Tx, id string) (row Row, isOpen bool, err error) {
	isOpen, err = outboxTable.Get(tx, domain.NodeOwner, id, &row)
	if err != nil {
		return row, false, fmt.Errorf("read outbox row %s: %w", id, err)
	}
	return row, isOpen, nil
}

// PendingOf returns the outbox rows that are not yet committed or rejected, and for which want is true, oldest first.
// It reads all of them, so use OpenOf for anything that is done for each transfer or referral.
func PendingOf(tx domain.Tx, want func(Row) bool) ([]Row, error) {
	rows, err := outboxTable.Rows(tx, domain.NodeOwner)
	return slices.DeleteFunc(rows, func(row Row) bool { return !want(row) }), err
}

// PendingAct returns the newest command that staff have issued for a transfer or referral, and that is still queued for the ledger.
// Automatic confirmations of delivery or reading do not count.
func PendingAct(tx domain.Tx, id domain.HandoffID) (newest Row, found bool, err error) {
	rows, err := OpenOf(tx, id)
	for _, row := range slices.Backward(rows) {
		if !row.Receipt {
			return row, true, nil
		}
	}
	return Row{}, false, err
}

// messageKey returns the key in the table Correspondence under which the message of an outbox row is stored.
func messageKey(id string) string { return "word " + id }

// PutMessage stores the message that staff wrote with a queued command.
// It is stored with the case and not in the outbox row, so that erasing the person's data also erases the message.
func (svc *Queue) PutMessage(tx domain.Tx, row Row, message record.Message) error {
	return messagesTable.Put(tx, row.Held, messageKey(row.ID), message)
}

var messagesTable = stored.Table[record.Message]{Name: table.Correspondence}

// LoadMessage returns the message that staff wrote with a queued command, or an empty message if they wrote none.
func LoadMessage(tx domain.Tx, row Row) (message record.Message, err error) {
	if !row.HasMessage {
		return message, nil
	}
	if _, err := messagesTable.Get(tx, row.Held, messageKey(row.ID), &message); err != nil {
		return message, fmt.Errorf("read the words of outbox row %s: %w", row.ID, err)
	}
	return message, nil
}

// Close ends the sending of a row, and keeps it as Committed or Rejected. event is the ledger's event number of a committed command.
// The row's message and signed bytes are deleted, because they have either reached the ledger or will never be needed.
func (svc *Queue) Close(tx domain.Tx, row Row, state, reason string, event uint64) error {
	row.State = state
	row.Reason = reason
	row.Event = event
	row.Ended = svc.cfg.Records.Now()
	if row.HasMessage {
		if err := tx.Delete(table.Correspondence, row.Held, messageKey(row.ID)); err != nil {
			return fmt.Errorf("drop the words of outbox row %s: %w", row.ID, err)
		}
	}
	row.HasMessage = false
	row.dropBytes()
	tx.After(func() {
		svc.dropProgress(row.ID)
		// The commands of one transfer are sent in order, so the next one may have been waiting for this one.
		svc.Wake()
	})
	if err := outboxTable.Put(tx, closedOwner, row.ID, row); err != nil {
		return fmt.Errorf("close outbox row %s: %w", row.ID, err)
	}
	if err := tx.Delete(table.Outbox, indexOwner, indexID(row)); err != nil {
		return err
	}
	return tx.Delete(table.Outbox, domain.NodeOwner, row.ID)
}

// Letters writes the official letters of a transfer or referral, inside the caller's transaction. letter.Service implements it.
type Letters interface {
	// Along writes the official letter that goes with a step such as "accept". The user who takes the step counts as its signer.
	// If Along refuses because the letter is incomplete, the step is taken nevertheless.
	Along(tx domain.Tx, by domain.Actor, h referral.Handoff, act string, said referral.StepInput) error
	// Void revokes the official letter that was written for a command, such as "accept", that will never take effect.
	Void(tx domain.Tx, id domain.HandoffID, act, why string) error
	// Redact removes a person's details from the letters of a transfer or referral, when that person's data is erased.
	Redact(tx domain.Tx, id domain.HandoffID, redact func(texts ...*string) bool) error
}

// Reject gives up a queued command that can never take effect, and revokes the official letter that was written for it.
// If the command was to start a transfer or referral, Reject also ends that and makes the case editable again.
func (svc *Queue) Reject(tx domain.Tx, row Row, reason string) error {
	if err := svc.Close(tx, row, Rejected, reason, 0); err != nil {
		return err
	}
	if svc.cfg.Letters != nil && row.Handoff != "" {
		if err := svc.cfg.Letters().Void(tx, row.Handoff, row.Act, reason); err != nil {
			return fmt.Errorf("revoke the letter of a step: %w", err)
		}
	}
	if row.Offer == nil {
		return nil
	}
	return svc.undoOffer(tx, row.Handoff, reason)
}

// undoOffer ends a transfer or referral whose first command the ledger will never commit. It makes a transfer's case editable again.
func (svc *Queue) undoOffer(tx domain.Tx, id domain.HandoffID, reason string) error {
	rec, found, err := record.Load(tx, id)
	if err != nil {
		return err
	}
	if !found || rec.Stage != record.StageQueued {
		// Past the stage "queued", a transfer or referral has either ended already or is in the ledger, whose events alone may end it.
		return nil
	}
	rec.Stage = record.StageRejected
	rec.Ended = svc.cfg.Records.Now()
	rec.Reason = reason
	if rec.Kind == referral.Transfer {
		// Thaw refuses if this transfer no longer locks the case. There is then nothing to unlock, so that refusal is ignored.
		if _, err := svc.cfg.Cases.Thaw(tx, rec.Case, rec.ID); err != nil && !record.IsRefusal(err) {
			return fmt.Errorf("thaw case %s: %w", rec.Case, err)
		}
		// The ledger may have refused the transfer because another balai is responsible for the case.
		// The case must then not stay editable, so it is checked against the ledger.
		if err := svc.cfg.Realign(domain.UnguardedTx(tx), rec.Case); err != nil {
			return err
		}
	}
	return record.Put(tx, rec)
}

// QueueReceipt queues a ledger command that confirms that the other balai's latest message was delivered or read.
// It does nothing if the same confirmation is already queued.
func (svc *Queue) QueueReceipt(tx domain.Tx, rec record.Record, act ledger.Act) error {
	queued, err := OpenOf(tx, rec.ID)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(queued, func(row Row) bool { return row.Receipt && row.LedgerAct() == act }) {
		return nil
	}
	row := Row{Queued: referral.Queued{Handoff: rec.ID, Act: act.String(), To: rec.Other()}, Receipt: true}
	return svc.Enqueue(tx, &row)
}

// ConfirmDelivery queues the ledger command that tells the sending balai that its offer of a case has reached this node.
// None is needed if the ledger already has one, or if the transfer or referral has ended.
// It waits while the offer is being sent again, because the sender would otherwise blame staff here for not reading it.
func (svc *Queue) ConfirmDelivery(tx domain.Tx, rec record.Record) error {
	if rec.Box != referral.In || rec.Resend.Incoming == referral.ResendWaiting {
		return nil
	}
	handoff, isInLedger, err := svc.cfg.Replica.Handoff(rec.LedgerID())
	if err != nil {
		return err
	}
	needsReceipt := isInLedger && handoff.Delivered == 0 && !handoff.Stage.Ended()
	if !needsReceipt {
		return nil
	}
	return svc.QueueReceipt(tx, rec, ledger.Deliver)
}

// TellRead queues a ledger command that confirms that staff have read the other balai's latest message, unless the ledger has one.
func (svc *Queue) TellRead(tx domain.Tx, rec record.Record) error {
	if rec.Resend.Incoming == referral.ResendWaiting { // Staff have seen only a placeholder.
		return nil
	}
	handoff, isInLedger, err := svc.cfg.Replica.Handoff(rec.LedgerID())
	if err != nil {
		return err
	}
	if !isInLedger {
		return nil
	}
	// The receiving balai confirms reading the offer of the case. The sending balai confirms reading the answer, once there is one.
	needsReceipt := handoff.Read == 0
	if rec.Box == referral.Out {
		needsReceipt = handoff.SourceRead == 0 && handoff.Answered != 0
	}
	if !needsReceipt {
		return nil
	}
	return svc.QueueReceipt(tx, rec, ledger.Read)
}
