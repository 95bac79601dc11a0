package outreach

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// Kinds are the reasons for a trip.
var Kinds = []string{"visit", "response", "natural", "social"}

// victimCategories are the categories of people who are met after each kind of disaster.
var victimCategories = map[string]string{"natural": "21", "social": "22"}

const maxInvited = 9

// A TripPlan says who goes where and when. It names none of the people to be met.
type TripPlan struct {
	Kind    string             `json:"kind" enum:"visit,response,natural,social" doc:"A planned visit, a quick response, or a natural or social disaster"`
	Place   string             `json:"place"`
	Day     domain.Day         `json:"day"`
	Until   domain.Day         `json:"until,omitempty" doc:"The last day, if there are several"`
	Purpose string             `json:"purpose,omitempty"`
	With    string             `json:"with,omitempty" doc:"Organisations that come along"`
	Team    []domain.UserID    `json:"team,omitempty" doc:"Staff of this balai; empty: the caller"`
	Invited []domain.BalaiCode `json:"invited,omitempty" doc:"After a disaster: other balai that share the list"`
}

// LastDay is the day on which the trip is to end.
func (p TripPlan) LastDay() domain.Day { return cmp.Or(p.Until, p.Day) }

// VictimCategory is the category of the people met after a disaster, and "" for other trips.
func (p TripPlan) VictimCategory() string { return victimCategories[p.Kind] }

func (p TripPlan) check(host domain.BalaiCode) domain.Checker {
	var f domain.Checker
	f.OneOf("kind", p.Kind, Kinds...)
	f.Need("place", p.Place, domain.MaxValue)
	f.NeedDay("day", p.Day)
	f.Day("until", p.Until)
	f.InOrder("until", p.Day, p.Until)
	f.Text("purpose", p.Purpose, domain.MaxValue)
	f.Text("with", p.With, domain.MaxValue)
	f.Codes("team", domain.StringsOf(p.Team...), domain.IsID)
	f.Codes("invited", domain.StringsOf(p.Invited...), func(code string) bool {
		return domain.IsBalai(domain.BalaiCode(code)) && code != string(host)
	})
	if n := len(p.Invited); n > maxInvited {
		f.Addf("invited", "are %d; at most %d are possible", n, maxInvited)
	} else if n > 0 && p.VictimCategory() == "" {
		f.Addf("invited", "is only possible after a disaster")
	}
	return f
}

// A TripReport ends this balai's part in a trip.
type TripReport struct {
	Report    string `json:"report" doc:"What was done, without names"`
	Cancelled bool   `json:"cancelled,omitempty" doc:"Nobody of this balai went"`
}

// A Trip is a plan and what came of it at this balai.
type Trip struct {
	ID string `json:"id"`
	TripPlan
	TripReport
	Host    domain.BalaiCode `json:"host" doc:"The balai that planned it"`
	By      domain.UserID    `json:"by,omitempty"`
	Met     int              `json:"met" doc:"People on the list, of all balai"`
	Waiting int              `json:"waiting" doc:"Those whom this balai wrote down, and whom nobody has taken on"`
	Urgent  bool             `json:"urgent,omitempty" doc:"One of them needs help within a day"`
	Since   time.Time        `json:"since,omitzero" doc:"When the first of them was written down"`
	Closed  domain.Day       `json:"closed,omitempty"`
	Erased  bool             `json:"erased,omitempty" doc:"The list is no longer kept"`
	Shares  []TripShare      `json:"shares,omitempty"`
	Version uint64           `json:"version" doc:"Of the plan"`
}

var TripsTable = stored.ReadOnly[Trip]{Name: table.Trips}

// OpenTo reports whether by may see the people of t and work on it.
func (t Trip) OpenTo(by domain.Actor) bool {
	return by.User == t.By || slices.Contains(t.Team, by.User) ||
		slices.Contains(by.Roles, domain.Supervisor) || slices.Contains(by.Roles, domain.Head)
}

