package web

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/letter"
	"serasi/node/partner"
	"serasi/node/web/ui"
)

func (s *Site) partnerRoutes() {
	s.page("GET /mitra", (*visit).partnersPage, "listPartners listPartnersCSV", casework.Find, casework.SetUp)
	s.page("GET /mitra/baru", (*visit).newPartnerPage, OnlyForm, casework.SetUp)
	s.page("POST /mitra/baru", (*visit).addPartner, "addPartner", casework.SetUp)
	s.page("GET /mitra/{mitra}", unfilled((*visit).showPartner), "getPartner", casework.Find, casework.SetUp)
	s.page("POST /mitra/{mitra}", (*visit).changePartner, "changePartner", casework.SetUp)
	s.page("GET /mitra/{mitra}/berkas", (*visit).toPartner, "getPartner", casework.Find, casework.SetUp)
	s.upload("POST /mitra/{mitra}/berkas", (*visit).addPartnerScan, "addPartnerScan", casework.SetUp)
	s.page("GET /mitra/{mitra}/berkas/{scan}", (*visit).openPartnerScan, "getPartnerScan", casework.Find, casework.SetUp)
	s.page("POST /mitra/{mitra}/berkas/{scan}", (*visit).dropPartnerScan, "dropPartnerScan", casework.SetUp)
	s.page("GET /mitra/{mitra}/tempat", (*visit).toPartner, "getPartner", casework.Find, casework.SetUp)
	s.page("POST /mitra/{mitra}/tempat", (*visit).setPartnerPlaces, "setPartnerPlaces", casework.SetUp)
	s.page("GET /mitra/{mitra}/akun", (*visit).partnerAccountsPage, "listPartnerAccounts listPartnerAccountsCSV", access.KeepPartnerAccounts)
	s.page("POST /mitra/{mitra}/akun", (*visit).keepPartnerAccount, "addPartnerAccount changePartnerAccount linkPartnerAccount", access.KeepPartnerAccounts)
	s.inboundRoutes()
	s.open("GET /balas", (*visit).replyPage, "lookUpReply")
	s.open("POST /balas", (*visit).reply, "lookUpReply reply")
	s.public.open("GET /balas", (*visit).replyPage, "lookUpReply")
	s.public.open("POST /balas", (*visit).reply, "lookUpReply reply")
	s.public.agentRoutes()
	s.setting("/mitra", (*visit).partnersState)
}

// outsideTitle is what the timeline of a case calls a letter to a partner, or its
// answer.
func (v *visit) outsideTitle(m referral.OutsideMoment) string {
	if m.Answer != "" {
		return v.t("casefile.partner.answered", "name", m.Name)
	}
	return v.t("casefile.partner.sent", "name", m.Name)
}

func (v *visit) partnersPage() error {
	f := v.filterForm("q")
	if v.wantsTable() {
		return v.takeAway(v.cfg.Partners.Table(v.ctx, v.by, f.Value("q"), v.display.Lang))
	}
	all, err := v.cfg.Partners.Partners(v.ctx, v.by, f.Value("q"))
	if err != nil {
		return err
	}
	page, next := pageOf(v, all, func(p partner.Partner) string { return string(p.Code) })
	return v.showAmongOthers(ui.PageProps{Title: v.t("partner.title"), OwnHead: true}, partnersBody(v, f, page, len(all), next))
}

// toPartner leads from the former page of a partner's scans or places to the partner's own.
func (v *visit) toPartner() error { return v.to("/mitra/" + v.part("mitra")) }

func (v *visit) newPartnerPage() error { return v.showPartner(v.form("mitra", "")) }

// showPartner shows a partner, or the form for a new one. What was typed into one of its forms stays.
func (v *visit) showPartner(f *ui.Form) error {
	all, err := v.cfg.Partners.Partners(v.ctx, v.by, "")
	if err != nil {
		return err
	}
	others := slices.DeleteFunc(mapped(all, partnerOption), func(o ui.Option) bool { return o.Value == v.part("mitra") })
	if v.partnerCode() == "" {
		return v.show(ui.PageProps{Title: v.t("partner.new"), Form: f}, partnerForm(v, f, partner.Partner{}, others))
	}
	p, warnings, err := v.cfg.Partners.Partner(v.ctx, v.by, v.partnerCode())
	if err != nil {
		return err
	}
	if f.Action = "/mitra/" + string(p.Code); !f.Values.Has("_versi") {
		f.SetVersion(p.Version)
		f.Set("region", casework.Place(p.Region))
		if p.Village == "" && strings.Count(p.Region, ".") == 3 { // the name of the place would lose the village
			p.Village = p.Region
		}
		ui.Fill(f, p)
	}
	return v.show(ui.PageProps{Title: v.t("partner.one"), Head: p.Name, Form: f}, partnerBody(v, f, p, others, warnings))
}

