package journey_test

import (
	"fmt"
	"iter"
	"testing"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain/referral"
	"serasi/replication/ledger"
)

func hour(n int) time.Time { return time.Date(2027, 1, 4, n, 0, 0, 0, time.UTC) }

// A move is what the newest move of one balai leaves in the row of a transfer.
type move struct {
	name  string
	write func(*referral.Stored)
}

// The destination's times are the earlier ones, because the table must not depend on them.
var (
	sendersMoves = []move{
		{"none", func(*referral.Stored) {}},
		{"departs", func(s *referral.Stored) { s.Departed = hour(9) }},
		{"is back", func(s *referral.Stored) { s.Back = hour(10) }},
	}
	destinationsMoves = []move{
		{"none", func(*referral.Stored) {}},
		{"arrives", func(s *referral.Stored) { s.Arrived = hour(1) }},
		{"leaves again", func(s *referral.Stored) { s.Left = hour(2) }},
	}
)

func transfer(box referral.Box, stage ledger.Stage, moves ...move) referral.Stored {
	var s referral.Stored
	s.ID, s.Kind, s.Box, s.Case, s.Stage = "transfer", referral.Transfer, box, "case", stage.String()
	s.Ticks.Delivered = hour(0)
	if stage.Ended() {
		s.Ended = hour(20)
	}
	for _, m := range moves {
		m.write(&s)
	}
	return s
}

func TestThePlaceFollowsTheTableWhateverThePaperworkSays(t *testing.T) {
	table := [3][3]journey.Place{
		{journey.NotDeparted, journey.Arrived, journey.LeftAgain},
		{journey.OnTheWay, journey.Arrived, journey.LeftAgain},
		{journey.Back, journey.Disputed, journey.Back},
	}
	for row, sender := range sendersMoves {
		for column, destination := range destinationsMoves {
			for _, stage := range []ledger.Stage{ledger.Accepted, ledger.Cancelling, ledger.Cancelled, ledger.Lapsed} {
				for _, box := range []referral.Box{referral.Out, referral.In} {
					if got := journey.PlaceOf(transfer(box, stage, sender, destination)); got != table[row][column] {
						t.Errorf("%s, %s, %s, %s: %s, want %s", sender.name, destination.name, stage, box, got, table[row][column])
					}
				}
			}
		}
	}
}

// handoffs yields each stage of both kinds at both ends, with every pair of moves that the stage can have.
func handoffs() iter.Seq2[string, referral.Stored] {
	return func(yield func(string, referral.Stored) bool) {
		for _, step := range ledger.Moves() {
			for variant := range 2 * 2 * 2 * len(sendersMoves) * len(destinationsMoves) {
				box := []referral.Box{referral.Out, referral.In}[variant%2]
				sender, destination := sendersMoves[variant/8%3], destinationsMoves[variant/24]
				s := transfer(box, step.To, sender, destination)
				s.Residential = variant/2%2 == 1
				if variant/4%2 == 1 {
					s.Planned = hour(5)
				}
				if step.Kind == ledger.Referral {
					s.Kind = referral.Referral
				}
				if canOccur(s, step) && !yield(fmt.Sprint(s.Kind, " ", s.Stage, " ", box, ", ", sender.name, ", ", destination.name), s) {
					return
				}
			}
		}
	}
}

func canOccur(s referral.Stored, step ledger.Move) bool {
	isAccepted := step.To == ledger.Accepted || step.From >= ledger.Accepted
	hasMove := !s.Departed.IsZero() || !s.Back.IsZero() || !s.Arrived.IsZero() || !s.Left.IsZero()
	if s.Kind != referral.Transfer || !isAccepted {
		return !hasMove
	}
	return step.To != ledger.Departed || !s.Departed.IsZero()
}

// Package referral cannot import package journey, so its promised names repeat parts of it.
func TestThePromisedNamesAgree(t *testing.T) {
	turns := map[journey.Turn]string{journey.Ours: referral.Ours, journey.Theirs: referral.Theirs}
	for name, s := range handoffs() {
		h := s.Shown()
		j := journey.Of(h)
		if journey.HasEnded(h) != (h.Turn() == referral.Nobody) {
			t.Errorf("%s: Turn is %q", name, h.Turn())
		}
		if journey.HasEnded(h) {
			continue
		}
		// Turn names one balai, which is the one with the paperwork if the other has to find out where the person is.
		if len(j.Steps) == 1 && turns[j.Turn()] != h.Turn() {
			t.Errorf("%s: Turn is %q, and the next step is %+v", name, h.Turn(), j.Next())
		}
		asksIfStillHere := j.Next().State == journey.AskStillHere
		if s.Box == referral.Out && s.ArrivedWithoutDeparture() != asksIfStillHere {
			t.Errorf("%s: ArrivedWithoutDeparture is %t", name, !asksIfStillHere)
		}
		if j.Next().State == journey.Departure && s.Box == referral.Out && !h.Awaits(referral.PhaseDeparture) {
			t.Errorf("%s: the departure is due, and Awaits denies that", name)
		}
		state, stage := string(h.JourneyState()), journey.Stage(h)
		if (stage == "planned" || stage == "arrived") && state != stage {
			t.Errorf("%s: JourneyState is %q, and the stage in lists %q", name, state, stage)
		}
		s.Sender.AsOf = hour(12)
		awaitsLastEntries := s.CopyStatus().Cause == referral.CauseEntriesPending
		if s.Box == referral.In && awaitsLastEntries != j.Place.HasLeftSender() {
			t.Errorf("%s: the copy waits for the sender's last entries: %t", name, awaitsLastEntries)
		}
	}
}

func TestSomebodyIsAlwaysAskedWhileAHandoffIsOpen(t *testing.T) {
	for name, s := range handoffs() {
		if h := s.Shown(); !journey.HasEnded(h) && journey.Of(h).Turn() == journey.Nobodys {
			t.Errorf("%s: it is nobody's turn", name)
		}
	}
}

func TestAReturnThatAnEarlierReleaseStoredKeepsItsMeaning(t *testing.T) {
	for state, want := range map[referral.AfterLapse]journey.Place{
		referral.LapseInCare: journey.Disputed, referral.LapseReturned: journey.LeftAgain,
	} {
		s := transfer(referral.In, ledger.Lapsed, sendersMoves[1], destinationsMoves[1])
		s.AfterLapse, s.Returned = state, hour(21)
		if got := journey.PlaceOf(s); got != want {
			t.Errorf("%s: %s, want %s", state, got, want)
		}
	}
}

func TestEachBalaiKeepsItsOwnAbsences(t *testing.T) {
	// She departs at 1, stays at the destination from 2 to 3, is back at 4, departs again at 5, and arrives at 6.
	for box, want := range map[referral.Box][3]time.Time{
		referral.Out: {hour(1), hour(4), hour(5)},
		referral.In:  {hour(1), hour(2), hour(3)},
	} {
		s := transfer(box, ledger.Departed)
		s.Trips, s.Stays = []referral.Period{{From: hour(1), Until: hour(4)}}, []referral.Period{{From: hour(2), Until: hour(3)}}
		s.Departed, s.Arrived = hour(5), hour(6)
		earlier, since := journey.EarlierAbsences(s), journey.AwaySince(s)
		if len(earlier) != 1 || earlier[0] != (referral.Period{From: want[0], Until: want[1]}) || since != want[2] {
			t.Errorf("%s: away %v, and since %v", box, earlier, since)
		}
	}
}
