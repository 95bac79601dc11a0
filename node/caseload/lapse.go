package caseload

import (
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
)

// NoteLapse sets Case.Lapsed at either end of a transfer. An empty h says that the care under it is over.
func NoteLapse(tx casework.Tx, c casework.Case, h casework.HandoffID) error {
	if c.Lapsed == h {
		return nil
	}
	c.Lapsed = h
	return put(tx, table.Cases, c.ID, string(c.ID), c)
}

// KeepArriving puts an arriving case under a later transfer, whose own file has not come.
func KeepArriving(tx casework.Tx, c casework.Case, h casework.HandoffID) error {
	link := HandoffLink{Handoff: h, Stage: linkArriving, At: c.Arrived}
	if err := put(tx, table.CaseHandoffs, c.ID, string(h), link); err != nil {
		return err
	}
	c.Handoff = h
	return put(tx, table.Cases, c.ID, string(c.ID), c)
}

// isBedInUse reports whether r is the stay of somebody who sleeps here. A sender that does not know that has ended
// the stay in its own copy at the lapse.
func (m *merger) isBedInUse(kind care.Kind, r care.Record[care.Checked]) bool {
	isOwnStay := kind.Table == table.Stays && r.Balai == m.cfg.Balai
	return isOwnStay && m.was.AwaitsHandover()
}

// checkNotAtDestination refuses to close the case of a living person who is at the destination of a lapsed transfer.
// No balai would have an open case for them.
func (f *caseTx) checkNotAtDestination(reason string) error {
	hasDied := f.c.Died != "" || reason == care.EndedByDeath
	isAtDestination := f.c.Lapsed != "" && f.c.State == casework.Open
	if !isAtDestination || hasDied {
		return nil
	}
	return casework.Conflict.Because(
		"the person is still at the other balai, so case %s stays open; refer them there again, or record their return", f.c.Number)
}
