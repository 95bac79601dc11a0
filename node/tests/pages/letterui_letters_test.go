package pages_test

import (
	"bytes"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

// office is a world with a case to write letters about. The supervisor is acting head.
type office struct {
	*webtest.World
	c domain.Case
}

func newOffice(t *testing.T, who domain.Actor) *office {
	t.Helper()
	o := &office{World: webtest.NewStrict(t, who)}
	o.c = o.OpenCase(domain.NotUrgent, webtest.Named("Rahmawati <script>x</script>"))
	s := o.settings()
	s.Delegations = []letter.Delegation{{
		Span:   letter.Span{From: "2026-11-01", Until: "2026-11-30"},
		User:   webtest.Supervisor.User,
		Form:   letter.ActingHead,
		Office: "Kepala Sentra Uji",
		Name:   "Budi Contoh",
		Ground: "SP-12/2026",
	}}
	_, err := o.Letters.SetUp(t.Context(), webtest.Head, s.Version, s)
	o.OK(err)
	return o
}

func (o *office) settings() letter.Settings {
	s, err := o.Letters.Settings(o.T.Context(), webtest.Head)
	o.OK(err)
	return s
}

// stored is the letter of a page as it is kept.
func (o *office) stored(page string) letter.Letter {
	o.T.Helper()
	v, err := o.Letters.Get(o.T.Context(), webtest.Ani, letter.ID(path.Base(page)))
	o.OK(err)
	return v.Letter
}

// draft is a social report in which what people may type is hostile.
func (o *office) draft() letter.View {
	o.T.Helper()
	v, err := o.Letters.Begin(o.T.Context(), webtest.Ani, letter.NewLetter{Kind: letter.ReportLetter, Case: o.c.ID})
	o.OK(err)
	subject := "<b>Laporan</b>"
	p := letter.Patch{Subject: &subject, To: &letter.Addressee{Name: "Dinas Contoh"}, Copies: &[]string{"Dinas Sosial"}}
	v, err = o.Letters.Edit(o.T.Context(), webtest.Ani, v.Letter.ID, v.Letter.Version, p)
	o.OK(err)
	return v
}

func (o *office) act(by domain.Actor, v letter.View, acts ...letter.Act) letter.View {
	o.T.Helper()
	for _, act := range acts {
		var err error
		v, err = o.Letters.Act(o.T.Context(), by, v.Letter.ID, v.Letter.Version, act, "uji")
		o.OK(err)
	}
	return v
}

// signed is such a report with its number and seal.
func (o *office) signed() letter.View {
	o.T.Helper()
	v := o.act(webtest.Ani, o.draft(), letter.Submit)
	return o.act(webtest.Supervisor, v, letter.Check, letter.Initial, letter.Sign)
}

func pageOf(v letter.View) string { return "/surat/" + string(v.Letter.ID) }

func TestLettersAreListed(t *testing.T) {
	w := newOffice(t, webtest.Head)
	w.See(w.Get("/surat"), "Belum ada surat.")
	w.signed()
	a := w.Get("/surat?jenis=report&keadaan=signed&tahun=2026&nomor=1/SRK")
	if w.See(a, "1/SRK/2026", "Laporan sosial", "22 November 2026"); a.Has("Budi Contoh") || a.Has("Rahmawati") {
		t.Errorf("the list tells what a letter says: %s", a.HTML)
	}
	for _, filter := range []string{"jenis=termination", "keadaan=draft", "tahun=2025", "nomor=7/SRK"} {
		if a := w.Get("/surat?" + filter); a.StatusCode != http.StatusOK || a.Has("1/SRK/2026") {
			t.Errorf("%s does not narrow the list: %d", filter, a.StatusCode)
		}
	}
	if a := w.Get("/surat?tahun=x"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has("harus berupa tahun empat angka") {
		t.Errorf("a year that is none: %d", a.StatusCode)
	}
	w.OK(w.Letters.SkipNumbers(t.Context(), 1, "perhaps given after the backup from which this node was restored"))
	w.See(w.Get("/surat/agenda?tahun=2026"), "2/SRK/2026", "mungkin diberikan sesudah cadangan")
	a = w.Get("/surat/agenda.csv?tahun=2026")
	if !a.Has("1/SRK/2026") || !strings.Contains(a.Header.Get("Content-Disposition"), "agenda-surat.csv") {
		t.Errorf("CSV: %s %v", a.HTML, a.Header)
	}
	w.English()
	w.See(w.Get("/surat"), "Social report", "Signed")
	for range 25 {
		w.draft()
	}
	if n := strings.Count(w.Next(w.Get("/surat")).HTML, `href="/surat/0`); n != 1 {
		t.Errorf("%d of 26 letters are on the second page", n)
	}
}

func TestALetterIsWritten(t *testing.T) {
	w := newOffice(t, webtest.Ani)
	id := string(w.c.ID)
	if a := w.Get("/surat/baru?kasus=" + id); !a.Has(`name="kind" value="termination"`) || a.Has(`name="kind" value="answer"`) {
		t.Errorf("choice: %s", a.HTML)
	}
	if a := w.Post("/surat", "kasus", id); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`role="alert"`) {
		t.Errorf("no kind: %d", a.StatusCode)
	}
	a := w.Post("/surat", "kasus", id, "kind", "report")
	paper, editing := strings.CutSuffix(a.Request.URL.Path, "/ubah")
	begun := w.stored(paper)
	if !editing || begun.Kind != letter.ReportLetter || !a.Has("&lt;script&gt;x") || a.Has("<script>x") {
		t.Errorf("begun: %s %s", a.Request.URL, a.HTML)
	}
	table := slices.IndexFunc(begun.Parts, func(p letter.Part) bool { return len(p.Rows) > 0 })
	save := func(first ...string) webtest.Answer { // of a field that is sent twice the first value counts
		return w.Post(paper+"/ubah", append(first,
			"_versi", fmt.Sprint(w.stored(paper).Version), "nature", "urgent", "subject", "Punya rekan", "to.name", "Dinas Dukcapil",
			fmt.Sprintf("parts.%d.rows.0.value", table), "R. C.", "parts.1.text", "satu\r\ndua", "copies", "Satu\r\n\r\nDua\r\n",
		)...)
	}
	a = save()
	l, row := w.stored(paper), letter.Row{Name: begun.Parts[table].Rows[0].Name, Value: "R. C."}
	if a.Request.URL.Path != paper || l.Nature != letter.UrgentLetter || l.Parts[table].Rows[0] != row ||
		l.Parts[1].Text != "satu\ndua" || len(l.Copies) != 2 || !a.Has("Draf surat tersimpan.") {
		t.Errorf("saved: %s %+v", a.Request.URL, l)
	}
	a = save("_versi", fmt.Sprint(begun.Version), "subject", "Punya saya")
	if w.See(a, "Punya rekan", "Punya saya"); a.StatusCode != http.StatusConflict {
		t.Errorf("stale: %d", a.StatusCode)
	}
	a = save("nature", "secret", "copies", "Satu\nKeluarga Rahmawati", "lanjut", "1")
	if w.See(a, "surat rahasia hanya memuat inisial", `href="#f-copies"`, "R. C."); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("a fault: %d", a.StatusCode)
	}
	if a = save("lanjut", "1"); a.Request.URL.Path != paper || w.stored(paper).State != letter.Checking {
		t.Errorf("submitted: %s, %s", a.Request.URL, w.stored(paper).State)
	}
}

