package caseload_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/office/tasklist"
)

var hospitalsReport = care.SafetyReport{
	Allergies: []care.ReportedAllergy{{Substance: "amoksisilin", Detail: "sesak"}},
	Medicines: []care.ReportedMedicine{{Name: "Metotreksat 2,5 mg", Dosage: "3 tablet seminggu sekali"}},
	Warnings:  []string{"Mudah tersedak"},
}

func (w *ward) report(id domain.CaseID, report care.SafetyReport) {
	ok(w.t, w.store.Update(ctx, func(tx domain.Tx) error { return w.AddReport(tx, id, "RSUD Contoh", report) }))
}

func (w *ward) healthText(id domain.CaseID) (text string) {
	ok(w.t, w.store.View(func(tx domain.Tx) error {
		text = surely(caseload.ReferralText(tx, surely(domain.CaseOf(tx, id)), w.Base().Now())).Health
		return nil
	}))
	return text
}

func (w *ward) wantReported(id domain.CaseID, inLetter ...string) {
	w.t.Helper()
	same(w.t, w.protection(w.lead, id), "Mudah tersedak | amoksisilin")
	w.wantAllergyStops(w.lead, id)
	w.wantTasks(w.lead, tasklist.MedicinesHeld, 1)
	same(w.t, surely(w.Medicines().Chart(ctx, w.lead, id, "")).Unlisted[0].Source, "RSUD Contoh")
	for _, words := range append(inLetter, "belum dikonfirmasi, yaitu amoksisilin: sesak", "Mudah tersedak") {
		if text := w.healthText(id); !strings.Contains(text, words) {
			w.t.Errorf("%q is not in the health text: %s", words, text)
		}
	}
}

func TestAPartnersReportTravelsAndIsInTheLetter(t *testing.T) {
	const medicine = "Metotreksat 2,5 mg: 3 tablet seminggu sekali"
	w := newWard(t, "SRK")
	w.report(w.c.ID, hospitalsReport)
	if text := w.healthText(w.c.ID); !strings.Contains(text, medicine) || strings.Contains(text, "RSUD") {
		t.Errorf("the health text is: %s", text)
	}
	next, there := w.transfer(w.c.ID)
	next.wantReported(there, medicine)
}

func TestAMedicinesNameInALetterDoesNotHideTodaysDose(t *testing.T) {
	w := newWard(t, "SRK")
	surely(w.Medicines().Add(ctx, w.lead, w.c.ID, prescription("Metotreksat", "19:00")))
	complete := func(written string) (text string) {
		ok(t, w.store.View(func(tx domain.Tx) error {
			text = surely(caseload.CompleteHealthText(tx, surely(domain.CaseOf(tx, w.c.ID)), written, w.Base().Now()))
			return nil
		}))
		return text
	}
	const earlier = "Metotreksat 3 tablet seminggu sekali."
	text := complete(earlier)
	if !strings.Contains(text, "pukul 19:00") || !strings.HasSuffix(text, earlier) {
		t.Errorf("the health text is: %s", text)
	}
	same(t, complete(text), text)
}

func TestAReportedAllergyAndWarningFollowThePersonIntoALaterCase(t *testing.T) {
	w := newWard(t, "SRK")
	w.report(w.c.ID, hospitalsReport)
	w.closeCase(w.c.ID)
	c := w.again(w.lead)
	w.wantReported(c.ID)
	next, there := w.transfer(c.ID)
	next.wantReported(there)
}

func TestOnlyANurseEndsAReportedAllergy(t *testing.T) {
	w := newWard(t, "SRK")
	w.report(w.c.ID, care.SafetyReport{Allergies: hospitalsReport.Allergies})
	id := surely(w.Medicines().Chart(ctx, w.nurse, w.c.ID, "")).Unlisted[0].ID
	kind(t, w.Medicines().CompareReported(ctx, w.nurse, w.c.ID, id), domain.NotFound)
	surely(w.Medicines().SetAllergies(ctx, w.nurse, w.c.ID, 0, ""))
	w.wantAllergyStops(w.nurse, w.c.ID)
	w.wantTasks(w.nurse, tasklist.MedicinesHeld, 1)

	surely(w.Medicines().SetAllergies(ctx, w.nurse, w.c.ID, 1, "", id))
	surely(w.Medicines().Add(ctx, w.nurse, w.c.ID, prescription("Amoksisilin 500 mg", "19:00")))
	w.wantTasks(w.nurse, tasklist.MedicinesHeld, 0)
}

