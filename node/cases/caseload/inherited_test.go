package caseload_test

import (
	"encoding/json"
	"reflect"
	"slices"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/forms"
)

// nothingToEnd are the travelling tables whose rows are complete when they are written.
var nothingToEnd = map[table.Name]string{
	table.Cases:       "the case itself is closed, which each test below does last",
	table.Persons:     "claims are only added",
	table.Retractions: "history",
	table.Steps:       "history",
	table.Notes:       "a later note corrects one",
	table.Documents:   "a file as it was given",
	table.FormsThere:  "the questions of a form",
	table.FormAnswers: "only added; the sheet is what is signed",
	table.Letters:     "only signed ones travel",
	table.Conferences: "a meeting that took place",
	table.Services:    "a service that was given",
	table.Discharges:  "the record of an end",
	table.Visits:      "a visit that took place",
	loans:             "travels in the tests of this package only",
}

// An openRecord is something that one balai begins and the next has to end.
type openRecord struct {
	table  table.Name
	name   string
	begin  func(t *testing.T, d *desk, id domain.CaseID)
	end    func(t *testing.T, d *desk, file caseload.Bundle) // nil: the arrival ends it
	isOpen func(file caseload.Bundle) bool
}

func hasRecord[T any](list []care.Record[T], is func(T) bool) bool {
	return slices.ContainsFunc(list, func(r care.Record[T]) bool { return is(r.Data) })
}

// openSheetRecord is a record of a sheet that is ended by an edit.
func openSheetRecord[T care.Checked](
	in table.Name, name string, sheet func(*care.Sheets) care.Sheet[T], of func(care.Care) []care.Record[T], data T, end func(*T), isOpen func(T) bool,
) openRecord {
	return openRecord{
		table: in, name: name,
		begin: func(t *testing.T, d *desk, id domain.CaseID) {
			_, err := sheet(&d.Care().Sheets).Add(ctx, worker, id, data)
			ok(t, err)
		},
		end: func(t *testing.T, d *desk, file caseload.Bundle) {
			r := of(file.Care)[0]
			end(&r.Data)
			_, err := sheet(&d.Care().Sheets).Edit(ctx, worker, file.Case.ID, r.ID, r.Version, r.Data)
			ok(t, err)
		},
		isOpen: func(file caseload.Bundle) bool { return hasRecord(of(file.Care), isOpen) },
	}
}

func openProvision(name string, p care.Provision, last string) openRecord {
	return openSheetRecord(table.Provisions, name, func(s *care.Sheets) care.Sheet[care.Provision] { return s.Provisions },
		func(c care.Care) []care.Record[care.Provision] { return care.CurrentProvisions(c.Provisions) },
		p, func(p *care.Provision) { p.State = last }, care.Provision.IsUnderWay)
}

func approveDraft(t *testing.T, d *desk, id domain.CaseID, version uint64) {
	t.Helper()
	p, err := d.Care().EditPlan(ctx, worker, id, version, care.PlanHead{WithPerson: true})
	ok(t, err)
	_, err = d.Care().ApprovePlan(ctx, supervisor, id, p.Version)
	ok(t, err)
}

func draftPlan(t *testing.T, d *desk, id domain.CaseID) {
	t.Helper()
	_, err := d.Care().PutGoal(ctx, worker, id, 0, aGoal())
	ok(t, err)
}

func endGoals(t *testing.T, d *desk, file caseload.Bundle) {
	t.Helper()
	plan := care.PlanOf(d.export(t, file.Case.ID).Care.Plans).Current
	_, err := d.Care().EndGoal(ctx, worker, file.Case.ID, plan.Version, plan.Data.Goals[0].ID, care.GoalResult{Outcome: "tercapai"})
	ok(t, err)
}

const beginDay = "2026-03-02"

