package pages_test

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest/dom"
	"serasi/node/tests/webtest"
)

var (
	bedsPage      = tasklist.ArrivalPath(tasklist.ArrivalBedsPath, webtest.GroupID)
	medicinesPage = tasklist.ArrivalPath(tasklist.ArrivalMedicinesPath, webtest.GroupID)
)

// formOf returns what the page's first form that saves would send untouched.
func (d *dormitory) formOf(page webtest.Answer) url.Values {
	d.T.Helper()
	root, err := html.Parse(strings.NewReader(page.HTML))
	d.OK(err)
	for _, form := range dom.Elements(dom.Elements(root, "main")[0], "form") {
		if dom.Attr(form, "method") == "post" && len(dom.Controls(form)) > 1 {
			return dom.Values(form)
		}
	}
	d.T.Fatalf("%s has no form: %s", page.Request.URL, page.Seen())
	return nil
}

// withBeds gives the house that many beds.
func (d *dormitory) withBeds(n int) *dormitory {
	for len(d.house.Beds) < n {
		d.house.Beds = append(d.house.Beds, care.Bed{Name: fmt.Sprint(len(d.house.Beds) + 1)})
	}
	var err error
	d.house, err = d.Cases.Care().PutDormitory(d.T.Context(), head, d.house.Version, d.house)
	d.OK(err)
	return d
}

// arrive stores a woman who set out from MGL an hour ago with a collective referral, and has just come.
// Her medicine is due at a time of day.
func (d *dormitory) arrive(name, medicine, at string, changes ...func(*domain.Case)) domain.CaseID {
	now := d.Now
	d.Now = now.Add(-2 * time.Hour)
	claims := []domain.IdentityDetail{webtest.Named(name), webtest.Stated(domain.DetailSex, "P"), webtest.Stated(domain.DetailBorn, "1980")}
	c := d.OpenCase(domain.NotUrgent, claims...)
	if medicine != "" {
		order := care.Prescription{Name: medicine, Dose: "1 tablet", Prescriber: "dr. Laksmi", Times: []string{at}}
		step, err := medicines.Over(d.Cases).Add(d.T.Context(), lead, c.ID, medicines.NewPrescription{Prescription: order})
		d.OK(err)
		step.Balai = "MGL"
		d.Put(table.Medicines, string(c.ID), string(step.ID), step)
	}
	d.Now = now
	h := referral.Handoff{
		ID: domain.HandoffID(d.NewID()), Kind: referral.Transfer, Box: referral.In, From: "MGL", To: "SRK", Stage: "departed",
		Case: c.ID, Group: webtest.GroupID, Residential: true, Created: now.Add(-2 * time.Hour), Arrived: now,
	}
	d.PutHandoff(h)
	d.Put(table.Handoffs, domain.NodeOwner, string(h.ID), referral.Stored{Handoff: h, Held: string(h.ID), Departed: now.Add(-time.Hour)})
	c, err := stored.In(d.Store.View, func(tx domain.Tx) (domain.Case, error) { return domain.CaseOf(tx, c.ID) })
	d.OK(err)
	d.Rewrite(c, func(c *domain.Case) {
		c.State, c.From, c.Handoff, c.Arrived = domain.Arriving, "MGL", h.ID, now
		for _, change := range changes {
			change(c)
		}
	})
	return c.ID
}

func ledByColleague(c *domain.Case) { c.Lead = onDuty.User }

func confidential(c *domain.Case) {
	c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV}
}

func (d *dormitory) chartOf(id domain.CaseID) medicines.MedicineChart {
	chart, err := medicines.Over(d.Cases).Chart(d.T.Context(), lead, id, "")
	d.OK(err)
	return chart
}

func (d *dormitory) wantSheet(id domain.CaseID, want string) {
	d.T.Helper()
	if got := d.chartOf(id).Status.Sheet; got != want {
		d.T.Errorf("the travel sheet is %q, want %q", got, want)
	}
}

// taskOfDay returns the one task of a kind as Today shows it, where those of a group are folded.
func (d *dormitory) taskOfDay(who domain.Actor, kind string) todo.TaskItem {
	d.T.Helper()
	page, err := d.TaskIndex.TaskItems(d.T.Context(), who, tasklist.TaskQuery{})
	d.OK(err)
	task, found := domain.First(page.Items, func(task todo.TaskItem) bool { return task.Kind == kind })
	if !found {
		d.T.Fatalf("%s has no task %q", who.Name, kind)
	}
	return task
}

