package clusterui

import (
	"slices"
	"strings"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/web/i18n"
)

// A pausedDay is a row of the week in which referrals wait.
type pausedDay struct {
	name  string
	hours string // a letter of ui.Strip for each hour
	spans string // the same in words, to the minute
}

// pausedWeek cuts the planned pauses into today and the next six days.
func (v *pageRequest) pausedWeek(w health.ClusterHealth) (week []pausedDay) {
	today := domain.DayOf(w.At.In(v.Zone))
	for i := range 7 {
		start, end := today.Plus(i).In(v.Zone), today.Plus(i+1).In(v.Zone)
		day := pausedDay{name: v.weekday((int(start.Weekday())+6)%7 + 1), spans: v.T("uptime.week.none")}
		if i == 0 {
			day.name = v.T("uptime.week.today")
		}
		for hour := start; hour.Before(end); hour = hour.Add(time.Hour) {
			day.hours += hourLetter(w, hour)
		}
		if spans := v.spansWithin(w.Pauses, start, end); spans != nil {
			day.spans = strings.Join(spans, ", ")
		}
		week = append(week, day)
	}
	return week
}

func hourLetter(w health.ClusterHealth, start time.Time) string {
	end := start.Add(time.Hour)
	switch {
	case !end.After(w.At):
		return "-"
	case slices.ContainsFunc(w.Pauses, func(p health.TimeSpan) bool { return overlaps(p, start, end) }):
		return "m"
	}
	return "."
}

func overlaps(p health.TimeSpan, start, end time.Time) bool {
	return p.From.Before(end) && p.Until.After(start)
}

// spansWithin writes the parts of the pauses that lie in one day.
func (v *pageRequest) spansWithin(pauses []health.TimeSpan, start, end time.Time) (spans []string) {
	for _, p := range pauses {
		if !overlaps(p, start, end) {
			continue
		}
		from, until := start, "24.00"
		if p.From.After(start) {
			from = p.From
		}
		if p.Until.Before(end) {
			until = v.HourAndMinute(p.Until)
		}
		spans = append(spans, v.HourAndMinute(from)+"–"+until)
	}
	return spans
}

// pauseAfterWeek names the first pause that the week does not show to its end, or is "".
func (v *pageRequest) pauseAfterWeek(w health.ClusterHealth) string {
	end := domain.DayOf(w.At.In(v.Zone)).Plus(7).In(v.Zone)
	p, found := domain.First(w.Pauses, func(p health.TimeSpan) bool { return p.Until.After(end) })
	if !found {
		return ""
	}
	return v.T("uptime.week.beyond", "from", i18n.Time(v.Ctx, p.From), "until", i18n.Time(v.Ctx, p.Until))
}
