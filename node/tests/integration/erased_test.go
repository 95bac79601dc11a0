package integration_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/cases/phoneseal"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// rare is a word that occurs only in texts about one person.
const rare = "Wizurai"

// saidOf lists the calls that write about a person, each with its account. {c} is their case,
// {o} that of somebody else, {p} a partner, {W} the word, {d} today and {t} later.
var saidOf = [][3]string{
	{"worker", "POST /cases/{c}/notes", `{"kind":"progress","text":"{W} tidur"}`},
	{"worker", "POST /cases/{c}/claims", `{"claims":[{"kind":"alias","value":"{W}","standing":"stated"}]}`},
	{"worker", "POST /cases/{c}/claims", `{"claims":[{"kind":"nik","value":"3372045708900001","standing":"stated"}]}`},
	{"worker", "POST /cases/{c}/consents", `{"scope":"sharing","recipient":"MGL","purpose":"agar {W} sembuh","how":"written","givenBy":"family"}`},
	{"worker", "POST /tickets", `{"name":"{W} Kencana","need":"tanya"}`},
	{"worker", "POST /tickets", `{"case":"{c}","need":"{W} datang"}`},
	{"worker", "POST /cases/{c}/tasks", `{"what":"telepon {W}","due":"{t}"}`},
	{"worker", "POST /cases/{c}/services", `{"day":"{d}","component":"K1","activity":"{W} makan","base":"residensial"}`},
	{"worker", "POST /cases/{c}/incidents", `{"day":"{d}","kind":"sakit","account":"{W} demam"}`},
	{"worker", "POST /cases/{c}/conferences", `{"day":"{d}","people":[{"role":"psikolog","name":"Contoh"}],"decisions":"{W} pulang"}`},
	{"worker", "POST /cases/{c}/provisions", `{"kind":"alat bantu","item":"kursi {W}","state":"diminta","since":"{d}"}`},
	{"worker", "POST /cases/{c}/codes", `{"holder":"adik {W}","givenBy":"person"}`},
	{"worker", "POST /cases/{c}/inquiries", `{"to":["MGL"]}`},
	{"worker", "POST /letters", `{"kind":"report","case":"{c}"}`},
	{"worker", "POST /prepared", `{"offer":{"kind":"transfer","cases":["{c}"],"to":"MGL","reason":"{W} sakit","wanted":"tempat"}}`},
	{"worker", "POST /prepared", `{"offer":{"kind":"transfer","cases":["{o}","{c}"],"to":"MGL","reason":"{W} dan adiknya","wanted":"tempat"},"ask":true,"note":"{W}"}`},
	{"head", "POST /cases/{c}/outside", `{"partner":"{p}","reason":"{W}","wanted":"periksa","basis":"vital interest","basisWhy":"darurat"}`},
	{"dpo", "POST /cases/{c}/requests", `{"kind":"salinan","from":"wali","words":"berkas {W}"}`},
}

// An erasure removes all that any call wrote about a person: from each row (opened with the
// node's own key), from each file, and from the search.
func TestWhatWasErasedIsGone(t *testing.T) { virtual.Test(t, testWhatWasErasedIsGone) }

