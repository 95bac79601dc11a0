package partner

import (
	"errors"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
)

// Entrances lists the reply codes that open a letter, for the review after a restore. Each has only its
// day, because the partner of a secret case would tell why it is secret.
func Entrances(tx casework.Tx) (list []access.Entrance, err error) {
	err = tx.Each(table.ReplyCodes, casework.NodeOwner, "", func(hash string, decode func(any) error) (bool, error) {
		var id string
		if err := decode(&id); err != nil {
			return false, err
		}
		m, err := indexRowOf(tx, casework.HandoffID(id))
		if errors.Is(err, casework.NotFound) { // erased
			return true, nil
		}
		if m.State == referral.OutsideSent || m.State == referral.OutsideAnswered {
			list = append(list, access.CodeEntrance("reply-code", table.ReplyCodes, hash, "", m.At))
		}
		return true, err
	})
	return list, err
}
