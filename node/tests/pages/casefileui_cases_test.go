package pages_test

import (
	"bytes"
	"fmt"
	"html"
	"io"
	"mime/multipart"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/office/registers"
	"serasi/node/tests/webtest"
)

func TestACaseOnItsPage(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	a := w.Ask(w.At)
	for _, s := range []string{"Siti &lt;b&gt;Contoh&lt;/b&gt;", "SRK-2026-00001", "Darurat", "Lakukan asesmen cepat", w.At + "/formulir/F2"} {
		if !a.Has(s) {
			t.Errorf("the page lacks %q", s)
		}
	}
	title := a.HTML[:strings.Index(a.HTML, "</title>")]
	if strings.Contains(title, "Siti") {
		t.Error("a name stands in the title of the window")
	}
	if !a.Has("Belum ada catatan. Mulai dengan asesmen.") {
		t.Error("an empty history says nothing")
	}
	for _, part := range []string{"catatan", "rencana", "layanan", "orang", "berkas", "privasi"} {
		if !a.Has(`href="` + w.At + "/" + part + `"`) {
			t.Errorf("no way to %s", part)
		}
		w.Ask(w.At + "/" + part)
	}
	for _, link := range regexp.MustCompile(`href="(/[^"#?]*)`).FindAllStringSubmatch(a.HTML, -1) {
		if strings.HasPrefix(link[1], w.At) {
			w.Ask(link[1])
		}
	}
	_, err := w.Registers.AddStaff(t.Context(), webtest.Head, registers.NewStaff{
		Name:         "Ani",
		Profession:   "pekerja sosial",
		Account:      webtest.Ani.User,
		Certificates: []registers.Certificate{{Kind: "kompetensi", Name: "Pendamping Rehabilitasi Sosial"}},
	})
	w.OK(err)
	w.Become(webtest.Supervisor)
	if a := w.Ask(w.At + "/tugaskan"); !a.Has("Ani Pekerja: Pendamping Rehabilitasi Sosial") {
		t.Error("who assigns a case does not see the certificates")
	}
	w.Become(webtest.Ani)
	if a := w.Get("/kasus/" + strings.Repeat("f", 32)); a.StatusCode != http.StatusNotFound {
		t.Errorf("a case that is not there: %d", a.StatusCode)
	}
	w.English()
	if a = w.Ask(w.At); !a.Has("Assessment and plan") || !a.Has("Do the rapid assessment") || a.Has("Ringkasan") {
		t.Error("the English page speaks Indonesian")
	}
	w.Authorizer.AllowOnly(func(act domain.Action) bool { return act != domain.ReadCase })
	if a := w.Get(w.At); a.StatusCode != http.StatusForbidden || a.Has("Siti") {
		t.Errorf("a case that is not shared: %d", a.StatusCode)
	}
}

func TestANoteOnItsPage(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	bad := w.Post(w.At+"/catatan", "kind", "progress", "text", " ", "at.d", "32", "at.m", "1", "at.y", "2026")
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.Has("Kesalahan:") {
		t.Fatalf("a note without words: %d", bad.StatusCode)
	}
	w.Send(w.At+"/catatan", w.At, "kind", "incident", "text", "demam <script>", "event", "sakit", "followUp", "ke puskesmas", "at.d", "22", "at.m", "11", "at.y", "2026", "at.t", "09.30", "confidential", "1")
	a := w.Ask(w.At)
	for _, s := range []string{"demam &lt;script&gt;", "Sakit", "ke puskesmas", "22 Nov 2026, 09.30 WIB", "Catatan rahasia"} {
		if !a.Has(s) {
			t.Errorf("the history lacks %q", s)
		}
	}
	if a = w.Ask(w.At + "?jenis=document"); a.Has("demam") {
		t.Error("the filter lets notes through")
	}
	if a = w.Get(w.At + "?jenis=gossip"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("a kind that there is none of: %d", a.StatusCode)
	}
}