func testWhatWasErasedIsGone(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL")
	b, there := c.Of("SRK"), c.Of("MGL")
	id, other := b.Open(rare+" Kencana", nil).ID, b.Open("Budi Contoh", nil).ID
	var partner struct{ Code string }
	b.Must("head", http.MethodPost, "/partners", map[string]string{"name": "RSUD Contoh", "kind": "rumah sakit"}, &partner)
	today := time.Now().UTC()
	fill := strings.NewReplacer("{c}", string(id), "{o}", string(other), "{p}", partner.Code, "{W}", rare, "{d}", today.Format(time.DateOnly), "{t}", today.AddDate(0, 0, 5).Format(time.DateOnly))
	w := &bench{t: t, b: b, fill: fill}
	people := map[string]*person{"worker": w.enter("worker", domain.Worker, access.Assigned), "head": w.enter("head", domain.Head, access.SameBalai), "dpo": w.enter("dpo", domain.DPO, access.SameBalai)}
	for i, say := range saidOf {
		method, path, _ := strings.Cut(fill.Replace(say[1]), " ")
		if status, text := w.once(people[say[0]], fmt.Sprint("kunci", i), method, path, fill.Replace(say[2])); status >= http.StatusMultipleChoices {
			t.Errorf("%s: %d %s", say[1], status, text)
		}
	}
	b.Must("worker", http.MethodPost, fill.Replace("/cases/{c}/members"), map[string]string{"name": rare, "role": "child", "since": "2020-01-02"}, nil)
	b.Must("worker", http.MethodPost, fill.Replace("/cases/{o}/relations"), map[string]any{"other": id, "kind": "child"}, nil)
	var trip struct{ ID string }
	b.Must("worker", http.MethodPost, "/trips", map[string]string{"kind": "visit", "place": "Selo", "day": "2020-01-02"}, &trip)
	b.Must("worker", http.MethodPost, "/trips/"+trip.ID+"/people", map[string]string{"need": "basic", "name": rare + " Kencana"}, nil)
	b.Document(id, "letter", "surat "+rare, "isi "+rare)
	sendUnfiledVisit(t, b, rare+" Kencana")
	for _, form := range []url.Values{
		{"_draf": {"insiden"}, "how": {rare + " hilang"}, "case": {string(id)}},
		{"_draf": {"catatan"}, "_kasus": {string(id)}, "text": {rare}},
		{"_draf": {"terima"}, "name": {rare}, "nik": {"3372045708900001"}},
	} {
		if status, text := w.send(people["worker"], people["worker"].browser, "", http.MethodPost, "/draf", form.Encode(), "application/x-www-form-urlencoded"); status >= http.StatusBadRequest {
			t.Errorf("a draft: %d %.200s", status, text)
		}
	}
	b.Upload("Nama;L/P;Tanggal masuk\n" + rare + " Kencana;P;01-03-2026\nOrang Lain;P;01-03-2026\n")
	h := b.Offer(id, "MGL", map[string]any{"reason": rare + " sakit"})
	there.WaitStage(h.ID, "offered")
	there.Act(h.ID, "decline", map[string]any{"reason": "penuh", "text": rare + " belum dapat"})
	b.WaitStage(h.ID, "declined")
	c.WaitFor("the case to be free again", func() bool {
		over, err := b.Case(id)
		return err == nil && over.Case.State == domain.Open
	})
	over, err := b.Case(id)
	if err != nil {
		t.Fatal(err)
	}
	b.Close(over.Case)

	var e privacy.Erasure
	status, text := w.once(people["head"], "minta", http.MethodPost, "/cases/"+string(id)+"/erasure", `{"reason":"masa simpan habis","letter":"7/2026"}`)
	if status != http.StatusCreated || json.Unmarshal([]byte(text), &e) != nil {
		t.Fatalf("ask for the erasure: %d %s", status, text)
	}
	if status, text = w.once(people["dpo"], "tegaskan", http.MethodPost, "/erasures/"+e.ID+"/confirm", ""); status != http.StatusOK {
		t.Fatalf("confirm: %d %s", status, text)
	}
	if _, text := w.send(people["head"], virtual.Client(t), people["head"].plain, http.MethodGet, "/api/v1/cases?q="+rare, "", ""); strings.Contains(text, rare) {
		t.Error("the search finds them")
	}
	b.Stop()
	b.Inside(func(tx domain.Tx) error { return w.nothingSays(tx, rare) })
	b.Inside(func(tx domain.Tx) error {
		left, err := tx.Last(table.Relations, string(other))
		if left != "" {
			t.Error("a relative's case still points to them")
		}
		return err
	})
	for _, folder := range []string{"blobs", "packets"} {
		files, err := filepath.Glob(filepath.Join(b.Dir, folder, "*"))
		if err != nil || len(files) > 0 {
			t.Errorf("left in %s: %v, %v", folder, files, err)
		}
	}
}

// once makes a REST call with an Idempotency-Key.
func (w *bench) once(p *person, key, method, path, body string) (int, string) {
	w.t.Helper()
	return w.send(p, withHeader(w.t, "Idempotency-Key", key), p.sure, method, "/api/v1"+path, body, "application/json")
}

// withHeader is a client that adds a header to each request.
func withHeader(t testing.TB, name, value string) *http.Client {
	return &http.Client{Transport: headerSetter{virtual.Transport(t), name, value}}
}

type headerSetter struct {
	next        http.RoundTripper
	name, value string
}

func (s headerSetter) RoundTrip(r *http.Request) (*http.Response, error) {
	r.Header.Set(s.name, s.value)
	return s.next.RoundTrip(r)
}

