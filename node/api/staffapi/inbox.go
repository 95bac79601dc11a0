package staffapi

import (
	"serasi/node/domain"
	"serasi/node/office/inbox"
	"serasi/node/platform/access"
)

func (a requestCalls) inboxRoutes() {
	r := a.chapter("cases")
	services := inbox.Services{
		Requests: a.requests, District: a.district, Registers: a.registers, Directory: a.directory,
		Partners: a.partners, Handoffs: a.handoffs, TaskIndex: a.taskIndex,
	}
	list := func(box string) func(call, inboxQuery) (inbox.Items, error) {
		return func(c call, in inboxQuery) (inbox.Items, error) {
			q := into[inbox.Query](in)
			q.Box = box
			return services.List(c, c.by, q)
		}
	}
	others := or(domain.PrepareAnswer, domain.ReadReport)
	r.get("/inbox", "listInbox", access.AnswerRequests, others).does(
		"What came in by any channel: what is urgent first, then by deadline", withParams(list(inbox.In)))
	r.post("/inbox/search", "searchInbox", access.AnswerRequests, others, readOnly).does(
		"What came in, answered or not, with a name or with the number of any balai or partner; 100 a page",
		withBody(func(c call, b inboxSearch) (inbox.Items, error) {
			return services.List(c, c.by, inbox.Query{Text: b.Q, Cursor: b.Cursor, Limit: mostFoundInInbox})
		}))
	r.get("/sent", "listSent", domain.PrepareAnswer, or(domain.Find, domain.SetUp)).does(
		"What was prepared here, or sent to other balai and to partners, in the same order", withParams(list(inbox.Out)))
}

const mostFoundInInbox = 100

type inboxQuery struct {
	Channel string `query:"door" enum:"home,partner,balai,complaint,prepared" doc:"Without it: all that you may look at"`
	View    string `query:"view" enum:"waiting,ongoing,ended,all" doc:"Without it: waiting"`
	Paging
}

type inboxSearch struct {
	Q      string `json:"q" minLength:"1" maxLength:"200"`
	Cursor string `json:"cursor,omitempty" doc:"The next of the page before"`
}
