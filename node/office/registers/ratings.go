package registers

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

// RatingsIn returns how many ratings the counts of a month hold, and their sum.
func RatingsIn(counts map[string]int) (n, sum int) { return counts[ratingsCount], counts[ratingsSum] }
