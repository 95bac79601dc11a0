package web

import (
	"time"

	"serasi/node/membership"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

const timePath = "/konsensus/waktu"

// showTime shows the ledger's time beside the clocks, and what somebody must do about it.
func (v *visit) showTime(f *ui.Form) error {
	t, err := v.cfg.Console.LedgerTime(v.ctx, v.by)
	if err != nil {
		return err
	}
	p := ui.PageProps{Title: v.t("time.title"), Head: v.t("time.well"), Form: f}
	var x membership.Motion
	switch {
	case t.LeapSeconds > 0:
		p.Head, p.Lead = v.t("time.ask", "day", words.Day(v.ctx, t.Clock), "time", words.Of(v.ctx).Clock(t.Clock)), v.t("time.ask.more")
	case t.AheadSeconds > 0:
		p.Head, p.Lead = v.t("time.ahead"), v.t("time.ahead.more", "time", words.Time(v.ctx, t.Voters))
		if !t.CanSetBack {
			break
		}
		if x, err = v.cfg.Console.Motion(v.ctx, v.by, v.matter()); err != nil {
			return err
		}
		f.Action = timePath + "/putusan"
	}
	return v.show(p, timeBody(v, f, t, x))
}

// confirmTime confirms the time that the page showed, which the clock must still agree with.
func (v *visit) confirmTime() error {
	f := v.plain()
	shown, _ := time.Parse(time.RFC3339, f.Value("now")) // what is no time agrees with no clock
	if _, err := v.cfg.Console.ConfirmTime(v.ctx, v.by, shown); v.markFaults(f, err) {
		f.Faults, f.Words = nil, v.t("time.again")
		return v.showTime(f)
	} else if err != nil {
		return err
	}
	return v.done(nil, timePath, v.t("time.confirmed"))
}
