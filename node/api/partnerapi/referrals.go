package partnerapi

import (
	"net/http"
	"time"

	"serasi/node/api/apigateway"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
)

func (a api) referralRoutes() []apigateway.Route {
	const scope, paper = partnerapp.Referrals, `"documents":[{"title":"Surat pengantar","kind":"letter","content":"JVBERi0xLjQK"}]`
	return []apigateway.Route{{
		Method: http.MethodPost, Path: "/referrals", Scope: scope, MaxBody: apigateway.LargeBody, Serve: taking(a.handIn), Creates: true,
		Name: "handInReferral", Summary: "Refer somebody under your own number. It is no case until staff accept it", In: NewReferral{}, Out: Referral{},
		Example: apigateway.Example{Body: `{"number":"{new}","name":"Wagiman","born":"1958","sex":"L","need":"Kursi roda",` + paper + `}`},
	}, {
		Method: http.MethodGet, Path: "/referrals", Scope: scope, Serve: a.withNews(a.listReferrals),
		Name: "listReferrals", Summary: "All that your office has sent: first those that wait for an answer, then the newest", Out: Referrals{},
		Query: []apigateway.Param{
			{Name: "state", Doc: "sent, accepted or declined"}, {Name: "number", Doc: "A part of your number, or of that of the answer"},
			{Name: "cursor", Doc: "The field next of the page before"}, {Name: "limit", Doc: "1 to 200; without it 50"},
		},
	}, {
		Method: http.MethodGet, Path: "/referrals/{id}", Scope: scope, Serve: a.withNews(a.getReferral),
		Name: "getReferral", Summary: "How a referral stands", Out: Referral{},
	}, {
		Method: http.MethodPost, Path: "/referrals/{id}/additions", Scope: scope, MaxBody: apigateway.LargeBody, Serve: a.withNews(taking(a.addToReferral)), Creates: true,
		Name: "addToReferral", Summary: "Send a message or documents, while takesAdditions is true", In: ReferralAddition{}, Out: Referral{},
		Example: apigateway.Example{Body: `{"number":"{new}","text":"Keluarganya bisa mengantar hari Senin.",` + paper + `}`},
	}, {
		Method: http.MethodPost, Path: "/referrals/{id}/withdrawal", Scope: scope, Serve: a.withNews(a.withdrawReferral),
		Name: "withdrawReferral", Summary: "Take back a referral that is sent or received", Out: Referral{},
	}}
}

// A NewReferral is what a partner says of the person whom it sends.
type NewReferral struct {
	Number          string                        `json:"number" maxLength:"60" doc:"Your own, one for each person, and never used again"`
	Need            string                        `json:"need" maxLength:"2000" doc:"What happened, and what is needed"`
	Name            string                        `json:"name,omitempty"`
	Born            string                        `json:"born,omitempty" doc:"2015-08-17, 2015-08 or 2015"`
	Sex             string                        `json:"sex,omitempty" enum:"L,P"`
	NIK             string                        `json:"nik,omitempty"`
	Address         string                        `json:"address,omitempty"`
	Phone           string                        `json:"phone,omitempty"`
	Bidang          string                        `json:"bidang,omitempty" enum:"rehabilitasi,jaminan,pemberdayaan,kemiskinan"`
	Urgency         string                        `json:"urgency,omitempty" enum:"normal,3d,24h"`
	Confidentiality []domain.ConfidentialityGroup `json:"secrecy,omitempty" enum:"ABH,NAPZA,HIV,TPPO" doc:"Few at the balai then read it, and you hear only that it was received"`
	Recommends      bool                          `json:"recommends,omitempty" doc:"It is a letter of recommendation, as a Dinsos writes"`
	Agrees          string                        `json:"agrees,omitempty" enum:"person,guardian" doc:"Who agreed that you get replies. Staff ask again"`
	AgreesHow       string                        `json:"agreesHow,omitempty" doc:"written or spoken"`
	By              string                        `json:"by,omitempty" doc:"Name of who refers"`
	Note            string                        `json:"note,omitempty" maxLength:"2000" doc:"What has no field"`
	Documents       []NewDocument                 `json:"documents,omitempty" maxItems:"10" doc:"A referral holds 10, of 10 MiB together"`

	Safety care.SafetyReport `json:"safety,omitzero" doc:"Allergies, medicines and warnings"`
}

