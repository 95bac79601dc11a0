package reportui

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/office/frontdesk"
	"serasi/node/office/report"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// A monthPage is what the page of one month shows. For outsiders it holds only the Report.
type monthPage struct {
	report.Comparison
	unfolded bool // for printing: every chapter is open, with the numbers and units of the form

	isCurrent bool // it is neither an earlier revision nor the version for outsiders
}

func (v *pageRequest) reportPage() (err error) {
	if v.Query("versi") != "" {
		return v.revisionPage()
	}
	p := monthPage{unfolded: v.Query("semua") != ""}
	if v.Query("untuk") == "luar" {
		p.Report, err = v.Reports.Get(v.Ctx, v.By, reportparts.MonthInPath(v.PageRequest), true)
	} else {
		p.isCurrent = true
		p.Comparison, err = v.Reports.Compare(v.Ctx, v.By, reportparts.MonthInPath(v.PageRequest))
	}
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.reportTitle(p.Report.Month), OwnHead: true}, reportBody(v, p))
}

// listBehind returns the address of a list of what a figure counts, or "".
func (v *pageRequest) listBehind(p monthPage, f report.Figure) string {
	if f.List && (f.Value > 0 || !whole(v.Ctx, f.Code)) {
		return behindPath(p.Report.Month, f.Code)
	}
	q, isListed := frontdesk.QueryBehind(f.Code, string(p.Report.Month), v.Today())
	// The counter lists its visits as they stand today, and not as they were signed.
	hasChanged := slices.ContainsFunc(p.Report.Corrections, func(c report.Correction) bool { return c.Code == f.Code })
	if !isListed || f.Value == 0 || hasChanged || !p.isCurrent || !v.May(access.ServeCounter) {
		return ""
	}
	query := url.Values{"bulan": {q.Month}}
	if q.State != "" {
		query.Set("keadaan", string(q.State))
	}
	return "/loket/nomor?" + query.Encode()
}

func (p monthPage) compares() bool { return p.Before.Month != "" && !p.Before.Before }

// began names the day on which the balai began with SERASI.
func (v *pageRequest) began(r report.Report) string { return i18n.Date(v.Ctx, r.Began.In(v.Zone)) }

func reportPath(m report.Month, rest string) string { return "/laporan/" + string(m) + rest }

func (v *pageRequest) reportTitle(m report.Month) string {
	return v.T("report.of", "month", reportparts.MonthName(v.Ctx, m))
}

// monthOnly is the name of a month without its year.
func (v *pageRequest) monthOnly(m report.Month) string {
	if m.Length() > report.OneMonth {
		return v.monthShort(m)
	}
	from, _ := m.Bounds(time.UTC)
	return i18n.Of(v.Ctx).Month(from.Month())
}

// monthShort names a period above a column.
func (v *pageRequest) monthShort(m report.Month) string {
	switch m.Length() {
	case report.OneYear:
		return string(m)
	case report.OneQuarter:
		return v.T("report.quarter.short", "n", m.Quarter())
	}
	return v.monthOnly(m)[:3]
}

func (v *pageRequest) reportLead(r report.Report) string {
	_, state := reportState(v.Ctx, r.Line())
	if r.Signed != nil || r.Before {
		return state + "."
	}
	if !r.Over && r.Month.Length() > report.OneMonth {
		state = v.T("report.period.running")
	}
	return v.T("report.lead", "state", state, "time", i18n.Time(v.Ctx, r.Computed))
}

