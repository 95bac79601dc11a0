package partnerui

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/referrals/partnerintake"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// agentRoutes are the pages of partners. They answer at the public port only.
func agentRoutes(r router) {
	agentRoute(r, "GET /meja/masuk", "", (*agentVisit).signInForm)
	agentRoute(r, "POST /meja/masuk", "", (*agentVisit).beginSession)
	agentRoute(r, "POST /meja/keluar", "", (*agentVisit).endSession)
	agentRoute(r, "GET /meja/awal", "", web.Unfilled((*agentVisit).showLinkCodeForm))
	agentRoute(r, "POST /meja/awal", "", (*agentVisit).setUpAccount)

	agentRoute(r, "GET /meja", partnerintake.MayDraft, (*agentVisit).dayPage)
	agentRoute(r, "GET /meja/akun", partnerintake.MayDraft, web.Unfilled((*agentVisit).showPasswordForm))
	agentRoute(r, "POST /meja/akun", partnerintake.MayDraft, (*agentVisit).changePassword)
	agentRoute(r, "GET /meja/kirim", partnerintake.MayDraft, (*agentVisit).referralForm)
	agentRoute(r, "POST /meja/kirim", partnerintake.MayDraft, (*agentVisit).saveReferral)
	agentRoute(r, "GET /meja/kiriman/{kiriman}", partnerintake.MayDraft, web.Unfilled((*agentVisit).showReferral))
	agentRoute(r, "POST /meja/kiriman/{kiriman}", partnerintake.MayDraft, (*agentVisit).actOnReferral)
	agentRoute(r, "GET /meja/kiriman/{kiriman}/ubah", partnerintake.MayDraft, (*agentVisit).referralForm)
	agentRoute(r, "POST /meja/kiriman/{kiriman}/ubah", partnerintake.MayDraft, (*agentVisit).saveReferral)
	agentRoute(r, "GET /meja/kiriman/{kiriman}/surat", partnerintake.MayDraft, (*agentVisit).referralOnPaper)
	agentRoute(r, "GET /meja/kiriman/{kiriman}/kunjungan", partnerintake.MayVisit, web.Unfilled((*agentVisit).showAftercareForm))
	agentRoute(r, "POST /meja/kiriman/{kiriman}/kunjungan", partnerintake.MayVisit, (*agentVisit).saveAftercare)
	agentRoute(r, "GET /meja/surat/{surat}", partnerintake.MayReply, web.Unfilled((*agentVisit).showReplyForm))
	agentRoute(r, "POST /meja/surat/{surat}", partnerintake.MayReply, (*agentVisit).saveReply)
	agentRoute(r, "GET /meja/tempat", partnerintake.MayCount, web.Unfilled((*agentVisit).showPlacesForm))
	agentRoute(r, "POST /meja/tempat", partnerintake.MayCount, (*agentVisit).savePlaces)
}

func agentPath(id partnerintake.ID) string { return "/meja/kiriman/" + string(id) }

func (v *agentVisit) dayPage() error {
	if v.WantsTable() {
		return v.sendList()
	}
	day, err := v.desk.Day(v.Ctx, v.agent, v.inboundQuery())
	if err != nil {
		return err
	}
	v.waits = len(day.Todo) + sliceutil.Count(day.Letters, func(l partnerintake.Letter) bool { return l.Answer == "" })
	return v.showInFrame(ui.PageProps{Title: v.T("agent.list"), OwnHead: true}, agentDayBody(v, day))
}

func (v *agentVisit) sendList() error {
	table, by, err := v.desk.Table(v.Ctx, v.agent, v.inboundQuery(), v.Lang)
	if err != nil {
		return err
	}
	return v.SendMade(v.Imports.TakeAway(v.Ctx, by, table))
}

