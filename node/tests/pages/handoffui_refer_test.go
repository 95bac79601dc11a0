package pages_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/tests/webtest"
)

func TestTheReferralFormSaysWhichBalaiMustUpgrade(t *testing.T) {
	w := webtest.New(t, webtest.WithHandoffs(&webtest.FakeHandoffs{}))
	w.SignIn()
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Paimin"))
	w.Releases = map[domain.BalaiCode]peer.Support{"GWA": peer.NeedsUpgrade, "BKS": peer.NeverHeard}
	if a := w.Get("/kasus/" + string(c.ID) + "/rujuk"); strings.Count(a.HTML, "harus diperbarui dahulu") != 1 {
		t.Errorf("one of three balai must upgrade:\n%s", a.HTML)
	}
}

// A letter that another balai redirected is begun again for the one it advised,
// with its words; what was typed since stays.
func TestALetterGoesOnFromARedirectedOne(t *testing.T) {
	was := referral.Handoff{
		ID: webtest.HandoffID, Kind: referral.Referral, Box: referral.Out, From: "SRK", To: "GWA", Redirect: "MGL", Stage: "redirected", Ended: webtest.Noon,
		Summary: &referral.Summary{Reason: "kontraktur <kedua> tungkai", Wanted: "fisioterapi", Journey: "kursi roda", Contact: "Ani"},
		Talk:    []referral.Remark{{Act: "redirect", Text: "bengkel kursi roda ada di sana"}},
	}
	d := &webtest.FakeHandoffs{}
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	w.HearOf("BKS", "Sentra Pangudi Luhur")
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Paimin"), webtest.Stated(domain.DetailBorn, "1944"))
	w.Put(table.Plans, string(c.ID), webtest.HandoffID, care.Record[care.Plan]{ID: webtest.HandoffID, Case: c.ID, Data: care.Plan{
		Number: 1,
		Goals: []care.Goal{
			{Problem: "dari berkas", Component: "K7", Activity: "dari rencana"},
			{Component: "K1", Activity: "asesmen cepat", Outcome: "tercapai"},
		},
	}})
	at := "/kasus/" + string(c.ID) + "/rujuk"
	if plain := w.Get(at); !plain.Has(`value="BKS" checked`) || !plain.Has("dari berkas") || plain.Has("kontraktur") {
		t.Fatalf("the control: without a redirected letter\n%s", plain.HTML)
	}
	was.Case = c.ID
	d.H = was
	w.PutHandoff(was)
	a := w.Get(at)
	for _, s := range []string{
		`value="MGL" checked`, `value="` + string(referral.Referral) + `" checked`, "kontraktur &lt;kedua&gt; tungkai", "Sentra Gau Mabaji sudah ditanya dan menyarankan Sentra Antasena. bengkel kursi roda ada di sana",
		"<h1>Paimin</h1>", ">fisioterapi<", ">asesmen cepat<",
	} {
		if !a.Has(s) {
			t.Errorf("the letter lacks %q\n%s", s, a.HTML)
		}
	}
	w.SeeNone(a, ">kursi roda<", `value="Ani"`, "di sana</textarea>")
	if a.Has(">dari rencana") || a.Has(`value="BKS" checked`) {
		t.Error("what the file says takes the place of the letter")
	}
	w.Post("/draf", "_draf", "rujuk", "_kasus", string(c.ID), "to", "BKS", "kind", string(referral.Transfer), "reason", "diketik sendiri", "wanted", "x")
	if a = w.Get(at); !a.Has("diketik sendiri") || a.Has("kontraktur") || !a.Has(`value="BKS" checked`) {
		t.Errorf("the draft is overwritten\n%s", a.HTML)
	}
}

