package caseload

import (
	"cmp"
	"encoding/json"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// changeEntries lists the changes that staff can take back. A refusal is listed among the consents.
func (f *caseTx) changeEntries() (list []FileEntry, _ error) {
	if f.c.State == domain.HandedOver {
		return nil, nil
	}
	v := versions{f}
	changes, err := v.all()
	if err != nil {
		return nil, err
	}
	records := map[table.Name][]FileEntry{}
	for _, change := range changes {
		isListedElsewhere := change.Kind.isState() || change.Kind == ChangeRefusal
		isOutdated := change.Kind == ChangeReopening && f.c.State != domain.Open
		if isListedElsewhere || isOutdated {
			continue
		}
		e := entryOfChange(change)
		if change.Kind != ChangeReopening {
			if err := v.describe(&e, change.Rows[0], records); err != nil {
				return nil, err
			}
		}
		list = append(list, e)
	}
	states, err := v.stateEntries(changes)
	return append(list, states...), err
}

// entryOfChange names the notes and stays that the change made, so that other balai take them out too.
func entryOfChange(c KeptChange) FileEntry {
	e := rowStamp{Written: c.Written, By: c.By, Balai: c.Balai, Handoff: c.Handoff}.entry(revocation.RefOf(table.Changes, c.ID))
	e.Change, e.Of, e.kept = c.Kind, table.Discharges, c
	for _, row := range c.Rows {
		isEntry := row.Table == table.Notes || row.Table == table.Stays || c.Kind == ChangeTaskDone
		if row.isNew() && isEntry {
			e.rows = append(e.rows, revocation.RefOf(row.Table, row.ID))
		}
	}
	return e
}

// describe gives a change the text and the confidentiality of its record. It shows nothing of the earlier version.
func (v versions) describe(e *FileEntry, of keptRow, records map[table.Name][]FileEntry) (err error) {
	if _, listed := records[of.Table]; !listed {
		if records[of.Table], err = v.f.listEntries(of.Table); err != nil {
			return err
		}
	}
	record, found := domain.First(records[of.Table], func(r FileEntry) bool { return r.ID == of.ID })
	e.Of, e.Text, e.visibility = of.Table, record.Text, record.visibility
	e.visibility.Specific = e.visibility.Specific || !found
	return nil
}

// stateEntries are the closure and the death that hold now, also if an earlier release stored them.
func (v versions) stateEntries(changes []KeptChange) (list []FileEntry, _ error) {
	c := v.f.c
	entry := func(kind ChangeKind, stored KeptChange) FileEntry {
		change, known := domain.First(changes, func(c KeptChange) bool { return c.Kind == kind })
		if !known {
			change = stored
			change.ID, change.Kind, change.Balai = signID(string(kind), c.Handle), kind, v.f.cfg.Balai
		}
		e := entryOfChange(change)
		e.EarlierUnknown = !known
		return e
	}
	if c.State == domain.Closed {
		list = append(list, entry(ChangeClosure, KeptChange{Written: c.Ended}))
	}
	if c.Died == "" {
		return list, nil
	}
	death, err := deathsTable.Row(v.f.tx, c.ID, c.ID)
	return append(list, entry(ChangeDeath, KeptChange{Written: cmp.Or(death.Noted, c.Died.In(v.f.cfg.Zone))})), err
}

// isOfCase reports whether e is about the case itself, so that whoever may write the case may take it back.
func (e FileEntry) isOfCase() bool {
	return e.Change == ChangeClosure || e.Change == ChangeDeath || e.Change == ChangeReopening
}

// showsChange reports whether a record is in a state that it cannot have been written in.
func showsChange(data care.Checked) bool {
	switch x := data.(type) {
	case care.Stay:
		return x.Until != "" || len(x.Away) > 0
	case care.Plan:
		return !x.Approved.IsZero()
	}
	return false
}

// annotate says of records whether they were changed, and of changes what taking them back needs.
func (v versions) annotate(entries []FileEntry) error {
	changes, err := v.all()
	if err != nil {
		return err
	}
	byRow := map[rowKey][]KeptChange{}
	for _, change := range changes {
		for _, row := range change.Rows {
			if !row.isNew() || change.Kind == ChangeRefusal && row.Table == table.Consents {
				byRow[rowKey{row.Table, row.ID}] = append(byRow[rowKey{row.Table, row.ID}], change)
			}
		}
	}
	for i := range entries {
		e := &entries[i]
		if e.Kind != table.Changes {
			e.addChanges(byRow[rowKey{e.Kind, e.ID}])
		}
		e.NeedsSecond = e.Change.endsConsents()
		if e.kept.Asked != nil {
			e.AskedBy, e.Asked = e.kept.Asked.By, e.kept.Asked.At
		}
	}
	return nil
}

// addChanges takes the changes of the record e. Up to release 0.6 a change made its writer the author of the whole
// record, so only a supervisor removes such a record.
func (e *FileEntry) addChanges(changes []KeptChange) {
	if e.Change == ChangeRefusal {
		e.EarlierUnknown = len(changes) == 0 || changes[0].Before.Reason == unknownState
		if len(changes) > 0 {
			e.kept = changes[0]
		}
		return
	}
	if e.Kind == table.Consents || e.Kind == table.Steps { // what ends a consent is no work on it
		return
	}
	e.EarlierUnknown = e.Changed && len(changes) == 0
	e.Changed = e.Changed || len(changes) > 0
	e.hasOthers = e.hasOthers || e.EarlierUnknown
	for _, change := range changes {
		isOfColleague := change.By != "" && change.By != e.By
		e.hasOthers = e.hasOthers || isOfColleague || change.rewroteColleague(e.ID)
	}
}

func (c KeptChange) rewroteColleague(id string) bool {
	row, _ := domain.First(c.Rows, func(r keptRow) bool { return r.ID == id })
	var before rowStamp
	return c.Kind == ChangeEdit && json.Unmarshal(row.Before, &before) == nil && before.By != c.By
}

// laterChange returns the newest change of a row since another change, or the zero change.
func (v versions) laterChange(since KeptChange, row keptRow) (KeptChange, error) {
	changes, err := v.all()
	for _, change := range slices.Backward(changes) {
		if change.ID > since.ID && change.Kind != ChangeReopening && change.names(row.Table, row.ID) {
			return change, err
		}
	}
	return KeptChange{}, err
}

// builtOn returns the id of the entry that must be taken back before a change can be, or "".
func (v versions) builtOn(change KeptChange) (string, error) {
	for _, row := range change.Rows {
		if row.isNew() && row.Table == table.Tasks {
			continue
		}
		later, err := v.laterChange(change, row)
		if err != nil || later.ID != "" {
			return later.entryID(), err
		}
	}
	switch {
	case change.Kind == ChangeApproval:
		return v.workOnPlan(change)
	case change.Kind.endsConsents():
		return v.laterRefusal(change)
	case change.Kind == ChangeStayEnd || change.Kind == ChangeBed:
		return v.laterStay(change)
	}
	return "", nil
}

// entryID is the id under which c is listed.
func (c KeptChange) entryID() string {
	refusal, found := domain.First(c.Rows, func(r keptRow) bool { return r.isNew() && r.Table == table.Consents })
	if c.Kind == ChangeRefusal && found {
		return refusal.ID
	}
	return c.ID
}

func (v versions) laterStay(change KeptChange) (string, error) {
	stays, err := care.RecordsOf(v.f.tx, care.StaysTable, v.f.c.ID)
	ended, _ := domain.First(stays, func(r stayRecord) bool { return string(r.ID) == change.Rows[0].ID })
	later, _ := domain.First(stays, func(r stayRecord) bool {
		return r.Balai == v.f.cfg.Balai && r.Version > ended.Version && !change.names(table.Stays, string(r.ID))
	})
	return string(later.ID), err
}

// workOnPlan returns a later version of an approved plan, or a service for a goal that only this version has.
func (v versions) workOnPlan(approval KeptChange) (string, error) {
	plans, err1 := care.RecordsOf(v.f.tx, care.PlansTable, v.f.c.ID)
	services, err2 := care.RecordsOf(v.f.tx, care.ServicesTable, v.f.c.ID)
	approved, _ := domain.First(plans, func(r care.Record[care.Plan]) bool { return approval.names(table.Plans, string(r.ID)) })
	earlierGoals := map[care.ID]bool{}
	for _, plan := range plans {
		if plan.Data.Number > approved.Data.Number {
			return string(plan.ID), nil
		}
		for _, goal := range plan.Data.Goals {
			earlierGoals[goal.ID] = earlierGoals[goal.ID] || plan.ID != approved.ID && !plan.Data.Approved.IsZero()
		}
	}
	given, _ := domain.First(services, func(r serviceRecord) bool {
		_, isInPlan := approved.Data.Goal(r.Data.Goal)
		return isInPlan && !earlierGoals[r.Data.Goal]
	})
	return string(given.ID), cmp.Or(err1, err2)
}

// laterRefusal returns a later no that would have ended the consents which change ended.
func (v versions) laterRefusal(change KeptChange) (string, error) {
	consents, err1 := domain.ConsentsTable.Rows(v.f.tx, v.f.c.ID)
	changes, err2 := v.all()
	for _, ended := range consents {
		if ended.Refused || !change.names(table.Consents, string(ended.ID)) {
			continue
		}
		for _, refusal := range consents {
			isLater := refusal.Withdrawn.After(ended.Withdrawn) && !change.names(table.Consents, string(refusal.ID))
			if !isLater || !refusal.Concerns(ended) || !refusal.Overrules(ended) {
				continue
			}
			later, _ := domain.First(changes, func(c KeptChange) bool { return c.names(table.Consents, string(refusal.ID)) })
			return cmp.Or(later.entryID(), string(refusal.ID)), nil
		}
	}
	return "", cmp.Or(err1, err2)
}

var (
	errBuiltOn      = domain.Conflict.Because("a later entry builds on this one; take that back first")
	errChangedSince = domain.Conflict.Because("this record was changed since, in a way that cannot be taken back here; correct it by hand")
)

// checkReversible returns a Conflict unless the rows of a change can be put back as they were.
func (v versions) checkReversible(change KeptChange) error {
	isInTransfer := v.f.c.State == domain.OnOffer || v.f.c.State == domain.Arriving
	if change.Kind.endsConsents() && isInTransfer { // the other balai may have the no, and its copy would end the consents again
		return v.f.c.Editable()
	}
	if change.Kind != changeReversal {
		first, err := v.builtOn(change)
		if err != nil || first != "" {
			return cmp.Or(err, errBuiltOn)
		}
	}
	if change.Kind == ChangeReopening {
		steps, err := v.f.Timeline().DatedSteps()
		if err != nil || slices.ContainsFunc(steps, func(s stepRow) bool { return s.At.After(change.Written) }) {
			return cmp.Or(err, errChangedSince)
		}
	}
	for _, row := range change.Rows {
		now, err := v.current(row)
		if err != nil {
			return err
		}
		if !row.isNew() && digestOf(now) != row.After {
			return errChangedSince
		}
		if err := v.checkResumes(row, change); err != nil {
			return err
		}
	}
	return nil
}

// noteObstacle says in a listed change why it cannot be taken back now.
func (v versions) noteObstacle(e *FileEntry) (err error) {
	if e.kept.ID == "" || e.Change.isState() {
		return nil
	}
	if e.First, err = v.builtOn(e.kept); err != nil {
		return err
	}
	if err = v.checkReversible(e.kept); isRefusal(err) {
		_, e.Obstacle = domain.Explain(err)
		return nil
	}
	return err
}
