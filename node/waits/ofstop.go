package waits

import (
	"time"

	"serasi/node/casework"
	"serasi/node/casework/standing"
)

// ofPaper returns the head's errand if the person has said "stop", or has died, while a partner has a
// letter about them. No node can fetch paper back.
func (r *reader) ofPaper(e Errand, to standing.Recipient) ([]Wait, error) {
	_, err := standing.MayLeave(r.tx, e.Case, to, r.cfg.Clock())
	switch obstacle := standing.ObstacleIn(err); {
	case obstacle.IsStop():
		if e.Kind, e.Due = ToStop, e.Since; obstacle == standing.Died {
			e.Kind, e.Due = ToTellOfDeath, time.Time{}
		}
		return []Wait{{Errand: e, For: For{Roles: []casework.Role{casework.Head}, May: casework.ReadCase}}}, nil
	case obstacle != 0:
		return nil, nil
	}
	return nil, err
}
