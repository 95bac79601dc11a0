package caseload

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A restore can set aside a data folder in which staff had saved work. That folder and the restored node are then two
// copies of each case, as the two ends of a transfer are, and the merger joins them. This file chooses the rows for
// it: those that only add to the case. A row that would end, replace or contradict something here is left for staff.

// ofTakeOver names the merge in the audit trail.
const ofTakeOver = "work from before a restore"

// TakenOverTables are the tables whose new rows MergeSavedWork can merge.
var TakenOverTables = []table.Name{
	table.Notes, table.Documents, table.Rounds, table.Allergies, table.Dangers,
	table.CareIncidents, table.Services, table.Visits, table.Conferences,
}

// A takeOver is the merge of the saved rows of one case.
type takeOver struct {
	*merger
	work restorestate.SetAsideWork

	transfer     domain.HandoffID // the one under way, whose other end must get the rows too
	settled      []int            // places in work.Entries
	chartChanged bool
}

// A savedRow is a decoded restorestate.SavedRow.
type savedRow[T any] struct {
	row   T
	entry int
}

// MergeSavedWork merges the saved rows of work into a case, with their authors, times and confidentiality. The contents of
// their documents must be stored under that case already. It returns the places in work.Entries that staff need not
// enter again, because the case has them now or they are marked as errors here. The same work again adds nothing.
func (cs *Cases) MergeSavedWork(tx domain.Tx, id domain.CaseID, work restorestate.SetAsideWork) (settled []int, _ error) {
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return nil, err
	}
	hasLeft := f.c.State == domain.HandedOver && !f.c.TakesAddenda
	if hasLeft || f.c.RegisteredInError() {
		return nil, nil
	}
	m, err := newMerger(f, cs.cfg.Balai, map[domain.DocumentID]string{})
	if err != nil {
		return nil, err
	}
	t := &takeOver{merger: m, work: work, transfer: f.transferUnderWay()}
	for _, part := range []func() error{
		t.takeNotes,
		t.takeDocuments,
		t.takeDoses,
		t.takeAllergies,
		t.takeRecords,
		t.takeDangers, // after the notes and incidents to which they point
		func() error { return t.retractions(nil) },
	} {
		if err := part(); err != nil {
			return nil, err
		}
	}
	if !t.added {
		return t.settled, nil
	}
	return t.settled, t.finish()
}

func (t *takeOver) finish() error {
	if t.chartChanged {
		if err := t.noteChartRestored(); err != nil {
			return err
		}
	}
	if err := t.Save(true); err != nil {
		return err
	}
	return t.record(t.tx, domain.Actor{Via: "node"}, domain.AddToCase, ofTakeOver, t.c)
}

// savedRows returns the saved rows of one table, oldest first. A row that is marked as an error here is settled and left out.
func savedRows[T any](t *takeOver, of stored.Table[T]) (list []savedRow[T], _ error) {
	for _, saved := range t.work.Saved {
		if t.work.Entries[saved.Entry].Kind != string(of.Name) {
			continue
		}
		isError, err := IsRetracted(t.tx, t.c.ID, of.Name, saved.ID)
		if err != nil {
			return nil, err
		}
		if isError {
			t.settle(saved.Entry)
			continue
		}
		var row T
		if err := json.Unmarshal(saved.Row, &row); err != nil {
			return nil, fmt.Errorf("read a saved row of %s: %w", of.Name, err)
		}
		list = append(list, savedRow[T]{row, saved.Entry})
	}
	return list, nil
}

func (t *takeOver) settle(entry int) { t.settled = append(t.settled, entry) }

func (t *takeOver) hasRow(in table.Name, id string) (bool, error) {
	return stored.Has(t.tx, in, t.c.ID, id)
}

func (t *takeOver) takeNotes() error {
	saved, err := savedRows(t, domain.NotesTable)
	if err != nil {
		return err
	}
	for _, s := range saved {
		n := s.row
		conflicts, err := t.correctionConflicts(n)
		if err != nil {
			return err
		}
		if conflicts {
			continue
		}
		if t.transfer != "" {
			n.Addendum, n.Handoff, n.Epoch = true, t.transfer, t.c.Epoch
		}
		if err := t.notes([]domain.Note{n}); err != nil {
			return err
		}
		t.settle(s.entry)
	}
	return nil
}

// correctionConflicts reports whether n corrects a note that is not here, or that has another correction here.
// The first may have been marked as an error, and n would bring its words back.
func (t *takeOver) correctionConflicts(n domain.Note) (bool, error) {
	if n.Corrects == "" {
		return false, nil
	}
	all, err := domain.NotesTable.Rows(t.tx, t.c.ID)
	hasOriginal := slices.ContainsFunc(all, func(other domain.Note) bool { return other.ID == n.Corrects })
	hasRival := slices.ContainsFunc(all, func(other domain.Note) bool { return other.Corrects == n.Corrects && other.ID != n.ID })
	return !hasOriginal || hasRival, err
}

func (t *takeOver) takeDocuments() error {
	saved, err := savedRows(t, domain.DocumentsTable)
	if err != nil {
		return err
	}
	for _, s := range saved {
		d := s.row
		if t.transfer != "" {
			d.Addendum, d.Handoff, d.Epoch = true, t.transfer, t.c.Epoch
		}
		t.blobs[d.ID] = d.Blob
		if err := t.document(d); err != nil {
			return err
		}
		t.settle(s.entry)
	}
	return nil
}

