package partnerui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/referrals/partnerintake"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// inboundRoutes are the staff's pages about the people whom partners send.
func inboundRoutes(r router) {
	r.Page("GET /kiriman/baru", web.Unfilled((*pageRequest).showPaperInbound), web.OnlyForm, access.AnswerRequests)
	r.Page("POST /kiriman/baru", (*pageRequest).enterInbound, "enterInbound", access.AnswerRequests)
	r.Page("GET /kiriman/{kiriman}", web.Unfilled((*pageRequest).showInbound), "getInbound", access.AnswerRequests)
	r.Page("GET /kiriman/{kiriman}/dokumen/{doc}", (*pageRequest).openInboundDocument, "getInboundDocument", access.AnswerRequests)
	r.Page("POST /kiriman/{kiriman}", (*pageRequest).actOnInbound, "decideInbound consentInbound writeInbound settleInbound",
		access.AnswerRequests)
}

func (v *pageRequest) inboundID() partnerintake.ID { return partnerintake.ID(v.Part("kiriman")) }

func (v *pageRequest) openInboundDocument() error {
	return v.SendDocument(v.Intake.Document(v.Ctx, v.By, v.inboundID(), v.Part("doc")))
}

func (v *pageRequest) inboundDocuments(r partnerintake.InboundReferral) (links []ui.NavItem) {
	for _, d := range r.Documents {
		if v.May(domain.ReadCase) {
			links = append(links, ui.NavItem{Href: "/kiriman/" + string(r.ID) + "/dokumen/" + d.Blob, Label: v.fileLabel(d.Title, d.Lost)})
		}
	}
	return links
}

func (v *pageRequest) fileLabel(title string, isLost bool) string {
	if isLost {
		return i18n.Dotted(title, v.T("doc.lost"))
	}
	return title
}

func (v *pageRequest) inboundQuery() partnerintake.Query {
	return partnerintake.Query{
		Filter:  v.Query("saring"),
		Partner: domain.BalaiCode(v.Query("mitra")),
		Number:  v.Query("nomor"),
		Cursor:  v.Query("dari"),
		Limit:   web.PerPage,
	}
}

func (v *pageRequest) inboundChips(filters []string, counts map[string]int) (chips []ui.NavItem) {
	q := v.Request.URL.Query()
	q.Del("dari")
	for _, name := range filters {
		q.Set("saring", name)
		if current := name == cmp.Or(v.Query("saring"), "all"); current || counts[name] > 0 {
			href := paths.WithQuery(v.Request.URL.Path, q)
			chips = append(chips, ui.NavItem{Href: href, Label: v.Code("inbound.stage", name), Count: counts[name], Current: current})
		}
	}
	return chips
}

func (v *pageRequest) showPaperInbound(f *ui.Form) error {
	all, err := v.Partners.Partners(v.Ctx, v.By, "")
	if err != nil {
		return err
	}
	if !v.May(access.AnswerRequests) {
		return domain.Forbidden.Because("your role may not do this")
	}
	senders := web.WithBlank(v.T("outside.choose"), sliceutil.Map(all, partnerOption))
	f.SetDate("day", string(v.Today()))
	return v.Show(ui.PageProps{Title: v.T("inbound.paper"), Form: f}, paperInboundBody(v, f, senders))
}

func (v *pageRequest) enterInbound() error {
	f := v.Form()
	f.RequireChoice(v.Ctx, "urgency")
	if f.Bad() {
		return v.showPaperInbound(f)
	}
	in := ui.Read[partnerintake.PaperReferral](f)
	in.Born, in.Safety = f.Date("born"), readSafety(f)
	r, err := v.Intake.Enter(v.Ctx, v.By, in)
	if err != nil {
		return v.ShowFaults(f, err, v.showPaperInbound)
	}
	if len(r.Confidentiality) > 0 { // whoever typed it may lack the grant to open it
		return v.Done(paths.Inbox, v.T("inbound.done.secret"))
	}
	return v.Done("/kiriman/"+string(r.ID), v.T("inbound.done"))
}

