package web_test

import (
	"context"
	"encoding/json"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/node/casework/table"
	"serasi/node/directory"
	"serasi/node/web"
)

const (
	hid   = "0123456789abcdef0123456789abcdef"
	group = "fedcba9876543210fedcba9876543210"
)

// tray is the handoffs of a test: one, which somebody may act on.
type tray struct {
	web.Handoffs
	store     casework.Store // if set, what is prepared needs a consent
	now       func() time.Time
	h         referral.Handoff
	acts      []string
	said      referral.Said
	prepared  referral.NewPrepared
	offered   referral.NewOffer
	refused   error
	consented casework.CaseID // the one case that may be offered on a consent
}

func (d *tray) Read(context.Context, casework.Actor, casework.HandoffID) (referral.Handoff, error) {
	return d.h, nil
}

func (d *tray) Get(context.Context, casework.Actor, casework.HandoffID) (referral.Handoff, error) {
	return d.h, nil
}

func (d *tray) List(_ context.Context, _ casework.Actor, q referral.HandoffQuery) (p casework.Page[referral.Handoff], err error) {
	if d.h.ID != "" && (q.Box == "" || q.Box == d.h.Box) && (q.Group == "" || q.Group == d.h.Group) {
		p.Items = []referral.Handoff{d.h}
	}
	if q.State == "ended" || q.Late || q.Staff != d.h.Staff && q.Staff != "" {
		p.Items = nil
	}
	if q.Within < 0 {
		return p, casework.Faulty(casework.Fault{Field: "within", Words: "must be 1 to 365 days"})
	}
	return p, nil
}

func (d *tray) Preparations(context.Context, casework.Actor) ([]referral.Prepared, error) {
	return []referral.Prepared{{ID: hid, State: referral.PreparedWaiting, To: "MGL", Name: "Budi", Changed: noon}}, nil
}

func (d *tray) Prepared(context.Context, casework.Actor, string) (referral.Prepared, error) {
	return referral.Prepared{
		ID: hid, Version: 3, State: referral.PreparedWaiting, To: "MGL", Name: "Budi", Changed: noon, What: d.prepared,
		Case: d.h.Case,
		Talk: []referral.Aside{{Name: "Kepala", At: noon, Text: "lengkapi <b>surat</b>"}},
	}, nil
}

func (d *tray) ReturnPrepared(context.Context, casework.Actor, string, uint64, string) (referral.Prepared, error) {
	return referral.Prepared{ID: hid, Case: d.h.Case, State: referral.PreparedReturned}, nil
}

func (d *tray) Prepare(_ context.Context, _ casework.Actor, in referral.NewPrepared) (referral.Prepared, error) {
	if in.Complete && d.store != nil {
		err := d.store.View(func(tx casework.Tx) error {
			_, err := standing.MayLeave(tx, in.Offer.Cases[0], standing.Balai(in.Offer.To, casework.ByConsent), d.now())
			return err
		})
		if err != nil {
			return referral.Prepared{}, err
		}
	}
	d.prepared = in
	return referral.Prepared{ID: hid}, nil
}

func (d *tray) Act(_ context.Context, _ casework.Actor, _ casework.HandoffID, act string, in referral.Said) (referral.Handoff, error) {
	if d.refused != nil {
		return d.h, d.refused
	}
	if err := casework.Faulty(in.Check(act, d.h)...); err != nil {
		return d.h, err
	}
	d.acts, d.said = append(d.acts, act), in
	return d.h, nil
}

func (d *tray) Assign(_ context.Context, _ casework.Actor, ids []casework.HandoffID, to casework.UserID) error {
	d.acts = append(d.acts, "assign "+string(ids[0])+" to "+string(to))
	return nil
}

func (d *tray) Outbox(context.Context, casework.Actor, string, string, int) (p casework.Page[referral.Queued], err error) {
	p.Items = []referral.Queued{{ID: "0000000000000001", Handoff: hid, Act: "offer", To: "MGL", State: "pending", Waits: "there is no answer from the ledger yet", Created: noon}}
	return p, nil
}

