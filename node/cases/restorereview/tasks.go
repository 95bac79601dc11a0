package restorereview

import (
	"net/url"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/staffing"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// The kinds of a TaskItem after a restore.
const (
	ToReadmit = "restore"   // access is suspended, and waits for two people
	Suspended = "suspended" // the same for all others, who have to know why they see less

	ToCheckGap    = "restore gap"    // the work of some time may be lost, and no list says which
	SetAsideCare  = "set aside care" // a dose, an allergy or a danger is only in a former data folder
	ToEnterAgain  = "set aside"      // any work that is only there
	ToCheckRepair = "repair check"   // a case has rows from an older copy

	ToDestroyFolder = "former folder" // erasures do not reach a former data folder, and the node no longer needs it
)

var taskKinds = map[string]todo.Kind{
	ToReadmit:       {Harm: todo.HarmRights},
	Suspended:       {Harm: todo.HarmRights, Acknowledged: true, ReturnsAfter: todo.Within},
	ToCheckGap:      {Harm: todo.HarmSafety, Acknowledged: true},
	SetAsideCare:    {Harm: todo.HarmSafety, Acknowledged: true},
	ToEnterAgain:    {Harm: todo.HarmCare},
	ToCheckRepair:   {Harm: todo.HarmRights},
	ToDestroyFolder: {Harm: todo.HarmRights},
}

// Tasks returns what the feature adds to the task lists.
func Tasks() todo.Provider {
	return todo.Provider{
		Kinds: taskKinds,
		Sources: []todo.Source{
			{Table: table.Settings, ID: access.SuspensionRow.ID, Read: ofSuspension},
			todo.Setting(restorestate.GapsRow, ofGaps, 0),
			todo.Setting(restorestate.FoldersRow, ofFormerFolders, 0),
			todo.Setting(restorestate.UncheckedRow, ofUnchecked, todo.Family|todo.OutlivesDeath),
			todo.Rows(restorestate.SetAsideTable.ReadOnly, ofSetAside, todo.OutlivesDeath),
		},
	}
}

// ofSuspension tells everybody, because what waits in secret cases is hidden meanwhile.
func ofSuspension(r *todo.Reader) ([]todo.Task, error) {
	isSuspended, err := stored.Has(r.Tx, table.Settings, r.Owner, r.ID)
	if !isSuspended {
		return nil, err
	}
	s, err := access.SuspensionRow.Value(r.Tx)
	if err != nil {
		return nil, err
	}
	others := slices.DeleteFunc(slices.Clone(staffing.Roles), func(role domain.Role) bool { return slices.Contains(todo.Seconds, role) })
	readmit := todo.TaskItem{Kind: ToReadmit, Path: "/pemulihan", Since: s.Since, Urgency: domain.Within24h}
	return []todo.Task{
		{TaskItem: readmit, For: todo.Assignees{Roles: todo.Seconds}},
		{TaskItem: todo.TaskItem{Kind: Suspended, Path: "/pemulihan", Since: s.Since}, For: todo.Assignees{Roles: others}},
	}, nil
}

const restoredWorkPage = "/server-lama"

// ofGaps warns all who give or record care, because the node cannot know whose doses, bans or deaths it has lost.
// It lasts a week, so that each shift reads it.
func ofGaps(_ *todo.Reader, gaps []restorestate.Gap) ([]todo.Task, error) {
	if len(gaps) == 0 {
		return nil, nil
	}
	latest := slices.MaxFunc(gaps, func(a, b restorestate.Gap) int { return a.To.Compare(b.To) })
	e := todo.TaskItem{Kind: ToCheckGap, Path: restoredWorkPage, Since: latest.To, Urgency: domain.Within24h}
	who := todo.Assignees{Roles: slices.Concat(todo.Workers, []domain.Role{staffing.Nurse, staffing.Carer})}
	return []todo.Task{{TaskItem: e, For: who, Until: latest.To.Add(todo.Week)}}, nil
}

// ofFormerFolders leaves the decision to the head, because the folder may have the only copy of some work.
func ofFormerFolders(_ *todo.Reader, all []restorestate.Folder) (list []todo.Task, _ error) {
	for _, f := range all {
		if f.AwaitsHead() {
			e := todo.TaskItem{Kind: ToDestroyFolder, Path: restoredWorkPage + "?folder=" + url.QueryEscape(f.Name), Since: f.Tested}
			list = append(list, todo.Task{TaskItem: e, For: todo.Assignees{Roles: []domain.Role{domain.Head}}})
		}
	}
	return list, nil
}

// ofSetAside asks the lead to enter the work again, and warns lead and nurses at once if care may depend on it.
func ofSetAside(r *todo.Reader, work restorestate.SetAsideWork) ([]todo.Task, error) {
	c, err := r.About(work.Case)
	if err != nil {
		return nil, err
	}
	lead := todo.Assignees{Roles: []domain.Role{domain.Head}}
	if c != nil {
		lead = r.Staff.FirstActiveOrChiefs(domain.FollowUp, c.Lead)
	} else {
		c = new(work.StandIn())
		if r.Staff.Works(c.Lead) {
			lead = todo.Assignees{Users: []domain.UserID{c.Lead}}
		} else if c.NeedsGrant() {
			c.Number = ""
		}
	}
	e := todo.TaskItem{Kind: ToEnterAgain, Case: c.ID, Number: c.Number, Path: restoredWorkPage + "?butir=" + work.ID, Since: work.Listed}
	e.Due = work.Listed.Add(todo.Within)
	list := []todo.Task{{TaskItem: e, For: lead}}
	if !work.ConcernsCare() {
		return list, nil
	}
	e.Kind, e.Due = SetAsideCare, work.Listed.Add(todo.AtOnce)
	list = append(list, todo.Task{TaskItem: e, For: lead})
	if c.ID == "" {
		return list, nil
	}
	nurses, err := access.NursesOf(r.Tx, c.ID, r.Staff)
	if nurses = r.Staff.Active(nurses...); len(nurses) > 0 {
		list = append(list, todo.Task{TaskItem: e, For: todo.Assignees{Users: nurses, May: access.Assist, Not: c.Lead}})
	}
	return list, err
}

// ofUnchecked also tells the head, who can give somebody the grants if the lead is away.
func ofUnchecked(r *todo.Reader, u restorestate.Unchecked) ([]todo.Task, error) {
	c, err := r.About(u.Case)
	if err != nil || c == nil {
		return nil, err
	}
	r.Groups = domain.ConfidentialityGroups
	e := todo.TaskItem{Kind: ToCheckRepair, Case: c.ID, Number: c.Number, Path: restoredWorkPage + "?butir=" + string(c.ID), Since: u.Since}
	e.Due = u.Since.Add(todo.AtOnce)
	return []todo.Task{
		{TaskItem: e, For: todo.Assignees{Users: r.Staff.Active(c.Lead), Roles: []domain.Role{domain.Head}, May: domain.FollowUp}},
	}, nil
}
