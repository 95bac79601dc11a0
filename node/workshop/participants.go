package workshop

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/listing"
	"serasi/node/casework/table"
)

// Attending is the state of a training that has no result yet.
const Attending = "mengikuti"

// A CourseParticipant is one line of a class list.
type CourseParticipant struct {
	ID care.ID `json:"id"`
	Recipient
	State string       `json:"state"`
	Since casework.Day `json:"since"`
	Left  bool         `json:"left,omitempty" doc:"The case is closed, so the place is free"`
}

// A seat is the training of one case in a course.
type seat struct {
	provision
	of casework.Case
}

// isTaken holds for a secret case too, as for a bed. The class list leaves out everybody whom
// its reader may not name, so only a reader of all other cases can tell that one is secret.
func (x seat) isTaken() bool { return x.Data.State == Attending && x.of.State != casework.Closed }

func seatsOf(tx casework.Tx, course care.ID) (seats []seat, err error) {
	prefix := string(course) + "/"
	err = tx.Each(table.Enrolments, casework.NodeOwner, prefix, func(id string, decode func(any) error) (bool, error) {
		row, same := strings.CutPrefix(id, prefix)
		var owner casework.CaseID
		if err := decode(&owner); err != nil || !same {
			return false, err
		}
		c, r, err := provisionOf(tx, owner, care.ID(row))
		if errors.Is(err, casework.NotFound) {
			return true, nil
		}
		seats = append(seats, seat{r, c})
		return true, err
	})
	return seats, err
}

func (s *Service) classList(tx casework.Tx, by casework.Actor, id care.ID) (CourseView, error) {
	c, seats, err := loadCourse(tx, id)
	v := s.courseView(c, seats)
	for _, x := range seats {
		who, err := s.recipient(tx, by, x.of)
		if err != nil {
			return v, err
		}
		if who.Case != "" {
			p := CourseParticipant{x.ID, who, x.Data.State, x.Data.Since, x.of.State == casework.Closed}
			v.Participants = append(v.Participants, p)
		}
	}
	slices.SortStableFunc(v.Participants, func(a, b CourseParticipant) int { return cmp.Compare(a.Name, b.Name) })
	return v, err
}

// Course returns a course with its class list.
func (s *Service) Course(ctx context.Context, by casework.Actor, id care.ID) (v CourseView, err error) {
	err = s.read(ctx, by, access.RunCourses, "course", func(tx casework.Tx) (err error) {
		v, err = s.classList(tx, by, id)
		return err
	})
	return v, err
}

// ClassTable returns the class list to be taken away.
func (s *Service) ClassTable(ctx context.Context, by casework.Actor, id care.ID, lang casework.Language) (listing.Table, error) {
	t := listing.New("peserta", lang, "Kursus|Kasus|Keadaan|Sejak", "Course|Case|State|Since")
	v, err := s.Course(ctx, by, id)
	for _, p := range v.Participants {
		t.Rows = append(t.Rows, []string{v.Name, p.Number, p.State, string(p.Since)})
	}
	return t, err
}

// A Participation enrols a person, or records how the course went for them.
type Participation struct {
	State string       `json:"state,omitempty" doc:"mengikuti if left out; lulus, bekerja, usaha or berhenti"`
	Day   casework.Day `json:"day,omitempty" doc:"Today if left out"`
}

// SetParticipant gives the person of a case that by works with a place in a course, or
// records their result. The error is Conflict if the course has no free place.
func (s *Service) SetParticipant(
	ctx context.Context, by casework.Actor, id casework.CaseID, course care.ID, in Participation,
) (v CourseView, err error) {
	state, day := cmp.Or(in.State, Attending), cmp.Or(in.Day, s.today())
	err = s.write(ctx, by, access.RunCourses, func(tx casework.Tx, line *casework.Line) error {
		line.Case = id
		if _, err := s.caseToAddTo(tx, by, id); err != nil {
			return err
		}
		c, seats, err := loadCourse(tx, course)
		x, enrolled := casework.First(seats, func(x seat) bool { return x.Case == id })
		var f casework.Checker
		f.OneOf("state", state, care.ProvisionStates(care.ProvisionTraining)...)
		s.checkPast(&f, day, x.Data.Asked)
		if err := cmp.Or(casework.Faulty(f...), err); err != nil {
			return err
		}
		if state == Attending && !x.isTaken() && s.courseView(c, seats).Free == 0 {
			return casework.Conflict.Because("this course has no free place")
		}
		if !enrolled {
			x.Case, x.Data = id, care.Provision{Kind: care.ProvisionTraining, Item: c.Name, Asked: day, Course: course}
		}
		if x.Data.State != state || in.Day != "" {
			x.Data.State, x.Data.Since = state, day
		}
		if err := s.cfg.Cases.SaveProvision(tx, by.User, &x.provision); err != nil {
			return err
		}
		if err := tx.Put(table.Enrolments, casework.NodeOwner, string(course+"/"+x.ID), id); err != nil {
			return err
		}
		v, err = s.classList(tx, by, course)
		return err
	})
	return v, err
}