// A NewDocument comes with a referral.
type NewDocument struct {
	Title   string `json:"title"`
	Kind    string `json:"kind,omitempty" enum:"ktp,kk,akta,consent,medical,police,letter,photo,other"`
	Content []byte `json:"content" doc:"In base64: PDF, DOCX, a picture, a recording or plain text"`
}

// A ReferralAddition needs a text, documents, an urgency, a group or a report on safety.
type ReferralAddition struct {
	Number    string        `json:"number,omitempty" maxLength:"60" doc:"Your own. Without it, the same words and documents count once"`
	Text      string        `json:"text,omitempty" maxLength:"2000"`
	By        string        `json:"by,omitempty" doc:"Name of who writes"`
	Documents []NewDocument `json:"documents,omitempty" maxItems:"10"`

	Urgency         string                        `json:"urgency,omitempty" enum:"normal,3d,24h" doc:"Raises that of the referral, and never lowers it"`
	Confidentiality []domain.ConfidentialityGroup `json:"secrecy,omitempty" enum:"ABH,NAPZA,HIV,TPPO" doc:"Groups to add to the referral and its case"`

	Safety care.SafetyReport `json:"safety,omitzero" doc:"Further allergies, medicines and warnings. It removes none"`
}

// A ReferralLine is what is known of each referral.
type ReferralLine struct {
	ID     string    `json:"id"`
	Number string    `json:"number" doc:"Your own"`
	State  string    `json:"state" enum:"sent,received,accepted,declined,withdrawn" doc:"received: it has reached the balai, and you may hear no more"`
	Sent   time.Time `json:"sent"`
	Due    time.Time `json:"due,omitzero" doc:"By when the balai should answer"`
}

// Referrals are a page of the list.
type Referrals struct {
	Items []ReferralLine `json:"items"`
	Next  string         `json:"next,omitempty" doc:"Cursor of the next page"`
}

// A Referral has more than its line only while the partner may hear of it.
type Referral struct {
	ReferralLine
	TakesAdditions bool       `json:"takesAdditions"`
	Answer         *Reply     `json:"answer,omitempty"`
	Progress       *Progress  `json:"progress,omitempty"`
	Messages       []Message  `json:"messages,omitempty" doc:"Oldest first"`
	Documents      []Document `json:"documents,omitempty" doc:"Those that you sent"`
}

// A Reply is what the balai answered.
type Reply struct {
	Number string    `json:"number"`
	Text   string    `json:"text,omitempty"`
	At     time.Time `json:"at"`
}

// Progress is all that anybody outside may hear of a case.
type Progress struct {
	Accepted string `json:"accepted,omitempty" format:"date" doc:"The case was opened"`
	Served   string `json:"served,omitempty" format:"date" doc:"The first service or bed"`
	Referred string `json:"referred,omitempty" format:"date" doc:"Somebody else took over; who is never told"`
	Left     string `json:"left,omitempty" format:"date" doc:"The service ended; why is never told"`
}

// A Message is one line of the correspondence.
type Message struct {
	FromBalai bool      `json:"fromBalai"`
	By        string    `json:"by,omitempty"`
	At        time.Time `json:"at"`
	Text      string    `json:"text"`
	Due       string    `json:"due,omitempty" format:"date" doc:"The balai asks for an answer by then"`
}

// A Document is the receipt for one.
type Document struct {
	Title  string `json:"title"`
	Media  string `json:"media"`
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256"`
}

func documentsOf(list []NewDocument) (out []partnerintake.NewDocument) {
	for _, d := range list {
		out = append(out, partnerintake.NewDocument{Kind: d.Kind, Title: d.Title, Content: d.Content})
	}
	return out
}

func (in NewReferral) delivery() partnerintake.Delivery {
	text := partnerintake.ReferralText{
		Number: in.Number, Name: in.Name, Born: in.Born, Sex: in.Sex, NIK: in.NIK, Address: in.Address, Phone: in.Phone, Need: in.Need,
		Bidang: referral.Bidang(in.Bidang), Urgency: domain.Urgency(in.Urgency), Confidentiality: in.Confidentiality,
		Recommends: in.Recommends, Agrees: in.Agrees, AgreesHow: in.AgreesHow, Safety: in.Safety,
	}
	return partnerintake.Delivery{ReferralText: text, By: in.By, Note: in.Note, Documents: documentsOf(in.Documents)}
}

