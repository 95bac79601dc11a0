package web_test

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

	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/report"
	"serasi/node/web"
)

// newCaseWorld has an urgent case, and its pages offer everything but the acts of the
// privacy officer, which the real permission table refuses to ani.
func newCaseWorld(t *testing.T, claims ...casework.Claim) *careWorld {
	t.Helper()
	w := &careWorld{world: newWorld(t, func(c *web.Config) {
		c.Allowed = func(_ casework.Actor, act casework.Action) bool { return act != casework.KeepPrivacy }
	})}
	w.signIn()
	if len(claims) == 0 {
		claims = []casework.Claim{named("Siti <b>Contoh</b>")}
	}
	w.c = w.open(casework.Within24h, claims...)
	w.at = "/kasus/" + string(w.c.ID)
	return w
}

func TestACaseOnItsPage(t *testing.T) {
	w := newCaseWorld(t)
	a := w.ask(w.at)
	for _, s := range []string{"Siti &lt;b&gt;Contoh&lt;/b&gt;", "SRK-2026-00001", "Darurat", "Lakukan asesmen cepat", w.at + "/formulir/F2"} {
		if !a.has(s) {
			t.Errorf("the page lacks %q", s)
		}
	}
	title := a.body[:strings.Index(a.body, "</title>")]
	if strings.Contains(title, "Siti") {
		t.Error("a name stands in the title of the window")
	}
	if !a.has("Belum ada catatan. Mulai dengan asesmen.") {
		t.Error("an empty history says nothing")
	}
	for _, part := range []string{"catatan", "rencana", "layanan", "orang", "berkas", "privasi"} {
		if !a.has(`href="` + w.at + "/" + part + `"`) {
			t.Errorf("no way to %s", part)
		}
		w.ask(w.at + "/" + part)
	}
	for _, link := range regexp.MustCompile(`href="(/[^"#?]*)`).FindAllStringSubmatch(a.body, -1) {
		if strings.HasPrefix(link[1], w.at) {
			w.ask(link[1])
		}
	}
	_, err := w.reports.AddStaff(t.Context(), head, report.NewStaff{
		Name:         "Ani",
		Profession:   "pekerja sosial",
		Account:      ani.User,
		Certificates: []report.Certificate{{Kind: "kompetensi", Name: "Pendamping Rehabilitasi Sosial"}},
	})
	w.ok(err)
	if a := w.ask(w.at + "/tugaskan"); !a.has("Ani Pekerja: Pendamping Rehabilitasi Sosial") {
		t.Error("who assigns a case does not see the certificates")
	}
	if a := w.get("/kasus/" + strings.Repeat("f", 32)); a.StatusCode != http.StatusNotFound {
		t.Errorf("a case that is not there: %d", a.StatusCode)
	}
	w.english()
	if a = w.ask(w.at); !a.has("Assessment and plan") || !a.has("Do the rapid assessment") || a.has("Ringkasan") {
		t.Error("the English page speaks Indonesian")
	}
	w.gate.may = func(act casework.Action) bool { return act != casework.ReadCase }
	if a := w.get(w.at); a.StatusCode != http.StatusForbidden || a.has("Siti") {
		t.Errorf("a case that is not shared: %d", a.StatusCode)
	}
}

func TestANoteOnItsPage(t *testing.T) {
	w := newCaseWorld(t)
	bad := w.post(w.at+"/catatan", "kind", "progress", "text", " ", "at.d", "32", "at.m", "1", "at.y", "2026")
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.has("Kesalahan:") {
		t.Fatalf("a note without words: %d", bad.StatusCode)
	}
	w.send(w.at+"/catatan", w.at, "kind", "incident", "text", "demam <script>", "event", "sakit", "followUp", "ke puskesmas", "at.d", "22", "at.m", "11", "at.y", "2026", "at.t", "09.30", "confidential", "1")
	a := w.ask(w.at)
	for _, s := range []string{"demam &lt;script&gt;", "Sakit", "ke puskesmas", "22 Nov 2026, 09.30 WIB", "Catatan rahasia"} {
		if !a.has(s) {
			t.Errorf("the history lacks %q", s)
		}
	}
	if a = w.ask(w.at + "?jenis=document"); a.has("demam") {
		t.Error("the filter lets notes through")
	}
	if a = w.get(w.at + "?jenis=gossip"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("a kind that there is none of: %d", a.StatusCode)
	}
}

