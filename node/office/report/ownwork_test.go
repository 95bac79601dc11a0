package report_test

import (
	"encoding/json"
	"errors"
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
)

func putRecord[T any](w *world, c domain.Case, t table.Name, at domain.BalaiCode, data T) {
	r := care.Record[T]{ID: care.ID(w.id()), Case: c.ID, Balai: at, Written: w.now, Data: data}
	w.put(func(tx domain.Tx) error { return tx.Put(t, string(c.ID), string(r.ID), r) })
}

// arriving returns a case with all kinds of work by TMG, which this balai has accepted.
func (w *world) arriving() domain.Case {
	const day, sender = "2026-01-15", "TMG"
	c := w.client()
	w.put(func(tx domain.Tx) error {
		steps, err := domain.StepsTable.Rows(tx, c.ID)
		for _, s := range append(steps, domain.HistoryEntry{ID: w.id(), What: domain.WasMoved, Stage: domain.Planning, At: w.now}) {
			s.Balai = sender
			err = errors.Join(err, tx.Put(table.Steps, string(c.ID), s.ID, s))
		}
		for _, kind := range domain.NoteKinds {
			err = errors.Join(err, tx.Put(table.Notes, string(c.ID), w.id(), domain.Note{Kind: kind, At: w.now, Balai: sender}))
		}
		return err
	})
	putRecord(w, c, table.Services, sender, care.Service{Day: day, Component: "K1", Base: "harian"})
	putRecord(w, c, table.Stays, sender, care.Stay{Bed: "1", From: day})
	putRecord(w, c, table.Plans, sender, care.Plan{Approved: w.now})
	putRecord(w, c, table.Conferences, sender, care.Conference{Day: day})
	putRecord(w, c, table.Visits, sender, care.Visit{Day: day})
	putRecord(w, c, table.CareIncidents, sender, care.Incident{Day: day, Kind: "kekerasan"})
	putRecord(w, c, table.CivilPapers, sender, care.CivilPaper{Kind: "nik", State: "terbit", Since: day})
	putRecord(w, c, table.Programmes, sender, care.Programme{State: "diusulkan", Seen: day})
	putRecord(w, c, table.Provisions, sender, care.Provision{Kind: care.ProvisionAid, State: care.Asked, Since: day})
	putRecord(w, c, table.Provisions, sender, care.Provision{Kind: care.ProvisionTraining, State: "mengikuti", Since: day})
	w.step(&c, "2026-01-16 10:00", domain.Arriving, domain.HistoryEntry{What: domain.Came})
	return c
}

func TestABalaiCountsOnlyItsOwnWork(t *testing.T) {
	w := newWorld(t)
	w.house()
	only := func(want figures) {
		t.Helper()
		for _, f := range w.get("2026-01").Figures {
			if f.Value != want[f.Code] {
				t.Errorf("%s is %v, want %v", f.Code, f.Value, want[f.Code])
			}
		}
	}
	came, never := w.arriving(), w.arriving()
	putRecord(w, never, table.Conferences, "SRK", care.Conference{Day: "2026-01-16"})
	only(figures{"beds": 4})
	w.step(&never, "2026-01-18 10:00", domain.HandedOver, domain.HistoryEntry{What: domain.WentBack})
	w.step(&came, "2026-01-18 10:00", domain.Open, domain.HistoryEntry{What: domain.WasReceived, Stage: domain.Planning})
	w.give(came, "2026-01-18")
	only(figures{"beds": 4, "in": 1, "in.handoff": 1, "close": 1, "nik.none": 1, "k1": 1, "served": 1, "base.day": 1, "devices.queued": 1})

	w.step(&came, "2026-02-18 10:00", domain.HandedOver, domain.HistoryEntry{What: domain.WentAway})
	w.step(&came, "2026-04-18 10:00", domain.Open, domain.HistoryEntry{What: domain.WasReceived, Stage: domain.Planning})
	w.expect("2026-02", figures{"out.referred": 1, "devices.queued": 0})
	w.expect("2026-03", figures{"close": 0, "devices.queued": 0})
	w.expect("2026-04", figures{"in.handoff": 1, "devices.queued": 1})
	if rows := w.get("2026-04").Breakdown("source"); rows[0].Group != domain.FromBalai {
		t.Errorf("came back from %+v", rows)
	}
}

func TestEachBedOfAFamilyIsOccupied(t *testing.T) {
	w := newWorld(t)
	c, h := w.client(), w.house()
	further := []care.ID{h.Beds[1].ID, h.Beds[2].ID}
	putRecord(w, c, table.Stays, "SRK", care.Stay{House: h.ID, Bed: h.Beds[0].ID, FamilyBeds: further, From: "2026-01-15"})
	w.warns("2026-01", map[string]int{"check.beds": 2})
	for _, name := range []string{"Adi", "Ida"} {
		putRecord(w, c, table.Members, "SRK", care.HouseholdMember{Name: name, Role: "child", Since: "2026-01-15"})
	}
	w.warns("2026-01", nil)
	w.expect("2026-Q1", figures{"close": 1, "occupied": 3, "occupancy": 75})
	w.at("2026-02-20 10:00")
	w.close(c, "lainnya")
	w.expect("2026-01", figures{"occupied": 3})
	w.expect("2026-Q1", figures{"occupied": 0})
}

func TestAScoreIsComparableWhileItsQuestionsAreUnchanged(t *testing.T) {
	for name, tt := range map[string]struct {
		change func(*forms.Section)
		counts bool
	}{
		"added":    {func(s *forms.Section) { s.Fields = append(s.Fields, forms.Field{Key: "air", Kind: forms.FieldNumber}) }, true},
		"reworded": {func(s *forms.Section) { s.Fields[0].Label.ID = "Ada air bersih?" }, false},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c := w.client()
			assess(w, c, "2026-01-16 09:00", "1")
			assess(w, c, "2026-02-16 09:00", "3")
			builtIn, _ := forms.BuiltInByRef("F3/1")
			var own forms.Form
			text, err := json.Marshal(builtIn)
			w.must(errors.Join(err, json.Unmarshal(text, &own)))
			own.Balai = "TMG"
			tt.change(&own.Sections[slices.IndexFunc(own.Sections, func(s forms.Section) bool { return s.Key == "keberfungsian" })])
			w.put(func(tx domain.Tx) error {
				sheets, err := forms.FormSheetsTable.Rows(tx, c.ID)
				sheets[1].Form = own.Ref()
				return errors.Join(err, tx.Put(table.FormSheets, string(c.ID), string(sheets[1].ID), sheets[1]),
					tx.Put(table.FormsThere, string(c.ID), string(own.Ref()), own))
			})
			if f := w.get("2026-02").Figure("functioning"); (f.Value == 100) != tt.counts {
				t.Errorf("%+v", f)
			}
		})
	}
}

func TestAnImportedStageIsNoWorkButTheLaterAssessmentIs(t *testing.T) {
	w := newWorld(t)
	c := w.open("P", "1980", domain.Intake{})
	w.step(&c, "2026-01-15 09:00", domain.Open, domain.HistoryEntry{What: domain.WasOpened, Stage: domain.Implementation})
	w.step(&c, "2026-03-10 10:00", domain.Open, domain.HistoryEntry{What: domain.FormSigned, Words: forms.Assessment})
	w.expect("2026-01", figures{"in": 1, "assessed": 0, "planned": 0})
	w.expect("2026-03", figures{"assessed": 1})
}