// reportActs are the buttons beside the heading. The last one is what the report needs next.
func (v *pageRequest) reportActs(r report.Report) []ui.Act {
	acts := []ui.Act{ui.GoTo(reportPath(r.Month, "/unduh?bentuk=xlsx"+outsideOf(r)), v.T("report.xlsx"))}
	if n := missingEntries(r); n > 0 && awaitsEntries(r) && v.May(domain.WriteReport) {
		acts = append(acts, ui.GoTo(reportPath(r.Month, "/isian"), v.N("report.complete", n)))
	}
	if canBeSigned(r) && v.May(domain.SignReport) {
		acts = append(acts, ui.GoTo(reportPath(r.Month, "/tandatangan"), v.T("report.sign.go")))
	}
	if len(r.Corrections) > 0 {
		acts = append(acts, ui.GoTo(reportPath(r.Month, "/ralat"), v.T("report.correct.go")))
	}
	if r.Signed != nil && !r.Outside && r.Month.Length() == report.OneMonth {
		acts = slices.Insert(acts, 0, ui.GoTo(web.NationalPath+"/"+string(r.Month)+"/ralat", v.T("national.own.go")))
	}
	acts[len(acts)-1] = acts[len(acts)-1].Filled()
	return acts
}

func canBeSigned(r report.Report) bool { return r.Over && r.Signed == nil && !r.Before }

// awaitsEntries is false for outsiders, whose hidden figures look like missing ones.
func awaitsEntries(r report.Report) bool {
	return r.Signed == nil && !r.Outside && !r.Before && missingEntries(r) > 0
}

func (v *pageRequest) reportLinks(r report.Report) (links parts.NavLinks) {
	links.Add(v.May(domain.WriteReport), reportPath(r.Month, "/isian"), v.T("report.entries.go"))
	links.Add(!r.Outside, reportPath(r.Month, "/bantuan"), v.T("aid.changes"))
	links.Add(true, reportPath(r.Month, "?semua=1"+outsideOf(r)), v.T("report.unfold"))
	links.Add(true, reportPath(r.Month, "/unduh?bentuk=csv"+outsideOf(r)), v.T("report.csv"))
	links.Add(v.May(domain.FeedRegister) && r.Month.Length() == report.OneMonth, reportPath(r.Month, "/register"), v.T("register.go"))
	links.Add(r.Outside, reportPath(r.Month, ""), v.T("report.inside.go"))
	links.Add(!r.Outside, reportPath(r.Month, "?untuk=luar"), v.T("report.outside.go"))
	links.Add(true, "/pegawai", v.T("staff.title"))
	links.Add(true, "/laporan", v.T("report.back"))
	return links
}

func (v *pageRequest) breakdownLinks(r report.Report, current string) (links []ui.NavItem) {
	for _, by := range report.Breakdowns {
		links = append(links, ui.NavItem{
			Href:    reportPath(r.Month, "/rincian?menurut="+by+outsideOf(r)),
			Label:   v.T("report.chip." + by),
			Current: by == current,
		})
	}
	return links
}

// monthSum is opening + in - out = closing.
func (v *pageRequest) monthSum(m report.MonthLine) []ui.Term {
	n, closing := i18n.Of(v.Ctx).Int, v.T("report.sum.now")
	if m.Over {
		closing = v.T(byLength(m.Month, "report.sum.closing", "report.period.closing"))
	}
	return []ui.Term{
		{Label: v.T(byLength(m.Month, "report.sum.opening", "report.period.opening")), Value: n(m.Opening)},
		{Label: v.T("report.sum.in"), Value: "+ " + n(m.In)},
		{Label: v.T("report.sum.out"), Value: "− " + n(m.Out)},
		{Label: closing, Value: "= " + n(m.Closing)},
	}
}

// monthTrend returns a column for each month, and the same in words.
func (v *pageRequest) monthTrend(months []report.MonthLine) (spoken string, columns []ui.Bar) {
	var said []string
	for _, m := range months {
		columns = append(columns, ui.Bar{Label: v.monthShort(m.Month), Value: m.Closing})
		said = append(said, v.monthOnly(m.Month)+" "+i18n.Of(v.Ctx).Int(m.Closing))
	}
	return v.T("report.chart") + ": " + strings.Join(said, ", "), columns
}

