package waits

import (
	"serasi/node/casework"
	"serasi/node/casework/standing"
)

// ofPaper returns the head's errand if the person has said "stop" to a partner that has a letter
// about them. No node can fetch paper back.
func (r *reader) ofPaper(e Errand, to standing.Recipient) ([]Wait, error) {
	_, err := standing.MayLeave(r.tx, e.Case, to, r.cfg.Clock())
	switch obstacle := standing.ObstacleIn(err); {
	case obstacle.IsStop():
		e.Kind, e.Due = ToStop, e.Since
		return []Wait{{Errand: e, For: For{Roles: []casework.Role{casework.Head}, May: casework.ReadCase}}}, nil
	case obstacle != 0:
		return nil, nil
	}
	return nil, err
}
