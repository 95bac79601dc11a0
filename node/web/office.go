package web

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/report"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) officeRoutes() {
	s.page("GET /pegawai", (*visit).staffPage, "listStaff", casework.ReadReport)
	s.page("GET /pegawai/baru", (*visit).newStaffPage, OnlyForm, casework.WriteReport)
	s.page("POST /pegawai/baru", (*visit).addStaff, "addStaff", casework.WriteReport)
	s.page("GET /pegawai/{pegawai}", (*visit).oneOfStaffPage, "getStaff", casework.ReadReport)
	s.page("POST /pegawai/{pegawai}", (*visit).changeStaff, "changeStaff", casework.WriteReport)
	s.page("GET /pengaduan/baru", (*visit).newComplaintPage, OnlyForm, casework.Register)
	s.page("POST /pengaduan/baru", (*visit).complain, "complain", casework.Register)
	s.page("GET /pengaduan/{aduan}", unfilled((*visit).showComplaint), "getComplaint", casework.ReadReport)
	s.page("POST /pengaduan/{aduan}", (*visit).answerComplaint, "answerComplaint", casework.WriteReport)
	s.setting("/pegawai", (*visit).staffState)
}

func (v *visit) thisDay() casework.Day { return casework.DayOf(v.now().In(v.cfg.Zone)) }

func (v *visit) staffPage() error {
	gone := v.query("keluar") != ""
	all, err := v.cfg.Reports.Staff(v.ctx, v.by, gone)
	if err != nil {
		return err
	}
	page, next := pageOf(v, all, func(s report.Staff) string { return s.ID })
	return v.show(ui.PageProps{Title: v.t("staff.title"), OwnHead: true}, staffBody(v, page, next))
}

func staffOf(f *ui.Form) report.NewStaff {
	s := ui.Read[report.NewStaff](f)
	// A row in which only the kind was chosen is empty.
	s.Certificates = slices.DeleteFunc(s.Certificates, func(c report.Certificate) bool {
		return c == report.Certificate{Kind: c.Kind}
	})
	return s
}

func (v *visit) staffForm(f *ui.Form) error {
	colleagues, err := v.cfg.People.Colleagues(v.ctx, v.by)
	return v.present(err, ui.PageProps{Title: v.t("staff.one"), Form: f}, oneOfStaffBody(v, f, colleagues))
}

func (v *visit) newStaffPage() error { return v.staffForm(v.form("pegawai", "")) }

func (v *visit) addStaff() error {
	f := v.form("pegawai", "")
	s, err := v.cfg.Reports.AddStaff(v.ctx, v.by, staffOf(f))
	return v.finish(f, err, v.staffForm, "/pegawai", v.t("staff.saved", "name", s.Name))
}

func (v *visit) oneOfStaffPage() error {
	s, err := v.cfg.Reports.OneOfStaff(v.ctx, v.by, v.part("pegawai"))
	if err != nil {
		return err
	}
	f := v.plain()
	f.SetVersion(s.Version)
	ui.Fill(f, s.NewStaff)
	return v.staffForm(f)
}

func (v *visit) changeStaff() error {
	f := v.plain()
	s, err := v.cfg.Reports.ChangeStaff(v.ctx, v.by, v.part("pegawai"), v.version(), staffOf(f))
	return v.finish(f, err, v.staffForm, "/pegawai", v.t("staff.saved", "name", s.Name))
}

func (v *visit) newComplaintPage() error {
	f := v.form("pengaduan", "")
	f.SetDate("day", string(v.thisDay()))
	return v.complaintForm(f)
}

func (v *visit) complaintForm(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("complaint.new"), Form: f}, newComplaintBody(v, f))
}

// momentOf is a day as somebody gave it: this moment, if it is today.
func (v *visit) momentOf(day casework.Day) time.Time {
	if day == v.thisDay() {
		return v.now()
	}
	return day.In(v.cfg.Zone)
}

