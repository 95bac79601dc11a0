package tasklist

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// The kinds of task of colleagues who do their own part. None names a medicine or a section, either of
// which can give a secret away.
const (
	ToFillSection    = "section asked"    // a colleague is asked for a section; Words is who asks
	SectionSigned    = "section signed"   // she has signed it; Words is her name
	SectionGivenBack = "section declined" // or given it back
	SectionStuck     = "section stuck"    // or is late, or cannot open the case any more
	ToGiveDose       = "dose"             // At is the newest open dose, and Since the oldest
	ToCheckMedicines = "medicines"        // the person came with medicines: go on with them, or stop them
	ToCheckDoseTimes = "dose times"       // the time zone was corrected: confirm or change the times of each medicine
	MedicinesHeld    = "medicines held"   // a medicine or a report of a partner waits, or an allergy is not on the list
)

// A caseTeam is who helps with a case.
type caseTeam struct {
	c       domain.Case
	members []access.TeamMember
	staff   todo.Staff
}

// helping returns the members of a profession whose accounts are in use.
func (t caseTeam) helping(as domain.Role) []access.TeamMember {
	return slices.DeleteFunc(slices.Clone(t.members), func(m access.TeamMember) bool { return !m.HelpsAs(as, t.staff) })
}

// ofSectionRequest returns what waits because of the newest request for a section of a sheet that can be written on.
func ofSectionRequest(r forms.Request, t caseTeam, zone *time.Location) []todo.Task {
	about := todo.TaskItem{Case: t.c.ID, Number: t.c.Number, Since: r.At}
	back := todo.Task{TaskItem: about, For: t.staff.FirstActiveOrChiefs(domain.WriteCase, t.c.Lead)}
	back.Path, back.Words = "/kasus/"+string(t.c.ID)+"/formulir/"+string(r.Sheet), t.staff[r.To].Name
	switch r.Outcome {
	case forms.RequestWithdrawn:
		return nil
	case forms.RequestSigned, forms.RequestDeclined:
		back.Kind, back.Since, back.Until = "section "+r.Outcome, r.Ended, r.Ended.Add(todo.Week)
		return []todo.Task{back}
	}
	back.Kind = SectionStuck
	her, helps := domain.First(t.helping(r.As), func(m access.TeamMember) bool { return m.User == r.To })
	if !helps {
		return []todo.Task{back}
	}
	ask := todo.Task{TaskItem: about, For: todo.Assignees{Users: []domain.UserID{r.To}, May: access.Assist}, Until: her.Until}
	ask.Kind, ask.Words, ask.Path = ToFillSection, t.staff[r.By].NameAt(r.At), "/dampingan/"+string(t.c.ID)+"/bagian/"+string(r.ID)
	ask.Due = r.Due.Plus(1).In(zone).Add(-time.Minute)
	if back.From = ask.Due; !her.Until.IsZero() && her.Until.Before(back.From) {
		back.From = her.Until
	}
	return []todo.Task{ask, back}
}

// addTeamWork adds what waits for the colleagues of an open case. since is when it came to this balai.
func (r *reader) addTeamWork(t *entry, c domain.Case, since time.Time) error {
	hasChart, err := r.hasChart(c)
	if err != nil {
		return err
	}
	requests, err := forms.SectionRequestsTable.Rows(r.tx, c.ID)
	if err != nil {
		return err
	}
	if len(requests) == 0 && !hasChart {
		return nil
	}
	team := caseTeam{c: c, staff: r.staff}
	if team.members, err = access.TeamsTable.Rows(r.tx, c.ID); err != nil {
		return err
	}
	t.followsStaff = true
	if hasChart {
		if t.rounds, err = r.readRounds(c, since); err != nil {
			return err
		}
	}
	for _, q := range requests {
		newer := func(o forms.Request) bool {
			return o.Sheet == q.Sheet && o.Section == q.Section && !q.IsOpen() && (o.IsOpen() || o.At.After(q.At))
		}
		var sheet forms.FormInstance
		if _, err := forms.FormSheetsTable.Get(r.tx, c.ID, q.Sheet, &sheet); err != nil {
			return err
		}
		if sheet.TakesRequests(c) && !slices.ContainsFunc(requests, newer) {
			t.tasks = append(t.tasks, ofSectionRequest(q, team, r.cfg.Zone)...)
		}
	}
	return nil
}
