package journey

import (
	"slices"
	"time"

	"serasi/node/domain/referral"
	"serasi/replication/ledger"
)

// A Step is one thing that is due in a handoff. The handoff's page shows the first step of its balai, and each step
// of a balai is a task there.
type Step struct {
	State  State
	Party  Party
	Action Action // empty if no button takes the step
}

// A Party is who has to take a step.
type Party int

// The parties.
const (
	Nobody  Party = iota
	Servers       // they send by themselves what staff have saved
	Sender
	Destination
)

// An Action is an act of the ledger, the kind of a note, or Refer.
type Action string

// The actions that are no acts of the ledger.
const (
	Refer        Action = "refer" // a new referral of the same case
	RecordReturn        = Action(referral.NoteReturned)
)

// A State says why a step is due. The words end the ids of texts in node/web/i18n.
type State string

// The states in which somebody has to establish where the person is. They do not depend on the paperwork.
const (
	Locate        State = "locate"         // neither balai has the person, and the destination does not expect them
	ConfirmReturn State = "confirm-return" // the sender has the person, whom the destination still counts as its resident
	AskStillHere  State = "still-here"     // the destination has recorded an arrival, and the sender no departure
)

// The states in which something is wrong or under way, whatever the stage.
const (
	Trouble     State = "trouble"
	Undelivered State = "undelivered"
	AwaitsFile  State = "awaits-file" // the handover is signed, and waits for the case file
	Sending     State = "sending"
	Merging     State = "merging"
	Orphaned    State = "orphaned" // the other balai has left the federation
	Died        State = "died"
	Stopped     State = "stopped"    // by a withdrawn consent or a restriction
	InDispute   State = "in-dispute" // the sender has said that the person never left, and waits for the other server
	Reconcile   State = "reconcile"  // a paper differs from the record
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
	Lapsed       State = "lapsed"     // the person lives at the destination, and the deadline for the handover has passed
	BringBack    State = "bring-back" // the person lives at the destination, and the transfer is cancelled
	OfferedAgain State = "offered-again"
	Unplaced     State = "unplaced" // the sender has to find another way
	Ended        State = "ended"
)

// A Turn says who has to act, as seen from one balai. The words end the ids of texts in node/web/i18n.
type Turn string

// The turns.
const (
	Ours      Turn = "ours"
	Theirs    Turn = "theirs"
	Automatic Turn = "automatic"
	Nobodys   Turn = "nobody"
)

// OurSteps returns the steps that are due at the balai whose handoff this is.
func (j Journey) OurSteps() []Step {
	return slices.DeleteFunc(slices.Clone(j.Steps), func(s Step) bool { return s.Party != j.here })
}

// Has reports whether a step in that state is due at either balai.
func (j Journey) Has(state State) bool {
	return slices.ContainsFunc(j.Steps, func(s Step) bool { return s.State == state })
}

// Next returns this balai's most urgent step, or else the step for which it waits.
func (j Journey) Next() Step {
	if ours := j.OurSteps(); len(ours) > 0 {
		return ours[0]
	}
	if len(j.Steps) > 0 {
		return j.Steps[0]
	}
	return Step{State: Ended}
}

// Turn says whose step Next is.
func (j Journey) Turn() Turn {
	switch j.Next().Party {
	case Nobody:
		return Nobodys
	case Servers:
		return Automatic
	case j.here:
		return Ours
	}
	return Theirs
}

// agreeWithin is how long a request to cancel may wait. Until then nobody knows whether to keep a bed, or to send the person.
const agreeWithin = 24 * time.Hour

// DueOf is by when the step in a state must be taken. It is zero for a step that has no deadline, or is due at once.
func DueOf(h referral.Handoff, state State) time.Time {
	switch state {
	case Locate, ConfirmReturn, AskStillHere, Died, Stopped:
		return time.Time{}
	case Cancelling:
		if due := h.CancelAsked.Add(agreeWithin); !h.CancelAsked.IsZero() && due.Before(h.Deadline) {
			return due
		}
	default:
	}
	return h.Deadline
}