func (d *tray) TryNow(context.Context, casework.Actor) error {
	d.acts = append(d.acts, "try now")
	return nil
}

// putHandoff writes the rows by which the other rooms know of a handoff.
func (r *rooms) putHandoff(h referral.Handoff) {
	id := string(h.ID)
	r.put(table.Correspondence, id, id, map[string]any{"summary": h.Summary})
	r.put(table.Handoffs, casework.NodeOwner, id, struct {
		referral.Handoff
		Held string `json:"held"`
	}{h, id})
	if h.Case != "" {
		r.put(table.CaseHandoffs, string(h.Case), id, map[string]any{"handoff": id, "at": h.Created})
	}
}

// hearOf keeps what gossip told of a balai: two of five places were free two days ago.
func (r *rooms) hearOf(code casework.BalaiCode, name string) {
	body, err := json.Marshal(directory.Profile{
		Code:       code,
		Name:       name,
		Components: []string{"K7"},
		Places:     []directory.Places{{Name: "A", Total: 5, Free: 2}},
		PlacesAt:   noon.Add(-48 * time.Hour),
	})
	r.ok(err)
	r.put(table.Directory, casework.NodeOwner, string(code), directory.Entry{Owner: code, Version: 1, Body: body})
}

func desks(d *tray) func(*web.Config) {
	return func(c *web.Config) {
		c.Handoffs = d
		c.Allowed = func(_ casework.Actor, act casework.Action) bool { return act != casework.Offer }
	}
}

func offered() referral.Handoff {
	return referral.Handoff{
		ID: hid, Kind: referral.Transfer, Box: referral.In, From: "MGL", To: "SRK", Stage: "offered", Deadline: noon.Add(30 * time.Hour), Created: noon,
		Group: group, Actions: []string{"accept", "decline"}, Prepares: []string{"redirect"},
		Summary: &referral.Summary{Initials: "S. R.", Sex: "P", Reason: "kursi <roda>", Wanted: "fisioterapi"},
	}
}

func TestHandoffPages(t *testing.T) {
	for name, tt := range map[string]struct {
		path     string
		id, en   []string
		wouldNot string
	}{
		"list":      {"/rujukan", []string{"1 menunggu jawaban", "Antasena", "Besok", "S. R.", "perempuan"}, []string{"1 waits for an answer", "Tomorrow"}, "kursi"},
		"sent":      {"/direktori/keluar", []string{"Rujukan ke Sentra Antasena", "Menunggu persetujuan kepala"}, []string{"Not sent yet"}, "S. R."},
		"ended":     {"/kotak?lihat=ended", []string{"Tidak ada apa-apa"}, []string{"There is nothing in this list"}, "S. R."},
		"one":       {"/rujukan/" + hid, []string{"S. R.", "kursi &lt;roda&gt;", "Terima", "Tolak, dengan saran"}, []string{"Accept", "Decline, with a suggestion", "Reason for the referral"}, "<roda>"},
		"balai":     {"/rujukan/" + hid, []string{"Sentra Antasena"}, []string{"Sentra Antasena"}, "Disarankan ke balai"},
		"group":     {"/rujukan/kelompok/" + group, []string{"Rujukan kolektif untuk 1 orang", "S. R."}, []string{"Collective referral for 1 person"}, "<roda>"},
		"decline":   {"/rujukan/" + hid + "/tolak", []string{"Di luar kemampuan balai", "Saran untuk pengirim"}, []string{"Beyond what we can do"}, ""},
		"print":     {"/rujukan/cetak?h=" + hid, []string{"fisioterapi"}, []string{"fisioterapi"}, "<roda>"},
		"outbox":    {"/antrean", []string{"sedang dicatat"}, []string{"there is no answer from the ledger yet"}, ""},
		"directory": {"/direktori", []string{"2 dari 5 tempat kosong", "lebih dari 24 jam", "Belum tersambung"}, []string{"2 of 5 places free", "Not connected yet"}, ""},
		"old name":  {"/direktori?cari=budhi+dharma", []string{"Pangudi Luhur", "Nama sampai Februari 2022", "Gabungan dari"}, []string{"Merged into it"}, "Antasena"},
		"prepared":  {"/rujukan/disiapkan/" + hid, []string{"Menunggu persetujuan kepala", "lengkapi &lt;b&gt;surat&lt;/b&gt;"}, []string{"Waiting for the head"}, "<b>surat"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, desks(&tray{h: offered()}))
			w.hearOf("MGL", "Sentra Antasena")
			w.signIn()
			check := func(want []string) {
				t.Helper()
				a := w.get(tt.path)
				if a.StatusCode != http.StatusOK {
					t.Fatalf("%d: %s", a.StatusCode, a.body)
				}
				for _, s := range want {
					if !a.has(s) {
						t.Errorf("does not say %q:\n%s", s, a.body)
					}
				}
				if tt.wouldNot != "" && a.has(tt.wouldNot) {
					t.Errorf("says %q", tt.wouldNot)
				}
			}
			check(tt.id)
			w.english()
			check(tt.en)
		})
	}
}