func TestOnePersonApprovesALetterInOneClick(t *testing.T) {
	w := newOffice(t, webtest.Head)
	v := w.act(webtest.Ani, w.draft(), letter.Submit)
	w.See(w.Get(pageOf(v)), "Periksa, paraf, dan tanda tangani", "Sudah saya periksa")
	sign := func(v letter.View) webtest.Answer {
		return w.Post(pageOf(v), "_versi", fmt.Sprint(v.Letter.Version), "act", "sign", "sekaligus", "1")
	}
	w.See(sign(v), "Diperiksa", "Diparaf", "Ditandatangani", "1/SRK/2026")

	own, err := w.Letters.Begin(t.Context(), webtest.Head, letter.NewLetter{Kind: letter.ReportLetter, Case: w.c.ID})
	w.OK(err)
	own, err = w.Letters.Edit(t.Context(), webtest.Head, own.Letter.ID, own.Letter.Version, letter.Patch{To: &letter.Addressee{Name: "Dinas Contoh"}})
	w.OK(err)
	own = w.act(webtest.Head, own, letter.Submit)
	if a := sign(own); a.StatusCode != http.StatusForbidden || w.Get(pageOf(own)).Has("sekaligus") {
		t.Errorf("the writer checks and signs her own letter: %d", a.StatusCode)
	}

	other := w.act(webtest.Ani, w.draft(), letter.Submit)
	w.Become(webtest.Actor(0xb2, "Wakil", domain.Supervisor))
	w.See(w.Get(pageOf(other)), "Periksa dan paraf")
	if a := sign(other); a.StatusCode != http.StatusForbidden || w.stored(pageOf(other)).State != letter.Checking {
		t.Errorf("a refused signature (%d) leaves the letter at %s", a.StatusCode, w.stored(pageOf(other)).State)
	}
}

