package journey

import (
	"cmp"
	"time"

	"serasi/node/domain/referral"
	"serasi/replication/ledger"
)

// A Place is where the recorded moves put the person. The words end the ids of texts in node/web/i18n, and REST shows them.
type Place string

// The places. The package comment has the table that leads to them.
const (
	NoJourney   Place = "" // nobody travels in a referral for one service, or when two balai merge
	NotDeparted Place = "not-departed"
	OnTheWay    Place = "on-the-way"
	Arrived     Place = "arrived"
	LeftAgain   Place = "left-again"
	Back        Place = "back"
	Disputed    Place = "disputed"
	HandedOver  Place = "handed-over"
)

// IsOnTheRoad reports whether neither balai has the person.
func (p Place) IsOnTheRoad() bool { return p == OnTheWay || p == LeftAgain }

// HasLeftSender reports whether the newest word of either balai is that the person is not at the sender.
func (p Place) HasLeftSender() bool {
	return p.IsOnTheRoad() || p == Arrived || p == Disputed || p == HandedOver
}

// IsAwayFromSender is HasLeftSender, except that the sender's own staff are believed when the two balai disagree.
func (p Place) IsAwayFromSender() bool { return p.HasLeftSender() && p != Disputed }

// IsAtDestination reports whether the destination's newest move is an arrival.
func (p Place) IsAtDestination() bool { return p == Arrived || p == Disputed }

// A Journey is what one balai knows of the person of one transfer.
type Journey struct {
	Place Place
	Since time.Time // of the move that led to Place; zero if none did
	Steps []Step    // what is due at either balai, the most urgent first

	here Party
}

// Of returns the journey of a handoff as the handoff service shows it.
func Of(h referral.Handoff) Journey {
	j := Journey{here: Destination}
	if h.Box == referral.Out {
		j.here = Sender
	}
	j.Place, j.Since = placeOf(h)
	j.Steps = stepsOf(h, j)
	return j
}

// PlaceOf is Of for those who read the stored row of a handoff, and need only the place.
func PlaceOf(row referral.Stored) Place {
	place, _ := placeOf(row.Shown())
	return place
}

func placeOf(h referral.Handoff) (_ Place, since time.Time) {
	back, left := returnsOf(h)
	arrived := cmp.Or(h.Arrived, h.ArrivedBefore)
	arrivalStands := !arrived.IsZero() && left.IsZero()
	switch {
	case h.Kind != referral.Transfer || h.Merger:
		return NoJourney, time.Time{}
	case stageOf(h) == ledger.Received:
		return HandedOver, cmp.Or(arrived, h.Ended)
	case arrivalStands && !back.IsZero():
		return Disputed, back
	case arrivalStands && !h.Disputed.IsZero():
		return Disputed, h.Disputed
	case arrivalStands:
		return Arrived, arrived
	case !back.IsZero():
		return Back, back
	case !left.IsZero():
		return LeftAgain, left
	case HasDeparture(h):
		return OnTheWay, h.SetOut
	}
	return NotDeparted, time.Time{}
}

// returnsOf also reads the rows of releases 0.8 and 0.9, which kept one time for the return of either balai. If the
// destination still cared for the person then, the return can only have been the sender's.
func returnsOf(h referral.Handoff) (back, left time.Time) {
	switch {
	case !h.Back.IsZero() || !h.Left.IsZero():
		return h.Back, h.Left
	case h.CareContinues():
		return h.Returned, time.Time{}
	}
	return time.Time{}, h.Returned
}

// HasDeparture reports whether the sender's newest move is a departure. The first releases stored only the stage for that.
func HasDeparture(h referral.Handoff) bool {
	return !h.SetOut.IsZero() || stageOf(h) == ledger.Departed
}

// FollowsReturn reports whether the newest move of either balai is a return. A handover is then a new arrival.
func FollowsReturn(h referral.Handoff) bool { return !h.Back.IsZero() || !h.Left.IsZero() }

// stageOf is ledger.NoStage for an offer that the ledger does not have, and for a stage of a later release.
func stageOf(h referral.Handoff) ledger.Stage {
	stage, _ := ledger.ParseStage(h.Stage)
	return stage
}

// HasEnded reports whether the paperwork of h is over. Its person can still be on the road, or in the destination's care.
func HasEnded(h referral.Handoff) bool { return !h.Ended.IsZero() || !h.Aside.IsZero() }

// IsOver reports whether h says nothing about today any more.
func IsOver(h referral.Handoff) bool { return HasEnded(h) && !h.CareContinues() && !h.Unsettled }

// Stage is the word for h in lists: the stage of its paperwork, unless a death or a move says more.
func Stage(h referral.Handoff) string {
	place, _ := placeOf(h)
	isTravelStage := stageOf(h) == ledger.Accepted || stageOf(h) == ledger.Departed
	switch {
	case h.Died && !IsOver(h):
		return string(Died)
	case !isTravelStage:
		return h.StageInFull()
	case place == Disputed && !FollowsReturn(h): // the destination's server is about to take the arrival back
		return string(Arrived)
	case place == Arrived, place == LeftAgain, place == Disputed:
		return string(place)
	case place == OnTheWay:
		return ledger.Departed.String()
	case !h.Planned.IsZero():
		return string(referral.NotePlanned)
	case place == Back:
		return string(Back)
	}
	return h.Stage
}

// HeadsBack reports whether the person is on the way back to the sender, or is to go there because the transfer has failed.
func HeadsBack(h referral.Handoff) bool {
	place, _ := placeOf(h)
	isAway := place == OnTheWay || place == Arrived || place == Disputed && h.Box == referral.In
	hasFailed := HasEnded(h) || stageOf(h) == ledger.Cancelling
	return place == LeftAgain || isAway && hasFailed
}
