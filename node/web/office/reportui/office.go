package reportui

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/office/registers"
	"serasi/node/office/report"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

func officeRoutes(r router) {
	r.Page("GET /pegawai", (*pageRequest).staffPage, "listStaff", domain.ReadReport)
	r.Page("GET /pegawai/baru", (*pageRequest).newStaffPage, web.OnlyForm, domain.WriteReport)
	r.Page("POST /pegawai/baru", (*pageRequest).addStaff, "addStaff", domain.WriteReport)
	r.Page("GET /pegawai/{pegawai}", (*pageRequest).oneOfStaffPage, "getStaff", domain.ReadReport)
	r.Page("POST /pegawai/{pegawai}", (*pageRequest).changeStaff, "changeStaff", domain.WriteReport)
	r.Page("GET /pengaduan/baru", (*pageRequest).newComplaintPage, web.OnlyForm, domain.Register)
	r.Page("POST /pengaduan/baru", (*pageRequest).complain, "complain", domain.Register)
	r.Page("GET /pengaduan/{aduan}", web.Unfilled((*pageRequest).showComplaint), "getComplaint", domain.ReadReport)
	r.Page("POST /pengaduan/{aduan}", (*pageRequest).answerComplaint, "answerComplaint", domain.WriteReport)
	r.Setting("/pegawai", (*pageRequest).staffState)
}

func (v *pageRequest) staffPage() error {
	gone := v.Query("keluar") != ""
	all, err := v.Registers.Staff(v.Ctx, v.By, gone)
	if err != nil {
		return err
	}
	page, rest := parts.PageOf(v.PageRequest, all, func(s registers.Staff) string { return s.ID })
	return v.Show(ui.PageProps{Title: v.T("staff.title"), OwnHead: true}, staffBody(v, page, rest))
}

func staffOf(f *ui.Form) registers.NewStaff {
	s := ui.Read[registers.NewStaff](f)
	// A row in which only the kind was chosen is empty.
	s.Certificates = slices.DeleteFunc(s.Certificates, func(c registers.Certificate) bool {
		return c == registers.Certificate{Kind: c.Kind}
	})
	return s
}

func (v *pageRequest) staffForm(f *ui.Form) error {
	colleagues, err := v.Accounts.Colleagues(v.Ctx, v.By)
	return v.Present(err, ui.PageProps{Title: v.T("staff.one"), Form: f}, oneOfStaffBody(v, f, colleagues))
}

func (v *pageRequest) newStaffPage() error { return v.staffForm(v.DraftForm("pegawai", "")) }

func (v *pageRequest) addStaff() error {
	f := v.DraftForm("pegawai", "")
	s, err := v.Registers.AddStaff(v.Ctx, v.By, staffOf(f))
	return v.Finish(f, err, v.staffForm, "/pegawai", v.T("staff.saved", "name", s.Name))
}

func (v *pageRequest) oneOfStaffPage() error {
	s, err := v.Registers.OneOfStaff(v.Ctx, v.By, v.Part("pegawai"))
	if err != nil {
		return err
	}
	f := v.Form()
	f.SetVersion(s.Version)
	ui.Fill(f, s.NewStaff)
	return v.staffForm(f)
}

func (v *pageRequest) changeStaff() error {
	f := v.Form()
	s, err := v.Registers.ChangeStaff(v.Ctx, v.By, v.Part("pegawai"), v.Version(), staffOf(f))
	return v.Finish(f, err, v.staffForm, "/pegawai", v.T("staff.saved", "name", s.Name))
}

func (v *pageRequest) newComplaintPage() error {
	f := v.DraftForm("pengaduan", "")
	f.SetDate("day", string(v.Today()))
	return v.complaintForm(f)
}

func (v *pageRequest) complaintForm(f *ui.Form) error {
	return v.Show(ui.PageProps{Title: v.T("complaint.new"), Form: f}, newComplaintBody(v, f))
}

