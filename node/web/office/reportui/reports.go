package reportui

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/report"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func reportRoutes(r router) {
	r.Page("GET /laporan", (*pageRequest).reportsPage, "listReports", domain.ReadReport)
	r.Page("GET /laporan/saya", (*pageRequest).companionPage, "getCompanionReport", access.ReportOwnWork)
	r.Page("POST /laporan/saya", (*pageRequest).tellObstacles, "tellCompanionReport", access.ReportOwnWork)
	r.Page("GET /laporan/{bulan}", (*pageRequest).reportPage, "getReport getReportRevision", domain.ReadReport)
	r.Page("GET /laporan/{bulan}/rincian", (*pageRequest).breakdownPage, "getReport", domain.ReadReport)
	r.Page("GET /laporan/{bulan}/daftar", (*pageRequest).behindPage, "listBehindFigure", domain.ReadReport)
	r.Page("POST /laporan/{bulan}/daftar", (*pageRequest).takePeople, "exportBehindFigure", domain.Export, domain.ReadReport)
	r.Page("GET /laporan/{bulan}/isian", (*pageRequest).entriesPage, "getReportEntries", domain.ReadReport)
	r.Page("POST /laporan/{bulan}/isian", (*pageRequest).saveEntries, "editReportEntries", domain.WriteReport)
	r.Page("GET /laporan/{bulan}/tandatangan", (*pageRequest).signPage, "getReport", domain.ReadReport)
	r.Page("POST /laporan/{bulan}/tandatangan", (*pageRequest).sign, "signReport", domain.SignReport)
	r.Page("GET /laporan/{bulan}/unduh", (*pageRequest).downloadReport, "downloadReport", domain.ReadReport)
	correctionRoutes(r)
	officeRoutes(r)
}

func (v *pageRequest) reportsPage() error {
	last := report.Month(v.Query("sampai"))
	months, err := v.Reports.Months(v.Ctx, v.By, last)
	return v.Present(err, ui.PageProps{Title: v.T("report.title"), OwnHead: true}, reportsBody(v, months))
}

// olderMonthsURL is the address of the months before those of a page, if there are any.
func olderMonthsURL(months []report.MonthLine) string {
	if len(months) < report.MaxMonths {
		return ""
	}
	return "/laporan?sampai=" + string(months[len(months)-1].Month.Add(-1))
}

// reportState is how far the report of a month is, and how it is shown.
func reportState(ctx context.Context, m report.MonthLine) (kind, text string) {
	switch {
	case m.Before:
		return ui.Plain, i18n.T(ctx, "report.state.before")
	case m.Signed != nil && m.Corrections > 0:
		return ui.Wait, i18n.N(ctx, "report.state.corrected", m.Corrections)
	case m.Signed != nil:
		return ui.Good, i18n.T(ctx, "report.state.signed")
	case m.Over:
		return ui.Wait, i18n.T(ctx, "report.state.unsigned")
	}
	return ui.Plain, i18n.T(ctx, "report.state.running")
}

// indicator is what a figure is called.
func indicator(ctx context.Context, code string) report.Indicator {
	i, ok := report.IndicatorOf(code)
	if !ok {
		return report.Indicator{Code: code, ID: code, EN: code}
	}
	return i
}

// figureText writes a figure as people read it.
func figureText(ctx context.Context, f report.Figure) string {
	b := i18n.Of(ctx)
	switch i := indicator(ctx, f.Code); {
	case f.Text != "":
		return f.Text
	case i.Unit == "%":
		return b.Number(f.Value, 1) + " %"
	case f.Value == float64(int(f.Value)):
		return b.Int(int(f.Value))
	}
	return b.Number(f.Value, 1)
}

// unit is what a figure counts.
func unit(ctx context.Context, code string) string {
	i := indicator(ctx, code)
	if i.Unit == "%" || i.Text() {
		return ""
	}
	return i.UnitName(i18n.Lang(ctx))
}

func behindPath(m report.Month, code string) string {
	return "/laporan/" + string(m) + "/daftar?" + url.Values{"angka": {code}}.Encode()
}

// figureName says in words what the code of a list stands for.
func figureName(ctx context.Context, p report.Period, code string) string {
	parts := strings.Split(code, "/")
	if len(parts) < 3 {
		return cmp.Or(report.CheckName(code, i18n.Lang(ctx)), indicator(ctx, code).NameIn(p, i18n.Lang(ctx)))
	}
	group := strings.Join(parts[1:len(parts)-1], "/")
	return groupName(ctx, parts[0], group) + ": " + i18n.T(ctx, "report.column."+parts[len(parts)-1])
}

// groupName says in words what a group of a breakdown is.
func groupName(ctx context.Context, by, group string) string {
	switch {
	case group == "":
		return i18n.T(ctx, "report.unknown")
	case by == report.BySex:
		return i18n.Code(ctx, "sex", group)
	case by == report.ByAge, by == report.ByRagam:
		return i18n.Code(ctx, "report.group", group)
	}
	return report.GroupName(i18n.Lang(ctx), by, group)
}

