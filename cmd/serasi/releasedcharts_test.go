package main

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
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
