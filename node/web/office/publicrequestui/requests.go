package publicrequestui

import (
	"cmp"
	"errors"
	"net/http"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/office/inbox"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/consentparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/requestparts"
	"serasi/node/web/ui"
)

func publicRequestRoutes(r router) {
	r.Page("POST /permintaan/sampah", (*pageRequest).closeAsSpam, "closePublicRequest", access.AnswerRequests)
	r.Page("GET /permintaan/baru", web.Unfilled((*pageRequest).showTakeDown), web.OnlyForm, access.AnswerRequests)
	r.Page("POST /permintaan/baru", (*pageRequest).takeDown, "takeDownPublicRequest", access.AnswerRequests)
	r.Page("GET /permintaan/pengaturan", web.Unfilled((*pageRequest).showPublicPort), "getPublicPort getBookingHours", domain.ReadStatus)
	r.Page("POST /permintaan/pengaturan", (*pageRequest).savePublicPort,
		"switchPublicPort acceptPublicRisk setBookingHours", access.OpenPublicPort, domain.SetUp)
	r.Page("GET /permintaan/{request}", web.Unfilled((*pageRequest).showPublicRequest), "getPublicRequest", access.AnswerRequests)
	r.Page("POST /permintaan/{request}", (*pageRequest).actOnPublicRequest,
		"replyToPublicRequest passPublicRequest closePublicRequest openCaseFromRequest agreeToNews", access.AnswerRequests)
	homeRoutes(r.Public())
	r.Setting(paths.Requests+"/pengaturan", (*pageRequest).publicState)
}

// closeAsSpam closes only what the page showed, as it was then: an honest family may share the network.
func (v *pageRequest) closeAsSpam() error {
	for _, shown := range v.Request.PostForm["shown"] {
		id, seen, _ := strings.Cut(shown, " ")
		version, _ := strconv.ParseUint(seen, 10, 64)
		_, err := v.Requests.Close(v.Ctx, v.By, publicrequest.ID(id), version, publicrequest.RequestEnding{Outcome: publicrequest.Spam})
		if err != nil && !errors.Is(err, domain.Conflict) {
			return err
		}
	}
	return v.Done(paths.Inbox, v.T("requests.done.tutup"))
}

func (v *pageRequest) showPublicRequest(f *ui.Form) error {
	r, err := v.Requests.Get(v.Ctx, v.By, publicrequest.ID(v.Part("request")))
	if err != nil {
		return err
	}
	others, err := v.Requests.Destinations(v.Ctx, v.By, r.Said.Place)
	if err != nil {
		return err
	}
	f.Values.Set("_versi", strconv.FormatUint(r.Version, 10))
	f.Set("name", r.Said.PersonName())
	f.Set("bidang", string(r.Bidang))
	if v.Request.Method == http.MethodGet {
		f.Set("cancel", "1")
	}
	f.Set("closeBidang", string(r.Bidang))
	if r.AgreedBy != "" { // or closing once more would withdraw it
		ui.Fill(f, r.Card, "agreedBy", "agreedHow")
	}
	item := inbox.OfRequest(r, v.Zone)
	title, line := requestparts.ItemLine(v.PageRequest, item)
	lead := i18n.Dotted(r.Said.Place, line.Note, v.itemStatus(item), line.When)
	page := ui.PageProps{Title: v.T("requests.one", "number", r.Number), Head: title, Lead: lead, Form: f}
	return v.Show(page, publicRequestBody(v, f, r, others))
}

func (v *pageRequest) publicRequestFacts(r publicrequest.PublicRequest) []ui.Fact {
	var f parts.Facts
	f.Add(v.T("requests.asker"), i18n.Dotted(r.Said.Asker, v.Code("requests.relation", r.Said.Relation)))
	f.Add(v.T("requests.for"), v.Code("home.age", r.Said.Age))
	f.Add(v.T("complaint.topic"), v.Code("complaint.topic", r.Said.Topic))
	f.At(v.T("home.stage.received"), r.At)
	f.Add(v.T("requests.from"), v.BalaiName(r.From))
	f.Add(cmp.Or(v.WordsIf(r.Confirmed, "requests.confirmed"), v.T("home.stage.appointment")), v.appointmentWords(r.Appointment))
	f.Bidang(v.PageRequest, r.Bidang)
	f.Add(v.T("requests.agreed"), consentparts.GivenWords(v.PageRequest, r.AgreedBy, r.AgreedHow))
	f.At(v.T("requests.state.answered"), r.Answered)
	return f
}

func (v *pageRequest) requestDestinationOptions(others []publicrequest.Destination) (options []ui.Option) {
	for _, d := range others {
		if d.Serves {
			d.Name = v.T("requests.pass.serves", "balai", d.Name)
		}
		options = append(options, ui.Option{Value: string(d.Code), Label: d.Name})
	}
	if !others[0].Serves {
		return web.WithBlank(v.T("outside.choose"), options)
	}
	return options
}

func newsConsentIn(f *ui.Form, prefix string) publicrequest.NewsConsent {
	if f.Value(prefix+"givenBy") == "" {
		return publicrequest.NewsConsent{}
	}
	return publicrequest.NewsConsent{GivenBy: f.Value(prefix + "givenBy"), How: f.Value(prefix + "how")}
}

