package caseload_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
)

const protected = "Kejang | amoksisilin | Warso Menantu"

// protect gives the case of the ward a warning, an allergy and a ban.
func (w *ward) protect() {
	w.edit(w.c.ID, func(c *domain.Case) { c.Alert = "Kejang" })
	surely(w.Medicines().SetAllergies(ctx, w.lead, w.c.ID, 0, "amoksisilin"))
	surely(w.AddSomeone(ctx, w.lead, w.c.ID, care.RelatedPersonDetails{Name: "Warso Menantu", Phone: "0812", Barred: true}))
}

func (w *ward) protection(by domain.Actor, id domain.CaseID) string {
	p := surely(w.Get(ctx, by, id)).Protection
	parts := []string{p.Warning()}
	if p.Allergies != nil {
		parts = append(parts, p.Allergies.To)
	}
	for _, ban := range p.Bans {
		parts = append(parts, ban.Name)
	}
	return strings.Join(parts, " | ")
}

func (w *ward) version(id domain.CaseID) uint64 {
	return surely(w.Get(ctx, w.chief, id)).Case.Version
}

func (w *ward) closeCase(id domain.CaseID) {
	surely(w.Close(ctx, w.chief, id, w.version(id), "mengundurkan diri", ""))
}

func (w *ward) again(by domain.Actor) domain.Case {
	return w.open(by, domain.Intake{Again: w.c.ID, Claims: []domain.IdentityDetail{named("Siti Aminah")}})
}

// transfer hands a case to another balai, where its lead gets it.
func (w *ward) transfer(id domain.CaseID) (*ward, domain.CaseID) {
	next, b := newWard(w.t, "MGL"), offered(w.t, w.desk, id, h1, "MGL")
	ok(w.t, w.store.View(func(tx domain.Tx) (err error) { b, _, err = b.WithProtection(tx); return err }))
	there := next.apply(w.t, next.adopt(b.InWords(), next.arrival(w.t, w.desk, b, h1)))
	next.apply(w.t, next.takeOver(there.ID, h1, 1))
	w.apply(w.t, w.handOver(id, h1, "MGL", 1))
	next.edit(there.ID, func(c *domain.Case) { c.Lead = next.lead.User })
	return next, there.ID
}

// tasks counts what waits for somebody, by its kind or a part of its words.
func (w *ward) tasks(by domain.Actor, what string) int {
	all := surely(w.taskIndex.TaskItems(ctx, by, tasklist.TaskQuery{})).Items
	return len(slices.DeleteFunc(all, func(e todo.TaskItem) bool { return e.Kind != what && !strings.Contains(e.Words, what) }))
}

func (w *ward) wantTasks(by domain.Actor, what string, want int) {
	w.t.Helper()
	if got := w.tasks(by, what); got != want {
		w.t.Errorf("%s has %d of %q, want %d", by.Name, got, what, want)
	}
}

func (w *ward) wantAllergyStops(by domain.Actor, id domain.CaseID) {
	w.t.Helper()
	_, err := w.Medicines().Add(ctx, by, id, prescription("Amoksisilin 500 mg", "19:00"))
	if faults := domain.FieldErrors(err); len(faults) != 1 || faults[0].Field != "despiteAllergy" {
		w.t.Errorf("the medicine gives %v", err)
	}
}

func (w *ward) wantProtected(by domain.Actor, id domain.CaseID) {
	w.t.Helper()
	same(w.t, w.protection(by, id), protected)
	w.wantAllergyStops(by, id)
	people := surely(w.Circle(ctx, by, id, domain.English)).People
	if len(people) != 1 || !people[0].Barred || people[0].MayAsk || people[0].Phone != "" {
		w.t.Errorf("the people are %+v", people)
	}
	_, err := w.AddSomeone(ctx, by, id, care.RelatedPersonDetails{Name: "warso menantu", Phone: "0813"})
	kind(w.t, err, domain.Invalid)
}

