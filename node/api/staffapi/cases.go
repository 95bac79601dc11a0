package staffapi

import (
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/office/tasklist"
)

var caseETag = etag(func(c domain.Case) uint64 { return c.Version })

// CaseCalls returns the calls about cases, their documents and danger.
func CaseCalls(cases *caseload.Cases, imports *importexport.Service, taskIndex *tasklist.Index) Calls {
	return func(a *API) {
		calls := caseCalls{a, cases, imports, taskIndex}
		calls.caseRoutes()
		calls.paperRoutes()
		calls.dangerRoutes()
		calls.retractionRoutes()
	}
}

type caseCalls struct {
	*API
	cases     *caseload.Cases
	imports   *importexport.Service
	taskIndex *tasklist.Index
}

func (a caseCalls) caseRoutes() {
	r, cases := a.chapter("cases"), a.cases
	openedETag := etag(func(o openedCase) uint64 { return o.Case.Version })
	openedURL := location(func(o openedCase) string { return "/cases/" + string(o.Case.ID) })
	overviewETag := etag(func(o caseload.Overview) uint64 { return o.Case.Version })
	r.post("/cases", "openCase", domain.Register, created, openedETag, openedURL, answerOfOpening).does(
		"Open a case (form F1); only urgency and basis are required", withBody(a.openCase))
	r.get("/cases", "listCases", domain.Find).does(
		"Cases, newest change first; q finds by number (names belong in POST /cases/search)",
		withParams(func(c call, q listCasesQuery) (domain.Page[domain.Card], error) {
			return a.findCases(c, q.Filters, domain.Query{Text: q.Q, Cursor: q.Cursor, Limit: q.Limit})
		}))
	r.post("/cases/search", "searchCases", domain.Find, readOnly).does(
		"Cases by name or number, best first; nothing searched for stands in an address",
		withBody(func(c call, b searchInput) (domain.Page[domain.Card], error) {
			return a.findCases(c, b.Filters, domain.Query{Text: b.Q, Limit: b.Limit})
		}))
	r.get("/cases/{id}", "getCase", domain.ReadCase, or(domain.FollowUp), overviewETag).does("One case", passID(cases.Get))
	r.patch("/cases/{id}", "editCase", domain.WriteCase, or(domain.Assign, domain.GrantSecrecy), ifMatch, caseETag).does("Edit a case; fields that are left out stay",
		passIDVersionBody(cases.Edit))
	r.post("/cases/{id}/assign", "assignCase", domain.Assign, ifMatch, caseETag).does(
		"Say who has the case; possible while it is on its way",
		withBody(func(c call, b assignInBody) (domain.Case, error) {
			if b.Lead == nil && b.Unit == nil {
				return domain.Case{}, fault("body.lead", "is missing, and so is unit; one of them is needed")
			}
			return cases.Edit(c, c.by, c.caseID(), c.version, into[domain.Patch](b))
		}))
	r.post("/cases/{id}/worker", "giveWorker", domain.Entrust).does(
		"Give a worker to a case that nobody looks after; "+
			"the kepala balai and whoever is on duty, without seeing the case",
		withBody(func(c call, b workerInBody) (noContent, error) {
			return done(cases.GiveWorker(c, c.by, c.caseID(), domain.UserID(b.Worker)))
		}))
	r.post("/cases/{id}/claims", "addClaims", domain.WriteCase, created).does(
		"Add what somebody said or showed about the person; nothing is overwritten",
		withBody(func(c call, b claimsInBody) (claimed, error) {
			person, warnings, err := cases.AddClaims(c, c.by, c.caseID(), into[[]domain.IdentityDetail](b.Claims))
			return claimed{person, orEmpty(warnings)}, err
		}))

	r.post("/cases/{id}/stage", "moveStage", domain.WriteCase, ifMatch, caseETag).does(
		"Take a case to another of the seven stages; one that is there, or that your own work has taken further, stays where it is",
		withBody(func(c call, b stageInBody) (domain.Case, error) {
			if b.Back {
				return cases.MoveBack(c, c.by, c.caseID(), c.version, domain.Stage(b.Stage), b.Why, b.Day)
			}
			return cases.MoveStage(c, c.by, c.caseID(), c.version, domain.Stage(b.Stage), b.Why, b.Day)
		}))
	r.post("/cases/{id}/close", "closeCase", domain.WriteCase, ifMatch, caseETag).does("End a case",
		withBody(func(c call, b closeInBody) (domain.Case, error) {
			return cases.Close(c, c.by, c.caseID(), c.version, b.Reason, b.Day)
		}))
	r.post("/cases/{id}/reopen", "reopenCase", domain.WriteCase, ifMatch, caseETag).does(
		"Open a closed case again. With a later day, the person came back then; otherwise the closure, or the death, is cancelled",
		withBody(func(c call, b *OnDay) (domain.Case, error) {
			return cases.Reopen(c, c.by, c.caseID(), c.version, orZero(b).Day)
		}))
	deathRoutes(r, cases)
	mistakeRoutes(r, cases)
	sendBackRoutes(r, cases)
	r.post("/cases/{id}/dates", "redateCase", domain.WriteCase, ifMatch, caseETag).does(
		"Correct the day on which a step of a case happened, or on which the person came",
		withBody(func(c call, b redateInBody) (domain.Case, error) {
			return cases.Redate(c, c.by, c.caseID(), c.version, string(b.Step), b.Day)
		}))
	r.get("/cases/{id}/timeline", "timeline", domain.ReadCase).does("All that happened in a case, newest first",
		withParams(func(c call, q timelineQuery) (domain.Page[caseload.TimelineEntry], error) {
			return cases.History(c, c.by, c.caseID(), q.Kind, q.Cursor, q.Limit)
		}))
	r.post("/cases/{id}/timeline/search", "searchTimeline", domain.ReadCase, readOnly).does(
		"The entries that you may read, by word, kind and day; the words stay out of the address", passIDBody(cases.SearchHistory))

	r.post("/doubles", "findDoubles", domain.Find, readOnly).does(
		"Who may be registered already as the person these claims describe; ask before you open a case",
		withBody(func(c call, b suspectsInBody) ([]caseload.Double, error) {
			return cases.Suspects(c, c.by, into[[]domain.IdentityDetail](b.Claims))
		}))
	r.post("/cases/{id}/here", "announce", domain.Register).does(
		"Tell who looks after a case that its person is at the counter; it takes no more than finding the case",
		withBody(func(c call, b *caseload.Message) (domain.Card, error) {
			return cases.TellWorker(c, c.by, c.caseID(), orZero(b))
		}))
	r.get("/cases/{id}/doubles", "listDoubles", domain.ReadCase).does(
		"Cases that may be of the same person, with what was decided about each", passID(cases.Doubles))
	r.put("/cases/{id}/doubles/{other}", "judgeDouble", domain.WriteCase).does(
		"Say that two cases are of one person, that they are not, or take that back",
		withBody(func(c call, b judgeInBody) (domain.PairDecision, error) {
			return cases.Judge(c, c.by, c.caseID(), domain.CaseID(c.param("other")), into[domain.Judgement](b))
		}))
}