// Of a letter for several people each rests on a consent or on a basis of its
// own. The page asks it of those who need it, and of nobody else.
func TestACollectiveLetterWithBases(t *testing.T) {
	d := &webtest.FakeHandoffs{H: webtest.Offered()}
	w := webtest.New(t, webtest.WithHandoffs(d), func(c *webtest.Config) {
		c.Allowed = func(domain.Actor, domain.Action) bool { return true }
	})
	open := func(name string) string { return string(w.OpenCase(domain.NotUrgent, webtest.Named(name)).ID) }
	consented, gone, mute := open("Ani"), open("Budi"), open("Citra")
	d.Consented = domain.CaseID(consented)
	w.SignIn()
	const at = "/rujukan/kolektif"
	if a := w.Get(at + "?kasus=" + gone); a.Has("dasar.") || a.Has("SRK-2026-00001") || !a.Has("SRK-2026-00002") {
		t.Fatal("before anybody is chosen, the page asks for a basis")
	}
	letter := []string{"to", "MGL", "kind", string(referral.Transfer), "reason", "penuh", "wanted", "tempat", "residential", "1", "answerIn", "7", "cases", consented}
	with := func(more ...string) webtest.Answer {
		return w.Post(at, append(append([]string{}, letter...), more...)...)
	}
	a := with("cases", gone, "cases", mute)
	if a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-dasar.`+gone+`"`) || !a.Has(`href="#f-dasar.`+mute+`"`) || a.Has("f-dasar."+consented) {
		t.Fatalf("who has no consent: %d\n%s", a.StatusCode, a.HTML)
	}
	a = with("cases", gone, "cases", mute, "dasar."+gone, string(domain.ByVitalInterest))
	if a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-alasan.`+gone+`"`) {
		t.Fatalf("a basis without words: %d\n%s", a.StatusCode, a.HTML)
	}
	a = with("cases", gone, "dasar."+gone, string(domain.ByVitalInterest), "alasan."+gone, "tidak sadar <b>")
	if a.Request.URL.Query().Get("kelompok") != webtest.GroupID {
		t.Fatalf("not sent: %s, %d\n%s", a.Request.URL.Path, a.StatusCode, a.HTML)
	}
	if g := d.Offered.Ground(domain.CaseID(gone)); g.Basis != domain.ByVitalInterest || g.Why != "tidak sadar <b>" || d.Offered.Ground(d.Consented).Basis != domain.ByConsent || len(d.Offered.Cases) != 2 {
		t.Errorf("offered %+v", d.Offered)
	}
}

func TestReferringIsOnePage(t *testing.T) {
	d := &webtest.FakeHandoffs{}
	w := webtest.New(t, webtest.WithHandoffs(d), func(c *webtest.Config) { d.Now = c.Clock })
	d.Store = w.Store
	w.SignIn()
	w.HearOf("MGL", "Sentra Antasena")
	w.HearOf("BKS", "Sentra Abadi")
	at := "/kasus/" + string(w.OpenCase(domain.NotUrgent).ID) + "/rujuk"
	send := func(more ...string) webtest.Answer {
		return w.Post(at, append(more, "to", "MGL", "kind", "transfer", "reason", "lumpuh", "wanted", "terapi", "residential", "1")...)
	}
	first := w.Get(at)
	w.See(first, "1. Sentra Antasena", "sekitar 70 km", "2. Sentra Abadi", "sekitar 450 km", "<b>2</b> tempat kosong", "lebih dari 24 jam")
	for _, value := range []string{"MGL", "BKS", "1", "0", "transfer", "referral"} {
		if first.Has(`value="` + value + `" checked`) {
			t.Errorf("%s is chosen for no reason", value)
		}
	}
	w.See(send("buat", "kirim", "residential", ""), "apakah PM perlu tempat tidur")
	w.See(send("buat", "kirim", "kind", ""), `href="#f-kind"`)
	w.SeeNone(send("buat", "kirim", "kind", "referral", "residential", ""), `href="#f-residential"`)
	w.See(send("buat", "kirim"), "Belum ada persetujuan untuk balai itu")
	if a := send("buat", "kirim", "givenBy", "person", "how", "spoken", "reason", ""); a.Has("persetujuan sudah ada") {
		t.Error("a letter with a fault has recorded a consent")
	}
	if a := send(); a.Request.URL.Path != at || !a.Has("lumpuh") || d.LastPrepared.Offer != nil {
		t.Fatalf("a form without the button for sending leads to %s", a.Request.URL.Path)
	}
	w.Post("/draf", "_draf", "rujuk", "_kasus", strings.Split(at, "/")[2], "to", "MGL", "givenBy", "person", "how", "spoken")
	if w.See(w.Get(at), `value="person" checked`); w.Get(at + "?ke=BKS").Has(`value="person" checked`) {
		t.Error("a consent for one balai is ticked for another")
	}
	if send("buat", "kirim", "givenBy", "person", "how", "spoken"); d.LastPrepared.Offer == nil || !d.LastPrepared.Ask || !d.LastPrepared.Offer.Residential {
		t.Errorf("prepared %+v", d.LastPrepared)
	}
	w.See(w.Get(at), `value="MGL" checked`, "sudah ada untuk Sentra Antasena", "Sentra Antasena sudah dipilih: PM sudah menyetujui balai ini.")
}
