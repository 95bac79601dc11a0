package ledger

import "slices"

// Stage is the state of a transfer or referral. The numbers are stored, so a new stage gets a new number and none is ever changed.
type Stage uint8

// A transfer or referral is still open in the stages with a lower number than Declined, and has ended in the others.
const (
	NoStage    Stage = 0
	Offered    Stage = 1
	Asked      Stage = 2 // The receiving balai has asked a question, and waits for the sending balai's answer.
	Waitlisted Stage = 3
	Accepted   Stage = 4
	Departed   Stage = 5
	Cancelling Stage = 6 // The sending balai has asked to cancel. The receiving one either agrees, or still receives the person.
	InService  Stage = 7 // The balai to which the person was referred is providing the service.
	OnHold     Stage = 8 // The balai to which the person was referred has paused the service.
	Reported   Stage = 9 // The outcome of a referral is reported, and the referring balai has not confirmed reading it yet.

	Declined   Stage = 32
	Redirected Stage = 33
	Withdrawn  Stage = 34
	Expired    Stage = 35
	Cancelled  Stage = 36
	Lapsed     Stage = 37
	Received   Stage = 38
	Closed     Stage = 39
)

var stageNames = map[Stage]string{
	Offered: "offered", Asked: "asked", Waitlisted: "waitlisted", Accepted: "accepted", Departed: "departed",
	Cancelling: "cancelling", InService: "in-service", OnHold: "on-hold", Reported: "reported",
	Declined: "declined", Redirected: "redirected", Withdrawn: "withdrawn", Expired: "expired", Cancelled: "cancelled",
	Lapsed: "lapsed", Received: "received", Closed: "closed",
}

func (s Stage) String() string { return stageNames[s] }

// Ended reports whether a transfer or referral at this stage is over, so that no further step is possible.
func (s Stage) Ended() bool { return s >= Declined }

// ParseStage returns the stage with that name.
func ParseStage(name string) (Stage, bool) {
	for s, n := range stageNames {
		if n == name {
			return s, true
		}
	}
	return 0, false
}

// Side is the party that takes a step of a transfer or referral.
type Side uint8

// Source is the balai that wants to transfer or refer a person, and Destination is the balai that is asked to take them.
const (
	Source      Side = 1
	Destination Side = 2
	Clock       Side = 3 // Clock is the ledger itself: when a deadline passes, every node takes the same step without a command.
)

func (s Side) String() string {
	return [...]string{"", "source", "destination", "clock"}[s]
}

// A Move is one transition in the state machine of a transfer or referral: at the stage From, the party By may
// send the command Act, which leads to the stage To.
type Move struct {
	Kind HandoffKind
	From Stage
	Act  Act
	By   Side
	To   Stage
}

// moves lists every legal step of a transfer or referral. The state machine, the API and the web pages all read this
// one table. Each type of command belongs to one party only, so neither balai can take a step in the other's name.
var moves = expandMoves([]moveRow{
	{Transfer, []Stage{NoStage}, Offer, Source, Offered},
	{Transfer, []Stage{Offered, Waitlisted}, Ask, Destination, Asked},
	{Transfer, []Stage{Asked}, Answer, Source, Offered},
	{Transfer, []Stage{Offered, Asked}, Wait, Destination, Waitlisted},
	{Transfer, []Stage{Offered, Asked, Waitlisted}, Accept, Destination, Accepted},
	{Transfer, []Stage{Offered, Asked, Waitlisted}, Decline, Destination, Declined},
	{Transfer, []Stage{Offered, Asked, Waitlisted}, Redirect, Destination, Redirected},
	{Transfer, []Stage{NoStage, Offered, Asked, Waitlisted}, Withdraw, Source, Withdrawn},
	{Transfer, []Stage{Offered, Asked, Waitlisted}, Expire, Clock, Expired},
	{Transfer, []Stage{Accepted}, Depart, Source, Departed},
	{Transfer, []Stage{Accepted, Departed}, Cancel, Source, Cancelling},
	{Transfer, []Stage{Cancelling}, ConfirmCancel, Destination, Cancelled},
	{Transfer, []Stage{Accepted, Departed, Cancelling}, Receive, Destination, Received},
	{Transfer, []Stage{Accepted, Departed, Cancelling}, Lapse, Clock, Lapsed},

	{Referral, []Stage{NoStage}, Offer, Source, Offered},
	{Referral, []Stage{Offered}, Ask, Destination, Asked},
	{Referral, []Stage{Asked}, Answer, Source, Offered},
	{Referral, []Stage{Offered, Asked}, Accept, Destination, Accepted},
	{Referral, []Stage{Offered, Asked}, Decline, Destination, Declined},
	{Referral, []Stage{NoStage, Offered, Asked}, Withdraw, Source, Withdrawn},
	{Referral, []Stage{Offered, Asked}, Expire, Clock, Expired},
	{Referral, []Stage{Accepted, OnHold}, Start, Destination, InService},
	{Referral, []Stage{InService}, Hold, Destination, OnHold},
	{Referral, []Stage{Accepted, InService, OnHold}, Report, Destination, Reported},
	{Referral, []Stage{Reported}, Close, Source, Closed},
})

type moveRow struct {
	kind HandoffKind
	from []Stage
	act  Act
	by   Side
	to   Stage
}

func expandMoves(rows []moveRow) (all []Move) {
	for _, r := range rows {
		for _, from := range r.from {
			all = append(all, Move{r.kind, from, r.act, r.by, r.to})
		}
	}
	return all
}

// Moves returns a copy of the table of all legal state transitions of transfers and referrals.
func Moves() []Move { return slices.Clone(moves) }

// findMove returns the state transition that a command causes at the stage from, or false if the command is not legal there.
func findMove(kind HandoffKind, from Stage, act Act) (Move, bool) {
	for _, m := range moves {
		startsAtStage := m.Kind == kind && m.From == from
		if startsAtStage && m.Act == act {
			return m, true
		}
	}
	return Move{}, false
}

// sideOf returns which party of a transfer or referral may send a type of command, or false if neither has such a command.
func sideOf(kind HandoffKind, act Act) (Side, bool) {
	for _, m := range moves {
		if m.Kind == kind && m.Act == act {
			return m.By, true
		}
	}
	return 0, false
}

// stepFields says which optional fields of StepBody a type of command may set. The id of the encryption key is always allowed.
type stepFields struct{ reason, redirect, expected, conditional, content bool }

var allowedFields = map[Act]stepFields{
	Accept:   {conditional: true},
	Wait:     {expected: true},
	Decline:  {reason: true},
	Redirect: {reason: true, redirect: true},
	Withdraw: {reason: true},
	Cancel:   {reason: true},
	Report:   {reason: true},
	Receive:  {content: true},
}

// hasValidFields reports whether a step of a transfer or referral sets only the fields that its type of command
// allows. A Redirect, which suggests another balai instead, must name that balai.
func (b *StepBody) hasValidFields(a Act) bool {
	allowed := allowedFields[a]
	hasDigests := !b.Content.IsZero() || !b.Record.IsZero()
	switch {
	case b.Reason != 0 && !allowed.reason:
		return false
	case (b.Redirect != "") != allowed.redirect:
		return false
	case b.Expected != 0 && !allowed.expected:
		return false
	case b.Conditional && !allowed.conditional:
		return false
	case hasDigests && !allowed.content:
		return false
	}
	return true
}
