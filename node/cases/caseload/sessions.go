package caseload

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
)

// A Session is a service as whoever gave it tells of it. What the goal says is not asked again.
type Session struct {
	Goal     care.ID    `json:"goal,omitempty" doc:"Of the plan in force"`
	Activity string     `json:"activity,omitempty" doc:"Only for a session of a profession that serves no goal"`
	Day      domain.Day `json:"day,omitempty" doc:"Without it: today"`
	Minutes  int        `json:"minutes,omitempty"`
	Remark   string     `json:"remark,omitempty" doc:"How it went; all who read the case read this"`
	Again    bool       `json:"again,omitempty" doc:"It is a further one on the same day"`
	Corrects care.ID    `json:"corrects,omitempty" doc:"A session of one's own that this one replaces"`
}

// A BriefSession is a service as a profession reads it.
type BriefSession struct {
	ID       care.ID    `json:"id"`
	Goal     care.ID    `json:"goal,omitempty"`
	Activity string     `json:"activity"`
	Day      domain.Day `json:"day"`
	Minutes  int        `json:"minutes,omitempty"`
	Remark   string     `json:"remark,omitempty"`
	Author   string     `json:"author,omitempty"`
	Own      bool       `json:"own,omitempty"`
	Fresh    bool       `json:"fresh,omitempty" doc:"You may still take it back"`
}

const (
	minutes      = "menit" // the unit of a session
	minutesOfDay = 24 * 60
)

// SessionOf is a service that reader has been given, as a line of a list.
func (a Assistance) SessionOf(reader domain.Actor, r care.Record[care.Service]) BriefSession {
	d := r.Data
	s := BriefSession{ID: r.ID, Goal: d.Goal, Activity: d.Activity, Day: d.Day, Remark: d.Remark, Author: d.Provider}
	s.Own, s.Fresh = r.By == reader.User && r.Balai == a.cs.cfg.Balai, a.mayTakeBack(reader, r)
	if d.Unit == minutes {
		s.Minutes = d.Amount
	}
	return s
}

// RecordSession writes a service. A goal has one a day unless in says Again: a second click changes
// nothing, and whoever tells how it went completes the bare line of a colleague. The error is Invalid
// with the fields, NotFound, Forbidden, Frozen or Conflict.
func (a Assistance) RecordSession(ctx context.Context, by domain.Actor, id domain.CaseID, in Session) (BriefSession, error) {
	var r care.Record[care.Service]
	err := a.cs.write(ctx, by, access.Assist, ofService, id, func(f *caseTx) error {
		var faults domain.Checker
		faults.ID("goal", string(in.Goal))
		faults.ID("corrects", string(in.Corrects))
		faults.Text("activity", in.Activity, domain.MaxValue)
		faults.Text("remark", in.Remark, domain.MaxText)
		faults.Day("day", in.Day)
		if err := cmp.Or(domain.JoinFieldErrors(faults...), checkInCare(f.c)); err != nil {
			return err
		}
		s, err1 := f.serviceOf(by, in)
		all, err2 := care.RecordsOf(f.tx, care.ServicesTable, id)
		if err := cmp.Or(err1, err2); err != nil {
			return err
		}
		r, err1 = f.putSession(all, s, in)
		return err1
	})
	told := a.SessionOf(by, r)
	if !told.Own { // of a colleague's session, only that it is there
		told.Remark, told.Minutes = "", 0
	}
	return stored.ZeroOnError(told, err)
}

// serviceOf makes the service that a session is.
func (f *caseTx) serviceOf(by domain.Actor, in Session) (care.Service, error) {
	s := care.Service{Day: cmp.Or(in.Day, f.day(f.now)), Goal: in.Goal, Provider: by.Name, Remark: strings.TrimSpace(in.Remark)}
	as, err1 := f.Assistance().authorizer().ProfessionIn(f.tx, by, f.c.ID)
	plans, err2 := care.RecordsOf(f.tx, care.PlansTable, f.c.ID)
	stays, err3 := care.RecordsOf(f.tx, care.StaysTable, f.c.ID)
	if err := errors.Join(err1, err2, err3); err != nil {
		return s, err
	}
	var plan care.Plan
	if current := care.PlanOf(plans).Current; current != nil {
		plan = current.Data
	}
	needs, reads := needsToKnow[as], f.authorizer.Check(f.tx, by, domain.AddToCase, &f.c) == nil
	switch g, found := plan.Goal(in.Goal); {
	case found && (g.Outcome == "" || in.Corrects != "") && (reads || needs.worksOn(by, g)):
		s.Component, s.Activity, s.Base, s.Partner = g.Component, g.Activity, g.Base, g.Partner
	case in.Goal != "" || len(needs.components) == 0:
		return s, domain.JoinFieldErrors(domain.FieldError{Field: "goal", Words: "is not an open goal that you work on"})
	default:
		s.Component, s.Activity, s.Base = needs.components[0], strings.TrimSpace(in.Activity), "harian"
		if _, lives := care.CurrentStay(stays, f.cfg.Balai); lives {
			s.Base = "residensial"
		} else if needs.address {
			s.Base = "keluarga"
		}
	}
	faults := domain.Checker(append(s.Check(), f.futureDayFieldErrors("day", s.Day)...))
	if f.c.Died != "" && s.Day > f.c.Died {
		faults.Addf("day", "is after the day on which the person died")
	}
	if in.Minutes < 0 || in.Minutes > minutesOfDay {
		faults.Addf("minutes", "must be 1 to %d", minutesOfDay)
	} else if in.Minutes > 0 {
		s.Amount, s.Unit = in.Minutes, minutes
	}
	return s, domain.JoinFieldErrors(faults...)
}

