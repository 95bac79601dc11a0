package caseload

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// A stay in a dormitory has only days, and the time at which it was last written. This file finds the place of its
// beginning and its end within those days, from the arrivals, departures and closures that have a time.

// A leaving is an event after which a person has no bed at a balai.
type leaving struct {
	balai    domain.BalaiCode
	at       time.Time // when the person went
	recorded time.Time // when that ended their stay; for a transfer, the handover
}

// bedMoments returns the entries that say that a bed was given and given up. Each bed is given before it is given up, and
// after the one before it at that balai.
func (h transferHistory) bedMoments(stays []care.Record[care.Stay], zone *time.Location) (moments []care.Moment) {
	stays = slices.Clone(stays)
	slices.SortStableFunc(stays, func(a, b care.Record[care.Stay]) int {
		const open = domain.Day("9999-12-31")
		return cmp.Or(cmp.Compare(a.Data.From, b.Data.From), cmp.Compare(cmp.Or(a.Data.Until, open), cmp.Or(b.Data.Until, open)))
	})
	lastEnd := map[domain.BalaiCode]time.Time{}
	for _, r := range stays {
		given := care.Moment{ID: r.ID, What: care.MomentStay, Words: r.Data.Place, By: r.By, Balai: r.Balai, Written: r.Written}
		given.At = h.beginningOf(r, zone)
		if previous := lastEnd[r.Balai]; isOnDay(previous, r.Data.From, zone) {
			given.At = later(given.At, previous.Add(time.Nanosecond))
		}
		moments = append(moments, given)
		if r.Data.Until == "" {
			continue
		}
		left := given
		left.What, left.State = care.MomentLeft, r.Data.Left
		at, followsLeaving := h.endOf(r, given.At, zone)
		if followsLeaving { // the author of the row has only given the bed
			left.By, left.Written = "", time.Time{}
		}
		left.At = later(at, given.At.Add(time.Nanosecond))
		moments, lastEnd[r.Balai] = append(moments, left), left.At
	}
	return moments
}

func isOnDay(t time.Time, day domain.Day, zone *time.Location) bool {
	return domain.DayOf(t.In(zone)) == day
}

// beginningOf puts a bed that was entered or changed on a later day behind that day's arrival.
func (h transferHistory) beginningOf(r care.Record[care.Stay], zone *time.Location) time.Time {
	if isOnDay(r.Written, r.Data.From, zone) {
		return r.Written
	}
	for _, m := range slices.Backward(h.moves) {
		if m.Kind == journey.MoveArrived && m.To == r.Balai && isOnDay(m.place, r.Data.From, zone) {
			return m.place.Add(time.Nanosecond)
		}
	}
	return r.Data.From.In(zone)
}

// endOf also reports whether a leaving has ended the stay, and no entry of staff.
func (h transferHistory) endOf(r care.Record[care.Stay], given time.Time, zone *time.Location) (_ time.Time, followsLeaving bool) {
	day := r.Data.Until
	var first leaving
	for _, l := range h.leavings {
		// The balai that ended the stay may lie in another time zone, in which the day was another.
		isNear := isOnDay(l.recorded.Add(-maxZoneGap), day, zone) || isOnDay(l.recorded.Add(maxZoneGap), day, zone)
		mayEnd := l.balai == r.Balai && isNear && !l.recorded.Before(given)
		if mayEnd && (first.balai == "" || l.recorded.Before(first.recorded)) {
			first = l
		}
	}
	wasWrittenAtEnd := isOnDay(r.Written, day, zone)
	endsByTransfer := r.Data.Left == leftForOtherBalai
	endsByEntry := wasWrittenAtEnd && (r.Data.From != day || r.Data.Left == "pindah kamar")
	switch {
	case first.balai != "" && (endsByTransfer || !endsByEntry):
		return first.placeOfEnd(zone), true
	case wasWrittenAtEnd:
		return r.Written, false
	}
	return day.In(zone), false
}

// maxZoneGap is the difference between Indonesia's first and last time zone.
const maxZoneGap = 2 * time.Hour

// placeOfEnd is just before the person went. A bed that was kept until a later day ends as that day begins.
func (l leaving) placeOfEnd(zone *time.Location) time.Time {
	return later(l.at.Add(-time.Nanosecond), domain.DayOf(l.recorded.In(zone)).In(zone))
}
