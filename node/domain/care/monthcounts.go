package care

import (
	"fmt"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// CountInMonth adds n to some figures of the month that day lies in. It is for events that leave no
// case file to count later, such as a visit to the counter. The monthly report shows each figure
// that has a row with the source "event" in lists/report_f12.csv.
func CountInMonth(tx domain.Tx, day domain.Day, n int, figures ...string) error {
	month := fmt.Sprintf("%.7s", day)
	counts, err := MonthCounts(tx, month)
	if err != nil {
		return err
	}
	for _, code := range figures {
		counts[code] += n
	}
	return monthCountsTable.Put(tx, domain.NodeOwner, month, counts)
}

var monthCountsTable = stored.Table[map[string]int]{Name: table.MonthCounts}

// MonthCounts returns what CountInMonth has counted in a month, such as 2026-11.
func MonthCounts(tx domain.Tx, month string) (map[string]int, error) {
	counts := map[string]int{}
	if _, err := monthCountsTable.Get(tx, domain.NodeOwner, month, &counts); err != nil {
		return nil, fmt.Errorf("read the counts of %s: %w", month, err)
	}
	return counts, nil
}
