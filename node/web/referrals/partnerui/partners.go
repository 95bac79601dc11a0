package partnerui

import (
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func partnerRoutes(r router) {
	r.Page("GET /mitra", (*pageRequest).partnersPage, "listPartners listPartnersCSV", domain.Find, domain.SetUp)
	r.Page("GET /mitra/baru", (*pageRequest).newPartnerPage, web.OnlyForm, domain.SetUp)
	r.Page("POST /mitra/baru", (*pageRequest).addPartner, "addPartner", domain.SetUp)
	r.Page("GET /mitra/{mitra}", web.Unfilled((*pageRequest).showPartner), "getPartner", domain.Find, domain.SetUp)
	r.Page("POST /mitra/{mitra}", (*pageRequest).changePartner, "changePartner", domain.SetUp)
	r.Page("GET /mitra/{mitra}/berkas", (*pageRequest).toPartner, "getPartner", domain.Find, domain.SetUp)
	r.Upload("POST /mitra/{mitra}/berkas", (*pageRequest).addPartnerScan, "addPartnerScan", domain.SetUp)
	r.Page("GET /mitra/{mitra}/berkas/{scan}", (*pageRequest).openPartnerScan, "getPartnerScan", domain.Find, domain.SetUp)
	r.Page("POST /mitra/{mitra}/berkas/{scan}", (*pageRequest).dropPartnerScan, "dropPartnerScan", domain.SetUp)
	r.Page("GET /mitra/{mitra}/tempat", (*pageRequest).toPartner, "getPartner", domain.Find, domain.SetUp)
	r.Page("POST /mitra/{mitra}/tempat", (*pageRequest).setPartnerPlaces, "setPartnerPlaces", domain.SetUp)
	r.Page("GET /mitra/{mitra}/akun", (*pageRequest).partnerAccountsPage, "listPartnerAccounts listPartnerAccountsCSV",
		access.KeepPartnerAccounts)
	r.Page("POST /mitra/{mitra}/akun", (*pageRequest).keepPartnerAccount,
		"addPartnerAccount changePartnerAccount linkPartnerAccount", access.KeepPartnerAccounts)
	inboundRoutes(r)
	r.Open("GET /balas", (*pageRequest).replyPage, "lookUpReply")
	r.Open("POST /balas", (*pageRequest).reply, "lookUpReply reply")
	r.Public().Open("GET /balas", (*pageRequest).replyPage, "lookUpReply")
	r.Public().Open("POST /balas", (*pageRequest).reply, "lookUpReply reply")
	agentRoutes(r.Public())
	r.Setting("/mitra", (*pageRequest).partnersState)
}

func (v *pageRequest) partnersPage() error {
	f := v.FilterForm("q")
	if v.WantsTable() {
		return v.TakeAway(v.Partners.Table(v.Ctx, v.By, f.Value("q"), v.Lang))
	}
	all, err := v.Partners.Partners(v.Ctx, v.By, f.Value("q"))
	if err != nil {
		return err
	}
	page, rest := parts.PageOf(v.PageRequest, all, func(p partner.Partner) string { return string(p.Code) })
	return v.ShowAmongOthers(ui.PageProps{Title: v.T("partner.title"), OwnHead: true}, partnersBody(v, f, page, len(all), rest))
}

// toPartner serves the addresses at which a refused scan or number of places is shown. Signing in returns the user there.
func (v *pageRequest) toPartner() error { return v.Redirect("/mitra/" + v.Part("mitra")) }

func (v *pageRequest) newPartnerPage() error { return v.showPartner(v.DraftForm("mitra", "")) }

// showPartner shows a partner, or the form for a new one. What was typed into one of its forms stays.
func (v *pageRequest) showPartner(f *ui.Form) error {
	all, err := v.Partners.Partners(v.Ctx, v.By, "")
	if err != nil {
		return err
	}
	others := slices.DeleteFunc(sliceutil.Map(all, partnerOption), func(o ui.Option) bool { return o.Value == v.Part("mitra") })
	if v.partnerCode() == "" {
		return v.Show(ui.PageProps{Title: v.T("partner.new"), Form: f}, partnerForm(v, f, partner.Partner{}, others))
	}
	p, warnings, err := v.Partners.Partner(v.Ctx, v.By, v.partnerCode())
	if err != nil {
		return err
	}
	if f.Action = "/mitra/" + string(p.Code); !f.Values.Has("_versi") {
		f.SetVersion(p.Version)
		f.Set("region", domain.Place(p.Region))
		if p.Village == "" && strings.Count(p.Region, ".") == 3 { // the name of the place would lose the village
			p.Village = p.Region
		}
		ui.Fill(f, p)
	}
	return v.Show(ui.PageProps{Title: v.T("partner.one"), Head: p.Name, Form: f}, partnerBody(v, f, p, others, warnings))
}

func (v *pageRequest) addPartner() error {
	f := v.DraftForm("mitra", "")
	p, err := v.Partners.Add(v.Ctx, v.By, ui.Read[partner.Details](f))
	return v.Finish(f, err, v.showPartner, "/mitra/"+string(p.Code), v.T("partner.saved"))
}

func (v *pageRequest) changePartner() error {
	f := v.Form()
	p, err := v.Partners.Change(v.Ctx, v.By, v.partnerCode(), v.Version(), ui.Read[partner.Details](f))
	return v.Finish(f, err, v.showPartner, "/mitra/"+string(p.Code), v.T("partner.saved"))
}

// replyPage is for whoever has a letter with a reply code. It shows nothing of
// the person the letter is about.
func (v *pageRequest) replyPage() error {
	return v.Show(ui.PageProps{Title: v.T("reply.title")}, replyBody(v, v.Form(), referral.PartnerReferralNote{}, false))
}

func (v *pageRequest) reply() error {
	f := v.Form()
	note, err := v.Partners.Note(v.Ctx, v.RemoteHost(), f.Value("code"))
	if err == nil && f.Value("buat") == "jawab" {
		err = v.Partners.ReplyTo(v.Ctx, v.RemoteHost(), f.Value("code"), referralparts.ReplyOf(v.PageRequest, f))
		v.ShownOnce = err == nil
	}
	if err != nil && !v.MarkFaults(f, err) {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("reply.title"), Form: f}, replyBody(v, f, note, v.ShownOnce))
}

func partnerOption(p partner.Partner) ui.Option {
	return ui.Option{Value: string(p.Code), Label: p.Name}
}

func (v *pageRequest) partnersState() (ui.Setting, error) {
	all, err := v.Partners.Partners(v.Ctx, v.By, "")
	return v.CountedSetting("settings.partners.known", len(all), ""), err
}