var openRecords = []openRecord{
	{
		table: table.Plans, name: "goal",
		begin: func(t *testing.T, d *desk, id domain.CaseID) {
			draftPlan(t, d, id)
			approveDraft(t, d, id, 1)
		},
		end: endGoals,
		isOpen: func(file caseload.Bundle) bool {
			return care.PlanOf(file.Care.Plans).Current.Data.Goals[0].Outcome == ""
		},
	},
	{
		table: table.Plans, name: "draft", begin: draftPlan,
		end: func(t *testing.T, d *desk, file caseload.Bundle) {
			approveDraft(t, d, file.Case.ID, file.Care.Plans[0].Version)
			endGoals(t, d, file)
		},
		isOpen: func(file caseload.Bundle) bool { return care.PlanOf(file.Care.Plans).Draft != nil },
	},
	{
		table: table.Tasks, name: "task",
		begin: func(t *testing.T, d *desk, id domain.CaseID) {
			_, err := d.Care().AddTask(ctx, worker, id, care.Task{What: "Antar ke puskesmas", Due: beginDay})
			ok(t, err)
		},
		end: func(t *testing.T, d *desk, file caseload.Bundle) {
			_, err := d.Care().FinishTask(ctx, worker, file.Case.ID, file.Care.Tasks[0].ID, "sudah")
			ok(t, err)
		},
		isOpen: func(file caseload.Bundle) bool {
			return hasRecord(file.Care.Tasks, func(x care.Task) bool { return x.Done.IsZero() })
		},
	},
	{
		table: table.Stays, name: "stay",
		begin: func(t *testing.T, d *desk, id domain.CaseID) {
			dormitory, err := d.Care().PutDormitory(ctx, supervisor, 0, care.Dormitory{Name: "Melati", Beds: []care.Bed{{Name: "A1"}}})
			ok(t, err)
			stay, err := d.Care().Admit(ctx, worker, id, care.Admission{Bed: dormitory.Beds[0].ID, From: beginDay})
			ok(t, err)
			_, err = d.Care().GoAway(ctx, worker, id, stay.Version, care.Absence{Kind: "rumah sakit", From: beginDay}, false)
			ok(t, err)
		},
		isOpen: func(file caseload.Bundle) bool {
			return hasRecord(file.Care.Stays, func(s care.Stay) bool { return s.Until == "" || s.NowAway() != nil })
		},
	},
	openProvision("device", care.Provision{Kind: care.ProvisionAid, Item: "kruk", State: care.Asked, Since: beginDay}, care.HandedOver),
	openProvision("training", care.Provision{Kind: care.ProvisionTraining, Item: "menjahit", State: "mengikuti", Since: beginDay}, "berhenti"),
	openSheetRecord(table.CivilPapers, "paper", func(s *care.Sheets) care.Sheet[care.CivilPaper] { return s.Civil },
		func(c care.Care) []care.Record[care.CivilPaper] { return care.CurrentPapers(c.Civil) },
		care.CivilPaper{Kind: "ktp", State: "diajukan", Since: beginDay},
		func(p *care.CivilPaper) { p.State = "terbit" }, care.CivilPaper.IsUnderWay),
	openSheetRecord(table.Programmes, "proposal", func(s *care.Sheets) care.Sheet[care.Programme] { return s.Programmes },
		func(c care.Care) []care.Record[care.Programme] { return care.CurrentProgrammes(c.Programmes) },
		care.Programme{Code: "PKH", State: "diusulkan", Seen: beginDay},
		func(p *care.Programme) { p.State = "diterima" }, care.Programme.IsUnderWay),
	openSheetRecord(table.CareIncidents, "incident", func(s *care.Sheets) care.Sheet[care.Incident] { return s.Incidents },
		func(c care.Care) []care.Record[care.Incident] { return c.Incidents },
		care.Incident{Day: beginDay, Kind: "sakit", Account: "demam"},
		func(i *care.Incident) { i.Done = "sudah sembuh" }, func(i care.Incident) bool { return i.Done == "" }),
	openSheetRecord(table.Members, "member", func(s *care.Sheets) care.Sheet[care.HouseholdMember] { return s.Members },
		func(c care.Care) []care.Record[care.HouseholdMember] { return c.Members },
		care.HouseholdMember{Name: "Sumi", Role: "spouse", Since: "2026-01-05"},
		func(m *care.HouseholdMember) { m.Until = beginDay }, func(m care.HouseholdMember) bool { return m.Until == "" }),
	{
		table: table.Consents, name: "consent",
		begin: func(t *testing.T, d *desk, id domain.CaseID) {
			_, err := d.AddConsent(ctx, worker, id, domain.Consent{Scope: domain.ForProcessing, Purpose: "layanan", How: "written", GivenBy: "person"})
			ok(t, err)
		},
		end: func(t *testing.T, d *desk, file caseload.Bundle) {
			_, err := d.WithdrawConsent(ctx, worker, file.Case.ID, file.Consents[0].ID)
			ok(t, err)
		},
		isOpen: func(file caseload.Bundle) bool { return file.Consents[0].Withdrawn.IsZero() },
	},
	{
		table: table.FormSheets, name: "unsigned form",
		begin: func(t *testing.T, d *desk, id domain.CaseID) {
			s, err := d.Forms().Begin(ctx, worker, id, forms.Rapid)
			ok(t, err)
			view, err := d.Forms().Sheet(ctx, worker, id, s.ID)
			ok(t, err)
			for _, part := range view.Form.Sections {
				_, err := d.Forms().Save(ctx, worker, id, s.ID, part.Key, 0, filledIn(part, view.Form))
				ok(t, err)
			}
		},
		end: func(t *testing.T, d *desk, file caseload.Bundle) {
			_, err := d.Forms().Sign(ctx, worker, file.Case.ID, file.Filled.Sheets[0].ID, forms.Signature{Profession: forms.SocialWorker})
			ok(t, err)
		},
		isOpen: func(file caseload.Bundle) bool { return file.Filled.Sheets[0].Ended().IsZero() },
	},
}

