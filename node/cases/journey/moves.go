package journey

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// The sender records the first two, and the destination the others.
const (
	MoveDeparted domain.MoveKind = "departed"
	MoveBack     domain.MoveKind = "back"
	MoveArrived  domain.MoveKind = "arrived"
	MoveLeft     domain.MoveKind = "left"
)

// Moves returns the moves of a transfer that staff have not taken back, in the order in which they happened.
func Moves(transfer referral.Stored) []domain.Move {
	if transfer.Kind != referral.Transfer || transfer.Merger {
		return nil
	}
	var moves []domain.Move
	add := func(kind domain.MoveKind, at time.Time) {
		isKnown := slices.ContainsFunc(moves, func(m domain.Move) bool { return m.Kind == kind && m.At.Equal(at) })
		if !at.IsZero() && !isKnown {
			moves = append(moves, domain.Move{Kind: kind, At: at.UTC()})
		}
	}
	for _, trip := range transfer.Trips {
		add(MoveDeparted, transfer.DepartureOf(trip))
	}
	add(MoveDeparted, transfer.Departed)
	for _, stay := range transfer.Stays {
		if stay.From.Before(stay.Until) { // otherwise no arrival was recorded
			add(MoveArrived, stay.From)
		}
	}
	add(MoveArrived, transfer.Arrived)
	back, left := returnsOf(transfer.Handoff)
	for _, stay := range transfer.Stays {
		add(MoveLeft, stay.Until)
	}
	add(MoveLeft, left)
	for _, trip := range transfer.Trips {
		add(MoveBack, trip.Until)
	}
	add(MoveBack, back)
	slices.SortStableFunc(moves, func(a, b domain.Move) int { return a.At.Compare(b.At) })
	return withDepartureFirst(moves)
}

// withDepartureFirst puts a departure that was recorded only after the first arrival before that arrival.
func withDepartureFirst(moves []domain.Move) []domain.Move {
	isLate := len(moves) > 1 && moves[0].Kind == MoveArrived && moves[1].Kind == MoveDeparted
	if isLate {
		moves[0], moves[1] = moves[1], moves[0]
	}
	return moves
}