func TestTheQueueIsTriedNow(t *testing.T) {
	d := &tray{h: offered()}
	w := newWorld(t, desks(d))
	w.signIn()
	if a := w.get("/antrean"); !a.has("Coba sekarang") {
		t.Error("what waits cannot be tried now")
	}
	if a := w.post("/antrean/sekarang"); !a.has("Sedang dicoba") || !slices.Equal(d.acts, []string{"try now"}) {
		t.Errorf("tried %v: %d", d.acts, a.StatusCode)
	}
}

func TestHandoffSteps(t *testing.T) {
	d := &tray{h: offered()}
	w := newWorld(t, desks(d))
	w.signIn()
	if a := w.post("/rujukan/"+hid, "langkah", "terima"); !a.has("Rujukan diterima. Jawaban Anda sedang dikirim.") || !slices.Equal(d.acts, []string{"accept"}) {
		t.Errorf("%v: %s", d.acts, a.body)
	}
	if a := w.post("/rujukan/"+hid, "langkah", "tolak"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("declined without words: %d", a.StatusCode)
	}
	a := w.post("/rujukan/"+hid+"/tolak", "text", "coba lagi")
	if a.StatusCode != http.StatusUnprocessableEntity || !a.has("coba lagi") || !a.has("pilih salah satu") {
		t.Errorf("no reason: %d %s", a.StatusCode, a.body)
	}
	if w.post("/rujukan/"+hid+"/tolak", "reason", "penuh", "text", "coba lagi"); d.said.Reason != "penuh" || d.said.Text != "coba lagi" {
		t.Errorf("said %+v", d.said)
	}
	if w.post("/rujukan/"+hid+"/alihkan", "redirect", "GWA", "reason", "penuh", "catatan", "mohon"); d.prepared.Act != "redirect" || !d.prepared.Ask || d.prepared.Said.Redirect != "GWA" {
		t.Errorf("prepared %+v", d.prepared)
	}
	if a := w.get("/rujukan/" + hid + "/serah-terima"); a.Request.URL.Path != "/rujukan/"+hid || !a.has("lihat kembali rujukannya") {
		t.Errorf("a step that is not possible: %s\n%s", a.Request.URL.Path, a.body)
	}
	d.refused = casework.Conflict.Because("accept is not possible now: the handoff is withdrawn")
	if a := w.post("/rujukan/"+hid, "langkah", "terima"); a.Request.URL.Path != "/rujukan/"+hid || !a.has("tidak dapat dilakukan sekarang") {
		t.Errorf("somebody was quicker: %s\n%s", a.Request.URL.Path, a.body)
	}
	d.acts = nil
	w.post("/rujukan", "h", hid, "buat", "tugaskan", "petugas", "u1", "asal", "bagian=jawab")
	if len(d.acts) != 1 || !strings.HasPrefix(d.acts[0], "assign "+hid) {
		t.Errorf("assigned %v", d.acts)
	}
	if a := w.post("/rujukan", "buat", "tugaskan"); !a.has("Belum ada rujukan yang dipilih") {
		t.Error("nothing was chosen, and nobody says so")
	}
}

