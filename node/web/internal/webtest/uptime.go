package webtest

import (
	"cmp"
	"context"

	"serasi/node/casework"
	"serasi/node/casework/listing"
	"serasi/node/health"
)

// ServerPlan implements healthparts.Console.
func (c *FakeConsole) ServerPlan(context.Context, casework.Actor) (health.ServerPlan, error) {
	return c.Plan, c.Err
}

// SetServerHours implements healthparts.Console.
func (c *FakeConsole) SetServerHours(_ context.Context, _ casework.Actor, hours health.ServerHours) (health.ServerPlan, error) {
	err := cmp.Or(c.Err, casework.Faulty(hours.Check()...))
	if err == nil {
		c.Plan.Hours = hours
	}
	return c.Plan, err
}

// SetMaintenance implements healthparts.Console.
func (c *FakeConsole) SetMaintenance(_ context.Context, _ casework.Actor, span health.TimeSpan) (health.ServerPlan, error) {
	c.Plan.Maintenance = span
	return c.Plan, c.Err
}

// HealthEvents implements healthparts.Console.
func (c *FakeConsole) HealthEvents(_ context.Context, _ casework.Actor, q health.EventQuery) (casework.Page[health.HealthEvent], error) {
	return listing.Cut(c.Events, func(e health.HealthEvent) listing.Key { return listing.By.Newest(e.Start) }, q.Cursor, q.Limit)
}
