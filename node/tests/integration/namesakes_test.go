package integration_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// Of somebody without NIK only the name is known. The two who erase see what bears it, and say
// what is about a namesake.
func TestTheTwoWhoEraseJudgeTheNamesakes(t *testing.T) {
	virtual.Test(t, testTheTwoWhoEraseJudgeTheNamesakes)
}

func testTheTwoWhoEraseJudgeTheNamesakes(t *testing.T) {
	b := nodetest.Start(t, nil, "SRK", "MGL").Of("SRK")
	w := &bench{t: t, b: b, fill: strings.NewReplacer()}
	worker, head, dpo := w.enter("worker", domain.Worker, access.Assigned), w.enter("head", domain.Head, access.SameBalai), w.enter("dpo", domain.DPO, access.SameBalai)
	c := b.Open(rare+" Kencana", nil)
	b.Close(c)
	complain := func(words string, answered bool) string {
		var got struct{ ID string }
		b.Must("head", http.MethodPost, "/complaints", map[string]any{"at": time.Now().Add(-time.Hour), "way": "surat", "topic": "layanan", "from": rare + " kencana", "words": words}, &got)
		if answered {
			if status, text := w.send(head, withHeader(t, "If-Match", `"1"`), head.sure, http.MethodPut, "/api/v1/complaints/"+got.ID+"/answer", `{"answer":"maaf"}`, "application/json"); status != http.StatusOK {
				t.Fatalf("answer: %d %s", status, text)
			}
		}
		return got.ID
	}
	hers, namesakes, waiting := complain("makanan dingin", true), complain("atap bocor", true), complain("belum dijawab", false)
	w.send(worker, worker.browser, "", http.MethodPost, "/draf", url.Values{"_draf": {"terima"}, "name": {rare + " Kencana"}}.Encode(), "application/x-www-form-urlencoded")

	var e privacy.Erasure
	b.Must("head", http.MethodPost, "/cases/"+string(c.ID)+"/erasure", map[string]string{"reason": "masa simpan habis", "letter": "7/2026"}, &e)
	ids := map[string]string{}
	for _, trace := range e.Traces {
		if ids[trace.Number] = trace.ID; trace.Waits != (trace.Number == waiting) {
			t.Errorf("%+v", trace)
		}
	}
	if len(ids) != 4 {
		t.Fatalf("want a draft and three complaints: %+v", e.Traces)
	}
	at := "/privasi/hapus/" + e.ID
	w.send(head, head.browser, "", http.MethodPost, at, url.Values{"jejak": {"ya"}, "lain": {ids[namesakes]}, "putusan": {"simpan"}}.Encode(), "application/x-www-form-urlencoded")
	_, page := w.send(dpo, dpo.browser, "", http.MethodGet, at, "", "")
	if !strings.Contains(page, `value="`+ids[namesakes]+`" checked`) || !strings.Contains(page, hers) || !strings.Contains(page, waiting) || strings.Contains(page, rare) {
		t.Errorf("the second person sees: %s", page)
	}
	complain("baru datang", true)
	if status, text := w.once(dpo, "belum-dilihat", http.MethodPost, "/erasures/"+e.ID+"/confirm", ""); status != http.StatusConflict {
		t.Fatalf("confirm what nobody has seen: %d %s", status, text)
	}
	if status, text := w.once(dpo, "tegaskan", http.MethodPost, "/erasures/"+e.ID+"/confirm", ""); status != http.StatusOK {
		t.Fatalf("confirm: %d %s", status, text)
	}
	var left struct {
		Items []struct{ ID, From, Words string }
	}
	b.Must("head", http.MethodGet, "/complaints", nil, &left)
	for _, one := range left.Items {
		if stays := slices.Contains([]string{namesakes, waiting}, one.ID); stays != (one.From != "") || stays == (one.Words == "[…]") {
			t.Errorf("%+v", one)
		}
	}
	if _, page := w.send(worker, worker.browser, "", http.MethodGet, "/kasus/baru", "", ""); len(left.Items) != 4 || strings.Contains(page, rare) {
		t.Errorf("%d complaints are left, or the draft is", len(left.Items))
	}
}
