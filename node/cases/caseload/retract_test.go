package caseload_test

import (
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
	"serasi/node/domain/staffing"
)

const wrongWord = "Zqkeliru"

var undo = caseload.RetractionReview{Undo: true}

func inError[ID ~string](entry ID) caseload.NewRetraction {
	return caseload.NewRetraction{Entry: string(entry), Reason: revocation.WrongPerson}
}

// retractNewest marks the newest entry of a table.
func retractNewest(cs *caseload.Cases, by domain.Actor, id domain.CaseID, t table.Name) caseload.Retraction {
	entry := surely(cs.Entries(ctx, by, id, caseload.EntryQuery{Kind: t})).Items[0]
	return surely(cs.Retract(ctx, by, id, inError(entry.ID)))
}

func (d *desk) bringBack(id domain.CaseID, r caseload.Retraction) {
	surely(d.ReviewRetraction(ctx, worker, id, r.ID, undo))
	surely(d.ReviewRetraction(ctx, supervisor, id, r.ID, undo))
}

// tablesWith names the tables in which a word is stored.
func (d *desk) tablesWith(word string) string {
	var names []table.Name
	for _, t := range table.All() {
		rows := surely(stored.In(d.store.View, func(tx domain.Tx) ([]json.RawMessage, error) {
			return stored.JSON(t.Name).Where(tx, func(row json.RawMessage) bool { return strings.Contains(string(row), word) })
		}))
		if len(rows) > 0 {
			names = append(names, t.Name)
		}
	}
	return domain.JoinCodes(names)
}

func (d *desk) putRow(t *testing.T, name table.Name, of domain.CaseID, id string, row any) {
	ok(t, d.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(name, string(of), id, row) }))
}

func (d *desk) wrongDocument(id domain.CaseID) domain.Document {
	return surely(d.AddDocument(ctx, worker, id, domain.Document{Kind: "medical", Title: wrongWord}, strings.NewReader("Hasil lab")))
}

// writeWrongRow writes a row with wrongWord into any table of a case file.
func (d *desk) writeWrongRow(t *testing.T, name table.Name, c domain.CaseID) {
	row, at := id[string]("7"), d.now()
	switch name {
	case table.Persons:
		_, _, err := d.AddClaims(ctx, worker, c, []domain.IdentityDetail{{Kind: domain.DetailAlias, Value: wrongWord}})
		ok(t, err)
	case table.Notes:
		surely(d.AddNote(ctx, worker, c, domain.Note{Kind: "progress", Text: wrongWord}))
	case table.Documents:
		d.wrongDocument(c)
	case table.Consents:
		surely(d.AddConsent(ctx, worker, c, domain.Consent{Scope: "processing", Purpose: wrongWord, How: "written", GivenBy: "person"}))
	case table.Steps:
		d.putRow(t, name, c, row, domain.HistoryEntry{ID: row, At: at, Balai: "SRK", What: domain.WasEdited, Words: wrongWord})
	case table.Letters:
		d.putRow(t, name, c, row, letter.Letter{ID: letter.ID(row), Balai: "MGL", Created: at, Parts: []letter.Part{{Text: wrongWord}}})
	case table.FormSheets, table.FormAnswers:
		sheet := surely(d.Forms().Begin(ctx, worker, c, "F3"))
		surely(d.Forms().Save(ctx, worker, c, sheet.ID, "psikologis", 0, forms.Values{"trauma": {wrongWord}}))
	case table.Stays:
		d.putRow(t, name, c, row, care.Record[care.Stay]{ID: care.ID(row), Balai: "MGL", Written: at, Data: care.Stay{Place: wrongWord}})
	default:
		data := map[string]any{"item": wrongWord}
		if name == table.Rounds {
			data = map[string]any{"doses": []care.Dose{{What: wrongWord}}}
		}
		d.putRow(t, name, c, row, care.Record[any]{ID: care.ID(row), Case: c, Balai: "SRK", Written: at, Data: data})
	}
}