// todoLine says what a referral needs of the agent.
func (v *agentVisit) todoLine(r partnerintake.InboundReferral) ui.LineProps {
	line := ui.LineProps{Href: agentPath(r.ID), Note: v.inboundAbout(r)}
	switch asked := r.Asked(); {
	case r.State.Unsent():
		line.What, line.Act = r.Need, ui.GoTo(line.Href, v.Code("agent.open", string(r.State)))
		if r.Urgency == domain.Within24h {
			line.When, line.Danger = v.Code("urgency", string(r.Urgency)), true
		}
		return line
	case r.State == partnerintake.Declined:
		line.What, line.When, line.Act = r.Answer.Text, v.T("inbound.stage.declined"), ui.GoTo(line.Href, v.T("agent.refusal"))
		return line
	case asked != nil:
		line.What, line.Act = asked.Text, ui.GoTo(line.Href, v.T("agent.answer"))
	default:
		line.What = v.T("agent.visit.due", "day", v.inboundDay(r.Progress.Left))
		line.Act = ui.GoTo(line.Href+"/kunjungan", v.T("agent.visit.write"))
	}
	return v.withDue(line, r.PartnerDue())
}

func (v *agentVisit) withDue(line ui.LineProps, due domain.Day) ui.LineProps {
	line.When, line.WhenNote, line.Late = v.inboundDay(due), v.T("agent.latest"), due < v.Today()
	if line.Late {
		line.WhenNote = v.T("today.late")
	}
	return line
}

func (v *agentVisit) referredToUsLine(l partnerintake.Letter) ui.LineProps {
	line := ui.LineProps{Href: "/meja/surat/" + string(l.ID), Note: l.Number, What: l.Wanted}
	if l.Answer != "" {
		line.When = v.T("agent.answered")
		return line
	}
	line.Act = ui.GoTo(line.Href, v.T("agent.answer"))
	return v.withDue(line, l.Due)
}

// latestNews is the last column of the agent's list.
func (v *agentVisit) latestNews(r partnerintake.InboundReferral) string {
	switch _, day := r.Stage(); {
	case r.State.Unsent():
		return v.T("inbound.stage.unsent")
	case r.State == partnerintake.Sent:
		return v.T("agent.promise", "day", i18n.ShortDate(v.Ctx, r.Due))
	case day != "":
		return v.T("agent.since", "day", v.inboundDay(day))
	}
	return v.T("agent.sent", "day", i18n.ShortDate(v.Ctx, r.Sent))
}

// referralFields is a referral as its form shows it.
func referralFields(r partnerintake.InboundReferral) *ui.Form {
	f := ui.NewForm(url.Values{"_versi": {strconv.Itoa(r.Version())}})
	ui.Fill(f, r.ReferralText)
	f.SetDate("born", r.Born)
	fillSafety(f, r.Safety)
	return f
}

func (v *agentVisit) referralForm() error {
	f := v.Form()
	if v.inboundID() != "" {
		r, err := v.desk.Get(v.Ctx, v.agent, v.inboundID())
		if err != nil {
			return err
		}
		if r.State != partnerintake.Draft {
			return v.Redirect(agentPath(r.ID))
		}
		f.Values = referralFields(r).Values
	}
	return v.showReferralForm(f)
}

func (v *agentVisit) showReferralForm(f *ui.Form) error { return v.showReferralFormBeside(f, nil) }

func (v *agentVisit) showReferralFormBeside(f *ui.Form, both []web.Difference) error {
	page := ui.PageProps{Title: v.T("agent.new"), Head: v.T("agent.new.head"), Lead: v.T("agent.new.lead"), Form: f}
	return v.showInFrame(page, agentReferralFormBody(v, f, both))
}

