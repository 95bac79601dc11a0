package handoffui

import (
	"cmp"

	"serasi/node/domain/referral"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// queuePage shows what is on its way to the ledger, and why it waits.
func (v *pageRequest) queuePage() error {
	state := v.Query("keadaan")
	page, err := v.Handoffs.Outbox(v.Ctx, v.By, state, v.Query("dari"), web.PerPage)
	if err != nil {
		return err
	}
	return v.ShowAmongOthers(ui.PageProps{Title: v.T("queue.title"), Lead: v.T("queue.about")}, queueBody(v, page))
}

// queueNow tries at once what waits.
func (v *pageRequest) queueNow() error {
	return v.Pressed(v.Handoffs.TryNow(v.Ctx, v.By), "/antrean", v.T("queue.tried"))
}

// queueDecide says what becomes of a command that waited in a backup.
func (v *pageRequest) queueDecide() error {
	f := v.Form()
	if f.Value("baris") == "" {
		return web.ErrNoPage
	}
	send := f.Value("buat") == "kirim"
	err := v.Handoffs.Decide(v.Ctx, v.By, f.Value("baris"), send)
	return v.Pressed(err, "/antrean", cmp.Or(v.WordsIf(send, "queue.sent"), v.T("queue.dropped")))
}

// queueStates are the states of the outbox, in the order of the filter.
var queueStates = []string{"pending", "undecided", "rejected", "committed"}

func (v *pageRequest) outboxLineProps(q referral.Queued) ui.LineProps {
	line := ui.LineProps{When: i18n.ShortDate(v.Ctx, q.Created), WhenNote: i18n.Of(v.Ctx).Clock(q.Created)}
	line.Tag, line.What = v.Code("queue.state", q.State), i18n.Dotted(v.Say(q.Waits), v.Say(q.Reason))
	line.TagKind = cmp.Or(map[string]string{"committed": ui.Good, "rejected": ui.Bad}[q.State], ui.Wait)
	if q.Tries > 1 {
		line.What = i18n.Dotted(line.What, v.T("queue.tries", "tries", q.Tries))
	}
	if q.Handoff != "" {
		line.Href, line.Note = "/rujukan/"+string(q.Handoff), v.T("handoff.to", "balai", v.SpokenBalai(q.To))
	}
	return line
}
