package monitor

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// planRow holds the hours and the maintenance of a health.ServerPlan.
var planRow = stored.Setting[health.ServerPlan]{ID: "server plan"}

// CurrentPlan is when this server is planned to be off, as last read.
func (m *Monitor) CurrentPlan() health.ServerPlan {
	if plan := m.plan.Load(); plan != nil {
		return *plan
	}
	return m.readPlan()
}

// readPlan adds the time zone and the holidays to the stored plan. An estimated holiday may be a working day, and excuses nothing.
func (m *Monitor) readPlan() (plan health.ServerPlan) {
	now := m.Folder.LocalTime()
	_ = m.Folder.Guard().ViewImpersonal(func(tx domain.Tx) error { // an unreadable store has a check of its own
		if _, err := planRow.Get(tx, &plan); err != nil || !plan.Hours.OffOnHolidays {
			return err
		}
		calendar, err := caseload.CalendarOf(tx)
		for i := -health.HolidaysAround; i <= health.HolidaysAround; i++ {
			if holiday, is := calendar.CertainHoliday(domain.DayOf(now.AddDate(0, 0, i))); is {
				plan.Holidays = append(plan.Holidays, holiday.Day)
			}
		}
		return err
	})
	if plan.Maintenance.Until.Before(now.AddDate(0, 0, -health.HolidaysAround)) { // until then it may explain a late start
		plan.Maintenance = health.TimeSpan{}
	}
	_, offset := now.Zone()
	plan.UTCOffset = offset / 3600
	m.plan.Store(new(plan))
	return plan
}

// ServerPlan returns when this server is planned to be off.
func (m *Monitor) ServerPlan(ctx context.Context, by domain.Actor) (health.ServerPlan, error) {
	if err := m.Folder.Allow(ctx, by, access.Watch); err != nil {
		return health.ServerPlan{}, err
	}
	return m.readPlan(), nil
}

// SetServerHours declares the weekly hours of this server. The zero value means that it is always on.
func (m *Monitor) SetServerHours(ctx context.Context, by domain.Actor, hours health.ServerHours) (health.ServerPlan, error) {
	hours.Days = slices.Compact(slices.Sorted(slices.Values(hours.Days)))
	return m.changePlan(ctx, by, "server hours", hours.Check(), func(plan *health.ServerPlan) { plan.Hours = hours })
}

// SetMaintenance announces maintenance in place of any earlier one. Without a start it begins now, and the zero value ends it.
func (m *Monitor) SetMaintenance(ctx context.Context, by domain.Actor, span health.TimeSpan) (health.ServerPlan, error) {
	var faults []domain.FieldError
	if now := m.Folder.Clock(); !span.From.IsZero() || !span.Until.IsZero() {
		if span.From.Before(now) {
			span.From = now
		}
		span.From, span.Until = span.From.UTC().Truncate(time.Second), span.Until.UTC().Truncate(time.Second)
		faults = health.CheckMaintenance(span, now)
	}
	return m.changePlan(ctx, by, "maintenance", faults, func(plan *health.ServerPlan) { plan.Maintenance = span })
}

func (m *Monitor) changePlan(
	ctx context.Context, by domain.Actor, why string, faults []domain.FieldError, change func(*health.ServerPlan),
) (health.ServerPlan, error) {
	err := m.Folder.Guard().Write(ctx, by, domain.ManageNode, "", func(r *domain.GuardedTx) error {
		if err := cmp.Or(r.May(domain.ManageNode, nil), domain.JoinFieldErrors(faults...)); err != nil {
			return err
		}
		if m.Member.IsReplaced() {
			return access.ErrReplaced
		}
		var plan health.ServerPlan
		if _, err := planRow.Get(r, &plan); err != nil {
			return err
		}
		change(&plan)
		r.Line.Why = why
		return planRow.Put(r, plan)
	})
	if err != nil {
		return health.ServerPlan{}, err
	}
	return m.readPlan(), nil
}
