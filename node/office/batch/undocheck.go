package batch

import (
	"fmt"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

// askForOneCheck follows the undo of one case. An undo is one decision, so only its first retraction waits for the
// supervisor. Who is asked depends on a case's unit and confidentiality, so each combination of them gets its own check.
func (s step) askForOneCheck(r *domain.GuardedTx, action string) error {
	if adds := operations[action].adds; adds == "" || caseload.EntryTitle(adds) == "" { // nothing was retracted
		return nil
	}
	c, err := domain.CaseOf(r, s.Case)
	if err != nil {
		return err
	}
	h, err := loadHeader(r, s.by.User, s.Batch)
	if err != nil {
		return err
	}
	audience := fmt.Sprintf("%q %q", c.Unit, c.Groups())
	isFirst := !slices.Contains(h.Checked, audience)
	if isFirst {
		h.Checked = append(h.Checked, audience)
		if err := h.save(r); err != nil {
			return err
		}
	}
	return caseload.MarkAsOneOfMany(r, s.Case, s.Entry, isFirst)
}
