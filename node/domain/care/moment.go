package care

import (
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
)

// A Moment is one record of care as the timeline of its case shows it.
type Moment struct {
	ID    ID               `json:"id"`
	What  string           `json:"what"`            // service, provision, conference, ...
	State string           `json:"state,omitempty"` // a stored word of the list that What has
	Words string           `json:"words,omitempty"`
	By    domain.UserID    `json:"by,omitempty"`
	Balai domain.BalaiCode `json:"balai"`
	At    time.Time        `json:"at"`

	Written time.Time `json:"written,omitzero" doc:"When it was entered. Absent if that is at"`
}

// What a Moment may be about. The words are ids of the catalogue of pages.
const (
	MomentService    = "service"
	MomentProvision  = "provision"
	MomentConference = "conference"
	MomentPlanned    = "plan"
	MomentStay       = "stay"
	MomentLeft       = "left"
	MomentIncident   = "incident"
	MomentCivil      = "civil"
	MomentVisit      = "visit"
	MomentEnded      = "ended"
)

// Moments returns the entries of c for the timeline. What was written later than it happened
// stands at the day it happened, in zone. The beds are left to package caseload, which places them among the person's moves.
func (c Care) Moments(zone *time.Location) []Moment {
	m := careMoments{zone: zone}
	for _, r := range c.Services {
		d := r.Data
		addMoment(&m, r, d.Day, MomentService, d.Component, joined(d.Activity, d.Remark))
	}
	for _, r := range c.Provisions {
		addMoment(&m, r, r.Data.Since, MomentProvision, r.Data.State, r.Data.Item)
	}
	for _, r := range c.Conferences {
		addMoment(&m, r, r.Data.Day, MomentConference, "", joined(r.Data.Topic, r.Data.Decisions))
	}
	for _, r := range c.Plans {
		if !r.Data.Approved.IsZero() {
			m.list = append(m.list, Moment{
				ID:    r.ID,
				What:  MomentPlanned,
				By:    r.Data.ApprovedBy,
				Balai: r.Balai,
				At:    r.Data.Approved,
			})
		}
	}
	for _, r := range c.Incidents {
		addMoment(&m, r, r.Data.Day, MomentIncident, r.Data.Kind, r.Data.Account)
	}
	for _, r := range c.Civil {
		addMoment(&m, r, r.Data.Since, MomentCivil, r.Data.State, joined(strings.ToUpper(r.Data.Kind), r.Data.Office))
	}
	for _, r := range c.Visits {
		addMoment(&m, r, r.Data.Day, MomentVisit, r.Data.Way, r.Data.Condition)
	}
	for _, r := range c.Discharges {
		addMoment(&m, r, r.Data.Day, MomentEnded, r.Data.Reason, r.Data.Destination)
	}
	return m.list
}

type careMoments struct {
	zone *time.Location
	list []Moment
}

func addMoment[T any](m *careMoments, r Record[T], day domain.Day, what, state, words string) {
	at := r.Written
	if day.Valid() && domain.DayOf(at.In(m.zone)) != day {
		at = day.In(m.zone)
	}
	m.list = append(m.list, Moment{
		ID:    r.ID,
		What:  what,
		State: state,
		Words: words,
		By:    r.By,
		Balai: r.Balai,
		At:    at,

		Written: r.Written,
	})
}

// joined joins the texts that are not empty.
func joined(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), ". ")
}
