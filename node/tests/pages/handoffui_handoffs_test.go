package pages_test

import (
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/tests/webtest"
)

func TestHandoffPages(t *testing.T) {
	inDirectory := []string{"2 dari 5 tempat kosong", "lebih dari 24 jam", "Belum memakai SERASI"}
	for name, tt := range map[string]struct {
		path     string
		id, en   []string
		wouldNot string
	}{
		"list": {"/kotak?pintu=balai", []string{"1 menunggu jawaban", "Antasena", "Besok", "S. R.", "perempuan"},
			[]string{"1 is waiting for an answer", "Tomorrow"}, "kursi"},
		"sent": {"/direktori/keluar", []string{"Rujukan ke Sentra Antasena", "Menunggu keputusan kepala"},
			[]string{"Not sent yet"}, "S. R."},
		"ended":     {"/kotak?lihat=ended", []string{"Daftar ini kosong"}, []string{"This list is empty"}, "S. R."},
		"one":       {"/rujukan/" + webtest.HandoffID, []string{"S. R.", "kursi &lt;roda&gt;", "Terima", "Tolak, dengan saran"}, []string{"Accept", "Decline, with a suggestion", "Reason for the referral"}, "<roda>"},
		"balai":     {"/rujukan/" + webtest.HandoffID, []string{"Sentra Antasena"}, []string{"Sentra Antasena"}, "Disarankan ke balai"},
		"group":     {"/rujukan/kelompok/" + webtest.GroupID, []string{"Rujukan kolektif untuk 1 orang", "S. R."}, []string{"Collective referral for 1 person"}, "<roda>"},
		"decline":   {"/rujukan/" + webtest.HandoffID + "/tolak", []string{"Di luar kemampuan balai", "Saran untuk pengirim"}, []string{"Beyond what we can do"}, ""},
		"print":     {"/rujukan/cetak?h=" + webtest.HandoffID, []string{"fisioterapi"}, []string{"fisioterapi"}, "<roda>"},
		"outbox":    {"/antrean", []string{"sedang dicatat"}, []string{"it is being recorded"}, ""},
		"directory": {"/direktori", inDirectory, []string{"2 of 5 places free", "do not use SERASI yet"}, ""},
		"old name":  {"/direktori?cari=budhi+dharma", []string{"Pangudi Luhur", "Nama sampai Februari 2022", "Gabungan dari"}, []string{"Merged into it"}, "Antasena"},
		"prepared": {"/rujukan/disiapkan/" + webtest.HandoffID, []string{"Menunggu keputusan kepala", "lengkapi &lt;b&gt;surat&lt;/b&gt;"},
			[]string{"Waiting for the head"}, "<b>surat"},
	} {
		t.Run(name, func(t *testing.T) {
			w := webtest.New(t, webtest.WithHandoffs(&webtest.FakeHandoffs{H: webtest.Offered()}))
			w.HearOf("MGL", "Sentra Antasena")
			w.SignIn()
			check := func(want []string) {
				t.Helper()
				a := w.Get(tt.path)
				if a.StatusCode != http.StatusOK {
					t.Fatalf("%d: %s", a.StatusCode, a.HTML)
				}
				for _, s := range want {
					if !a.Has(s) {
						t.Errorf("does not say %q:\n%s", s, a.HTML)
					}
				}
				if tt.wouldNot != "" && a.Has(tt.wouldNot) {
					t.Errorf("says %q", tt.wouldNot)
				}
			}
			check(tt.id)
			w.English()
			check(tt.en)
		})
	}
}

func TestTheQueueIsTriedNow(t *testing.T) {
	d := &webtest.FakeHandoffs{H: webtest.Offered()}
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	if a := w.Get("/antrean"); !a.Has("Coba sekarang") {
		t.Error("what waits cannot be tried now")
	}
	if a := w.Post("/antrean/sekarang"); !a.Has("Sedang dicoba") || !slices.Equal(d.Acts, []string{"try now"}) {
		t.Errorf("tried %v: %d", d.Acts, a.StatusCode)
	}
}