func (v *pageRequest) actOnPublicRequest() (err error) {
	f, id, requests := v.Form(), publicrequest.ID(v.Part("request")), v.Requests
	step, next := f.Value("buat"), paths.Inbox
	for _, fields := range [][2]string{{"givenBy", "how"}, {"consent.givenBy", "consent.how"}, {"agreedBy", "agreedHow"}} {
		if err := consentparts.WholeConsent(f, fields[0], fields[1]); err != nil {
			return v.showRefusedStep(f, err)
		}
	}
	switch step {
	case "kasus":
		return v.openCaseFromRequest(f, id)
	case "balas":
		return v.replyToAsker(f, id)
	case "batal":
		_, err = requests.Reply(v.Ctx, v.By, id, v.Version(), publicrequest.WriteBack{Text: f.Trim("why"), Cancel: true})
		next = f.Action
	case "teruskan":
		_, err = requests.Pass(v.Ctx, v.By, id, v.Version(), ui.Read[publicrequest.RequestPassing](f))
	case "setuju":
		_, err = requests.Agree(v.Ctx, v.By, id, v.Version(), newsConsentIn(f, ""))
		next = f.Action
	default:
		in := ui.Read[publicrequest.RequestEnding](f)
		step, in.Bidang = "tutup", referral.Bidang(f.Value("closeBidang"))
		if in.Known, err = v.knownCaseOfRequest(f.Trim("known")); err == nil {
			_, err = requests.Close(v.Ctx, v.By, id, v.Version(), in)
		}
	}
	if err != nil {
		return v.showRefusedStep(f, err)
	}
	return v.Done(next, v.T("requests.done."+step))
}

// knownCaseOfRequest finds a case by its whole number.
func (v *pageRequest) knownCaseOfRequest(number string) (domain.CaseID, error) {
	if number == "" {
		return "", nil
	}
	page, err := v.Cases.List(v.Ctx, v.By, domain.Query{Text: number})
	for _, c := range page.Items {
		if strings.EqualFold(c.Number, number) {
			return c.ID, nil
		}
	}
	return "", cmp.Or(err, publicrequest.ErrUnknownCase)
}

// showRefusedStep shows a request that has changed together with what staff had typed.
func (v *pageRequest) showRefusedStep(f *ui.Form, err error) error {
	if errors.Is(err, domain.Conflict) {
		f.Words = v.ErrorText(err)
		return v.showPublicRequest(f)
	}
	return v.ShowFaults(f, err, v.showPublicRequest)
}

func (v *pageRequest) openCaseFromRequest(f *ui.Form, id publicrequest.ID) error {
	f.RequireChoice(v.Ctx, "urgency")
	if f.Bad() {
		return v.showPublicRequest(f)
	}
	in := ui.Read[publicrequest.CaseFromRequest](f)
	in.Consent = newsConsentIn(f, "consent.")
	opened, err := v.Requests.OpenCase(v.Ctx, v.By, id, v.Version(), in)
	if err != nil {
		return v.showRefusedStep(f, err)
	}
	next, told := paths.Inbox, v.T("requests.done.kasus", "number", opened.Case.Number)
	if opened.Case.Lead == v.By.User {
		next = "/kasus/" + string(opened.Case.ID)
	}
	for _, w := range opened.Warnings {
		told = i18n.Dotted(told, v.Say(w.Words))
	}
	return v.Done(next, told)
}

// replyToAsker books a time that is closed or full only when staff have confirmed just that time.
func (v *pageRequest) replyToAsker(f *ui.Form, id publicrequest.ID) error {
	at := publicrequest.Appointment{Day: domain.Day(f.Date("appointment.day")), Time: parts.TypedTimeOfDay(f.Trim("appointment.time"))}
	if at == (publicrequest.Appointment{}) {
		at = publicrequest.ParseAppointment(f.Value("free"))
	}
	in := publicrequest.WriteBack{Text: f.Trim("text"), Appointment: at, Strict: f.Value(careparts.FieldAnyway) != at.Key()}
	_, err := v.Requests.Reply(v.Ctx, v.By, id, v.Version(), in)
	if errors.As(err, new(publicrequest.Doubted)) {
		f.Values.Set(careparts.FieldAsked, at.Key())
	}
	if err != nil {
		return v.showRefusedStep(f, err)
	}
	if at.Day != "" {
		return v.Done(f.Action, v.T("requests.done.janji", "when", v.appointmentWords(at)))
	}
	return v.Done(f.Action, v.T("requests.done.balas"))
}

func (v *pageRequest) isAhead(a publicrequest.Appointment) bool { return a.Day >= v.Today() }

func (v *pageRequest) showTakeDown(f *ui.Form) error {
	return v.Show(ui.PageProps{Title: v.T("requests.new"), Lead: v.T("requests.new.lead"), Form: f}, takeDownBody(v, f))
}

func (v *pageRequest) takeDown() error {
	f := v.Form()
	issued, err := v.Requests.TakeDown(v.Ctx, v.By, ui.Read[publicrequest.Submission](f))
	if err != nil {
		return v.ShowFaults(f, err, v.showTakeDown)
	}
	request := ui.NavItem{Href: paths.Requests + "/" + string(issued.ID), Label: v.T("requests.one", "number", issued.Number)}
	return requestparts.ShowIssuedCode(v.PageRequest, v.Requests, issued, request)
}
