package staffapi

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

func (a handoffCalls) preparedRoutes() {
	r, handoffs := a.chapter("handoffs"), a.handoffs
	preparedETag := etag(func(p preparedView) uint64 { return p.Version })
	preparedURL := location(func(p preparedView) string { return "/prepared/" + p.ID })
	view := func(p referral.Draft, err error) (preparedView, error) { return viewPrepared(p), err }
	r.post("/prepared", "prepare", domain.PrepareOffer, or(domain.PrepareAnswer), created, preparedETag, preparedURL).does(
		"Prepare an offer, a letter to a partner or an answer for the head to decide; nothing is sent",
		withBody(func(c call, b preparedBody) (preparedView, error) {
			return view(handoffs.Prepare(c, c.by, b.prepared()))
		}))
	r.get("/prepared", "listPrepared", domain.PrepareAnswer).does("What waits for somebody, oldest first, without its words",
		noInput(func(c call) ([]preparedView, error) {
			list, err := handoffs.Preparations(c, c.by)
			var views []preparedView
			for _, p := range list {
				views = append(views, viewPrepared(p))
			}
			return views, err
		}))
	r.get("/prepared/{prepared}", "getPrepared", domain.PrepareOffer, or(domain.PrepareAnswer), preparedETag, preparedURL).does("One of them, whole",
		noInput(func(c call) (preparedView, error) { return view(handoffs.Prepared(c, c.by, c.id())) }))
	r.put("/prepared/{prepared}", "changePrepared", domain.PrepareOffer, or(domain.PrepareAnswer), ifMatch, preparedETag, preparedURL).does(
		"Change it, or ask the head",
		withBody(func(c call, b preparedBody) (preparedView, error) {
			return view(handoffs.ChangePrepared(c, c.by, c.id(), c.version, b.prepared()))
		}))
	r.post("/prepared/{prepared}/sign", "signPrepared", domain.Offer, or(domain.Answer, domain.Arrive), accepted, ifMatch, preparedETag, preparedURL).does(
		"Send it in the name of the balai; 202, it waits in the outbox",
		noInput(func(c call) (preparedView, error) { return view(handoffs.SignPrepared(c, c.by, c.id(), c.version)) }))
	r.post("/prepared/{prepared}/return", "returnPrepared", domain.PrepareOffer, or(domain.PrepareAnswer), ifMatch, preparedETag, preparedURL).does(
		"Send it back with words to who prepared it",
		withBody(func(c call, b returnPreparedInBody) (preparedView, error) {
			return view(handoffs.ReturnPrepared(c, c.by, c.id(), c.version, b.Text))
		}))
	r.post("/prepared/{prepared}/drop", "dropPrepared", domain.PrepareOffer, or(domain.PrepareAnswer), ifMatch, preparedETag, preparedURL).does("It will not be sent",
		noInput(func(c call) (preparedView, error) { return view(handoffs.DropPrepared(c, c.by, c.id(), c.version)) }))
}

// preparedBody is an offer, a letter to a partner, or an answer to an offer.
type preparedBody struct {
	Offer *struct {
		Kind    string   `json:"kind" enum:"transfer,referral"`
		Cases   []string `json:"cases" minItems:"1" maxItems:"50"`
		Follows string   `json:"follows,omitempty" doc:"Handoff this one goes on from"`
		Terms
	} `json:"offer,omitempty"`
	Outside *referral.NewPartnerReferral `json:"outside,omitempty" doc:"Of a letter to a partner that runs no node"`
	Case    domain.CaseID                `json:"case,omitempty" doc:"Of a letter to a partner: the case it is about"`
	Handoff domain.HandoffID             `json:"handoff,omitempty" doc:"Of an answer: which handoff"`
	Act     string                       `json:"act,omitempty" doc:"Of an answer: accept, decline, ..."`
	Said    *referral.StepInput          `json:"said,omitempty"`
	Note    string                       `json:"note,omitempty" doc:"For the head"`
	Ask     bool                         `json:"ask,omitempty" doc:"It is ready: ask the head"`

	Prefill *referral.CaseText `json:"prefill,omitempty" doc:"The advice that you wrote from. With it, empty fields follow the case too"`
}

func (b preparedBody) prepared() referral.NewDraft {
	p := referral.NewDraft{Outside: b.Outside, Case: b.Case, Handoff: b.Handoff, Act: b.Act, Prefill: b.Prefill}
	p.Said, p.Note, p.Ask = orZero(b.Said), b.Note, b.Ask
	if b.Offer != nil {
		p.Offer = new(offerOf(*b.Offer))
	}
	return p
}

// preparedView is what a caller sees of a preparation.
type preparedView struct {
	ID      string             `json:"id"`
	Version uint64             `json:"version"`
	State   string             `json:"state" doc:"draft, waiting, returned, sent or dropped"`
	What    referral.NewDraft  `json:"what" doc:"answerIn and arriveIn in nanoseconds"`
	Case    domain.CaseID      `json:"case,omitempty"`
	To      domain.BalaiCode   `json:"to,omitempty" doc:"The other balai, or the partner"`
	Partner string             `json:"partner,omitempty" doc:"Name of the partner"`
	By      domain.UserID      `json:"by"`
	Created time.Time          `json:"created"`
	Changed time.Time          `json:"changed"`
	Talk    []referral.Aside   `json:"talk,omitempty"`
	Sent    []domain.HandoffID `json:"sent,omitempty" doc:"Handoffs, or the letter to the partner"`

	Updated   time.Time           `json:"updated,omitzero" doc:"When it last changed with its case, which makes a new version"`
	Obstacles []referral.Obstacle `json:"obstacles,omitempty" doc:"Why it cannot be signed now; not in a list"`
}

func viewPrepared(p referral.Draft) preparedView {
	return preparedView{
		ID:      p.ID,
		Version: p.Version,
		State:   p.State,
		What:    p.What,
		Case:    p.Case,
		To:      p.To,
		Partner: p.Partner,
		By:      p.By,
		Created: p.Created,
		Changed: p.Changed,
		Talk:    p.Talk,
		Sent:    p.Sent,

		Updated:   p.Updated,
		Obstacles: p.Obstacles,
	}
}

type returnPreparedInBody struct {
	Text string `json:"text" doc:"What is to be mended"`
}
