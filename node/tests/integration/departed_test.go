package integration_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// Each role at both balai tries to answer an offer, and to follow a case that was handed over.
func TestWhoAnswersAndFollowsUp(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testWhoAnswersAndFollowsUp)
}

func testWhoAnswersAndFollowsUp(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL")
	from, to := c.Of("SRK"), c.Of("MGL")
	staff := func(b *nodetest.Balai, id domain.CaseID, h domain.HandoffID) (*bench, []*person) {
		w := &bench{t: t, b: b, truth: truthOf(t), fill: strings.NewReplacer("{c}", string(id), "{h}", string(h))}
		return w, []*person{
			w.enter("worker", domain.Worker, access.Assigned), w.enter("supervisor", domain.Supervisor, access.SameUnit),
			w.enter("desk", domain.FrontDesk, access.SameBalai), w.enter("dpo", domain.DPO, access.SameBalai),
			w.enter("admin", domain.AdminIT, access.SameBalai), w.enter("head", domain.Head, access.SameBalai),
		}
	}
	left := from.Open("Sulastri", map[string]any{"need": "kursi roda lipat"})
	from.Note(left.ID, "progress", "takut pada ayahnya")
	h := from.Offer(left.ID, "MGL", nil)
	to.WaitStage(h.ID, "offered")
	asked := 0
	there, people := staff(to, "", h.ID)
	for _, p := range people {
		answer := only(domain.Answer)
		if p.role == domain.Worker || p.role == domain.Supervisor { // on the page they prepare it for the head
			answer.page = ""
		}
		there.ask(p, answer, &asked)
	}
	here(c, to, h.ID)
	record, err := json.Marshal(map[string]any{"form": nodetest.Record})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range people {
		arrive := only(domain.Arrive)
		if arrive.body = string(record); p.role == domain.Supervisor { // on the page they prepare it for the head
			arrive.page = ""
		}
		if p.role != domain.Worker { // the caseworker who has the case there now
			there.ask(p, arrive, &asked)
		}
	}
	moved(t, from, left.ID, to, h.ID)
	back, people := staff(from, left.ID, h.ID)
	for _, p := range people {
		back.ask(p, only(domain.FollowUp), &asked)
		back.ask(p, only(domain.LeaveGroup), &asked)
		if back.rest(p, p.sure, right{rest: "GET /cases/{c}/documents"}) || back.page(p, right{page: "/kasus/{c}/dokumen"}) {
			t.Errorf("after the handover the %s still reads the case", p.role)
		}
		for _, path := range back.addresses() {
			_, text := back.open(p, path)
			for _, word := range []string{"Sulastri", "kursi roda lipat", "takut pada ayahnya"} {
				if strings.Contains(text, word) {
					t.Errorf("after the handover %s tells the %s: %s", path, p.role, word)
				}
			}
		}
	}
	var looks domain.Page[domain.AuditEntry]
	from.Must("supervisor", http.MethodGet, "/cases/"+string(left.ID), nil, nil)
	from.Must("head", http.MethodGet, "/audit?limit=5&case="+string(left.ID), nil, &looks)
	if !slices.ContainsFunc(looks.Items, func(l domain.AuditEntry) bool {
		return l.Role == domain.Supervisor && l.Act == string(domain.FollowUp) && l.What == "case" && l.Outcome == domain.Done
	}) {
		t.Errorf("a look after the handover is not in the trail of the case: %+v", looks.Items)
	}
	c.Check()
}

// Emergency access opens a case for half an hour, and an erasure takes two people and leaves
// no name.
func TestAnEmergencyAndAnErasureOnAWholeNode(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAnEmergencyAndAnErasureOnAWholeNode)
}

