package report_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/office/registers"
	"serasi/node/office/report"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partner"
)

func (w *world) signAsCounted(month report.Month) report.Report {
	w.Helper()
	r, err := w.desk.Sign(w.Context(), head, month, w.get(month).Hash)
	w.must(err)
	return r
}

func (w *world) wantAsBefore(before ...report.Report) {
	w.Helper()
	for _, was := range before {
		is := w.get(was.Month)
		for _, f := range is.Figures {
			if old := was.Figure(f.Code); f.Value != old.Value {
				w.Errorf("%s of %s was %v, and is %v", f.Code, was.Month, old.Value, f.Value)
			}
		}
		if len(is.Corrections) > 0 || !reflect.DeepEqual(is.Breakdowns, was.Breakdowns) {
			w.Errorf("%s has the corrections %v and the tables %v", was.Month, is.Corrections, is.Breakdowns)
		}
	}
}

func TestALaterChangeOfARegisterLeavesEarlierMonths(t *testing.T) {
	w := newWorld(t)
	w.serve(w.open("P", "1960", domain.Intake{}))
	dormitory, err := w.cases.Care().PutDormitory(t.Context(), head, 0,
		care.Dormitory{Name: "Melati", Beds: []care.Bed{{Name: "1"}, {Name: "2"}}})
	w.must(err)
	nurse, err := w.registers.AddStaff(t.Context(), head, registers.NewStaff{Name: "Rina Rekaan", Profession: "perawat"})
	w.must(err)
	w.at("2026-03-01 00:10")
	before := []report.Report{w.signAsCounted("2026-01"), w.get("2026-02")}

	dormitory.Beds[0].Closed = true
	_, err = w.cases.Care().PutDormitory(t.Context(), head, dormitory.Version, dormitory)
	w.must(err)
	_, err = w.cases.Care().PutDormitory(t.Context(), head, 0, care.Dormitory{Name: "Mawar", Beds: []care.Bed{{Name: "1"}, {Name: "2"}}})
	w.must(err)
	nurse.Certificates = []registers.Certificate{{Kind: "profesi", Name: "Ners"}}
	_, err = w.registers.ChangeStaff(t.Context(), head, nurse.ID, nurse.Version, nurse.NewStaff)
	w.must(err)
	w.put(func(tx domain.Tx) error {
		_, err := partner.Enter(tx, partner.Partner{Details: partner.Details{Name: "LKS Baru", Kind: "lks", Grade: "A"}}, w.now)
		return err
	})
	w.wantAsBefore(before...)
	for code, want := range map[string]float64{"beds": 3, "partners": 1, "accredited": 1, "staff.certified": 1} {
		w.figure("2026-03", code, want)
	}

	w.put(func(tx domain.Tx) error { // as 0.7 added a house
		return tx.Put(table.Houses, domain.NodeOwner, "lama", care.Dormitory{ID: "lama", Beds: []care.Bed{{ID: "1"}}})
	})
	w.wantAsBefore(before[0])
}

// aidedUntilFebruary is somebody who got Rp650,000 in January, and left in February.
func (w *world) aidedUntilFebruary() domain.Case {
	w.at("2026-01-15 09:00")
	c := w.serve(w.open("P", "1960", domain.Intake{PPKS: []string{"08"}}))
	aid := care.Service{Day: "2026-01-15", Component: "K1", Activity: "bantuan", Base: "residensial", Item: "kasur", Value: 650_000}
	_, err := w.cases.Care().Services.Add(w.Context(), worker, c.ID, aid)
	w.must(err)
	w.at("2026-02-10 09:00")
	o, err := w.cases.Get(w.Context(), worker, c.ID)
	w.must(err)
	return w.close(o.Case, "meninggalkan balai tanpa izin")
}

func (w *world) wantNoTraceOf(c domain.Case) {
	w.Helper()
	for _, t := range []table.Name{table.Reports, table.ReportRevisions, table.ErasedCounts, table.CountedAsErased} {
		w.must(w.db.View(func(tx domain.Tx) error {
			return stored.As[any](t).All(tx, func(_, id string, row any) error {
				if text := fmt.Sprint(id, row); strings.Contains(text, string(c.ID)) || strings.Contains(text, string(c.Person)) {
					w.Errorf("%s still points to the erased person", t)
				}
				return nil
			})
		}))
	}
}

