package request

import (
	"errors"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// answerDeath calls off the appointments about a case, so that no code sends for the dead. Their requests
// and codes stay: the family may still write.
func (s *Service) answerDeath(tx casework.Tx, d room.Death) error {
	if d.Case.Died == "" {
		return nil
	}
	var booked []ID
	err := tx.Each(table.Appointments, casework.NodeOwner, string(s.cfg.Today()), func(_ string, decode func(any) error) (bool, error) {
		var ids []ID
		err := decode(&ids)
		booked = append(booked, ids...)
		return true, err
	})
	for _, id := range booked {
		switch r, failed := load(tx, id); {
		case errors.Is(failed, errNoRequest):
		case failed != nil:
			err = errors.Join(err, failed)
		case r.Case == d.Case.ID:
			err = errors.Join(err, r.callOff(), s.sendRecall(r, r.TakenFrom, false), r.save())
		}
	}
	return err
}