// tripRow is a trip as it is stored.
type tripRow struct {
	Trip
	// Key owns the list. It is not the ID, which another balai may have chosen.
	Key     string `json:"key"`
	Written int    `json:"written"` // people whom this balai wrote down
	Changes uint64 `json:"changes"` // counts what other balai must hear

	Planned time.Time `json:"planned,omitzero"` // when the host last changed the plan: see laterThan
	Series  series    `json:"series,omitzero"`

	Began domain.Day         `json:"began,omitempty"` // empty until it is known that the team went
	MetOn map[domain.Day]int `json:"metOn,omitempty"` // Written, by day
}

var tripRowsTable = stored.Table[tripRow]{Name: table.Trips}

func (t tripRow) put(tx domain.Tx) error { return tripRowsTable.Put(tx, domain.NodeOwner, t.ID, t) }

var errClosed = domain.Conflict.Because("this trip is closed")

func loadTrip(tx domain.Tx, id string) (t tripRow, err error) {
	found := false
	if domain.IsID(id) {
		found, err = tripRowsTable.Get(tx, domain.NodeOwner, id, &t)
	}
	if err == nil && !found {
		err = domain.NotFound.Because("there is no such trip")
	}
	return t, err
}

func loadTripFor(tx domain.Tx, by domain.Actor, id string) (tripRow, error) {
	t, err := loadTrip(tx, id)
	if err == nil && !t.OpenTo(by) {
		err = domain.Forbidden.Because("this is for the team of the trip, supervisors and the head")
	}
	return t, err
}

// change runs f on a trip that is open to by, and saves it.
func (s *Service) change(
	ctx context.Context, by domain.Actor, id, what string, f func(domain.Tx, *tripRow) error,
) (Trip, error) {
	var t tripRow
	err := s.cfg.Write(ctx, by, access.Outreach, auditWords(what, id), func(r *domain.GuardedTx) (err error) {
		if t, err = loadTripFor(r, by, id); err != nil {
			return err
		}
		if err := f(r, &t); err != nil {
			return err
		}
		return s.save(r, &t)
	})
	if err != nil {
		return Trip{}, err
	}
	return t.Trip, nil
}

// auditWords keeps text that somebody sent in place of an id out of the trail.
func auditWords(what, id string) string {
	if domain.IsID(id) {
		return what + " " + id
	}
	return what
}

// save counts the list again, tells other balai what is new, and writes the trip.
func (s *Service) save(tx domain.Tx, t *tripRow) error {
	people, err := t.people(tx)
	if err != nil {
		return err
	}
	t.Met, t.Waiting, t.Urgent, t.Since = len(people), 0, false, time.Time{}
	for _, p := range people {
		if p.writer() == s.cfg.Balai && p.Waits() {
			t.Waiting, t.Urgent, t.Since = t.Waiting+1, t.Urgent || p.Urgent, cmp.Or(t.Since, p.At)
			if p.At.Before(t.Since) {
				t.Since = p.At
			}
		}
	}
	if err := s.share(tx, t, people); err != nil {
		return err
	}
	return t.put(tx)
}

// Plan adds a trip.
func (s *Service) Plan(ctx context.Context, by domain.Actor, p TripPlan) (Trip, error) {
	t := tripRow{Trip: Trip{ID: s.cfg.NewID(), Host: s.cfg.Balai, By: by.User}, Key: s.cfg.NewID()}
	err := s.cfg.Write(ctx, by, access.Outreach, auditWords("trip", t.ID), func(r *domain.GuardedTx) (err error) {
		t.Series.Life, err = s.post.Restored(r)
		if err != nil {
			return err
		}
		if err := s.setPlan(r, by, &t, p); err != nil {
			return err
		}
		return s.save(r, &t)
	})
	if err != nil {
		return Trip{}, err
	}
	return t.Trip, nil
}

