package tasklist

import (
	"slices"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/cases/caseload"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// rounds are the medicines of a case. Their doses come back each day without a row being written, so
// they are worked out when somebody asks. Only those who give them hear of them: to other readers
// of the case a task would tell of a medicine that they may not see.
type rounds struct {
	chart           *medchart.Chart
	forCarers       *medchart.Chart // without the medicines that need a grant
	unlistedAllergy bool
	reportedSince   time.Time // of the oldest report of a partner that waits for a nurse; zero if none does
	hasLeft         bool      // for another balai, which checks the medicines now

	about  todo.TaskItem
	lead   domain.UserID
	groups []domain.ConfidentialityGroup // of the case; a nurse may lack the grant
	house  access.Workplace              // if it has staff
	home   access.Workplace              // if it has none
	team   []access.TeamMember
	nurses []domain.UserID
	carers []domain.UserID // who give doses
	grants []access.Grant  // of both, if the case or a medicine needs one

	confidential []confidentialLine
	expectsGiver bool // see expectsGiver
}

// hasChart reports whether a case has medicines, or reports of partners that a nurse may have to look at.
func (r *reader) hasChart(c domain.Case) (bool, error) {
	lastStep, err := r.tx.Last(table.Medicines, string(c.ID))
	if err != nil {
		return false, err
	}
	if lastStep != "" || !c.InCare() {
		return lastStep != "", nil
	}
	return caseload.HasReports(r.tx, c)
}

// readRounds returns nil if the person is not in the care of this balai.
func (r *reader) readRounds(c domain.Case, since time.Time) (*rounds, error) {
	if c.Died != "" || !c.InCare() {
		return nil, nil
	}
	now := r.cfg.Clock().In(r.cfg.Zone)
	file, err := medicines.Loader{Tx: r.tx, Here: r.cfg.Balai, Now: now}.Load(c)
	if err != nil {
		return nil, err
	}
	out := &rounds{chart: file.Chart, about: todo.TaskItem{Case: c.ID, Number: c.Number, Since: since}, lead: c.Lead, groups: c.Groups()}
	out.unlistedAllergy = slices.ContainsFunc(file.Person.Allergies.Unlisted, func(m caseload.AllergyMention) bool {
		return m.Confidentiality == ""
	})
	out.reportedSince = file.ReportWaitsSince(now)
	transfer, err := journey.TransferOf(r.tx, c)
	if err != nil {
		return nil, err
	}
	out.hasLeft = transfer.Box == referral.Out && journey.PlaceOf(transfer).IsAwayFromSender()
	if err := r.addGivers(out, c); err != nil {
		return nil, err
	}
	if len(out.carers) > 0 {
		out.forCarers = file.Without(func(g domain.ConfidentialityGroup) bool { return !slices.Contains(out.groups, g) })
	}
	stays, err := care.StaysTable.Rows(r.tx, c.ID)
	if stay, isHoused := care.CurrentStay(stays, r.cfg.Balai); isHoused && err == nil && out.house.ID == "" {
		var dormitory care.Dormitory
		dormitory, err = care.HousesTable.Row(r.tx, domain.NodeOwner, stay.Data.House)
		out.home = access.Workplace{ID: dormitory.ID, Name: dormitory.Name}
	}
	out.expectsGiver = expectsGiver(r.staff, out)
	return out, err
}

// keepers returns all who may be waited for.
func (r *rounds) keepers() (all []domain.UserID) {
	if r == nil {
		return nil
	}
	all = slices.Concat(r.nurses, r.carers)
	if r.lead != "" {
		all = append(all, r.lead)
	}
	return all
}

// tasksFor returns what waits for a user at now.
func (r *rounds) tasksFor(user domain.UserID, now time.Time) []todo.Task {
	if r == nil {
		return nil
	}
	w := todo.Task{TaskItem: r.about, For: todo.Assignees{Users: []domain.UserID{user}, May: access.Assist}}
	page := "/dampingan/" + string(w.Case)
	switch {
	case user == r.lead:
		return r.tasksForLead(w, now)
	case r.isNurse(user, now):
		return slices.Concat(r.ofHolds(w, page, now), r.ofTimes(w, page, now), ofDoses(w, page, r.chart.Reminder(now)))
	case r.isGivingCarer(user, now):
		return ofDoses(w, page, r.forCarers.Reminder(now))
	}
	return nil
}

// tasksForLead leaves the medicines to the nurses, unless a rare dose or one of a confidential case is late.
func (r *rounds) tasksForLead(w todo.Task, now time.Time) (list []todo.Task) {
	page, open := "/kasus/"+string(w.Case), r.chart.Reminder(now)
	if !r.hasNurse(now) {
		list = r.ofUnseen(now)
	}
	gives, isConfidential := !r.hasNurse(now) || r.isNurse(r.lead, now), len(r.groups) > 0
	if gives || isConfidential {
		list = slices.Concat(list, r.ofHolds(w, page, now), r.ofTimes(w, page, now))
	}
	if gives || open.RareIsLate || isConfidential && now.After(open.Deadline) {
		list = append(list, ofDoses(w, page+"/layanan", open)...)
	}
	return list
}

// ofDoses is one task for all open doses of a person.
func ofDoses(w todo.Task, page string, open medchart.Reminder) []todo.Task {
	if open.Newest.IsZero() {
		return nil
	}
	w.Kind, w.Path, w.At, w.Since, w.Due = ToGiveDose, page+"#obat", open.Newest, open.Oldest, open.Deadline
	return []todo.Task{w}
}

func (r *rounds) ofHolds(w todo.Task, page string, now time.Time) (list []todo.Task) {
	if r.hasLeft {
		return nil
	}
	lines := r.chart.Lines()
	w.Path = page + "/obat"
	isBrought := slices.ContainsFunc(lines, func(l *medchart.Line) bool { return l.IsBrought(now) })
	if isBrought {
		check := w
		check.Kind, check.Due = ToCheckMedicines, w.Since.Add(todo.Within)
		if r.chart.SheetState(now) == medchart.SheetAwaited {
			check.Form = w.Path + "/kembali"
		}
		list = append(list, check)
	}
	isHeld := r.unlistedAllergy || slices.ContainsFunc(lines, func(l *medchart.Line) bool { return len(l.Holds(now)) > 0 })
	switch {
	case !r.reportedSince.IsZero():
		w.Kind, w.Since, w.Due = MedicinesHeld, r.reportedSince, r.reportedSince.Add(todo.Within)
		if slices.ContainsFunc(lines, func(l *medchart.Line) bool { return l.HasUnconfirmedAllergy(now) }) {
			w.Urgency = domain.Within24h // the next dose is still offered
		}
	case isHeld && !isBrought:
		w.Kind, w.Since = MedicinesHeld, r.lastChange()
	default:
		return list
	}
	return append(list, w)
}

// ofTimes is one task for all medicines of a person whose times nobody has checked since the time zone was corrected.
func (r *rounds) ofTimes(w todo.Task, page string, now time.Time) []todo.Task {
	for _, line := range r.chart.Lines() {
		if since := line.AwaitsTimeCheck(now); !since.IsZero() && !r.hasLeft {
			w.Kind, w.Path, w.Since, w.Due = ToCheckDoseTimes, page+"/obat", since, since.Add(todo.Within)
			return []todo.Task{w}
		}
	}
	return nil
}

func (r *rounds) lastChange() (last time.Time) {
	for _, line := range r.chart.Lines() {
		if at := line.Head().Written; at.After(last) {
			last = at
		}
	}
	return last
}
