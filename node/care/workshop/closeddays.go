package workshop

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// tellOfClosedDays tells those who must move a fitting or a lesson, and ring up whoever was to come.
func (s *Service) tellOfClosedDays(tx domain.Tx, changed feature.ChangedCalendar) error {
	days := changed.Now.ClosedSince(changed.Was, s.cfg.Today())
	if days == nil {
		return nil
	}
	if err := s.tellOfFittings(tx, table.Provisions, days); err != nil {
		return err
	}
	if err := s.tellOfFittings(tx, table.WorkOrders, days); err != nil {
		return err
	}
	return s.tellOfLessons(tx, days)
}

func (s *Service) tellOfFittings(tx domain.Tx, in table.Name, days []domain.Day) error {
	var met []Order
	note := func(o Order) {
		if o.Data.IsAwaited() && slices.Contains(days, o.Data.Work.Appointment) {
			met = append(met, o)
		}
	}
	var err error
	if in == table.WorkOrders {
		err = workOrdersTable.All(tx, func(_, _ string, o Order) error {
			note(o)
			return nil
		})
	} else {
		err = care.ProvisionsTable.All(tx, func(_, _ string, r care.Record[care.Provision]) error {
			note(Order{Record: r})
			return nil
		})
	}
	for _, o := range met {
		n := access.Notice{Number: Reference(o.Record), Day: o.Data.Work.Appointment, About: "/bengkel/" + string(o.ID)}
		makers := []domain.Role{staffing.Therapist, staffing.Instructor}
		var c domain.Case
		if in == table.Provisions {
			if c, err = domain.CaseOf(tx, o.Case); err != nil {
				return err
			}
			if n.Case = c.ID; c.NeedsGrant() {
				makers = nil
			}
		}
		if c.State == domain.HandedOver {
			continue
		}
		if err := access.TellOfClosedDay(tx, s.cfg.Now(), n, []domain.UserID{c.Lead}, makers...); err != nil {
			return err
		}
	}
	return err
}

// ClosedOn returns the first of some days on which the course would have met, or "".
func (c Course) ClosedOn(days []domain.Day) domain.Day {
	day, _ := domain.First(days, func(d domain.Day) bool { return !c.Cancelled && c.From <= d && d <= c.Until })
	return day
}

// tellOfLessons tells the instructors, who see the class before. On its first day they have not, so
// then the lead of each participant is told too.
func (s *Service) tellOfLessons(tx domain.Tx, days []domain.Day) error {
	courses, err := CoursesTable.Rows(tx, domain.NodeOwner)
	for _, course := range courses {
		n := access.Notice{Number: course.Name, Day: course.ClosedOn(days), About: "/kursus/" + string(course.ID)}
		if n.Day == "" {
			continue
		}
		seats, err := seatsOf(tx, course.ID, everyCase)
		if err != nil {
			return err
		}
		err = access.TellOfClosedDay(tx, s.cfg.Now(), n, nil, staffing.Instructor)
		if err != nil {
			return err
		}
		for _, x := range seats {
			if n.Case, n.Number = x.of.ID, x.of.Number; n.Day == course.From && x.isTaken() {
				if err := access.TellOfClosedDay(tx, s.cfg.Now(), n, []domain.UserID{x.of.Lead}); err != nil {
					return err
				}
			}
		}
	}
	return err
}
