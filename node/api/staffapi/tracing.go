package staffapi

import (
	"serasi/node/cases/familytracing"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// TracingCalls returns the calls that look for a person at other balai.
func TracingCalls(service *familytracing.Service) Calls {
	return func(a *API) { tracingRoutes(a.chapter("tracing"), service) }
}

func tracingRoutes(r chapter, service *familytracing.Service) {
	const at = "/cases/{id}/tracing"
	r.get("/tracing/notices", "listTracingNotices", domain.Find).does("The notices without a name of all balai",
		withParams(func(c call, q tracingNoticesQuery) (domain.Page[familytracing.Posted], error) {
			return service.Board(c, c.by, into[familytracing.Query](q))
		}))
	r.get("/tracing/budgets", "listTracingBudgets", domain.ReadStatus).does("How often each balai has asked for a person",
		noInput(func(c call) (domain.Page[familytracing.Budget], error) { return onePage(service.Budgets(c, c.by)) }))
	r.get(at, "getTracing", domain.ReadCase).does("The questions, notices and contacts of a case", passID(service.File))
	r.post(at+"/questions", "askForPerson", familytracing.Right, created).does("Ask all other balai whether they know the person; the answer is always \"asked\"",
		passIDBody(service.Ask))
	r.post(at+"/notices", "postTracingNotice", familytracing.Right, created).does("Put up a notice without a name, or change the one of that kind",
		passIDBody(service.Post))
	r.post(at+"/notices/{row}/judge", "judgeTracingNotice", familytracing.Right).does("Say whether a notice of another balai may be about the same person",
		withBody(func(c call, b familytracing.Judgement) (noContent, error) {
			return done(service.Judge(c, c.by, c.caseID(), c.param("row"), b))
		}))
	r.post(at+"/contacts/{row}/agree", "agreeToContact", familytracing.Right).does("Agree to be in touch with the colleague at the other balai",
		withBody(func(c call, b familytracing.Agreement) (familytracing.Contact, error) {
			return service.Agree(c, c.by, c.caseID(), c.param("row"), b)
		}))
	r.post(at+"/contacts/{row}/reunion", "recordReunion", familytracing.Right).does("Write down that the family was found; it counts in the month",
		withBody(func(c call, b familytracing.Reunion) (noContent, error) {
			return done(service.Reunite(c, c.by, c.caseID(), c.param("row"), b))
		}))
	r.post(at+"/wish", "setTracingWish", familytracing.Right).does("Write down whether the person wants to be looked for and found",
		withBody(func(c call, b care.TracingWish) (noContent, error) {
			return done(service.SetWish(c, c.by, c.caseID(), b))
		}))
	r.delete(at+"/{row}", "endTracing", familytracing.Right).does("Withdraw a question, take a notice down, end a contact, or say nothing to it",
		noInput(func(c call) (noContent, error) { return done(service.End(c, c.by, c.caseID(), c.param("row"))) }))
}

type tracingNoticesQuery struct {
	Kind string `query:"kind" enum:"found,sought"`
	Sex  string `query:"sex" enum:"L,P"`
	Paging
}