func TestAnErasureLeavesTheFiguresAndNoTrace(t *testing.T) {
	w := newWorld(t)
	w.serve(w.open("L", "1990", domain.Intake{}))
	people := []domain.Case{w.aidedUntilFebruary(), w.aidedUntilFebruary(), w.aidedUntilFebruary()}
	w.at("2026-03-05 09:00")
	before := []report.Report{w.signAsCounted("2026-01"), w.get("2026-02"), w.get("2026-Q1"), w.get("2026")}
	for i, c := range people {
		for range 2 { // as after a crash
			_, err := feature.TableHooksOf(w.desk).Erase(t.Context(), w.db, []domain.CaseID{c.ID}, nil)
			w.must(err)
			w.wantAsBefore(before...)
		}
		w.must(w.db.Shred(t.Context(), string(c.ID)))
		if i == 1 {
			w.signAsCounted("2026-02")
		}
		w.wantAsBefore(before...)
		w.wantNoTraceOf(c)
	}
	w.figure("2026", "aid.rupiah", 3*650_000)
	behind, err := w.desk.Behind(t.Context(), head, "2026", "aid.people", "")
	w.must(err)
	changes, err := w.desk.Changes(t.Context(), head, "2026-01", "")
	w.must(err)
	if got := fmt.Sprint(behind.Hidden, changes.Total, w.get("2026-01").Hash == before[0].Hash); got != "3 0 true" {
		t.Errorf("hidden people, changed cases, the same hash: %s", got)
	}
}

func (w *world) erase(c domain.Case) {
	w.Helper()
	_, err := feature.TableHooksOf(w.desk).Erase(w.Context(), w.db, []domain.CaseID{c.ID}, nil)
	w.must(err)
	w.must(w.db.Shred(w.Context(), string(c.ID)))
	w.wantNoTraceOf(c)
}

func TestUnsignedCorrectionsOutlastAnErasure(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	aid := func(c domain.Case, rupiah int64) care.Record[care.Service] {
		service := care.Service{Day: "2026-01-15", Component: "K1", Activity: "bantuan", Base: "residensial", Item: "kasur", Value: rupiah}
		saved, err := w.cases.Care().Services.Add(ctx, worker, c.ID, service)
		w.must(err)
		return saved
	}
	late, retracted, closed, mistaken, unchanged := w.client(), w.client(), w.client(), w.client(), w.client()
	wrongAid := aid(retracted, 200_000)
	aid(unchanged, 50_000)
	closed = w.close(closed, "reunifikasi")
	w.at("2026-02-05 09:00")
	w.signAsCounted("2026-01")
	aid(late, 750_000)
	retraction := caseload.NewRetraction{Entry: string(wrongAid.ID), Reason: revocation.WrongPerson, Why: "milik tetangga"}
	_, err := w.cases.Retract(ctx, worker, retracted.ID, retraction)
	w.must(err)
	w.did(w.cases.TakeBackClosure(ctx, worker, closed.ID, closed.Version, ""))
	w.did(w.cases.TakeBackRegistration(ctx, head, mistaken.ID, mistaken.Version, "tidak pernah datang"))
	before := w.get("2026-01")

	for i, c := range []domain.Case{unchanged, late, retracted, closed, mistaken} {
		w.erase(c)
		if is := w.get("2026-01"); !reflect.DeepEqual(is.Corrections, before.Corrections) || is.CurrentHash != before.CurrentHash {
			t.Fatalf("after erasure %d the corrections are\n%v, and were\n%v", i+1, is.Corrections, before.Corrections)
		}
	}
	changes, err := w.desk.Changes(ctx, head, "2026-01", "")
	w.must(err)
	if changes.Total != 4 || changes.Hidden != 4 {
		t.Errorf("%d cases explain the corrections and %d are hidden, want 4 and 4", changes.Total, changes.Hidden)
	}
	corrected, err := w.desk.SignCorrection(ctx, head, "2026-01", before.CurrentHash, "Entri terlambat.")
	w.must(err)
	w.wantAsBefore(corrected)
	w.expect("2026-01", figures{"aid.rupiah": 800_000, "in": 4, "out": 0})
}

