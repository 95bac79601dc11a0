package web

import (
	"cmp"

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
	return v.pressed(v.cfg.Handoffs.TryNow(v.ctx, v.by), "/antrean", v.t("queue.tried"))
}

// queueDecide says what becomes of a command that waited in a backup.
func (v *visit) queueDecide() error {
	f := v.plain()
	if f.Value("baris") == "" {
		return errNoPage
	}
	send := f.Value("buat") == "kirim"
	err := v.cfg.Handoffs.Decide(v.ctx, v.by, f.Value("baris"), send)
	return v.pressed(err, "/antrean", cmp.Or(v.wordsIf(send, "queue.sent"), v.t("queue.dropped")))
}

// queueStates are the states of the outbox, in the order of the filter.
var queueStates = []string{"pending", "undecided", "rejected", "committed"}

func (v *visit) outboxLineProps(q referral.Queued) ui.LineProps {
	line := ui.LineProps{When: words.ShortDate(v.ctx, q.Created), WhenNote: words.Of(v.ctx).Clock(q.Created)}
	line.Tag, line.What = v.code("queue.state", q.State), words.Dotted(v.display.Lang.Words(q.Waits), v.display.Lang.Words(q.Reason))
	line.TagKind = cmp.Or(map[string]string{"committed": ui.Good, "rejected": ui.Bad}[q.State], ui.Wait)
	if q.Tries > 1 {
		line.What = words.Dotted(line.What, v.t("queue.tries", "tries", q.Tries))
	}
	if q.Handoff != "" {
		line.Href, line.Note = "/rujukan/"+string(q.Handoff), v.t("handoff.to", "balai", spokenBalai(q.To))
	}
	return line
}