func TestALetterOnPaper(t *testing.T) {
	w := newOffice(t, webtest.Head)
	v := w.signed()
	paper, version := pageOf(v), fmt.Sprint(v.Letter.Version)
	a := w.Get(paper)
	for _, want := range []string{
		`<article class="letter" lang="id"`, "SENTRA UJI", `<th scope="row">Nomor</th>`, "1/SRK/2026", "Surakarta, 22 November 2026", "Plt. Kepala Sentra Uji",
		"Budi Contoh", "<svg", `role="img"`, v.Letter.Code, "Tembusan", "Arsipkan", "Cabut surat", "&lt;script&gt;x",
	} {
		if !a.Has(want) {
			t.Errorf("the letter lacks %q", want)
		}
	}
	if title := webtest.Between(a.HTML, "<title>", "</title>"); strings.Contains(title, "Dinas") || !strings.Contains(title, "Laporan sosial") {
		t.Errorf("title %q", title)
	}
	if a.Has("<script>x") || a.Has(" style=") {
		t.Error("stored text runs, or style stands in the page")
	}
	lines := w.Store.Count(table.Audit)
	if a := w.Get(paper + "/teks"); !strings.HasPrefix(a.Header.Get("Content-Type"), "text/plain") || !a.Has("Nomor: 1/SRK/2026") ||
		w.Store.Count(table.Audit) != lines+1 || !w.Store.Holds(table.Audit, "print") {
		t.Errorf("text: %v %s", a.Header, a.HTML)
	}
	if a := w.Get(paper + "/berkas"); !a.Has("SURAT SERASI 1") || !strings.Contains(a.Header.Get("Content-Disposition"), "surat-"+v.Letter.Code+".txt") {
		t.Errorf("file: %v", a.Header)
	}
	if a := w.Get(paper + "/braille"); !a.Has("#A_/,S,R,K") {
		t.Errorf("Braille: %s", a.HTML)
	}
	if a := w.Post(paper + "/pindai"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has("belum dipilih") {
		t.Errorf("no scan: %d", a.StatusCode)
	}
	a = w.Post(paper, "act", "revoke", "_versi", version)
	if a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`class="fold" open`) || !a.Has("belum diisi") {
		t.Errorf("revoked without words: %d", a.StatusCode)
	}
	a = w.Post(paper, "act", "revoke", "_versi", version, "words-revoke", "keliru")
	l := w.stored(paper)
	if a.StatusCode != http.StatusOK || l.RevokedWhy != "keliru" {
		t.Errorf("revoked: %d %q", a.StatusCode, l.RevokedWhy)
	}
	l.To.Name = "Orang lain"
	w.Put(table.Letters, string(w.c.ID), string(l.ID), l)
	w.See(w.Get(paper), "DICABUT", "tidak cocok dengan segelnya")
	if a := w.Get(pageOf(w.draft()) + "/berkas"); a.StatusCode != http.StatusConflict {
		t.Errorf("file of a draft: %d", a.StatusCode)
	}
}

