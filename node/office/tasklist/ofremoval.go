package tasklist

import (
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
)

// Removed begins the kinds of task about what another balai has removed or ended here. A caseload.RemovalKind follows.
const Removed = "removed "

func removedKind(kind caseload.RemovalKind) string { return Removed + string(kind) }

// ofRemovals tells the lead and each nurse. A notice outlasts no acknowledgement, so it is shown to each of them once.
func (r *reader) ofRemovals(t *entry, _ func(any) error) (list []AssignedTask, _ error) {
	id := domain.CaseID(t.at.owner)
	notices, err := caseload.RemovalNotices(r.tx, id)
	if err != nil || len(notices) == 0 {
		return nil, err
	}
	c, err := r.about(t, id)
	if err != nil || c == nil {
		return nil, err
	}
	if c.State == domain.HandedOver {
		return nil, nil
	}
	if c.Died != "" { // only the end of care is left to check, until the death is taken back
		notices = slices.DeleteFunc(notices, func(n caseload.RemovalNotice) bool { return n.Kind != caseload.RemovedCare })
		t.followsCase = true
	}
	nurses, err := r.nursesOf(id)
	if err != nil {
		return nil, err
	}
	for _, notice := range notices {
		// The task about a removal already asks to check what rests on it.
		saysMore := func(n caseload.RemovalNotice) bool { return n.Kind != notice.Kind && n.At.Equal(notice.At) }
		if notice.Kind != caseload.RemovedEntry || !slices.ContainsFunc(notices, saysMore) {
			list = append(list, r.ofRemoval(*c, notice, nurses)...)
		}
	}
	return list, nil
}

func (r *reader) nursesOf(id domain.CaseID) (nurses []domain.UserID, _ error) {
	team, err := access.TeamOf(r.tx, id)
	for _, m := range (caseTeam{members: team, staff: r.staff}).helping(staffing.Nurse) {
		if !m.Guest {
			nurses = append(nurses, m.User)
		}
	}
	return nurses, err
}

func (r *reader) ofRemoval(c domain.Case, notice caseload.RemovalNotice, nurses []domain.UserID) []AssignedTask {
	page := string(c.ID)
	if notice.Kind == caseload.RemovedMedicine || notice.Kind == caseload.RemovedAllergy {
		page += "/obat"
	}
	endOfDay := domain.DayOf(notice.At.In(r.cfg.Zone)).Plus(1).In(r.cfg.Zone).Add(-time.Minute)
	forLead := AssignedTask{
		TaskItem: TaskItem{Kind: removedKind(notice.Kind), Case: c.ID, Number: c.Number, Path: "/kasus/" + page, Since: notice.At, Due: endOfDay},
		For:      r.staff.firstActiveOrChiefs(domain.ReadCase, c.Lead),
		Until:    notice.At.Add(keptAcknowledged),
	}
	forNurses := forLead
	forNurses.Path, forNurses.For = "/dampingan/"+page, Assignees{May: access.Assist, Not: c.Lead}
	if notice.Kind == caseload.RemovedCare { // whoever has left the team with the bed is told, but not who it is
		nurses = slices.Concat(nurses, notice.Nurses)
		forNurses.Path, forNurses.For.Still = "/", true
	}
	forNurses.For.Users = r.staff.active(nurses...)
	if len(forNurses.For.Users) == 0 {
		return []AssignedTask{forLead}
	}
	return []AssignedTask{forLead, forNurses}
}
