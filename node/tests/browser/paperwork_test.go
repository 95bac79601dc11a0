package browser_test

import (
	"net/http"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

func TestOneWheelchairTakesAtMostFifteenClicks(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	tmg := startChecked(t, "TMG").Of("TMG")
	p := open(t, tmg).withoutScript()
	p.signIn("worker")
	p.clicks = 0
	p.followLink(`nav a[href="/kasus"]`)
	p.followLink(`main a[href="/loket"]`)
	p.fill("name", "Sarni Contoh")
	p.pick("sex", "P")
	p.fill("age", "58")
	p.fill("need", "Perlu kursi roda")
	p.submit()
	p.click("Hanya perlu bantuan sekali")
	id := p.part(2)
	p.fill("given", "Alat bantu")
	p.fill("component", "K7")
	p.fill("destination", "pulang")
	p.fill("item", "Kursi roda")
	p.fill("value", "1.850.000")
	p.submit()
	p.see("Kasus selesai di tempat")
	p.wantClicks(15)

	var services domain.Page[care.Record[care.Service]]
	tmg.Must("worker", http.MethodGet, "/cases/"+id+"/services", nil, &services)
	if got := services.Items; len(got) != 1 || got[0].Data.Item != "Kursi roda" || got[0].Data.Value != 1_850_000 {
		t.Errorf("the services are %+v", got)
	}
	var day tasklist.Day
	tmg.Must("worker", http.MethodGet, "/day", nil, &day)
	if len(day.Rows) > 0 || day.CaseTasks > 0 {
		t.Errorf("the worker is left with %+v", day)
	}
}

func TestOneMeetingIsRecordedFromTheCaseList(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	c := startChecked(t, "TMG")
	tmg := c.Of("TMG")
	for _, name := range []string{"Darmi", "Paimin"} {
		at := "/cases/" + string(tmg.Open(name, nil).ID) + "/plan"
		goal := care.Goal{Problem: "sulit berjalan", Aim: "berjalan", Component: "K4a", Activity: "terapi", Base: "keluarga"}
		goal.From, goal.Until = "2026-01-01", "2099-01-01"
		tmg.Must("worker", http.MethodPost, at+"/goals", nodetest.At{Body: goal}, nil)
		tmg.Must("worker", http.MethodPut, at, nodetest.At{Version: 1, Body: care.PlanHead{WithPerson: true}}, nil)
		tmg.Must("head", http.MethodPost, at+"/approve", nodetest.At{Version: 2, Body: map[string]any{}}, nil)
	}
	p := open(t, tmg).withoutScript()
	p.signIn("worker")
	p.visit("/kasus?aksi=review")
	p.pick("semua", "1")
	p.act("review")
	p.submit()
	p.see("2 dari 2 kasus siap")
	id := p.part(2)
	p.submit()
	p.awaitBatch(c, id, "2 dari 2 kasus tersimpan")
}
