package web

import (
	"cmp"
	"context"
	"mime"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/report"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) reportRoutes() {
	s.page("GET /laporan", (*visit).reportsPage, "listReports", casework.ReadReport)
	s.page("GET /laporan/saya", (*visit).companionPage, "getCompanionReport", access.ReportOwnWork)
	s.page("POST /laporan/saya", (*visit).tellObstacles, "tellCompanionReport", access.ReportOwnWork)
	s.page("GET /laporan/{bulan}", (*visit).reportPage, "getReport", casework.ReadReport)
	s.page("GET /laporan/{bulan}/rincian", (*visit).breakdownPage, "getReport", casework.ReadReport)
	s.page("GET /laporan/{bulan}/daftar", (*visit).behindPage, "listBehindFigure", casework.ReadReport)
	s.page("POST /laporan/{bulan}/daftar", (*visit).takePeople, "exportBehindFigure", casework.Export, casework.ReadReport)
	s.page("GET /laporan/{bulan}/isian", (*visit).entriesPage, "getReportEntries", casework.ReadReport)
	s.page("POST /laporan/{bulan}/isian", (*visit).saveEntries, "editReportEntries", casework.WriteReport)
	s.page("GET /laporan/{bulan}/tandatangan", (*visit).signPage, "getReport", casework.ReadReport)
	s.page("POST /laporan/{bulan}/tandatangan", (*visit).sign, "signReport", casework.SignReport)
	s.page("GET /laporan/{bulan}/unduh", (*visit).downloadReport, "downloadReport", casework.ReadReport)
	s.officeRoutes()
}

func (v *visit) month() report.Month { return report.Month(v.part("bulan")) }

// monthName writes a month as people do: November 2026.
func monthName(ctx context.Context, m report.Month) string {
	from, _ := m.Bounds(time.UTC)
	return words.Of(ctx).Month(from.Month()) + " " + strconv.Itoa(from.Year())
}

func (v *visit) reportsPage() error {
	last := report.Month(v.query("sampai"))
	months, err := v.cfg.Reports.Months(v.ctx, v.by, last)
	return v.present(err, ui.PageProps{Title: v.t("report.title"), OwnHead: true}, reportsBody(v, months))
}

// olderMonthsURL is the address of the months before those of a page, if there are any.
func olderMonthsURL(months []report.MonthLine) string {
	if len(months) < report.MaxMonths {
		return ""
	}
	return "/laporan?sampai=" + string(months[len(months)-1].Month.Add(-1))
}

// reportState is how far the report of a month is, and how it is shown.
func reportState(ctx context.Context, signed *report.Signature, corrections int, over bool) (kind, text string) {
	switch {
	case signed != nil && corrections > 0:
		return ui.Wait, words.N(ctx, "report.state.corrected", corrections)
	case signed != nil:
		return ui.Good, words.T(ctx, "report.state.signed")
	case over:
		return ui.Wait, words.T(ctx, "report.state.unsigned")
	}
	return ui.Plain, words.T(ctx, "report.state.running")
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
	b := words.Of(ctx)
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
	u := indicator(ctx, code).Unit
	if u == "%" || u == "teks" || u == "" {
		return ""
	}
	return words.Code(ctx, "report.unit", u)
}

func behindPath(m report.Month, code string) string {
	return "/laporan/" + string(m) + "/daftar?" + url.Values{"angka": {code}}.Encode()
}

// figureName says in words what the code of a list stands for.
func figureName(ctx context.Context, code string) string {
	parts := strings.Split(code, "/")
	if len(parts) < 3 {
		return indicator(ctx, code).Name(words.Lang(ctx))
	}
	group := strings.Join(parts[1:len(parts)-1], "/")
	return groupName(ctx, parts[0], group) + ": " + words.T(ctx, "report.column."+parts[len(parts)-1])
}

// groupName says in words what a group of a breakdown is.
func groupName(ctx context.Context, by, group string) string {
	switch {
	case group == "":
		return words.T(ctx, "report.unknown")
	case by == report.BySex:
		return words.Code(ctx, "sex", group)
	case by == report.ByAge, by == report.ByRagam, by == report.BySource:
		return words.Code(ctx, "report.group", group)
	}
	return report.GroupName(words.Lang(ctx), by, group)
}

func (v *visit) breakdownPage() error {
	by := cmp.Or(v.query("menurut"), report.BySex)
	r, err := v.cfg.Reports.Get(v.ctx, v.by, v.month(), v.query("untuk") == "luar")
	if err != nil {
		return err
	}
	if len(r.Breakdown(by)) == 0 && !slices.Contains(report.Breakdowns, by) {
		return errNoPage
	}
	return v.show(ui.PageProps{Title: v.t("report.by."+by) + ", " + monthName(v.ctx, r.Month)}, breakdownBody(v, r, by))
}