func TestEveryTableOfTheFileCanBeRetracted(t *testing.T) {
	withoutEntries := map[table.Name]string{
		table.Cases:       "its fields are edited, and a wrong case is erased",
		table.FormsThere:  "questions, and nothing of a person",
		table.Retractions: "a retraction is undone",
	}
	for _, declared := range table.All() {
		if !declared.Travels() || withoutEntries[declared.Name] != "" {
			continue
		}
		t.Run(string(declared.Name), func(t *testing.T) {
			d := newDesk(t, "SRK", wib)
			c := opened(t, d, named("Lestari")).ID
			d.writeWrongRow(t, declared.Name, c)
			before := d.tablesWith(wrongWord)

			first := retractNewest(d.Cases, worker, c, declared.Name)
			same(t, d.tablesWith(wrongWord), "retracted rows")
			same(t, d.tablesWith("Salah input: "+caseload.EntryTitle(declared.Name)+", milik orang lain"), "steps")
			d.bringBack(c, first)
			same(t, d.tablesWith(wrongWord), before)

			second := retractNewest(d.Cases, worker, c, declared.Name)
			d.at(second.Until.Add(-time.Hour))
			ok(t, d.SweepRetracted(ctx))
			same(t, d.tablesWith(wrongWord), "retracted rows")
			d.at(second.At.AddDate(0, 0, 30))
			ok(t, d.SweepRetracted(ctx))
			same(t, d.tablesWith(wrongWord), "")
			_, err := d.ReviewRetraction(ctx, supervisor, c, second.ID, undo)
			if !errors.Is(err, domain.Conflict) || d.blobs.count() > 0 {
				t.Errorf("after 30 days: %v, with %d blobs", err, d.blobs.count())
			}
		})
	}
}

func TestALegalHoldKeepsWhatWasRetracted(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d).ID
	r := surely(d.Retract(ctx, worker, c, inError(d.wrongDocument(c).ID)))
	d.putRow(t, table.Holds, c, string(c), privacy.Hold{})
	d.at(r.At.AddDate(1, 0, 0))
	ok(t, d.SweepRetracted(ctx))
	d.bringBack(c, r)
	same(t, d.tablesWith(wrongWord), "documents")
}

func TestTheAuthorRetractsAndTwoPeopleUndo(t *testing.T) {
	w := newCareTeam(t)
	lead, nurse, c := w.staff[domain.Worker], w.staff[staffing.Nurse], w.c.ID
	allergy := surely(w.Medicines().SetAllergies(ctx, nurse, c, 0, "amoksisilin"))
	_, err := w.Retract(ctx, lead, c, inError(allergy.ID))
	kind(t, err, domain.Forbidden)
	_, err = w.Retract(ctx, w.staff[staffing.Carer], c, inError(allergy.ID))
	kind(t, err, domain.NotFound)
	_, err = w.Retract(ctx, nurse, c, caseload.NewRetraction{Entry: string(allergy.ID)})
	fault(t, err, "reason")

	r := surely(w.Retract(ctx, nurse, c, inError(allergy.ID)))
	same(t, surely(w.Retract(ctx, nurse, c, inError(allergy.ID))).ID, r.ID)
	w.prescribe("Amoksisilin", "07:00")
	head := w.hire("kepala", domain.Head, "")
	w.clock(8, 9, 0)
	same(t, w.tasks(head, "retraction"), "retraction review")
	_, err = w.ReviewRetraction(ctx, nurse, c, r.ID, caseload.RetractionReview{})
	kind(t, err, domain.Forbidden)
	surely(w.ReviewRetraction(ctx, head, c, r.ID, caseload.RetractionReview{}))
	same(t, w.tasks(head, "retraction"), "")

	for range 2 {
		same(t, surely(w.ReviewRetraction(ctx, nurse, c, r.ID, undo)).State, "undo asked")
	}
	_, err = w.ReviewRetraction(ctx, lead, c, r.ID, undo)
	kind(t, err, domain.Forbidden)
	same(t, w.tasks(head, "retraction"), "retraction undo")
	same(t, surely(w.ReviewRetraction(ctx, head, c, r.ID, undo)).State, "undone")
	_, err = w.Medicines().Add(ctx, nurse, c, prescription("Amoksisilin", "19:00"))
	fault(t, err, "despiteAllergy")

	w.prescribe("Tenofovir", "07:00")
	if seen := surely(w.Entries(ctx, head, c, caseload.EntryQuery{Kind: table.Medicines})).Items; len(seen) != 1 {
		t.Errorf("without the grant the head sees %+v", seen)
	}
}

