package workshop

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/paging"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// Attending is the state of a training that has no result yet.
const Attending = care.TrainingAttended

// stopped is the one result that needs no course that has begun.
const stopped = "berhenti"

// A CourseParticipant is one line of a class list.
type CourseParticipant struct {
	ID care.ID `json:"id"`
	Recipient
	State string     `json:"state"`
	Since domain.Day `json:"since"`
	Left  bool       `json:"left,omitempty" doc:"The case is closed, so the place is free"`
}

// A seat is the training of one case in a course.
type seat struct {
	provision
	of domain.Case
}

// isTaken holds for a secret case too, as for a bed. The class list leaves out everybody whom
// its reader may not name, so only a reader of all other cases can tell that one is secret.
func (x seat) isTaken() bool { return x.Data.State == Attending && x.of.State != domain.Closed }

func takenPlaces(tx domain.Tx, course care.ID) (int, error) {
	seats, err := takenSeats(tx, course)
	return len(seats), err
}

func takenSeats(tx domain.Tx, course care.ID) ([]seat, error) {
	seats, err := seatsOf(domain.UnguardedTx(tx), course, everyCase)
	return slices.DeleteFunc(seats, func(x seat) bool { return !x.isTaken() }), err
}

func seatsOf(tx domain.Tx, course care.ID, wanted caseFilter) (seats []seat, err error) {
	prefix := string(course) + "/"
	err = care.EnrolmentsTable.Scan(tx, domain.NodeOwner, prefix, func(id string, decode func(*domain.CaseID) error) (bool, error) {
		row, same := strings.CutPrefix(id, prefix)
		var owner domain.CaseID
		if err := decode(&owner); err != nil || !same {
			return false, err
		}
		if ok, err := wanted(owner); !ok {
			return true, err
		}
		c, r, err := provisionOf(tx, owner, care.ID(row))
		if errors.Is(err, domain.NotFound) {
			return true, nil
		}
		seats = append(seats, seat{r, c})
		return true, err
	})
	return seats, err
}

func (s *Service) classList(tx *domain.GuardedTx, by domain.Actor, id care.ID) (CourseView, error) {
	c, taken, err := loadCourse(tx, id)
	if err != nil {
		return CourseView{}, err
	}
	v := s.courseView(c, taken)
	seats, err := seatsOf(tx, id, openFor(tx, domain.ReadCase, access.Assist))
	for _, x := range seats {
		who, err := s.recipient(tx, by, x.of)
		if err != nil {
			return v, err
		}
		if who.Case != "" {
			p := CourseParticipant{x.ID, who, x.Data.State, x.Data.Since, x.of.State == domain.Closed}
			v.Participants = append(v.Participants, p)
		}
	}
	slices.SortStableFunc(v.Participants, func(a, b CourseParticipant) int { return cmp.Compare(a.Name, b.Name) })
	return v, err
}

// Course returns a course with its class list.
func (s *Service) Course(ctx context.Context, by domain.Actor, id care.ID) (v CourseView, err error) {
	err = s.cfg.ForReading().Read(ctx, by, access.RunCourses, "course", func(tx *domain.GuardedTx) (err error) {
		v, err = s.classList(tx, by, id)
		return err
	})
	return v, err
}

// ClassTable returns the class list to be taken away.
func (s *Service) ClassTable(ctx context.Context, by domain.Actor, id care.ID, lang domain.Language) (paging.Table, error) {
	t := paging.New("peserta", lang, "Kursus|Kasus|Keadaan|Sejak", "Course|Case|State|Since")
	v, err := s.Course(ctx, by, id)
	for _, p := range v.Participants {
		t.Rows = append(t.Rows, []string{v.Name, p.Number, inWords(p.State, lang), string(p.Since)})
	}
	return t, err
}

// A Participation enrols a person, or records how the course went for them.
type Participation struct {
	State string     `json:"state,omitempty" doc:"mengikuti if left out; lulus, bekerja, usaha or berhenti"`
	Day   domain.Day `json:"day,omitempty" doc:"Today if left out"`
}