func stepsOf(h referral.Handoff, j Journey) (steps []Step) {
	if h.Trouble != "" {
		steps = append(steps, Step{State: Trouble, Party: j.here})
	}
	steps = append(steps, whereaboutsSteps(h, j.Place)...)
	if HasEnded(h) {
		steps = append(steps, stepsAfterTheEnd(h, j.Place)...)
	} else {
		steps = append(steps, stepsUnderWay(h, j)...)
	}
	if !h.Unreconciled.IsZero() {
		steps = append(steps, Step{Reconcile, j.here, Action(referral.NoteReconciled)})
	}
	return steps
}

// whereaboutsSteps come before all paperwork, because a person's doses depend on them.
func whereaboutsSteps(h referral.Handoff, place Place) []Step {
	isHandoverSigned := h.Pending == ledger.Receive.String()
	if h.Died || isHandoverSigned || IsOver(h) {
		return nil
	}
	isOpen := !HasEnded(h)
	lacksDeparture := place == Arrived && !HasDeparture(h) && !IsUnanswered(h) // a new offer shows the arrival of an ended transfer
	switch {
	case h.CareContinues() && place != Arrived, place == Disputed && FollowsReturn(h):
		return []Step{{ConfirmReturn, Destination, RecordReturn}}
	case h.Unsettled, isOpen && place == LeftAgain:
		return []Step{{Locate, Sender, RecordReturn}}
	case isOpen && h.Box == referral.Out && lacksDeparture:
		return []Step{{State: AskStillHere, Party: Sender}}
	}
	return nil
}

// stepsByStage is the ordinary way. An accepted transfer is not here, because its step depends on the place.
var stepsByStage = map[ledger.Stage]Step{
	ledger.Offered:    {Answer, Destination, act(ledger.Accept)},
	ledger.Asked:      {Question, Sender, act(ledger.Answer)},
	ledger.Waitlisted: {Waitlisted, Destination, act(ledger.Accept)},
	ledger.Cancelling: {Cancelling, Destination, act(ledger.ConfirmCancel)},
	ledger.Accepted:   {Start, Destination, act(ledger.Start)},
	ledger.InService:  {InService, Destination, act(ledger.Report)},
	ledger.OnHold:     {OnHold, Destination, act(ledger.Start)},
	ledger.Reported:   {Reported, Sender, act(ledger.Close)},
}

func act(a ledger.Act) Action { return Action(a.String()) }

// stepsUnderWay returns the paperwork of an open handoff. The first case that applies wins.
func stepsUnderWay(h referral.Handoff, j Journey) []Step {
	if state, isBusy := stateOfServers(h); isBusy {
		return []Step{{State: state, Party: Servers}}
	}
	stage := stageOf(h)
	stopped := []Step{{State: Stopped, Party: Sender}, {State: Stopped, Party: Destination}}
	switch {
	case slices.Contains(h.Actions, "lay-aside"):
		return []Step{{State: Orphaned, Party: Sender}}
	case stage == ledger.Cancelling || stage == ledger.Reported: // one balai has already done its part to end it
		return []Step{stepsByStage[stage]}
	case h.Died:
		return stepsAfterDeath(h)
	case !h.Stopped.IsZero() && j.Place.HasLeftSender(): // somebody who has set out must still be received
		return append(ordinarySteps(h, j), stopped...)
	case !h.Stopped.IsZero():
		return stopped
	}
	return ordinarySteps(h, j)
}

