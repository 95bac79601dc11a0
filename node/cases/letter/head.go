package letter

import "serasi/node/domain"

// HeadToday returns the letterhead, for papers of other features that are no numbered letters. It is zero if there is none.
func (svc *Service) HeadToday(tx domain.Tx) (Letterhead, error) {
	s, err := svc.settings(tx)
	head, _ := s.HeadOn(svc.today())
	return head, err
}
