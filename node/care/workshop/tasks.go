package workshop

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// The kinds of task of the workshop and the courses.
const (
	DeviceAsked       = "device asked"       // nobody has measured, or made an appointment
	DeviceDue         = "device due"         // the promised day is near or past
	DeviceAppointment = "device appointment" // somebody comes to be measured or fitted
	DeviceSent        = "device sent"        // another balai has made it, and the person does not have it yet
	DeviceUnplaced    = "device unplaced"    // its order came to nothing
	DeviceStopped     = "device stopped"     // the balai that ordered it here is gone, or has lost the order
	CourseResult      = "course result"      // a course is over, and a participant has no result
)

var taskKinds = map[string]todo.Kind{
	DeviceAsked:       {Harm: todo.HarmCare},
	DeviceDue:         {Harm: todo.HarmCare},
	DeviceAppointment: {Harm: todo.HarmCare, Booking: "fitting"},
	DeviceSent:        {Harm: todo.HarmCare},
	DeviceUnplaced:    {Harm: todo.HarmCare},
	DeviceStopped:     {Harm: todo.HarmCare, Acknowledged: true},
	CourseResult:      {Harm: todo.HarmRoutine},
}

// Tasks returns what the feature adds to the task lists.
func Tasks() todo.Provider {
	return todo.Provider{
		Kinds: taskKinds,
		Sources: []todo.Source{
			todo.Rows(care.ProvisionsTable.ReadOnly, ofProvision, todo.UnderCases),
			todo.Rows(workOrdersTable.ReadOnly, ofWorkOrder, todo.UnderCases),
		},
		Bookings: bookedCourses,
	}
}

// makerRoles returns the roles of the workshop that somebody here has.
func makerRoles(s todo.Staff) []domain.Role {
	return slices.DeleteFunc([]domain.Role{staffing.Therapist, staffing.Instructor}, func(role domain.Role) bool {
		return !s.HasRole(role)
	})
}

func ofWorkOrder(r *todo.Reader, o Order) ([]todo.Task, error) {
	if !o.Data.IsAwaited() && o.Stopped == "" {
		return nil, nil
	}
	who, e := todo.Assignees{Roles: makerRoles(r.Staff), May: access.RunWorkshop}, deviceTask(r, o.Record)
	if e.Balai = o.Balai; len(who.Roles) == 0 {
		who.Roles = todo.Chiefs
		if r.Staff.HasRole(domain.Supervisor) {
			who.Roles = []domain.Role{domain.Supervisor}
		}
	}
	if o.Stopped != "" {
		e.Kind = DeviceStopped
		return []todo.Task{{TaskItem: e, For: who, Until: e.Since.Add(2 * todo.Week)}}, nil
	}
	return ofDevice(r, e, o.Data, who, o.By == "" || isUntouched(o.Data))
}

func isUntouched(p care.Provision) bool { return p.Step() == care.Asked && p.Work.Appointment == "" }

// deviceTask has the reference for a name, which stays for whoever does not read the case.
func deviceTask(r *todo.Reader, p care.Record[care.Provision]) todo.TaskItem {
	return todo.TaskItem{Name: Reference(p), Path: "/bengkel/" + string(p.ID), Since: p.Data.Since.In(r.Zone)}
}

func ofProvision(r *todo.Reader, p care.Record[care.Provision]) ([]todo.Task, error) {
	inCourse := p.Data.Course != "" && p.Data.State == Attending
	if !p.Data.IsAwaited() && !inCourse {
		return nil, nil
	}
	c, err := r.About(p.Case)
	if c == nil || err != nil {
		return nil, err
	}
	if c.State == domain.HandedOver || c.State == domain.Arriving {
		return nil, nil
	}
	lead := r.Staff.FirstActiveOrChiefs(domain.ReadCase, c.Lead)
	if inCourse {
		return ofTraining(r, p, lead)
	}
	all, err := care.ProvisionsTable.Rows(r.Tx, c.ID)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(all, func(x care.Record[care.Provision]) bool { return x.Data.Continues == p.ID }) {
		return nil, nil
	}
	p.Data.Order = OrderOf(p, r.Balai)
	e, order, makers := deviceTask(r, p), p.Data.Order, makerRoles(r.Staff)
	e.Balai = order.Balai
	switch {
	case order.State == Sent:
		e.Kind = DeviceSent
	case CameToNothing(order):
		e.Kind = DeviceUnplaced
	case order.State != "" || len(makers) == 0 || c.NeedsGrant():
		return ofDevice(r, e, p.Data, lead, false)
	default:
		return ofDevice(r, e, p.Data, todo.Assignees{Roles: makers, May: access.RunWorkshop}, isUntouched(p.Data), lead.Users...)
	}
	return []todo.Task{{TaskItem: e, For: lead}}, nil
}

// ofDevice lets a device wait for who, and a week after its day for the lead and the chiefs
// too. The lead also hears of appointments, because somebody has to bring the person.
func ofDevice(
	r *todo.Reader, e todo.TaskItem, p care.Provision, who todo.Assignees, isNew bool, lead ...domain.UserID,
) (list []todo.Task, err error) {
	promises, err := PromisesOf(r.Tx)
	due, wider := promises.Due(p), who
	wider.Users = slices.Concat(who.Users, lead)
	if day := p.Work.Appointment; day != "" {
		visit := e
		visit.Kind, visit.Due = DeviceAppointment, r.EndOfDay(day)
		visit.At, _ = time.ParseInLocation("2006-01-02 15:04", string(day)+" "+p.Work.Hour, r.Zone) // zero without an hour
		list = append(list, todo.Task{TaskItem: visit, For: wider, From: day.Plus(-todo.DaysAhead).In(r.Zone)})
	}
	near := due.Plus(-todo.DaysAhead).In(r.Zone)
	if isNew {
		e.Kind = DeviceAsked
		list = append(list, todo.Task{TaskItem: e, For: who, Until: near})
	}
	e.Kind, e.Due = DeviceDue, r.EndOfDay(due)
	wider.Roles = slices.Compact(slices.Sorted(slices.Values(slices.Concat(who.Roles, todo.Chiefs))))
	return append(list,
		todo.Task{TaskItem: e, For: who, From: near, Until: e.Due.Add(todo.Week)},
		todo.Task{TaskItem: e, For: wider, From: e.Due.Add(todo.Week)},
	), err
}

func ofTraining(r *todo.Reader, p care.Record[care.Provision], lead todo.Assignees) ([]todo.Task, error) {
	var course Course
	found, err := CoursesTable.Get(r.Tx, domain.NodeOwner, p.Data.Course, &course)
	if !found {
		return nil, err
	}
	e := todo.TaskItem{Kind: CourseResult, Case: p.Case, Words: course.Name, Path: "/kursus/" + string(course.ID)}
	if !course.Cancelled {
		e.Since = r.EndOfDay(course.Until)
	}
	return []todo.Task{{TaskItem: e, For: lead, From: e.Since}}, err
}

// bookedCourses returns the courses that would lose a day.
func bookedCourses(tx *domain.GuardedTx, days []domain.Day, _ time.Time) (list []care.Booking, _ error) {
	courses, err := CoursesTable.Rows(tx, domain.NodeOwner)
	for _, c := range courses {
		if day := c.ClosedOn(days); day != "" {
			list = append(list, care.Booking{Kind: "course", Day: day, Name: c.Name, Path: "/kursus/" + string(c.ID)})
		}
	}
	return list, err
}