// stateOfServers reports whether staff have done their part of h, and what the servers still have to do.
func stateOfServers(h referral.Handoff) (_ State, isBusy bool) {
	hasNoLaterStep := h.Pending == "" || h.Pending == ledger.Offer.String()
	isUnchanged := !h.Died && h.Stopped.IsZero()
	switch {
	case h.Undelivered() && hasNoLaterStep && isUnchanged:
		return Undelivered, true
	case h.Pending == ledger.Receive.String() && AwaitsCaseFile(h):
		return AwaitsFile, true
	case h.Pending != "":
		return Sending, true
	case h.Merger:
		return Merging, true
	}
	return "", false
}

// AwaitsCaseFile reports whether the destination of an accepted transfer is still fetching the case file. Its documents
// follow singly, and do not count.
func AwaitsCaseFile(h referral.Handoff) bool {
	awaitsDocuments := h.Documents != nil && h.Documents.Arrived < h.Documents.Total
	hasNoCase := h.Case == "" && stageOf(h) != ledger.Received
	return hasNoCase || h.Packet == "fetching" && !awaitsDocuments
}

// stepsAfterDeath has both balai phone each other. Only one of them can then end the handoff.
func stepsAfterDeath(h referral.Handoff) []Step {
	sender, destination := Step{State: Died, Party: Sender}, Step{State: Died, Party: Destination}
	switch {
	case IsUnanswered(h):
		sender.Action = act(ledger.Withdraw)
	case h.Kind == referral.Transfer:
		sender.Action = act(ledger.Cancel)
	default:
		destination.Action = act(ledger.Report)
	}
	return []Step{sender, destination}
}

// IsUnanswered reports whether h is an open offer.
func IsUnanswered(h referral.Handoff) bool {
	return h.Stage == "queued" || slices.Contains([]ledger.Stage{ledger.Offered, ledger.Asked, ledger.Waitlisted}, stageOf(h))
}

func ordinarySteps(h referral.Handoff, j Journey) []Step {
	stage := stageOf(h)
	isTravelStage := stage == ledger.Accepted || stage == ledger.Departed
	if h.Kind == referral.Transfer && isTravelStage {
		return travelSteps(h, j.Place)
	}
	if step, isKnown := stepsByStage[stage]; isKnown {
		return []Step{step}
	}
	return []Step{{State: Unknown, Party: j.here}}
}

// travelSteps lead from the acceptance to the handover. Staff need not record the departure of somebody who needs no bed.
func travelSteps(h referral.Handoff, place Place) []Step {
	expectsDeparture := h.Residential || !h.Planned.IsZero()
	switch {
	case place == Disputed && !FollowsReturn(h):
		return []Step{{State: InDispute, Party: Servers}}
	case place == Disputed, place == LeftAgain: // whereaboutsSteps has their step
		return nil
	case place == Arrived:
		return []Step{{Handover, Destination, act(ledger.Receive)}}
	case place == Back, place == NotDeparted && expectsDeparture:
		return []Step{{Departure, Sender, act(ledger.Depart)}}
	}
	return []Step{{Arrival, Destination, act(ledger.Receive)}}
}

func stepsAfterTheEnd(h referral.Handoff, place Place) []Step {
	if h.CareContinues() {
		return stepsInCare(h, place)
	}
	isDecided := !h.Aside.IsZero() || h.CaseMovedOn || h.Died
	if h.CameToNothing() && !isDecided {
		return []Step{{Unplaced, Sender, Refer}}
	}
	return nil
}

// stepsInCare are for somebody who lives at the destination of a transfer that has ended without a handover.
func stepsInCare(h referral.Handoff, place Place) []Step {
	switch {
	case h.Died: // nothing else would end the stay there, and until then the destination cannot erase its copy
		return []Step{{Died, Destination, RecordReturn}}
	case place != Arrived: // whereaboutsSteps has their step
		return nil
	case h.CaseMovedOn:
		return []Step{{State: OfferedAgain, Party: Destination}}
	case stageOf(h) == ledger.Cancelled: // the person may have asked for that, so a new offer is not proposed
		return []Step{{BringBack, Sender, RecordReturn}}
	}
	return []Step{{Lapsed, Sender, Refer}}
}