func TestWhatProtectsAPersonStaysWithThem(t *testing.T) {
	for name, second := range map[string]func(*ward) (domain.Actor, domain.Case){
		"returns":                   func(w *ward) (domain.Actor, domain.Case) { return w.lead, w.again(w.lead) },
		"returns to another worker": func(w *ward) (domain.Actor, domain.Case) { return w.other, w.again(w.other) },
		"is joined": func(w *ward) (domain.Actor, domain.Case) {
			c := w.another()
			surely(w.AddSomeone(ctx, w.other, c.ID, care.RelatedPersonDetails{Name: "Warso Menantu", Phone: "0813"}))
			surely(w.Medicines().SetAllergies(ctx, w.other, c.ID, 0, ""))
			w.join(c, w.c)
			return w.other, c
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWard(t, "SRK")
			w.protect()
			w.closeCase(w.c.ID)
			by, c := second(w)
			w.wantProtected(by, c.ID)
			next, there := w.transfer(c.ID)
			next.wantProtected(next.lead, there)
		})
	}
}

func TestWarningsThatFillOneLineStillTravel(t *testing.T) {
	w := newWard(t, "SRK")
	w.protect()
	c, long := w.again(w.lead), strings.Repeat("a", domain.MaxValue)
	w.edit(c.ID, func(c *domain.Case) { c.Alert = long })
	next, there := w.transfer(c.ID)
	same(t, next.protection(next.lead, there), long+"; "+protected)
}

func TestAWarningAndABanHoldUntilSomebodyEndsThem(t *testing.T) {
	w := newWard(t, "SRK")
	w.protect()
	c := w.again(w.lead)
	warning := surely(w.Get(ctx, w.lead, c.ID)).Protection.Warnings[0].ID
	kind(t, w.EndWarning(ctx, w.lead, c.ID, warning, ""), domain.Invalid)
	kind(t, w.EndWarning(ctx, w.other, c.ID, warning, "sembuh"), domain.Forbidden)
	ok(t, w.EndWarning(ctx, w.lead, c.ID, warning, "sembuh"))
	barred := surely(w.Circle(ctx, w.lead, c.ID, domain.English)).People[0]
	surely(w.ChangeSomeone(ctx, w.lead, c.ID, barred.ID, barred.Version, care.RelatedPersonDetails{Name: barred.Name}))
	same(t, w.protection(w.lead, c.ID), " | amoksisilin")
	third := w.again(w.lead)
	same(t, w.protection(w.lead, third.ID), " | amoksisilin")

	w.edit(c.ID, func(c *domain.Case) { c.Alert = "Kejang" })
	surely(w.ChangeSomeone(ctx, w.lead, c.ID, barred.ID, 1, barred.RelatedPersonDetails))
	same(t, w.protection(w.lead, third.ID), protected)
}

func TestJoinedRecordsHaveOneListOfAllergies(t *testing.T) {
	w := newWard(t, "SRK")
	c, ms := w.another(), w.Medicines()
	surely(ms.SetAllergies(ctx, w.lead, w.c.ID, 0, "amoksisilin, udang"))
	surely(ms.SetAllergies(ctx, w.other, c.ID, 0, "Udang; telur"))
	medicine := prescription("Amoksisilin", "19:00")
	line := surely(ms.Add(ctx, w.other, c.ID, medicine)).ID
	w.join(c, w.c)
	chart := surely(ms.Chart(ctx, w.other, c.ID, ""))
	same(t, fmt.Sprint(chart.Allergies.Data.To, chart.Allergic), fmt.Sprint("Udang; telur, amoksisilin", []care.ID{line}))
	medicine.DespiteAllergy = true
	surely(ms.Change(ctx, w.other, c.ID, line, 1, medicine))
	same(t, fmt.Sprint(surely(ms.Chart(ctx, w.other, c.ID, "")).Allergic), "[]")

	_, err := ms.SetAllergies(ctx, w.other, c.ID, 1, "telur") // from a page that was opened before the join
	kind(t, err, domain.Conflict)
	surely(ms.SetAllergies(ctx, w.other, c.ID, chart.Allergies.Data.Step, "telur, amoksisilin"))
	same(t, w.protection(w.lead, w.c.ID), " | telur, amoksisilin")
	surely(w.Judge(ctx, w.chief, c.ID, w.c.ID, domain.Judgement{Verdict: domain.Different, Why: "ternyata dua orang"}))
	same(t, w.protection(w.lead, w.c.ID), " | amoksisilin, udang")
}

