package restorestate

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// GapsRow is the row of Settings that holds the gaps.
var GapsRow = stored.Setting[[]Gap]{ID: "gaps in work"}

const keptGaps = 20

// A Gap is a time whose work may be missing.
type Gap struct {
	From time.Time `json:"from,omitzero" doc:"Absent after a revert that no backup peer has seen: it is the time of the snapshot"`
	To   time.Time `json:"to"`
}

// Gaps returns the latest gaps, in the order in which they were found.
func Gaps(tx stored.Tx) ([]Gap, error) {
	return GapsRow.Value(tx)
}

// AddGap records a gap.
func AddGap(tx domain.Tx, gap Gap) error {
	all, err := Gaps(tx)
	if err != nil {
		return err
	}
	all = append(all, gap)
	return GapsRow.Put(tx, all[max(0, len(all)-keptGaps):])
}
