package web_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
	"serasi/node/web"
)

func (d *tray) Offer(_ context.Context, _ casework.Actor, o referral.NewOffer) ([]referral.Handoff, error) {
	o = o.WithDefaults()
	d.offered = o
	var faults []casework.Fault
	for _, id := range o.Cases {
		if o.Ground(id).Basis == casework.ByConsent && id != d.consented {
			faults = append(faults, casework.Fault{Field: "grounds." + string(id) + ".basis", Words: "there is no consent to share this case with that balai; record it, or name another basis"})
		}
	}
	if err := casework.Faulty(faults...); err != nil {
		return nil, err
	}
	return []referral.Handoff{{ID: hid, Group: group}}, nil
}

func TestAnOfferSaysWhatAnOldNodeDrops(t *testing.T) {
	w := newWorld(t, desks(&tray{}))
	w.signIn()
	c := w.open(casework.NotUrgent, named("Paimin"))
	at := "/kasus/" + string(c.ID) + "/rujuk"
	if a := w.get(at); a.has("rilis lama") {
		t.Errorf("a file of which nothing is dropped:\n%s", a.body)
	}
	c.Cleared = []casework.Secrecy{casework.SecretHIV}
	w.put(table.Cases, string(c.ID), string(c.ID), c)
	if a := w.get(at); strings.Count(a.body, "tidak ikut sampai: bahwa kasus ini sudah dikeluarkan dari kelompok rahasia.") != 1 {
		t.Errorf("one of three balai has an old node:\n%s", a.body)
	}
}

// A letter that another balai redirected is begun again for the one it advised,
// with its words; what was typed since stays.
func TestALetterGoesOnFromARedirectedOne(t *testing.T) {
	was := referral.Handoff{
		ID: hid, Kind: referral.Referral, Box: referral.Out, From: "SRK", To: "GWA", Redirect: "MGL", Stage: "redirected", Ended: noon,
		Summary: &referral.Summary{Reason: "kontraktur <kedua> tungkai", Wanted: "fisioterapi", Journey: "kursi roda", Contact: "Ani"},
		Talk:    []referral.Remark{{Act: "redirect", Text: "bengkel kursi roda ada di sana"}},
	}
	d := &tray{}
	w := newWorld(t, desks(d))
	w.signIn()
	w.hearOf("BKS", "Sentra Pangudi Luhur")
	c := w.open(casework.NotUrgent, named("Paimin"), stated(casework.ClaimBorn, "1944"))
	w.put(table.Plans, string(c.ID), hid, care.Record[care.Plan]{ID: hid, Case: c.ID, Data: care.Plan{
		Number: 1,
		Goals: []care.Goal{
			{Problem: "dari berkas", Component: "K7", Activity: "dari rencana"},
			{Component: "K1", Activity: "asesmen cepat", Outcome: "tercapai"},
		},
	}})
	at := "/kasus/" + string(c.ID) + "/rujuk"
	if plain := w.get(at); !plain.has(`value="BKS" checked`) || !plain.has("dari berkas") || plain.has("kontraktur") {
		t.Fatalf("the control: without a redirected letter\n%s", plain.body)
	}
	was.Case = c.ID
	d.h = was
	w.putHandoff(was)
	a := w.get(at)
	for _, s := range []string{
		`value="MGL" checked`, `value="` + string(referral.Referral) + `" checked`, "kontraktur &lt;kedua&gt; tungkai", "Sentra Gau Mabaji sudah ditanya dan menyarankan Sentra Antasena. bengkel kursi roda ada di sana",
		"<h1>Paimin</h1>", ">fisioterapi<", ">kursi roda<", ">asesmen cepat<",
	} {
		if !a.has(s) {
			t.Errorf("the letter lacks %q\n%s", s, a.body)
		}
	}
	if a.has("dari rencana") || a.has(`value="BKS" checked`) {
		t.Error("what the file says takes the place of the letter")
	}
	w.post("/draf", "_draf", "rujuk", "_kasus", string(c.ID), "to", "BKS", "kind", string(referral.Transfer), "reason", "diketik sendiri", "wanted", "x")
	if a = w.get(at); !a.has("diketik sendiri") || a.has("sudah ditanya") || !a.has(`value="BKS" checked`) {
		t.Errorf("the draft is overwritten\n%s", a.body)
	}
}