func TestFiftyArrivalsGetBedsAndCheckedChartsOnTwoPages(t *testing.T) {
	d := newDormitory(t).withBeds(referral.MaxGroup)
	var people []domain.CaseID
	for i := range referral.MaxGroup {
		people = append(people, d.arrive(fmt.Sprintf("Warga %c%c", 'A'+i/26, 'a'+i%26), "Amlodipin 5 mg", "18:00"))
	}
	if task := d.taskOfDay(lead, tasklist.NoBed); task.Count != len(people) || task.Form != bedsPage {
		t.Errorf("the lead's task is %+v", task)
	}
	d.Become(lead)
	d.See(d.Do(d.Request(bedsPage, d.formOf(d.Get(bedsPage)))), "Tersimpan untuk 50 orang", "Cocokkan obat PM yang baru tiba")
	if n := len(d.shiftOf(nurse).Residents); n != len(people) {
		t.Fatalf("the round has %d residents", n)
	}

	if task := d.taskOfDay(nurse, tasklist.ToCheckMedicines); task.Count != len(people) || task.Form != medicinesPage {
		t.Errorf("the nurse's task is %+v", task)
	}
	d.Become(nurse)
	d.See(d.round(), "Cocokkan lembar jalan 50 PM")
	untouched := d.Do(d.Request(medicinesPage, d.formOf(d.Get(medicinesPage))))
	d.See(untouched, "Belum ada yang disimpan")
	d.wantSheet(people[0], medchart.SheetAwaited)

	form := d.formOf(untouched)
	for _, id := range people {
		form.Set("putusan-"+string(id), medicines.Unchanged)
	}
	d.See(d.Do(d.Request(medicinesPage, form)), "Tersimpan untuk 50 orang", "Tidak ada lembar jalan yang menunggu")
	d.wantTasks(lead, tasklist.NoBed, 0)
	d.wantTasks(nurse, tasklist.ToCheckMedicines, 0)
	d.Now = d.Base.Today().In(webtest.WIB).Add(18 * time.Hour)
	if n := strings.Count(d.round().HTML, "Berikan 1"); n < len(people) {
		t.Errorf("the evening round offers %d doses", n)
	}
}

func TestARefusedBedHoldsUpNobodyElse(t *testing.T) {
	d := newDormitory(t)
	first, second, third := d.arrive("Sumini", "", ""), d.arrive("Tukiyem", "", ""), d.arrive("Warsini", "", "")
	d.hire(webtest.Supervisor)
	d.Become(webtest.Supervisor)
	form := d.formOf(d.Get(bedsPage))
	form.Set("bed-"+string(second), form.Get("bed-"+string(first)))
	answer := d.Do(d.Request(bedsPage, form))
	d.See(answer, "Tersimpan untuk 2 orang", "Periksa “Tukiyem", "sudah terisi")
	left := d.formOf(answer)
	if len(left["kasus"]) != 1 || left.Has("bed-"+string(third)) {
		t.Fatalf("the page comes back with %v", left)
	}
	left.Set("bed-"+string(second), string(d.house.Beds[1].ID))
	d.See(d.Do(d.Request(bedsPage, left)), "Tersimpan untuk 1 orang", "Tidak ada PM baru yang menunggu")

	form.Del("_nomor")
	d.See(d.Do(d.Request(bedsPage, form)), "3 orang sudah tidak menunggu")
	d.Become(nurse)
	if answer := d.Get(bedsPage); answer.StatusCode != http.StatusForbidden {
		t.Errorf("a nurse gets %d for the beds", answer.StatusCode)
	}
}