// TestFilterHandoffs narrows the list by deadline and officer, and offers the whole list again.
func TestFilterHandoffs(t *testing.T) {
	w := newWorld(t, desks(&tray{h: offered()}))
	w.signIn()
	at := "/rujukan?bagian=jawab&oleh=" + hid + "&tenggat="
	for query, want := range map[string][]string{
		"/rujukan?tenggat=3": {"S. R.", `href="/kotak?pintu=balai"`, "dalam 3 hari, atau sudah lewat"},
		at + "lewat":         {"Tidak ada apa-apa", `href="/kotak?pintu=balai"`},
	} {
		a := w.get(query)
		for _, s := range want {
			if !a.has(s) {
				t.Errorf("%s does not say %q:\n%s", query, s, a.body)
			}
		}
	}
	if a := w.get("/rujukan?tenggat=besok"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("a deadline that is no number: %d", a.StatusCode)
	}
}

// The sender is led to the case or to the next balai, and the history says why an offer ended.
func TestNoPageProposesToGiveUp(t *testing.T) {
	d := &tray{h: offered()}
	w := newWorld(t, desks(d))
	w.signIn()
	c := w.open(casework.NotUrgent)
	d.h.Box, d.h.Case, d.h.Actions, d.h.Prepares = referral.Out, c.ID, []string{"withdraw"}, nil
	at := "/kasus/" + string(c.ID)
	w.see(w.get("/rujukan/"+hid), `class="button main" href="`+at+`"`, `class="button danger" href="/rujukan/`+hid+`/tarik"`)
	d.h.Stage, d.h.Reason, d.h.Ended, d.h.Actions = "declined", "penuh", noon, []string{"lay-aside"}
	a := w.get("/rujukan/" + hid)
	if w.see(a, `class="button main" href="`+at+`/rujuk"`, "Sisihkan"); a.has(`class="main"`) {
		t.Error("the main button lays the offer aside")
	}
	w.putHandoff(d.h)
	w.see(w.get(at), ">Ditolak · Penuh</p>")
}

func TestAnOfferIsAnsweredOnItsPage(t *testing.T) {
	d := &tray{h: offered()}
	d.h.Summary.AgeBand = "18-59"
	w := newWorld(t, desks(d))
	w.signIn()
	const at = "/rujukan/" + hid
	if w.get(at).has("empat kosong") {
		t.Error("a balai that counts no places is told of some")
	}
	_, err := w.load.Care().PutHouse(t.Context(), head, 0, care.House{Name: "Melati", Sex: "P", Beds: []care.Bed{{Name: "1"}}})
	w.ok(err)
	a := w.get(at)
	w.see(a, "Terima rujukan dari Sentra Antasena?", "1 tempat kosong untuk perempuan", `name="syarat"`)
	if strings.Index(a.body, at+"/terima") < strings.Index(a.body, "fisioterapi") {
		t.Error("the button stands above the summary")
	}
	d.h.Summary.Sex = "L"
	w.see(w.get(at), "Tidak ada tempat kosong untuk laki-laki")
	if w.post(at+"/terima-bersyarat", "syarat", "surat sehat"); !d.said.Conditional || d.said.Text != "surat sehat" {
		t.Errorf("said %+v", d.said)
	}
}