func testAnEmergencyAndAnErasureOnAWholeNode(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	b := c.Of("SRK")
	opened := b.Open("Paimin Rahasia", nil)
	at := "/cases/" + string(opened.ID)
	b.HireConfirmed("asing")
	b.Hire("baru", domain.Worker)
	b.Hire("dpo2", domain.DPO)
	w := &bench{t: t, b: b, fill: strings.NewReplacer("{c}", string(opened.ID))}
	asing := w.enter("asing", domain.Worker, access.SameUnit)
	read := right{rest: "GET /cases/{c}"}
	if w.rest(asing, asing.sure, read) {
		t.Fatal("a case of somebody else was read")
	}
	emergency := right{rest: "POST /cases/{c}/break-glass", body: `{"reason":"keadaan darurat","why":"anak demam tinggi malam ini"}`}
	if baru := w.enter("baru", domain.Worker, access.SameUnit); w.rest(baru, baru.sure, emergency) {
		t.Error("a password that the admin IT typed opened a case")
	}
	if !w.rest(asing, asing.sure, emergency) {
		t.Fatal("the emergency was refused")
	}
	if !w.rest(asing, asing.plain, read) {
		t.Error("the emergency opened nothing")
	}
	b.SetClock(31 * time.Minute)
	if w.rest(asing, asing.plain, read) {
		t.Error("after half an hour it is still open")
	}

	dpo := w.enter("dpo2", domain.DPO, access.SameBalai)
	head := w.enter("head", domain.Head, access.SameBalai)
	w.byTwoPages(w.enter("admin", domain.AdminIT, access.SameBalai), head)
	ask := right{rest: "POST /cases/{c}/erasure", body: `{"reason":"masa simpan habis","letter":"7/2026"}`}
	if status, _ := w.send(head, virtual.Client(t), head.sure, "POST", "/api/v1"+at+"/erasure", ask.body, "application/json"); status != http.StatusConflict {
		t.Errorf("an open case can be erased: %d", status)
	}
	over, err := b.Case(opened.ID)
	if err != nil {
		t.Fatal(err)
	}
	shut(w, head, over.Case)
	var e privacy.Erasure
	if status, text := w.send(head, virtual.Client(t), head.sure, "POST", "/api/v1"+at+"/erasure", ask.body, "application/json"); status != http.StatusCreated || json.Unmarshal([]byte(text), &e) != nil {
		t.Fatalf("ask for the erasure: %d %s", status, text)
	}
	confirm := right{rest: "POST /erasures/" + e.ID + "/confirm"}
	if w.rest(head, head.sure, confirm) {
		t.Fatal("one person alone erased somebody")
	}
	status, text := w.send(dpo, virtual.Client(t), dpo.sure, "POST", "/api/v1/erasures/"+e.ID+"/confirm", "", "")
	if status != http.StatusOK || json.Unmarshal([]byte(text), &e) != nil || e.Gone.Sub(e.Done) != privacy.BackupsKept {
		t.Fatalf("confirm: %d %s", status, text)
	}
	var p *nodetest.Problem
	if err := b.Do("head", http.MethodGet, at, nil, nil); !errors.As(err, &p) || p.Status != http.StatusNotFound {
		t.Errorf("the case after that: %v", err)
	}
	if text := string(b.Page("/api/v1/openapi.json")); strings.Contains(text, "Paimin") {
		t.Error("the name is still told")
	}
	if status, text := w.send(head, head.browser, "", http.MethodGet, "/kasus", "", ""); status != http.StatusOK || strings.Contains(text, "Paimin") {
		t.Errorf("the list of cases: %d", status)
	}
	if status, text := w.send(dpo, dpo.browser, "", http.MethodGet, "/privasi/hapus/"+e.ID, "", ""); status != http.StatusOK || !strings.Contains(text, "keterangan penghapusan") {
		t.Errorf("the certificate: %d", status)
	}
}

// shut closes a case as the worker who leads it.
func shut(w *bench, p *person, c domain.Case) {
	w.t.Helper()
	worker := w.enter("worker", domain.Worker, access.Assigned)
	req, err := http.NewRequestWithContext(w.t.Context(), http.MethodPost, w.b.URL()+"/api/v1/cases/"+string(c.ID)+"/close", strings.NewReader(`{"reason":"meninggal dunia"}`))
	if err != nil {
		w.t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("If-Match", fmt.Sprintf(`"%d"`, c.Version))
	req.Header.Set("Authorization", "Bearer "+worker.plain)
	resp, err := virtual.Client(w.t).Do(req)
	if err != nil {
		w.t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	if text, _ := io.ReadAll(resp.Body); resp.StatusCode != http.StatusOK {
		w.t.Fatalf("close: %d %s", resp.StatusCode, text)
	}
}
