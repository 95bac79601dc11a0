package web

import (
	"cmp"
	"errors"
	"net/http"
	"strconv"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/inbox"
	"serasi/node/request"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

const requestsPath = "/permintaan"

func (s *Site) publicRequestRoutes() {
	s.page("POST /permintaan/sampah", (*visit).closeAsSpam, "closePublicRequest", access.AnswerRequests)
	s.page("GET /permintaan/baru", unfilled((*visit).showTakeDown), OnlyForm, access.AnswerRequests)
	s.page("POST /permintaan/baru", (*visit).takeDown, "takeDownPublicRequest", access.AnswerRequests)
	s.page("GET /permintaan/pengaturan", unfilled((*visit).showPublicPort), "getPublicPort getBookingHours", casework.ReadStatus)
	s.page("POST /permintaan/pengaturan", (*visit).savePublicPort, "switchPublicPort acceptPublicRisk setBookingHours", access.OpenPublicPort, casework.SetUp)
	s.page("GET /permintaan/{request}", unfilled((*visit).showPublicRequest), "getPublicRequest", access.AnswerRequests)
	s.page("POST /permintaan/{request}", (*visit).actOnPublicRequest, "replyToPublicRequest passPublicRequest closePublicRequest openCaseFromRequest agreeToNews", access.AnswerRequests)
	s.public.homeRoutes()
	s.setting(requestsPath+"/pengaturan", (*visit).publicState)
}

// closeAsSpam closes only what the page showed, as it was then: an honest family may share the network.
func (v *visit) closeAsSpam() error {
	for _, shown := range v.r.PostForm["shown"] {
		id, seen, _ := strings.Cut(shown, " ")
		version, _ := strconv.ParseUint(seen, 10, 64)
		_, err := v.cfg.Requests.Close(v.ctx, v.by, request.ID(id), version, request.RequestEnding{Outcome: request.Spam})
		if err != nil && !errors.Is(err, casework.Conflict) {
			return err
		}
	}
	return v.done(nil, inboxPath, v.t("requests.done.tutup"))
}

func (v *visit) showPublicRequest(f *ui.Form) error {
	r, err := v.cfg.Requests.Get(v.ctx, v.by, request.ID(v.part("request")))
	if err != nil {
		return err
	}
	others, err := v.cfg.Requests.Destinations(v.ctx, v.by, r.Said.Place)
	if err != nil {
		return err
	}
	f.Values.Set("_versi", strconv.FormatUint(r.Version, 10))
	f.Set("name", r.Said.PersonName())
	f.Set("urgency", string(casework.NotUrgent))
	f.Set("bidang", string(r.Bidang))
	if v.r.Method == http.MethodGet {
		f.Set("cancel", "1")
	}
	f.Set("closeBidang", string(r.Bidang))
	if r.AgreedBy != "" { // or closing once more would withdraw it
		ui.Fill(f, r.Card, "agreedBy", "agreedHow")
	}
	item := inbox.OfRequest(r, v.cfg.Zone)
	title, line := v.itemLine(item)
	lead := words.Dotted(r.Said.Place, line.Note, v.itemStatus(item), line.When)
	page := ui.PageProps{Title: v.t("requests.one", "number", r.Number), Head: title, Lead: lead, Form: f}
	return v.show(page, publicRequestBody(v, f, r, others))
}

func (v *visit) publicRequestFacts(r request.PublicRequest) []ui.Fact {
	var f facts
	f.add(v.t("requests.asker"), words.Dotted(r.Said.Asker, v.code("requests.relation", r.Said.Relation)))
	f.add(v.t("requests.for"), v.code("home.age", r.Said.Age))
	f.add(v.t("complaint.topic"), v.code("complaint.topic", r.Said.Topic))
	f.at(v.t("home.stage.received"), r.At)
	f.add(v.t("requests.from"), balaiWords(r.From))
	f.add(cmp.Or(v.wordsIf(r.Confirmed, "requests.confirmed"), v.t("home.stage.appointment")), v.appointmentWords(r.Appointment))
	f.bidang(v, r.Bidang)
	f.add(v.t("requests.agreed"), v.givenWords(r.AgreedBy, r.AgreedHow))
	f.at(v.t("requests.state.answered"), r.Answered)
	return f
}

func (v *visit) requestDestinationOptions(others []request.Destination) (options []ui.Option) {
	for _, d := range others {
		if d.Serves {
			d.Name = v.t("requests.pass.serves", "balai", d.Name)
		}
		options = append(options, ui.Option{Value: string(d.Code), Label: d.Name})
	}
	if !others[0].Serves {
		return withBlank(v.t("outside.choose"), options)
	}
	return options
}

func newsConsentIn(f *ui.Form, prefix string) request.NewsConsent {
	if f.Value(prefix+"givenBy") == "" {
		return request.NewsConsent{}
	}
	return request.NewsConsent{GivenBy: f.Value(prefix + "givenBy"), How: f.Value(prefix + "how")}
}

func (v *visit) actOnPublicRequest() (err error) {
	f, id, requests := v.plain(), request.ID(v.part("request")), v.cfg.Requests
	step, next := f.Value("buat"), inboxPath
	err = cmp.Or(wholeConsent(f, "givenBy", "how"), wholeConsent(f, "consent.givenBy", "consent.how"), wholeConsent(f, "agreedBy", "agreedHow"))
	if err != nil {
		return v.showRefusedStep(f, err)
	}
	switch step {
	case "kasus":
		return v.openCaseFromRequest(f, id)
	case "balas":
		return v.replyToAsker(f, id)
	case "batal":
		_, err = requests.Reply(v.ctx, v.by, id, v.version(), request.WriteBack{Text: f.Trim("why"), Cancel: true})
		next = f.Action
	case "teruskan":
		_, err = requests.Pass(v.ctx, v.by, id, v.version(), ui.Read[request.RequestPassing](f))
	case "setuju":
		_, err = requests.Agree(v.ctx, v.by, id, v.version(), newsConsentIn(f, ""))
		next = f.Action
	default:
		in := ui.Read[request.RequestEnding](f)
		step, in.Bidang = "tutup", referral.Bidang(f.Value("closeBidang"))
		if in.Known, err = v.knownCaseOfRequest(f.Trim("known")); err == nil {
			_, err = requests.Close(v.ctx, v.by, id, v.version(), in)
		}
	}
	if err != nil {
		return v.showRefusedStep(f, err)
	}
	return v.done(nil, next, v.t("requests.done."+step))
}

// knownCaseOfRequest finds a case by its whole number.
func (v *visit) knownCaseOfRequest(number string) (casework.CaseID, error) {
	if number == "" {
		return "", nil
	}
	page, err := v.cfg.Cases.List(v.ctx, v.by, casework.Query{Text: number})
	for _, c := range page.Items {
		if strings.EqualFold(c.Number, number) {
			return c.ID, nil
		}
	}
	return "", cmp.Or(err, request.ErrUnknownCase)
}

// showRefusedStep shows a request that has changed together with what staff had typed.
func (v *visit) showRefusedStep(f *ui.Form, err error) error {
	if errors.Is(err, casework.Conflict) {
		f.Words = v.say(err)
		return v.showPublicRequest(f)
	}
	return v.showFaults(f, err, v.showPublicRequest)
}

func (v *visit) openCaseFromRequest(f *ui.Form, id request.ID) error {
	in := ui.Read[request.CaseFromRequest](f)
	in.Consent = newsConsentIn(f, "consent.")
	opened, err := v.cfg.Requests.OpenCase(v.ctx, v.by, id, v.version(), in)
	if err != nil {
		return v.showRefusedStep(f, err)
	}
	next, told := inboxPath, v.t("requests.done.kasus", "number", opened.Case.Number)
	if opened.Case.Lead == v.by.User {
		next = "/kasus/" + string(opened.Case.ID)
	}
	for _, w := range opened.Warnings {
		told = words.Dotted(told, v.display.Lang.Words(w.Words))
	}
	return v.done(nil, next, told)
}
