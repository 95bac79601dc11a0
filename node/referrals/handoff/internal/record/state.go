package record

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/replication/ledger"
)

// NeedsFollowUp reports whether r is an offer that came to nothing, after which nobody has said
// what becomes of the person.
func (r Record) NeedsFollowUp() bool { return r.CameToNothing() && r.Aside.IsZero() }

// HasFailed reports whether r has ended without a handover.
func (r Record) HasFailed() bool { return r.HasEnded() && r.Stage != ledger.Received.String() }

// WatchesPerson reports whether the other end of r must hear of a mark.
func (r Record) WatchesPerson() bool {
	return r.Box == referral.Out && r.Case != "" && !r.Erased && r.Held != "" && !r.HasEnded() && r.Stage != StageRejected
}

// ExpectDocuments adds to the total of r those of docs that follow singly.
func (r *Record) ExpectDocuments(docs []domain.Document) {
	if len(docs) == 0 || docs[0].Sender == "" || r.Box != referral.In {
		return
	}
	r.Documents = cmp.Or(r.Documents, &referral.DocumentProgress{})
	r.Documents.Total += len(docs)
}

func (r Record) WantsPacket() bool { return r.Box == referral.In && r.Packet == PacketFetching }

// LeftCopyBehind reports whether the other end keeps the file of r without answering for it.
func (r Record) LeftCopyBehind() bool {
	return r.Kind == referral.Transfer && r.Accepted && r.HasEnded() && (r.Box == referral.In) == (r.Stage == ledger.Received.String())
}

// MissesFile reports whether a person may still come here whose file was lost.
func (r Record) MissesFile() bool {
	return r.Box == referral.In && r.Packet == PacketLost && !r.HasEnded()
}

func (r Record) NextMergerAct() ledger.Act {
	switch stage := r.AsLedger().Stage; {
	case !r.Merger || r.Box != referral.In:
	case stage == ledger.Offered:
		return ledger.Accept
	case (stage == ledger.Accepted || stage == ledger.Departed) && r.Packet == PacketHere:
		return ledger.Receive
	case stage == ledger.Cancelling:
		return ledger.ConfirmCancel
	}
	return 0
}

// RightForNote is the right that a note takes.
func (r Record) RightForNote(kind referral.NoteKind) domain.Action {
	switch {
	case kind == referral.NoteReconciled && r.Case == "":
		return domain.Answer
	case kind == referral.NoteReconciled:
		return domain.Offer
	case kind == referral.NoteReturned && r.Box == referral.In:
		return domain.PrepareAnswer
	case kind == referral.NoteArrived || kind == referral.NoteNotArrived || r.Case == "":
		return domain.PrepareAnswer
	}
	return domain.PrepareOffer
}

// MayAuthor reports whether a kind of note on r can come from a balai.
func (r Record) MayAuthor(balai domain.BalaiCode, kind referral.NoteKind) bool {
	switch kind {
	case referral.NotePlanned, referral.NoteDeparted, referral.NoteNotDeparted, referral.NoteStillHere:
		return r.Kind == referral.Transfer && balai == r.From
	case referral.NoteArrived, referral.NoteNotArrived:
		return r.Kind == referral.Transfer && balai == r.To
	case referral.NoteReturned:
		return r.Kind == referral.Transfer && (balai == r.From || balai == r.To)
	}
	return balai == r.From || balai == r.To
}

// NoteFitsStage reports whether this balai has reason to write a kind of note now. The notes of
// the other balai are not held to it: they may have been on their way for days.
func (r Record) NoteFitsStage(tx domain.Tx, kind referral.NoteKind) bool {
	switch stage := r.AsLedger().Stage; kind {
	case referral.NotePlanned:
		return stage == ledger.Accepted && r.Arrived.IsZero()
	case referral.NoteArrived:
		return stage == ledger.Accepted || stage == ledger.Departed || stage == ledger.Cancelling
	case referral.NoteReconciled:
		return !r.Unreconciled.IsZero()
	case referral.NoteNotArrived, referral.NoteNotDeparted, referral.NoteStillHere:
		return r.mayTakeBack(kind)
	case referral.NoteReturned:
		return r.mayReturn(tx)
	case referral.NoteDeparted: // only the step writes it
		return false
	}
	return r.Stage != StageQueued && r.Stage != StageRejected
}

// KeepsNotes reports whether notes on r would lie under a key that is still to be shredded, and
// behind known secrecy groups.
func (r Record) KeepsNotes(p Correspondence) bool {
	return !r.Erased && r.Held != "" && (r.Case != "" || p.Summary != nil)
}

// ClearNoteTimes removes what notes have left in the row, which outlives them.
func (r *Record) ClearNoteTimes() {
	r.Planned, r.Arrived, r.Unreconciled, r.UndeliveredSince = time.Time{}, time.Time{}, time.Time{}, time.Time{}
	r.Disputed, r.Journey.ArrivalTold, r.Journey.DepartureTold = time.Time{}, time.Time{}, time.Time{}
	r.AfterLapse, r.Returned, r.Back, r.Left = "", time.Time{}, time.Time{}, time.Time{}
	r.Trips, r.Stays, r.Nurses = nil, nil, nil
}

// SendsDocumentsSingly reports whether documents follow the packet that r has offered.
func (r Record) SendsDocumentsSingly() bool {
	return r.Packed != nil && r.Packed.Format == packet.FormatRecord && len(r.Docs) > 0
}

// CopyTimes copies what the ledger says of when things happened, and must happen.
func (r *Record) CopyTimes(h ledger.Handoff) {
	r.Ticks.Committed, r.Ticks.Delivered = WallTime(h.Offered), WallTime(h.Delivered)
	r.Ticks.Read, r.Ticks.Answered = WallTime(h.Read), WallTime(h.Answered)
	r.Deadline, r.Expected, r.Ended = WallTime(h.Deadline), WallTime(h.Expected), WallTime(h.Ended)
	if h.Stage.Ended() {
		r.Deadline = WallTime(0) // what is left is the time until the ledger drops the last message
	}
}

// Position changes with each step of r.
func (r Record) Position() string { return r.Stage + " " + r.Head.String() }

func (r Record) CanBeWithdrawn() bool {
	return r.Stage == StageQueued || slices.Contains(r.AsLedger().Actions(ledger.NodeID(r.From)), ledger.Withdraw)
}

func (r *Record) SetStopped(stopped bool, now time.Time) {
	if !stopped {
		r.Stopped = time.Time{}
	} else if r.Stopped.IsZero() {
		r.Stopped = now
	}
}