func TestHandoffSteps(t *testing.T) {
	d := &webtest.FakeHandoffs{H: webtest.Offered()}
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	if a := w.Post(handoffPath, "langkah", "terima"); !a.Has("Rujukan diterima.") || !slices.Equal(d.Acts, []string{"accept"}) {
		t.Errorf("%v: %s", d.Acts, a.HTML)
	}
	if a := w.Post("/rujukan/"+webtest.HandoffID, "langkah", "tolak"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("declined without words: %d", a.StatusCode)
	}
	a := w.Post("/rujukan/"+webtest.HandoffID+"/tolak", "text", "coba lagi")
	if a.StatusCode != http.StatusUnprocessableEntity || !a.Has("coba lagi") || !a.Has("pilih salah satu") {
		t.Errorf("no reason: %d %s", a.StatusCode, a.HTML)
	}
	if w.Post("/rujukan/"+webtest.HandoffID+"/tolak", "reason", "penuh", "text", "coba lagi"); d.Said.Reason != "penuh" || d.Said.Text != "coba lagi" {
		t.Errorf("said %+v", d.Said)
	}
	if w.Post("/rujukan/"+webtest.HandoffID+"/alihkan", "redirect", "GWA", "reason", "penuh", "catatan", "mohon"); d.LastPrepared.Act != "redirect" || !d.LastPrepared.Ask || d.LastPrepared.Said.Redirect != "GWA" {
		t.Errorf("prepared %+v", d.LastPrepared)
	}
	if a := w.Get("/rujukan/" + webtest.HandoffID + "/serah-terima"); a.Request.URL.Path != "/rujukan/"+webtest.HandoffID || !a.Has("lihat kembali rujukannya") {
		t.Errorf("a step that is not possible: %s\n%s", a.Request.URL.Path, a.HTML)
	}
	d.Refused = domain.Conflict.Because("accept is not possible now: the handoff is withdrawn")
	if a := w.Post("/rujukan/"+webtest.HandoffID, "langkah", "terima"); a.Request.URL.Path != "/rujukan/"+webtest.HandoffID || !a.Has("tidak dapat dilakukan sekarang") {
		t.Errorf("somebody was quicker: %s\n%s", a.Request.URL.Path, a.HTML)
	}
	d.Acts = nil
	w.Post("/rujukan", "h", webtest.HandoffID, "buat", "tugaskan", "petugas", "u1")
	if len(d.Acts) != 1 || !strings.HasPrefix(d.Acts[0], "assign "+webtest.HandoffID) {
		t.Errorf("assigned %v", d.Acts)
	}
	if a := w.Post("/rujukan", "buat", "tugaskan"); !a.Has("Belum ada rujukan yang dipilih") {
		t.Error("nothing was chosen, and nobody says so")
	}
}

// TestFilterHandoffs narrows the list by deadline and officer, and offers the whole list again.
func TestFilterHandoffs(t *testing.T) {
	w := webtest.New(t, webtest.WithHandoffs(&webtest.FakeHandoffs{H: webtest.Offered()}))
	w.SignIn()
	at := "/kotak?pintu=balai&oleh=" + webtest.HandoffID + "&tenggat="
	for query, want := range map[string][]string{
		"/kotak?pintu=balai&tenggat=3": {"S. R.", `href="/kotak?pintu=balai"`, "dalam 3 hari, atau sudah lewat"},
		at + "lewat":                   {"Daftar ini kosong", `href="/kotak?pintu=balai"`},
	} {
		a := w.Get(query)
		for _, s := range want {
			if !a.Has(s) {
				t.Errorf("%s does not say %q:\n%s", query, s, a.HTML)
			}
		}
	}
	if a := w.Get("/kotak?pintu=balai&tenggat=besok"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("a deadline that is no number: %d", a.StatusCode)
	}
}

