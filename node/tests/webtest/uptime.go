package webtest

import (
	"cmp"
	"context"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
)

// ServerPlan implements healthparts.Console.
func (c *FakeConsole) ServerPlan(context.Context, domain.Actor) (health.ServerPlan, error) {
	return c.Plan, c.Err
}

// SetServerHours implements healthparts.Console.
func (c *FakeConsole) SetServerHours(_ context.Context, _ domain.Actor, hours health.ServerHours) (health.ServerPlan, error) {
	err := cmp.Or(c.Err, domain.JoinFieldErrors(hours.Check()...))
	if err == nil {
		c.Plan.Hours = hours
	}
	return c.Plan, err
}

// SetMaintenance implements healthparts.Console.
func (c *FakeConsole) SetMaintenance(_ context.Context, _ domain.Actor, span health.TimeSpan) (health.ServerPlan, error) {
	c.Plan.Maintenance = span
	return c.Plan, c.Err
}

// HealthEvents implements healthparts.Console.
func (c *FakeConsole) HealthEvents(_ context.Context, _ domain.Actor, q health.EventQuery) (domain.Page[health.HealthEvent], error) {
	return paging.Cut(c.Events, func(e health.HealthEvent) paging.Key { return paging.By.Newest(e.Start) }, q.Cursor, q.Limit)
}
