package handoffui

import (
	"cmp"
	"net/url"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/office/inbox"
	"serasi/node/web"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// Handoffs can also say what would be sent before it is sent.
type Handoffs interface {
	referral.Service
	// Onward is the offer that sends on somebody who was received here.
}

func handoffRoutes(r router) {
	groupRoutes(r)
	r.Page("POST /rujukan", (*pageRequest).handoffsBulk, "assignHandoffs readHandoff", domain.PrepareAnswer)
	r.Page("GET /rujukan/kolektif", (*pageRequest).collectivePage, "listCases directory advice", domain.Find)
	r.Page("POST /rujukan/kolektif", (*pageRequest).collective, "offerGroup prepare", domain.PrepareOffer, domain.Offer)
	r.Page("GET /rujukan/cetak", (*pageRequest).handoffsPrint, "getHandoff", domain.ReadCase, domain.FollowUp, domain.PrepareAnswer)
	r.Page("GET /rujukan/kelompok/{group}", (*pageRequest).groupPage, "listHandoffs", domain.PrepareAnswer)
	r.Page("GET /rujukan/pengantar/{id}", (*pageRequest).driverPage,
		"getHandoff getCase directory", domain.ReadCase, domain.FollowUp, domain.PrepareAnswer)
	r.Page("GET /rujukan/{id}", (*pageRequest).handoffPage, "getHandoff custody listCarers getMedicines", domain.ReadCase,
		domain.PrepareAnswer)
	r.Page("POST /rujukan/{id}", (*pageRequest).step,
		"actOnHandoff layAside", domain.Offer, domain.Answer, domain.Arrive, domain.PrepareOffer)
	r.Page("GET /rujukan/{id}/{langkah}", (*pageRequest).stepPage,
		"getHandoff listCarers", domain.ReadCase, domain.FollowUp, domain.PrepareAnswer)
	r.Page("POST /rujukan/{id}/{langkah}", (*pageRequest).step,
		"actOnHandoff addHandoffNote sendOn prepare", domain.Offer, domain.Answer, domain.Arrive, domain.PrepareOffer, domain.PrepareAnswer)
	r.Page("GET /rujukan/disiapkan/{siapan}", (*pageRequest).preparedPage, "getPrepared", domain.PrepareOffer, domain.PrepareAnswer)
	r.Page("POST /rujukan/disiapkan/{siapan}", (*pageRequest).preparedAct,
		"changePrepared signPrepared returnPrepared dropPrepared", domain.PrepareOffer, domain.PrepareAnswer, domain.Offer, domain.Answer, domain.Arrive)
	r.Page("GET /kasus/{id}/rujuk", (*pageRequest).referPage, "advice directory", domain.PrepareOffer)
	r.Page("POST /kasus/{id}/rujuk", (*pageRequest).refer, "offerTransfer offerReferral prepare", domain.PrepareOffer, domain.Offer)
	r.Page("GET /antrean", (*pageRequest).queuePage, "outbox", domain.ReadStatus)
	r.Page("POST /antrean", (*pageRequest).queueDecide, "decide", domain.Offer, domain.Answer, domain.Arrive, domain.PrepareOffer)
	r.Page("POST /antrean/sekarang", (*pageRequest).queueNow, "tryOutbox", domain.ReadStatus)
	r.Page("GET /rujukan/luar/{id}", web.Unfilled((*pageRequest).showOutside), "getOutside", domain.ReadCase, domain.FollowUp)
	r.Page("POST /rujukan/luar/{id}", (*pageRequest).outsideAct, "answerOutside closeOutside recallOutside", domain.PrepareOffer)
	r.Page("GET /kasus/{id}/rujuk/mitra", (*pageRequest).newOutsidePage, web.OnlyForm, domain.PrepareOffer)
	r.Page("POST /kasus/{id}/rujuk/mitra", (*pageRequest).referOutside, "referOutside prepare", domain.PrepareOffer, domain.Offer)
}

// handoffsBulk does one thing to all handoffs that were ticked. Only a group is answered at once.
func (v *pageRequest) handoffsBulk() error {
	f := v.Form()
	ids := ui.Chosen[domain.HandoffID](f, "h")
	back := paths.Local(cmp.Or(f.Value("kembali"), paths.BalaiInbox))
	if len(ids) == 0 {
		return v.Done(back, v.T("handoff.bulk.none"))
	}
	switch f.Value("buat") {
	case "tugaskan":
		err := v.Handoffs.Assign(v.Ctx, v.By, ids, domain.UserID(f.Value("petugas")))
		return v.Pressed(err, back, v.N("handoff.bulk.assigned", len(ids)))
	case "dibaca":
		for _, id := range ids {
			if _, err := v.Handoffs.Read(v.Ctx, v.By, id); err != nil {
				return err
			}
		}
		return v.Done(back, v.N("handoff.bulk.read", len(ids)))
	}
	return v.Redirect(paths.WithQuery("/rujukan/cetak", url.Values{"h": sliceutil.Strings(ids)}))
}

// handoffsPrint shows what was ticked, to be printed. Each is read with its
// line in the trail.
func (v *pageRequest) handoffsPrint() error {
	if !v.May(domain.PrepareAnswer) {
		return domain.Forbidden.Because("your role may not do this")
	}
	var list, separate []referral.Handoff
	ids := sliceutil.Take(v.Request.URL.Query()["h"], web.PerPage)
	for _, id := range ids {
		h, err := v.Handoffs.Get(v.Ctx, v.By, domain.HandoffID(id))
		if err != nil {
			return err
		}
		if h.OwnSheet && len(ids) > 1 {
			separate = append(separate, h)
		} else {
			list = append(list, h)
		}
	}
	return v.Show(ui.PageProps{Title: v.T("handoff.print.title"), Print: true}, handoffsPrintBody(v, list, separate))
}

// groupPage leads to the handoffs of one collective letter, on whichever side this balai is.
func (v *pageRequest) groupPage() error {
	page, err := v.Handoffs.List(v.Ctx, v.By, referral.HandoffQuery{Group: v.Part("group"), Limit: 1})
	if err != nil || len(page.Items) == 0 {
		return cmp.Or(err, domain.NotFound.Because("there is no such handoff"))
	}
	return v.Redirect(paths.WithQuery(listOf(page.Items[0]), url.Values{"pintu": {inbox.Balai}, "lihat": {inbox.All}, "kelompok": {v.Part("group")}}))
}

// listOf is the address of the list in which h stands.
func listOf(h referral.Handoff) string {
	return map[referral.Box]string{referral.In: paths.Inbox, referral.Out: paths.SentList}[h.Box]
}

// otherBalai is the balai at the other end.
func otherBalai(h referral.Handoff) domain.BalaiCode {
	if h.Box == referral.In {
		return h.From
	}
	return h.To
}