// The sender is led to the case or to the next balai, and the history says why an offer ended.
func TestNoPageProposesToGiveUp(t *testing.T) {
	d := &webtest.FakeHandoffs{H: webtest.Offered()}
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	c := w.OpenCase(domain.NotUrgent)
	d.H.Box, d.H.Case, d.H.Actions, d.H.Prepares = referral.Out, c.ID, []string{"withdraw"}, nil
	at := "/kasus/" + string(c.ID)
	waiting := w.Get("/rujukan/" + webtest.HandoffID)
	w.See(waiting, `<li><a href="`+at+`"`, `<li><a href="/rujukan/`+webtest.HandoffID+`/tarik"`)
	w.SeeNone(waiting, "button main")
	d.H.Stage, d.H.Reason, d.H.Ended, d.H.Actions = "declined", "penuh", webtest.Noon, []string{"lay-aside"}
	a := w.Get("/rujukan/" + webtest.HandoffID)
	if w.See(a, `class="button main" href="`+at+`/rujuk"`, "Sisihkan"); a.Has(`class="main"`) {
		t.Error("the main button lays the offer aside")
	}
	w.PutHandoff(d.H)
	w.See(w.Get(at), ">Ditolak · Penuh</p>")
}

func TestAnOfferIsAnsweredOnItsPage(t *testing.T) {
	d := &webtest.FakeHandoffs{H: webtest.Offered()}
	d.H.Summary.AgeBand = "18-59"
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	const at = "/rujukan/" + webtest.HandoffID
	if w.Get(at).Has("empat kosong") {
		t.Error("a balai that counts no places is told of some")
	}
	_, err := w.Cases.Care().PutDormitory(t.Context(), webtest.Head, 0,
		care.Dormitory{Name: "Melati", Sex: "P", Beds: []care.Bed{{Name: "1"}}})
	w.OK(err)
	a := w.Get(at)
	w.See(a, "Pindah dari Sentra Antasena", "1 tempat kosong untuk perempuan", `name="syarat"`)
	if strings.Index(a.HTML, at+"/terima") < strings.Index(a.HTML, "fisioterapi") {
		t.Error("the button stands above the summary")
	}
	d.H.Summary.Sex = "L"
	w.See(w.Get(at), "Tidak ada tempat kosong untuk laki-laki")
	if w.Post(at+"/terima-bersyarat", "syarat", "surat sehat"); !d.Said.Conditional || d.Said.Text != "surat sehat" {
		t.Errorf("said %+v", d.Said)
	}
}

