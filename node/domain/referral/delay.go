package referral

import (
	"context"
	"time"

	"serasi/node/domain"
)

// A Cause says what an open handoff waits for. Programs depend on these words.
type Cause string

// The causes that an Outage has.
const (
	CausePeerOff   Cause = "peer-off"   // the other balai's node is off, or nobody reaches it
	CausePeerFault Cause = "peer-fault" // that node runs, but does not follow the ledger
	CauseOffline   Cause = "offline"    // this node reaches no other
	CauseNoQuorum  Cause = "no-quorum"  // too few voters run for the ledger to take a step
)

// The other causes.
const (
	CauseChecking   Cause = "checking"  // this node has yet to compare the handoff with the ledger
	CauseTrouble    Cause = "trouble"   // this node could not carry out a step
	CauseUndecided  Cause = "undecided" // the head must send or drop a step that came from a backup
	CauseSending    Cause = "sending"
	CauseFile       Cause = "file"       // the case file is on its way here
	CauseResend     Cause = "resend"     // a summary or message is being sent again after a restore
	CauseUnreadable Cause = "unreadable" // it cannot be sent again, and the offer is not answered yet
	CauseUnread     Cause = "unread"
	CauseTheirTurn  Cause = "their-turn"
	CauseOurTurn    Cause = "our-turn"
)

// An Outage is why nothing reaches another balai now. The zero value means that none is known.
type Outage struct {
	Cause Cause     `json:"cause" doc:"peer-off, peer-fault, offline (this node) or no-quorum"`
	Since time.Time `json:"since,omitzero" doc:"Absent if this node does not know, as when it was off itself"`
	Phone string    `json:"phone,omitempty" doc:"Duty phone number of the other balai"`
}

// An OpenHandoff is what an IT admin sees of a handoff. It says nothing about the person or the case.
type OpenHandoff struct {
	ID        domain.HandoffID `json:"id"`
	Kind      HandoffKind      `json:"kind"`
	Box       Box              `json:"box"`
	Balai     domain.BalaiCode `json:"balai" doc:"At the other end"`
	BalaiName string           `json:"balaiName"`
	Stage     string           `json:"stage"`
	Created   time.Time        `json:"created"`
	Age       int64            `json:"age" doc:"Seconds since it was created"`
	Cause     Cause            `json:"cause" doc:"That of outage, or checking, trouble, undecided, resend, unreadable, sending, file, unread, their-turn, our-turn"`
	Outage    Outage           `json:"outage,omitzero"`
}

// Undelivered reports whether h is an offer of this balai that has not reached the other node.
func (h Handoff) Undelivered() bool {
	isOffer := h.Box == Out && (h.Stage == "queued" || h.Stage == "offered")
	return isOffer && h.Ticks.Delivered.IsZero() && h.Ticks.Read.IsZero() && h.Ticks.Answered.IsZero()
}

// An OpenLister lists the open handoffs for those who run the node, the oldest first.
type OpenLister interface {
	OpenHandoffs(ctx context.Context, by domain.Actor, cursor string, limit int) (domain.Page[OpenHandoff], error)
}
