package workshopui

import (
	"net/url"
	"strconv"

	"serasi/node/care/workshop"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/ui"
)

func courseRoutes(r router) {
	r.Page("GET /kursus", (*pageRequest).coursesPage, "listCourses listCoursesCSV", access.RunCourses)
	r.Page("GET /kursus/baru", (*pageRequest).courseFormPage, web.OnlyForm, access.RunCourses)
	r.Page("POST /kursus/baru", (*pageRequest).saveCourse, "addCourse changeCourse", access.RunCourses)
	r.Page("GET /kursus/{row}", (*pageRequest).coursePage, "getCourse listParticipantsCSV", access.RunCourses)
	r.Page("POST /kursus/{row}", (*pageRequest).setParticipant, "setParticipant", access.RunCourses)
	r.Page("GET /kursus/{row}/ubah", (*pageRequest).courseFormPage, web.OnlyForm, access.RunCourses)
	r.Page("POST /kursus/{row}/ubah", (*pageRequest).saveCourse, "addCourse changeCourse", access.RunCourses)
	r.Setting("/kursus", (*pageRequest).coursesState)
}

func (v *pageRequest) courseID() care.ID { return care.ID(v.Part("row")) }

func (v *pageRequest) coursesPage() error {
	q := v.workshopQuery()
	if v.WantsTable() {
		return v.TakeAway(v.Workshop.CourseTable(v.Ctx, v.By, q.Show, v.Lang))
	}
	list, err := v.Workshop.Courses(v.Ctx, v.By, q)
	if err != nil {
		return err
	}
	chips := parts.ChipsOf(v.PageRequest, "lihat", v.T("course.open"), workshop.Phases, list.Counts, func(p string) string {
		return v.Code("course.phase", p)
	})
	chips[0].Count = list.Counts[workshop.Running] + list.Counts[workshop.Planned]
	return v.Show(ui.PageProps{Title: v.T("course.title"), OwnHead: true}, coursesBody(v, list, chips))
}

func (v *pageRequest) coursePlaces(c workshop.CourseView) string {
	switch {
	case c.Cancelled:
		return v.T("course.cancelled")
	case c.Phase == workshop.Over:
		return v.Code("course.phase", c.Phase)
	}
	return v.T("refer.places", "free", c.Free, "total", c.Places)
}

// courseLine passes on the case that somebody came from, to be enrolled.
func (v *pageRequest) courseLine(c workshop.CourseView) ui.LineProps {
	line := ui.LineProps{Href: "/kursus/" + string(c.ID), Note: c.Instructor}
	line.What = i18n.Dotted(referralparts.CoursePeriod(v.PageRequest, c.From, c.Until), v.coursePlaces(c))
	line.When, line.Act = v.Code("course.phase", c.Phase), ui.GoTo(line.Href, v.T("course.participants"))
	if number := v.Query("kasus"); number != "" && c.Free > 0 {
		line.Href = paths.WithQuery(line.Href, url.Values{"kasus": {number}})
		line.Act = ui.GoTo(line.Href, v.T("course.enrol"))
	}
	return line
}

func (v *pageRequest) coursePage() error {
	if v.WantsTable() {
		return v.TakeAway(v.Workshop.ClassTable(v.Ctx, v.By, v.courseID(), v.Lang))
	}
	return v.showCourse(v.FilterForm("kasus"))
}

func (v *pageRequest) showCourse(f *ui.Form) error {
	c, err := v.Workshop.Course(v.Ctx, v.By, v.courseID())
	if err != nil {
		return err
	}
	people, err := v.ownPeopleOptions()
	return v.Present(err, ui.PageProps{Title: c.Name, OwnHead: true, Form: f}, courseBody(v, f, c, people))
}

// unnamedParticipants counts those who attend and are not on the reader's class list.
func unnamedParticipants(c workshop.CourseView) int {
	for _, p := range c.Participants {
		if p.State == workshop.Attending && !p.Left {
			c.Taken--
		}
	}
	return c.Taken
}

func participantOptions(c workshop.CourseView) (options []ui.Option) {
	for _, p := range c.Participants {
		options = append(options, ui.Option{Value: string(p.Case), Label: i18n.Dotted(p.Name, p.Number)})
	}
	return options
}

func (v *pageRequest) setParticipant() (err error) {
	f := v.Form()
	if f.Values.Has("peserta") && f.Values.Has("state") { // the form of a result; without a state the use case enrols
		f.RequireChoice(v.Ctx, "peserta", "state")
	}
	if f.Bad() {
		return v.showCourse(f)
	}
	id := domain.CaseID(f.Value("peserta"))
	if !domain.IsID(string(id)) {
		id, err = v.caseInField(f)
	}
	if err == nil {
		_, err = v.Workshop.SetParticipant(v.Ctx, v.By, id, v.courseID(), ui.Read[workshop.Participation](f))
	}
	return v.Finish(f, err, v.showCourse, v.Request.URL.Path, v.T("care.saved"))
}

func (v *pageRequest) courseFormPage() error {
	f := v.Form()
	if v.courseID() != "" {
		c, err := v.Workshop.Course(v.Ctx, v.By, v.courseID())
		if err != nil {
			return err
		}
		f.SetVersion(c.Version)
		f.Set("places", strconv.Itoa(c.Places))
		ui.Fill(f, c.CourseDetails)
	}
	return v.showCourseForm(f)
}

func (v *pageRequest) showCourseForm(f *ui.Form) error {
	title := v.T("course.new")
	if v.courseID() != "" {
		title = v.T("course.change")
	}
	return v.Show(ui.PageProps{Title: title, Lead: v.T("course.public"), Form: f}, courseFormBody(v, f))
}

func (v *pageRequest) saveCourse() (err error) {
	f := v.Form()
	in := ui.Read[workshop.CourseDetails](f)
	in.Places, _ = strconv.Atoi(f.Trim("places")) // the use case refuses 0
	var c workshop.CourseView
	if v.courseID() == "" {
		c, err = v.Workshop.AddCourse(v.Ctx, v.By, in)
	} else {
		c, err = v.Workshop.ChangeCourse(v.Ctx, v.By, v.courseID(), v.Version(), in)
	}
	return v.Finish(f, err, v.showCourseForm, "/kursus/"+string(c.ID), v.T("care.saved"))
}

func (v *pageRequest) coursesState() (ui.Setting, error) {
	has, err := v.Cases.Facilities()
	return v.SwitchedSetting(has.Courses, "settings.kept", "settings.none"), err
}