// momentOf is a day as somebody gave it: this moment, if it is today.
func (v *pageRequest) momentOf(day domain.Day) time.Time {
	if day == v.Today() {
		return v.Now()
	}
	return day.In(v.Zone)
}

func (v *pageRequest) complain() error {
	f := v.DraftForm("pengaduan", "")
	in := ui.Read[registers.NewComplaint](f)
	in.At = v.momentOf(domain.Day(f.Date("day")))
	c, err := v.Registers.Complain(v.Ctx, v.By, in)
	f.Called("at", v.T("complaint.day"))
	if err != nil {
		return v.ShowFaults(f, err, v.complaintForm)
	}
	next := "/pengaduan/" + c.ID
	if !v.May(domain.ReadReport) {
		next = paths.Inbox
	}
	return v.FormDone(f, next, v.T("complaint.saved", "number", c.ID))
}

func (v *pageRequest) showComplaint(f *ui.Form) error {
	c, err := v.Registers.Complaint(v.Ctx, v.By, v.Part("aduan"))
	if err != nil {
		return err
	}
	f.Set("answer", c.Answer)
	f.SetVersion(c.Version)
	title := v.T("complaint.one", "number", c.ID)
	return v.Show(ui.PageProps{Title: title, Form: f, Print: true, About: title}, complaintBody(v, f, c))
}

func (v *pageRequest) answerComplaint() error {
	f := v.Form()
	_, err := v.Registers.AnswerComplaint(v.Ctx, v.By, v.Part("aduan"), v.Version(), f.Trim("answer"))
	return v.Finish(f, err, v.showComplaint, paths.Inbox, v.T("complaint.answered"))
}

func (v *pageRequest) complaintFacts(c registers.Complaint) []ui.Fact {
	var f parts.Facts
	f.At(v.T("complaint.at"), c.At)
	f.Add(v.T("complaint.way"), i18n.Code(v.Ctx, "complaint.way", c.Way))
	f.Add(v.T("complaint.topic"), i18n.Code(v.Ctx, "complaint.topic", c.Topic))
	f.Prose(v.T("complaint.words"), c.Words)
	f.Add(v.T("complaint.from"), c.From)
	f.Add(v.T("complaint.reach"), c.Reach)
	if !c.Answered.IsZero() {
		f.At(v.T("complaint.answered.at"), c.Answered)
		f.Add(v.T("complaint.took"), v.T("report.adds.hours", "n", i18n.Of(v.Ctx).Number(c.Hours(), 1)))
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
		parts = append(parts, i18n.Day(ctx, t.Day.In(time.UTC)))
	}
	if t.Kind == "bed" && code == "occupancy" {
		parts = append(parts, i18n.T(ctx, "report.bed."+map[bool]string{true: "taken", false: "free"}[t.Taken]))
	}
	if t.Value != nil {
		parts = append(parts, addedWords(ctx, code, *t.Value))
	}
	return format.JoinNonEmpty(parts...)
}

// addedWords say what something adds to a median or a percentage.
func addedWords(ctx context.Context, code string, value float64) string {
	n := i18n.Of(ctx).Number(value, 1)
	switch code {
	case "assessed.on time":
		return i18n.T(ctx, "report.adds.days", "n", n)
	case "functioning":
		return i18n.T(ctx, "report.adds.points", "n", n)
	case "aid.rupiah":
		return i18n.Of(ctx).Rupiah(int64(value))
	}
	return i18n.T(ctx, "report.adds.hours", "n", n)
}

// thingName is what a thing is called, or that it is no longer there.
func thingName(ctx context.Context, t report.Thing) string {
	return cmp.Or(t.Name, i18n.T(ctx, "report.thing.gone"))
}

func (v *pageRequest) staffState() (ui.Setting, error) {
	all, err := v.Registers.Staff(v.Ctx, v.By, false)
	return v.CountedSetting("settings.staff", len(all), ""), err
}