func TestEveryTravellingTableSaysHowItsRowsEnd(t *testing.T) {
	for _, declared := range table.All() {
		ends := slices.ContainsFunc(openRecords, func(o openRecord) bool { return o.table == declared.Name })
		if kind := care.KindOf(declared.Name); kind.Complete || kind.FollowsCustody {
			continue
		}
		if _, complete := nothingToEnd[declared.Name]; declared.Travels() != (ends != complete) {
			t.Errorf("table %q: if it travels, show in openRecords how the next balai ends a row (see care.Lasting), or say in nothingToEnd why not", declared.Name)
		}
	}
}

// moved hands a case over, and returns its id at the other balai.
func moved(t *testing.T, from, to *desk, id domain.CaseID, h domain.HandoffID, epoch uint64) domain.CaseID {
	t.Helper()
	b := offered(t, from, id, h, to.conf.Balai)
	there := to.apply(t, to.adopt(b, to.arrival(t, from, b, h)))
	to.apply(t, to.takeOver(there.ID, h, epoch))
	from.apply(t, from.handOver(id, h, to.conf.Balai, epoch))
	return there.ID
}

// sendLate lets a balai that has handed a case over send all that it has of it, as one does whose disk
// was set back. Each record of care in it was written once more.
func sendLate(t *testing.T, from, to *desk, id, there domain.CaseID, file caseload.Bundle) {
	t.Helper()
	var tables map[string][]map[string]any
	more := file.Care.More
	file.Care.More = nil
	raw, err := json.Marshal(file.Care)
	ok(t, err)
	ok(t, json.Unmarshal(raw, &tables))
	for _, rows := range tables {
		for _, row := range rows {
			version, _ := row["version"].(float64)
			row["version"] = version + 1
		}
	}
	raw, err = json.Marshal(tables)
	ok(t, err)
	var late caseload.Addenda
	ok(t, from.store.View(func(tx domain.Tx) (err error) {
		late, err = surely(from.Export(tx, domaintest.Release(tx, id))).Addenda(tx, caseload.Owed{Handoff: h1, Since: start})
		return err
	}))
	late.Care = care.Care{More: more}
	ok(t, json.Unmarshal(raw, &late.Care))
	ok(t, to.store.Update(ctx, func(tx domain.Tx) error { return to.Attach(tx, there, from.conf.Balai, late, nil) }))
}

func TestTheNextBalaiEndsEveryRecordAndTheEndHolds(t *testing.T) {
	for _, o := range openRecords {
		t.Run(o.name, func(t *testing.T) {
			srk, mgl := newDesk(t, "SRK", wib), newDesk(t, "MGL", wib)
			id := opened(t, srk, named("Paimin")).ID
			o.begin(t, srk, id)
			sent := srk.export(t, id)
			if !o.isOpen(sent) {
				t.Fatal("it is not open to begin with")
			}
			mgl.at(srk.now())
			there := moved(t, srk, mgl, id, h1, 1)
			if o.end != nil {
				o.end(t, mgl, mgl.export(t, there))
			}
			if o.isOpen(mgl.export(t, there)) {
				t.Fatal("it is still open")
			}
			sendLate(t, srk, mgl, id, there, sent)
			if o.isOpen(mgl.export(t, there)) {
				t.Fatal("a late addendum opened it again")
			}
			srk.at(mgl.now())
			moved(t, mgl, srk, there, h2, 2)
			back := srk.export(t, id)
			if o.isOpen(back) {
				t.Fatal("it is open again after the case came back")
			}
			d := care.Discharge{Reason: "tujuan tercapai", Outcome: "tercapai", Destination: "rumah", After: "kunjungan"}
			_, err := srk.Care().Discharge(ctx, worker, id, back.Case.Version, d)
			ok(t, err)
		})
	}
}

