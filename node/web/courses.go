package web

import (
	"net/url"
	"strconv"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/ui"
	"serasi/node/web/words"
	"serasi/node/workshop"
)

func (s *Site) courseRoutes() {
	s.page("GET /kursus", (*visit).coursesPage, "listCourses listCoursesCSV", access.RunCourses)
	s.page("GET /kursus/baru", (*visit).courseFormPage, OnlyForm, access.RunCourses)
	s.page("POST /kursus/baru", (*visit).saveCourse, "addCourse changeCourse", access.RunCourses)
	s.page("GET /kursus/{row}", (*visit).coursePage, "getCourse listParticipantsCSV", access.RunCourses)
	s.page("POST /kursus/{row}", (*visit).setParticipant, "setParticipant", access.RunCourses)
	s.page("GET /kursus/{row}/ubah", (*visit).courseFormPage, OnlyForm, access.RunCourses)
	s.page("POST /kursus/{row}/ubah", (*visit).saveCourse, "addCourse changeCourse", access.RunCourses)
	s.setting("/kursus", (*visit).coursesState)
}

func (v *visit) courseID() care.ID { return care.ID(v.part("row")) }

func (v *visit) coursesPage() error {
	q := v.workshopQuery()
	if v.wantsTable() {
		return v.takeAway(v.cfg.Workshop.CourseTable(v.ctx, v.by, q.Show, v.display.Lang))
	}
	list, err := v.cfg.Workshop.Courses(v.ctx, v.by, q)
	if err != nil {
		return err
	}
	chips := chipsOf(v, "lihat", v.t("course.open"), workshop.Phases, list.Counts, func(p string) string { return v.code("course.phase", p) })
	chips[0].Count = list.Counts[workshop.Running] + list.Counts[workshop.Planned]
	return v.show(ui.PageProps{Title: v.t("course.title"), OwnHead: true}, coursesBody(v, list, chips))
}

func (v *visit) coursePeriod(from, until casework.Day) string {
	return v.day(from) + " – " + v.day(until)
}

func (v *visit) coursePlaces(c workshop.CourseView) string {
	switch {
	case c.Cancelled:
		return v.t("course.cancelled")
	case c.Phase == workshop.Over:
		return v.code("course.phase", c.Phase)
	}
	return v.t("refer.places", "free", c.Free, "total", c.Places)
}

// courseLine passes on the case that somebody came from, to be enrolled.
func (v *visit) courseLine(c workshop.CourseView) ui.LineProps {
	line := ui.LineProps{Href: "/kursus/" + string(c.ID), Note: c.Instructor}
	line.What = words.Dotted(v.coursePeriod(c.From, c.Until), v.coursePlaces(c))
	line.When, line.Act = v.code("course.phase", c.Phase), ui.GoTo(line.Href, v.t("course.participants"))
	if number := v.query("kasus"); number != "" && c.Free > 0 {
		line.Href = address(line.Href, url.Values{"kasus": {number}})
		line.Act = ui.GoTo(line.Href, v.t("course.enrol"))
	}
	return line
}

func (v *visit) coursePage() error {
	if v.wantsTable() {
		return v.takeAway(v.cfg.Workshop.ClassTable(v.ctx, v.by, v.courseID(), v.display.Lang))
	}
	return v.showCourse(v.filterForm("kasus"))
}

func (v *visit) showCourse(f *ui.Form) error {
	c, err := v.cfg.Workshop.Course(v.ctx, v.by, v.courseID())
	if err != nil {
		return err
	}
	people, err := v.ownPeopleOptions()
	return v.present(err, ui.PageProps{Title: c.Name, OwnHead: true, Form: f}, courseBody(v, f, c, people))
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
		options = append(options, ui.Option{Value: string(p.Case), Label: words.Dotted(p.Name, p.Number)})
	}
	return options
}

func (v *visit) setParticipant() (err error) {
	f := v.plain()
	id := casework.CaseID(f.Value("peserta"))
	if !casework.IsID(string(id)) {
		id, err = v.caseInField(f)
	}
	if err == nil {
		_, err = v.cfg.Workshop.SetParticipant(v.ctx, v.by, id, v.courseID(), ui.Read[workshop.Participation](f))
	}
	return v.finish(f, err, v.showCourse, v.r.URL.Path, v.t("care.saved"))
}

func (v *visit) courseFormPage() error {
	f := v.plain()
	if v.courseID() != "" {
		c, err := v.cfg.Workshop.Course(v.ctx, v.by, v.courseID())
		if err != nil {
			return err
		}
		f.SetVersion(c.Version)
		f.Set("places", strconv.Itoa(c.Places))
		ui.Fill(f, c.CourseDetails)
	}
	return v.showCourseForm(f)
}

func (v *visit) showCourseForm(f *ui.Form) error {
	title := v.t("course.new")
	if v.courseID() != "" {
		title = v.t("course.change")
	}
	return v.show(ui.PageProps{Title: title, Lead: v.t("course.public"), Form: f}, courseFormBody(v, f))
}

func (v *visit) saveCourse() (err error) {
	f := v.plain()
	in := ui.Read[workshop.CourseDetails](f)
	in.Places, _ = strconv.Atoi(f.Trim("places")) // the use case refuses 0
	var c workshop.CourseView
	if v.courseID() == "" {
		c, err = v.cfg.Workshop.AddCourse(v.ctx, v.by, in)
	} else {
		c, err = v.cfg.Workshop.ChangeCourse(v.ctx, v.by, v.courseID(), v.version(), in)
	}
	return v.finish(f, err, v.showCourseForm, "/kursus/"+string(c.ID), v.t("care.saved"))
}