func TestEachArrivalGetsItsOwnDecision(t *testing.T) {
	d := newDormitory(t)
	same, differs := d.arrive("Sumini", "Amlodipin", "18:00"), d.arrive("Tukiyem", "Metformin", "18:00")
	later, changed := d.arrive("Warsini", "Kaptopril", "18:00"), d.arrive("Yatmi", "Fenitoin", "18:00")
	d.Become(lead)
	form := d.formOf(d.Get(medicinesPage))
	order := care.Prescription{Name: "Warfarin", Dose: "1 tablet", Prescriber: "dr. Laksmi", Times: []string{"19:00"}}
	_, err := medicines.Over(d.Cases).Add(t.Context(), lead, changed, medicines.NewPrescription{Prescription: order})
	d.OK(err)
	for id, decision := range map[domain.CaseID]string{same: "no", differs: "yes", later: "later", changed: "no"} {
		form.Set("putusan-"+string(id), decision)
	}
	answer := d.Do(d.Request(medicinesPage, form))
	d.See(answer, "Tersimpan untuk 2 orang", "Periksa “Apakah lembar jalan Yatmi", "Warfarin")
	d.See(answer, "Sebelum memberikan obat yang belum cocok, telepon")
	if d.formOf(answer).Has("putusan-" + string(changed)) {
		t.Error("the decision about the older chart is still chosen")
	}
	d.wantSheet(same, "")
	d.wantSheet(differs, medchart.SheetDiffers)
	d.wantSheet(later, medchart.SheetAwaited)
	d.wantSheet(changed, medchart.SheetAwaited)
}

func TestADoseOfTheJourneyMustBeAnsweredWithTheDecision(t *testing.T) {
	d := newDormitory(t)
	id := d.arrive("Sumini", "Amlodipin", "11:30")
	d.Become(lead)
	page := d.Get(medicinesPage)
	form := d.formOf(page)
	form.Set("putusan-"+string(id), medicines.Unchanged)
	refused := d.Do(d.Request(medicinesPage, form))
	d.See(refused, "Sumini: ")
	d.wantSheet(id, medchart.SheetAwaited)

	form = d.formOf(refused)
	form.Set("obat-"+webtest.Between(page.HTML, `name="obat-`, `"`), care.DoseTaken)
	d.See(d.Do(d.Request(medicinesPage, form)), "Tersimpan untuk 1 orang")
	d.wantSheet(id, "")
	if chart := d.chartOf(id); chart.OpenCount != 0 || chart.Status.Lines[0].Last.Given == nil {
		t.Errorf("the dose of the journey is not recorded: %+v", chart.Status)
	}
}

func TestTheRoundNamesArrivalsWithMedicinesAndNoBed(t *testing.T) {
	d := newDormitory(t)
	d.hire(onDuty)
	d.arrive("Sumini", "Amlodipin", "18:00")
	d.arrive("Tukiyem", "", "")
	d.arrive("Warsini", "Amlodipin", "18:00", ledByColleague)
	d.arrive("Yatmi", "Amlodipin", "18:00", ledByColleague, confidential)
	d.arrive("Zubaidah", "Dolutegravir 50 mg", "18:00", ledByColleague)

	d.Become(lead)
	for _, page := range []webtest.Answer{d.round(), d.Get("/wisma/" + string(d.house.ID))} {
		d.See(page, "2 PM yang baru tiba punya obat", "Sumini", "Obat 1 orang di antaranya", tasklist.ArrivalBedsPath)
		d.SeeNone(page, "Tukiyem", "Warsini", "Yatmi", "Zubaidah")
	}
	d.See(d.Get(bedsPage), "Ada 2 orang lagi yang belum punya tempat tidur")
	d.See(d.Get(medicinesPage), "Ada 1 lembar jalan lagi")

	d.Become(nurse)
	page := d.round()
	d.See(page, "2 PM yang baru tiba punya obat", "Minta penanggung jawab kasus atau supervisor")
	d.SeeNone(page, "Sumini", "Warsini", tasklist.ArrivalBedsPath)

	d.Become(onDuty)
	d.See(d.round(), "4 PM yang baru tiba punya obat", "Warsini", "Yatmi", "Zubaidah")
}

func TestAPageHasAtMostOneGroupsWorthOfArrivals(t *testing.T) {
	d := newDormitory(t)
	for i := range referral.MaxGroup + 2 {
		d.arrive(fmt.Sprintf("Warga %c%c", 'A'+i/26, 'a'+i%26), "", "")
	}
	d.Become(lead)
	page := d.Get(tasklist.ArrivalBedsPath)
	if first, rest := len(d.formOf(page)["kasus"]), len(d.formOf(d.Next(page))["kasus"]); first != referral.MaxGroup || rest != 2 {
		t.Errorf("the pages have %d and %d people", first, rest)
	}
}