// The three forms of an offer take every step that had a page of its own, and a fault comes back in its form.
func TestThreeAnswersAreAllSeven(t *testing.T) {
	d := &webtest.FakeHandoffs{H: webtest.Offered()}
	d.H.Actions, d.H.Prepares = []string{"accept", "decline", "ask", "wait", "redirect"}, nil
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.HearOf("GWA", "Sentra Gau Mabaji")
	w.SignIn()
	const at = "/rujukan/" + webtest.HandoffID
	if a := w.Get(at); strings.Count(a.HTML, `action="`+at) != 3 || a.Has(`href="`+at+"/") {
		t.Errorf("there are not three answers:\n%s", webtest.Between(a.HTML, "<main", "</main>"))
	}
	day := time.Date(2026, 12, 9, 0, 0, 0, 0, webtest.WIB)
	for _, tt := range []struct {
		form, act string
		fields    []string
		want      referral.StepInput
	}{
		{"terima", "accept", []string{"syarat", " "}, referral.StepInput{}},
		{"terima", "accept", []string{"syarat", "surat sehat"}, referral.StepInput{Conditional: true, Text: "surat sehat"}},
		{
			"terima", "wait", []string{"worker", webtest.HandoffID, "expected.d", "9", "expected.m", "12", "expected.y", "2026"},
			referral.StepInput{Expected: day},
		},
		{"tanya", "ask", []string{"pertanyaan", "bisa berjalan?"}, referral.StepInput{Text: "bisa berjalan?"}},
		{"tolak", "decline", []string{"reason", "penuh"}, referral.StepInput{Reason: "penuh"}},
		{"tolak", "decline", []string{"reason", "berkas", "saran", "lengkapi"}, referral.StepInput{Reason: "berkas", Text: "lengkapi"}},
		{"tolak", "redirect", []string{"reason", "penuh", "redirect", "GWA"}, referral.StepInput{Reason: "penuh", Redirect: "GWA"}},
		{"terima", "accept", []string{"text", "dari formulir lama"}, referral.StepInput{Text: "dari formulir lama"}},
	} {
		d.Acts = nil
		if w.Post(at+"/"+tt.form, tt.fields...); !slices.Equal(d.Acts, []string{tt.act}) || !reflect.DeepEqual(d.Said, tt.want) {
			t.Errorf("%s with %q did %v, saying %+v", tt.form, tt.fields, d.Acts, d.Said)
		}
	}
	w.See(w.Post(at+"/tanya"), `href="#f-pertanyaan"`, `class="opens noprint" open`)
	w.See(w.Post(at+"/terima", "syarat", "surat sehat", "expected.y", "2026"), `href="#f-expected`, "surat sehat")
	for _, old := range []string{"terima-bersyarat", "daftar-tunggu", "tanya", "tolak", "alihkan"} {
		if a := w.Get(at + "/" + old); a.Request.URL.Path != at || !a.Has(" open") {
			t.Errorf("%s leads to %s", old, a.Request.URL)
		}
	}
}

func TestEachAnswerToAnOfferKeepsItsDraft(t *testing.T) {
	d := &webtest.FakeHandoffs{H: webtest.Offered()}
	d.H.Actions, d.H.Prepares = []string{"accept", "decline", "ask"}, nil
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	const at = "/rujukan/" + webtest.HandoffID
	typed := [][3]string{{"terima", "syarat", "bawa surat sehat"}, {"tanya", "pertanyaan", "bisa berjalan sendiri"}, {"tolak", "saran", "coba ke Gowa"}}
	for i, x := range typed {
		name := "langkah-" + x[0] + "-" + webtest.HandoffID
		w.See(w.Get(at), `name="_draf" value="`+name)
		w.Post("/draf", "_draf", name, x[1], x[2])
		// A condition must not stand hidden behind the button that accepts.
		if a := w.Get(at); !a.Has(x[2]) || strings.Count(webtest.Between(a.HTML, "<main", "</main>"), `" open`) != i+1 {
			t.Errorf("the draft of %s is not in sight:\n%s", x[0], webtest.Between(a.HTML, "<main", "</main>"))
		}
	}
	if w.Post(at+"/terima", "syarat", "bawa surat sehat"); !d.Said.Conditional || w.Get(at).Has("bawa surat sehat") {
		t.Errorf("the draft outlives its answer %+v", d.Said)
	}
	w.SeeNone(w.Get(at), "coba ke Gowa", "bisa berjalan sendiri")
}

func TestWhatIsOnItsWayIsSaidOnceAndCanBeLookedAtAgain(t *testing.T) {
	d := &webtest.FakeHandoffs{H: webtest.Offered()}
	d.H.Box, d.H.To, d.H.Stage, d.H.Pending, d.H.Actions, d.H.Prepares = referral.Out, "MGL", "queued", "offer", []string{"withdraw"}, nil
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	d.H.Case = w.OpenCase(domain.NotUrgent, webtest.Named("Paimin")).ID
	a := w.Get("/rujukan/" + webtest.HandoffID)
	w.See(a, "Sedang dikirim ke Sentra Antasena", `href="/rujukan/`+webtest.HandoffID+`"`, webtest.HandoffID+"/tarik", "Paimin")
	if a.Has("Belum terkirim") || strings.Count(a.HTML, `class="step"`) != 1 {
		t.Errorf("the page says two things:\n%s", webtest.Between(a.HTML, "<main", "</main>"))
	}
}

