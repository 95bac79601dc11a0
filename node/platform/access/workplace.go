package access

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/input/spelling"
	"serasi/node/domain/staffing"
)

// A WorkplaceKind says whether access follows a bed or an enrolment.
type WorkplaceKind string

// The kinds of Workplace.
const (
	AtHouse  WorkplaceKind = "house"
	AtCourse WorkplaceKind = "course"
)

// A Workplace is a house or a course, to which staff can be assigned.
type Workplace struct {
	ID   care.ID       `json:"id"`
	Kind WorkplaceKind `json:"kind" doc:"house or course"`
	Name string        `json:"name"`

	accessEnds time.Time // of a course
}

// resultDays is how long the staff of a course have for entering its results.
const resultDays = 30

// Professions returns who can be assigned. A house takes only the professions that may know where somebody sleeps.
func (w Workplace) Professions() []domain.Role {
	if w.Kind == AtHouse {
		return []domain.Role{staffing.Nurse, staffing.Carer, staffing.Psychologist, staffing.Therapist}
	}
	return []domain.Role{staffing.Instructor, staffing.Companion, staffing.Psychologist, staffing.Therapist, staffing.Nurse, staffing.Carer}
}

// WorkplaceOf finds a house or a course. The error is NotFound.
func WorkplaceOf(tx domain.Tx, id care.ID) (Workplace, error) {
	missing := domain.NotFound.Because("there is no such record")
	if !domain.IsID(string(id)) {
		return Workplace{}, missing
	}
	var dormitory care.Dormitory
	if found, err := care.HousesTable.Get(tx, domain.NodeOwner, id, &dormitory); found || err != nil {
		return Workplace{ID: id, Kind: AtHouse, Name: dormitory.Name}, err
	}
	var row care.CourseDetails
	if found, err := courseDetailsTable.Get(tx, domain.NodeOwner, id, &row); !found || err != nil {
		return Workplace{}, cmp.Or(err, missing)
	}
	course := Workplace{ID: id, Kind: AtCourse, Name: row.Name, accessEnds: row.Until.Plus(resultDays).In(time.UTC)}
	if row.Cancelled {
		course.accessEnds = time.Unix(0, 0).UTC()
	}
	return course, nil
}

var courseDetailsTable = stored.ReadOnly[care.CourseDetails]{Name: table.Courses}

// Workplaces returns the houses and courses to which by is assigned now, houses first.
func (a Authorizer) Workplaces(tx domain.Tx, by domain.Actor) ([]Workplace, error) {
	places := []Workplace{}
	if ProfessionOf(by.Roles) == "" {
		return places, nil
	}
	all, err := assignmentsWith(tx, "")
	for _, s := range all {
		if s.User != by.User || !slices.Contains(by.Roles, s.As) {
			continue
		}
		place, err := WorkplaceOf(tx, s.Place)
		if err != nil {
			return nil, err
		}
		if s.memberAt(place).Holds(a.now()) {
			places = append(places, place)
		}
	}
	slices.SortFunc(places, func(a, b Workplace) int {
		return cmp.Or(cmp.Compare(b.Kind, a.Kind), spelling.CompareLabels(a.Name, b.Name))
	})
	return places, err
}

// Cases returns the cases that have a bed in w, or were ever enrolled in it. The caller asks the authorizer about each.
func (w Workplace) Cases(tx domain.Tx) (ids []domain.CaseID, _ error) {
	if w.Kind == AtCourse {
		return care.EnrolmentsTable.WithPrefix(tx, domain.NodeOwner, string(w.ID)+"/")
	}
	dormitory, err := care.HousesTable.Row(tx, domain.NodeOwner, w.ID)
	for _, bed := range dormitory.Beds {
		use, failed := bedsTable.Row(tx, domain.NodeOwner, bed.ID)
		err = cmp.Or(err, failed)
		if use.Case != "" {
			ids = append(ids, use.Case)
		}
	}
	return ids, err
}

var bedsTable = stored.ReadOnly[care.BedUse]{Name: table.Beds}

// houseOfCase returns "" for a person without a bed. Stays also come from other balai, so this balai's own
// table of beds must agree.
func houseOfCase(tx domain.Tx, id domain.CaseID) (care.ID, error) {
	stays, err := care.StaysTable.Rows(tx, id)
	for _, stay := range stays {
		if stay.Data.Until != "" {
			continue
		}
		use, err := bedsTable.Row(tx, domain.NodeOwner, stay.Data.Bed)
		if err != nil || use == (care.BedUse{Case: id, Stay: stay.ID}) {
			return stay.Data.House, err
		}
	}
	return "", err
}

// coursesOfCase returns the courses of this balai in which a person in its care has no result yet,
// or took part on day. day may be empty.
func coursesOfCase(tx domain.Tx, id domain.CaseID, day domain.Day) (courses []care.ID, _ error) {
	provisions, err := care.ProvisionsTable.Rows(tx, id)
	for _, p := range care.CurrentProvisions(provisions) {
		takesPart := p.Data.State == care.TrainingAttended || day != "" && p.Data.TakesPartOn(day)
		if p.Data.Course == "" || !takesPart {
			continue
		}
		enrolled, failed := care.EnrolmentsTable.Row(tx, domain.NodeOwner, p.Data.Course+"/"+p.ID)
		err = errors.Join(err, failed)
		if enrolled == id {
			courses = append(courses, p.Data.Course)
		}
	}
	if err != nil || len(courses) == 0 {
		return nil, err
	}
	c, err := domain.CaseOf(tx, id)
	if !c.InCare() {
		return nil, err
	}
	return courses, err
}
