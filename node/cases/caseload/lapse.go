package caseload

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
)

// NoteLapse sets Case.Lapsed at either end of a transfer. An empty h says that the care under it is over.
func NoteLapse(tx domain.Tx, c domain.Case, h domain.HandoffID) error {
	if c.Lapsed == h {
		return nil
	}
	c.Lapsed = h
	return put(tx, domain.CasesTable, c.ID, string(c.ID), c)
}

// NoteUnsettled sets Case.Unsettled. An empty h says that the sender no longer has to ask where the person is.
func NoteUnsettled(tx domain.Tx, c domain.Case, h domain.HandoffID, now time.Time) error {
	if c.Unsettled == h {
		return nil
	}
	if err := settleLink(tx, c, now); err != nil {
		return err
	}
	c.Unsettled = h
	return put(tx, domain.CasesTable, c.ID, string(c.ID), c)
}

// settleLink keeps the time, because the medicine chart ends the person's absence there if no move did.
func settleLink(tx domain.Tx, c domain.Case, now time.Time) error {
	if c.Unsettled == "" {
		return nil
	}
	link, err := CaseHandoffsTable.Row(tx, c.ID, c.Unsettled)
	if err != nil {
		return err
	}
	link.Handoff, link.Settled = c.Unsettled, now
	return put(tx, CaseHandoffsTable, c.ID, string(c.Unsettled), link)
}

// settleIfEnded stops asking where somebody is whose case is closed, or has gone to another balai.
func (f *caseTx) settleIfEnded() error {
	if !hasEnded(f.c) {
		return nil
	}
	err := settleLink(f.tx, f.c, f.now)
	f.c.Unsettled = ""
	return err
}

// EndStay frees the bed of somebody who has left the destination of an open transfer. The caller has asked the authorizer.
func (cs *Cases) EndStay(tx domain.Tx, id domain.CaseID) error {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	hasChanged, err := f.putStayEnd(leftForOtherBalai)
	if err != nil {
		return err
	}
	if !hasChanged {
		return nil
	}
	return f.Save(true)
}

// NoteBack records that the person of a transfer is back at this balai. The caller has asked the authorizer.
func (a Assistance) NoteBack(tx domain.Tx, h domain.HandoffID) error {
	if a.cs.cfg.RecordReturn == nil {
		return nil
	}
	return a.cs.cfg.RecordReturn(tx, h)
}

// KeepArriving puts an arriving case under a later transfer, whose own file has not come.
func KeepArriving(tx domain.Tx, c domain.Case, h domain.HandoffID) error {
	link := HandoffLink{Handoff: h, Stage: linkArriving, At: c.Arrived}
	if err := put(tx, CaseHandoffsTable, c.ID, string(h), link); err != nil {
		return err
	}
	c.Handoff = h
	return put(tx, domain.CasesTable, c.ID, string(c.ID), c)
}

// isBedInUse reports whether r is the stay of somebody who sleeps here. A sender that does not know that has ended
// the stay in its own copy at the lapse.
func (m *merger) isBedInUse(kind care.Kind, r care.Record[care.Checked]) bool {
	isOwnStay := kind.Table == table.Stays && r.Balai == m.cfg.Balai
	return isOwnStay && m.was.AwaitsHandover()
}

// checkNotAtDestination refuses to close the case of a living person who is at the destination of a transfer that has ended.
// No balai would have an open case for them.
func (f *caseTx) checkNotAtDestination(reason string) error {
	hasDied := f.c.Died != "" || reason == care.EndedByDeath
	isAtDestination := f.c.Lapsed != "" && f.c.State == domain.Open
	if !isAtDestination || hasDied {
		return nil
	}
	return domain.Conflict.Because(
		"the person is still at the other balai, so case %s stays open; refer them there again, or record their return", f.c.Number)
}