func TestARetractedNIKLeavesAllCasesOfThePerson(t *testing.T) {
	const nik = "3372014504490001"
	d := newDesk(t, "SRK", wib)
	old := opened(t, d, named("Tanpa Nika")).ID
	_, _, err := d.AddClaims(ctx, worker, old, []domain.IdentityDetail{{Kind: domain.DetailNIK, Value: nik}})
	ok(t, err)
	episode(t, d, old, nil, domain.IdentityDetail{Kind: domain.DetailNIK, Value: nik})
	r := retractNewest(d.Cases, worker, old, table.Persons)
	same(t, d.tablesWith(nik), "retracted rows")
	if found := d.index.Find(domain.Query{Text: nik, Limit: 9}); len(found) > 0 {
		t.Errorf("the number still finds %v", found)
	}
	d.bringBack(old, r)
	same(t, d.tablesWith(nik), "persons")
}

func TestAMarkOfDangerGoesWithItsAnswer(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d, named("Lestari")).ID
	sheet := surely(d.Forms().Begin(ctx, worker, c, "F2")).ID
	mark := func() danger.Mark { return surely(d.Get(ctx, worker, c)).Danger }
	answer := func(version uint64) {
		surely(d.Forms().Save(ctx, worker, c, sheet, "keselamatan", version, forms.Values{"bunuh_diri": {"rencana"}}))
		if !mark().Stands() {
			t.Fatalf("the answer after version %d marks nobody", version)
		}
	}
	answer(0)
	retractNewest(d.Cases, worker, c, table.FormAnswers)
	if mark().Stands() {
		t.Fatal("the mark has outlived its answer")
	}
	answer(1)
	slip := danger.Lowering{Signs: []string{mark().Signs[0].ID}, Reason: danger.Slip, Words: "Tertukar orang"}
	surely(d.LowerDanger(ctx, supervisor, c, slip))
	retractNewest(d.Cases, worker, c, table.FormAnswers)
	answer(2)
}

func TestTheStageGoesBackWithItsWork(t *testing.T) {
	s := staged(t, time.Time{})
	complete(t, s.desk, s.ID, forms.Rapid)
	s.agree(time.Time{})
	s.stands(domain.Assessment, domain.Assessed)
	r := retractNewest(s.Cases, worker, s.ID, table.FormSheets)
	s.stands(domain.Access, domain.RapidAssessed)
	s.bringBack(s.ID, r)
	s.stands(domain.Assessment, domain.Assessed)
	retractNewest(s.Cases, worker, s.ID, table.Consents)
	s.stands(domain.Agreement, domain.Agreed)
}

func TestARetractedStayFreesItsBed(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	_, dormitory := asylum(t, d.Care())
	wrong, right := opened(t, d).ID, opened(t, d).ID
	bed := care.Admission{Bed: dormitory.Beds[0].ID, From: "2026-03-02"}
	surely(d.Care().Admit(ctx, worker, wrong, bed))
	d.bringBack(wrong, retractNewest(d.Cases, worker, wrong, table.Stays))
	_, err := d.Care().Admit(ctx, worker, right, bed)
	kind(t, err, domain.Conflict)

	r := retractNewest(d.Cases, worker, wrong, table.Stays)
	surely(d.Care().Admit(ctx, worker, right, bed))
	d.bringBack(wrong, r)
	if file := d.export(t, wrong); file.Care.Stays[0].Data.Until == "" || len(file.Check()) > 0 {
		t.Errorf("two people have one bed: %+v, %v", file.Care.Stays, file.Check())
	}
}

