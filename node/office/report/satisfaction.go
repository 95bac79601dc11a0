package report

import (
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// BestRating ends the scale of satisfaction, which begins at 1.
const BestRating = 4

// The month's counts behind the figure of satisfaction. The codes are stored.
const (
	ratingsCount = "satisfaction.ratings"
	ratingsSum   = "satisfaction.sum"
)

// CountRating adds one person's satisfaction to the month that day lies in.
func CountRating(tx domain.Tx, day domain.Day, rating int) error {
	if err := care.CountInMonth(tx, day, 1, ratingsCount); err != nil {
		return err
	}
	return care.CountInMonth(tx, day, rating, ratingsSum)
}

// satisfaction is the mean rating as a percentage of the best. Too few ratings leave the figure to be
// typed, so that a single answer does not replace a survey on paper.
func (t tallies) satisfaction(counts map[string]int) {
	if n := counts[ratingsCount]; n >= few {
		t["satisfaction"] = &tally{value: oneDecimal(100 * float64(counts[ratingsSum]) / float64(n*BestRating)), unlisted: true}
	}
}