// putSession writes s as a new record, over the one that it corrects or completes, or not at all.
func (f *caseTx) putSession(all []care.Record[care.Service], s care.Service, in Session) (care.Record[care.Service], error) {
	bare := func(s care.Service) bool { return s.Remark == "" && s.Amount == 0 && s.Item == "" && s.Value == 0 }
	changeable := func(r care.Record[care.Service]) bool {
		return r.Balai == f.cfg.Balai && !f.c.Freezes(r.Balai, r.Handoff)
	}
	if in.Corrects != "" {
		r, found := domain.First(all, func(r care.Record[care.Service]) bool { return r.ID == in.Corrects && r.By == f.by })
		if !found {
			return r, errNoSession
		} else if !changeable(r) {
			return r, domain.Frozen.Because("this stays as it was offered; write a new record, which follows the case")
		}
		s.Item, s.Value, s.Course = r.Data.Item, r.Data.Value, r.Data.Course // a session has no fields for them
		if s.Item != "" && s.Amount == 0 {
			s.Amount, s.Unit = r.Data.Amount, r.Data.Unit
		}
		err := updateRecord(f, care.ServicesTable, &r, r.Version, s)
		return r, err
	}
	sameDay := slices.DeleteFunc(all, func(r care.Record[care.Service]) bool {
		return r.Balai != f.cfg.Balai || r.Data.Day != s.Day || r.Data.Goal != s.Goal || s.Goal == "" && !strings.EqualFold(r.Data.Activity, s.Activity)
	})
	if r, found := domain.First(sameDay, func(r care.Record[care.Service]) bool { return r.Data == s || bare(s) }); found && !in.Again {
		return r, nil
	}
	if r, found := domain.First(sameDay, func(r care.Record[care.Service]) bool { return bare(r.Data) && changeable(r) }); found && !in.Again {
		s.Course = r.Data.Course
		err := updateRecord(f, care.ServicesTable, &r, r.Version, s)
		return r, err
	}
	r := newRecord(f, s)
	if len(sameDay) > 0 && !in.Again {
		return r, domain.JoinFieldErrors(
			domain.FieldError{Field: "again", Words: "this is recorded for that day already; say so if it was a further session"},
		)
	}
	return r, saveRecord(f, care.ServicesTable, r)
}

var errNoSession = domain.NotFound.Because("there is no such session of yours")

// mayTakeBack reports whether by wrote r today or yesterday, and it has not left with a transfer.
func (a Assistance) mayTakeBack(by domain.Actor, r care.Record[care.Service]) bool {
	written := domain.DayOf(r.Written.In(a.cs.cfg.Zone))
	return r.By == by.User && r.Balai == a.cs.cfg.Balai && r.Handoff == "" && written >= a.cs.cfg.Today().Plus(-1)
}

// TakeBackSession is Retract for a fresh service of by. The error is NotFound, Forbidden, Frozen, or
// Conflict once the day after it was written is over.
func (a Assistance) TakeBackSession(ctx context.Context, by domain.Actor, id domain.CaseID, row care.ID) error {
	return a.cs.write(ctx, by, access.Assist, ofService, id, func(f *caseTx) error { return f.takeBackSession(by, row) })
}

func (f *caseTx) takeBackSession(by domain.Actor, row care.ID) error {
	var r care.Record[care.Service]
	found, err := care.ServicesTable.Get(f.tx, f.c.ID, row, &r)
	switch err = cmp.Or(err, f.c.Editable()); {
	case err != nil:
		return err
	case !found || r.By != by.User:
		return errNoSession
	case !f.Assistance().mayTakeBack(by, r):
		return domain.Conflict.Because("a service can be taken back until the end of the next day; correct it instead")
	}
	entry := rowStamp{}.entry(revocation.RefOf(table.Services, string(row)))
	_, err = f.retract(entry, NewRetraction{Reason: revocation.WrongContent})
	return err
}

// BriefGoalOf is a goal with how often its service was given.
func BriefGoalOf(g care.Goal, services []care.Record[care.Service], today domain.Day) BriefGoal {
	b := BriefGoal{ID: g.ID, Aim: g.Aim, Activity: g.Activity, Until: g.Until, Sessions: g.Sessions}
	b.Given, b.GivenToday = care.Given(services, g.ID, today)
	return b
}

// briefSessions is how many sessions a Brief has.
const briefSessions = 12

// addWork gives b the open goals of the approved plan that its reader works on, without the problem
// that each is about, and the newest sessions of the reader's profession.
func (a Assistance) addWork(tx domain.Tx, by domain.Actor, b *Brief) error {
	plans, err1 := care.RecordsOf(tx, care.PlansTable, b.Case)
	services, err2 := care.RecordsOf(tx, care.ServicesTable, b.Case)
	if err := errors.Join(err1, err2); err != nil {
		return err
	}
	if plan := care.PlanOf(plans).Current; plan != nil {
		b.Planned = true
		for _, g := range plan.Data.Goals {
			if g.Outcome == "" && needsToKnow[b.As].worksOn(by, g) {
				b.Goals = append(b.Goals, BriefGoalOf(g, services, a.cs.cfg.Today()))
			}
		}
	}
	for _, r := range care.NewestServices(services) {
		author, err := accountOf(tx, r.By)
		if err != nil || len(b.Sessions) == briefSessions {
			return err
		}
		if r.By == by.User || b.As != "" && slices.Contains(author.Roles, b.As) {
			b.Sessions = append(b.Sessions, a.SessionOf(by, r))
		}
	}
	return nil
}