func TestJoinedRecordsGiveEachDoseOnce(t *testing.T) {
	w := newWard(t, "SRK")
	c, ms := w.another(), w.Medicines()
	first := surely(ms.Add(ctx, w.nurse, w.c.ID, prescription("Metformin 500 mg", "08:00"))).ID
	second := surely(ms.Add(ctx, w.other, c.ID, prescription("metformin 500mg", "08:00"))).ID
	due := func() string {
		return fmt.Sprint(w.tasks(w.nurse, tasklist.ToGiveDose) + w.tasks(w.other, tasklist.ToGiveDose))
	}
	same(t, due(), "2")
	w.join(c, w.c)
	w.wantTasks(w.nurse, tasklist.MedicinesHeld, 1)
	w.wantTasks(w.other, tasklist.MedicinesHeld, 1)
	same(t, fmt.Sprint(surely(ms.Chart(ctx, w.nurse, w.c.ID, "")).OpenDoses[0].Holds), "[duplicate]")
	same(t, fmt.Sprint(surely(ms.Chart(ctx, w.other, c.ID, "")).OpenDoses[0].Holds), "[duplicate]")
	surely(ms.WriteDose(ctx, w.nurse, w.c.ID, medicines.NewDose{Medicine: first, Time: "08:00", Outcome: care.DoseTaken}))
	same(t, due(), "0")
	_, err := ms.WriteDose(ctx, w.other, c.ID, medicines.NewDose{Medicine: second, Time: "08:00", Outcome: care.DoseTaken})
	kind(t, err, domain.Conflict)
}

func TestAConfidentialCaseStopsAMedicineAndShowsNothing(t *testing.T) {
	w := newWard(t, "SRK")
	w.protect()
	c := w.another()
	view := func() string {
		chart, circle := surely(w.Medicines().Chart(ctx, w.other, c.ID, "")), surely(w.Circle(ctx, w.other, c.ID, domain.English))
		return string(surely(json.Marshal([]any{surely(w.Get(ctx, w.other, c.ID)).Protection, chart, circle})))
	}
	alone := view()
	w.edit(w.c.ID, secretHIV)
	w.chief.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	w.lead.Grants = w.chief.Grants
	w.join(w.c, c)
	same(t, view(), alone)
	same(t, fmt.Sprint(surely(w.Get(ctx, w.chief, c.ID)).Protection.Confidential), fmt.Sprintf("[{%s %s}]", w.c.ID, w.c.Number))
	w.wantTasks(w.lead, "PM dilayani di kasus lain", 1)

	surely(w.Medicines().SetAllergies(ctx, w.other, c.ID, 0, ""))
	w.wantAllergyStops(w.other, c.ID)
	_, err := w.Medicines().Add(ctx, w.other, c.ID, prescription("Amoksisilin", "no time"))
	same(t, fmt.Sprint(len(domain.FieldErrors(err))), "1")
	var checked []domain.CaseID
	ok(t, w.store.View(func(tx domain.Tx) error {
		return tx.All(table.Audit, func(_, _ string, decode func(any) error) (bool, error) {
			var line domain.AuditEntry
			err := decode(&line)
			if line.What == "allergy check" {
				checked = append(checked, line.Case)
			}
			return true, err
		})
	}))
	same(t, fmt.Sprint(checked), fmt.Sprint([]domain.CaseID{w.c.ID}))

	next, there := w.transfer(c.ID)
	same(t, next.protection(next.lead, there), " | ")
	w.wantTasks(w.lead, "PM dipindahkan lewat kasus lain", 1)
}

func TestACaseThatIsAsConfidentialInheritsAll(t *testing.T) {
	w := newWard(t, "SRK")
	w.protect()
	c := w.again(w.lead)
	w.edit(w.c.ID, secretHIV)
	w.edit(c.ID, secretHIV)
	w.lead.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	w.wantProtected(w.lead, c.ID)
}

