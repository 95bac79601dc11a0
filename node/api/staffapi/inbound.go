package staffapi

import (
	"cmp"

	"serasi/node/platform/access"
	"serasi/node/referrals/partnerintake"
)

// inboundRoutes are the calls of staff about what partners send. Partners come in at the public port.
func (a partnerCalls) inboundRoutes() {
	r, register := a.chapter("partners"), a.district
	url := location(func(in partnerintake.InboundReferral) string { return "/inbound/" + string(in.ID) })
	r.get("/inbound", "listInbound", access.AnswerRequests).does("What partners sent: first what the balai owes them, by its date",
		withParams(func(c call, q inboundQuery) (partnerintake.InboundReferrals, error) {
			q.Limit = cmp.Or(q.Limit, 50)
			return register.List(c, c.by, into[partnerintake.Query](q))
		}))
	r.get("/inbound.csv", "listInboundCSV", access.AnswerRequests, streams).does("The whole register, without names",
		withParams(func(c call, q InboundFilter) (download, error) {
			return c.takeAway(register.Table(c, c.by, into[partnerintake.Query](q), c.lang))
		}))
	r.post("/inbound", "enterInbound", access.AnswerRequests, created, url).does("Enter what a partner sent on paper", passBody(register.Enter))
	r.get("/inbound/{id}", "getInbound", access.AnswerRequests).does("One referral of a partner", passID(register.Get))
	r.get("/inbound/{id}/documents/{document}", "getInboundDocument", access.AnswerRequests, streams).does(
		"The content of a document that came with it, by its field blob", noInput(func(c call) (download, error) {
			return documentDownload(register.Document(c, c.by, partnerintake.ID(c.id()), c.param("document")))
		}))
	r.post("/inbound/{id}/decision", "decideInbound", access.AnswerRequests).does("Decline it, or accept it and open its case",
		passIDBody(register.Decide))
	r.post("/inbound/{id}/consent", "consentInbound", access.AnswerRequests).does("The person agrees now that the partner hears back",
		passIDBody(register.Consent))
	r.post("/inbound/{id}/messages", "writeInbound", access.AnswerRequests).does("Tell or ask the partner something", passIDBody(register.Write))
	r.post("/inbound/{id}/settle", "settleInbound", access.AnswerRequests).does("The reading or the update that was owed is done",
		passIDBody(register.Settle))

	r.get("/partners/{partner}/accounts", "listPartnerAccounts", access.KeepPartnerAccounts).does("Who of a partner can sign in at the public port",
		passID(register.Accounts))
	r.get("/partners/{partner}/accounts.csv", "listPartnerAccountsCSV", access.KeepPartnerAccounts, streams).does("The same as a table",
		noInput(func(c call) (download, error) { return c.takeAway(register.AccountsTable(c, c.by, c.code(), c.lang)) }))
	r.post("/partners/{partner}/accounts", "addPartnerAccount", access.KeepPartnerAccounts, created, shownOnce).does(
		"Make such an account, with a link for its owner", passIDBody(register.AddAccount))
	r.put("/partner-accounts/{id}", "changePartnerAccount", access.KeepPartnerAccounts).does("Give it another role, close it or open it again",
		passIDBody(register.ChangeAccount))
	r.post("/partner-accounts/{id}/link", "linkPartnerAccount", access.KeepPartnerAccounts, shownOnce).does("A link to choose a new password",
		passID(register.LinkAccount))
}

// InboundFilter narrows the register of what partners sent.
type InboundFilter struct {
	Filter  string `query:"filter" enum:"all,owed,accepted,declined,withdrawn,review"`
	Partner string `query:"partner" pattern:"^[A-Z0-9]{2,8}$" patternDescription:"the code of a partner"`
	Number  string `query:"number" maxLength:"60" doc:"A part of the partner's number, or of that of the answer"`
}

type inboundQuery struct {
	InboundFilter
	Paging
}
