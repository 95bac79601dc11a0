package frontdeskui

import (
	"cmp"
	"errors"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/frontdesk"
	"serasi/node/office/report"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func (v *pageRequest) counterDesksPage() error {
	desks, err := v.FrontDesk.Desks(v.Ctx, v.By)
	return v.Present(err, ui.PageProps{Title: v.T("counter.desks"), Lead: v.T("counter.desks.lead")}, counterDesksBody(v, desks))
}

func (v *pageRequest) counterDeskLine(d frontdesk.Desk) ui.LineProps {
	line := ui.LineProps{
		Note: d.Place,
		What: i18n.Dotted(parts.BidangName(v.Ctx, d.Bidang), v.T("counter.standard", "wait", d.WaitMinutes, "serve", d.ServeMinutes)),
		Act:  ui.GoTo("/loket/meja/"+d.Letter, v.T("ui.change")),
	}
	if d.Closed {
		line.When = v.T("counter.desk.closed")
	}
	return line
}

// freeDeskLetter is "" if all letters are taken.
func freeDeskLetter(desks frontdesk.DeskList) string {
	for letter := 'A'; letter <= 'Z'; letter++ {
		if _, taken := desks.Desk(string(letter)); !taken {
			return string(letter)
		}
	}
	return ""
}

func (v *pageRequest) counterDeskPage() error {
	desks, err := v.FrontDesk.Desks(v.Ctx, v.By)
	if err != nil {
		return err
	}
	d, found := desks.Desk(v.Part("huruf"))
	if !found && v.Part("huruf") != freeDeskLetter(desks) {
		return web.ErrNoPage
	}
	f := v.Form()
	f.SetVersion(desks.Version)
	ui.Fill(f, d, "name", "place", "bidang", "closed")
	f.Set("waitMinutes", strconv.Itoa(cmp.Or(d.WaitMinutes, desks.Desks[0].WaitMinutes)))
	f.Set("serveMinutes", strconv.Itoa(cmp.Or(d.ServeMinutes, desks.Desks[0].ServeMinutes)))
	f.Set("targets", strings.Join(d.Targets, "\n"))
	return v.showCounterDesk(f)
}

func (v *pageRequest) showCounterDesk(f *ui.Form) error {
	return v.Show(ui.PageProps{Title: v.T("counter.desk.title", "letter", v.Part("huruf")), Form: f}, counterDeskBody(v, f))
}

func (v *pageRequest) saveCounterDesk() error {
	f := v.Form()
	d := ui.Read[frontdesk.Desk](f, "name", "place", "bidang", "closed")
	kind, mark, _ := strings.Cut(d.Place, " ")
	d.Letter, d.Place = v.Part("huruf"), strings.TrimSpace(format.Capitalize(strings.ToLower(kind))+" "+strings.ToUpper(mark))
	d.WaitMinutes, d.ServeMinutes = parts.NumberOrInvalid(f, "waitMinutes"), parts.NumberOrInvalid(f, "serveMinutes")
	d.Targets = format.Lines(f.Value("targets"))
	desks, err := v.FrontDesk.SetDesk(v.Ctx, v.By, v.Version(), d)
	if errors.Is(err, domain.Conflict) {
		web.Rebase(f, desks.Version, v.T("counter.desk.stale"))
		return v.showCounterDesk(f)
	}
	return v.Finish(f, err, v.showCounterDesk, "/loket/meja", v.T("counter.desk.saved"))
}

func (v *pageRequest) counterMonthPage() error {
	now := report.MonthOf(v.Now().In(v.Zone))
	month := cmp.Or(report.Month(v.Query("bulan")), now)
	if err := domain.JoinFieldErrors(month.Check()...); err != nil {
		return err
	}
	if v.WantsTable() {
		return v.TakeAway(v.FrontDesk.MonthTable(v.Ctx, v.By, string(month), v.Lang))
	}
	desks, err := v.FrontDesk.Month(v.Ctx, v.By, string(month))
	if err != nil {
		return err
	}
	var months []ui.NavItem
	for m := month.Add(-2); m <= min(now, month.Add(1)) && len(m.Check()) == 0; m = m.Add(1) {
		months = append(months, ui.NavItem{Href: "/loket/bulan?bulan=" + string(m), Label: reportparts.MonthName(v.Ctx, m), Current: m == month})
	}
	page := ui.PageProps{Title: v.T("counter.month"), Lead: reportparts.MonthName(v.Ctx, month)}
	return v.Show(page, counterMonthBody(v, desks, months))
}

func (v *pageRequest) againstStandard(d frontdesk.DeskTimes) string {
	if d.Count == 0 {
		return "–"
	}
	return v.N("counter.month.within", d.MeanMinutes(), "within", d.Within, "all", d.Count)
}

func (v *pageRequest) desksState() (ui.Setting, error) {
	list, err := v.FrontDesk.Desks(v.Ctx, v.By)
	return v.CountedSetting("settings.desks", sliceutil.Count(list.Desks, func(d frontdesk.Desk) bool { return !d.Closed }), ui.Bad), err
}
