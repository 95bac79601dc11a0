package main

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/wait"
)

// chartQuestion begins the key of a medicine chart in a testimony. The case and the day follow.
const chartQuestion = "chart "

func firstWorker(t *testing.T, d demoFile) *client.Client {
	c := cli.Silent().NewClient(d.Nodes[0].URL, demo.KeptConnections)
	c.Token = d.Nodes[0].Tokens[demo.Worker]
	t.Cleanup(c.HTTP.CloseIdleConnections)
	return c
}

// writeChart gives a release's folder a week of doses, which the demo lacks. It returns the questions about them.
func writeChart(t *testing.T, d demoFile) testimony {
	t.Helper()
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	c, ctx := firstWorker(t, d), t.Context()
	daysAgo := func(n int) string { return time.Now().In(format.WIB).AddDate(0, 0, -n).Format(time.DateOnly) }
	name := []client.ClaimInput{{Kind: "name", Value: "Wagiman Prawirodirjo"}}
	opened, err := c.OpenCase(ctx, client.IntakeInput{Urgency: "normal", Basis: "vital interest", Claims: name})
	must(nil, err)
	id := opened.Case.ID
	order := func(name string, everyDays int, times ...string) client.NewPrescription {
		return client.NewPrescription{
			Name: name, Dose: "1 tablet", Prescriber: "dr. Laksmi", From: daysAgo(6), EveryDays: everyDays, Times: times,
		}
	}
	add := func(p client.NewPrescription) string {
		added, err := c.AddMedicine(ctx, id, p)
		must(nil, err)
		return added.ID
	}
	daily := add(order("Karbamazepin 200 mg", 0, "07:00", "19:00"))
	stopped := add(order("Amoksisilin 500 mg", 0, "12:00"))
	rare := add(order("Haloperidol dekanoat", 28, "09:00"))
	must(c.WriteDose(ctx, id, client.NewDose{Medicine: rare, Day: daysAgo(6), Time: "09:00", Outcome: "taken"}))
	must(c.WriteDose(ctx, id, client.NewDose{Medicine: add(order("Parasetamol 500 mg", 0)), Outcome: "taken"}))
	questions := testimony{chartQuestion + id + " " + daysAgo(0): nil}
	for i, outcome := range []string{"taken", "refused", "taken", "withheld", "taken", "taken"} {
		day := daysAgo(i + 1)
		must(c.WriteDose(ctx, id, client.NewDose{Medicine: daily, Day: day, Time: "07:00", Outcome: outcome, Remark: "dari kertas"}))
		must(c.WriteDose(ctx, id, client.NewDose{Medicine: stopped, Day: day, Time: "12:00", Outcome: "taken"}))
		questions[chartQuestion+id+" "+day] = nil
	}
	must(c.WriteDose(ctx, id, client.NewDose{Medicine: daily, Day: daysAgo(1), Time: "07:00", Outcome: "slip", Corrects: 1}))
	must(c.WriteDose(ctx, id, client.NewDose{Medicine: daily, Day: daysAgo(2), Time: "07:00", Outcome: "taken", Corrects: 1}))
	must(c.ChangeMedicine(ctx, id, daily, 1, order("Karbamazepin 200 mg", 0, "08:00", "20:00")))
	must(c.StopMedicine(ctx, id, stopped, 1, client.MedicineStop{Why: "ruam"}))
	must(c.SetAllergies(ctx, id, 0, client.AllergyInput{To: "amoksisilin"}))
	return questions
}

// addCharts answers those of the questions that are about charts: with the orders, the allergies and every slot that has an entry.
func (t testimony) addCharts(test *testing.T, d demoFile, questions testimony) {
	test.Helper()
	for question := range questions {
		about, isChart := strings.CutPrefix(question, chartQuestion)
		if !isChart {
			continue
		}
		id, day, _ := strings.Cut(about, " ")
		var chart struct {
			List, Allergies any
			Rows            []struct {
				Medicine struct{ Name string }
				Slots    []map[string]any
			}
		}
		request := client.Request{Path: client.Prefix + "/cases/" + id + "/medicines", Query: url.Values{"day": {day}}}
		if err := firstWorker(test, d).Do(test.Context(), request, &chart); err != nil {
			test.Fatal(err)
		}
		answer := map[string]any{"list": chart.List, "allergies": chart.Allergies}
		for _, row := range chart.Rows {
			for _, slot := range row.Slots {
				if slot["written"] != nil {
					answer[row.Medicine.Name+" "+slot["time"].(string)] = slot
				}
			}
		}
		t[question] = answer
	}
}