// A typing error is put right, and what stood there before can still be read.
func TestANoteIsCorrected(t *testing.T) {
	w := newCaseWorld(t)
	w.send(w.at+"/catatan", w.at, "kind", "visit", "text", "Ibu datnag pagi", "place", "Rumah", "confidential", "1")
	link := strings.ReplaceAll(between(w.ask(w.at).body, `href="`+w.at+`/catatan?perbaiki=`, `"`), "&amp;", "&")
	at := w.at + "/catatan?perbaiki=" + link
	if a := w.ask(at); !a.has("Ibu datnag pagi") || !a.has(`value="Rumah"`) || !a.has(`value="visit" checked`) {
		t.Fatalf("the form does not hold the note: %s", a.body)
	}
	w.send(at, w.at, "kind", "visit", "text", "Ibu datang pagi")
	a := w.ask(w.at)
	old := strings.Index(a.body, "Tulisan semula")
	if old < 0 || !a.has("Ibu datang pagi") || strings.Index(a.body, "Ibu datnag pagi") < old || strings.Count(a.body, "?perbaiki=") != 1 || strings.Count(a.body, "Catatan rahasia") != 2 {
		t.Errorf("the history is %s", a.body)
	}
	if a := w.post(at, "kind", "visit", "text", "sekali lagi"); a.StatusCode != http.StatusConflict || !a.has("sekali lagi") {
		t.Errorf("what was corrected is corrected again: %d", a.StatusCode)
	}
}

func TestAStaleEditOnItsPage(t *testing.T) {
	w := newCaseWorld(t)
	form := w.ask(w.at + "/ubah")
	w.send(w.at+"/ubah", w.at, "_versi", form.seen(), "urgency", "3d", "basis", "consent", "need", "kursi roda", "ppks", "09", "ragam", "fisik")
	a := w.post(w.at+"/ubah", "_versi", form.seen(), "urgency", "3d", "basis", "consent", "need", "alat bantu dengar")
	if a.StatusCode != http.StatusConflict || !a.has("kursi roda") || !a.has("alat bantu dengar") || !a.has("Kebutuhan") {
		t.Fatalf("stale: %d\n%s", a.StatusCode, a.body)
	}
	w.send(w.at+"/ubah", w.at, "_versi", a.seen(), "urgency", "3d", "basis", "consent", "need", "alat bantu dengar")
	if a = w.ask(w.at); !a.has("alat bantu dengar") {
		t.Error("after comparing, mine does not stand")
	}
	if a = w.post(w.at+"/ubah", "_versi", "3", "urgency", "soon", "basis", "consent"); a.StatusCode != http.StatusUnprocessableEntity || !a.has(`href="#f-urgency"`) {
		t.Errorf("an urgency that does not exist: %d", a.StatusCode)
	}
}

func TestStagesOnPages(t *testing.T) {
	w := newCaseWorld(t)
	a := w.ask(w.at + "/tahap")
	if !a.has("1 hal belum ada") {
		t.Error("the page does not say that something is missing")
	}
	refused := w.post(w.at+"/tahap", "_versi", a.seen(), "stage", "2")
	if refused.StatusCode != http.StatusUnprocessableEntity || !refused.has("kasus belum siap untuk tahap ini") || !refused.has("Lakukan asesmen cepat") {
		t.Fatalf("an unready case: %d\n%s", refused.StatusCode, refused.body)
	}
	w.send(w.at+"/tahap", w.at, "_versi", a.seen(), "stage", "2", "reason", "sudah dinilai Dinsos")
	if a = w.ask(w.at); !a.has("Memasuki tahap Kesepakatan") || !a.has("sudah dinilai Dinsos") {
		t.Error("the new stage or its reason is not shown")
	}
	if a = w.post(w.at+"/tahap", "_versi", "2", "stage", "x"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("no stage at all: %d", a.StatusCode)
	}
}

