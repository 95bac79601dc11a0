package handoff

import (
	"serasi/node/casework"
	"serasi/node/casework/referral"
)

// CountTurns counts the open handoffs that List would show to by, by whose turn it is.
func (svc *Service) CountTurns(by casework.Actor) (map[string]int, error) {
	counts := map[string]int{}
	return counts, svc.cfg.Plain(func(tx casework.Tx) error {
		if err := svc.cfg.Gate.Check(tx, by, rightToList, nil); err != nil {
			return err
		}
		open, err := svc.listEntries(tx, referral.HandoffQuery{State: "open"}, svc.now())
		for _, e := range open {
			r, found, err := loadRecord(tx, e.id)
			seen := hidden
			if err == nil && found {
				seen, err = svc.visibilityInList(tx, by, r)
			}
			if err != nil {
				return err
			}
			if seen != hidden {
				counts[e.turn]++
			}
		}
		return err
	})
}
