package web

import (
	"cmp"
	"errors"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/counter"
	"serasi/node/report"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (v *visit) counterDesksPage() error {
	desks, err := v.cfg.Counter.Desks(v.ctx, v.by)
	return v.present(err, ui.PageProps{Title: v.t("counter.desks"), Lead: v.t("counter.desks.lead")}, counterDesksBody(v, desks))
}

func (v *visit) counterDeskLine(d counter.Desk) ui.LineProps {
	line := ui.LineProps{
		Note: d.Place,
		What: words.Dotted(bidangName(v.ctx, d.Bidang), v.t("counter.standard", "wait", d.WaitMinutes, "serve", d.ServeMinutes)),
		Act:  ui.GoTo("/loket/meja/"+d.Letter, v.t("ui.change")),
	}
	if d.Closed {
		line.When = v.t("counter.desk.closed")
	}
	return line
}

// freeDeskLetter is "" if all letters are taken.
func freeDeskLetter(desks counter.DeskList) string {
	for letter := 'A'; letter <= 'Z'; letter++ {
		if _, taken := desks.Desk(string(letter)); !taken {
			return string(letter)
		}
	}
	return ""
}

func (v *visit) counterDeskPage() error {
	desks, err := v.cfg.Counter.Desks(v.ctx, v.by)
	if err != nil {
		return err
	}
	d, found := desks.Desk(v.part("huruf"))
	if !found && v.part("huruf") != freeDeskLetter(desks) {
		return errNoPage
	}
	f := v.plain()
	f.SetVersion(desks.Version)
	ui.Fill(f, d, "name", "place", "bidang", "closed")
	f.Set("waitMinutes", strconv.Itoa(cmp.Or(d.WaitMinutes, desks.Desks[0].WaitMinutes)))
	f.Set("serveMinutes", strconv.Itoa(cmp.Or(d.ServeMinutes, desks.Desks[0].ServeMinutes)))
	f.Set("targets", strings.Join(d.Targets, "\n"))
	return v.showCounterDesk(f)
}

func (v *visit) showCounterDesk(f *ui.Form) error {
	return v.show(ui.PageProps{Title: v.t("counter.desk.title", "letter", v.part("huruf")), Form: f}, counterDeskBody(v, f))
}

func (v *visit) saveCounterDesk() error {
	f := v.plain()
	d := ui.Read[counter.Desk](f, "name", "place", "bidang", "closed")
	kind, mark, _ := strings.Cut(d.Place, " ")
	d.Letter, d.Place = v.part("huruf"), strings.TrimSpace(withCapital(strings.ToLower(kind))+" "+strings.ToUpper(mark))
	d.WaitMinutes, d.ServeMinutes = numberOrInvalid(f, "waitMinutes"), numberOrInvalid(f, "serveMinutes")
	d.Targets = linesOf(f.Value("targets"))
	desks, err := v.cfg.Counter.SetDesk(v.ctx, v.by, v.version(), d)
	if errors.Is(err, casework.Conflict) {
		rebase(f, desks.Version, v.t("counter.desk.stale"))
		return v.showCounterDesk(f)
	}
	return v.finish(f, err, v.showCounterDesk, "/loket/meja", v.t("counter.desk.saved"))
}

func (v *visit) counterMonthPage() error {
	now := report.MonthOf(v.now().In(v.cfg.Zone))
	month := cmp.Or(report.Month(v.query("bulan")), now)
	if err := casework.Faulty(month.Check()...); err != nil {
		return err
	}
	if v.wantsTable() {
		return v.takeAway(v.cfg.Counter.MonthTable(v.ctx, v.by, string(month), v.display.Lang))
	}
	desks, err := v.cfg.Counter.Month(v.ctx, v.by, string(month))
	if err != nil {
		return err
	}
	var months []ui.NavItem
	for m := month.Add(-2); m <= min(now, month.Add(1)) && len(m.Check()) == 0; m = m.Add(1) {
		months = append(months, ui.NavItem{Href: "/loket/bulan?bulan=" + string(m), Label: monthName(v.ctx, m), Current: m == month})
	}
	page := ui.PageProps{Title: v.t("counter.month"), Lead: monthName(v.ctx, month)}
	return v.show(page, counterMonthBody(v, desks, months))
}

func (v *visit) againstStandard(d counter.DeskTimes) string {
	if d.Count == 0 {
		return "–"
	}
	return v.n("counter.month.within", d.MeanMinutes(), "within", d.Within, "all", d.Count)
}
