// Package restorestate stores what a restore, a revert or a repair has left open: that the node is behind its backup
// peers, the times whose work is missing, and the cases that wait for a check.
package restorestate

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// BehindRow is the row of Settings that holds a Behind. Backup peers do not get it, so fetching their copy ends it.
var BehindRow = stored.Setting[Behind]{ID: "not kept: behind"}

// Behind records that backup peers have work which this node lacks.
type Behind struct {
	Peers map[domain.BalaiCode]time.Time `json:"peers"`         // how far each one's copy reaches
	From  time.Time                      `json:"from,omitzero"` // the last work that both have
	Rank  uint64                         `json:"rank"`          // the highest of their chains

	Skipped bool `json:"skipped,omitempty"` // the numbers that the missing work may have used
	WentOn  bool `json:"wentOn,omitempty"`  // the head allows all work meanwhile
	GivenUp bool `json:"givenUp,omitempty"` // by the head, for all chains up to Rank
}

// IsOpen reports whether the node lacks work that nobody has given up.
func (b Behind) IsOpen() bool { return len(b.Peers) > 0 && !b.GivenUp }

// Gap is the time of the missing work.
func (b Behind) Gap() Gap {
	gap := Gap{From: b.From}
	for _, reached := range b.Peers {
		if reached.After(gap.To) {
			gap.To = reached
		}
	}
	return gap
}

// BehindOf is zero for a node that never was behind.
func BehindOf(tx stored.Tx) (Behind, error) {
	return BehindRow.Value(tx)
}

var errBehind = domain.Conflict.Because(
	"this server lacks recent work, so it gives out no number and sends no case. Ask the IT admin to restore it, or the head to allow all work")

// NotBehind refuses what gives out a number or sends a case, while the node is behind and the head has not decided.
func NotBehind(tx stored.Tx) error {
	b, err := BehindOf(tx)
	if b.IsOpen() && !b.WentOn {
		return errBehind
	}
	return err
}
