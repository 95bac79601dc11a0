package staffapi

import (
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/office/publicrequest"
	"serasi/node/office/registers"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
)

// RequestCalls returns the calls about requests from home and the inbox.
func RequestCalls(
	handoffs referral.Service,
	directory *directory.Directory,
	partners *partner.Register,
	district *partnerintake.StaffService,
	registers *registers.Service,
	requests *publicrequest.Service,
	taskIndex *tasklist.Index,
) Calls {
	return func(a *API) {
		calls := requestCalls{a, handoffs, directory, partners, district, registers, requests, taskIndex}
		calls.publicRequestRoutes()
		calls.inboxRoutes()
	}
}

type requestCalls struct {
	*API
	handoffs  referral.Service
	directory *directory.Directory
	partners  *partner.Register
	district  *partnerintake.StaffService
	registers *registers.Service
	requests  *publicrequest.Service
	taskIndex *tasklist.Index
}

func (a requestCalls) publicRequestRoutes() {
	r, requests := a.chapter("public"), a.requests
	r.get("/public-port", "getPublicPort", domain.ReadStatus).does("Whether families and partners can reach this balai, and where",
		passActor(requests.PublicPort))
	r.put("/public-port", "switchPublicPort", access.OpenPublicPort).does("Open or close the public port",
		withBody(func(c call, b portSwitchBody) (publicrequest.PublicPort, error) {
			return requests.SwitchPort(c, c.by, b.On)
		}))
	r.put("/public-port/risk", "acceptPublicRisk", access.OpenPublicPort).does(
		"Let visitors come through the relay without a CAA record, or take that back",
		withBody(func(c call, b publicRiskBody) (publicrequest.PublicPort, error) {
			return requests.AcceptRisk(c, c.by, b.Words)
		}))
	r.get("/booking-hours", "getBookingHours", domain.ReadStatus).does("The appointments that people can book online",
		passActor(requests.Hours))
	r.put("/booking-hours", "setBookingHours", domain.SetUp).does("Change them", passBody(requests.SetHours))

	version := etag(func(q publicrequest.PublicRequest) uint64 { return q.Version })
	r.get("/public-requests", "listPublicRequests", access.AnswerRequests).does("Online requests and complaints, the oldest waiting first",
		withParams(func(c call, q publicRequestsQuery) (publicrequest.PublicRequests, error) {
			return requests.List(c, c.by, into[publicrequest.Query](q))
		}))
	r.get("/public-requests.csv", "listPublicRequestsCSV", access.AnswerRequests, streams).does("The whole list, without what people typed",
		withParams(func(c call, q PublicRequestFilter) (download, error) {
			return c.takeAway(requests.Table(c, c.by, into[publicrequest.Query](q), c.lang))
		}))
	r.post("/public-requests", "takeDownPublicRequest", access.AnswerRequests, created, shownOnce).does(
		"Enter one that came by phone or from another system; the answer holds its code", passBody(requests.TakeDown))
	r.get("/public-requests/{id}", "getPublicRequest", access.AnswerRequests, version).does("One of them", passID(requests.Get))
	r.post("/public-requests/{id}/reply", "replyToPublicRequest", access.AnswerRequests, ifMatch, version).does(
		"Write to the asker, or give an appointment", passIDVersionBody(requests.Reply))
	r.post("/public-requests/{id}/pass", "passPublicRequest", access.AnswerRequests, ifMatch, version).does(
		"Pass it to another balai", passIDVersionBody(requests.Pass))
	r.post("/public-requests/{id}/close", "closePublicRequest", access.AnswerRequests, ifMatch, version).does(
		"Answer it without a new case", passIDVersionBody(requests.Close))
	r.post("/public-requests/{id}/case", "openCaseFromRequest", access.AnswerRequests, created, ifMatch).does(
		"Open a case with all that was said", passIDVersionBody(requests.OpenCase))
	r.post("/public-requests/{id}/consent", "agreeToNews", access.AnswerRequests, ifMatch, version).does(
		"Record that the asker may follow the case", passIDVersionBody(requests.Agree))
	r.post("/cases/{id}/codes", "giveCaseCode", access.AnswerRequests, created, shownOnce).does(
		"Make a code with which somebody follows a case online", passIDBody(requests.GiveCode))
}

// PublicRequestFilter narrows the list of requests from home.
type PublicRequestFilter struct {
	State   string `query:"state" enum:"waiting,appointments,passed,answered" doc:"Without it: all"`
	Number  string `query:"number" maxLength:"8" doc:"Such as P-4A7C21"`
	Network hexID  `query:"network"`
}

type publicRequestsQuery struct {
	PublicRequestFilter
	Paging
}

type portSwitchBody struct {
	On bool `json:"on"`
}

type publicRiskBody struct {
	Words string `json:"words" maxLength:"100" doc:"I accept the risk, or: saya menerima risikonya. Empty takes it back"`
}
