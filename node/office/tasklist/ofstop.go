package tasklist

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

// ofPaper returns the head's task if the person has said "stop", or has died, while a partner has a
// letter about them. No node can fetch paper back.
func (r *reader) ofPaper(e TaskItem, to disclosure.Recipient) ([]AssignedTask, error) {
	_, err := disclosure.AuthorizeDisclosure(r.tx, e.Case, to, r.cfg.Clock())
	switch obstacle := disclosure.ObstacleIn(err); {
	case obstacle.IsStop():
		if e.Kind, e.Due = ToStop, e.Since; obstacle == disclosure.Died {
			e.Kind, e.Due = ToTellOfDeath, time.Time{}
		}
		return []AssignedTask{{TaskItem: e, For: Assignees{Roles: []domain.Role{domain.Head}, May: domain.ReadCase}}}, nil
	case obstacle != 0:
		return nil, nil
	}
	return nil, err
}
