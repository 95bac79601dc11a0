package shift

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// vocational is the component of ATENSI under which a course counts.
const vocational = "K5"

// An AttendanceList is a course on one day.
type AttendanceList struct {
	Name   string     `json:"name"`
	Day    domain.Day `json:"day"`
	People []Attendee `json:"people" doc:"The participants of that day whom you help or lead, by name"`
}

// An Attendee is one participant.
type Attendee struct {
	Person  caseload.Assisted `json:"person"`
	Present bool              `json:"present,omitempty" doc:"The service of that day is recorded"`
	Away    bool              `json:"away,omitempty" doc:"By the roll call or a transfer, the person was not at the balai that day"`
}

// Attendance says who came to a course. It leaves alone whoever is in neither list.
type Attendance struct {
	Day     domain.Day      `json:"day,omitempty" maxLength:"10" doc:"Without it: today"`
	Present []domain.CaseID `json:"present,omitempty" doc:"Each gets one service for that day"`
	Absent  []domain.CaseID `json:"absent,omitempty" doc:"Takes back a service that you recorded today or yesterday"`
}

// A GroupSession is one service that several people got together.
type GroupSession struct {
	Day       domain.Day      `json:"day,omitempty" doc:"Without it: today"`
	Activity  string          `json:"activity" doc:"It goes into every file, so it names nobody"`
	Component string          `json:"component" doc:"One that your profession works on, such as K4b"`
	Present   []domain.CaseID `json:"present"`
}

// A class is a course on one day, with the participants that the user may see. That of a group session has only its service.
type class struct {
	course  workshop.Course
	isOwn   bool // the user is assigned to it; others must give vocational services to the person
	service care.Service
	people  map[domain.CaseID]*caseload.AssistedCase

	formerNames []string // of the course, when these people enrolled
}

func (r request) class(id care.ID, day domain.Day) (c class, _ error) {
	place, err1 := access.WorkplaceOf(r.tx, id)
	day, err2 := r.recentDay(day)
	if err := cmp.Or(err1, err2); err != nil {
		return c, err
	}
	missing := domain.NotFound.Because("there is no such record")
	course, err1 := workshop.CoursesTable.Need(r.tx, domain.NodeOwner, id, missing)
	ids, err2 := place.Cases(r.tx)
	own, err3 := access.Authorizer{Clock: r.base.Clock}.Workplaces(r.tx, r.by)
	if err := cmp.Or(err1, err2, err3); err != nil {
		return c, err
	}
	c = class{
		course:  course,
		isOwn:   slices.ContainsFunc(own, func(w access.Workplace) bool { return w.ID == id }),
		service: care.Service{Day: day, Component: vocational, Activity: course.Name, Course: id},
		people:  map[domain.CaseID]*caseload.AssistedCase{},
	}
	for _, one := range ids {
		if err := r.addParticipant(&c, one); err != nil {
			return c, err
		}
	}
	return c, nil
}

func (r request) addParticipant(to *class, id domain.CaseID) error {
	person, err := r.open(id)
	if person == nil || err != nil {
		return err
	}
	provisions, err := care.ProvisionsTable.Rows(r.tx, id)
	day := to.service.Day
	place, attends := domain.First(care.CurrentProvisions(provisions), func(p care.Record[care.Provision]) bool {
		return p.Data.Course == to.course.ID && p.Data.TakesPartOn(day)
	})
	hadCome := domain.DayOf(person.Case().Opened.In(r.base.Zone)) <= day
	if attends && hadCome && (to.isOwn || slices.Contains(person.Components(), vocational)) {
		to.people[id] = person
		if !slices.Contains(to.formerNames, place.Data.Item) {
			to.formerNames = append(to.formerNames, place.Data.Item)
		}
	}
	return err
}

// forAttendanceOn gives the staff of a course that day's participants. class refuses a day that is not recent before it opens a case.
func (s *Service) forAttendanceOn(by domain.Actor, day domain.Day) domain.Actor {
	by.AttendanceDay = cmp.Or(day, s.base.Today())
	return by
}

// wasAway is true from the day on which an absence began to the day before the return.
func (r request) wasAway(c domain.Case, day domain.Day) (bool, error) {
	if departed, err := r.departedBy(c, day); departed != nil || err != nil {
		return departed != nil, err
	}
	absence, err := r.recordedAbsence(c.ID, day)
	return absence != nil, err
}

// isRecordedBy reports whether a service is that of c. One without a course, as earlier releases wrote them, is known by its name.
func (c class) isRecordedBy(s care.Service) bool {
	if s.Day != c.service.Day {
		return false
	}
	if s.Course != "" && c.service.Course != "" {
		return s.Course == c.service.Course
	}
	isCalled := func(name string) bool { return strings.EqualFold(s.Activity, name) }
	return s.Component == c.service.Component && (isCalled(c.service.Activity) || slices.ContainsFunc(c.formerNames, isCalled))
}