// A typing error is put right, and what stood there before can still be read.
func TestANoteIsCorrected(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.Send(w.At+"/catatan", w.At, "kind", "visit", "text", "Ibu datnag pagi", "place", "Rumah", "confidential", "1")
	link := strings.ReplaceAll(webtest.Between(w.Ask(w.At).HTML, `href="`+w.At+`/catatan?perbaiki=`, `"`), "&amp;", "&")
	at := w.At + "/catatan?perbaiki=" + link
	if a := w.Ask(at); !a.Has("Ibu datnag pagi") || !a.Has(`value="Rumah"`) || !a.Has(`value="visit" checked`) {
		t.Fatalf("the form does not hold the note: %s", a.HTML)
	}
	w.Send(at, w.At, "kind", "visit", "text", "Ibu datang pagi")
	a := w.Ask(w.At)
	old := strings.Index(a.HTML, "Tulisan semula")
	if old < 0 || !a.Has("Ibu datang pagi") || strings.Index(a.HTML, "Ibu datnag pagi") < old || strings.Count(a.HTML, "?perbaiki=") != 1 || strings.Count(a.HTML, "Catatan rahasia") != 2 {
		t.Errorf("the history is %s", a.HTML)
	}
	if a := w.Post(at, "kind", "visit", "text", "sekali lagi"); a.StatusCode != http.StatusConflict || !a.Has("sekali lagi") {
		t.Errorf("what was corrected is corrected again: %d", a.StatusCode)
	}
}

func TestAStaleEditOnItsPage(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	form := w.Ask(w.At + "/ubah")
	w.Send(w.At+"/ubah", w.At, "_versi", form.Seen(), "urgency", "3d", "basis", "consent", "need", "kursi roda", "ppks", "09", "ragam", "fisik")
	a := w.Post(w.At+"/ubah", "_versi", form.Seen(), "urgency", "3d", "basis", "consent", "need", "alat bantu dengar")
	if a.StatusCode != http.StatusConflict || !a.Has("kursi roda") || !a.Has("alat bantu dengar") || !a.Has("Kebutuhan") {
		t.Fatalf("stale: %d\n%s", a.StatusCode, a.HTML)
	}
	w.Send(w.At+"/ubah", w.At, "_versi", a.Seen(), "urgency", "3d", "basis", "consent", "need", "alat bantu dengar")
	if a = w.Ask(w.At); !a.Has("alat bantu dengar") {
		t.Error("after comparing, mine does not stand")
	}
	if a = w.Post(w.At+"/ubah", "_versi", "3", "urgency", "soon", "basis", "consent"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-urgency"`) {
		t.Errorf("an urgency that does not exist: %d", a.StatusCode)
	}
}

func TestStagesOnPages(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	a := w.Ask(w.At + "/tahap")
	if !a.Has("1 hal belum lengkap") {
		t.Error("the page does not say that something is missing")
	}
	refused := w.Post(w.At+"/tahap", "_versi", a.Seen(), "stage", "2")
	if refused.StatusCode != http.StatusUnprocessableEntity || !refused.Has("kasus belum siap untuk tahap ini") || !refused.Has("Lakukan asesmen cepat") {
		t.Fatalf("an unready case: %d\n%s", refused.StatusCode, refused.HTML)
	}
	w.Send(w.At+"/tahap", w.At, "_versi", a.Seen(), "stage", "2", "reason", "sudah dinilai Dinsos")
	if a = w.Ask(w.At); !a.Has("Memasuki tahap Kesepakatan") || !a.Has("sudah dinilai Dinsos") {
		t.Error("the new stage or its reason is not shown")
	}
	if a = w.Post(w.At+"/tahap", "_versi", "2", "stage", "x"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("no stage at all: %d", a.StatusCode)
	}
}