// Replan replaces the plan that was seen at version. An invited balai changes only its team.
func (s *Service) Replan(ctx context.Context, by domain.Actor, id string, version uint64, p TripPlan) (Trip, error) {
	if f := p.check(""); len(f) > 0 {
		return Trip{}, domain.JoinFieldErrors(f...)
	}
	return s.change(ctx, by, id, "trip", func(tx domain.Tx, t *tripRow) error {
		if t.Host != s.cfg.Balai {
			team := p.Team
			p = t.TripPlan
			p.Team = team
		}
		switch {
		case t.Closed != "":
			return errClosed
		case t.Version != version:
			return domain.Stale(t.TripPlan, p)
		}
		return s.setPlan(tx, by, t, p)
	})
}

func (s *Service) setPlan(tx domain.Tx, by domain.Actor, t *tripRow, p TripPlan) error {
	if len(p.Team) == 0 {
		p.Team = []domain.UserID{by.User}
	}
	f := p.check(t.Host)
	if len(f) > 0 {
		return domain.JoinFieldErrors(f...)
	}
	for _, id := range p.Team {
		u, _, err := domain.MayWork(tx, "team", id, false)
		if err != nil {
			return err
		}
		if id != by.User && !slices.Contains(t.Team, id) && (u.ID == "" || u.Disabled) {
			f.Addf("team", "is not the account of a colleague")
		}
	}
	if !containsAll(p.Invited, t.Invited) {
		f.Addf("invited", "cannot leave out a balai that has the list already")
	}
	if !containsAll(append(s.OtherBalai(), t.Invited...), p.Invited) {
		f.Addf("invited", "is not another balai with a node")
	}
	if t.TripPlan = p; t.Host == s.cfg.Balai {
		t.Planned = s.laterThan(t.Planned)
	}
	t.Version++
	t.noteChange()
	return domain.JoinFieldErrors(f...)
}

func containsAll(list, wanted []domain.BalaiCode) bool {
	return !slices.ContainsFunc(wanted, func(code domain.BalaiCode) bool { return !slices.Contains(list, code) })
}

// OtherBalai are those that can be invited.
func (s *Service) OtherBalai() []domain.BalaiCode {
	all := slices.Sorted(slices.Values(s.cfg.Members()))
	return slices.DeleteFunc(all, func(code domain.BalaiCode) bool { return code == s.cfg.Balai })
}

// Close ends this balai's part in a trip. It refuses while somebody whom this balai met still waits.
func (s *Service) Close(ctx context.Context, by domain.Actor, id string, r TripReport) (Trip, error) {
	var f domain.Checker
	if f.Need("report", r.Report, domain.MaxText); len(f) > 0 {
		return Trip{}, domain.JoinFieldErrors(f...)
	}
	return s.change(ctx, by, id, "trip report", func(tx domain.Tx, t *tripRow) error {
		switch {
		case t.Closed != "":
			return errClosed
		case t.Waiting > 0:
			return domain.Conflict.Because("people on the list still wait; take them on first")
		case r.Cancelled && t.Began != "":
			f.Addf("cancelled", "is not possible: the team has met people")
		}
		if t.TripReport, t.Closed = r, s.cfg.Today(); r.Cancelled {
			return domain.JoinFieldErrors(f...)
		}
		takenHere := func(p *personRow) bool { return slices.Contains(p.TakenBy, s.cfg.Balai) }
		if err := s.countInMonth(t, 0); err != nil {
			return err
		}
		return t.dropNames(tx, takenHere)
	})
}

// countInMonth counts people, and the trip once. What is typed in after the return belongs to
// the last day of the trip.
func (s *Service) countInMonth(t *tripRow, people int) error {
	first := t.Day
	if t.Host != s.cfg.Balai { // the day may have begun in the zone of the host
		first = first.Plus(-1)
	}
	if s.cfg.Today() < first {
		return domain.Conflict.Because("this trip has not begun; change its day first")
	}
	t.countMet(s.cfg.Today(), people)
	return nil
}

func (t *tripRow) countMet(day domain.Day, people int) {
	if t.MetOn == nil {
		t.MetOn = map[domain.Day]int{}
	}
	t.Began = cmp.Or(t.Began, t.Day)
	t.MetOn[min(day, t.LastDay())] += people
}
