package caseload

import (
	"serasi/node/casework"
	"serasi/node/room"
)

// raiseFacts tells all rooms what has become true of the case that was just saved. Every door and
// every import comes through here.
func (f *caseTx) raiseFacts(was casework.Case) error {
	switch {
	case was.State == f.c.State:
		return nil
	case f.c.State == casework.HandedOver:
		return room.Raise(f.cfg.Facts, f.tx, room.Handover{Case: f.c})
	case f.c.State != casework.Closed:
		return nil
	}
	if f.c.Reason == "meninggal dunia" {
		if err := room.Raise(f.cfg.Facts, f.tx, room.Death{Case: f.c}); err != nil {
			return err
		}
	}
	return room.Raise(f.cfg.Facts, f.tx, room.ClosedCase{Case: f.c})
}

// raiseVerdict tells all rooms whether the record of the case and that of another are of one person.
func (f *caseTx) raiseVerdict(other casework.Case, d casework.PairDecision) error {
	apart := d.Verdict != casework.SameOne
	return room.Raise(f.cfg.Facts, f.tx, room.Joined{Cases: [2]casework.Case{f.c, other}, Apart: apart})
}