func (v *pageRequest) showInbound(f *ui.Form) error {
	r, err := v.Intake.Get(v.Ctx, v.By, v.inboundID())
	if err != nil {
		return err
	}
	var known []ui.Option
	if r.State == partnerintake.Sent && len(r.Claims()) > 0 {
		doubles, err := v.Cases.Suspects(v.Ctx, v.By, r.Claims())
		if err != nil {
			return err
		}
		for _, d := range doubles {
			label := i18n.Dotted(d.Card.Name, v.YearsOld(d.Card.Age), d.Card.From, d.Card.Number)
			known = append(known, ui.Option{Value: string(d.Card.ID), Label: label})
		}
	}
	lead := i18n.Dotted(v.inboundAbout(r), r.PartnerName, r.Number)
	page := ui.PageProps{Title: v.T("inbound.title"), Head: v.inboundName(r), Lead: lead, Form: f}
	return v.Show(page, inboundBody(v, f, r, known))
}

// fieldAsksKnown marks a form that asks whether the person already has a case. Its answer "no" is sent as "".
const fieldAsksKnown = "_dikenal"

func (v *pageRequest) actOnInbound() (err error) {
	f, register := v.Form(), v.Intake
	seen, _ := strconv.Atoi(f.Value("seen")) // a wrong count marks nothing as read
	if err := consentparts.WholeConsent(f, "agrees", "agreesHow"); err != nil {
		return v.ShowFaults(f, err, v.showInbound)
	}
	isUnanswered := f.Value(fieldAsksKnown) != "" && !f.Values.Has("known")
	if isUnanswered && f.Value("buat") == "terima" {
		f.RequireChoice(v.Ctx, "known")
		return v.showInbound(f)
	}
	var r partnerintake.InboundReferral
	switch do := f.Value("buat"); do {
	case "terima", "tolak":
		in := ui.Read[partnerintake.ReferralDecision](f)
		in.Accept, in.Seen = do == "terima", seen
		r, err = register.Decide(v.Ctx, v.By, v.inboundID(), in)
	case "setuju":
		r, err = register.Consent(v.Ctx, v.By, v.inboundID(), ui.Read[partnerintake.ReferralConsent](f))
	case "beres":
		r, err = register.Settle(v.Ctx, v.By, v.inboundID(), partnerintake.ReferralReading{Seen: seen})
	case "diperiksa":
		r, err = register.Settle(v.Ctx, v.By, v.inboundID(), partnerintake.ReferralReading{Reviewed: true})
	default:
		in := ui.Read[partnerintake.NewPartnerMessage](f)
		in.Seen = seen
		r, err = register.Write(v.Ctx, v.By, v.inboundID(), in)
	}
	if err != nil {
		return v.ShowFaults(f, err, v.showInbound)
	}
	if r.Veiled && r.Case == "" {
		return v.Done(paths.Inbox, v.T("inbound.done.secret"))
	}
	return v.Done(v.Request.URL.Path, v.T("inbound.done"))
}

// withheldFacts are what the front desk sees of a program's referral, beside sender and number.
func (v *pageRequest) withheldFacts(r partnerintake.InboundReferral) (f parts.Facts) {
	f.Add(v.T("field.urgency"), v.Code("urgency", string(r.Urgency)))
	if !r.Due.IsZero() {
		f.Add(v.T("inbound.withheld.due"), i18n.Time(v.Ctx, r.Due))
	}
	return f
}

// What follows is shared with the pages of partners.

func (v *pageRequest) inboundName(r partnerintake.InboundReferral) string {
	if r.Veiled {
		return v.T("inbound.veiled", "number", r.Number)
	}
	return cmp.Or(r.Name, v.T("inbound.nameless"))
}

func (v *pageRequest) inboundAbout(r partnerintake.InboundReferral) string {
	card := domain.Card{}.Known(domain.Person{Claims: r.Claims()}, v.Now().In(v.Zone))
	return i18n.Dotted(v.YearsOld(card.Age), strings.TrimPrefix(r.Sex, domain.NotYet))
}

// inboundStage is how many of the four stations a referral has reached, and that in words.
func (v *pageRequest) inboundStage(r partnerintake.InboundReferral) (station int, label string) {
	stage, _ := r.Stage()
	stations := map[string]int{"sent": 1, "received": 1, "accepted": 2, "served": 3, "referred": 5, "left": 5}
	if stage == "served" && r.Progress.Housed != "" {
		return stations[stage], v.T("home.is.housed")
	}
	return stations[stage], v.Code("inbound.stage", stage)
}