// answerOfOpening knows the answer inside the transaction if the caller leads the case. Who else is told, the tasks say afterwards.
func answerOfOpening(r *route) {
	r.early = func(c call, result any) any {
		o, isOpening := result.(caseload.Opening)
		if !isOpening || o.Case.Lead != c.by.User {
			return nil
		}
		return openedCase{Case: o.Case, Person: o.Person, Warnings: orEmpty(o.Warnings)}
	}
}

func (a caseCalls) openCase(c call, b intakeInput) (o openedCase, err error) {
	if o.Case, o.Person, o.Warnings, err = a.cases.Open(c, c.by, into[domain.Intake](b)); err != nil {
		return o, err
	}
	o.Warnings = orEmpty(o.Warnings)
	if o.Case.Lead != c.by.User {
		if o.Told, err = a.taskIndex.Told(c, c.by, o.Case.ID); err != nil { // the case is open all the same
			a.cfg.Log.Error("it is not known who was told of a new case", "err", err)
		}
	}
	return o, nil
}

func (a caseCalls) findCases(c call, f Filters, q domain.Query) (domain.Page[domain.Card], error) {
	q.Stage, q.Lead = domain.Stage(f.Stage), domain.UserID(f.Lead)
	if f.State != "" {
		if err := q.State.UnmarshalText([]byte(f.State)); err != nil {
			return domain.Page[domain.Card]{}, err
		}
	}
	return a.cases.List(c, c.by, q)
}

