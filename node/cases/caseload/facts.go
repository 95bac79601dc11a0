package caseload

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// raise tells all features of a fact, and reads the case again: an answer may have changed it.
func raise[F any](f *caseTx, fact F) error {
	if err := feature.Raise(f.cfg.Facts, f.tx, fact); err != nil {
		return err
	}
	c, err := domain.CaseOf(f.tx, f.c.ID)
	c.Assessed = f.c.Assessed
	f.was, f.c = c, c
	return err
}

// raiseFacts tells all features what has become true of the case that was just saved. Every API and
// every import comes through here.
func (f *caseTx) raiseFacts(was domain.Case) error {
	if err := f.noticeDeathInCase(was); err != nil {
		return err
	}
	switch {
	case was.State == 0:
		return f.noticeOtherCases(false)
	case was.State == f.c.State:
		return nil
	case was.State == domain.Closed && f.by != "":
		return f.noticeOtherCases(true)
	case f.c.State == domain.OnOffer:
		return f.dependants().NoteWhoStays()
	case f.c.State == domain.HandedOver && was.State == domain.OnOffer:
		return raise(f, feature.Handover{Case: f.c})
	case f.c.State == domain.Closed:
		return raise(f, feature.ClosedCase{Case: f.c})
	}
	return nil
}

// raiseVerdict tells all features if d joins the record of the case to that of another, or parts them.
func (f *caseTx) raiseVerdict(other domain.Case, d domain.PairDecision) error {
	apart := d.Verdict != domain.SameOne
	hadOthers := f.c.Died != "" || other.Died != "" // a verdict about two of their other cases may have joined them
	if apart && !hadOthers && !slices.ContainsFunc(d.Past, func(j domain.Judgement) bool { return j.Verdict == domain.SameOne }) {
		return nil
	}
	return raise(f, feature.Joined{Cases: [2]domain.Case{f.c, other}, Apart: apart})
}

// recordAsNode writes the audit line of a change that follows from a fact.
func (f *caseTx) recordAsNode(what string) error {
	return f.record(f.tx, domain.Actor{Via: "node"}, domain.WriteCase, what, f.c)
}
