package report

import (
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/registers"
)

// countEvents takes the figures that features have counted as things happened.
func (p period) countEvents(tx domain.Tx, t tallies) error {
	counts := map[string]int{}
	for _, month := range p.month.Months() {
		ofMonth, err := care.MonthCounts(tx, string(month))
		if err != nil {
			return err
		}
		for code, n := range ofMonth {
			counts[code] += n
		}
	}
	for code, n := range counts {
		t.of(code).value = float64(n)
	}
	t.satisfaction(counts)
	return nil
}

// satisfaction is the mean rating as a percentage of the best. Too few ratings leave the figure to be
// typed, so that a single answer does not replace a survey on paper.
func (t tallies) satisfaction(counts map[string]int) {
	if n, sum := registers.RatingsIn(counts); n >= few {
		t["satisfaction"] = &tally{value: oneDecimal(100 * float64(sum) / float64(n*registers.BestRating)), unlisted: true}
	}
}