func TestTheNextBalaiChangesNoWordOfTheOneBefore(t *testing.T) {
	srk, mgl := newDesk(t, "SRK", wib), newDesk(t, "MGL", wib)
	id := opened(t, srk, named("Paimin")).ID
	plan, err := srk.Care().PutGoal(ctx, worker, id, 0, aGoal())
	ok(t, err)
	plan, err = srk.Care().PutGoal(ctx, worker, id, plan.Version, aGoal())
	ok(t, err)
	approveDraft(t, srk, id, plan.Version)
	endGoals(t, srk, srk.export(t, id))
	_, err = srk.Care().Incidents.Add(ctx, worker, id, care.Incident{Day: beginDay, Kind: "sakit", Account: "demam", Told: "keluarga"})
	ok(t, err)
	_, err = srk.Care().Civil.Add(ctx, worker, id, care.CivilPaper{Kind: "ktp", State: "diajukan", Since: beginDay})
	ok(t, err)
	there, k := moved(t, srk, mgl, id, h1, 1), mgl.Care()
	came := mgl.export(t, there).Care

	plan = came.Plans[0]
	theirs, open := plan.Data.Goals[0].ID, plan.Data.Goals[1].ID
	for _, outcome := range []string{"tidak", "sebagian"} { // the second corrects a slip
		plan, err = k.EndGoal(ctx, worker, there, plan.Version, open, care.GoalResult{Outcome: outcome})
		ok(t, err)
	}
	if plan.Balai != "SRK" || care.EnderOf(plan, open) != "MGL" || care.EnderOf(plan, theirs) != "SRK" ||
		plan.Data.Goals[1].Outcome != "sebagian" {
		t.Errorf("the plan is %+v", plan)
	}
	_, err = k.EndGoal(ctx, worker, there, plan.Version, theirs, care.GoalResult{Outcome: "tidak"})
	kind(t, err, domain.Conflict)
	_, err = k.EndGoal(ctx, worker, there, plan.Version-1, open, care.GoalResult{Outcome: "tidak"})
	kind(t, err, domain.Conflict)

	incident := came.Incidents[0]
	for _, change := range []func(*care.Incident){func(i *care.Incident) { i.Account = "jatuh" }, func(i *care.Incident) { i.Told = "polisi" }} {
		data := incident.Data
		change(&data)
		_, err = k.Incidents.Edit(ctx, worker, there, incident.ID, incident.Version, data)
		kind(t, err, domain.Conflict)
	}

	paper := came.Civil[0]
	issued := care.CivilPaper{Kind: "ktp", State: "terbit", Since: beginDay}
	own, err := k.Civil.Edit(ctx, worker, there, paper.ID, paper.Version, issued)
	ok(t, err)
	if papers := mgl.export(t, there).Care.Civil; own.Balai != "MGL" || len(papers) != 2 || !reflect.DeepEqual(papers[0], paper) {
		t.Errorf("the papers are %+v", papers)
	}
	_, err = k.Civil.Edit(ctx, worker, there, paper.ID, paper.Version, issued) // the same form sent by a colleague
	kind(t, err, domain.Conflict)
}

func TestATaskThatIsDoneWhileOnOfferArrivesDone(t *testing.T) {
	srk, mgl := newDesk(t, "SRK", wib), newDesk(t, "MGL", wib)
	id := opened(t, srk, named("Paimin")).ID
	task, err := srk.Care().AddTask(ctx, worker, id, care.Task{What: "Antar ke puskesmas", Due: beginDay})
	ok(t, err)
	b := offered(t, srk, id, h1, "MGL")
	there := mgl.apply(t, mgl.adopt(b, mgl.arrival(t, srk, b, h1)))
	_, err = srk.Care().FinishTask(ctx, worker, id, task.ID, "sudah")
	ok(t, err)
	late := caseload.Addenda{Handoff: h1, Care: srk.export(t, id).Care.Addenda()}
	ok(t, mgl.store.Update(ctx, func(tx domain.Tx) error { return mgl.Attach(tx, there.ID, "SRK", late, nil) }))
	if got := mgl.export(t, there.ID).Care.Tasks[0].Data; got.Result != "sudah" {
		t.Errorf("it arrives as %+v", got)
	}
}
