package staffapi_test

import (
	"context"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
)

// uptime stands for the monitor, which needs a whole node.
type uptime struct{}

func (uptime) ServerPlan(context.Context, domain.Actor) (health.ServerPlan, error) {
	return health.ServerPlan{UTCOffset: 7}, nil
}

func (uptime) SetServerHours(_ context.Context, _ domain.Actor, hours health.ServerHours) (health.ServerPlan, error) {
	return health.ServerPlan{Hours: hours}, domain.JoinFieldErrors(hours.Check()...)
}

func (uptime) SetMaintenance(_ context.Context, _ domain.Actor, span health.TimeSpan) (health.ServerPlan, error) {
	return health.ServerPlan{Maintenance: span}, nil
}

func (uptime) HealthEvents(_ context.Context, _ domain.Actor, q health.EventQuery) (domain.Page[health.HealthEvent], error) {
	all := []health.HealthEvent{{Balai: "TMG", Kind: health.EventOutage, Cause: health.CausePower, Start: start}}
	return paging.Cut(all, func(e health.HealthEvent) paging.Key { return paging.By.Newest(e.Start) }, q.Cursor, q.Limit)
}

var _ = addFeature("uptime", func(*world) staffapi.Calls { return staffapi.UptimeCalls(uptime{}) }, everyUptimeCall)

func everyUptimeCall(w *world, do doer) {
	do(w, "sari", "PUT", base+"/node/plan/hours", `{"days":[1,2,3,4,5],"from":"07:00","until":"17:00"}`, 200)
	do(w, "sari", "PUT", base+"/node/plan/maintenance", `{"until":"2026-11-23T09:00:00+07:00"}`, 200)
	do(w, "sari", "GET", base+"/node/plan", "", 200)
	do(w, "sari", "GET", base+"/watch/events?balai=TMG&from=2026-11-01T00:00:00Z", "", 200)
}
