package workshop

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// The notes of a device or a place that the node has ended. They go into the file, which is Indonesian.
const (
	endedByDeath  = "Penerima meninggal dunia"
	endedAsDouble = "Orang yang sama sudah terdaftar di kursus ini"
)

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Tables: s.tableHooks(), Shares: s.shares(), Run: s.Run, Tasks: Tasks()}
}

// eventHandlers returns the handlers of domain events.
func (s *Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Follows(s.answerDeath),
		Handover:        feature.Follows(s.answerHandover),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("a place is free with its case, and people go home while their wheelchair is made"),
		Joined:          feature.Follows(s.answerJoined),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("waits gives a device to whoever else makes them"),
		ChangedCalendar: feature.Follows(s.tellOfClosedDays),
		Retracted:       feature.Ignore[feature.Retracted]("an order is withdrawn once its device is no longer in the file"),
	}
}

// answerDeath cancels devices with their fittings and orders, and frees places. If the death is taken
// back they go on, but an order has to be placed again.
func (s *Service) answerDeath(tx domain.Tx, d feature.Death) error {
	c, all, err := provisionsOf(tx, d.Case.ID)
	if err != nil {
		return err
	}
	for _, r := range all {
		switch {
		case c.Died != "" && r.Data.IsUnderWay():
			if err := s.end(tx, r, c.Died, endedByDeath); err != nil {
				return err
			}
		case c.Died == "" && r.Data.Work.Note == endedByDeath:
			if err := s.resume(tx, r); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Service) end(tx domain.Tx, r provision, day domain.Day, why string) (err error) {
	p, day := &r.Data, max(day, r.Data.Since)
	if p.Kind != care.ProvisionAid {
		p.Asked, p.State, p.Since = p.DayOf(care.Asked), stopped, day
	} else if *p = p.AtStep(care.Cancelled, day); IsOpen(p.Order) {
		err = s.withdraw(tx, OrderOf(r, s.cfg.Balai))
		if err != nil {
			return err
		}
		p.Order.State = Withdrawn
	}
	p.Work.Appointment, p.Work.Hour, p.Work.Note = "", "", why
	return s.saveAsNode(tx, r)
}

// resume leaves a place ended if somebody else has got it meanwhile.
func (s *Service) resume(tx domain.Tx, r provision) error {
	p := &r.Data
	switch p.Work.Note = ""; p.State {
	case care.Cancelled:
		s.followWork(p)
	case stopped:
		c, taken, err := loadCourse(tx, p.Course)
		if err != nil && !errors.Is(err, domain.NotFound) {
			return err
		}
		if err != nil || taken < c.Places { // a training need not be a course of ours
			p.State, p.Since = Attending, p.DayOf(care.Asked)
		}
	}
	return s.saveAsNode(tx, r)
}

func (s *Service) saveAsNode(tx domain.Tx, r provision) error {
	line := nodeLine()
	line.Case, line.What = r.Case, "provision"
	if err := s.cfg.Cases.SaveProvision(tx, "", &r); err != nil {
		return err
	}
	return s.cfg.Record(tx, line)
}

// answerHandover withdraws the orders of a case: the balai that has it now orders for itself.
func (s *Service) answerHandover(tx domain.Tx, h feature.Handover) error {
	all, err := care.ProvisionsTable.Rows(tx, h.Case.ID)
	if err != nil {
		return err
	}
	for _, r := range all {
		if order := OrderOf(r, s.cfg.Balai); IsOpen(order) {
			if err := s.withdrawUnwanted(tx, placedOrder{Order: order, Case: r.Case, Row: r.ID}); err != nil {
				return err
			}
		}
	}
	return nil
}

// answerJoined leaves one person one place in each course: the one that was taken first.
func (s *Service) answerJoined(tx domain.Tx, j feature.Joined) error {
	cases, err := domain.CasesIncludingConfidential(tx, j.Cases[0])
	if err != nil || j.Apart {
		return err
	}
	var seats []seat
	for _, one := range cases {
		c, all, err := provisionsOf(tx, one.ID)
		if err != nil {
			return err
		}
		for _, r := range all {
			if x := (seat{r, c}); x.isTaken() && r.Data.Course != "" {
				seats = append(seats, x)
			}
		}
	}
	slices.SortStableFunc(seats, func(a, b seat) int {
		return cmp.Or(a.Written.Compare(b.Written), cmp.Compare(a.of.Number, b.of.Number))
	})
	sameCourse := func(a, b seat) bool { return a.Data.Course == b.Data.Course }
	return feature.Doubles(tx, seats, func(x seat) domain.Case { return x.of }, sameCourse, func(x, _ seat) error {
		if err := s.end(tx, x.provision, s.cfg.Today(), endedAsDouble); err != nil {
			return err
		}
		return tx.Delete(table.Enrolments, domain.NodeOwner, string(x.Data.Course+"/"+x.ID))
	})
}
