package report

import (
	"context"
	"fmt"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// Companion returns the monthly report of one pendamping: what that account did
// in a month. One's own needs no more than the right to find cases; that of
// another needs the right to read reports.
func (svc *Service) Companion(ctx context.Context, by casework.Actor, month Month, user casework.UserID) (Companion, error) {
	out := Companion{Month: month, User: user}
	if err := checkCompanion(month, user); err != nil {
		return out, err
	}
	act := casework.ReadReport
	if user == by.User {
		act, out.Name = casework.Find, by.Name
	}
	err := svc.cfg.Look(ctx, by, act, "companion "+string(month), func(tx casework.Tx) error {
		from, until := month.Bounds(svc.cfg.Zone)
		s, err := svc.read(tx, from, until)
		if err != nil {
			return err
		}
		words, err := obstacles(tx, month, user)
		if err != nil {
			return err
		}
		p := period{month: month, from: from, until: until, zone: svc.cfg.Zone, calendar: s.calendar}
		t := p.companion(s, user)
		for _, code := range companionCodes {
			f := Figure{Code: code, ByHand: code == "obstacles", Text: words, Known: words != ""}
			if code != "obstacles" {
				f = Figure{Code: code, Known: true, Value: t.of(code).value}
			}
			out.Figures = append(out.Figures, f)
		}
		out.Computed = svc.now()
		return nil
	})
	if err != nil {
		return Companion{}, err
	}
	return out, nil
}

func checkCompanion(month Month, user casework.UserID) error {
	faults := month.Check()
	if !casework.IsID(string(user)) {
		faults = append(faults, casework.Fault{Field: "user", Words: "is not an id"})
	}
	return casework.Faulty(faults...)
}

// companion counts what one account did.
func (p period) companion(s dataset, user casework.UserID) tallies {
	t := tallies{}
	for _, f := range s.facts {
		if f.c.Lead == user && f.c.Opened.Before(p.until) && (f.c.Ended.IsZero() || !f.c.Ended.Before(p.from)) {
			t.add("led", f.c.ID)
		}
		for _, n := range f.notes {
			if n.By == user && p.has(n.At) {
				t.add(noteCodes[n.Kind], f.c.ID)
			}
		}
		for _, c := range f.p.Claims {
			if c.By == user && p.has(c.At) && (c.Standing == casework.Verified || c.Standing == casework.Documented) {
				t.add("verified", f.c.ID)
			}
		}
		for _, r := range f.care.services {
			if r.By == user && p.hasDay(r.Data.Day) {
				t.add("access", f.c.ID)
			}
		}
		for _, r := range f.care.conferences {
			if r.By == user && p.hasDay(r.Data.Day) {
				t.add("conferences", f.c.ID)
			}
		}
		for _, r := range f.care.incidents {
			if r.By == user && p.hasDay(r.Data.Day) {
				t.add("incidents", f.c.ID)
			}
		}
		for _, r := range f.care.visits {
			if r.By == user && p.hasDay(r.Data.Day) {
				t.add("visits", f.c.ID)
			}
		}
	}
	return t
}

var noteCodes = map[string]string{
	"progress":         "notes",
	"visit":            "visits",
	"incident":         "incidents",
	"conference":       "conferences",
	"rapid assessment": "responses",
}

// companionRow is the id of the row in ReportEntries that holds a companion's text.
func companionRow(month Month, user casework.UserID) string {
	return string(month) + " " + string(user)
}

func obstacles(tx casework.Tx, month Month, user casework.UserID) (string, error) {
	var e Entries
	if _, err := tx.Get(table.ReportEntries, casework.NodeOwner, companionRow(month, user), &e); err != nil {
		return "", fmt.Errorf("read the words of a companion: %w", err)
	}
	return e.Values["obstacles"], nil
}

// Tell keeps what by says about obstacles in their own report of a month. The last write wins:
// nobody else writes there.
func (svc *Service) Tell(ctx context.Context, by casework.Actor, month Month, words string) error {
	e := Entries{Month: month, Values: map[string]string{"obstacles": words}, By: by.User, At: svc.now()}
	if err := casework.Faulty(e.Check()...); err != nil {
		return err
	}
	return svc.cfg.Change(ctx, by, casework.Find, "companion "+string(month), func(tx casework.Tx) error {
		return putRow(tx, table.ReportEntries, companionRow(month, by.User), e)
	})
}