func TestDaysOnTheirPages(t *testing.T) {
	w := newCaseWorld(t) // on 22 November
	day := func(d string) []string { return []string{"day.d", d, "day.m", "11", "day.y", "2026"} }
	stage := append([]string{"_versi", w.ask(w.at + "/tahap").seen(), "stage", "2", "reason", "sudah dinilai Dinsos"}, day("20")...)
	if a := w.post(w.at+"/tahap", stage...); a.StatusCode != http.StatusUnprocessableEntity || !a.has(`href="#f-day"`) {
		t.Fatalf("a stage before the person came: %d", a.StatusCode)
	}
	if a := w.ask(w.at + "/berkas"); !a.has(w.at + `/tanggal"`) {
		t.Error("the page does not lead to where the day is corrected")
	}
	a := w.ask(w.at + "/tanggal")
	if a = w.post(w.at+"/tanggal", append([]string{"_versi", a.seen()}, day("23")...)...); a.StatusCode != http.StatusUnprocessableEntity || !a.has("berada di masa depan") {
		t.Errorf("tomorrow: %d", a.StatusCode)
	}
	w.send(w.at+"/tanggal", w.at, append([]string{"_versi", a.seen()}, day("19")...)...)
	stage[1] = w.ask(w.at + "/tahap").seen()
	w.send(w.at+"/tahap", w.at, stage...)
	w.see(w.ask(w.at+"/berkas"), "19 November 2026")
	a = w.ask(w.at)
	for _, s := range []string{"20 November 2026", "Dicatat 22 November 2026"} {
		if !a.has(s) {
			t.Errorf("the page lacks %q", s)
		}
	}
	step := regexp.MustCompile(`/tanggal\?langkah=[0-9a-f]{32}`).FindString(a.body)
	if a = w.ask(w.at + step); !a.has("Memasuki tahap Kesepakatan") || !a.has(`value="20"`) {
		t.Error("the page does not say which day of which step it corrects")
	}
}

func TestClaimsOnTheirPage(t *testing.T) {
	w := newCaseWorld(t)
	bad := w.post(w.at+"/klaim", "kind", "nik", "value", "33x", "standing", "stated")
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.has(`href="#f-value"`) {
		t.Fatalf("a NIK with letters: %d", bad.StatusCode)
	}
	a := w.send(w.at+"/klaim", w.at+"/berkas", "kind", "nik", "value", "3307014508150003", "standing", "verified", "source", "Dukcapil")
	if a.has("3307014508150003") || !a.has("0003") || !a.has("terverifikasi Dukcapil") {
		t.Error("the number is not masked, or its standing is missing")
	}
}

func TestDocumentsOnTheirPage(t *testing.T) {
	w := newCaseWorld(t)
	upload := func(name, content string) answer {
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
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, w.srv.URL+w.at+"/dokumen", &b)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", m.FormDataContentType())
		return w.do(req)
	}
	if a := upload("Surat", ""); a.StatusCode != http.StatusUnprocessableEntity || !a.has(`href="#f-file"`) {
		t.Errorf("no file: %d", a.StatusCode)
	}
	if a := upload("Halaman", "<html><script>alert(1)</script></html>"); a.StatusCode != http.StatusUnprocessableEntity || !a.has(`href="#f-file"`) {
		t.Errorf("a page of another kind: %d", a.StatusCode)
	}
	a := upload("Surat <i>Dinsos</i>", "Yth. Kepala Balai")
	if a.StatusCode != http.StatusOK || !a.has("Surat &lt;i&gt;Dinsos") {
		t.Fatalf("stored, but: %d\n%s", a.StatusCode, a.body)
	}
	link := regexp.MustCompile(`href="(/kasus/[^"]*/dokumen/[0-9a-f]{32})"`).FindStringSubmatch(a.body)
	if link == nil {
		t.Fatal("no way to the document")
	}
	got := w.ask(link[1])
	if got.body != "Yth. Kepala Balai" || !strings.HasPrefix(got.Header.Get("Content-Type"), "text/plain") || strings.Contains(got.Header.Get("Content-Disposition"), "rahasia") {
		t.Errorf("sent as %v", got.Header)
	}
	if policy := got.Header.Get("Content-Security-Policy"); !strings.Contains(policy, "; sandbox allow-same-origin") || strings.Contains(policy, "script") {
		t.Errorf("the policy of a document is %s", policy)
	}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, w.srv.URL+link[1], nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Range", "bytes=5-10")
	if part := w.do(req); part.StatusCode != http.StatusPartialContent || part.body != "Kepala" {
		t.Errorf("a part of it: %d %q", part.StatusCode, part.body)
	}
}