func TestANoteOrDocumentMovesToTheRightCase(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	wrong, right := opened(t, d, named("Lestari")).ID, opened(t, d, named("Bambang")).ID
	incident := surely(d.ReportIncident(ctx, worker, wrong, caseload.IncidentReport{Event: "sakit", Account: wrongWord, Serious: true}))
	for _, in := range []caseload.NewRetraction{inError(d.wrongDocument(wrong).ID), inError(incident.Note)} {
		for _, in.MoveTo = range []string{"SRK-1999-00001", string(wrong)} {
			_, err := d.Retract(ctx, worker, wrong, in)
			fault(t, err, "moveTo")
		}
		in.MoveTo = string(right)
		surely(d.Retract(ctx, worker, wrong, in))
	}
	from, to := surely(d.Get(ctx, worker, wrong)), surely(d.Get(ctx, worker, right))
	if from.Notes+from.Documents > 0 || from.Danger.Stands() || to.Notes != 1 || !to.Danger.Stands() {
		t.Errorf("moved from %+v\nto %+v", from, to)
	}
	_, content, err := d.OpenDocument(ctx, worker, right, d.export(t, right).Documents[0].ID)
	ok(t, err)
	same(t, string(surely(io.ReadAll(content))), "Hasil lab")
}

// An earlier release drops the retractions of a file, and refuses the notice.
func TestAFileComesBackFromABalaiThatMissedTheRetraction(t *testing.T) {
	mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
	c := opened(t, mgl, named("Lestari")).ID
	tables := []table.Name{table.Documents, table.Notes, table.Persons, table.FormSheets}
	for _, name := range tables {
		mgl.writeWrongRow(t, name, c)
	}
	there := moved(t, mgl, srk, c, h1, 2)
	for _, name := range tables {
		retractNewest(mgl.Cases, worker, c, name)
	}
	moved(t, srk, mgl, there, h2, 3)
	same(t, mgl.tablesWith(wrongWord), "retracted rows")
	moved(t, mgl, srk, c, id[domain.HandoffID]("9"), 4)
	same(t, srk.tablesWith(wrongWord), "retracted rows")
}

func TestNoFormerHolderRetractsWhatWasWrittenHereSince(t *testing.T) {
	mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
	c := moved(t, mgl, srk, opened(t, mgl, named("Lestari")).ID, h1, 2)
	forged := revocation.Retraction{ID: id[string]("9"), Balai: "MGL", At: srk.now(), Rows: []revocation.RowRef{
		revocation.RefOf(table.Documents, string(srk.wrongDocument(c).ID)), revocation.RefOf(table.Cases, string(c)),
	}}
	ok(t, srk.store.Update(ctx, func(tx domain.Tx) error {
		_, err := srk.TakeRetraction(tx, c, forged)
		return err
	}))
	if surely(srk.Get(ctx, worker, c)).Documents != 1 {
		t.Error("the document is gone")
	}
}

func TestEarlierVersionsOfANoteStayAtTheBalai(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d).ID
	old := surely(d.AddNote(ctx, worker, c, domain.Note{Kind: "progress", Text: wrongWord, FollowUp: wrongWord}))
	surely(d.AddNote(ctx, worker, c, domain.Note{Kind: "progress", Text: "Sudah benar", Corrects: old.ID}))
	file := d.export(t, c).InWords()
	if sent := string(surely(json.Marshal(file))); strings.Contains(sent, wrongWord) || len(file.Check()) > 0 {
		t.Errorf("%v in %s", file.Check(), sent)
	}
	same(t, d.tablesWith(wrongWord), "notes")

	version := surely(d.Retract(ctx, worker, c, inError(old.ID)))
	same(t, d.tablesWith(wrongWord)+"/"+d.tablesWith("Sudah benar"), "retracted rows/notes")
	whole := retractNewest(d.Cases, worker, c, table.Notes)
	d.bringBack(c, version)
	same(t, d.tablesWith(wrongWord), "retracted rows")
	d.bringBack(c, whole)
	if !slices.Contains(d.export(t, c).Notes, old) {
		t.Error("the earlier version has not come back whole")
	}
}