func (v *pageRequest) inboundDay(d domain.Day) string {
	if !d.Valid() {
		return ""
	}
	return i18n.ShortDate(v.Ctx, d.In(v.Zone))
}

func (v *pageRequest) inboundStations(r partnerintake.InboundReferral) []ui.Stage {
	p := r.Progress
	last := ui.Stage{Name: v.T("inbound.stage.left"), Note: v.inboundDay(p.Left)}
	if p.Referred != "" {
		last = ui.Stage{Name: v.T("inbound.stage.referred"), Note: v.inboundDay(p.Referred)}
	}
	return []ui.Stage{
		{Name: v.T("inbound.stage.sent"), Note: i18n.ShortDate(v.Ctx, r.Sent)},
		{Name: v.T("inbound.stage.accepted"), Note: v.inboundDay(p.Accepted)},
		{Name: v.T("inbound.stage.served"), Note: v.inboundDay(p.Served), Skipped: p.Served == ""},
		last,
	}
}

func (v *pageRequest) inboundFacts(r partnerintake.InboundReferral) (f parts.Facts) {
	f = parts.Facts{{Label: v.T("field.need"), Value: r.Need, Body: ui.Text(r.Need)}} // the page keeps its lines apart; the letter reads Value
	f = append(f, v.safetyFacts(r.Safety)...)
	f.Add(v.T("field.urgency"), v.Code("urgency", string(r.Urgency)))
	f.Bidang(v.PageRequest, r.Bidang)
	if r.Born != "" {
		f.Add(v.T("claim.born"), parts.BornWords(v.PageRequest, r.Born))
	}
	if r.NIK != "" {
		f.Add(v.T("claim.nik"), i18n.Masked(r.NIK))
	}
	f.Add(v.T("partner.address"), r.Address)
	f.Add(v.T("claim.phone"), r.Phone)
	f.Add(v.T("field.secrecy"), strings.Join(parts.Codes(v.PageRequest, "secrecy", sliceutil.Strings(r.Confidentiality)), ", "))
	return f
}

func (v *pageRequest) inboundKind(r partnerintake.InboundReferral) string {
	if r.Recommends {
		return v.T("inbound.recommendation")
	}
	return v.T("inbound.referral")
}

// lastRound returns the steps since a referral was last sent back, and the step that did so.
func lastRound(r partnerintake.InboundReferral) (steps []partnerintake.ChainStep, returned partnerintake.ChainStep) {
	for i, s := range slices.Backward(r.Steps) {
		if s.Why != "" {
			return r.Steps[i+1:], s
		}
	}
	return r.Steps, returned
}

// inboundChain is the way of a referral through the partner's office.
func (v *pageRequest) inboundChain(r partnerintake.InboundReferral) (stops []referralparts.RouteStop) {
	if r.Paper || r.Veiled {
		return nil
	}
	steps, _ := lastRound(r)
	if len(steps) == 1 && steps[0].From == partnerintake.Signing { // checked and signed in the partner's own system
		return []referralparts.RouteStop{{Progress: ui.Done, Title: v.T("inbound.chain.program"), Note: i18n.Dotted(steps[0].By, i18n.ShortDate(v.Ctx, steps[0].At))}}
	}
	for i, state := range partnerintake.Chain[:len(partnerintake.Chain)-1] {
		stop := referralparts.RouteStop{Progress: ui.Later, Title: v.Code("inbound.chain", string(state))}
		if i < len(steps) {
			stop.Progress, stop.Note = ui.Done, i18n.Dotted(steps[i].By, i18n.ShortDate(v.Ctx, steps[i].At))
		} else if i == len(steps) {
			stop.Progress = ui.Now
		}
		stops = append(stops, stop)
	}
	return stops
}

func (v *pageRequest) toTellPartner(name string) consentparts.Question {
	return consentparts.ToTell(v.PageRequest, name).In("agrees", "agreesHow")
}

// partnersWord is shown beside the question, and is no consent by itself.
func (v *pageRequest) partnersWord(r partnerintake.InboundReferral) string {
	said := v.T("inbound.agrees.none")
	if r.Agrees != "" {
		said = v.T("inbound.agrees.by", "who", consentparts.GivenWords(v.PageRequest, r.Agrees, r.AgreesHow))
	}
	return i18n.Sentences(said, v.T("inbound.agrees.hint"))
}
