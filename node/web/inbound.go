package web

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/district"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// inboundRoutes are the staff's pages about the people whom partners send.
func (s *Site) inboundRoutes() {
	s.page("GET /kiriman/baru", unfilled((*visit).showPaperInbound), OnlyForm, access.AnswerRequests)
	s.page("POST /kiriman/baru", (*visit).enterInbound, "enterInbound", access.AnswerRequests)
	s.page("GET /kiriman/{kiriman}", unfilled((*visit).showInbound), "getInbound", access.AnswerRequests)
	s.page("GET /kiriman/{kiriman}/dokumen/{doc}", (*visit).openInboundDocument, "getInboundDocument", access.AnswerRequests)
	s.page("POST /kiriman/{kiriman}", (*visit).actOnInbound, "decideInbound consentInbound writeInbound settleInbound", access.AnswerRequests)
}

func (v *visit) inboundID() district.ID { return district.ID(v.part("kiriman")) }

func (v *visit) openInboundDocument() error {
	return v.sendDocument(v.cfg.District.Document(v.ctx, v.by, v.inboundID(), v.part("doc")))
}

func (v *visit) inboundDocuments(r district.InboundReferral) (links []ui.NavItem) {
	for _, d := range r.Documents {
		if v.may(casework.ReadCase) {
			links = append(links, ui.NavItem{Href: "/kiriman/" + string(r.ID) + "/dokumen/" + d.Blob, Label: d.Title})
		}
	}
	return links
}

func (v *visit) inboundQuery() district.Query {
	return district.Query{
		Filter:  v.query("saring"),
		Partner: casework.BalaiCode(v.query("mitra")),
		Number:  v.query("nomor"),
		Cursor:  v.query("dari"),
		Limit:   perPage,
	}
}

func (v *visit) inboundChips(filters []string, counts map[string]int) (chips []ui.NavItem) {
	q := v.r.URL.Query()
	q.Del("dari")
	for _, name := range filters {
		q.Set("saring", name)
		if current := name == cmp.Or(v.query("saring"), "all"); current || counts[name] > 0 {
			href := address(v.r.URL.Path, q)
			chips = append(chips, ui.NavItem{Href: href, Label: v.code("inbound.stage", name), Count: counts[name], Current: current})
		}
	}
	return chips
}

func (v *visit) showPaperInbound(f *ui.Form) error {
	all, err := v.cfg.Partners.Partners(v.ctx, v.by, "")
	if err != nil {
		return err
	}
	if !v.may(access.AnswerRequests) {
		return casework.Forbidden.Because("your role may not do this")
	}
	senders := withBlank(v.t("outside.choose"), mapped(all, partnerOption))
	f.SetDate("day", string(v.thisDay()))
	return v.show(ui.PageProps{Title: v.t("inbound.paper"), Form: f}, paperInboundBody(v, f, senders))
}

func (v *visit) enterInbound() error {
	f := v.plain()
	in := ui.Read[district.PaperReferral](f)
	in.Born = f.Date("born")
	r, err := v.cfg.District.Enter(v.ctx, v.by, in)
	if err != nil {
		return v.showFaults(f, err, v.showPaperInbound)
	}
	if len(r.Secrecy) > 0 { // whoever typed it may lack the grant to open it
		return v.done(nil, inboxPath, v.t("inbound.done.secret"))
	}
	return v.done(nil, "/kiriman/"+string(r.ID), v.t("inbound.done"))
}

func (v *visit) showInbound(f *ui.Form) error {
	r, err := v.cfg.District.Get(v.ctx, v.by, v.inboundID())
	if err != nil {
		return err
	}
	var known []ui.Option
	if r.State == district.Sent && len(r.Claims()) > 0 {
		doubles, err := v.cfg.Cases.Suspects(v.ctx, v.by, r.Claims())
		if err != nil {
			return err
		}
		for _, d := range doubles {
			label := words.Dotted(d.Card.Name, v.yearsOld(d.Card.Age), d.Card.From, d.Card.Number)
			known = append(known, ui.Option{Value: string(d.Card.ID), Label: label})
		}
	}
	f.Set("known", "")
	lead := words.Dotted(v.inboundAbout(r), r.PartnerName, r.Number)
	page := ui.PageProps{Title: v.t("inbound.title"), Head: v.inboundName(r), Lead: lead, Form: f}
	return v.show(page, inboundBody(v, f, r, known))
}

func (v *visit) actOnInbound() (err error) {
	f, register := v.plain(), v.cfg.District
	seen, _ := strconv.Atoi(f.Value("seen")) // a wrong count marks nothing as read
	if err := wholeConsent(f, "agrees", "agreesHow"); err != nil {
		return v.showFaults(f, err, v.showInbound)
	}
	var r district.InboundReferral
	switch do := f.Value("buat"); do {
	case "terima", "tolak":
		in := ui.Read[district.ReferralDecision](f)
		in.Accept, in.Seen = do == "terima", seen
		r, err = register.Decide(v.ctx, v.by, v.inboundID(), in)
	case "setuju":
		r, err = register.Consent(v.ctx, v.by, v.inboundID(), ui.Read[district.ReferralConsent](f))
	case "beres":
		r, err = register.Settle(v.ctx, v.by, v.inboundID(), district.ReferralReading{Seen: seen})
	case "diperiksa":
		r, err = register.Settle(v.ctx, v.by, v.inboundID(), district.ReferralReading{Reviewed: true})
	default:
		in := ui.Read[district.NewPartnerMessage](f)
		in.Seen = seen
		r, err = register.Write(v.ctx, v.by, v.inboundID(), in)
	}
	if err != nil {
		return v.showFaults(f, err, v.showInbound)
	}
	if r.Veiled && r.Case == "" {
		return v.done(nil, inboxPath, v.t("inbound.done.secret"))
	}
	return v.done(nil, v.r.URL.Path, v.t("inbound.done"))
}