func (v *visit) complain() error {
	f := v.form("pengaduan", "")
	in := ui.Read[report.NewComplaint](f)
	in.At = v.momentOf(casework.Day(f.Date("day")))
	c, err := v.cfg.Reports.Complain(v.ctx, v.by, in)
	f.Called("at", v.t("complaint.day"))
	if err != nil {
		return v.showFaults(f, err, v.complaintForm)
	}
	next := "/pengaduan/" + c.ID
	if !v.may(casework.ReadReport) {
		next = inboxPath
	}
	return v.done(f, next, v.t("complaint.saved", "number", c.ID))
}

func (v *visit) showComplaint(f *ui.Form) error {
	c, err := v.cfg.Reports.Complaint(v.ctx, v.by, v.part("aduan"))
	if err != nil {
		return err
	}
	f.Set("answer", c.Answer)
	f.SetVersion(c.Version)
	return v.show(ui.PageProps{Title: v.t("complaint.one", "number", c.ID), Form: f, Print: true}, complaintBody(v, f, c))
}

func (v *visit) answerComplaint() error {
	f := v.plain()
	_, err := v.cfg.Reports.AnswerComplaint(v.ctx, v.by, v.part("aduan"), v.version(), f.Trim("answer"))
	return v.finish(f, err, v.showComplaint, inboxPath, v.t("complaint.answered"))
}

func (v *visit) complaintFacts(c report.Complaint) []ui.Fact {
	var f facts
	f.at(v.t("complaint.at"), c.At)
	f.add(v.t("complaint.way"), words.Code(v.ctx, "complaint.way", c.Way))
	f.add(v.t("complaint.topic"), words.Code(v.ctx, "complaint.topic", c.Topic))
	f.prose(v.t("complaint.words"), c.Words)
	f.add(v.t("complaint.from"), c.From)
	f.add(v.t("complaint.reach"), c.Reach)
	if !c.Answered.IsZero() {
		f.at(v.t("complaint.answered.at"), c.Answered)
		f.add(v.t("complaint.took"), v.t("report.adds.hours", "n", words.Of(v.ctx).Number(c.Hours(), 1)))
	}
	return f
}

// thingPath is the page of something that a figure counts.
func thingPath(t report.Thing) string {
	id, _, _ := strings.Cut(t.ID, "/")
	pages := map[string]string{
		"bed":       "/hunian",
		"partner":   "/mitra/" + id,
		"agreement": "/mitra/" + id,
		"staff":     "/pegawai/" + id,
		"complaint": "/pengaduan/" + id,
		"trip":      "/penjangkauan/" + id,
		"breach":    "/privasi/insiden/" + id,
		"handoff":   "/rujukan/" + id,
	}
	return pages[t.Kind]
}

// thingWords say what a thing adds to its figure.
func thingWords(ctx context.Context, t report.Thing, code string) string {
	var parts []string
	if t.Day != "" {
		parts = append(parts, words.Day(ctx, t.Day.In(time.UTC)))
	}
	if t.Kind == "bed" && code == "occupancy" {
		parts = append(parts, words.T(ctx, "report.bed."+map[bool]string{true: "taken", false: "free"}[t.Taken]))
	}
	if t.Value != nil {
		parts = append(parts, addedWords(ctx, code, *t.Value))
	}
	return joinNonEmpty(parts...)
}

// addedWords say what something adds to a median or a percentage.
func addedWords(ctx context.Context, code string, value float64) string {
	n := words.Of(ctx).Number(value, 1)
	switch code {
	case "assessed.on time":
		return words.T(ctx, "report.adds.days", "n", n)
	case "functioning":
		return words.T(ctx, "report.adds.points", "n", n)
	}
	return words.T(ctx, "report.adds.hours", "n", n)
}

// thingName is what a thing is called, or that it is no longer there.
func thingName(ctx context.Context, t report.Thing) string {
	return cmp.Or(t.Name, words.T(ctx, "report.thing.gone"))
}