// Of a letter for several people each rests on a consent or on a basis of its
// own. The page asks it of those who need it, and of nobody else.
func TestACollectiveLetterWithBases(t *testing.T) {
	d := &tray{h: offered()}
	w := newWorld(t, desks(d), func(c *web.Config) {
		c.Allowed = func(casework.Actor, casework.Action) bool { return true }
	})
	open := func(name string) string { return string(w.open(casework.NotUrgent, named(name)).ID) }
	consented, gone, mute := open("Ani"), open("Budi"), open("Citra")
	d.consented = casework.CaseID(consented)
	w.signIn()
	const at = "/rujukan/kolektif"
	if a := w.get(at); a.has("dasar.") || !a.has("SRK-2026-00002") {
		t.Fatal("before anybody is chosen, the page asks for a basis")
	}
	letter := []string{"to", "MGL", "kind", string(referral.Transfer), "reason", "penuh", "wanted", "tempat", "residential", "1", "answerIn", "7", "cases", consented}
	with := func(more ...string) answer {
		return w.post(at, append(append([]string{}, letter...), more...)...)
	}
	a := with("cases", gone, "cases", mute)
	if a.StatusCode != http.StatusUnprocessableEntity || !a.has(`href="#f-dasar.`+gone+`"`) || !a.has(`href="#f-dasar.`+mute+`"`) || a.has("f-dasar."+consented) {
		t.Fatalf("who has no consent: %d\n%s", a.StatusCode, a.body)
	}
	a = with("cases", gone, "cases", mute, "dasar."+gone, string(casework.ByVitalInterest))
	if a.StatusCode != http.StatusUnprocessableEntity || !a.has(`href="#f-alasan.`+gone+`"`) {
		t.Fatalf("a basis without words: %d\n%s", a.StatusCode, a.body)
	}
	a = with("cases", gone, "dasar."+gone, string(casework.ByVitalInterest), "alasan."+gone, "tidak sadar <b>")
	if a.Request.URL.Query().Get("kelompok") != group {
		t.Fatalf("not sent: %s, %d\n%s", a.Request.URL.Path, a.StatusCode, a.body)
	}
	if g := d.offered.Ground(casework.CaseID(gone)); g.Basis != casework.ByVitalInterest || g.Why != "tidak sadar <b>" || d.offered.Ground(d.consented).Basis != casework.ByConsent || len(d.offered.Cases) != 2 {
		t.Errorf("offered %+v", d.offered)
	}
}

func TestTheFormerReviewStillSendsItsDraft(t *testing.T) {
	d := &tray{}
	w := newWorld(t, desks(d))
	w.signIn()
	id := string(w.open(casework.NotUrgent).ID)
	w.post("/draf", "_draf", "rujuk", "_kasus", id, "to", "MGL", "kind", "transfer", "reason", "lumpuh", "wanted", "terapi", "residential", "1")
	if a := w.get("/kasus/" + id + "/rujuk/tinjau"); a.Request.URL.Path != "/kasus/"+id+"/rujuk" {
		t.Errorf("the review leads to %s", a.Request.URL)
	}
	if w.post("/kasus/"+id+"/rujuk/tinjau", "catatan", "mohon"); d.prepared.Offer == nil || d.prepared.Offer.Reason != "lumpuh" || d.prepared.Note != "mohon" {
		t.Errorf("prepared %+v", d.prepared)
	}
}

func TestReferringIsOnePage(t *testing.T) {
	d := &tray{}
	w := newWorld(t, desks(d), func(c *web.Config) { d.now = c.Clock })
	d.store = w.shelf
	w.signIn()
	w.hearOf("MGL", "Sentra Antasena")
	w.hearOf("BKS", "Sentra Abadi")
	at := "/kasus/" + string(w.open(casework.NotUrgent).ID) + "/rujuk"
	send := func(more ...string) answer {
		return w.post(at, append(more, "to", "MGL", "kind", "transfer", "reason", "lumpuh", "wanted", "terapi", "residential", "1")...)
	}
	first := w.get(at)
	w.see(first, "1. Sentra Antasena", "sekitar 70 km", "2. Sentra Abadi", "sekitar 450 km", "<b>2</b> tempat kosong", "lebih dari 24 jam")
	for _, value := range []string{"MGL", "BKS", "1", "0"} {
		if first.has(`value="` + value + `" checked`) {
			t.Errorf("%s is chosen for no reason", value)
		}
	}
	w.see(send("buat", "kirim", "residential", ""), "apakah ia perlu tempat tidur")
	w.see(send("buat", "kirim", "kind", "referral"), "hanya untuk pindah tanggung jawab")
	w.see(send("buat", "kirim"), "Belum ada persetujuan untuk balai itu")
	if a := send("buat", "kirim", "givenBy", "person", "how", "spoken", "reason", ""); a.has("persetujuan sudah ada") {
		t.Error("a letter with a fault has recorded a consent")
	}
	if a := send(); a.Request.URL.Path != at || !a.has("lumpuh") || d.prepared.Offer != nil {
		t.Fatalf("a form without the button for sending leads to %s", a.Request.URL.Path)
	}
	w.post("/draf", "_draf", "rujuk", "_kasus", strings.Split(at, "/")[2], "to", "MGL", "givenBy", "person", "how", "spoken")
	if w.see(w.get(at), `value="person" checked`); w.get(at + "?ke=BKS").has(`value="person" checked`) {
		t.Error("a consent for one balai is ticked for another")
	}
	if send("buat", "kirim", "givenBy", "person", "how", "spoken"); d.prepared.Offer == nil || !d.prepared.Ask || !d.prepared.Offer.Residential {
		t.Errorf("prepared %+v", d.prepared)
	}
	w.see(w.get(at), `value="MGL" checked`, "sudah ada untuk Sentra Antasena", "Sentra Antasena sudah dipilih: orangnya sudah menyetujui balai ini.")
}
