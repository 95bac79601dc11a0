package report

import (
	"fmt"
	"strings"

	"serasi/node/care/outreach"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/office/registers"
	"serasi/node/referrals/partner"
)

// withNames returns things with what they are called now: a list that was signed
// keeps no name, and people and houses change theirs.
func withNames(tx domain.Tx, things []Thing) ([]Thing, error) {
	out := make([]Thing, len(things))
	for i, one := range things {
		name, err := nameOf(tx, one)
		if err != nil {
			return nil, fmt.Errorf("read what a figure counts: %w", err)
		}
		one.Name = name
		out[i] = one
	}
	return out, nil
}

// nameOf is "" for what is no longer there.
func nameOf(tx domain.Tx, one Thing) (name string, err error) {
	id, part, _ := strings.Cut(one.ID, "/")
	switch one.Kind {
	case "bed":
		var h care.Dormitory
		_, err = care.HousesTable.Get(tx, domain.NodeOwner, id, &h)
		b, _ := h.Bed(care.ID(part))
		name = strings.Join(strings.Fields(h.Name+" "+b.Room+" "+b.Name), " ")
	case "partner", "agreement":
		var p partner.Partner
		_, err = partner.PartnersTable.Get(tx, domain.NodeOwner, id, &p)
		name = strings.TrimSpace(p.Name + " " + part)
	case "staff":
		var s registers.Staff
		_, err = registers.StaffTable.Get(tx, domain.NodeOwner, id, &s)
		name = s.Name
	case "complaint":
		var c registers.Complaint
		_, err = registers.ComplaintsTable.Get(tx, domain.NodeOwner, id, &c)
		name = strings.TrimSpace(c.ID + " " + c.Topic)
	case "trip":
		var trip outreach.Trip
		_, err = outreach.TripsTable.Get(tx, domain.NodeOwner, id, &trip)
		name = trip.Place
	case "breach":
		var b privacy.Breach
		_, err = privacy.IncidentsTable.Get(tx, domain.NodeOwner, id, &b)
		name = strings.Join(b.Kinds, ", ")
	case "handoff":
		var h referral.Handoff
		_, err = referral.HandoffsTable.Get(tx, domain.NodeOwner, id, &h)
		name = string(h.From + " → " + h.To)
	}
	return name, err
}

// A Thing is anything other than a case that a figure counts. It names nobody; what it is called is
// looked up when the list is read.
type Thing struct {
	Kind  string     `json:"kind" doc:"bed, partner, agreement, staff, complaint, breach or handoff"`
	ID    string     `json:"id"`
	Name  string     `json:"name,omitempty"`
	Day   domain.Day `json:"day,omitempty" doc:"The day it counts for, or until which it holds"`
	Taken bool       `json:"taken,omitempty" doc:"Of a bed: somebody has it"`
	Value *float64   `json:"value,omitempty" doc:"What it adds to a median: hours"`
}

// A Counted is a case behind a figure, with what it adds to a median or a
// percentage.
type Counted struct {
	domain.Card
	Value *float64 `json:"value,omitempty" doc:"Hours to respond, working days of an assessment, or points of social functioning gained"`
	Late  bool     `json:"late,omitempty" doc:"The assessment was not completed by its deadline"`
}
