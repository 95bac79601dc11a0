package report

import (
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// countEvents takes the figures that rooms have counted as things happened.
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
