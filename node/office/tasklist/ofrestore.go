package tasklist

import (
	"net/url"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/table"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
)

// The kinds of a TaskItem after a restore.
const (
	ToReadmit = "restore"   // access is suspended, and waits for two people
	Suspended = "suspended" // the same for all others, who have to know why they see less

	ToCheckGap    = "restore gap"    // the work of some time may be lost, and no list says which
	SetAsideCare  = "set aside care" // a dose, an allergy or a danger is only in a former data folder
	ChartRestored = "chart restored" // the node has taken over doses or allergies from there
	ToEnterAgain  = "set aside"      // any work that is only there
	ToCheckRepair = "repair check"   // a case has rows from an older copy

	ToDestroyFolder = "former folder" // erasures do not reach a former data folder, and the node no longer needs it
)

var suspensionRow = row{table.Settings, domain.NodeOwner, access.SuspensionRow}

// ofSuspension tells everybody, because what waits in secret cases is hidden meanwhile.
func ofSuspension(s access.Suspension) []AssignedTask {
	others := slices.DeleteFunc(slices.Clone(staffing.Roles), func(r domain.Role) bool { return slices.Contains(seconds, r) })
	return []AssignedTask{
		{TaskItem: TaskItem{Kind: ToReadmit, Path: "/pemulihan", Since: s.Since, Urgency: domain.Within24h}, For: Assignees{Roles: seconds}},
		{TaskItem: TaskItem{Kind: Suspended, Path: "/pemulihan", Since: s.Since}, For: Assignees{Roles: others}},
	}
}

const restoredWorkPage = "/server-lama"

var gapsRow = row{table.Settings, domain.NodeOwner, restorestate.GapsRow}

// ofGaps warns all who give or record care, because the node cannot know whose doses, bans or deaths it has lost.
// It lasts a week, so that each shift reads it.
func ofGaps(gaps []restorestate.Gap) []AssignedTask {
	if len(gaps) == 0 {
		return nil
	}
	latest := slices.MaxFunc(gaps, func(a, b restorestate.Gap) int { return a.To.Compare(b.To) })
	e := TaskItem{Kind: ToCheckGap, Path: restoredWorkPage, Since: latest.To, Urgency: domain.Within24h}
	who := Assignees{Roles: slices.Concat(workers, []domain.Role{staffing.Nurse, staffing.Carer})}
	return []AssignedTask{{TaskItem: e, For: who, Until: latest.To.Add(week)}}
}

var formerFoldersRow = row{table.Settings, domain.NodeOwner, restorestate.FoldersRow}

// ofFormerFolders leaves the decision to the head, because the folder may have the only copy of some work.
func ofFormerFolders(all []restorestate.Folder) (list []AssignedTask) {
	for _, f := range all {
		if f.AwaitsHead() {
			e := TaskItem{Kind: ToDestroyFolder, Path: restoredWorkPage + "?folder=" + url.QueryEscape(f.Name), Since: f.Tested}
			list = append(list, AssignedTask{TaskItem: e, For: Assignees{Roles: []domain.Role{domain.Head}}})
		}
	}
	return list
}

// ofSetAside asks the lead to enter the work again, and warns lead and nurses at once if care may depend on it.
func (r *reader) ofSetAside(t *entry, work restorestate.SetAsideWork) ([]AssignedTask, error) {
	c, err := r.about(t, work.Case)
	if err != nil {
		return nil, err
	}
	lead := Assignees{Roles: []domain.Role{domain.Head}}
	if c != nil {
		lead = r.staff.firstActiveOrChiefs(domain.FollowUp, c.Lead)
	} else {
		c = new(work.StandIn())
		if r.staff.Works(c.Lead) {
			lead = Assignees{Users: []domain.UserID{c.Lead}}
		} else if c.NeedsGrant() {
			c.Number = ""
		}
	}
	e := TaskItem{Kind: ToEnterAgain, Case: c.ID, Number: c.Number, Path: restoredWorkPage + "?butir=" + work.ID, Since: work.Listed}
	e.Due = work.Listed.Add(within)
	list := []AssignedTask{{TaskItem: e, For: lead}}
	if !work.ConcernsCare() {
		return list, nil
	}
	e.Kind, e.Due = SetAsideCare, work.Listed.Add(atOnce)
	list = append(list, AssignedTask{TaskItem: e, For: lead})
	if c.ID == "" {
		return list, nil
	}
	nurses, err := r.nursesOf(c.ID)
	if nurses = r.staff.active(nurses...); len(nurses) > 0 {
		list = append(list, AssignedTask{TaskItem: e, For: Assignees{Users: nurses, May: access.Assist, Not: c.Lead}})
	}
	return list, err
}

// ofChartNotices reads the row of a case that says what has changed without anybody here doing it.
func (r *reader) ofChartNotices(t *entry, decode func(any) error) ([]AssignedTask, error) {
	removals, err := r.ofRemovals(t, decode)
	if err != nil {
		return nil, err
	}
	restored, err := r.ofRestoredChart(t)
	return append(removals, restored...), err
}

// ofRestoredChart tells the lead and each nurse once, because they may have planned doses with a chart that lacked some.
func (r *reader) ofRestoredChart(t *entry) ([]AssignedTask, error) {
	id := domain.CaseID(t.at.owner)
	at, err := caseload.ChartRestoredAt(r.tx, id)
	if err != nil {
		return nil, err
	}
	if at.IsZero() {
		return nil, nil
	}
	c, err := r.about(t, id)
	if err != nil {
		return nil, err
	}
	if c == nil || !c.InCare() || c.Died != "" {
		return nil, nil
	}
	chart := string(id) + "/obat"
	forLead := AssignedTask{
		TaskItem: TaskItem{Kind: ChartRestored, Case: id, Number: c.Number, Path: "/kasus/" + chart, Since: at, Due: at.Add(atOnce)},
		For:      r.staff.firstActiveOrChiefs(domain.ReadCase, c.Lead),
		Until:    at.Add(week),
	}
	nurses, err := r.nursesOf(id)
	if err != nil {
		return nil, err
	}
	nurses = r.staff.active(nurses...)
	if len(nurses) == 0 {
		return []AssignedTask{forLead}, nil
	}
	forNurses := forLead
	forNurses.Path, forNurses.For = "/dampingan/"+chart, Assignees{Users: nurses, May: access.Assist, Not: c.Lead}
	return []AssignedTask{forLead, forNurses}, nil
}

// ofUnchecked also tells the head, who can give somebody the grants if the lead is away.
func (r *reader) ofUnchecked(t *entry, u restorestate.Unchecked) ([]AssignedTask, error) {
	c, err := r.about(t, u.Case)
	if err != nil || c == nil {
		return nil, err
	}
	t.on.confidentiality, t.on.died = domain.ConfidentialityGroups, false // the check is needed after a death too
	e := TaskItem{Kind: ToCheckRepair, Case: c.ID, Number: c.Number, Path: restoredWorkPage + "?butir=" + string(c.ID), Since: u.Since}
	e.Due = u.Since.Add(atOnce)
	return []AssignedTask{
		{TaskItem: e, For: Assignees{Users: r.staff.active(c.Lead), Roles: []domain.Role{domain.Head}, May: domain.FollowUp}},
	}, nil
}