// The three forms of an offer take every step that had a page of its own, and a fault comes back in its form.
func TestThreeAnswersAreAllSeven(t *testing.T) {
	d := &tray{h: offered()}
	d.h.Actions, d.h.Prepares = []string{"accept", "decline", "ask", "wait", "redirect"}, nil
	w := newWorld(t, desks(d))
	w.hearOf("GWA", "Sentra Gau Mabaji")
	w.signIn()
	const at = "/rujukan/" + hid
	if a := w.get(at); strings.Count(a.body, `action="`+at) != 3 || a.has(`href="`+at+"/") {
		t.Errorf("there are not three answers:\n%s", between(a.body, "<main", "</main>"))
	}
	day := time.Date(2026, 12, 9, 0, 0, 0, 0, wib)
	for _, tt := range []struct {
		form, act string
		fields    []string
		want      referral.Said
	}{
		{"terima", "accept", []string{"syarat", " "}, referral.Said{}},
		{"terima", "accept", []string{"syarat", "surat sehat"}, referral.Said{Conditional: true, Text: "surat sehat"}},
		{"terima", "wait", []string{"worker", hid, "expected.d", "9", "expected.m", "12", "expected.y", "2026"}, referral.Said{Expected: day}},
		{"tanya", "ask", []string{"pertanyaan", "bisa berjalan?"}, referral.Said{Text: "bisa berjalan?"}},
		{"tolak", "decline", []string{"reason", "penuh"}, referral.Said{Reason: "penuh"}},
		{"tolak", "decline", []string{"reason", "berkas", "saran", "lengkapi"}, referral.Said{Reason: "berkas", Text: "lengkapi"}},
		{"tolak", "redirect", []string{"reason", "penuh", "redirect", "GWA"}, referral.Said{Reason: "penuh", Redirect: "GWA"}},
		{"terima", "accept", []string{"text", "dari formulir lama"}, referral.Said{Text: "dari formulir lama"}},
	} {
		d.acts = nil
		if w.post(at+"/"+tt.form, tt.fields...); !slices.Equal(d.acts, []string{tt.act}) || !reflect.DeepEqual(d.said, tt.want) {
			t.Errorf("%s with %q did %v, saying %+v", tt.form, tt.fields, d.acts, d.said)
		}
	}
	w.see(w.post(at+"/tanya"), `href="#f-pertanyaan"`, `class="opens noprint" open`)
	w.see(w.post(at+"/terima", "syarat", "surat sehat", "expected.y", "2026"), `href="#f-expected`, "surat sehat")
	for _, old := range []string{"terima-bersyarat", "daftar-tunggu", "tanya", "tolak", "alihkan"} {
		if a := w.get(at + "/" + old); a.Request.URL.Path != at || !a.has(" open") {
			t.Errorf("%s leads to %s", old, a.Request.URL)
		}
	}
}

func TestEachAnswerToAnOfferKeepsItsDraft(t *testing.T) {
	d := &tray{h: offered()}
	d.h.Actions, d.h.Prepares = []string{"accept", "decline", "ask"}, nil
	w := newWorld(t, desks(d))
	w.signIn()
	const at = "/rujukan/" + hid
	typed := [][3]string{{"terima", "syarat", "bawa surat sehat"}, {"tanya", "pertanyaan", "bisa berjalan sendiri"}, {"tolak", "saran", "coba ke Gowa"}}
	for i, x := range typed {
		name := "langkah-" + x[0] + "-" + hid
		w.see(w.get(at), `name="_draf" value="`+name)
		w.post("/draf", "_draf", name, x[1], x[2])
		// A condition must not stand hidden behind the button that accepts.
		if a := w.get(at); !a.has(x[2]) || strings.Count(between(a.body, "<main", "</main>"), `" open`) != i+1 {
			t.Errorf("the draft of %s is not in sight:\n%s", x[0], between(a.body, "<main", "</main>"))
		}
	}
	if w.post(at+"/terima", "syarat", "bawa surat sehat"); !d.said.Conditional || w.get(at).has("bawa surat sehat") {
		t.Errorf("the draft outlives its answer %+v", d.said)
	}
	w.seeNone(w.get(at), "coba ke Gowa", "bisa berjalan sendiri")
}

