package web

import (
	"serasi/node/casework/referral"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// queuePage shows what is on its way to the ledger, and why it waits.
func (v *visit) queuePage() error {
	state := v.query("keadaan")
	page, err := v.cfg.Handoffs.Outbox(v.ctx, v.by, state, v.query("dari"), perPage)
	if err != nil {
		return err
	}
	return v.showAmongOthers(ui.PageProps{Title: v.t("queue.title"), Lead: v.t("queue.about")}, queueBody(v, page))
}

// queueNow tries at once what waits.
func (v *visit) queueNow() error {
	if err := v.cfg.Handoffs.TryNow(v.ctx, v.by); err != nil {
		return err
	}
	return v.done(nil, "/antrean", v.t("queue.tried"))
}

// queueDecide says what becomes of a command that waited in a backup.
func (v *visit) queueDecide() error {
	f := v.plain()
	if f.Value("baris") == "" {
		return errNoPage
	}
	send := f.Value("buat") == "kirim"
	if err := v.cfg.Handoffs.Decide(v.ctx, v.by, f.Value("baris"), send); err != nil {
		return err
	}
	if send {
		return v.done(nil, "/antrean", v.t("queue.sent"))
	}
	return v.done(nil, "/antrean", v.t("queue.dropped"))
}

// queueStates are the states of the outbox, in the order of the filter.
var queueStates = []string{"pending", "undecided", "rejected", "committed"}

func (v *visit) queueOptions() []ui.Option {
	return withBlank(v.t("handoff.all"), v.options("queue.state", queueStates...))
}

func queueKind(q referral.Queued) string {
	switch q.State {
	case "committed":
		return ui.Good
	case "rejected":
		return ui.Bad
	}
	return ui.Wait
}

func (v *visit) outboxLineProps(q referral.Queued) ui.LineProps {
	line := ui.LineProps{When: words.ShortDate(v.ctx, q.Created), WhenNote: words.Of(v.ctx).Clock(q.Created)}
	if q.Handoff != "" {
		line.Href, line.Note = "/rujukan/"+string(q.Handoff), v.t("handoff.to", "balai", townOrCode(q.To))
	}
	return line
}
