// Package webhookui serves the head's page for a partner's webhook: its status, its secret, and the delivery log
// from which an event can be resent.
package webhookui

import (
	"cmp"
	"slices"

	"github.com/a-h/templ"

	"serasi/node/api/webhook"
	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

func pathOf(code domain.BalaiCode) string { return "/mitra/" + string(code) + "/webhook" }

func programPath(code domain.BalaiCode) string { return "/mitra/" + string(code) + "/aplikasi" }

// Deps are what these pages need.
type Deps struct {
	Webhooks *webhook.Service
}

// Pages returns the pages of webhooks.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET /mitra/{mitra}/webhook", func(v *pageRequest) error { return v.show(v.Form()) },
		"getWebhook listWebhookDeliveries", partnerapp.Right)
	r.Page("POST /mitra/{mitra}/webhook", (*pageRequest).act,
		"setWebhook removeWebhook renewWebhookSecret sendWebhookAgain", partnerapp.Right)
	return r.Section()
}

// Part returns what the page of a program says of its webhook.
func Part(webhooks *webhook.Service) func(*web.PageRequest, partnerapp.App) (templ.Component, error) {
	return func(v *web.PageRequest, app partnerapp.App) (templ.Component, error) {
		w, err := webhooks.Get(v.Ctx, v.By, app.Partner)
		if err != nil || w.URL == "" && !slices.Contains(app.Scopes, partnerapp.Changes) {
			return nil, err
		}
		return part(&pageRequest{PageRequest: v, Deps: Deps{Webhooks: webhooks}}, w), nil
	}
}

// pageRequest is a request, with the services that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
}

func (v *pageRequest) code() domain.BalaiCode { return domain.BalaiCode(v.Part("mitra")) }

func (v *pageRequest) show(f *ui.Form) error {
	cursor, limit := v.Paging()
	w, err := v.Webhooks.Get(v.Ctx, v.By, v.code())
	if err != nil {
		return err
	}
	log, err := v.Webhooks.Deliveries(v.Ctx, v.By, v.code(), v.Query("lihat"), cursor, limit)
	if err != nil {
		return err
	}
	f.Set("url", w.URL)
	return v.Show(ui.PageProps{Title: v.T("webhook.title"), Head: v.T("webhook.of", "name", w.Name), Lead: v.state(w), Form: f}, body(v, f, w, log))
}

func (v *pageRequest) act() (err error) {
	var w webhook.Webhook
	f, told := v.Form(), v.T("care.saved")
	switch f.Value("buat") {
	case "hapus":
		told = v.T("webhook.removed")
		w, err = v.Webhooks.Remove(v.Ctx, v.By, v.code())
	case "rahasia":
		w, err = v.Webhooks.NewSecret(v.Ctx, v.By, v.code())
	case "ulang":
		told = v.T("webhook.again.done")
		w, err = v.Webhooks.SendAgain(v.Ctx, v.By, v.code(), f.Value("kabar"))
	default:
		w, err = v.Webhooks.SetAddress(v.Ctx, v.By, v.code(), webhook.WebhookAddress{URL: f.Value("url")})
	}
	if err == nil && w.Secret != "" { // in this answer, and never again
		return v.Show(ui.PageProps{Title: v.T("webhook.secret"), Head: v.T("webhook.secret.for", "name", w.Name), Lead: v.T("webhook.secret.once")}, secretBody(v, w))
	}
	return v.Finish(f, err, v.show, pathOf(v.code()), told)
}

func (v *pageRequest) state(w webhook.Webhook) string {
	switch {
	case w.URL == "":
		return v.T("webhook.state.none")
	case w.Stopped != "":
		return v.T("webhook.stopped."+w.Stopped, "day", v.Day(v.DayOf(w.StoppedAt)))
	case !w.Hears:
		return v.T("webhook.state.deaf")
	case !w.Failing.IsZero():
		return v.T("webhook.state.failing", "when", i18n.Time(v.Ctx, w.Failing))
	case w.Delivered.IsZero():
		return v.T("webhook.state.unused")
	}
	return v.T("webhook.state.well", "when", i18n.Time(v.Ctx, w.Delivered))
}

func (v *pageRequest) chips(w webhook.Webhook) (chips []ui.NavItem) {
	for _, state := range []string{"", webhook.Waiting, webhook.Failed} {
		chip := v.FilterChip("lihat", state, v.T("webhook.log."+cmp.Or(state, "all")))
		chip.Count = map[string]int{webhook.Waiting: w.Waiting, webhook.Failed: w.Failed}[state]
		chips = append(chips, chip)
	}
	return chips
}

func (v *pageRequest) line(w webhook.Webhook, d webhook.WebhookDelivery) ui.LineProps {
	p := ui.LineProps{
		Note: d.ID[:8], When: v.T("webhook.log." + d.State), WhenNote: v.NearMoment(d.At), Late: d.State == webhook.Failed,
		What: v.T("webhook.try.none"),
	}
	if len(d.Tries) > 0 {
		p.What = v.outcome(d.Tries[0])
	}
	if w.URL != "" && w.Stopped == "" && len(d.Tries) > 0 {
		p.Act = ui.PostTo(pathOf(w.Partner), v.T("webhook.again"), "buat", "ulang", "kabar", d.ID)
	}
	return p
}

func (v *pageRequest) outcome(t webhook.WebhookTry) string {
	switch {
	case t.Fault != "":
		return v.T("webhook.fault." + t.Fault)
	case t.Status/100 == 2:
		return v.T("webhook.try.taken", "status", t.Status)
	case t.Status/100 == 3:
		return v.T("webhook.try.moved", "status", t.Status)
	}
	return v.T("webhook.try.refused", "status", t.Status)
}

// tries says nothing of an event that went through at once.
func (v *pageRequest) tries(w webhook.Webhook, d webhook.WebhookDelivery) string {
	var said []string
	if len(d.Tries) > 1 {
		said = append(said, v.T("webhook.tries", "n", len(d.Tries), "when", i18n.Time(v.Ctx, d.Tries[0].At)))
	}
	if d.Next.After(v.Now()) && w.Stopped == "" {
		said = append(said, v.T("webhook.tries.next", "when", i18n.Time(v.Ctx, d.Next)))
	}
	return i18n.Sentences(said...)
}
