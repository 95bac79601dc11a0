package caseload_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/staffing"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
)

// hire makes an account, and puts it into the team unless as is empty.
func (w *careTeam) hire(login string, role domain.Role, as string) domain.Actor {
	in := access.NewUser{Login: login, Name: "Uji " + login, Roles: []domain.Role{role}, Password: "kuda laut makan pisang"}
	by := surely(w.accounts.Actor(surely(w.accounts.Create(ctx, teamAdmin, in)).ID, "web"))
	if as != "" {
		surely(w.accounts.AddMember(ctx, teamHead, w.c.ID, access.NewTeamMember{User: by.User, As: as}))
	}
	return by
}

func (d *desk) Medicines() medicines.Service { return medicines.Over(d.Cases) }

// clock sets the time of day, some days after the first.
func (w *careTeam) clock(days, hour, minute int) {
	w.at(time.Date(2026, 3, 2+days, hour, minute, 0, 0, wib))
}

func prescription(name string, times ...string) medicines.NewPrescription {
	return medicines.NewPrescription{Prescription: care.Prescription{Name: name, Dose: "1 tablet", Times: times, Prescriber: "dr. Laksmi"}}
}

func (w *careTeam) prescribe(name string, times ...string) care.ID {
	return surely(w.Medicines().Add(ctx, w.staff[staffing.Nurse], w.c.ID, prescription(name, times...))).Data.Line
}

// chart says today's doses as somebody sees them.
func (w *careTeam) chart(by domain.Actor) string {
	var rows []string
	for _, r := range surely(w.Medicines().Chart(ctx, by, w.c.ID, "")).Rows {
		row := r.Medicine.Name
		for _, s := range r.Slots {
			row += " " + s.Time + " " + s.State
		}
		rows = append(rows, row)
	}
	return strings.Join(rows, "; ")
}

// tasks says what of some kinds waits for somebody.
func (w *careTeam) tasks(by domain.Actor, prefix string) string {
	var said []string
	for _, e := range surely(w.taskIndex.TaskItems(ctx, by, tasklist.TaskQuery{})).Items {
		if strings.HasPrefix(e.Kind, prefix) {
			if said = append(said, e.Kind); !e.At.IsZero() {
				said = append(said, e.At.Format("15:04"), e.Name)
			}
		}
	}
	return strings.Join(said, " ")
}

