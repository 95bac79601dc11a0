package handoff

import (
	"time"

	"serasi/node/casework"
)

// ForwardEntry sends an entry that was just added to a handed-over case on to the balai that has the case now.
// The caller has checked access.
func (svc *Service) ForwardEntry(tx casework.Tx, c casework.Case) error {
	_, found, err := transferOf(tx, c)
	if err != nil {
		return err
	}
	if !found { // nobody would fetch the entry
		return c.Editable()
	}
	return svc.forwardAddenda(tx, c, time.Time{})
}
