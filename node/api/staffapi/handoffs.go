package staffapi

import (
	"errors"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
)

// HandoffCalls returns the calls about handoffs.
func HandoffCalls(handoffs referral.Service, taskIndex *tasklist.Index) Calls {
	return func(a *API) {
		calls := handoffCalls{a, handoffs, taskIndex}
		calls.handoffRoutes()
		calls.groupRoutes()
		calls.preparedRoutes()
	}
}

type handoffCalls struct {
	*API
	handoffs  referral.Service
	taskIndex *tasklist.Index
}

func (a handoffCalls) handoffRoutes() {
	r, handoffs := a.chapter("handoffs"), a.handoffs
	handoffURL := location(func(h referral.Handoff) string { return "/handoffs/" + string(h.ID) })
	r.post("/cases/{id}/transfers", "offerTransfer", domain.Offer, accepted, handoffURL).does(
		"Offer a case to another balai; 202, it waits in the outbox", a.offerOne(referral.Transfer))
	r.post("/cases/{id}/referrals", "offerReferral", domain.Offer, accepted, handoffURL).does(
		"Ask another balai for a service; responsibility stays here", a.offerOne(referral.Referral))
	r.post("/groups", "offerGroup", domain.Offer, accepted).does("Offer several cases at once: one letter, one handoff each",
		withBody(func(c call, b groupInBody) (group, error) {
			made, err := handoffs.Offer(c, c.by, offerOf(b))
			if err != nil {
				return group{}, err
			}
			return group{made[0].Group, made}, nil
		}))
	r.get("/handoffs", "listHandoffs", domain.PrepareAnswer).does("Handoffs, newest first", withParams(a.listHandoffs))
	r.get("/handoffs/{id}", "getHandoff", domain.ReadCase, or(domain.FollowUp, domain.PrepareAnswer)).does(
		"One handoff: stage, ticks, what was said, and the acts you may take now", passID(handoffs.Get))
	r.post("/handoffs/{id}/{act}", "actOnHandoff", domain.Offer, or(domain.Answer, domain.Arrive, domain.PrepareOffer), accepted,
		handoffURL).does(
		"Take a step; 202, it takes effect when the ledger has it",
		withParams(func(c call, in actIn) (referral.Handoff, error) {
			h, err := handoffs.Act(c, c.by, c.handoffID(), in.Act, orZero(in.Body))
			if errors.Is(err, domain.Invalid) && len(domain.FieldErrors(err)) == 0 {
				_, words := domain.Explain(err) // no field is at fault, so the act itself is
				err = fault("path.act", words)
			}
			return h, err
		}))
	r.post("/handoffs/{id}/read", "readHandoff", domain.ReadCase, or(domain.FollowUp, domain.PrepareAnswer), handoffURL).does(
		"Say that a person here has read the last word of the other side", passID(handoffs.Read))
	r.post("/handoffs/{id}/onward", "sendOn", domain.Offer, accepted, handoffURL).does(
		"Send on somebody who was received here, back or to a third balai; 202, a new handoff",
		passIDBody(handoffs.SendOn))
	othersWhoNote := or(domain.Offer, domain.PrepareAnswer, domain.Answer, access.Assist) // a nurse says that somebody is back
	r.post("/handoffs/{id}/notes", "addHandoffNote", domain.PrepareOffer, othersWhoNote, accepted, handoffURL).does(
		"Tell the other balai of the journey, or that the paper differs; 202, stage and custody stay",
		passIDBody(handoffs.AddNote))
	r.post("/handoffs/{id}/lay-aside", "layAside", domain.PrepareOffer, handoffURL).does(
		"End a referral to a balai that has left, for this balai alone", passID(handoffs.LayAside))
	r.post("/handoffs/assign", "assignHandoffs", domain.PrepareAnswer).does("Say who here sees to handoffs",
		withBody(func(c call, b assignHandoffsInBody) (noContent, error) {
			return done(handoffs.Assign(c, c.by, b.IDs, b.To))
		}))
	r.get("/handoffs/{id}/carers", "listCarers", domain.PrepareAnswer).does(
		"Who here could look after the person, the best first; worker of accept and receive takes one",
		passID(a.taskIndex.Carers))
	r.get("/cases/{id}/custody", "custody", domain.ReadCase, or(domain.FollowUp)).does("Which balai is responsible; strong asks a majority",
		withParams(func(c call, q custodyQuery) (referral.Custody, error) {
			return handoffs.Custody(c, c.by, c.caseID(), q.Consistency == "strong")
		}))

	r.get("/outbox", "outbox", domain.ReadStatus).does("Commands on their way to the ledger, newest first",
		withParams(func(c call, q outboxQuery) (domain.Page[referral.Queued], error) {
			return handoffs.Outbox(c, c.by, q.State, q.Cursor, q.Limit)
		}))
	r.post("/outbox/try", "tryOutbox", domain.ReadStatus).does(
		"Try now what waits for its next try: commands to the ledger, and packets on their way here",
		noInput(func(c call) (noContent, error) { return done(handoffs.TryNow(c, c.by)) }))
	r.post("/outbox/{command}/decide", "decide", domain.Offer, or(domain.Answer, domain.Arrive, domain.PrepareOffer)).does(
		"Send or drop a command that waited in the backup this node came from",
		withBody(func(c call, b decideInBody) (noContent, error) {
			return done(handoffs.Decide(c, c.by, c.id(), b.Send))
		}))
}