// showStaleDraft puts what a colleague saved beside what was typed. A field that was left empty gets
// the colleague's answer, so that saving once more does not wipe it.
func (v *agentVisit) showStaleDraft(f *ui.Form) error {
	r, err := v.desk.Get(v.Ctx, v.agent, v.inboundID())
	if err != nil {
		return err
	}
	theirs := referralFields(r)
	var both []web.Difference
	for _, field := range []struct{ name, label, codes string }{
		{"name", "agent.name", ""}, {"need", "inbound.need", ""}, {"urgency", "field.urgency", "urgency"},
		{"born", "inbound.born", ""}, {"sex", "claim.sex", "sex"}, {"address", "partner.address", ""}, {"phone", "claim.phone", ""},
		{"agrees", "agent.agrees", ""}, {"number", "agent.number", ""}, {"nik", "claim.nik", ""},
		{"bidang", "field.bidang", "bidang"}, {"secrecy", "field.secrecy", "secrecy"},
		{fieldAllergies, "reported.ask.allergies", ""}, {fieldMedicines, "reported.ask.medicines", ""},
		{fieldWarnings, "reported.ask.warnings", ""},
	} {
		said := func(f *ui.Form) string {
			values := ui.Chosen[string](f, field.name)
			if field.name == "agrees" {
				values = parts.Codes(v.PageRequest, "agent.agreed", values)
			} else if field.codes != "" {
				values = parts.Codes(v.PageRequest, field.codes, values)
			}
			return cmp.Or(f.Date(field.name), strings.Join(values, ", "))
		}
		if said(theirs) != said(f) {
			both = append(both, web.Difference{
				Label: v.T(field.label), Theirs: cmp.Or(said(theirs), "–"), Yours: cmp.Or(said(f), "–"),
			})
		}
	}
	for name, values := range theirs.Values {
		if f.Trim(name) == "" {
			f.Values[name] = values
		}
	}
	f.Values.Set("_versi", strconv.Itoa(r.Version()))
	f.Words = v.T("agent.stale")
	return v.showReferralFormBeside(f, both)
}

// showIncompleteReferral refuses first whoever may not see the draft, as saving would.
func (v *agentVisit) showIncompleteReferral(f *ui.Form) error {
	if v.inboundID() != "" {
		if _, err := v.desk.Get(v.Ctx, v.agent, v.inboundID()); err != nil {
			return err
		}
	}
	return v.showReferralForm(f)
}

func (v *agentVisit) saveReferral() (err error) {
	f := v.Form()
	f.RequireChoice(v.Ctx, "urgency")
	if f.Bad() {
		return v.showIncompleteReferral(f)
	}
	in := ui.Read[partnerintake.ReferralText](f)
	in.Born, in.Safety = f.Date("born"), readSafety(f)
	version, _ := strconv.Atoi(f.Value("_versi")) // the use case refuses a wrong one
	var id partnerintake.ID
	if f.Value("buat") == "teruskan" {
		id, err = v.desk.DraftAndPassOn(v.Ctx, v.agent, v.inboundID(), version, in)
	} else {
		id, err = v.desk.Draft(v.Ctx, v.agent, v.inboundID(), version, in, f.Value("buat") == "ajukan")
	}
	if _, stale := domain.BothVersions(err); stale {
		return v.showStaleDraft(f)
	}
	return v.finish(f, err, v.showReferralForm, agentPath(id), v.stepDone(f, id, err))
}

func (v *agentVisit) showReferral(f *ui.Form) error {
	r, err := v.desk.Get(v.Ctx, v.agent, v.inboundID())
	if err != nil {
		return err
	}
	f.Set("number", r.Number)
	lead := i18n.Dotted(v.inboundAbout(r), cmp.Or(r.Number, v.T("agent.unnumbered")))
	page := ui.PageProps{Title: v.T("agent.list"), Head: v.inboundName(r), Lead: lead, Form: f}
	return v.showInFrame(page, agentReferralBody(v, f, r))
}

// stepDone says whether the step of f, which ended with err, has sent a referral to the balai.
func (v *agentVisit) stepDone(f *ui.Form, id partnerintake.ID, err error) string {
	if err == nil && v.agent.May(partnerintake.MaySign) && (f.Has("buat", "teruskan") || f.Has("buat", "lanjut")) {
		if r, err := v.desk.Get(v.Ctx, v.agent, id); err == nil && isSignedReferral(r) {
			return v.T("agent.done.sent")
		}
	}
	return v.T("inbound.done")
}

// balaiPhone is "" if the balai has announced none.
func (v *agentVisit) balaiPhone() string {
	balai, _ := v.Directory.Profile(v.Ctx, v.By) // the page then leads to where the balai presents itself
	return balai.Phone
}

// signs reports whether one click of the agent sends a referral that is at a state.
func (v *agentVisit) signs(from partnerintake.State) bool {
	return slices.Contains(v.agent.StepsFrom(from), partnerintake.Signing)
}

