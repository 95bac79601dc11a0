package staffapi

import (
	"context"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// Uptime is when the server is planned to be on, and the history of cluster health. Its methods ask for permission themselves.
type Uptime interface {
	ServerPlan(ctx context.Context, by domain.Actor) (health.ServerPlan, error)
	SetServerHours(ctx context.Context, by domain.Actor, hours health.ServerHours) (health.ServerPlan, error)
	SetMaintenance(ctx context.Context, by domain.Actor, span health.TimeSpan) (health.ServerPlan, error)
	HealthEvents(ctx context.Context, by domain.Actor, q health.EventQuery) (domain.Page[health.HealthEvent], error)
}

// UptimeCalls returns the calls about server hours and health events.
func UptimeCalls(uptime Uptime) Calls {
	return func(a *API) {
		r := a.chapter("node")
		r.get("/node/plan", "getServerPlan", access.Watch, folderToken).does("The declared hours and maintenance of this server",
			passActor(uptime.ServerPlan))
		r.put("/node/plan/hours", "setServerHours", domain.ManageNode, forRoot).does(
			"Declare the weekly hours of this server; {} means always on", passBody(uptime.SetServerHours))
		r.put("/node/plan/maintenance", "setMaintenance", domain.ManageNode).does(
			"Announce maintenance of at most 7 days; without from it begins now, and {} ends it", passBody(uptime.SetMaintenance))
		r.get("/watch/events", "listHealthEvents", access.Watch, folderToken).does(
			"The history of cluster health as this node knows it, the newest first; it is kept for 13 months",
			withParams(func(c call, in healthEventsQuery) (page domain.Page[health.HealthEvent], err error) {
				q, err := in.query()
				if err != nil {
					return page, err
				}
				page, err = uptime.HealthEvents(c, c.by, q)
				page.Items = orEmpty(page.Items)
				for i, e := range page.Items {
					page.Items[i] = e.In(c.lang)
				}
				return page, err
			}))
	}
}

type healthEventsQuery struct {
	Balai string `query:"balai" pattern:"^[A-Z][A-Z0-9]{2,7}$" doc:"Only its events, and those of the whole federation"`
	From  string `query:"from" maxLength:"40" doc:"RFC 3339; absent: a week before until"`
	Until string `query:"until" maxLength:"40" doc:"RFC 3339; absent: now"`
	Group string `query:"group" enum:"cause" doc:"With cause: one entry for the events that several balai had together"`
	AcceptLanguage
	Paging
}

func (in healthEventsQuery) query() (health.EventQuery, error) {
	var faults domain.Checker
	parse := func(field, text string) time.Time {
		t, err := time.Parse(time.RFC3339, text)
		if err != nil && text != "" {
			faults.Addf(field, "must be a time such as 2026-11-02T09:00:00+07:00")
		}
		return t
	}
	q := health.EventQuery{Grouped: in.Group != "", Balai: domain.BalaiCode(in.Balai), Cursor: in.Cursor, Limit: in.Limit}
	q.From, q.Until = parse("from", in.From), parse("until", in.Until)
	return q, domain.JoinFieldErrors(faults...)
}
