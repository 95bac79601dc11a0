package web

import (
	"cmp"
	"context"
	"net/url"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/inbox"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// Handoffs can also say what would be sent before it is sent.
type Handoffs interface {
	referral.Service
	// Onward is the offer that sends on somebody who was received here.
	Onward(ctx context.Context, by casework.Actor, id casework.HandoffID, in referral.NewOnward) (referral.NewOffer, error)
}

func (s *Site) handoffRoutes() {
	s.page("POST /rujukan", (*visit).handoffsBulk, "assignHandoffs readHandoff", casework.PrepareAnswer)
	s.page("GET /rujukan/kolektif", (*visit).collectivePage, "listCases directory", casework.Find)
	s.page("POST /rujukan/kolektif", (*visit).collective, "offerGroup prepare", casework.PrepareOffer, casework.Offer)
	s.page("GET /rujukan/cetak", (*visit).handoffsPrint, "getHandoff", casework.ReadCase, casework.FollowUp, casework.PrepareAnswer)
	s.page("GET /rujukan/kelompok/{group}", (*visit).groupPage, "listHandoffs", casework.PrepareAnswer)
	s.page("GET /rujukan/pengantar/{id}", (*visit).driverPage, "getHandoff getCase directory", casework.ReadCase, casework.FollowUp, casework.PrepareAnswer)
	s.page("GET /rujukan/{id}", (*visit).handoffPage, "getHandoff custody listCarers", casework.ReadCase, casework.PrepareAnswer)
	s.page("POST /rujukan/{id}", (*visit).step, "actOnHandoff layAside", casework.Offer, casework.Answer, casework.Arrive, casework.PrepareOffer)
	s.page("GET /rujukan/{id}/{langkah}", (*visit).stepPage, "getHandoff listCarers", casework.ReadCase, casework.FollowUp, casework.PrepareAnswer)
	s.page("POST /rujukan/{id}/{langkah}", (*visit).step, "actOnHandoff addHandoffNote sendOn prepare", casework.Offer, casework.Answer, casework.Arrive, casework.PrepareOffer, casework.PrepareAnswer)
	s.page("GET /rujukan/disiapkan/{siapan}", (*visit).preparedPage, "getPrepared", casework.PrepareOffer, casework.PrepareAnswer)
	s.page("POST /rujukan/disiapkan/{siapan}", (*visit).preparedAct, "changePrepared signPrepared returnPrepared dropPrepared", casework.PrepareOffer, casework.PrepareAnswer, casework.Offer, casework.Answer, casework.Arrive)
	s.page("GET /kasus/{id}/rujuk", (*visit).referPage, "advice directory", casework.PrepareOffer)
	s.page("POST /kasus/{id}/rujuk", (*visit).refer, "offerTransfer offerReferral prepare", casework.PrepareOffer, casework.Offer)
	s.leadsTo("GET /kasus/{id}/rujuk/tinjau", "rujuk", OnlyForm, casework.PrepareOffer)
	s.page("POST /kasus/{id}/rujuk/tinjau", (*visit).referReview, "offerTransfer offerReferral prepare", casework.PrepareOffer, casework.Offer)
	s.page("GET /antrean", (*visit).queuePage, "outbox", casework.ReadStatus)
	s.page("POST /antrean", (*visit).queueDecide, "decide", casework.Offer, casework.Answer, casework.Arrive)
	s.page("POST /antrean/sekarang", (*visit).queueNow, "tryOutbox", casework.ReadStatus)
	s.page("GET /rujukan/luar/{id}", unfilled((*visit).showOutside), "getOutside", casework.ReadCase, casework.FollowUp)
	s.page("POST /rujukan/luar/{id}", (*visit).outsideAct, "answerOutside closeOutside recallOutside", casework.PrepareOffer)
	s.page("GET /kasus/{id}/rujuk/mitra", (*visit).newOutsidePage, OnlyForm, casework.PrepareOffer)
	s.page("POST /kasus/{id}/rujuk/mitra", (*visit).referOutside, "referOutside prepare", casework.PrepareOffer, casework.Offer)
}

// handoffsBulk does one thing to all handoffs that were ticked. Nobody accepts
// or declines in bulk.
func (v *visit) handoffsBulk() error {
	f := v.plain()
	ids := ui.Chosen[casework.HandoffID](f, "h")
	back := localPath(cmp.Or(f.Value("kembali"), "/rujukan?"+f.Value("asal")))
	if len(ids) == 0 {
		return v.done(nil, back, v.t("handoff.bulk.none"))
	}
	switch f.Value("buat") {
	case "tugaskan":
		err := v.cfg.Handoffs.Assign(v.ctx, v.by, ids, casework.UserID(f.Value("petugas")))
		return v.pressed(err, back, v.n("handoff.bulk.assigned", len(ids)))
	case "dibaca":
		for _, id := range ids {
			if _, err := v.cfg.Handoffs.Read(v.ctx, v.by, id); err != nil {
				return err
			}
		}
		return v.done(nil, back, v.n("handoff.bulk.read", len(ids)))
	}
	return v.to(address("/rujukan/cetak", url.Values{"h": stringsIn(ids)}))
}

// handoffsPrint shows what was ticked, to be printed. Each is read with its
// line in the trail.
func (v *visit) handoffsPrint() error {
	if !v.may(casework.PrepareAnswer) {
		return casework.Forbidden.Because("your role may not do this")
	}
	var list []referral.Handoff
	for _, id := range firstItems(v.r.URL.Query()["h"], perPage) {
		h, err := v.cfg.Handoffs.Get(v.ctx, v.by, casework.HandoffID(id))
		if err != nil {
			return err
		}
		list = append(list, h)
	}
	return v.show(ui.PageProps{Title: v.t("handoff.print.title"), Print: true}, handoffsPrintBody(v, list))
}

// groupPage leads to the handoffs of one collective letter, on whichever side this balai is.
func (v *visit) groupPage() error {
	page, err := v.cfg.Handoffs.List(v.ctx, v.by, referral.HandoffQuery{Group: v.part("group"), Limit: 1})
	if err != nil || len(page.Items) == 0 {
		return cmp.Or(err, casework.NotFound.Because("there is no such handoff"))
	}
	return v.to(address(listOf(page.Items[0]), url.Values{"pintu": {inbox.Balai}, "lihat": {inbox.All}, "kelompok": {v.part("group")}}))
}

// listOf is the address of the list in which h stands.
func listOf(h referral.Handoff) string {
	return map[referral.Box]string{referral.In: inboxPath, referral.Out: sentListPath}[h.Box]
}

// otherBalai is the balai at the other end.
func otherBalai(h referral.Handoff) casework.BalaiCode {
	if h.Box == referral.In {
		return h.From
	}
	return h.To
}

// stageKind is how a stage is shown.
func stageKind(stage string, ended bool) string {
	switch stage {
	case "accepted", "received", "closed", "in-service", "reported":
		return ui.Good
	case "declined", "withdrawn", "expired", "cancelled", "lapsed", "rejected":
		return ui.Bad
	}
	if ended {
		return ui.Plain
	}
	return ui.Wait
}

// stageOfOptions are the stages that a list may be narrowed to.
func (v *visit) stageOfOptions() []ui.Option {
	all := []string{
		"queued", "offered", "asked", "waitlisted", "accepted", "planned", "departed", "arrived", "cancelling",
		"in-service", "on-hold", "reported", "unreconciled",
		"declined", "redirected", "withdrawn", "expired", "cancelled", "lapsed", "received", "closed", "rejected",
	}
	return withBlank(v.t("handoff.all"), v.options("handoff.stage", all...))
}

func (v *visit) handoffOptions(list []inbox.Item) (options []ui.Option) {
	for _, it := range list {
		if it.Type == "handoff" {
			options = append(options, ui.Option{Value: it.ID, Label: words.Dotted(v.itemTitle(it), it.Number, spokenBalai(it.Balai))})
		}
	}
	return options
}