func (v *visit) addPartner() error {
	f := v.form("mitra", "")
	p, err := v.cfg.Partners.Add(v.ctx, v.by, ui.Read[partner.Details](f))
	return v.finish(f, err, v.showPartner, "/mitra/"+string(p.Code), v.t("partner.saved"))
}

func (v *visit) changePartner() error {
	f := v.plain()
	p, err := v.cfg.Partners.Change(v.ctx, v.by, v.partnerCode(), v.version(), ui.Read[partner.Details](f))
	return v.finish(f, err, v.showPartner, "/mitra/"+string(p.Code), v.t("partner.saved"))
}

func (v *visit) showOutside(f *ui.Form) error {
	o, err := v.cfg.Partners.Outside(v.ctx, v.by, casework.HandoffID(v.part("id")))
	if err != nil {
		return err
	}
	page := ui.PageProps{Title: v.t("outside.one"), Head: v.t("prepared.offer", "balai", o.Name), Form: f}
	return v.show(page, outsideBody(v, f, o, v.paperOf(o.ID)))
}

// referralNotice says what to do with the letter of a referral that was made just now.
func (v *visit) referralNotice(id casework.HandoffID) string {
	if v.paperOf(id).State.Final() {
		return v.t("outside.sent")
	}
	return v.t("outside.sent.unsigned")
}

// paperOf is the letter that goes to a partner; it is zero if there is none.
func (v *visit) paperOf(id casework.HandoffID) letter.Card {
	page, err := v.cfg.Letters.List(v.ctx, v.by, letter.Query{Handoff: id, Limit: 1})
	v.warnIf(err, "the letter to a partner cannot be found")
	if len(page.Items) == 0 {
		return letter.Card{}
	}
	return page.Items[0]
}

func (v *visit) replyOf(f *ui.Form) referral.Reply {
	return referral.Reply{Answer: f.Value("answer"), Text: f.Trim("text"), Signed: f.Trim("signed")}
}

func (v *visit) outsideAct() (err error) {
	f, id := v.plain(), casework.HandoffID(v.part("id"))
	do := f.Value("buat")
	switch do {
	case "jawaban":
		_, err = v.cfg.Partners.Answer(v.ctx, v.by, id, v.replyOf(f))
	case "tutup":
		_, err = v.cfg.Partners.Close(v.ctx, v.by, id)
	case "tarik":
		_, err = v.cfg.Partners.Recall(v.ctx, v.by, id, f.Trim("text"))
	default:
		return casework.Invalid.Because("there is no such step of a handoff")
	}
	return v.finish(f, err, v.showOutside, "/rujukan/luar/"+string(id), v.t("outside.done."+do))
}

// replyPage is for whoever has a letter with a reply code. It shows nothing of
// the person the letter is about.
func (v *visit) replyPage() error {
	return v.show(ui.PageProps{Title: v.t("reply.title")}, replyBody(v, v.plain(), referral.OutsideNote{}, false))
}

func (v *visit) reply() error {
	f := v.plain()
	note, err := v.cfg.Partners.Note(v.ctx, v.source(), f.Value("code"))
	if err == nil && f.Value("buat") == "jawab" {
		err = v.cfg.Partners.ReplyTo(v.ctx, v.source(), f.Value("code"), v.replyOf(f))
		v.fresh = err == nil
	}
	if err != nil && !v.markFaults(f, err) {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("reply.title"), Form: f}, replyBody(v, f, note, v.fresh))
}

func partnerOption(p partner.Partner) ui.Option {
	return ui.Option{Value: string(p.Code), Label: p.Name}
}

// outsideFacts are a letter to a partner as its page shows it.
func (v *visit) outsideFacts(o referral.Outside) []ui.Fact {
	var f facts
	f.link(v.t("outside.to"), o.Name, "/mitra/"+string(o.Partner))
	f.link(v.t("f7.number"), o.Number, "/kasus/"+string(o.Case))
	f.add(v.t("f7.initials"), o.Initials)
	f.add(v.t("outside.code"), o.Code)
	f.add(v.t("outside.due"), v.day(o.Due))
	f.at(v.t("outside.at"), o.At)
	f.letter(v, o.Letter.Reason, o.Letter.Wanted, o.Letter.Given, o.Letter.Health, o.Letter.Journey, o.Letter.Contact)
	f.bidang(v, o.Letter.Bidang)
	f.add(v.t("field.basis"), v.basisName(o.Letter.Basis))
	if r := o.Reply; r != nil {
		f.add(v.t("outside.answer"), v.code("reply.answer", r.Answer))
		f.prose(v.t("reply.text"), r.Text)
		f.add(v.t("reply.signed"), r.Signed)
		f.at(v.t("outside.answered.at"), r.At)
		f.add(v.t("outside.by"), cmp.Or(v.wordsIf(r.By != "", "outside.by.us"), v.t("outside.by.partner")))
	}
	f.prose(v.t("outside.why"), o.Why)
	return f
}
