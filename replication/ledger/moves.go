package ledger

import "slices"

// Stage is the state of a handoff. The numbers are stored, so a new stage gets a new number and none is ever changed.
type Stage uint8

// A handoff is open in the stages below Declined, and has ended in the others.
const (
	NoStage    Stage = 0
	Offered    Stage = 1
	Asked      Stage = 2 // The destination has asked a question, and waits for the source's answer.
	Waitlisted Stage = 3
	Accepted   Stage = 4
	Departed   Stage = 5
	Cancelling Stage = 6 // The source has asked to cancel. The destination either confirms that or receives the person.
	InService  Stage = 7 // The destination of a referral is providing the service.
	OnHold     Stage = 8 // The destination of a referral has paused the service.
	Reported   Stage = 9 // The destination of a referral has reported the outcome, and the source has not closed it yet.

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

// Ended reports whether a handoff at this stage is over, so that no further move is possible.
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

// Side is the party that takes a step of a handoff.
type Side uint8

// The source is the balai that made the offer, and the destination is the balai that it was made to.
const (
	Source      Side = 1
	Destination Side = 2
	Clock       Side = 3 // Clock is the ledger itself: when a deadline passes, every node takes the same step without a command.
)

func (s Side) String() string {
	return [...]string{"", "source", "destination", "clock"}[s]
}

// A Move is one legal step of a handoff.
type Move struct {
	Kind HandoffKind
	From Stage
	Act  Act
	By   Side
	To   Stage
}

// moves lists every legal step of a handoff. The state machine, the API and the pages all read this one table. Each act
// belongs to one side only, so neither balai can take a step in the other's name.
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

// Moves returns the table of legal moves.
func Moves() []Move { return slices.Clone(moves) }

// findMove returns the move that an act makes from a stage, or false if the act is not legal there.
func findMove(kind HandoffKind, from Stage, act Act) (Move, bool) {
	for _, m := range moves {
		startsAtStage := m.Kind == kind && m.From == from
		if startsAtStage && m.Act == act {
			return m, true
		}
	}
	return Move{}, false
}

// sideOf returns the side that may take an act, or false if this kind of handoff has no such act.
func sideOf(kind HandoffKind, act Act) (Side, bool) {
	for _, m := range moves {
		if m.Kind == kind && m.Act == act {
			return m.By, true
		}
	}
	return 0, false
}

// stepFields says which fields of StepBody an act may set. Every act may also set SealKey.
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

// hasValidFields reports whether a step sets only the fields that its act allows. A Redirect must also name a balai.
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
