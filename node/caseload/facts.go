package caseload

import (
	"slices"

	"serasi/node/casework"
	"serasi/node/room"
)

// raise tells all rooms of a fact, and reads the case again: an answer may have changed it.
func raise[F any](f *caseTx, fact F) error {
	if err := room.Raise(f.cfg.Facts, f.tx, fact); err != nil {
		return err
	}
	c, err := casework.CaseOf(f.tx, f.c.ID)
	c.Assessed = f.c.Assessed
	f.was, f.c = c, c
	return err
}

// raiseFacts tells all rooms what has become true of the case that was just saved. Every door and
// every import comes through here.
func (f *caseTx) raiseFacts(was casework.Case) error {
	if err := f.noticeDeathInCase(was); err != nil {
		return err
	}
	switch {
	case was.State == 0:
		return f.noticeOtherCases(false)
	case was.State == f.c.State:
		return nil
	case was.State == casework.Closed && f.by != "":
		return f.noticeOtherCases(true)
	case f.c.State == casework.OnOffer:
		return f.dependants().NoteWhoStays()
	case f.c.State == casework.HandedOver && was.State == casework.OnOffer:
		return raise(f, room.Handover{Case: f.c})
	case f.c.State == casework.Closed:
		return raise(f, room.ClosedCase{Case: f.c})
	}
	return nil
}

// raiseVerdict tells all rooms if d joins the record of the case to that of another, or parts them.
func (f *caseTx) raiseVerdict(other casework.Case, d casework.PairDecision) error {
	apart := d.Verdict != casework.SameOne
	hadOthers := f.c.Died != "" || other.Died != "" // a verdict about two of their other cases may have joined them
	if apart && !hadOthers && !slices.ContainsFunc(d.Past, func(j casework.Judgement) bool { return j.Verdict == casework.SameOne }) {
		return nil
	}
	return raise(f, room.Joined{Cases: [2]casework.Case{f.c, other}, Apart: apart})
}

// recordAsNode writes the audit line of a change that follows from a fact.
func (f *caseTx) recordAsNode(what string) error {
	return f.record(f.tx, casework.Actor{Via: "node"}, casework.WriteCase, what, f.c)
}