func TestConsentOnItsPage(t *testing.T) {
	w := newCaseWorld(t)
	if a := w.ask(w.at + "/privasi"); !a.has("Belum ada persetujuan") {
		t.Error("an empty list says nothing")
	}
	bad := w.post(w.at+"/persetujuan", "scope", "sharing", "purpose", "rujukan", "how", "written", "givenBy", "person")
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.has(`href="#f-recipient"`) {
		t.Fatalf("sharing with nobody: %d", bad.StatusCode)
	}
	a := w.send(w.at+"/persetujuan", w.at+"/privasi", "scope", "sharing", "recipient", "MGL", "purpose", "fisioterapi", "how", "thumbprint", "givenBy", "guardian",
		"name", "Nenek", "witness", "TKSK", "language", "Jawa", "means", "speech", "until.d", "31", "until.m", "12", "until.y", "2026")
	for _, s := range []string{"Berbagi data dengan Antasena", "fisioterapi", "cap jempol", "saksi TKSK", "sampai 31 Desember 2026", "Berlaku"} {
		if !a.has(s) {
			t.Errorf("the list lacks %q", s)
		}
	}
	w.send(w.at+"/persetujuan", w.at, "scope", "processing", "recipient", "MGL", "purpose", "layanan", "how", "written", "givenBy", "person")
	for _, to := range []casework.Stage{casework.Agreement, casework.Assessment} {
		if a = w.ask(w.at + "/berkas"); !a.has("Calon penerima manfaat") {
			t.Error("the person is a beneficiary before the month counts them")
		}
		w.send(w.at+"/tahap", w.at, "_versi", w.ask(w.at+"/tahap").seen(), "stage", fmt.Sprint(to), "reason", "sudah dinilai Dinsos")
	}
	if a = w.ask(w.at + "/berkas"); !a.has("Penerima manfaat") {
		t.Error("served with an agreement, the person is no beneficiary")
	}
	end := regexp.MustCompile(`href="(/kasus/[^"]*/tarik)"`).FindStringSubmatch(w.ask(w.at + "/privasi").body)
	if end == nil {
		t.Fatal("no way to withdraw")
	}
	w.ask(end[1])
	if a = w.send(end[1], w.at+"/privasi"); !a.has("Ditarik") {
		t.Error("a withdrawn consent does not say so")
	}
}

// A node that cannot know whether a case has left says so on its pages, and still
// takes what was written.
func TestACaseThatMayHaveLeftOnItsPages(t *testing.T) {
	w := newCaseWorld(t)
	w.gate.held = casework.Frozen.Because("this case is on offer to another balai; write an addendum, which follows the case")
	if a := w.ask(w.at); !a.has("Untuk sementara hanya bisa menambah catatan susulan") || !a.has("sedang dirujuk ke balai lain") || a.has(w.at+"/ubah") {
		t.Error("the page does not say why the case is not edited, or offers to edit it")
	}
	if a := w.ask(w.at + "/catatan"); !a.has(`name="addendum"`) {
		t.Error("a note is not taken as an addendum")
	}
	w.send(w.at+"/catatan", w.at, "kind", "progress", "text", "makan siang", "addendum", "1")
	if a := w.ask(w.at); !a.has("makan siang") || !a.has("Catatan susulan") {
		t.Error("the addendum is not shown")
	}
}

