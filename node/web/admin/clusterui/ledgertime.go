package clusterui

import (
	"time"

	"serasi/node/cluster/membership"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

const timePath = "/konsensus/waktu"

// showTime shows the ledger's time beside the clocks, and what somebody must do about it.
func (v *pageRequest) showTime(f *ui.Form) error {
	t, err := v.Admin.LedgerTime(v.Ctx, v.By)
	if err != nil {
		return err
	}
	p := ui.PageProps{Title: v.T("time.title"), Head: v.T("time.well"), Form: f}
	var x membership.Motion
	switch {
	case t.LeapSeconds > 0:
		p.Head, p.Lead = v.T("time.ask", "day", i18n.Day(v.Ctx, t.Clock), "time", i18n.Of(v.Ctx).Clock(t.Clock)), v.T("time.ask.more")
	case t.AheadSeconds > 0:
		p.Head, p.Lead = v.T("time.ahead"), v.T("time.ahead.more", "time", i18n.Time(v.Ctx, t.Voters))
		if !t.CanSetBack {
			break
		}
		if x, err = v.Admin.VerdictMotion(v.Ctx, v.By, v.matter()); err != nil {
			return err
		}
		f.Action = timePath + "/putusan"
	}
	return v.Show(p, timeBody(v, f, t, x))
}

// confirmTime confirms the time that the page showed, which the clock must still agree with.
func (v *pageRequest) confirmTime() error {
	f := v.Form()
	shown, _ := time.Parse(time.RFC3339, f.Value("now")) // what is no time agrees with no clock
	if _, err := v.Admin.ConfirmTime(v.Ctx, v.By, shown); v.MarkFaults(f, err) {
		f.FieldErrors, f.Words = nil, v.T("time.again")
		return v.showTime(f)
	} else if err != nil {
		return err
	}
	return v.Done(timePath, v.T("time.confirmed"))
}
