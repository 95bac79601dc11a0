package staffapi

import (
	"serasi/node/care/workshop"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// WorkshopCalls returns the calls about assistive devices and courses.
func WorkshopCalls(workshop *workshop.Service) Calls {
	return func(a *API) {
		calls := workshopCalls{a, workshop}
		calls.workshopRoutes()
		calls.courseRoutes()
	}
}

type workshopCalls struct {
	*API
	workshop *workshop.Service
}

func (a workshopCalls) workshopRoutes() {
	r, w := a.chapter("workshop"), a.workshop
	deviceETag := etag(func(d workshop.Device) uint64 { return d.Version })
	r.get("/devices", "listDevices", access.RunWorkshop).does("The assistive devices of all cases and orders, the longest wait first",
		withParams(func(c call, q deviceQuery) (workshop.DeviceList, error) {
			return w.List(c, c.by, into[workshop.Query](q))
		}))
	r.get("/devices.csv", "listDevicesCSV", access.RunWorkshop, streams).does("The same list as a table, without names",
		withParams(func(c call, q DeviceFilter) (download, error) { return c.takeAway(w.Table(c, c.by, q.Show, c.lang)) }))
	r.post("/cases/{id}/devices", "askDevice", access.RunWorkshop, created, deviceETag).does("Put a device on the list", passIDBody(w.Ask))
	r.get("/devices/{row}", "getDevice", access.RunWorkshop, deviceETag).does("One device, with the day of each step", passID(w.Device))
	r.patch("/devices/{row}", "changeDevice", access.RunWorkshop, ifMatch, deviceETag).does(
		"Record a step, an appointment, the day of delivery or the measures", passIDVersionBody(w.Change))
	r.put("/devices/{row}/order", "orderDevice", access.RunWorkshop, ifMatch, deviceETag).does(
		"Order it from another balai, which learns age band, sex and measures", passIDVersionBody(w.Order))

	promisesETag := etag(func(p workshop.Promises) uint64 { return p.Version })
	r.get("/workshop/promises", "getPromises", domain.ReadStatus, promisesETag).does("What the workshop makes, and in how many days",
		passActor(w.Promises))
	r.put("/workshop/promises", "setPromises", domain.SetUp, ifMatch, promisesETag).does("Say it anew; other balai can order these",
		withBody(func(c call, b workshop.Promises) (workshop.Promises, error) {
			return w.SetPromises(c, c.by, c.version, b)
		}))
}

func (a workshopCalls) courseRoutes() {
	r, w := a.chapter("workshop"), a.workshop
	courseETag := etag(func(v workshop.CourseView) uint64 { return v.Version })
	r.get("/courses", "listCourses", access.RunCourses).does("The courses, with their free places",
		withParams(func(c call, q courseQuery) (workshop.CourseList, error) {
			return w.Courses(c, c.by, into[workshop.Query](q))
		}))
	r.get("/courses.csv", "listCoursesCSV", access.RunCourses, streams).does("The same list as a table",
		withParams(func(c call, q CourseFilter) (download, error) {
			return c.takeAway(w.CourseTable(c, c.by, q.Show, c.lang))
		}))
	r.post("/courses", "addCourse", access.RunCourses, created, courseETag).does("Open a course", passBody(w.AddCourse))
	r.get("/courses/{row}", "getCourse", access.RunCourses, courseETag).does("One course, with its class list", passID(w.Course))
	r.put("/courses/{row}", "changeCourse", access.RunCourses, ifMatch, courseETag).does("Change or cancel a course",
		passIDVersionBody(w.ChangeCourse))
	r.get("/courses/{row}/participants.csv", "listParticipantsCSV", access.RunCourses, streams).does("The class list as a table, without names",
		noInput(func(c call) (download, error) { return c.takeAway(w.ClassTable(c, c.by, c.row(), c.lang)) }))
	r.put("/cases/{id}/courses/{row}", "setParticipant", access.RunCourses).does("Give a person a place in a course, or record their result",
		withBody(func(c call, b workshop.Participation) (workshop.CourseView, error) {
			return w.SetParticipant(c, c.by, c.caseID(), c.row(), b)
		}))
}

func (a directoryCalls) siteCheckRoutes() {
	r, dir := a.chapter("directory"), a.directory
	r.get("/directory/own/sites.csv", "listSitesCSV", domain.ReadStatus, streams).does("The sites and their last checks as a table",
		withParams(func(c call, q SiteFilter) (download, error) {
			return c.takeAway(dir.SiteTable(c, c.by, q.Show, c.lang))
		}))
	r.post("/directory/own/sites", "checkSite", domain.SetUp, created).does(
		"Keep the yearly check of a site; it stands in the registers of the profile", passBody(dir.CheckSite))
	r.delete("/directory/own/sites/{row}", "dropSiteCheck", domain.SetUp).does("Remove the check of a site that was given up",
		passIDNoContent(dir.DropSiteCheck))
}

// SiteFilter narrows the list of sites.
type SiteFilter struct {
	Show string `query:"show" maxLength:"40" doc:"periksa (never checked, or due within four weeks) or perbaikan (needs repair)"`
}

// DeviceFilter narrows the list of devices.
type DeviceFilter struct {
	Show string `query:"show" maxLength:"40" doc:"A step, a standard name, terlambat, pesanan (for other balai) or dipesan (from them)"`
}

type deviceQuery struct {
	DeviceFilter
	Paging
}

// CourseFilter narrows the list of courses.
type CourseFilter struct {
	Show string `query:"show" maxLength:"40" doc:"rencana, berjalan or selesai; without it the first two"`
}

type courseQuery struct {
	CourseFilter
	Paging
}