func TestAReportThatContradictsTheChartChangesNothingAndAsksTheNurse(t *testing.T) {
	for name, report := range map[string]care.SafetyReport{
		"refuted": {Allergies: []care.ReportedAllergy{{Substance: "amoxicillin", Refuted: true}, {Substance: "udang", Refuted: true}}},
		"stopped": {Medicines: []care.ReportedMedicine{{Name: "Metformin", Stopped: true}, {Name: "Diazepam", Stopped: true}}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWard(t, "SRK")
			surely(w.Medicines().SetAllergies(ctx, w.nurse, w.c.ID, 0, "amoksisilin"))
			surely(w.Medicines().Add(ctx, w.nurse, w.c.ID, prescription("Metformin 500 mg", "19:00")))
			w.report(w.c.ID, report)
			w.wantAllergyStops(w.nurse, w.c.ID)
			w.wantTasks(w.nurse, tasklist.MedicinesHeld, 1)
			chart := surely(w.Medicines().Chart(ctx, w.nurse, w.c.ID, ""))
			same(t, fmt.Sprint(len(chart.Status.Lines[0].Orders)), "1")
			var waiting []care.ID
			for _, entry := range chart.Reported {
				if entry.Waits {
					waiting = append(waiting, entry.ID)
				}
			}
			same(t, fmt.Sprint(len(waiting)), "1")
			ok(t, w.Medicines().CompareReported(ctx, w.nurse, w.c.ID, waiting[0]))
			w.wantTasks(w.nurse, tasklist.MedicinesHeld, 0)
		})
	}
}

func TestAReportGivesNoConfidentialGroupAway(t *testing.T) {
	w := newWard(t, "SRK")
	w.report(w.c.ID, care.SafetyReport{
		Medicines: []care.ReportedMedicine{{Name: "Metadon"}},
		Warnings:  []string{"Ingin bunuh diri sejak tahu HIV"},
	})
	for _, text := range []string{w.protection(w.lead, w.c.ID), w.healthText(w.c.ID)} {
		if strings.Contains(text, "HIV") || strings.Contains(text, "Metadon") || !strings.Contains(strings.ToLower(text), "bunuh diri") {
			t.Errorf("everybody reads: %s", text)
		}
	}
	same(t, fmt.Sprint(len(surely(w.Medicines().Chart(ctx, w.nurse, w.c.ID, "")).Reported)), "2")
	for _, entry := range surely(w.Medicines().Chart(ctx, w.chief, w.c.ID, "")).Reported {
		t.Errorf("without a grant the head reads %+v", entry)
	}
}

func TestAReportedAllergyStillStopsTheOrderWhereItsTableIsDropped(t *testing.T) {
	w := newWard(t, "SRK")
	w.report(w.c.ID, hospitalsReport)
	next, b := newWard(t, "MGL"), offered(t, w.desk, w.c.ID, h1, "MGL")
	ok(t, w.store.View(func(tx domain.Tx) (err error) { b, _, err = b.WithProtection(tx); return err }))
	delete(b.Care.More, table.ReportedFacts) // as release 1.1 does
	there := next.apply(t, next.adopt(b.InWords(), next.arrival(t, w.desk, b, h1)))
	next.apply(t, next.takeOver(there.ID, h1, 1))
	next.edit(there.ID, func(c *domain.Case) { c.Lead = next.lead.User })
	next.wantAllergyStops(next.lead, there.ID)
}

// A stored row must open whole in every later release.
func TestAStoredReportKeepsItsFields(t *testing.T) {
	stored := surely(os.ReadFile("testdata/reported-facts-1.2.json"))
	var rows []caseload.ReportedRecord
	ok(t, json.Unmarshal(stored, &rows))
	var want bytes.Buffer
	ok(t, json.Compact(&want, stored))
	same(t, string(surely(json.Marshal(rows))), want.String())
}