// claimInput is what a caller may write of a claim. The node adds who made it and when.
type claimInput struct {
	Kind     string `json:"kind"`
	Value    string `json:"value,omitempty"`
	Standing string `json:"standing,omitempty" default:"stated"`
	Source   string `json:"source,omitempty" doc:"Who or what says so"`
	Village  string `json:"village,omitempty" doc:"Of an address or a domicile: its desa or kelurahan. It is added to a value that lacks it"`
}

// intakeInput is domain.Intake as a caller may fill it in.
type intakeInput struct {
	Claims          []claimInput `json:"claims,omitempty"`
	Unborn          bool         `json:"unborn,omitempty"`
	Mother          string       `json:"mother,omitempty" doc:"Case of the mother, if she is registered here"`
	Again           string       `json:"again,omitempty" doc:"An earlier case of the same person here"`
	Mode            string       `json:"mode,omitempty"`
	Cluster         string       `json:"cluster,omitempty"`
	PPKS            []string     `json:"ppks,omitempty"`
	Ragam           []string     `json:"ragam,omitempty"`
	Confidentiality []string     `json:"secrecy,omitempty"`
	Urgency         string       `json:"urgency"`
	Basis           string       `json:"basis"`
	Source          string       `json:"source,omitempty"`
	Need            string       `json:"need,omitempty"`
	Alert           string       `json:"alert,omitempty" doc:"What must be known at once about the person"`
	Lead            string       `json:"lead,omitempty"`
	Unit            string       `json:"unit,omitempty"`
	At              time.Time    `json:"at,omitzero" doc:"When the person came; without it: now"`
}

type openedCase struct {
	Case     domain.Case      `json:"case"`
	Person   domain.Person    `json:"person"`
	Warnings []domain.Warning `json:"warnings" doc:"Doubts; they never block"`

	Told []domain.Colleague `json:"told,omitempty" doc:"Whose page says that the person has come, whoever is on duty first"`
}

// Filters narrow a list of cases.
type Filters struct {
	Stage int    `query:"stage" json:"stage,omitempty" minimum:"1" maximum:"7"`
	State string `query:"state" json:"state,omitempty" enum:"open,on offer,handed over,closed,arriving"`
	Lead  hexID  `query:"lead" json:"lead,omitempty"`
}

type searchInput struct {
	Q string `json:"q" minLength:"1" maxLength:"200"`
	Filters
	Limit int `json:"limit,omitempty" minimum:"1" maximum:"100"`
}

type claimed struct {
	Person   domain.Person    `json:"person"`
	Warnings []domain.Warning `json:"warnings"`
}

// OnDay is the day of a step, which may be earlier than the day on which somebody enters it.
type OnDay struct {
	Day domain.Day `json:"day,omitempty" doc:"2006-01-02, when it happened; without it: today"`
}

type listCasesQuery struct {
	Q string `query:"q" maxLength:"200" doc:"For numbers; it stands in the address. Names: POST /cases/search"`
	Filters
	Paging
}

type assignInBody struct {
	Lead *domain.UserID `json:"lead,omitempty" doc:"Id of the account that has the case"`
	Unit *string        `json:"unit,omitempty"`
}

type workerInBody struct {
	Worker hexID `json:"worker" doc:"Id of the account that shall have the case"`
}

type claimsInBody struct {
	Claims []claimInput `json:"claims" minItems:"1" maxItems:"200"`
}

type stageInBody struct {
	Stage int    `json:"stage" minimum:"1" maximum:"7"`
	Why   string `json:"why,omitempty" maxLength:"20000" doc:"Kept with the step; from stage 3 on, why there can be no consent"`
	Back  bool   `json:"back,omitempty" doc:"Go back, also to a stage that the case has left by itself"`
	OnDay
}

type closeInBody struct {
	Reason string `json:"reason" doc:"One of the endings, such as: tujuan tercapai"`
	OnDay
}

type redateInBody struct {
	Step hexID      `json:"step,omitempty" doc:"Of the timeline; without it: when the person came"`
	Day  domain.Day `json:"day" doc:"2006-01-02"`
}

type timelineQuery struct {
	Paging
	Kind string `query:"kind" enum:"step,note,document,consent,handoff,form,care,letter,partner,move" doc:"One kind only"`
}

type suspectsInBody struct {
	Claims []claimInput `json:"claims" minItems:"1" maxItems:"200"`
}

type judgeInBody struct {
	Verdict string `json:"verdict" doc:"undecided, same or different"`
	Why     string `json:"why,omitempty"`
}