func (v *visit) behindPage() error {
	b, err := v.cfg.Reports.Behind(v.ctx, v.by, v.month(), v.query("angka"), v.query("dari"))
	return v.present(err, ui.PageProps{Title: v.t("report.behind", "month", monthName(v.ctx, v.month()))}, behindBody(v, b))
}

func (v *visit) takePeople() error {
	f := v.plain()
	return v.sendMade(v.cfg.Reports.People(v.ctx, v.by, v.month(), f.Value("angka"), f.Value("bentuk"), v.display.Lang))
}

func (v *visit) downloadReport() error {
	return v.sendMade(v.cfg.Reports.Download(v.ctx, v.by, v.month(), v.query("bentuk"), v.query("untuk") == "luar", v.display.Lang))
}

// sendMade sends the file that a room made, or returns err.
func (v *visit) sendMade(f report.File, err error) error {
	if err != nil {
		return err
	}
	return v.send(f)
}

// sendBytes answers with something that is no page.
func (v *visit) sendBytes(media string, content []byte) error {
	v.w.Header().Set("Content-Type", media)
	_, _ = v.w.Write(content) // fails only if the reader has gone
	return nil
}

// send gives a file to the browser to keep.
func (v *visit) send(f report.File) error {
	h := v.w.Header()
	h.Set("Content-Length", strconv.Itoa(len(f.Content)))
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": f.Name}))
	return v.sendBytes(f.Media, f.Content)
}

// byHand are the figures that people enter.
func byHand(r report.Report) []report.Figure {
	return where(r.Figures, func(f report.Figure) bool { return f.ByHand })
}

func (v *visit) entriesPage() error {
	f := v.form("laporan-"+string(v.month()), "")
	e, err := v.cfg.Reports.Entries(v.ctx, v.by, v.month())
	if err != nil {
		return err
	}
	for code, value := range e.Values {
		f.Set("values."+code, value)
	}
	f.SetVersion(e.Version)
	return v.entriesForm(f)
}

func (v *visit) entriesForm(f *ui.Form) error {
	r, err := v.cfg.Reports.Get(v.ctx, v.by, v.month(), false)
	return v.present(err, ui.PageProps{Title: v.t("report.entries", "month", monthName(v.ctx, v.month())), Form: f}, entriesBody(v, f, r))
}

func (v *visit) saveEntries() error {
	f := v.form("laporan-"+string(v.month()), "")
	in := report.Entries{Month: v.month(), Values: map[string]string{}}
	for name := range f.Values {
		if code, ok := strings.CutPrefix(name, "values."); ok {
			in.Values[code] = f.Trim(name)
		}
	}
	_, err := v.cfg.Reports.Enter(v.ctx, v.by, v.version(), in)
	return v.finish(f, err, v.entriesForm, "/laporan/"+string(v.month()), v.t("report.entries.saved"))
}

func (v *visit) signPage() error {
	r, err := v.cfg.Reports.Get(v.ctx, v.by, v.month(), false)
	if err != nil {
		return err
	}
	f := v.plain()
	f.Set("hash", r.Hash)
	return v.show(ui.PageProps{Title: v.t("report.sign", "month", monthName(v.ctx, r.Month))}, signBody(v, f, r))
}

func (v *visit) sign() error {
	_, err := v.cfg.Reports.Sign(v.ctx, v.by, v.month(), v.plain().Value("hash"))
	return v.pressed(err, "/laporan/"+string(v.month()), v.t("report.signed"))
}

// missingEntries counts the figures that nobody has entered yet.
func missingEntries(r report.Report) int {
	return len(where(r.Figures, func(f report.Figure) bool { return f.ByHand && !f.Known }))
}

// companionPage is one's own monthly report as a pendamping, or that of another.
func (v *visit) companionPage() error {
	m := cmp.Or(report.Month(v.query("bulan")), report.MonthOf(v.now().In(v.cfg.Zone)))
	user := cmp.Or(casework.UserID(v.query("petugas")), v.by.User)
	c, err := v.cfg.Reports.Companion(v.ctx, v.by, m, user)
	if err != nil {
		return err
	}
	f := v.form("laporan-saya-"+string(m), "")
	for _, x := range c.Figures {
		if x.ByHand {
			f.Set("words", x.Text)
		}
	}
	return v.show(ui.PageProps{Title: v.t("report.mine", "month", monthName(v.ctx, m)), Form: f}, companionBody(v, f, c))
}

func (v *visit) tellObstacles() error {
	m := report.Month(v.plain().Value("bulan"))
	f := v.form("laporan-saya-"+string(m), "")
	if err := v.cfg.Reports.Tell(v.ctx, v.by, m, f.Trim("words")); err != nil {
		return err
	}
	return v.done(f, "/laporan/saya?bulan="+string(m), v.t("report.mine.saved"))
}