func (v *pageRequest) breakdownPage() error {
	by := cmp.Or(v.Query("menurut"), report.BySex)
	r, err := v.Reports.Get(v.Ctx, v.By, reportparts.MonthInPath(v.PageRequest), v.Query("untuk") == "luar")
	if err != nil {
		return err
	}
	if len(r.Breakdown(by)) == 0 && !slices.Contains(report.Breakdowns, by) {
		return web.ErrNoPage
	}
	return v.Show(ui.PageProps{Title: v.T("report.by."+by) + ", " + reportparts.MonthName(v.Ctx, r.Month)}, breakdownBody(v, r, by))
}

func (v *pageRequest) behindPage() error {
	b, err := v.Reports.Behind(v.Ctx, v.By, reportparts.MonthInPath(v.PageRequest), v.Query("angka"), v.Query("dari"))
	month := reportparts.MonthName(v.Ctx, reportparts.MonthInPath(v.PageRequest))
	return v.Present(err, ui.PageProps{Title: v.T("report.behind", "month", month)}, behindBody(v, b))
}

func (v *pageRequest) takePeople() error {
	f := v.Form()
	return v.SendMade(v.Reports.People(v.Ctx, v.By, reportparts.MonthInPath(v.PageRequest), f.Value("angka"), f.Value("bentuk"), v.Lang))
}

func (v *pageRequest) downloadReport() error {
	return v.SendMade(
		v.Reports.Download(v.Ctx, v.By, reportparts.MonthInPath(v.PageRequest), v.Query("bentuk"), v.Query("untuk") == "luar", v.Lang),
	)
}

// byHand are the figures that people enter.
func byHand(r report.Report) []report.Figure {
	return sliceutil.Filter(r.Figures, func(f report.Figure) bool { return f.ByHand })
}

func (v *pageRequest) entriesPage() error {
	f := v.DraftForm("laporan-"+string(reportparts.MonthInPath(v.PageRequest)), "")
	e, err := v.Reports.Entries(v.Ctx, v.By, reportparts.MonthInPath(v.PageRequest))
	if err != nil {
		return err
	}
	for code, value := range e.Values {
		f.Set("values."+code, value)
	}
	f.SetVersion(e.Version)
	return v.entriesForm(f)
}

func (v *pageRequest) entriesForm(f *ui.Form) error {
	r, err := v.Reports.Get(v.Ctx, v.By, reportparts.MonthInPath(v.PageRequest), false)
	month := reportparts.MonthName(v.Ctx, reportparts.MonthInPath(v.PageRequest))
	return v.Present(err, ui.PageProps{Title: v.T("report.entries", "month", month), Form: f}, entriesBody(v, f, r))
}

func (v *pageRequest) saveEntries() error {
	f := v.DraftForm("laporan-"+string(reportparts.MonthInPath(v.PageRequest)), "")
	in := report.Entries{Month: reportparts.MonthInPath(v.PageRequest), Values: map[string]string{}}
	for name := range f.Values {
		if code, ok := strings.CutPrefix(name, "values."); ok {
			in.Values[code] = f.Trim(name)
		}
	}
	_, err := v.Reports.Enter(v.Ctx, v.By, v.Version(), in)
	return v.Finish(f, err, v.entriesForm, "/laporan/"+string(reportparts.MonthInPath(v.PageRequest)), v.T("report.entries.saved"))
}

func (v *pageRequest) signPage() error {
	r, err := v.Reports.Get(v.Ctx, v.By, reportparts.MonthInPath(v.PageRequest), false)
	if err != nil {
		return err
	}
	f := v.Form()
	f.Set("hash", r.Hash)
	return v.Show(ui.PageProps{Title: v.T("report.sign", "month", reportparts.MonthName(v.Ctx, r.Month))}, signBody(v, f, r))
}

func (v *pageRequest) sign() error {
	_, err := v.Reports.Sign(v.Ctx, v.By, reportparts.MonthInPath(v.PageRequest), v.Form().Value("hash"))
	return v.Pressed(err, "/laporan/"+string(reportparts.MonthInPath(v.PageRequest)), v.T("report.signed"))
}

// missingEntries counts the figures that nobody has entered yet.
func missingEntries(r report.Report) int {
	return len(sliceutil.Filter(r.Figures, func(f report.Figure) bool { return f.ByHand && !f.Known }))
}

// companionPage is one's own monthly report as a pendamping, or that of another.
func (v *pageRequest) companionPage() error {
	m := cmp.Or(report.Month(v.Query("bulan")), report.MonthOf(v.Now().In(v.Zone)))
	user := cmp.Or(domain.UserID(v.Query("petugas")), v.By.User)
	c, err := v.Reports.Companion(v.Ctx, v.By, m, user)
	if err != nil {
		return err
	}
	f := v.DraftForm("laporan-saya-"+string(m), "")
	for _, x := range c.Figures {
		if x.ByHand {
			f.Set("words", x.Text)
		}
	}
	return v.Show(ui.PageProps{Title: v.T("report.mine", "month", reportparts.MonthName(v.Ctx, m)), Form: f}, companionBody(v, f, c))
}

func (v *pageRequest) tellObstacles() error {
	m := report.Month(v.Form().Value("bulan"))
	f := v.DraftForm("laporan-saya-"+string(m), "")
	if err := v.Reports.Tell(v.Ctx, v.By, m, f.Trim("words")); err != nil {
		return err
	}
	return v.FormDone(f, "/laporan/saya?bulan="+string(m), v.T("report.mine.saved"))
}
