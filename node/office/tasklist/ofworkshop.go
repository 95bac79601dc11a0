package tasklist

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"

	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
)

// The kinds of task of the workshop, the courses and the sites.
const (
	DeviceAsked       = "device asked"       // nobody has measured, or made an appointment
	DeviceDue         = "device due"         // the promised day is near or past
	DeviceAppointment = "device appointment" // somebody comes to be measured or fitted
	DeviceSent        = "device sent"        // another balai has made it, and the person does not have it yet
	DeviceUnplaced    = "device unplaced"    // its order came to nothing
	DeviceStopped     = "device stopped"     // the balai that ordered it here is gone, or has lost the order
	CourseResult      = "course result"      // a course is over, and a participant has no result
	SiteToCheck       = "site check"         // the yearly check is due
)

// makers returns the roles of the workshop that somebody here has.
func (s Staff) makers() []domain.Role {
	return slices.DeleteFunc([]domain.Role{staffing.Therapist, staffing.Instructor}, func(role domain.Role) bool {
		return !s.hasRole(role)
	})
}

func (s Staff) hasRole(role domain.Role) bool {
	for _, a := range s {
		if !a.Disabled && a.SignsIn && slices.Contains(a.Roles, role) {
			return true
		}
	}
	return false
}

func (r *reader) endOfDay(d domain.Day) time.Time {
	return d.Plus(1).In(r.cfg.Zone).Add(-time.Minute)
}

func (r *reader) ofSiteCheck(c directory.SiteCheck) []AssignedTask {
	e := TaskItem{Kind: SiteToCheck, Words: c.Site, Path: "/direktori/lokasi", Due: r.endOfDay(c.Due())}
	e.Form = siteCheckForm(c.Site)
	return []AssignedTask{
		{TaskItem: e, For: Assignees{Roles: chiefs, May: domain.SetUp}, From: e.Due.AddDate(0, 0, -directory.SiteNoticeDays)},
	}
}

func siteCheckForm(site string) string {
	return "/direktori/lokasi/periksa?site=" + url.QueryEscape(site)
}

// profileRow is the setting that holds the sites.
var profileRow = row{table.Settings, domain.NodeOwner, caseload.ProfileRow}

// ofUncheckedSites makes one task, without a deadline, of all sites that were never checked. A new
// node has more urgent work, so the task begins three months after the first account was made.
func (r *reader) ofUncheckedSites(p directory.Profile) (_ []AssignedTask, err error) {
	if p.Version == 0 && p.Updated.IsZero() { // nobody has filled in the profile
		return nil, nil
	}
	p.Registers.SiteChecks, err = stored.Rows[directory.SiteCheck](r.tx, table.SiteChecks, domain.NodeOwner)
	var names []string
	for _, c := range p.AllSites() {
		if c.Day == "" {
			names = append(names, c.Site)
		}
	}
	if err != nil || len(names) == 0 {
		return nil, err
	}
	users, err := stored.Rows[domain.User](r.tx, table.Users, domain.NodeOwner)
	began := cmp.Or(p.Updated, r.cfg.Clock())
	for _, u := range users {
		if !u.Created.IsZero() && u.Created.Before(began) {
			began = u.Created
		}
	}
	e := TaskItem{Kind: SiteToCheck, Words: strings.Join(names, "; "), Path: "/direktori/lokasi?lihat=periksa"}
	e.Form = siteCheckForm(names[0])
	return []AssignedTask{{TaskItem: e, For: Assignees{Roles: chiefs, May: domain.SetUp}, From: began.AddDate(0, 3, 0)}}, err
}

func (r *reader) ofWorkOrder(o workshop.Order) ([]AssignedTask, error) {
	if !o.Data.IsAwaited() && o.Stopped == "" {
		return nil, nil
	}
	who, e := Assignees{Roles: r.staff.makers(), May: access.RunWorkshop}, r.deviceTask(o.Record)
	if e.Balai = o.Balai; len(who.Roles) == 0 {
		who.Roles = chiefs
		if r.staff.hasRole(domain.Supervisor) {
			who.Roles = []domain.Role{domain.Supervisor}
		}
	}
	if o.Stopped != "" {
		e.Kind = DeviceStopped
		return []AssignedTask{{TaskItem: e, For: who, Until: e.Since.Add(2 * week)}}, nil
	}
	return r.ofDevice(e, o.Data, who, o.By == "" || isUntouched(o.Data))
}

