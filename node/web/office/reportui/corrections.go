package reportui

import (
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/report"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func correctionRoutes(r router) {
	r.Page("GET /laporan/{bulan}/bantuan", (*pageRequest).aidPage, "listAidChanges", domain.ReadReport)
	r.Page("GET /laporan/{bulan}/ralat", web.Unfilled((*pageRequest).showCorrection), "listReportChanges", domain.ReadReport)
	r.Page("POST /laporan/{bulan}/ralat", (*pageRequest).signCorrection, "signReportCorrection", domain.SignReport)
}

func (v *pageRequest) showCorrection(f *ui.Form) error {
	r, err := v.Reports.Get(v.Ctx, v.By, reportparts.MonthInPath(v.PageRequest), false)
	if err != nil {
		return err
	}
	changes, err := v.Reports.Changes(v.Ctx, v.By, r.Month, v.Query("dari"))
	title := v.T("report.correct", "month", reportparts.MonthName(v.Ctx, r.Month))
	return v.Present(err, ui.PageProps{Title: title, Form: f}, correctionBody(v, f, r, changes))
}

func (v *pageRequest) signCorrection() error {
	f, period := v.Form(), reportparts.MonthInPath(v.PageRequest)
	_, err := v.Reports.SignCorrection(v.Ctx, v.By, period, f.Value("hash"), f.Trim("reason"))
	if period.Length() == report.OneMonth {
		return v.Finish(f, err, v.showCorrection, web.NationalPath+"/"+string(period)+"/ralat", v.T("report.correct.national"))
	}
	return v.Finish(f, err, v.showCorrection, reportPath(period, ""), v.T("report.correct.done"))
}

// changeNote says in which figures a case counts differently.
func (v *pageRequest) changeNote(p report.Period, c report.ChangedCase) string {
	var lines []string
	add := func(text string, codes []string) {
		names := sliceutil.Map(codes, func(code string) string { return figureName(v.Ctx, p, code) })
		if len(names) > 0 {
			lines = append(lines, v.T(text, "figures", strings.Join(names, "; ")))
		}
	}
	add("report.correct.gained", c.Gained)
	add("report.correct.lost", c.Lost)
	add("report.correct.altered", c.Altered)
	if c.Regrouped {
		lines = append(lines, v.T("report.correct.regrouped"))
	}
	return i18n.Dotted(lines...)
}

func (v *pageRequest) revisionPage() error {
	revision, err := strconv.Atoi(v.Query("versi"))
	if err != nil {
		return web.ErrNoPage
	}
	r, err := v.Reports.AsSigned(v.Ctx, v.By, reportparts.MonthInPath(v.PageRequest), revision)
	if err != nil {
		return err
	}
	for i := range r.Figures {
		r.Figures[i].List = false // a link would lead to the list of the newest revision
	}
	title := i18n.Dotted(v.reportTitle(r.Month), v.T("report.revision", "n", revision))
	return v.Show(ui.PageProps{Title: title}, revisionBody(v, monthPage{Comparison: report.Comparison{Report: r}, unfolded: true}))
}

func (v *pageRequest) signatureFacts(s report.Signature) (facts parts.Facts) {
	facts.Add(v.T("report.signed.by"), s.Name)
	facts.Add(v.T("report.signed.at"), i18n.Time(v.Ctx, s.At))
	facts.Add(v.T("report.correct.reason"), s.Reason)
	return facts
}

func (v *pageRequest) checkProps(p report.Period, c report.FigureCheck) ui.NewsProps {
	if c.List {
		return ui.NewsProps{Href: behindPath(p, c.Code), End: i18n.Of(v.Ctx).Int(c.Count)}
	}
	return ui.NewsProps{End: v.T("report.checks.difference", "n", c.Count)}
}
