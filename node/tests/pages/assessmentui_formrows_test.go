package pages_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/tests/webtest"
)

// Rows come and go by buttons that send the form, and nothing that was typed
// gets lost.
func TestRowsOnTheirPage(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	sheet := w.Begun("F1")
	at := sheet + "/keluarga"
	if a := w.Ask(at); !a.Has("Tambah baris: Anggota keluarga") || a.Has("orang.0.nama") {
		t.Fatal("an empty list does not offer its first row")
	}
	press := func(fields ...string) webtest.Answer {
		t.Helper()
		a := w.Do(w.Request(at, w.Typed(at, fields...)))
		if a.StatusCode != http.StatusOK || a.Request.Method != http.MethodGet || a.Request.URL.Path != at {
			t.Fatalf("%v led to %s, %d", fields, a.Request.URL, a.StatusCode)
		}
		return a
	}
	press("wali", "Mbah Sri", "_tambah", "orang")
	a := press("orang.0.nama", "Sri", "_tambah", "orang")
	if !a.Has(`value="Mbah Sri"`) || !a.Has(`name="orang.0.nama" type="text" value="Sri"`) || !a.Has(`id="f-orang.1.nama"`) {
		t.Fatalf("a second row lost what was typed\n%s", a.HTML)
	}
	press("orang.1.nama", "Budi", "orang.1.penghasilan", "banyak", "_tambah", "orang")
	bad := w.Do(w.Request(at, w.Typed(at, "orang.2.nama", "Tini")))
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.Has(`href="#f-orang.1.penghasilan"`) || !bad.Has("Anggota keluarga 2: Penghasilan") {
		t.Fatalf("the fault does not name its row and column: %d\n%s", bad.StatusCode, bad.HTML)
	}
	a = press("_hapus", "orang.0")
	if a.Has(`value="Sri"`) || !a.Has(`name="orang.0.nama" type="text" value="Budi"`) || !a.Has(`name="orang.0.penghasilan" type="text" value="banyak"`) || a.Has("orang.2.") {
		t.Errorf("the rows did not move up\n%s", a.HTML)
	}
	a = w.Do(w.Request(at, w.Typed(at, "orang.0.penghasilan", "1500000", "orang.0.per", "bulan", "orang.1.nama", "", "orang.0.peran", "wali")))
	if a.StatusCode != http.StatusOK || a.Request.URL.Path != sheet {
		t.Fatalf("not saved: %d\n%s", a.StatusCode, a.HTML)
	}
	if a = w.Ask(at); !a.Has(`value="1500000"`) || a.Has("orang.1.") {
		t.Errorf("an empty row is stored, or a full one is not\n%s", a.HTML)
	}
	press("_hapus", "orang.9")
	press("_hapus", "orang")

	w.Send(sheet+"/tanda-tangan", w.At, "profession", forms.SocialWorker)
	if a = w.Ask(at); !a.Has("Anggota keluarga 1") || !a.Has("Nama: Budi · Penghasilan: 1500000 Rp · Penghasilan per: Bulan · Peran: Wali") {
		t.Errorf("the signed rows cannot be read\n%s", a.HTML)
	}
}

func TestStaleRowsShowBothTexts(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	sheet := w.Begun("F1")
	at := sheet + "/ditemukan"
	row := func(seen, item string) url.Values {
		return url.Values{"_versi": {seen}, "bawaan._baris": {"1"}, "bawaan.0.barang": {item}, "bawaan.0.simpan": {"balai"}}
	}
	w.Do(w.Request(at, row("0", "cincin emas")))
	a := w.Do(w.Request(at, row("0", "cincin")))
	if a.StatusCode != http.StatusConflict || !a.Has("Barang bawaan, baris 1: Barang") || !a.Has("cincin emas") || strings.Contains(a.HTML, "baris 1: Disimpan oleh") {
		t.Fatalf("stale: %d\n%s", a.StatusCode, a.HTML)
	}
}

func TestRowsInTheIntake(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	at := "/kasus/baru?lengkap=1"
	a := w.Do(w.Request(at, w.Typed(at, "name", "Rahmat", "urgency", "24h", "basis", "public task", "standing", "stated", "_tambah", "f1.ditemukan.bawaan")))
	if a.Request.Method != http.MethodGet || !a.Has(`value="Rahmat"`) || !a.Has(`id="f-f1.ditemukan.bawaan.0.barang"`) || !a.Has(`<details class="fold" open>`) {
		t.Fatalf("%s, %d\n%s", a.Request.URL, a.StatusCode, a.HTML)
	}
	at = a.Request.URL.RequestURI() // the address of this registration
	fields := []string{"name", "Rahmat", "urgency", "24h", "basis", "public task", "standing", "stated", "f1.ditemukan.bawaan.0.jumlah", "dua"}
	bad := w.Do(w.Request(at, w.Typed(at, fields...)))
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.Has(`href="#f-f1.ditemukan.bawaan.0.jumlah"`) {
		t.Fatalf("a fault in a row: %d", bad.StatusCode)
	}
	a = w.Do(w.Request(at, w.Typed(at, append(fields, "f1.ditemukan.bawaan.0.barang", "cincin", "f1.ditemukan.bawaan.0.jumlah", "1")...)))
	if a.Request.URL.Path != "/kasus/terdaftar" {
		t.Fatalf("not registered: %d\n%s", a.StatusCode, a.HTML)
	}
	id := domain.CaseID(strings.TrimPrefix(w.CaseOf("Rahmat"), "/kasus/"))
	list, err := w.Cases.Forms().Sheets(t.Context(), webtest.Ani, id)
	if err != nil {
		t.Fatal(err)
	}
	view, err := w.Cases.Forms().Sheet(t.Context(), webtest.Ani, id, list.Sheets[0].Sheet.ID)
	if err != nil || view.Sections[3].Answer.Values.One("bawaan.0.barang") != "cincin" {
		t.Errorf("%v: %+v", err, view.Sections[3].Answer)
	}
}