func lineOf(r partnerintake.InboundReferral) ReferralLine {
	return ReferralLine{string(r.ID), r.Number, string(r.State), r.Sent, r.Due}
}

func progressOf(p caseload.Progress) *Progress {
	if p == (caseload.Progress{}) {
		return nil
	}
	return &Progress{string(p.Accepted), string(p.Served), string(p.Referred), string(p.Left)}
}

func tell(c *apigateway.Call, r partnerintake.InboundReferral) apigateway.Response {
	c.Gave(r)
	out := Referral{ReferralLine: lineOf(r), TakesAdditions: r.TakesMessages(), Progress: progressOf(r.Progress)}
	if a := r.Answer; a != nil {
		out.Answer = &Reply{a.Number, a.Text, a.At}
	}
	for _, m := range r.Messages {
		out.Messages = append(out.Messages, Message{m.FromBalai, m.By, m.At, m.Text, string(m.Due)})
	}
	for _, d := range r.Documents {
		out.Documents = append(out.Documents, Document{d.Title, d.Media, d.Size, d.Digest})
	}
	return apigateway.Response{Body: out}
}

// withNews refuses while a node that has just started would call an accepted referral only received: a program
// would store that.
func (a api) withNews(serve func(*apigateway.Call) (apigateway.Response, error)) func(*apigateway.Call) (apigateway.Response, error) {
	return func(c *apigateway.Call) (apigateway.Response, error) {
		if err := a.Desk.KnowsNews(); err != nil {
			return apigateway.Response{}, err
		}
		return serve(c)
	}
}

func referralID(c *apigateway.Call) partnerintake.ID { return partnerintake.ID(c.PathValue("id")) }

func (a api) handIn(c *apigateway.Call, in NewReferral) (apigateway.Response, error) {
	r, fresh, err := a.Desk.HandIn(c.Context(), c.Caller.Agent, in.delivery())
	if err == nil && !fresh {
		err = a.Desk.KnowsNews()
	}
	return handedIn(c, fresh, tell(c, r)), err
}

func (a api) getReferral(c *apigateway.Call) (apigateway.Response, error) {
	r, err := a.Desk.Get(c.Context(), c.Caller.Agent, referralID(c))
	return tell(c, r), err
}

func (a api) addToReferral(c *apigateway.Call, in ReferralAddition) (apigateway.Response, error) {
	more := partnerintake.Addition{Number: in.Number, By: in.By, Text: in.Text, Documents: documentsOf(in.Documents), Safety: in.Safety}
	m := partnerintake.Message{To: referralID(c), Urgency: domain.Urgency(in.Urgency), Groups: in.Confidentiality, Later: more}
	r, effect, err := a.Desk.Receive(c.Context(), c.Caller.Agent, m)
	return handedIn(c, effect != partnerintake.Unchanged, tell(c, r)), err
}

func (a api) withdrawReferral(c *apigateway.Call) (apigateway.Response, error) {
	if err := a.Desk.Withdraw(c.Context(), c.Caller.Agent, referralID(c)); err != nil {
		return apigateway.Response{}, err
	}
	return a.getReferral(c)
}

func (a api) listReferrals(c *apigateway.Call) (apigateway.Response, error) {
	query := c.URL.Query()
	q := partnerintake.Query{Filter: query.Get("state"), Number: query.Get("number"), Cursor: query.Get("cursor")}
	var f domain.Checker
	f.OneOfOrEmpty("state", q.Filter, domain.StringsOf(partnerintake.Sent, partnerintake.Accepted, partnerintake.Declined)...)
	err := domain.JoinFieldErrors(f...)
	if err == nil {
		q.Limit, err = limitOf(c)
	}
	if err != nil {
		return apigateway.Response{}, err
	}
	day, err := a.Desk.Day(c.Context(), c.Caller.Agent, q)
	out := Referrals{Items: []ReferralLine{}, Next: day.Next}
	for _, r := range day.Items {
		out.Items = append(out.Items, lineOf(r))
	}
	c.Gave(day.Items...)
	return apigateway.Response{Body: out}, err
}