func TestDaysOnTheirPages(t *testing.T) {
	w := webtest.NewCaseWorld(t) // on 22 November
	day := func(d string) []string { return []string{"day.d", d, "day.m", "11", "day.y", "2026"} }
	stage := append([]string{"_versi", w.Ask(w.At + "/tahap").Seen(), "stage", "2", "reason", "sudah dinilai Dinsos"}, day("20")...)
	if a := w.Post(w.At+"/tahap", stage...); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-day"`) {
		t.Fatalf("a stage before the person came: %d", a.StatusCode)
	}
	if a := w.Ask(w.At + "/berkas"); !a.Has(w.At + `/tanggal"`) {
		t.Error("the page does not lead to where the day is corrected")
	}
	a := w.Ask(w.At + "/tanggal")
	if a = w.Post(w.At+"/tanggal", append([]string{"_versi", a.Seen()}, day("23")...)...); a.StatusCode != http.StatusUnprocessableEntity || !a.Has("berada di masa depan") {
		t.Errorf("tomorrow: %d", a.StatusCode)
	}
	w.Send(w.At+"/tanggal", w.At, append([]string{"_versi", a.Seen()}, day("19")...)...)
	stage[1] = w.Ask(w.At + "/tahap").Seen()
	w.Send(w.At+"/tahap", w.At, stage...)
	w.See(w.Ask(w.At+"/berkas"), "19 November 2026")
	a = w.Ask(w.At)
	for _, s := range []string{"20 November 2026", "Dicatat 22 November 2026"} {
		if !a.Has(s) {
			t.Errorf("the page lacks %q", s)
		}
	}
	step := regexp.MustCompile(`/tanggal\?langkah=[0-9a-f]{32}`).FindString(a.HTML)
	if a = w.Ask(w.At + step); !a.Has("Memasuki tahap Kesepakatan") || !a.Has(`value="20"`) {
		t.Error("the page does not say which day of which step it corrects")
	}
}

func TestClaimsOnTheirPage(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	bad := w.Post(w.At+"/klaim", "kind", "nik", "value", "33x", "standing", "stated")
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.Has(`href="#f-value"`) {
		t.Fatalf("a NIK with letters: %d", bad.StatusCode)
	}
	a := w.Send(w.At+"/klaim", w.At+"/berkas", "kind", "nik", "value", "3307014508150003", "standing", "verified", "source", "Dukcapil")
	if a.Has("3307014508150003") || !a.Has("0003") || !a.Has("terverifikasi Dukcapil") {
		t.Error("the number is not masked, or its standing is missing")
	}
}

func TestDocumentsOnTheirPage(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	upload := func(name, content string) webtest.Answer {
		t.Helper()
		var b bytes.Buffer
		m := multipart.NewWriter(&b)
		for _, f := range [][2]string{{"kind", "letter"}, {"title", name}} {
			if err := m.WriteField(f[0], f[1]); err != nil {
				t.Fatal(err)
			}
		}
		if content != "" {
			part, err := m.CreateFormFile("file", "surat rahasia.txt")
			if err != nil {
				t.Fatal(err)
			}
			if _, err := io.WriteString(part, content); err != nil {
				t.Fatal(err)
			}
		}
		if err := m.Close(); err != nil {
			t.Fatal(err)
		}
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, w.Server.URL+w.At+"/dokumen", &b)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", m.FormDataContentType())
		return w.Do(req)
	}
	if a := upload("Surat", ""); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-file"`) {
		t.Errorf("no file: %d", a.StatusCode)
	}
	if a := upload("Halaman", "<html><script>alert(1)</script></html>"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-file"`) {
		t.Errorf("a page of another kind: %d", a.StatusCode)
	}
	a := upload("Surat <i>Dinsos</i>", "Yth. Kepala Balai")
	if a.StatusCode != http.StatusOK || !a.Has("Surat &lt;i&gt;Dinsos") {
		t.Fatalf("stored, but: %d\n%s", a.StatusCode, a.HTML)
	}
	link := regexp.MustCompile(`href="(/kasus/[^"]*/dokumen/[0-9a-f]{32})"`).FindStringSubmatch(a.HTML)
	if link == nil {
		t.Fatal("no way to the document")
	}
	got := w.Ask(link[1])
	if got.HTML != "Yth. Kepala Balai" || !strings.HasPrefix(got.Header.Get("Content-Type"), "text/plain") || strings.Contains(got.Header.Get("Content-Disposition"), "rahasia") {
		t.Errorf("sent as %v", got.Header)
	}
	if policy := got.Header.Get("Content-Security-Policy"); !strings.Contains(policy, "; sandbox allow-same-origin") || strings.Contains(policy, "script") {
		t.Errorf("the policy of a document is %s", policy)
	}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, w.Server.URL+link[1], nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Range", "bytes=5-10")
	if part := w.Do(req); part.StatusCode != http.StatusPartialContent || part.HTML != "Kepala" {
		t.Errorf("a part of it: %d %q", part.StatusCode, part.HTML)
	}
}

