package tasklist

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/staffing"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
	"serasi/node/platform/expiry"
)

// The kinds of task about a person whom the staff of a dormitory cannot see.
const (
	HiddenFromStaff = "hidden from staff" // for the lead: a grant has ended. Words are the nurses and carers who had it
	NoDoseGiver     = "no dose giver"     // for the head: no nurse or carer may give a resident's doses. Words is the house
)

// groupsAt returns the groups that some grants give to a user.
func groupsAt(grants []access.Grant, user domain.UserID, at time.Time) (groups []domain.ConfidentialityGroup) {
	for _, g := range grants {
		if g.User == user && g.Holds(at) {
			groups = append(groups, g.Group)
		}
	}
	return groups
}

// addHiddenFromStaff tells the lead when a grant runs out, and so takes the person or a medicine off a round or a roll call.
func (r *reader) addHiddenFromStaff(t *entry, c domain.Case) error {
	ofMedicines := t.rounds.medicineGroups(r.cfg.Clock())
	isOnAList := t.bed != "" || t.rounds != nil
	if !isOnAList || len(c.Groups())+len(ofMedicines) == 0 {
		return nil
	}
	t.followsStaff = true
	members, err := access.TeamOf(r.tx, c.ID)
	if err != nil {
		return err
	}
	team := caseTeam{members: members, staff: r.staff}
	names := map[time.Time][]string{}
	for _, m := range slices.Concat(team.helping(staffing.Nurse), team.helping(staffing.Carer)) {
		grants, err := access.GrantsOf(r.tx, m.User)
		if err != nil {
			return err
		}
		for _, end := range accessEnds(m, grants, c, ofMedicines) {
			names[end] = append(names[end], r.staff[m.User].Name)
		}
	}
	for _, end := range slices.SortedFunc(maps.Keys(names), time.Time.Compare) {
		slices.Sort(names[end])
		e := todo.TaskItem{Kind: HiddenFromStaff, Case: c.ID, Number: c.Number, Path: "/kasus/" + string(c.ID) + "/orang#tim", Since: end}
		e.Words = strings.Join(slices.Compact(names[end]), ", ")
		who := r.staff.FirstActiveOrChiefs(domain.ReadCase, c.Lead)
		t.tasks = append(t.tasks, todo.Task{TaskItem: e, For: who, From: end, Until: end.AddDate(0, 0, expiry.NoticeDays)})
	}
	return nil
}

// accessEnds returns when the grants of a team member run out, as far as that hides the case or its medicines from them.
func accessEnds(m access.TeamMember, grants []access.Grant, c domain.Case, ofMedicines []domain.ConfidentialityGroup) (ends []time.Time) {
	if m.User == c.Lead {
		return nil
	}
	needed := c.Groups()
	if m.GivesDoses {
		needed = slices.Concat(needed, ofMedicines)
	}
	for _, g := range access.LatestGrants(grants) {
		sawCase := m.Holds(g.Until) && c.OpensTo(groupsAt(grants, m.User, g.Until.Add(-time.Nanosecond)))
		runsOut := g.Ended.IsZero() && slices.Contains(needed, g.Group)
		if sawCase && runsOut {
			ends = append(ends, g.Until.UTC())
		}
	}
	return ends
}

// medicineGroups returns the groups whose grants a carer needs to see all current medicines.
func (r *rounds) medicineGroups(now time.Time) (groups []domain.ConfidentialityGroup) {
	if r == nil {
		return nil
	}
	for _, line := range r.confidential {
		if len(line.Orders(now)) > 0 {
			groups = append(groups, line.group)
		}
	}
	return groups
}

// A confidentialLine is a medicine that a carer sees only with the grant of a group.
type confidentialLine struct {
	*medchart.Line
	group domain.ConfidentialityGroup
}

func confidentialLines(chart *medchart.Chart) (list []confidentialLine) {
	for _, group := range domain.ConfidentialityGroups {
		isGroup := func(g domain.ConfidentialityGroup) bool { return g == group }
		if !slices.ContainsFunc(chart.Lines(), func(line *medchart.Line) bool { return line.Tells(isGroup) }) {
			continue
		}
		shown := chart.Without(isGroup) // it also hides other lines of the same substance
		for _, line := range chart.Lines() {
			if shown.Line(line.ID) == nil {
				list = append(list, confidentialLine{line, group})
			}
		}
	}
	return list
}

// expectsGiver reports whether a nurse or carer should give the doses of r. At a balai that has neither, the leads do.
func expectsGiver(s todo.Staff, r *rounds) bool {
	leadIsNurse := s.Works(r.lead) && slices.Contains(s[r.lead].Roles, staffing.Nurse)
	switch {
	case r.hasLeft, leadIsNurse:
		return false
	case r.house.ID != "":
		return true
	case r.home.ID == "":
		return false
	}
	for _, a := range s {
		isGiver := slices.Contains(a.Roles, staffing.Nurse) || slices.Contains(a.Roles, staffing.Carer)
		if isGiver && !a.Disabled {
			return true
		}
	}
	return false
}

// ofNoGiver returns the head's task if no nurse or carer may give all doses. It leads to the page that fixes the cause.
// The head may lack the grant, so it is the same for all such residents of a house.
func (r *rounds) ofNoGiver(now time.Time) (_ todo.Task, found bool) {
	if r == nil || !r.expectsGiver {
		return todo.Task{}, false
	}
	if r.hasNurse(now) || !r.hasOrders(now) {
		return todo.Task{}, false
	}
	house := cmp.Or(r.house, r.home)
	e := todo.TaskItem{Kind: NoDoseGiver, Words: house.Name, Path: "/penugasan/" + string(house.ID), Urgency: domain.Within24h}
	needed := domain.Case{Confidentiality: slices.Concat(r.groups, r.medicineGroups(now))}
	for _, user := range slices.Concat(r.nurses, r.carers) {
		if !r.isNurse(user, now) && !r.isGivingCarer(user, now) {
			continue
		}
		if user == r.lead || needed.OpensTo(groupsAt(r.grants, user, now)) {
			return todo.Task{}, false
		}
		e.Path = "/izin"
	}
	return todo.Task{TaskItem: e, For: todo.Assignees{Roles: []domain.Role{domain.Head}, May: domain.Oversee}}, true
}

// ofDormitoriesWithoutGiver returns one task for each house and cause. The caller holds mu.
func (x *Index) ofDormitoriesWithoutGiver(now time.Time) (list []candidate) {
	for k := range x.whom.of(addressee{role: domain.Head}) {
		w, found := k.more().rounds.ofNoGiver(now)
		if found && !slices.ContainsFunc(list, func(f candidate) bool { return f.Words == w.Words && f.Path == w.Path }) {
			list = append(list, candidate{Task: w})
		}
	}
	return list
}