// recorded returns the id of the service that this balai has recorded for a class, or "".
func (r request) recorded(id domain.CaseID, c class) (care.ID, error) {
	all, err := care.ServicesTable.Rows(r.tx, id)
	if err != nil {
		return "", err
	}
	same, _ := domain.First(all, func(x care.Record[care.Service]) bool { return x.Balai == r.base.Balai && c.isRecordedBy(x.Data) })
	return same.ID, r.audit(id)
}

// Attendance returns the list of a course for a day; "" is today. The error is Invalid, NotFound or Forbidden.
func (s *Service) Attendance(ctx context.Context, by domain.Actor, id care.ID, day domain.Day) (out AttendanceList, err error) {
	err = s.read(ctx, s.forAttendanceOn(by, day), ofAttendance, func(r request) error {
		c, err := r.class(id, day)
		out = AttendanceList{Name: c.course.Name, Day: c.service.Day, People: []Attendee{}}
		for _, one := range c.people {
			person, err1 := one.Person()
			service, err2 := r.recorded(one.ID(), c)
			away, err3 := r.wasAway(one.Case(), c.service.Day)
			err = cmp.Or(err, err1, err2, err3)
			out.People = append(out.People, Attendee{Person: person, Present: service != "", Away: away})
		}
		return err
	})
	slices.SortFunc(out.People, func(a, b Attendee) int {
		return cmp.Or(cmp.Compare(a.Person.Name, b.Person.Name), cmp.Compare(a.Person.Number, b.Person.Number))
	})
	return stored.ZeroOnError(out, err)
}

func itself(id domain.CaseID) domain.CaseID { return id }

// RecordAttendance saves the whole list or nothing. The error is Invalid with the fields, NotFound or Forbidden.
func (s *Service) RecordAttendance(ctx context.Context, by domain.Actor, id care.ID, in Attendance) error {
	return s.write(ctx, s.forAttendanceOn(by, in.Day), ofAttendance, func(r request) error {
		c, err := r.class(id, in.Day)
		if err := cmp.Or(err, checkList("present", slices.Concat(in.Present, in.Absent), itself)); err != nil {
			return err
		}
		if day := c.service.Day; c.course.Cancelled || day < c.course.From || day > c.course.Until {
			return domain.JoinFieldErrors(domain.FieldError{Field: "day", Words: "the course does not run on that day"})
		}
		for _, one := range in.Present {
			if err := r.markPresent(c.people[one], c); err != nil {
				return err
			}
		}
		for _, one := range in.Absent {
			if err := r.markAbsent(c.people[one], c); err != nil {
				return err
			}
		}
		return nil
	})
}

func (r request) markPresent(person *caseload.AssistedCase, c class) error {
	if person == nil {
		return notListed("present")
	}
	if service, err := r.recorded(person.ID(), c); service != "" || err != nil {
		return err
	}
	return person.AddSession(c.service)
}

func (r request) markAbsent(person *caseload.AssistedCase, c class) error {
	if person == nil {
		return notListed("absent")
	}
	service, err := r.recorded(person.ID(), c)
	if service == "" || err != nil {
		return err
	}
	err = person.TakeBackSession(service)
	if errors.Is(err, domain.NotFound) || errors.Is(err, domain.Conflict) {
		return domain.JoinFieldErrors(domain.FieldError{
			Field: "absent", Words: "only whoever recorded an attendance takes it back, until the next day; ask the social worker",
		})
	}
	return err
}

// RecordGroupSession gives each person one service, unless they have that activity on that day already. It saves all or nothing.
// The error is Invalid with the fields, or Forbidden.
func (s *Service) RecordGroupSession(ctx context.Context, by domain.Actor, in GroupSession) error {
	return s.write(ctx, by, ofAttendance, func(r request) error {
		day, err := s.recentDay(in.Day)
		if err := cmp.Or(err, in.check()); err != nil {
			return err
		}
		service := care.Service{Day: day, Component: in.Component, Activity: strings.TrimSpace(in.Activity)}
		for _, id := range in.Present {
			person, err := r.open(id)
			if err != nil {
				return err
			}
			if person != nil && !slices.Contains(person.Components(), in.Component) {
				return domain.JoinFieldErrors(
					domain.FieldError{Field: "component", Words: "is not a service that your profession gives to all these people"},
				)
			}
			if err := r.markPresent(person, class{service: service}); err != nil {
				return err
			}
		}
		return nil
	})
}

func (in GroupSession) check() error {
	var faults domain.Checker
	faults.Need("activity", in.Activity, domain.MaxValue)
	faults.OneOf("component", in.Component, care.Components...)
	if len(in.Present) == 0 {
		faults.Addf("present", "is missing")
	}
	return cmp.Or(domain.JoinFieldErrors(faults...), checkList("present", in.Present, itself))
}