// monthBars compares the services with those of the month before. A balai that recorded none gets
// a picture of its casework instead.
func (v *pageRequest) monthBars(p monthPage) (caption, legend string, bars []ui.Bar) {
	caption, codes := v.T("report.bars.services"), []string{"k1", "k2", "k3", "k4", "k5", "k6", "k7"}
	if !p.countsAny(codes) {
		caption, codes = v.T("report.chapter.casework"), []string{"response", "assessed", "conferences", "planned", "sent", "got"}
	}
	compares := p.compares()
	for _, code := range codes {
		if now, last := p.Report.Figure(code), p.Before.Figure(code); now.Known && now.Value+last.Value > 0 {
			compares = compares && last.Known
			bars = append(bars, ui.Bar{Label: v.T("report.short." + code), Value: int(now.Value), Last: int(last.Value)})
		}
	}
	if compares {
		legend = v.T("report.bars.legend", "now", v.monthOnly(p.Report.Month), "last", v.monthOnly(p.Before.Month))
	}
	return caption, legend, bars
}

func (p monthPage) countsAny(codes []string) bool {
	return slices.ContainsFunc(codes, func(code string) bool {
		return p.Report.Figure(code).Value+p.Before.Figure(code).Value > 0
	})
}

// keyFigures are the known figures about speed and occupancy.
func keyFigures(r report.Report) []report.Figure {
	all := sliceutil.Map([]string{"response.hours", "assessed.on time", "got.hours", "occupancy"}, r.Figure)
	return sliceutil.Filter(all, func(f report.Figure) bool { return f.Known })
}

// A reportChapter is the figures of the form that belong together.
type reportChapter struct {
	name    string // "report.chapter." and this
	numbers []int  // on the form
	figures []report.Figure
	missing int // figures that nobody has entered
}

// lastChapter takes every number that no other chapter names.
const lastChapter = "balai"

// chaptersOf sorts figures into chapters, and leaves out the empty ones.
func chaptersOf(figures []report.Figure) []reportChapter {
	chapters := []reportChapter{
		{name: "flow", numbers: []int{1, 2, 3, 4}},
		{name: "door", numbers: []int{32, 33}},
		{name: "services", numbers: []int{5, 10, 11}},
		{name: "casework", numbers: []int{12, 13, 14, 15, 23, 24}},
		{name: "referrals", numbers: []int{16, 17}},
		{name: "identity", numbers: []int{18, 19, 20}},
		{name: "devices", numbers: []int{21, 22}},
		{name: lastChapter},
	}
	for _, f := range figures {
		i, _ := report.IndicatorOf(f.Code)
		at := slices.IndexFunc(chapters, func(c reportChapter) bool {
			return c.name == lastChapter || slices.Contains(c.numbers, i.No)
		})
		chapters[at].figures = append(chapters[at].figures, f)
		if f.ByHand && !f.Known {
			chapters[at].missing++
		}
	}
	return slices.DeleteFunc(chapters, func(c reportChapter) bool { return len(c.figures) == 0 })
}

func (v *pageRequest) chapterNote(r report.Report, c reportChapter) string {
	note := v.N("report.count", len(c.figures))
	if c.missing > 0 && !r.Outside && !r.Before {
		note += ", " + v.T("report.missing", "n", c.missing)
	}
	return note
}

// chapterEntriesPath leads to the fields of a chapter, or is "" for a reader who may not fill them.
func (v *pageRequest) chapterEntriesPath(m report.Month, c reportChapter) string {
	if !v.May(domain.WriteReport) {
		return ""
	}
	return reportPath(m, "/isian?bab="+c.name)
}

// entriesOpen reports whether the fields of a chapter are unfolded. Unless the address names
// one, those are the chapters that lack a figure, and the last: it has the figures that are never counted.
func (v *pageRequest) entriesOpen(f *ui.Form, c reportChapter) bool {
	return c.name == cmp.Or(v.Query("bab"), lastChapter) || v.Query("bab") == "" && c.missing > 0 ||
		slices.ContainsFunc(c.figures, func(x report.Figure) bool { return f.Fault("values."+x.Code) != "" })
}

func (v *pageRequest) figureColumns(p monthPage) []string {
	columns := []string{v.T("report.figure"), v.monthShort(p.Report.Month)}
	if p.compares() {
		columns = append(columns, v.monthShort(p.Before.Month))
	}
	return columns
}
