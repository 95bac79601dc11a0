package report

import (
	"serasi/node/casework"
	"serasi/node/casework/care"
)

// countEvents takes the figures that rooms have counted as things happened.
func (p period) countEvents(tx casework.Tx, t tallies) error {
	counts, err := care.MonthCounts(tx, string(p.month))
	for code, n := range counts {
		t.of(code).value = float64(n)
	}
	t.satisfaction(counts)
	return err
}
