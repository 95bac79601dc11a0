package steps

import (
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
)

// timeOfMove returns the time that staff have given for a departure or an arrival, or else now. A time is typed to the
// minute, so one within the minute of the previous step counts as just after that step.
func (svc *Service) timeOfMove(req request) time.Time {
	now, at := svc.cfg.Records.Now(), req.input.At
	if at.IsZero() || !at.Before(now.Truncate(time.Minute)) {
		return now
	}
	h := req.rec.Shown()
	for _, previous := range []time.Time{h.Created, h.Ticks.Accepted, h.SetOut, h.Back, h.Left} {
		if previous.After(at) && previous.Truncate(time.Minute).Equal(at.Truncate(time.Minute)) {
			at = previous.Add(time.Millisecond)
		}
	}
	return at.UTC()
}

// timeOfDeparture is timeOfMove, except for an earlier day without an hour. That counts from noon, as an arrival does, or from
// the previous step if that was later on the same day.
func (svc *Service) timeOfDeparture(req request) time.Time {
	day := req.input.Day
	isEarlierDay := req.input.At.IsZero() && day.Valid() && day < svc.cfg.Today()
	if !isEarlierDay {
		return svc.timeOfMove(req)
	}
	noon := day.In(svc.cfg.Zone).Add(12 * time.Hour)
	previous := journey.MoveTime{At: noon}.StepAfter(req.rec.Shown(), svc.cfg.Records.Now().In(svc.cfg.Zone))
	if domain.DayOf(previous.In(svc.cfg.Zone)) == day {
		return previous.Add(time.Millisecond).UTC()
	}
	return noon.UTC()
}
