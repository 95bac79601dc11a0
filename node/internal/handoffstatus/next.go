package handoffstatus

import (
	"slices"

	"serasi/node/casework/referral"
)

// A State is the one thing that the box of a handoff says.
type State string

// The states in which something is wrong or under way, whatever the stage.
const (
	Trouble      State = "trouble"
	Undelivered  State = "undelivered"
	AwaitsFile   State = "awaits-file" // the handover is signed, and waits for the file
	Sending      State = "sending"
	Merging      State = "merging"  // the nodes take the steps themselves
	Orphaned     State = "orphaned" // the other balai has left the federation
	Died         State = "died"
	Stopped      State = "stopped" // by a withdrawn consent or a restriction
	InDispute    State = "in-dispute"
	AskStillHere State = "still-here"
)

// The states of the ordinary way.
const (
	Answer     State = "answer"
	Question   State = "question"
	Waitlisted State = "waitlisted"
	Departure  State = "departure"
	Arrival    State = "arrival"
	Handover   State = "handover"
	Cancelling State = "cancelling"
	Start      State = "start"
	InService  State = "in-service"
	OnHold     State = "on-hold"
	Reported   State = "reported"
	Unknown    State = "unknown" // a stage of a later release
)

// The states after the end.
const (
	Lapsed        State = "lapsed" // the person lives at the destination without a handover
	OfferedAgain  State = "offered-again"
	ConfirmReturn State = "confirm-return"
	Reconcile     State = "reconcile"
	Unplaced      State = "unplaced" // the sender has to find another way
	Ended         State = "ended"
)

// A Turn says who has to do the next thing.
type Turn string

// The turns.
const (
	Yours     Turn = "yours"
	Ours      Turn = "ours" // somebody at this balai, but perhaps not the reader
	Theirs    Turn = "theirs"
	Automatic Turn = "automatic"
	Nobody    Turn = "nobody"
)

// An Action is an act of the ledger, the kind of a note, or Refer.
type Action string

// Refer is a new referral of the same case.
const Refer Action = "refer"

// A party is who has to act, seen from neither end.
type party int

const (
	nobody party = iota
	servers
	sender
	destination
	thisBalai
)

type next struct {
	state  State
	party  party
	action Action
}

// byStage is the ordinary way. An accepted transfer is not here, because it depends on the journey.
var byStage = map[string]next{
	"offered":    {Answer, destination, "accept"},
	"asked":      {Question, sender, "answer"},
	"waitlisted": {Waitlisted, destination, "accept"},
	"cancelling": {Cancelling, destination, "confirm-cancel"},
	"accepted":   {Start, destination, "start"},
	"in-service": {InService, destination, "report"},
	"on-hold":    {OnHold, destination, "start"},
	"reported":   {Reported, sender, "close"},
}

// nextOf returns the state of h. Here and below, the first case that applies wins.
func nextOf(h referral.Handoff) next {
	hasNoLaterStep := h.Pending == "" || h.Pending == "offer"
	hasSetOut := hasDeparted(h) || !h.Arrived.IsZero()
	isAcceptedOrDeparted := h.Stage == "accepted" || h.Stage == "departed"
	switch {
	case h.Trouble != "":
		return next{Trouble, thisBalai, ""}
	case h.Turn() == referral.Nobody:
		return afterTheEnd(h)
	case h.Undelivered() && hasNoLaterStep:
		return next{Undelivered, servers, ""}
	case h.Pending == "receive" && fileOf(h) == FileComing:
		return next{AwaitsFile, servers, ""}
	case h.Pending != "":
		return next{Sending, servers, ""}
	case slices.Contains(h.Actions, "lay-aside"):
		return next{Orphaned, sender, ""}
	case h.Stage == "cancelling" || h.Stage == "reported":
		return byStage[h.Stage]
	case h.Died:
		return next{Died, whoEnds(h), ""}
	case !h.Stopped.IsZero() && !hasSetOut:
		return next{Stopped, whoEnds(h), ""}
	case h.Kind == referral.Transfer && isAcceptedOrDeparted:
		return onTheJourney(h)
	}
	if n, known := byStage[h.Stage]; known {
		return n
	}
	return next{Unknown, thisBalai, ""}
}

// whoEnds is the balai that can end h before its time.
func whoEnds(h referral.Handoff) party {
	if h.Kind == referral.Transfer || IsUnanswered(h) {
		return sender
	}
	return destination
}

func onTheJourney(h referral.Handoff) next {
	hasArrived := !h.Arrived.IsZero()
	hasArrivedWithoutDeparture := hasArrived && h.NoDeparture
	switch {
	case h.Merger:
		return next{Merging, servers, ""}
	case !h.Disputed.IsZero():
		return next{InDispute, servers, ""}
	case hasArrivedWithoutDeparture && h.Box == referral.Out:
		return next{AskStillHere, sender, ""}
	case hasArrived:
		return next{Handover, destination, "receive"}
	case h.Residential && !hasDeparted(h):
		return next{Departure, sender, "depart"}
	}
	return next{Arrival, destination, "receive"}
}

func afterTheEnd(h referral.Handoff) next {
	isInCare := h.CareContinues() && !h.Died
	isSettled := !h.Aside.IsZero() || h.CaseMovedOn || h.Died
	switch {
	case isInCare && !h.Returned.IsZero():
		return next{ConfirmReturn, destination, Action(referral.NoteReturned)}
	case isInCare && h.CaseMovedOn:
		return next{OfferedAgain, destination, ""}
	case isInCare:
		return next{Lapsed, sender, Refer}
	case !h.Unreconciled.IsZero():
		return next{Reconcile, thisBalai, Action(referral.NoteReconciled)}
	case h.CameToNothing() && !isSettled:
		return next{Unplaced, sender, Refer}
	}
	return next{Ended, nobody, ""}
}

func turnOf(h referral.Handoff, reader Reader, n next) Turn {
	switch {
	case n.party == nobody:
		return Nobody
	case n.party == servers:
		return Automatic
	case n.party == sender && h.Box == referral.In, n.party == destination && h.Box == referral.Out:
		return Theirs
	case mayTake(h, reader, n.action):
		return Yours
	}
	return Ours
}

func mayTake(h referral.Handoff, reader Reader, a Action) bool {
	if a == Refer {
		return reader.MayRefer && h.Case != ""
	}
	mayAct := slices.Contains(h.Actions, string(a)) || slices.Contains(h.Prepares, string(a))
	return mayAct || slices.Contains(h.MayNote, referral.NoteKind(a))
}