func (v *agentVisit) actOnReferral() (err error) {
	f, id := v.Form(), v.inboundID()
	seen, _ := strconv.Atoi(f.Value("langkah")) // the use case refuses a wrong count
	next := "/meja"                             // a secret referral leaves the sight of whoever passes it on
	if v.agent.May(partnerintake.MaySign) {
		next = agentPath(id)
	}
	switch f.Value("buat") {
	case "lanjut":
		err = v.desk.Advance(v.Ctx, v.agent, id, seen, f.Trim("number"))
	case "teruskan":
		err = v.desk.PassOn(v.Ctx, v.agent, id, seen, f.Trim("number"))
	case "kembalikan":
		err = v.desk.Return(v.Ctx, v.agent, id, seen, f.Trim("why"))
	case "tarik":
		next, err = "/meja", v.desk.Withdraw(v.Ctx, v.agent, id)
	default:
		next, err = agentPath(id), v.desk.Write(v.Ctx, v.agent, id, f.Trim("message"), readSafety(f))
	}
	return v.finish(f, err, v.showReferral, next, v.stepDone(f, id, err))
}

func isSignedReferral(r partnerintake.InboundReferral) bool {
	return !r.State.Unsent() && r.State != partnerintake.Withdrawn && len(r.Steps) > 0
}

func (v *agentVisit) referralOnPaper() error {
	r, err := v.desk.Get(v.Ctx, v.agent, v.inboundID())
	if err != nil {
		return err
	}
	if !isSignedReferral(r) {
		return v.Redirect(agentPath(r.ID))
	}
	return v.showInFrame(ui.PageProps{Title: v.inboundKind(r), Print: true}, agentPaperBody(v, r))
}

func (v *agentVisit) showAftercareForm(f *ui.Form) error {
	r, err := v.desk.Get(v.Ctx, v.agent, v.inboundID())
	if err != nil {
		return err
	}
	if !r.Progress.Aftercare {
		return v.Redirect(agentPath(r.ID))
	}
	f.SetDate("day", string(v.Today()))
	page := ui.PageProps{Title: v.T("agent.visit"), Head: v.T("agent.visit.head", "name", v.inboundName(r)), Form: f}
	page.Lead = v.T("agent.visit.lead")
	return v.showInFrame(page, agentAftercareBody(v.pageRequest, f))
}

func (v *agentVisit) saveAftercare() error {
	f := v.Form()
	in := ui.Read[care.Visit](f, "day", "condition", "livesWith", "work", "problems")
	err := v.desk.Visit(v.Ctx, v.agent, v.inboundID(), in)
	return v.finish(f, err, v.showAftercareForm, agentPath(v.inboundID()), v.T("agent.visit.done"))
}

func (v *agentVisit) showReplyForm(f *ui.Form) error {
	l, err := v.desk.Letter(v.Ctx, v.agent, domain.HandoffID(v.Part("surat")))
	if err != nil {
		return err
	}
	f.Set("answer", l.Answer)
	var about parts.Facts
	about.Letter(v.PageRequest, l.Reason, l.Wanted, "", "", "", "")
	about.Add(v.T("outside.due"), v.Day(l.Due))
	page := ui.PageProps{Title: v.T("agent.letters"), Lead: i18n.Dotted(l.Initials, l.Number), Form: f}
	return v.showInFrame(page, replyForm(v.pageRequest, f, about, true))
}

func (v *agentVisit) saveReply() error {
	f := v.Form()
	err := v.desk.Reply(v.Ctx, v.agent, domain.HandoffID(v.Part("surat")), referralparts.ReplyOf(v.PageRequest, f))
	return v.finish(f, err, v.showReplyForm, "/meja", v.T("reply.done"))
}

func (v *agentVisit) showPlacesForm(f *ui.Form) error {
	page := ui.PageProps{Title: v.T("partner.places"), Lead: v.agent.Partner.Name, Form: f}
	return v.showInFrame(page, freePlacesForm(v.pageRequest, f, f.Action, v.agent.Partner.Places, true))
}

func (v *agentVisit) savePlaces() error {
	f := v.Form()
	err := v.desk.SetPlaces(v.Ctx, v.agent, readFreePlaces(f))
	return v.finish(f, err, v.showPlacesForm, "/meja/tempat", v.T("partner.places.saved"))
}