// withheldFacts are what the front desk sees of a program's referral, beside sender and number.
func (v *visit) withheldFacts(r district.InboundReferral) (f facts) {
	f.add(v.t("field.urgency"), v.code("urgency", string(r.Urgency)))
	if !r.Due.IsZero() {
		f.add(v.t("inbound.withheld.due"), words.Time(v.ctx, r.Due))
	}
	return f
}

// What follows is shared with the pages of partners.

func (v *visit) inboundName(r district.InboundReferral) string {
	if r.Veiled {
		return v.t("inbound.veiled", "number", r.Number)
	}
	return cmp.Or(r.Name, v.t("inbound.nameless"))
}

func (v *visit) inboundAbout(r district.InboundReferral) string {
	card := casework.Card{}.Known(casework.Person{Claims: r.Claims()}, v.now().In(v.cfg.Zone))
	return words.Dotted(v.yearsOld(card.Age), strings.TrimPrefix(r.Sex, casework.NotYet))
}

// inboundStage is how many of the four stations a referral has reached, and that in words.
func (v *visit) inboundStage(r district.InboundReferral) (station int, label string) {
	stage, _ := r.Stage()
	stations := map[string]int{"sent": 1, "received": 1, "accepted": 2, "served": 3, "referred": 5, "left": 5}
	if stage == "served" && r.Progress.Housed != "" {
		return stations[stage], v.t("home.is.housed")
	}
	return stations[stage], v.code("inbound.stage", stage)
}

func (v *visit) inboundDay(d casework.Day) string {
	if !d.Valid() {
		return ""
	}
	return words.ShortDate(v.ctx, d.In(v.cfg.Zone))
}

func (v *visit) inboundStations(r district.InboundReferral) []ui.Stage {
	p := r.Progress
	last := ui.Stage{Name: v.t("inbound.stage.left"), Note: v.inboundDay(p.Left)}
	if p.Referred != "" {
		last = ui.Stage{Name: v.t("inbound.stage.referred"), Note: v.inboundDay(p.Referred)}
	}
	return []ui.Stage{
		{Name: v.t("inbound.stage.sent"), Note: words.ShortDate(v.ctx, r.Sent)},
		{Name: v.t("inbound.stage.accepted"), Note: v.inboundDay(p.Accepted)},
		{Name: v.t("inbound.stage.served"), Note: v.inboundDay(p.Served), Skipped: p.Served == ""},
		last,
	}
}

func (v *visit) inboundFacts(r district.InboundReferral) (f facts) {
	f = facts{{Label: v.t("field.need"), Value: r.Need, Body: ui.Text(r.Need)}} // the page keeps its lines apart; the letter reads Value
	f.add(v.t("field.urgency"), v.code("urgency", string(r.Urgency)))
	f.bidang(v, r.Bidang)
	if r.Born != "" {
		f.add(v.t("claim.born"), v.bornWords(r.Born))
	}
	if r.NIK != "" {
		f.add(v.t("claim.nik"), words.Masked(r.NIK))
	}
	f.add(v.t("partner.address"), r.Address)
	f.add(v.t("claim.phone"), r.Phone)
	f.add(v.t("field.secrecy"), strings.Join(v.codes("secrecy", stringsIn(r.Secrecy)), ", "))
	return f
}

func (v *visit) inboundKind(r district.InboundReferral) string {
	if r.Recommends {
		return v.t("inbound.recommendation")
	}
	return v.t("inbound.referral")
}

// lastRound returns the steps since a referral was last sent back, and the step that did so.
func lastRound(r district.InboundReferral) (steps []district.ChainStep, returned district.ChainStep) {
	for i, s := range slices.Backward(r.Steps) {
		if s.Why != "" {
			return r.Steps[i+1:], s
		}
	}
	return r.Steps, returned
}

// inboundChain is the way of a referral through the partner's office.
func (v *visit) inboundChain(r district.InboundReferral) (stops []routeStop) {
	if r.Paper || r.Veiled {
		return nil
	}
	steps, _ := lastRound(r)
	if len(steps) == 1 && steps[0].From == district.Signing { // checked and signed in the partner's own system
		return []routeStop{{progress: ui.Done, title: v.t("inbound.chain.program"), note: words.Dotted(steps[0].By, words.ShortDate(v.ctx, steps[0].At))}}
	}
	for i, state := range district.Chain[:len(district.Chain)-1] {
		stop := routeStop{progress: ui.Later, title: v.code("inbound.chain", string(state))}
		if i < len(steps) {
			stop.progress, stop.note = ui.Done, words.Dotted(steps[i].By, words.ShortDate(v.ctx, steps[i].At))
		} else if i == len(steps) {
			stop.progress = ui.Now
		}
		stops = append(stops, stop)
	}
	return stops
}

func (v *visit) toTellPartner(name string) consentQuestion {
	return v.toTell(name).in("agrees", "agreesHow")
}

// partnersWord is shown beside the question, and is no consent by itself.
func (v *visit) partnersWord(r district.InboundReferral) string {
	said := v.t("inbound.agrees.none")
	if r.Agrees != "" {
		said = v.t("inbound.agrees.by", "who", v.givenWords(r.Agrees, r.AgreesHow))
	}
	return words.Sentences(said, v.t("inbound.agrees.hint"))
}