// nothingSays looks for a word in every row there is.
func (w *bench) nothingSays(tx domain.Tx, word string) error {
	tables, rows := table.All(), 0
	for _, m := range tables {
		err := tx.All(m.Name, func(owner, id string, decode func(any) error) (bool, error) {
			var text json.RawMessage
			rows++
			if err := decode(&text); err != nil {
				return false, err
			}
			if i := strings.Index(strings.ToLower(string(text)), strings.ToLower(word)); i >= 0 {
				w.t.Errorf("%s, %q of %q, still says %s", m.Name, id, owner, text[max(0, i-200):min(len(text), i+100)])
			}
			return true, nil
		})
		if err != nil {
			return fmt.Errorf("%s: %w", m.Name, err)
		}
	}
	if len(tables) < 50 || rows < 50 {
		w.t.Errorf("only %d rows of %d tables were looked at", rows, len(tables))
	}
	return nil
}

// Three people of a family are offered with one letter, and two of them go. When one is
// erased, at either end, the others keep that letter without the name, and can travel on.
func TestErasedFromACollectiveOffer(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testErasedFromACollectiveOffer)
}

func testErasedFromACollectiveOffer(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	ids := []domain.CaseID{srk.Open(rare+" Kencana", nil).ID, srk.Open("Budi Kencana", nil).ID, srk.Open("Tono Kencana", nil).ID}
	group := srk.OfferGroup(ids, "MGL", map[string]any{
		"basisWhy": rare + " sakit",
		"reason":   "Budi Kencana ikut " + strings.ToUpper(rare) + ", kakaknya",
	})
	of := map[domain.CaseID]domain.HandoffID{}
	for _, h := range group {
		of[h.Case] = h.ID
		mgl.WaitStage(h.ID, "offered")
	}
	mgl.Act(of[ids[2]], "decline", map[string]any{"reason": "penuh", "text": "hanya " + rare + " dan Budi"})
	srk.WaitStage(of[ids[2]], "declined")
	for _, id := range ids[:2] {
		mgl.Act(of[id], "accept", map[string]any{"text": "sekamar dengan " + rare, "worker": mgl.Open("Pengantar", nil).Lead})
		c.WaitFor("the packet", func() bool { return mgl.Handoff(of[id]).Packet == "here" })
		mgl.Act(of[id], "receive", nil)
		srk.WaitStage(of[id], "received")
		mgl.WaitStage(of[id], "received")
		c.WaitFor("the letter to follow", func() bool {
			var letters struct{ Items []letter.Card }
			mgl.Must("head", http.MethodGet, "/letters?kind=referral&handoff="+string(of[id]), nil, &letters)
			return len(letters.Items) > 0
		})
	}
	arrived, err := mgl.Case(mgl.Handoff(of[ids[0]]).Case)
	if err != nil {
		t.Fatal(err)
	}
	mgl.Close(arrived.Case)
	for b, id := range map[*nodetest.Balai]domain.CaseID{srk: ids[0], mgl: arrived.Case.ID} {
		var e privacy.Erasure
		b.Must("head", http.MethodPost, "/cases/"+string(id)+"/erasure", map[string]string{"reason": "masa simpan habis", "letter": "7/2026"}, &e)
		w := &bench{t: t, b: b}
		dpo := w.enter("dpo", domain.DPO, access.SameBalai)
		if status, text := w.once(dpo, "tegaskan", http.MethodPost, "/erasures/"+e.ID+"/confirm", ""); status != http.StatusOK {
			t.Fatalf("confirm: %d %s", status, text)
		}
	}
	brother := mgl.Handoff(of[ids[1]])
	if got := brother.Summary.Reason; got != "Budi Kencana ikut […], kakaknya" {
		t.Errorf("the brother's offer says %q", got)
	}
	given(c, mgl, c.Of("GWA"), brother.Case)
	for _, b := range []*nodetest.Balai{srk, mgl, c.Of("GWA")} {
		b.Stop()
	}
	for _, b := range []*nodetest.Balai{srk, mgl} {
		b.Inside(func(tx domain.Tx) error { return (&bench{t: t, b: b}).nothingSays(tx, rare) })
	}
}

// sendUnfiledVisit hands in a visit that names its person and no case number, so the node keeps it as a draft.
func sendUnfiledVisit(t *testing.T, b *nodetest.Balai, who string) {
	t.Helper()
	var rule caseload.OfflineRule
	b.Must("head", http.MethodPut, "/offline", map[string]bool{"allowed": true}, &rule)
	visit := fmt.Appendf(nil, `{"who":%q,"at":%q,"text":"Sehat."}`, who, b.Now().Format(time.RFC3339))
	sealed, err := phoneseal.Seal(rule.Key, "serasi visit 1", string(b.Worker()), visit)
	if err != nil {
		t.Fatal(err)
	}
	b.Must("worker", http.MethodPost, "/offline/visits", map[string]string{"sealed": sealed}, nil)
}
