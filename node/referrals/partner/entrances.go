package partner

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
)

// replyCodes keeps the codes that open a letter. The review after a restore gets only the day of
// each, because the partner of a secret case would tell why it is secret.
var replyCodes = feature.TableHooks{Table: table.ReplyCodes, Opens: func(tx domain.Tx, id string) (string, time.Time, error) {
	m, err := indexRowOf(tx, domain.HandoffID(id))
	if err == nil && m.State != referral.OutsideSent && m.State != referral.OutsideAnswered {
		err = errNoLetter
	}
	return "", m.At, err
}}