// lastWithDailyChart is release 0.5, which schedules whole days by a line's newest step.
const lastWithDailyChart = "14743aeb"

func (n neighbour) handsOver(id string, to neighbour) (there string) {
	ctx, terms := n.t.Context(), client.Terms{To: to.code, Reason: "uji", Wanted: "asrama", Basis: "vital interest", BasisWhy: "darurat"}
	var h client.Handoff
	wait.For(n.t, "the offer", func() bool { // refused until this end knows that it has the case
		h, _ = n.head.OfferTransfer(ctx, id, terms)
		return h.ID != ""
	})
	for _, step := range [][2]string{{"offered", "accept"}, {"accepted", "receive"}, {"received", ""}} {
		wait.For(n.t, step[0], func() bool {
			got, _ := to.head.GetHandoff(ctx, h.ID)
			there = got.Case
			return got.Stage == step[0] && (step[0] == "offered" || there != "")
		})
		if step[1] != "" {
			to.ok(to.head.ActOnHandoff(ctx, h.ID, step[1], client.Said{}))
		}
	}
	return there
}

// nextWeek returns the doses of the seven days from the day after tomorrow, by medicine.
func (n neighbour) nextWeek(id string) (doses map[string][]string, list []client.RecordMedicine) {
	doses = map[string][]string{}
	for ahead := 2; ahead < 9; ahead++ {
		day := time.Now().In(format.WIB).AddDate(0, 0, ahead).Format(time.DateOnly)
		chart, err := n.head.GetMedicines(n.t.Context(), id, client.GetMedicinesQuery{Day: day})
		n.ok(nil, err)
		list = chart.List
		for _, row := range chart.Rows {
			for _, slot := range row.Slots {
				doses[row.Medicine.Name] = append(doses[row.Medicine.Name], day+" "+slot.Time+" "+row.Medicine.Dose)
			}
		}
	}
	return doses, list
}

// sendOrdersThroughOldChart hands a case to the old release, and on to a third balai that has never had it.
func sendOrdersThroughOldChart(t *testing.T, dir, upgraded, old string) {
	nodetest.AvoidMidnight(2 * time.Minute)
	d, ctx := readDemo(t, dir), t.Context()
	a, b, c := neighbourIn(t, d, upgraded), neighbourIn(t, d, old), neighbourIn(t, d, "BKS")
	name := []client.ClaimInput{{Kind: "name", Value: "Tukimin Hadiprayitno"}}
	opened, err := a.worker.OpenCase(ctx, client.IntakeInput{Urgency: "normal", Basis: "vital interest", Claims: name})
	a.ok(nil, err)
	id, morning := opened.Case.ID, []string{"07:00"}
	var last client.RecordMedicine
	for _, p := range []client.NewPrescription{
		{Name: "Amlodipin", Times: morning}, {Name: "Rifampisin", Times: morning, Weekdays: []string{"mon", "wed", "fri"}},
		{Name: "Diazepam", MinGap: 480}, {Name: "Fenitoin", Times: morning},
	} {
		p.Dose, p.Prescriber = "1 tablet", "dr. Laksmi"
		last, err = a.worker.AddMedicine(ctx, id, p)
		a.ok(nil, err)
	}
	doubled := client.NewPrescription{Name: "Fenitoin", Dose: "2 tablet", Prescriber: "dr. Laksmi", Times: morning}
	doubled.From = time.Now().In(format.WIB).AddDate(0, 0, 5).Format(time.DateOnly)
	a.ok(a.worker.ChangeMedicine(ctx, id, last.ID, 1, doubled))
	a.ok(a.worker.WriteDose(ctx, id, client.NewDose{Medicine: last.ID, Outcome: "unknown", Extra: true}))
	want, _ := a.nextWeek(id)

	id = a.handsOver(id, b)
	got, list := b.nextWeek(id)
	if len(got) != 1 || len(got["Amlodipin"]) != 7 {
		t.Errorf("the old release schedules %q", got)
	}
	for _, words := range []string{
		"HANYA Senin Rabu Jumat; pukul 07:00", "jarak minimal 8 jam", "SEBELUM itu Fenitoin, 1 tablet, pukul 07:00",
	} {
		if !strings.Contains(fmt.Sprint(list), words) {
			t.Errorf("the old release does not show %q in %v", words, list)
		}
	}
	if got, _ = c.nextWeek(b.handsOver(id, c)); fmt.Sprint(got) != fmt.Sprint(want) || len(want["Fenitoin"]) != 7 {
		t.Errorf("after the old release the doses are %q, and were %q", got, want)
	}
}