func TestConsentOnItsPage(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	if a := w.Ask(w.At + "/privasi"); !a.Has("Belum ada persetujuan") {
		t.Error("an empty list says nothing")
	}
	bad := w.Post(w.At+"/persetujuan", "answer", "agrees", "scope", "sharing", "purpose", "rujukan", "how", "written", "givenBy", "person")
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.Has(`href="#f-recipient"`) {
		t.Fatalf("sharing with nobody: %d", bad.StatusCode)
	}
	a := w.Send(w.At+"/persetujuan", w.At+"/privasi", "answer", "agrees",
		"scope", "sharing", "recipient", "MGL", "purpose", "fisioterapi", "how", "thumbprint", "givenBy", "guardian",
		"name", "Nenek", "witness", "TKSK", "language", "Jawa", "means", "speech", "until.d", "31", "until.m", "12", "until.y", "2026")
	for _, s := range []string{"Berbagi data dengan Sentra Antasena", "fisioterapi", "cap jempol", "saksi TKSK",
		"sampai 31 Desember 2026", "Berlaku"} {
		if !a.Has(s) {
			t.Errorf("the list lacks %q", s)
		}
	}
	w.Send(w.At+"/persetujuan", w.At, "answer", "agrees",
		"scope", "processing", "recipient", "MGL", "purpose", "layanan", "how", "written", "givenBy", "person")
	for _, to := range []domain.Stage{domain.Agreement, domain.Assessment} {
		if a = w.Ask(w.At + "/berkas"); !a.Has("Calon penerima manfaat") {
			t.Error("the person is a beneficiary before the month counts them")
		}
		w.Send(w.At+"/tahap", w.At, "_versi", w.Ask(w.At+"/tahap").Seen(), "stage", fmt.Sprint(to), "reason", "sudah dinilai Dinsos")
	}
	if a = w.Ask(w.At + "/berkas"); !a.Has("Penerima manfaat") {
		t.Error("served with an agreement, the person is no beneficiary")
	}
	end := regexp.MustCompile(`href="(/kasus/[^"]*/tarik)"`).FindStringSubmatch(w.Ask(w.At + "/privasi").HTML)
	if end == nil {
		t.Fatal("no way to withdraw")
	}
	w.Ask(end[1])
	if a = w.Send(end[1], w.At+"/privasi"); !a.Has("Ditarik") {
		t.Error("a withdrawn consent does not say so")
	}
}

// A node that cannot know whether a case has left says so on its pages, and still
// takes what was written.
func TestACaseThatMayHaveLeftOnItsPages(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.Held = domain.Frozen.Because("this case is on offer to another balai; write an addendum, which follows the case")
	if a := w.Ask(w.At); !a.Has("Untuk sementara hanya bisa menambah catatan susulan") || !a.Has("sedang dirujuk ke balai lain") || a.Has(w.At+"/ubah") {
		t.Error("the page does not say why the case is not edited, or offers to edit it")
	}
	if a := w.Ask(w.At + "/catatan"); !a.Has(`name="addendum"`) {
		t.Error("a note is not taken as an addendum")
	}
	w.Send(w.At+"/catatan", w.At, "kind", "progress", "text", "makan siang", "addendum", "1")
	if a := w.Ask(w.At); !a.Has("makan siang") || !a.Has("Catatan susulan") {
		t.Error("the addendum is not shown")
	}
}

