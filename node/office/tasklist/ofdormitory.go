package tasklist

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/staffing"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// MedicinesUnseen tells the lead that no nurse of the house or the team may see a resident's medicines. Words is the house.
const MedicinesUnseen = "medicines unseen"

// addGivers reads who could give the medicines of a case.
func (r *reader) addGivers(to *rounds, c domain.Case) (err error) {
	to.team, err = access.TeamOf(r.tx, c.ID)
	if err != nil {
		return err
	}
	atHouse, _ := domain.First(to.team, func(m access.TeamMember) bool { return m.Through.Kind == access.AtHouse })
	to.house = atHouse.Through
	team := caseTeam{members: to.team, staff: r.staff}
	for _, m := range team.helping(staffing.Nurse) {
		to.nurses = append(to.nurses, m.User)
	}
	for _, m := range team.helping(staffing.Carer) {
		if m.GivesDoses {
			to.carers = append(to.carers, m.User)
		}
	}
	to.confidential = confidentialLines(to.chart)
	if len(to.groups)+len(to.confidential) == 0 {
		return nil
	}
	for _, user := range slices.Concat(to.nurses, to.carers) {
		grants, err := access.GrantsOf(r.tx, user)
		if err != nil {
			return err
		}
		to.grants = append(to.grants, grants...)
	}
	return nil
}

// isNurse reports whether one of r.nurses keeps the medicines now.
func (r *rounds) isNurse(user domain.UserID, now time.Time) bool {
	m, _ := access.MemberAmong(r.team, user, now)
	return slices.Contains(r.nurses, user) && m.As == string(staffing.Nurse) && !m.Guest
}

// isGivingCarer reports whether one of r.carers may give doses now.
func (r *rounds) isGivingCarer(user domain.UserID, now time.Time) bool {
	m, _ := access.MemberAmong(r.team, user, now)
	return slices.Contains(r.carers, user) && m.GivesDoses && m.As == string(staffing.Carer)
}

func (r *rounds) hasOrders(now time.Time) bool {
	return slices.ContainsFunc(r.chart.Lines(), func(line *medchart.Line) bool { return len(line.Orders(now)) > 0 })
}

// hasNurse reports whether any nurse may see the medicines now.
func (r *rounds) hasNurse(now time.Time) bool {
	return slices.ContainsFunc(r.nurses, func(user domain.UserID) bool {
		granted := groupsAt(r.grants, user, now)
		return r.isNurse(user, now) && (user == r.lead || domain.Case{Confidentiality: r.groups}.OpensTo(granted))
	})
}

// ofUnseen returns the lead's task for a resident who has no nurse. A house without any staff does not use assignments.
func (r *rounds) ofUnseen(now time.Time) []todo.Task {
	if r.house.ID == "" || !r.hasOrders(now) {
		return nil
	}
	w := todo.Task{TaskItem: r.about, For: todo.Assignees{Users: []domain.UserID{r.lead}, May: domain.ReadCase}}
	w.Kind, w.Words, w.Path = MedicinesUnseen, r.house.Name, "/kasus/"+string(w.Case)+"/orang#tim"
	w.Since = r.lastChange()
	return []todo.Task{w}
}

// foldsInto returns the house whose one task stands for w, or nil. In a house without staff each lead sees to their
// own residents, until doses have gone unrecorded for a day.
func (r *rounds) foldsInto(w todo.Task, now time.Time) *access.Workplace {
	switch {
	case w.Kind != ToGiveDose:
		return nil
	case r.house.ID != "":
		return &r.house
	case r.home.ID != "" && w.Since.Before(now.AddDate(0, 0, -1)):
		return &r.home
	}
	return nil
}

// foldRounds makes one task of all open doses in a house. The list has passed the access check.
func foldRounds(list []candidate) []candidate {
	places := map[care.ID]int{}
	out := list[:0]
	for _, f := range list {
		if f.house == nil || f.Secret {
			out = append(out, f)
			continue
		}
		if _, known := places[f.house.ID]; !known {
			places[f.house.ID] = len(out)
			task := todo.TaskItem{Kind: ToGiveDose, Words: f.house.Name, Path: "/wisma/" + string(f.house.ID) + "/obat", Since: f.Since, Due: f.Due}
			out = append(out, candidate{Task: todo.Task{TaskItem: task}})
		}
		task := &out[places[f.house.ID]]
		task.Count++
		task.At = slices.MaxFunc([]time.Time{task.At, f.At}, time.Time.Compare)
		task.Since = slices.MinFunc([]time.Time{task.Since, f.Since}, time.Time.Compare)
		task.Due = slices.MinFunc([]time.Time{task.Due, f.Due}, time.Time.Compare)
	}
	return out
}