// Anybody may check a letter, and reads nothing of a person.
func TestCheckingALetter(t *testing.T) {
	w := newOffice(t, webtest.Head)
	genuine, revoked := w.signed(), w.act(webtest.Head, w.signed(), letter.Revoke)
	code, file := genuine.Letter.Code, w.Get(pageOf(genuine)+"/berkas").HTML
	w.NewBrowser()
	if a := w.Get("/v"); a.StatusCode != http.StatusOK || !a.Has("Periksa keaslian surat") {
		t.Errorf("form: %d", a.StatusCode)
	}
	if a := w.Post("/v"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("nothing shown: %d", a.StatusCode)
	}
	_, seal, _ := strings.Cut(genuine.QR, "?t=")
	a := w.Get("/v/SRK-7K3M9Q2X?t=" + seal) // the seal counts, and not the code before it
	if w.See(a, "Surat ini asli", "22 November 2026", "Bandingkan nomor"); a.Has("Rahmawati") {
		t.Error("a stranger reads whom the letter is about")
	}
	w.See(w.Get("/v/"+code), "Surat ini asli")
	for words, fields := range map[string][]string{
		"Surat ini tidak asli":       {"code", code, "number", "9/SRK/2026"},
		"Surat ini sudah dicabut":    {"code", revoked.Letter.Code},
		"Tidak dikenal di balai ini": {"code", "SRK-7K3M9Q2X"},
	} {
		if a := w.Post("/v", fields...); !a.Has(words) || a.Has("Surat ini asli") {
			t.Errorf("%v: %s", fields, a.HTML)
		}
	}
	var body bytes.Buffer
	m := multipart.NewWriter(&body)
	part, _ := m.CreateFormFile("file", "surat.txt")
	_, _ = part.Write([]byte(file))
	_ = m.Close()
	req := w.Request("/v", url.Values{})
	req.Body, req.ContentLength = io.NopCloser(&body), int64(body.Len())
	req.Header.Set("Content-Type", m.FormDataContentType())
	w.See(w.Do(req), "Surat ini asli")
	w.English()
	w.See(w.Get("/v/"+code), "This letter is genuine")
	for range 30 {
		a = w.Post("/v", "code", code)
	}
	if a.StatusCode != http.StatusTooManyRequests {
		t.Errorf("too often: %d", a.StatusCode)
	}
	if _, err := w.Letters.Verify(letter.Proof{Code: code}); err != nil {
		t.Errorf("one place that asks too often shuts out the others: %v", err)
	}
}

func TestSettingsOfLetters(t *testing.T) {
	w := newOffice(t, webtest.Head)
	const at = "/surat/pengaturan"
	if a := w.Get(at); !a.Has("SENTRA UJI") || !a.Has("{urut}/SRK/{tahun}") || !a.Has("Plt., Plh., a.n. dan u.b.") {
		t.Errorf("page: %s", a.HTML)
	}
	a := w.Post(at, "bagian", "kop", "_versi", "1", "kop.lines", "KEMENTERIAN\r\nSENTRA BARU", "kop.place", "Solo", "kop.from.d", "1", "kop.from.m", "1", "kop.from.y", "2027")
	h := w.settings().Heads
	if a.StatusCode != http.StatusOK || len(h) != 2 || len(h[1].Lines) != 2 || h[1].From != "2027-01-01" {
		t.Errorf("added: %d %+v", a.StatusCode, h)
	}
	if w.Post(at, "bagian", "kop", "_versi", "2", "hapus", "0"); len(w.settings().Heads) != 1 || w.settings().Heads[0].Place != "Solo" {
		t.Errorf("removed: %+v", w.settings().Heads)
	}
	a = w.Post(at, "bagian", "nomor", "_versi", "3", "nomor.register", "surat", "nomor.pattern", "{urut}", "nomor.kinds", "report")
	if a.StatusCode != http.StatusUnprocessableEntity || !a.Has("belum memuat {tahun}") || !a.Has("#f-nomor.pattern") {
		t.Errorf("a bad pattern: %d %s", a.StatusCode, a.HTML)
	}
	if a := w.Post(at, "bagian", "alamat", "_versi", "1", "site", "https://x.example"); a.StatusCode != http.StatusConflict {
		t.Errorf("stale: %d", a.StatusCode)
	}
}

func TestALetterSaysWhereItIs(t *testing.T) {
	w := newOffice(t, webtest.Ani)
	v := w.act(webtest.Ani, w.draft(), letter.Submit)
	w.See(w.Get(pageOf(v)), "Laporan sosial: menunggu diperiksa", "Diajukan", "Paraf koordinator", "data-print")
}

func TestTheReplyPageOfALetterIsAQRCode(t *testing.T) {
	w := newOffice(t, webtest.Ani)
	l := w.draft().Letter
	for page, want := range map[string]bool{"https://balai.example/balas": true, "": false} {
		l.Parts = []letter.Part{{Key: "answer", Rows: []letter.Row{{Name: "Halaman balasan", Value: page}}}}
		w.Put(table.Letters, string(w.c.ID), string(l.ID), l)
		if w.Get("/surat/"+string(l.ID)).Has("Pindai untuk menjawab") != want {
			t.Errorf("the reply page %q has a QR code: %t", page, !want)
		}
	}
}

func TestTheListSetsTheAddresseeApartFromTheState(t *testing.T) {
	o := newOffice(t, webtest.Ani)
	o.draft()
	list := o.Get("/surat")
	o.See(list, "Kepada: Dinas Contoh")
	if _, after, _ := strings.Cut(list.HTML, "Kepada: Dinas Contoh"); !strings.Contains(webtest.Between(after, "<", "</li>"), "Draf") {
		t.Error("the addressee follows the state, as a signer would")
	}
}