func TestAFrozenCaseOnItsPages(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	err := w.Store.Update(t.Context(), func(tx domain.Tx) error {
		b, err := w.Cases.Export(tx, domaintest.Release(tx, w.C.ID))
		if err != nil {
			return err
		}
		_, err = w.Cases.Freeze(tx, webtest.Ani.User, w.C.ID, b.Mark(), domain.HandoffID(strings.Repeat("d", 32)), "MGL")
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if a := w.Ask(w.At); !a.Has("isi kasus tidak dapat diubah") || a.Has(w.At+"/ubah") {
		t.Error("the page does not say that the case is frozen, or offers to edit it")
	}
	if a := w.Post(w.At+"/ubah", "_versi", "1", "urgency", "3d", "basis", "consent"); a.StatusCode != http.StatusLocked {
		t.Errorf("an edit of a frozen case: %d", a.StatusCode)
	}
	if a := w.Post(w.At+"/catatan", "kind", "progress", "text", "makan siang"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has("makan siang") || !a.Has(`name="addendum"`) {
		t.Errorf("a note that is no addendum: %d", a.StatusCode)
	}
	w.Send(w.At+"/catatan", w.At, "kind", "progress", "text", "makan siang", "addendum", "1")
	if a := w.Ask(w.At); !a.Has("Catatan susulan") {
		t.Error("the addendum is not shown as one")
	}
}

// Nobody is refused for the name of a place, and a year that is hardly right is asked about.
func TestWhoComesIsWrittenDownAsSaid(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	form := []string{"name", "Mbah Karto", "urgency", "normal", "basis", "public task", "standing", "stated", "region", "Bekasi", "born.y", "1890"}
	a := w.Post("/kasus/baru", form...)
	if a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`name="tua"`) || !a.Has("lebih dari 110 tahun") {
		t.Fatalf("born in 1890: %d", a.StatusCode)
	}
	if a = w.Post("/kasus/baru", append(form, "tua", "1")...); a.StatusCode != http.StatusOK || !a.Has("tambahkan yang mana: Kabupaten Bekasi; Kota Bekasi") {
		t.Errorf("a place that is two: %d\n%s", a.StatusCode, a.HTML)
	}
	form[len(form)-1] = "2062"
	if a = w.Post("/kasus/baru", form...); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-age"`) {
		t.Errorf("born in 2062: %d", a.StatusCode)
	}
}

// What is printed is whole, or says that it is not.
func TestTheWholeHistory(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	for i := range 40 {
		if _, err := w.Cases.AddNote(t.Context(), webtest.Ani, w.C.ID, domain.Note{Kind: "progress", Text: fmt.Sprintf("catatan ke-%d.", i)}); err != nil {
			t.Fatal(err)
		}
	}
	a := w.Ask(w.At)
	w.See(a, "36 catatan lain", "Yang tercetak hanya sebagian", w.At+"?jenis=note")
	a = w.Ask(w.At + "?jenis=note")
	if n := strings.Count(a.HTML, "catatan ke-"); n != 25 || !a.Has("Yang tercetak hanya sebagian") {
		t.Errorf("%d notes, and no word that some are missing", n)
	}
	all := regexp.MustCompile(`href="([^"]*semua=1[^"#]*)`).FindStringSubmatch(a.HTML)
	if all == nil {
		t.Fatal("no way to the whole history")
	}
	if a = w.Ask(html.UnescapeString(all[1])); strings.Count(a.HTML, "catatan ke-") != 40 || a.Has("Yang tercetak hanya sebagian") {
		t.Errorf("%d notes of 40", strings.Count(a.HTML, "catatan ke-"))
	}
}
