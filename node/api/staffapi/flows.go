package staffapi

import (
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/referrals/flows"
)

// FlowCalls returns the calls about the handoffs between all balai.
func FlowCalls(all *flows.Service) Calls {
	return func(a *API) {
		r := a.chapter("handoffs")
		r.get("/flows", "getFlows", access.CountHandoffs).does(
			"Handoffs between all balai by week or month and by route, with their reasons and times",
			withParams(func(c call, q flowsQuery) (flows.Summary, error) { return all.Summary(c, c.by, into[flows.Query](q)) }))
		r.get("/flows/file", "downloadFlows", access.CountHandoffs, streams).does("The same as CSV",
			withParams(func(c call, q flowsQuery) (download, error) {
				sum, err := all.Summary(c, c.by, into[flows.Query](q))
				return c.takeAway(sum.Table(c.lang), err)
			}))
		r.get("/flows/open", "listOpenFlows", access.WatchHandoffs).does(
			"Each open handoff between any two balai, the oldest first; nothing leads to a person or a case",
			withParams(func(c call, q Paging) (domain.Page[flows.Open], error) { return all.Open(c, c.by, q.Cursor, q.Limit) }))
		r.get("/flows/open/file", "downloadOpenFlows", access.WatchHandoffs, streams).does("The same as CSV",
			noInput(func(c call) (download, error) { return c.takeAway(all.OpenTable(c, c.by, c.lang)) }))
	}
}

type flowsQuery struct {
	By      string `query:"by" enum:"week,month" default:"week"`
	Until   string `query:"until" pattern:"^2[0-9]{3}-[0-9]{2}-[0-9]{2}$" patternDescription:"a day such as 2026-11-22" doc:"A day of the last period; without it: today"`
	Periods int    `query:"periods" minimum:"1" maximum:"60" default:"12"`
	Kind    string `query:"kind" enum:"transfer,referral" doc:"Without it: both"`
}