// SetParticipant gives the person of a case that by works with a place in a course, or
// records their result. The error is Conflict if the course has no free place, or cannot have that result.
func (s *Service) SetParticipant(
	ctx context.Context, by domain.Actor, id domain.CaseID, course care.ID, in Participation,
) (v CourseView, err error) {
	state, day := cmp.Or(in.State, Attending), cmp.Or(in.Day, s.cfg.Today())
	err = s.cfg.Write(ctx, by, access.RunCourses, "provision", func(tx *domain.GuardedTx) error {
		of, err := openToAdd(tx, id)
		if err != nil {
			return err
		}
		c, taken, err := loadCourse(tx, course)
		seats, unread := seatsOf(tx, c.ID, func(of domain.CaseID) (bool, error) { return of == id, nil })
		x, enrolled := domain.First(seats, func(x seat) bool { return x.Case == id })
		var f domain.Checker
		f.OneOf("state", state, care.ProvisionStates(care.ProvisionTraining)...)
		s.checkPast(&f, day, x.Data.Asked)
		if err := cmp.Or(domain.JoinFieldErrors(f...), err, unread); err != nil {
			return err
		}
		if err := c.allows(x, state, day, taken); err != nil {
			return err
		}
		if !enrolled {
			x.Case, x.Data = id, care.Provision{Kind: care.ProvisionTraining, Item: c.Name, Asked: day, Course: course}
			if state != Attending { // whoever has a result took part
				x.Data.Asked = c.From
			}
		}
		if x.Data.State != state || in.Day != "" {
			x.Data = x.Data.WithResult(state, day)
		}
		if err := s.cfg.Cases.SaveProvision(tx, by.User, &x.provision); err != nil {
			return err
		}
		if err := care.EnrolmentsTable.Put(tx, domain.NodeOwner, course+"/"+x.ID, id); err != nil {
			return err
		}
		if state == Attending || !enrolled {
			if err := s.keepOnePlace(tx, of, course); err != nil {
				return err
			}
		}
		v, err = s.classList(tx, by, course)
		return err
	})
	return v, err
}

// allows returns why a seat, which may be new, cannot come to a state on a day, or nil. Whoever was
// forgotten is enrolled with a day on which the course still ran, or by their result.
func (c Course) allows(x seat, state string, day domain.Day, taken int) error {
	switch {
	case state == Attending && !x.isTaken() && (c.phase(day) == Over || taken >= c.Places):
		return domain.Conflict.Because("this course has no free place")
	case state == Attending:
		return nil
	case x.ID == "" && (c.Cancelled || day < c.From):
		return domain.Conflict.Because("this person is not enrolled in the course; enrol them first, with the day on which they began")
	case state == stopped:
		return nil
	case c.Cancelled && (x.Data.State == Attending || x.Data.State == stopped):
		return domain.Conflict.Because("this course was cancelled, so nobody has finished it")
	case day < c.From:
		return domain.Conflict.Because("the course had not begun on that day, so it has no result yet")
	}
	return nil
}

// Results returns the states that a participant can be given today, the usual one first.
func (v CourseView) Results() []string {
	if v.Phase == Planned || v.Cancelled {
		return []string{stopped, Attending}
	}
	states := care.ProvisionStates(care.ProvisionTraining)
	return slices.Concat(states[1:], states[:1])
}

// keepOnePlace refuses a second place for one person. The place of a secret case refuses nobody who may
// not know of it: it is freed instead.
func (s *Service) keepOnePlace(tx *domain.GuardedTx, c domain.Case, course care.ID) error {
	all, err := domain.CasesIncludingConfidential(tx, c)
	if err != nil || len(all) == 1 {
		return err
	}
	known, err1 := c.OwnCases(tx)
	seats, err2 := takenSeats(tx, course)
	seats = slices.DeleteFunc(seats, func(x seat) bool { return !x.of.Among(all[1:]) })
	switch err := cmp.Or(err1, err2); {
	case err != nil || len(seats) == 0:
		return err
	case slices.ContainsFunc(seats, func(x seat) bool { return x.of.Among(known) }):
		return domain.Conflict.Because("this person has a place in the course already, in another of their cases")
	}
	return feature.Raise(s.cfg.Facts, tx, feature.Joined{Cases: [2]domain.Case{c, seats[0].of}})
}