func TestReopeningAsksWhichCaseGoesOn(t *testing.T) {
	const question = "Tentukan mana yang dilanjutkan"
	w := newWard(t, "SRK")
	w.closeCase(w.c.ID)
	newer := w.again(w.lead)
	for range 2 {
		surely(w.Reopen(ctx, w.lead, w.c.ID, w.version(w.c.ID), ""))
		w.wantTasks(w.lead, question, 1)
		w.closeCase(w.c.ID)
		w.wantTasks(w.lead, question, 0)
	}
	w.edit(newer.ID, func(c *domain.Case) { secretHIV(c); c.Lead = w.other.User })
	w.other.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	same(t, fmt.Sprint(surely(w.OtherOpenCases(ctx, w.lead, w.c.ID))), "[]")
	surely(w.Reopen(ctx, w.lead, w.c.ID, w.version(w.c.ID), ""))
	w.wantTasks(w.lead, question, 0)
	w.wantTasks(w.other, question, 1)
}

func TestAWeeklyMedicineIsNeverDueDaily(t *testing.T) {
	w := newWard(t, "SRK")
	weekly := prescription("Metotreksat", "08:00")
	weekly.EveryDays = 7
	line := surely(w.Medicines().Add(ctx, w.lead, w.c.ID, weekly)).ID
	surely(w.Medicines().Change(ctx, w.lead, w.c.ID, line, 1, prescription("Metotreksat", "06:00"))) // by a program that knows no interval

	// Earlier releases keep these fields, and schedule nothing without times.
	var rows []care.Record[map[string]any]
	ok(t, json.Unmarshal(w.export(t, w.c.ID).Care.More[table.Medicines], &rows))
	last, _ := domain.First(rows, func(r care.Record[map[string]any]) bool { return r.ID != line })
	same(t, fmt.Sprint(last.Data), "map[dose:[HANYA tiap 7 hari, pukul 06:00; BUKAN tiap hari atau bila perlu] 1 tablet "+
		"format:2 from:2026-03-02 line:"+string(line)+" name:Metotreksat prescriber:dr. Laksmi "+
		"startsAt:2026-03-02T06:00:00+07:00 step:2 utcOffset:420]")

	next, there := w.transfer(w.c.ID)
	due := ""
	for range 9 {
		due += fmt.Sprint(next.tasks(next.lead, tasklist.ToGiveDose))
		for _, s := range surely(next.Medicines().Chart(ctx, next.lead, there, "")).OpenDoses {
			surely(next.Medicines().WriteDose(ctx, next.lead, there, medicines.NewDose{Medicine: line, Time: s.Time, Outcome: care.DoseTaken}))
		}
		next.at(next.now().AddDate(0, 0, 1))
	}
	same(t, due, "100000010")
	_, err := next.Medicines().WriteDose(ctx, next.lead, there, medicines.NewDose{Medicine: line, Time: "06:00", Outcome: care.DoseTaken})
	kind(t, err, domain.Invalid)
	weekly.EveryDays = 1
	surely(next.Medicines().Change(ctx, next.lead, there, line, 2, weekly))
	next.wantTasks(next.lead, tasklist.ToGiveDose, 1)
}

func TestOnlyThoseWhoGiveDosesCanInferAConfidentialAllergy(t *testing.T) {
	w := newWard(t, "SRK")
	c := w.another()
	surely(w.Medicines().Add(ctx, w.other, c.ID, prescription("Amoksisilin", "08:00")))
	w.protect()
	w.edit(w.c.ID, secretHIV)
	onlooker := w.chief
	w.chief.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	w.join(w.c, c)
	same(t, fmt.Sprint(surely(w.Medicines().Chart(ctx, w.other, c.ID, "")).OpenDoses[0].Holds), "[allergy]")
	same(t, fmt.Sprint(surely(w.Medicines().Chart(ctx, onlooker, c.ID, "")).OpenDoses[0].Holds), "[]")
}
