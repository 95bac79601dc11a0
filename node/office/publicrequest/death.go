package publicrequest

import (
	"errors"

	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// answerDeath calls off the appointments about a case, so that no code sends for the dead. Their requests
// and codes stay: the family may still write.
func (s *Service) answerDeath(tx domain.Tx, d feature.Death) error {
	if d.Case.Died == "" {
		return nil
	}
	var booked []ID
	err := appointmentsTable.Scan(tx, domain.NodeOwner, string(s.cfg.Today()), func(_ string, decode func(*[]ID) error) (bool, error) {
		var ids []ID
		err := decode(&ids)
		booked = append(booked, ids...)
		return true, err
	})
	if err != nil {
		return err
	}
	for _, id := range booked {
		switch r, failed := load(tx, id); {
		case errors.Is(failed, errNoRequest):
		case failed != nil:
			return failed
		case r.Case == d.Case.ID:
			if err := r.callOff(); err != nil {
				return err
			}
			if err := s.sendRecall(r, r.TakenFrom, false); err != nil {
				return err
			}
			if err := r.save(); err != nil {
				return err
			}
		}
	}
	return nil
}