func TestAnErasureKeepsTheBedsOfAHouseThatWasEnteredLate(t *testing.T) {
	w := newWorld(t)
	c := w.serve(w.open("P", "1960", domain.Intake{}))
	w.at("2026-04-05 09:00")
	dormitory, err := w.cases.Care().PutDormitory(t.Context(), head, 0,
		care.Dormitory{Name: "Melati", Beds: []care.Bed{{Name: "1"}, {Name: "2"}}})
	w.must(err)
	_, err = w.cases.Care().Admit(t.Context(), worker, c.ID, care.Admission{Bed: dormitory.Beds[0].ID, From: "2026-02-10"})
	w.must(err)
	seen, err := w.cases.Get(t.Context(), worker, c.ID)
	w.must(err)
	w.close(seen.Case, "meninggalkan balai tanpa izin")
	before := []report.Report{w.get("2026-01"), w.get("2026-02"), w.get("2026-Q1"), w.get("2026-04"), w.get("2026")}
	w.expect("2026-02", figures{"beds": 2, "occupied": 1, "occupancy": 50})
	w.erase(c)
	w.wantAsBefore(before...)
}

func TestErasingTheFirstCaseKeepsTheFirstMonth(t *testing.T) {
	w := newWorld(t)
	c := w.aidedUntilFebruary()
	w.at("2026-03-05 09:00")
	w.serve(w.open("L", "1990", domain.Intake{}))
	january := w.get("2026-01")
	_, err := feature.TableHooksOf(w.desk).Erase(t.Context(), w.db, []domain.CaseID{c.ID}, nil)
	w.must(err)
	w.must(w.db.Shred(t.Context(), string(c.ID)))
	w.wantAsBefore(january)
	if got := w.get("2026-01"); got.Before || got.Began != "2026-01-15" {
		t.Errorf("the balai began on %q", got.Began)
	}
}

func TestAnErasureByAnEarlierReleaseIsNoCorrection(t *testing.T) {
	w := newWorld(t)
	c, erasedToday := w.aidedUntilFebruary(), w.aidedUntilFebruary()
	january := w.signAsCounted("2026-01")
	w.must(w.db.Shred(t.Context(), string(c.ID)))
	w.put(func(tx domain.Tx) error {
		return tx.Put(table.Erasures, domain.NodeOwner, "1", privacy.Erasure{Cases: []domain.CaseID{c.ID}, Done: w.now})
	})
	w.put(func(tx domain.Tx) error {
		_, err := w.desk.AnonymiseEarlierErasures(tx)
		return err
	})
	w.wantAsBefore(january)
	w.wantNoTraceOf(c)
	w.erase(erasedToday) // the earlier person keeps the signed share beside this one's
	w.wantAsBefore(january)
}

func TestTheListHasOneStayForJoinedDuplicates(t *testing.T) {
	w := newWorld(t)
	first := w.serve(w.open("P", "1960", domain.Intake{}))
	w.at("2026-02-03 09:00")
	second := w.serve(w.open("P", "1960", domain.Intake{}))
	_, err := w.cases.Judge(t.Context(), worker, second.ID, first.ID, domain.Judgement{Verdict: domain.SameOne, Why: "Orang yang sama."})
	w.must(err)
	w.at("2026-02-04 09:00")
	first = w.close(first, "lainnya")
	w.figure("2026-02", "in", 0)
	w.figure("2026-02", "out", 0)
	var stays []string
	for _, c := range []domain.Case{first, second} {
		w.must(w.db.View(func(tx domain.Tx) error {
			facts, err := report.FactsOf(tx, c, "SRK", w.zone)
			w.must(err)
			for _, s := range facts.Stays {
				stays = append(stays, fmt.Sprint(domain.DayOf(s.In), " ", s.Out.IsZero()))
			}
			return nil
		}))
	}
	if fmt.Sprint(stays) != "[2026-01-15 true]" {
		t.Errorf("the list has the stays %v", stays)
	}
}