func (a handoffCalls) offerOne(kind referral.HandoffKind) handler {
	return withBody(func(c call, b Terms) (referral.Handoff, error) {
		offer := offerOf(b)
		offer.Kind, offer.Cases = kind, []domain.CaseID{c.caseID()}
		made, err := a.handoffs.Offer(c, c.by, offer)
		if err != nil {
			return referral.Handoff{}, err
		}
		return made[0], nil
	})
}

// offerOf makes an offer of Terms, or of a body that embeds them. Callers give the deadlines in seconds.
func offerOf(terms any) referral.NewOffer {
	offer := into[referral.NewOffer](terms)
	offer.AnswerIn *= time.Second
	offer.ArriveIn *= time.Second
	return offer
}

func (a handoffCalls) listHandoffs(c call, q handoffsQuery) (page domain.Page[referral.Handoff], err error) {
	query := into[referral.HandoffQuery](q.HandoffFilters)
	query.Late, query.Cursor, query.Limit = q.Late != "", q.Cursor, q.Limit
	if query.Within, err = daysOf(q.Days); err != nil {
		return page, err
	}
	return a.handoffs.List(c, c.by, query)
}

// Terms are the content of an offer: the letter (form F7), the legal basis and the deadlines.
type Terms struct {
	To          string                            `json:"to" doc:"Code of the balai"`
	Reason      string                            `json:"reason" doc:"Why the person is handed on"`
	Wanted      string                            `json:"wanted" doc:"What is asked of the destination"`
	Given       string                            `json:"given,omitempty" doc:"Basic services already given"`
	Health      string                            `json:"health,omitempty"`
	Healths     map[domain.CaseID]string          `json:"healths,omitempty" doc:"By case, of a collective offer: each person's own text in place of health"`
	Journey     string                            `json:"journey,omitempty" doc:"Special needs on the way"`
	Bidang      string                            `json:"bidang,omitempty" doc:"Field of the ministry: rehabilitasi (if left out), jaminan, pemberdayaan or kemiskinan"`
	Contact     string                            `json:"contact,omitempty" doc:"Office contact of the sender"`
	Basis       string                            `json:"basis,omitempty" doc:"consent (if left out), legal duty, vital interest or public task"`
	BasisWhy    string                            `json:"basisWhy,omitempty" doc:"For every basis but consent"`
	Grounds     map[domain.CaseID]referral.Ground `json:"grounds,omitempty" doc:"By case, of a collective offer: cases that rest on another basis than the rest"`
	Residential bool                              `json:"residential,omitempty" doc:"Transfers: the person travels and is handed over with a record"`
	AnswerIn    int                               `json:"answerIn,omitempty" minimum:"1" maximum:"7776000" doc:"Seconds to answer; without it: 1 or 3 days for an urgent case, else 7 days, or more over holidays, so that five working days are left"`
	ArriveIn    int                               `json:"arriveIn,omitempty" minimum:"1" maximum:"7776000" doc:"Transfers: seconds from acceptance to receipt; without it: 14 days"`
}

type group struct {
	Group    string             `json:"group,omitempty" doc:"The same for all handoffs of the group"`
	Handoffs []referral.Handoff `json:"handoffs"`
}

// HandoffFilters narrow a list of handoffs.
type HandoffFilters struct {
	Box   string `query:"box" enum:"in,out" doc:"Without it: both"`
	State string `query:"state" pattern:"^[a-z][a-z -]{0,29}$" patternDescription:"open, ended, ours, theirs or the name of a stage" doc:"ours: the next step is this balai's. By notes: planned, arrived, unreconciled"`
	Other string `query:"balai" pattern:"^[A-Z0-9]{2,8}$" patternDescription:"the code of a balai" doc:"The other side; without it: any"`
	Case  hexID  `query:"case"`
	Group hexID  `query:"group" doc:"Of one collective handoff"`
	Staff hexID  `query:"staff" doc:"Who here sees to it"`
	Order string `query:"order" enum:"urgency" doc:"urgency: what is urgent first, then by deadline; without it: newest first"`
}

type handoffsQuery struct {
	HandoffFilters
	Late string `query:"late" enum:"true" doc:"Only what is past its deadline"`
	Days string `query:"within" pattern:"^[1-9][0-9]{0,2}$" patternDescription:"a number of days" doc:"Only what has its deadline within so many days, or past it"`
	Paging
}

type actIn struct {
	Act  string `path:"act" pattern:"^[a-z][a-z -]{0,29}$" patternDescription:"the name of an act" doc:"One of the handoff's actions"`
	Body *referral.StepInput
}

type groupInBody struct {
	Kind  string   `json:"kind" enum:"transfer,referral"`
	Cases []string `json:"cases" minItems:"1" maxItems:"50"`
	Terms
}

type assignHandoffsInBody struct {
	IDs []domain.HandoffID `json:"ids" minItems:"1" maxItems:"100"`
	To  domain.UserID      `json:"to,omitempty" doc:"Id of the account; without it nobody in particular"`
}

type custodyQuery struct {
	Consistency string `query:"consistency" enum:"local,strong" default:"local"`
}

type outboxQuery struct {
	State string `query:"state" enum:"pending,committed,rejected,undecided" doc:"Without it: all"`
	Paging
}

type decideInBody struct {
	Send bool `json:"send" doc:"false: drop it, and undo what was done here because of it"`
}