func TestWhatIsOnItsWayIsSaidOnceAndCanBeLookedAtAgain(t *testing.T) {
	d := &tray{h: offered()}
	d.h.Box, d.h.To, d.h.Stage, d.h.Pending, d.h.Actions, d.h.Prepares = referral.Out, "MGL", "queued", "offer", []string{"withdraw"}, nil
	w := newWorld(t, desks(d))
	w.signIn()
	d.h.Case = w.open(casework.NotUrgent, named("Paimin")).ID
	a := w.get("/rujukan/" + hid)
	w.see(a, "Sedang dikirim ke Sentra Antasena", `href="/rujukan/`+hid+`"`, hid+"/tarik", "Paimin")
	if a.has("Belum terkirim") || strings.Count(a.body, `class="step"`) != 1 {
		t.Errorf("the page says two things:\n%s", between(a.body, "<main", "</main>"))
	}
}

func TestAHandoffStandsUnderItsListInTheMenu(t *testing.T) {
	d := &tray{h: offered()}
	w := newWorld(t, desks(d))
	w.signIn()
	for box, want := range map[referral.Box]string{referral.In: "*Kotak masuk", referral.Out: "*Balai lain"} {
		d.h.Box = box
		if top, _ := w.menu("/rujukan/" + hid); !slices.Contains(top, want) {
			t.Errorf("%s: the menu is %q", box, top)
		}
	}
}

func TestTheDriverLearnsOnlyWhatTheJourneyNeeds(t *testing.T) {
	d := &tray{h: offered()}
	w := newWorld(t, desks(d))
	w.signIn()
	c := w.open(casework.NotUrgent, named("Paimin"))
	c.Alert = "mudah kejang"
	w.put(table.Cases, string(c.ID), string(c.ID), c)
	d.h.Box, d.h.From, d.h.To, d.h.Case, d.h.Actions = referral.Out, "SRK", "MGL", c.ID, nil
	d.h.Summary.Journey, d.h.Summary.Health = "berhenti tiap jam", "diabetes"
	const at = "/rujukan/pengantar/" + hid
	if a := w.get(at); a.Request.URL.Path != "/rujukan/"+hid || a.has(at) {
		t.Error("there is a sheet before the destination has accepted")
	}
	d.h.Stage = "accepted"
	w.see(w.get("/rujukan/"+hid), at)
	a := w.get(at)
	w.see(a, "Paimin", "mudah kejang", "berhenti tiap jam", "Sentra Antasena", "Magelang")
	if a.has("diabetes") || a.has("fisioterapi") || a.has("kursi") {
		t.Errorf("the sheet tells too much:\n%s", a.body)
	}
	stopped := w.open(casework.NotUrgent, named("Tukiman"))
	w.put(table.Limits, string(stopped.ID), string(stopped.ID), access.Restriction{Case: stopped.ID})
	d.h.Case = stopped.ID
	if a = w.get(at); !a.has(stopped.Number) || a.has("Tukiman") || a.has("tiap jam") {
		t.Errorf("the sheet of somebody who said stop:\n%s", a.body)
	}
	d.h.Case, c.PPKS = c.ID, []string{"16"}
	for _, groups := range [][]casework.Secrecy{nil, {casework.SecretHIV}} { // not yet classed, then secret
		c.Secrecy = groups
		w.put(table.Cases, string(c.ID), string(c.ID), c)
		a = w.get(at)
		if w.see(a, c.Number, "tanyakan kepada petugas"); a.has("Paimin") || a.has("kejang") || a.has("tiap jam") {
			t.Errorf("the sheet tells of somebody in a secret group:\n%s", a.body)
		}
	}
}

func TestWordsThatWereSentBackLeaveNoDraft(t *testing.T) {
	d := &tray{}
	w := newWorld(t, desks(d))
	w.signIn()
	d.h.Case = w.open(casework.NotUrgent).ID
	const at = "/rujukan/disiapkan/" + hid
	w.post("/draf", "_draf", "siapan-"+hid, "_kasus", string(d.h.Case), "text", "kurang jelas")
	w.see(w.get(at), "kurang jelas")
	if w.post(at, "buat", "kembalikan", "text", "kurang jelas"); w.get(at).has("kurang jelas") {
		t.Error("the draft is still there")
	}
}
