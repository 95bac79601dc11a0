package handoff

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// Rows of Settings that are ours. The names are stored.
var (
	anchorRow   = stored.Setting[anchored]{ID: "anchored"}
	restoredRow = stored.Setting[restoration]{ID: "restored"}  // written by a restore; gone once it is reconciled
	doneRow     = stored.Setting[Reconciled]{ID: "reconciled"} // what came of the last one
	pastRow     = stored.Setting[pastHistory]{ID: "past"}      // written when a node returns without a part of what it followed
)

// restoration is the row that says that this node is not caught up with the ledger.
type restoration struct {
	Returned bool      `json:"returned,omitempty"` // with its own disk: what waits was asked for and still holds
	Copied   bool      `json:"copied,omitempty"`   // with a copy of its disk, perhaps of an earlier day; what waits still holds
	Old      time.Time `json:"old,omitzero"`       // when the last case was opened that may have left since

	LastNumber string `json:"lastNumber,omitempty"` // highest number of a case that may have left; earlier releases did not note it
}

// covers reports whether c was in the backup or copy. A later date or a higher number shows that it
// was not. Neither is enough alone: an intake may be backdated, and the year in a number may be that
// of a wrong clock.
func (r restoration) covers(c domain.Case) bool {
	return !r.Old.IsZero() && !c.Opened.After(r.Old) && c.Number <= r.LastNumber
}
