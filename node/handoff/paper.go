package handoff

import (
	"fmt"

	"serasi/node/casework"
	"serasi/node/casework/referral"
)

// onPaper writes the letter of an act. What the letter lacks holds up no act: it is
// finished later.
func (svc *Service) onPaper(tx casework.Tx, by casework.Actor, h referral.Handoff, act string, said referral.Said) error {
	if svc.cfg.Letters == nil {
		return nil
	}
	err := svc.cfg.Letters().Along(tx, by, h, act, said)
	if kind, _ := casework.Explain(err); err != nil && kind != casework.Internal {
		svc.cfg.Log.Info("the letter of a step is not signed yet", "handoff", h.ID, "act", act, "why", kind)
		return nil
	}
	if err != nil {
		return fmt.Errorf("write the letter of %s: %w", act, err)
	}
	return nil
}