// mergeRecord gives one record to the merger.
func mergeRecord[T care.Checked](t *takeOver, in stored.Table[care.Record[T]], r care.Record[T]) error {
	if t.transfer != "" {
		r.Handoff = t.transfer
	}
	return t.careRecord(care.KindOf(in.Name), care.Record[care.Checked]{
		ID: r.ID, By: r.By, Balai: r.Balai, Written: r.Written, Handoff: r.Handoff, Version: r.Version, Data: r.Data, Ends: r.Ends,
	})
}

// takeRecordsIf merges those saved records of a table that onlyAdds accepts.
func takeRecordsIf[T care.Checked](t *takeOver, in stored.Table[care.Record[T]], onlyAdds func(T) (bool, error)) error {
	saved, err := savedRows(t, in)
	if err != nil {
		return err
	}
	for _, s := range saved {
		isTaken, err := onlyAdds(s.row.Data)
		if err != nil {
			return err
		}
		if !isTaken {
			continue
		}
		if err := mergeRecord(t, in, s.row); err != nil {
			return err
		}
		t.settle(s.entry)
	}
	return nil
}

func always[T any](T) (bool, error) { return true, nil }

func (t *takeOver) takeRecords() error {
	if err := takeRecordsIf(t, care.CareIncidentsTable, always[care.Incident]); err != nil {
		return err
	}
	if err := takeRecordsIf(t, care.ConferencesTable, always[care.Conference]); err != nil {
		return err
	}
	tellsOfNoDeath := func(v care.Visit) (bool, error) { return v.Died == "", nil }
	if err := takeRecordsIf(t, care.VisitsTable, tellsOfNoDeath); err != nil {
		return err
	}
	return takeRecordsIf(t, care.ServicesTable, t.serviceOnlyAdds)
}

// serviceOnlyAdds refuses aid, which has a log of its own and may be in a signed report, and a service that belongs to a
// course or to a goal which this node may lack.
func (t *takeOver) serviceOnlyAdds(s care.Service) (bool, error) {
	if s.IsAid() || s.Course != "" {
		return false, nil
	}
	if s.Goal == "" {
		return true, nil
	}
	faults, err := t.inPlan("goal", s.Goal)
	return len(faults) == 0, err
}

// takeDangers takes each new sign, unless it was lowered as a slip. It takes a lowering only together with all its
// signs, so that no mark which stands here is lowered.
func (t *takeOver) takeDangers() error {
	saved, err := savedRows(t, care.DangersTable)
	if err != nil {
		return err
	}
	var file DangerFile
	if err := file.read(t.tx, episodeSigns{of: t.c}); err != nil {
		return err
	}
	isNew := map[string]bool{}
	for _, s := range saved {
		if sign := s.row.Data.Raised; sign != nil {
			isNew[sign.ID] = !slices.ContainsFunc(file.episodes[0].signs, func(here danger.Sign) bool { return here.ID == sign.ID })
		}
	}
	isSlip := map[string]bool{}
	for _, s := range saved {
		if l := s.row.Data.Lowered; l != nil && l.Reason == danger.Slip {
			for _, id := range l.Signs {
				isSlip[id] = true
			}
		}
	}
	return takeRecordsIf(t, care.DangersTable, func(e danger.Entry) (bool, error) {
		switch {
		case e.Raised != nil:
			return !isSlip[e.Raised.ID], nil
		case e.Lowered != nil:
			return !slices.ContainsFunc(e.Lowered.Signs, func(id string) bool { return !isNew[id] || isSlip[id] }), nil
		case e.Handled != nil && e.Handled.Task != "": // the task is not taken over, and the incident must not look finished
			return false, nil
		case e.Handled != nil:
			return t.hasIncident(e.Handled.Incident)
		}
		return t.hasIncident(e.Reported)
	})
}

func (t *takeOver) hasIncident(id string) (bool, error) {
	isNote, err := t.hasRow(table.Notes, id)
	if err != nil {
		return false, err
	}
	if isNote {
		return true, nil
	}
	return t.hasRow(table.CareIncidents, id)
}

// noteChartRestored has the nurses and the lead told. Doses and allergies count in all cases of the person, but a
// case must not learn of a confidential one.
func (t *takeOver) noteChartRestored() error {
	cases, err := domain.CasesIncludingConfidential(t.tx, t.c)
	if err != nil {
		return err
	}
	for _, c := range cases {
		file, err := personFileOf(t.tx, c)
		if err != nil {
			return err
		}
		if !c.InCare() || !t.c.Among(file.Known()) {
			continue
		}
		if err := t.caseIn(t.tx, c, "").changeReview(func(row *reviewRow) { row.ChartRestored = t.now }); err != nil {
			return err
		}
	}
	return nil
}

// ChartRestoredAt returns when doses or allergies from before a restore last came into the chart of a case, or zero.
// The caller has asked the authorizer.
func ChartRestoredAt(tx domain.Tx, id domain.CaseID) (time.Time, error) {
	row, err := reviewRowOf(tx, id)
	return row.ChartRestored, err
}