func TestAHandoffStandsUnderItsListInTheMenu(t *testing.T) {
	d := &webtest.FakeHandoffs{H: webtest.Offered()}
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	for box, want := range map[referral.Box]string{referral.In: "*Kotak masuk", referral.Out: "*Balai lain"} {
		d.H.Box = box
		if top, _ := w.Menu("/rujukan/" + webtest.HandoffID); !slices.Contains(top, want) {
			t.Errorf("%s: the menu is %q", box, top)
		}
	}
}

func TestTheDriverLearnsOnlyWhatTheJourneyNeeds(t *testing.T) {
	d := &webtest.FakeHandoffs{H: webtest.Offered()}
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Paimin"))
	c.Alert = "mudah kejang"
	w.Put(table.Cases, string(c.ID), string(c.ID), c)
	d.H.Box, d.H.From, d.H.To, d.H.Case, d.H.Actions = referral.Out, "SRK", "MGL", c.ID, nil
	d.H.Summary.Journey, d.H.Summary.Health = "berhenti tiap jam", "diabetes"
	const at = "/rujukan/pengantar/" + webtest.HandoffID
	if a := w.Get(at); a.Request.URL.Path != "/rujukan/"+webtest.HandoffID || a.Has(at) {
		t.Error("there is a sheet before the destination has accepted")
	}
	d.H.Stage = "accepted"
	w.See(w.Get("/rujukan/"+webtest.HandoffID), at)
	a := w.Get(at)
	w.See(a, "Paimin", "mudah kejang", "berhenti tiap jam", "Sentra Antasena", "Magelang")
	if a.Has("diabetes") || a.Has("fisioterapi") || a.Has("kursi") {
		t.Errorf("the sheet tells too much:\n%s", a.HTML)
	}
	stopped := w.OpenCase(domain.NotUrgent, webtest.Named("Tukiman"))
	w.Put(table.Limits, string(stopped.ID), string(stopped.ID), privacy.Restriction{Case: stopped.ID})
	d.H.Case = stopped.ID
	if a = w.Get(at); !a.Has(stopped.Number) || a.Has("Tukiman") || a.Has("tiap jam") {
		t.Errorf("the sheet of somebody who said stop:\n%s", a.HTML)
	}
	d.H.Case, c.PPKS = c.ID, []string{"16"}
	for _, groups := range [][]domain.ConfidentialityGroup{nil, {domain.SecretHIV}} { // not yet classed, then secret
		c.Confidentiality = groups
		w.Put(table.Cases, string(c.ID), string(c.ID), c)
		a = w.Get(at)
		if w.See(a, c.Number, "tanyakan kepada petugas"); a.Has("Paimin") || a.Has("kejang") || a.Has("tiap jam") {
			t.Errorf("the sheet tells of somebody in a secret group:\n%s", a.HTML)
		}
	}
}

func TestWordsThatWereSentBackLeaveNoDraft(t *testing.T) {
	d := &webtest.FakeHandoffs{}
	w := webtest.New(t, webtest.WithHandoffs(d))
	w.SignIn()
	d.H.Case = w.OpenCase(domain.NotUrgent).ID
	const at = "/rujukan/disiapkan/" + webtest.HandoffID
	w.Post("/draf", "_draf", "siapan-"+webtest.HandoffID, "_kasus", string(d.H.Case), "text", "kurang jelas")
	w.See(w.Get(at), "kurang jelas")
	if w.Post(at, "buat", "kembalikan", "text", "kurang jelas"); w.Get(at).Has("kurang jelas") {
		t.Error("the draft is still there")
	}
}