func same(t *testing.T, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestADoseIsGivenOnceAndASlipIsCorrected(t *testing.T) {
	w := newCareTeam(t)
	nurses := []domain.Actor{w.staff[staffing.Nurse], w.hire("yanti", staffing.Nurse, "perawat")}
	line := w.prescribe("Metformin", "19:00", "06:00", "12:00")
	same(t, w.chart(nurses[0]), "Metformin 06:00 before 12:00 later 19:00 later")
	dose := medicines.NewDose{Medicine: line, Time: "12:00", Outcome: care.DoseTaken}
	_, err := w.Medicines().WriteDose(ctx, nurses[0], w.c.ID, dose)
	kind(t, err, domain.Invalid)

	w.clock(0, 11, 30)
	same(t, w.tasks(nurses[1], "dose"), "dose 12:00 Siti Aminah")
	same(t, w.tasks(w.staff[domain.Worker], "dose")+w.tasks(w.staff[staffing.Carer], "dose"), "")
	var wg sync.WaitGroup
	refusals := make([]error, 4)
	for i := range refusals {
		wg.Go(func() { _, refusals[i] = w.Medicines().WriteDose(ctx, nurses[i%2], w.c.ID, dose) })
	}
	wg.Wait()
	slot := surely(w.Medicines().Chart(ctx, nurses[0], w.c.ID, "")).Rows[0].Slots[1]
	if told := slices.DeleteFunc(refusals, func(err error) bool { return !errors.Is(err, domain.Conflict) }); len(slot.Written) != 1 || len(told) != 2 {
		t.Fatalf("two nurses clicked twice: %+v, and %d were told", slot, len(told))
	}
	same(t, w.tasks(nurses[1], "dose"), "")

	dose.Outcome, dose.Corrects = care.DoseSlip, slot.Version
	surely(w.Medicines().WriteDose(ctx, nurses[1], w.c.ID, dose))
	same(t, w.tasks(nurses[0], "dose"), "dose 12:00 Siti Aminah")
	dose.Outcome, dose.Corrects = care.DoseRefused, 0
	if slot = surely(w.Medicines().WriteDose(ctx, nurses[0], w.c.ID, dose)); len(slot.Written) != 3 {
		t.Errorf("a correction lost what was written: %+v", slot)
	}
	w.clock(1, 0, 30) // no row was written since
	same(t, w.tasks(nurses[0], "dose"), "dose 19:00 Siti Aminah")
	w.clock(1, 7, 30)
	same(t, w.tasks(nurses[0], "dose"), "dose 06:00 Siti Aminah")
	same(t, w.chart(nurses[0]), "Metformin 06:00 late 12:00 later 19:00 later")
}

func TestAChangeOfTheListGivesNoDoseTwice(t *testing.T) {
	w := newCareTeam(t)
	nurse, ms := w.staff[staffing.Nurse], w.Medicines()
	line, needed := w.prescribe("Amlodipin", "08:00", "19:00"), w.prescribe("Parasetamol")
	surely(ms.WriteDose(ctx, nurse, w.c.ID, medicines.NewDose{Medicine: line, Time: "08:00", Outcome: care.DoseTaken}))
	for _, minute := range []int{1, 2, 50} {
		w.clock(0, 8, minute)
		surely(ms.WriteDose(ctx, nurse, w.c.ID, medicines.NewDose{Medicine: needed, Outcome: care.DoseTaken}))
	}
	surely(ms.Change(ctx, nurse, w.c.ID, line, 1, prescription("Amlodipin", "09:00", "19:00")))
	same(t, w.chart(nurse), "Amlodipin 08:00 taken 19:00 later; Parasetamol 08:01 taken 08:50 taken")
	_, err := ms.Stop(ctx, nurse, w.c.ID, line, 1, medicines.MedicineStop{Why: "dr. Laksmi"})
	kind(t, err, domain.Conflict)
	_, err = ms.Add(ctx, nurse, w.c.ID, prescription("amlodipin", "19:00"))
	kind(t, err, domain.Invalid)
	surely(ms.Stop(ctx, nurse, w.c.ID, line, 2, medicines.MedicineStop{Why: "dr. Laksmi"}))
	w.clock(0, 19, 0)
	same(t, w.tasks(nurse, "dose"), "")
	afterStop := medicines.NewDose{Medicine: line, Time: "19:00", Outcome: care.DoseTaken, IfOffered: true}
	_, err = ms.WriteDose(ctx, nurse, w.c.ID, afterStop)
	kind(t, err, domain.Conflict)
	afterStop.IfOffered = false
	same(t, fmt.Sprint(surely(ms.WriteDose(ctx, nurse, w.c.ID, afterStop)).Flags), "[ended]")

	surely(ms.SetAllergies(ctx, nurse, w.c.ID, 0, "Udang, amoksisilin"))
	_, err = ms.SetAllergies(ctx, w.staff[domain.Worker], w.c.ID, 0, "")
	kind(t, err, domain.Conflict)
	in := prescription("Amoksisilin 500 mg", "19:00")
	_, err = ms.Add(ctx, nurse, w.c.ID, in)
	kind(t, err, domain.Invalid)
	in.DespiteAllergy = true
	surely(ms.Add(ctx, nurse, w.c.ID, in))
}

func TestWhoReadsAMedicine(t *testing.T) {
	w := newCareTeam(t)
	w.prescribe("Metformin")
	w.clock(0, 8, 1)
	tld := w.prescribe("TLD (tenofovir)", "08:00")
	w.clock(0, 8, 2)
	w.prescribe("Methadone sirup")
	surely(w.Medicines().WriteDose(ctx, w.staff[staffing.Nurse], w.c.ID,
		medicines.NewDose{Medicine: tld, Time: "08:00", Outcome: care.DoseTaken}))
	granted := teamHead
	granted.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	const all = "Metformin; TLD (tenofovir) 08:00 taken; Methadone sirup"
	same(t, w.chart(w.staff[staffing.Nurse]), all)
	same(t, w.chart(w.staff[domain.Worker]), all)
	same(t, w.chart(teamHead), "Metformin")
	same(t, w.chart(granted), "Metformin; TLD (tenofovir) 08:00 taken")
	same(t, w.chart(w.hire("guru", domain.Worker, "instruktur")), "")
	for _, role := range slices.DeleteFunc(slices.Clone(assistants), func(r domain.Role) bool { return r == staffing.Nurse }) {
		_, err := w.Medicines().Chart(ctx, w.staff[role], w.c.ID, "")
		kind(t, err, domain.Forbidden)
		_, err = w.Medicines().Add(ctx, w.staff[role], w.c.ID, prescription("Vitamin"))
		kind(t, err, domain.Forbidden)
	}
	_, err := w.Medicines().Chart(ctx, w.hire("lain", staffing.Nurse, ""), w.c.ID, "")
	kind(t, err, domain.Forbidden)

	b := w.export(t, w.c.ID).InWords()
	out := string(surely(json.Marshal(b.Care.WithoutMedicines(func(domain.ConfidentialityGroup) bool { return true }))))
	if history := fmt.Sprint(b.Steps, b.Notes); strings.Contains(out+history, "TLD") || strings.Contains(history, "Metformin") || !strings.Contains(out, "Metformin") {
		t.Errorf("without the grant the records are %s, and the history is %s", out, history)
	}
}

func TestADoseWaitsForSomebodyAndNotForTheAbsent(t *testing.T) {
	w := newCareTeam(t)
	nurse, lead := w.staff[staffing.Nurse], w.staff[domain.Worker]
	w.prescribe("Metformin", "08:30")
	dormitory := surely(w.Care().PutDormitory(ctx, teamHead, 0, care.Dormitory{Name: "Cempaka", Beds: []care.Bed{{Name: "C2"}}}))
	surely(w.Care().Admit(ctx, lead, w.c.ID, care.Admission{Bed: dormitory.Beds[0].ID, From: "2026-03-02"}))
	surely(w.Care().GoAway(ctx, lead, w.c.ID, 1, care.Absence{Kind: "rumah sakit", From: "2026-03-02"}, false))
	if people := surely(w.Assistance().People(ctx, nurse)); people[0].Away == nil || people[0].Away.Kind != "rumah sakit" {
		t.Errorf("the nurse looks for her in %+v", people[0])
	}
	same(t, w.tasks(nurse, "dose"), "")
	surely(w.Care().ComeBack(ctx, lead, w.c.ID, 2, "2026-03-02"))
	same(t, w.tasks(nurse, "dose"), "dose 08:30 Siti Aminah")

	ok(t, w.accounts.DropMember(ctx, teamHead, w.c.ID, nurse.User))
	same(t, w.tasks(lead, "dose"), "dose 08:30 Siti Aminah")
	surely(w.Close(ctx, lead, w.c.ID, surely(w.Get(ctx, lead, w.c.ID)).Case.Version, "meninggal dunia", ""))
	same(t, w.tasks(lead, "dose"), "")
	same(t, w.chart(lead), "Metformin 08:30 away")
}

func TestANurseWhoIsOnlyAskedForASectionKeepsNoMedicines(t *testing.T) {
	w := newCareTeam(t)
	w.prescribe("TLD", "08:00")
	ok(t, w.accounts.DropMember(ctx, teamHead, w.c.ID, w.staff[staffing.Nurse].User))
	guest := w.hire("tamu", staffing.Nurse, "")
	surely(w.ask(w.assessment(), "biologis", guest))
	_, err := w.Medicines().Chart(ctx, guest, w.c.ID, "")
	kind(t, err, domain.Forbidden)
	_, err = w.Medicines().Add(ctx, guest, w.c.ID, prescription("Vitamin"))
	kind(t, err, domain.Forbidden)
	same(t, w.tasks(guest, "dose")+"/"+w.tasks(w.staff[domain.Worker], "dose"), "/dose 08:00 Siti Aminah")
}

func TestAnAllergyGivesNoSecretAway(t *testing.T) {
	w := newCareTeam(t)
	nurse := w.staff[staffing.Nurse]
	for step, tt := range [][2]string{{"", ""}, {"Nevirapin (ruam), udang; metadon", "udang"}, {"nevirapin", "not asked"}} {
		surely(w.Medicines().SetAllergies(ctx, nurse, w.c.ID, uint64(step), tt[0]))
		same(t, surely(w.Medicines().Chart(ctx, nurse, w.c.ID, "")).Allergies.Data.To, tt[0])
		got := "not asked"
		if a := surely(w.Medicines().Chart(ctx, teamHead, w.c.ID, "")).Allergies; a != nil {
			got = a.Data.To
		}
		same(t, got, tt[1])
		out := string(w.export(t, w.c.ID).Care.WithoutMedicines(func(domain.ConfidentialityGroup) bool { return true }).More[table.Allergies])
		if strings.Contains(out, "evirapin") || strings.Contains(out, "udang") != (got == "udang") || (out == "") != (got == "not asked") {
			t.Errorf("of %q an archive has %s", tt[0], out)
		}
	}
}

func TestAfterAReturnOurOwnMedicineIsAskedAbout(t *testing.T) {
	w := newCareTeam(t)
	nurse, line := w.staff[staffing.Nurse], w.prescribe("Metformin")
	w.clock(30, 8, 0)
	came := domain.HistoryEntry{ID: id[string]("a"), Case: w.c.ID, What: domain.WasReceived, At: w.now(), Balai: "SRK", Other: "MGL"}
	ok(t, w.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Steps, string(w.c.ID), came.ID, came) }))
	w.c = surely(w.Get(ctx, w.staff[domain.Worker], w.c.ID)).Case
	w.change(t, func(c *domain.Case) { c.From = "MGL" })
	same(t, w.tasks(nurse, "medicines"), "medicines")
	surely(w.Medicines().Confirm(ctx, nurse, w.c.ID, line, 1, medicines.MedicineConfirmation{}))
	same(t, w.tasks(nurse, "medicines"), "")
}