func isUntouched(p care.Provision) bool { return p.Step() == care.Asked && p.Work.Appointment == "" }

// deviceTask has the reference for a name, which stays for whoever does not read the case.
func (r *reader) deviceTask(p care.Record[care.Provision]) TaskItem {
	return TaskItem{Name: workshop.Reference(p), Path: "/bengkel/" + string(p.ID), Since: p.Data.Since.In(r.cfg.Zone)}
}

func (r *reader) ofProvision(t *entry, p care.Record[care.Provision]) ([]AssignedTask, error) {
	inCourse := p.Data.Course != "" && p.Data.State == workshop.Attending
	if !p.Data.IsAwaited() && !inCourse {
		return nil, nil
	}
	c, err := r.about(t, p.Case)
	if c == nil || err != nil {
		return nil, err
	}
	if c.State == domain.HandedOver || c.State == domain.Arriving {
		return []AssignedTask{{Until: c.Opened}}, nil // for nobody; it makes the index read the row again with its case
	}
	lead := r.staff.firstActiveOrChiefs(domain.ReadCase, c.Lead)
	if inCourse {
		return r.ofTraining(p, lead)
	}
	all, err := stored.Rows[care.Record[care.Provision]](r.tx, table.Provisions, c.ID)
	if err != nil || slices.ContainsFunc(all, func(x care.Record[care.Provision]) bool { return x.Data.Continues == p.ID }) {
		return nil, err
	}
	p.Data.Order = workshop.OrderOf(p, r.cfg.Balai)
	e, order, makers := r.deviceTask(p), p.Data.Order, r.staff.makers()
	e.Balai = order.Balai
	switch {
	case order.State == workshop.Sent:
		e.Kind = DeviceSent
	case workshop.CameToNothing(order):
		e.Kind = DeviceUnplaced
	case order.State != "" || len(makers) == 0 || c.NeedsGrant():
		return r.ofDevice(e, p.Data, lead, false)
	default:
		return r.ofDevice(e, p.Data, Assignees{Roles: makers, May: access.RunWorkshop}, isUntouched(p.Data), lead.Users...)
	}
	return []AssignedTask{{TaskItem: e, For: lead}}, nil
}

// ofDevice lets a device wait for who, and a week after its day for the lead and the chiefs
// too. The lead also hears of appointments, because somebody has to bring the person.
func (r *reader) ofDevice(e TaskItem, p care.Provision, who Assignees, isNew bool, lead ...domain.UserID) (list []AssignedTask, err error) {
	promises, err := workshop.PromisesOf(r.tx)
	due, wider := promises.Due(p), who
	wider.Users = slices.Concat(who.Users, lead)
	if day := p.Work.Appointment; day != "" {
		visit := e
		visit.Kind, visit.Due = DeviceAppointment, r.endOfDay(day)
		visit.At, _ = time.ParseInLocation("2006-01-02 15:04", string(day)+" "+p.Work.Hour, r.cfg.Zone) // zero without an hour
		list = append(list, AssignedTask{TaskItem: visit, For: wider, From: day.Plus(-DaysAhead).In(r.cfg.Zone)})
	}
	near := due.Plus(-DaysAhead).In(r.cfg.Zone)
	if isNew {
		e.Kind = DeviceAsked
		list = append(list, AssignedTask{TaskItem: e, For: who, Until: near})
	}
	e.Kind, e.Due = DeviceDue, r.endOfDay(due)
	wider.Roles = slices.Compact(slices.Sorted(slices.Values(slices.Concat(who.Roles, chiefs))))
	return append(list,
		AssignedTask{TaskItem: e, For: who, From: near, Until: e.Due.Add(week)},
		AssignedTask{TaskItem: e, For: wider, From: e.Due.Add(week)},
	), err
}

func (r *reader) ofTraining(p care.Record[care.Provision], lead Assignees) ([]AssignedTask, error) {
	var course workshop.Course
	found, err := r.tx.Get(table.Courses, domain.NodeOwner, string(p.Data.Course), &course)
	if !found {
		return nil, err
	}
	e := TaskItem{Kind: CourseResult, Case: p.Case, Words: course.Name, Path: "/kursus/" + string(course.ID)}
	if !course.Cancelled {
		e.Since = r.endOfDay(course.Until)
	}
	return []AssignedTask{{TaskItem: e, For: lead, From: e.Since}}, err
}
