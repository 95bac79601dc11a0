package partner

import (
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// replyCodes keeps the codes that open a letter. The review after a restore gets only the day of
// each, because the partner of a secret case would tell why it is secret.
var replyCodes = room.Keeper{Table: table.ReplyCodes, Opens: func(tx casework.Tx, id string) (string, time.Time, error) {
	m, err := indexRowOf(tx, casework.HandoffID(id))
	if err == nil && m.State != referral.OutsideSent && m.State != referral.OutsideAnswered {
		err = errNoLetter
	}
	return "", m.At, err
}}