func TestAFrozenCaseOnItsPages(t *testing.T) {
	w := newCaseWorld(t)
	err := w.shelf.Update(t.Context(), func(tx casework.Tx) error {
		b, err := w.load.Export(tx, caseworktest.Release(tx, w.c.ID))
		if err != nil {
			return err
		}
		_, err = w.load.Freeze(tx, ani.User, w.c.ID, b.Mark(), casework.HandoffID(strings.Repeat("d", 32)), "MGL")
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if a := w.ask(w.at); !a.has("isi kasus tidak dapat diubah") || a.has(w.at+"/ubah") {
		t.Error("the page does not say that the case is frozen, or offers to edit it")
	}
	if a := w.post(w.at+"/ubah", "_versi", "1", "urgency", "3d", "basis", "consent"); a.StatusCode != http.StatusLocked {
		t.Errorf("an edit of a frozen case: %d", a.StatusCode)
	}
	if a := w.post(w.at+"/catatan", "kind", "progress", "text", "makan siang"); a.StatusCode != http.StatusUnprocessableEntity || !a.has("makan siang") || !a.has(`name="addendum"`) {
		t.Errorf("a note that is no addendum: %d", a.StatusCode)
	}
	w.send(w.at+"/catatan", w.at, "kind", "progress", "text", "makan siang", "addendum", "1")
	if a := w.ask(w.at); !a.has("Catatan susulan") {
		t.Error("the addendum is not shown as one")
	}
}

// Nobody is refused for the name of a place, and a year that is hardly right is asked about.
func TestWhoComesIsWrittenDownAsSaid(t *testing.T) {
	w := newCaseWorld(t)
	form := []string{"name", "Mbah Karto", "urgency", "normal", "basis", "public task", "standing", "stated", "region", "Bekasi", "born.y", "1890"}
	a := w.post("/kasus/baru", form...)
	if a.StatusCode != http.StatusUnprocessableEntity || !a.has(`name="tua"`) || !a.has("lebih dari 110 tahun") {
		t.Fatalf("born in 1890: %d", a.StatusCode)
	}
	if a = w.post("/kasus/baru", append(form, "tua", "1")...); a.StatusCode != http.StatusOK || !a.has("tambahkan yang mana: Kabupaten Bekasi; Kota Bekasi") {
		t.Errorf("a place that is two: %d\n%s", a.StatusCode, a.body)
	}
	form[len(form)-1] = "2062"
	if a = w.post("/kasus/baru", form...); a.StatusCode != http.StatusUnprocessableEntity || !a.has(`href="#f-born"`) {
		t.Errorf("born in 2062: %d", a.StatusCode)
	}
}

// What is printed is whole, or says that it is not.
func TestTheWholeHistory(t *testing.T) {
	w := newCaseWorld(t)
	for i := range 40 {
		if _, err := w.load.AddNote(t.Context(), ani, w.c.ID, casework.Note{Kind: "progress", Text: fmt.Sprintf("catatan ke-%d.", i)}); err != nil {
			t.Fatal(err)
		}
	}
	a := w.ask(w.at)
	w.see(a, "36 catatan lain", "Yang tercetak hanya sebagian", w.at+"?jenis=note")
	a = w.ask(w.at + "?jenis=note")
	if n := strings.Count(a.body, "catatan ke-"); n != 25 || !a.has("Yang tercetak hanya sebagian") {
		t.Errorf("%d notes, and no word that some are missing", n)
	}
	all := regexp.MustCompile(`href="([^"]*semua=1[^"#]*)`).FindStringSubmatch(a.body)
	if all == nil {
		t.Fatal("no way to the whole history")
	}
	if a = w.ask(html.UnescapeString(all[1])); strings.Count(a.body, "catatan ke-") != 40 || a.has("Yang tercetak hanya sebagian") {
		t.Errorf("%d notes of 40", strings.Count(a.body, "catatan ke-"))
	}
}
