package publicrequest

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// callOff frees the appointment of r, and lets the code say so to whoever could see the appointment.
func (r *record) callOff() error {
	was, ofCase := r.Appointment, r.MeetsOfCase
	if was.Day == "" {
		return nil
	}
	err := r.hold(Appointment{})
	r.Cancelled, r.MeetsOfCase = was, ofCase
	return err
}

func (s *Service) cancelOnClosedDays(tx domain.Tx, changed feature.ChangedCalendar) error {
	days := changed.Now.ClosedSince(changed.Was, s.cfg.Today())
	booked, err := s.bookedAhead(tx, func(a Appointment) bool { return slices.Contains(days, a.Day) })
	if err != nil {
		return err
	}
	return s.cancelAll(booked)
}

// bookedAhead returns the requests with an appointment that is still to come, and that closed picks.
func (s *Service) bookedAhead(tx domain.Tx, closed func(Appointment) bool) (booked []*record, err error) {
	var all []ID
	err = appointmentsTable.Scan(tx, domain.NodeOwner, string(s.cfg.Today()), func(key string, decode func(*[]ID) error) (bool, error) {
		var ids []ID
		err := decode(&ids)
		if a := ParseAppointment(key); closed(a) && a.In(s.cfg.Zone).After(s.cfg.Now()) {
			all = append(all, ids...)
		}
		return true, err
	})
	for _, id := range all {
		r, err := load(tx, id)
		if err != nil {
			return nil, err
		}
		booked = append(booked, r)
	}
	return booked, err
}

// cancelAll calls off the appointments of some requests. Few askers look at their code again, so
// each request also waits for staff to ring up.
func (s *Service) cancelAll(booked []*record) error {
	for _, r := range booked {
		if err := r.callOff(); err != nil {
			return err
		}
		if err := r.waitAtLatest(s.cfg.Now()); err != nil {
			return err
		}
		if at := r.Cancelled.In(s.cfg.Zone); at.Before(r.Due) {
			r.Due = at
		}
		r.ToCall = true
		if err := r.save(); err != nil {
			return err
		}
	}
	return nil
}

// Cards returns the cards of all requests. The caller decides who may know of each.
func Cards(tx domain.Tx) (cards []Card, err error) {
	stored, err := allCards(tx)
	for _, c := range stored {
		cards = append(cards, c.Card)
	}
	return cards, err
}
