package assessments_test

import (
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/web/internal/webtest"
)

func TestAnAssessmentOnItsPages(t *testing.T) {
	w := webtest.NewCaseWorld(t, casework.Claim{Kind: casework.ClaimBorn, Value: "2015", Standing: casework.Estimated})
	a := w.Ask(w.At + "/asesmen")
	if !a.Has("Asesmen komprehensif") || !a.Has(`action="`+w.At+`/formulir/F3/biologis"`) {
		t.Error("before there is one, the page does not ask the first questions")
	}
	sheet := w.Begun("F3")
	if a = w.Ask(w.At + "/asesmen"); a.Request.URL.Path != sheet {
		t.Errorf("the assessment leads to %s", a.Request.URL.Path)
	}
	for _, s := range []string{"Fisik dan kesehatan", "Belum diisi", "Anak", "Data pribadi spesifik", "Lengkapi dulu bagian yang wajib"} {
		if !a.Has(s) {
			t.Errorf("the list of tasks lacks %q", s)
		}
	}
	if a.Has("Lanjut usia") || a.Has("Tanda tangani sebagai") {
		t.Error("a child is asked about old age, or an empty form may be signed")
	}

	page := w.Ask(sheet + "/keberfungsian")
	bad := w.Post(sheet+"/keberfungsian", "_versi", page.Seen(), "peran", "9")
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.Has(`href="#f-peran"`) {
		t.Fatalf("a scale that ends at four: %d", bad.StatusCode)
	}
	w.Send(sheet+"/keberfungsian", sheet, "_versi", page.Seen(), "peran", "2", "kebutuhan", "2", "masalah", "2", "relasi", "2", "kegiatan", "2", "kembang", "4")
	if a = w.Ask(sheet); !a.Has("58 · Sedang") || !a.Has("1 dari 9 bagian selesai") {
		t.Error("the score or the state of the section is not shown")
	}
	page = w.Ask(sheet + "/biologis")
	a = w.Send(sheet+"/biologis", sheet+"/psikologis", "_versi", page.Seen(), "riwayat._belum", "1", "berat", "12,5", "gizi", "kurang", "adl", "sebagian", "lanjut", "1")
	if a.Has("Kesalahan") {
		t.Error("saved with an error")
	}
	if a = w.Ask(sheet + "/biologis"); !a.Has(`value="12.5"`) || !regexp.MustCompile(`name="riwayat\._belum" value="1" checked`).MatchString(a.HTML) {
		t.Error("what was answered does not come back")
	}
}

func TestAStaleSectionOnItsPage(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	sheet := w.Begun("F3")
	at := sheet + "/spiritual"
	page := w.Ask(at)
	w.Send(at, sheet, "_versi", page.Seen(), "ibadah", "rajin ke masjid")
	a := w.Post(at, "_versi", page.Seen(), "ibadah", "jarang ke masjid")
	if a.StatusCode != http.StatusConflict || !a.Has("rajin ke masjid") || !a.Has("jarang ke masjid") || !a.Has("Kehidupan beribadah") {
		t.Fatalf("stale: %d\n%s", a.StatusCode, a.HTML)
	}
	w.Send(at, sheet, "_versi", a.Seen(), "ibadah", "jarang ke masjid")
	if a = w.Ask(at); !a.Has("jarang ke masjid") || a.Has("rajin") {
		t.Error("after comparing, mine does not stand")
	}
}

func TestASecretSectionOnItsPage(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.Send(w.At+"/ubah", w.At, "_versi", "1", "urgency", "3d", "basis", "consent", "ppks", "16")
	sheet := w.Begun("F3")
	if a := w.Ask(sheet); !a.Has(sheet+"/hiv") || !a.Has("Rahasia: hanya dengan izin khusus") {
		t.Error("who has the grant is not led to the section")
	}
	w.Gate.Hidden = casework.SecretHIV
	if a := w.Ask(sheet); a.Has(sheet+"/hiv") || !a.Has("Perlu izin khusus") {
		t.Error("who has no grant is led to the section")
	}
	if a := w.Get(sheet + "/hiv"); a.StatusCode != http.StatusForbidden {
		t.Errorf("by its address: %d", a.StatusCode)
	}
	if a := w.Post(sheet+"/hiv", "_versi", "0", "izin", "yes"); a.StatusCode != http.StatusForbidden {
		t.Errorf("written by its address: %d", a.StatusCode)
	}
}

func TestARapidAssessmentIsSigned(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	sheet := w.Begun("F2")
	refused := w.Post(sheet+"/tanda-tangan", "profession", forms.SocialWorker)
	if refused.StatusCode != http.StatusUnprocessableEntity || !refused.Has("Keselamatan: Ada ancaman keselamatan segera?") {
		t.Fatalf("an empty form signed: %d\n%s", refused.StatusCode, refused.HTML)
	}
	for section, fields := range map[string][]string{
		"keselamatan": {"ancaman", "no", "bunuh_diri", "tidak", "kekerasan", "unknown"},
		"kesehatan":   {"sadar", "sadar", "gejala", "gizi", "gejala", "demam"},
		"kesimpulan":  {"simpulan", "aman", "putusan", "layani", "batas.d", "1", "batas.m", "12", "batas.y", "2026"},
	} {
		w.Send(sheet+"/"+section, sheet, append([]string{"_versi", "0"}, fields...)...)
	}
	if a := w.Ask(sheet); !a.Has("Tanda tangani sebagai pekerja sosial") {
		t.Error("a whole form cannot be signed")
	}
	w.Send(sheet+"/tanda-tangan", w.At, "profession", forms.SocialWorker)
	w.Send(sheet+"/tanda-tangan", sheet, "profession", "perawat", "name", "Ns. Wulan <b>")
	a := w.Ask(sheet)
	for _, s := range []string{"Sudah ditandatangani", "Ani Pekerja", "Ns. Wulan &lt;b&gt;"} {
		if !a.Has(s) {
			t.Errorf("the signed form lacks %q", s)
		}
	}
	if a = w.Ask(sheet + "/kesehatan"); a.Has("<textarea") || !a.Has("Kurang gizi") && !a.Has("Tampak kurang gizi") {
		t.Error("a signed section is not shown to be read only")
	}
	if a = w.Post(sheet+"/kesehatan", "_versi", "1", "sadar", "bingung"); a.StatusCode != http.StatusConflict {
		t.Errorf("a signed section is written: %d", a.StatusCode)
	}
	if a = w.Ask(w.At); a.Has("Lakukan asesmen cepat") || !a.Has("Asesmen cepat sudah ditandatangani") {
		t.Error("the case does not know of its rapid assessment")
	}
}

func TestTheLibraryOfForms(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	if a := w.Ask("/formulir"); !a.Has("F2/1") || !a.Has("Pakai versi ini") {
		t.Error("the forms are not listed")
	}
	raw := w.Ask("/formulir/F2/1").HTML
	var form forms.Form
	if err := json.Unmarshal([]byte(raw), &form); err != nil || form.Code != "F2" {
		t.Fatalf("downloaded %q: %v", raw[:40], err)
	}
	form.Title.ID = "Asesmen cepat Soeharso"
	mine, err := json.Marshal(form)
	if err != nil {
		t.Fatal(err)
	}
	if a := w.Post("/formulir", "json", "{"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("no JSON: %d", a.StatusCode)
	}
	fewer := form
	gone := fewer.Sections[0].Title.ID
	fewer.Sections = fewer.Sections[1:]
	less, err := json.Marshal(fewer)
	if err != nil {
		t.Fatal(err)
	}
	if a := w.Post("/formulir", "json", string(less), "lihat", "1"); !a.Has("Dihapus: "+gone) || a.Has(`/formulir/F2/1@SRK`) {
		t.Error("the preview does not say what is gone, or it was put into use")
	}
	if a := w.Send("/formulir", "/formulir", "json", string(mine)); !a.Has("F2/1@SRK") {
		t.Error("the balai's version is not listed")
	}
	w.Ask("/formulir/F2/1@SRK")
	w.See(w.Send("/formulir", "/formulir", "json", string(mine)), "F2/2@SRK")
	w.See(w.Post("/formulir", "json", "{\n\n]"), "di baris 3")
	if a := w.Ask(w.Begun("F2")); !a.Has("Asesmen cepat Soeharso") {
		t.Error("a new sheet is not of the balai's version")
	}
	if a := w.Get("/formulir/F77/1"); a.StatusCode != http.StatusNotFound {
		t.Errorf("a form that there is none of: %d", a.StatusCode)
	}
}

func TestAnIntakeOnItsPage(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	a := w.Ask("/kasus/baru?lengkap=1")
	for _, s := range []string{"Nama sesuai dokumen", "Kelengkapan berkas", "Cara masuk", "Datang beberapa orang sekaligus"} {
		if !a.Has(s) {
			t.Errorf("the form lacks %q", s)
		}
	}
	if n := strings.Count(a.HTML, "<"); n > 4000 {
		t.Errorf("the page has about %d marks", n)
	}
	bad := w.Post("/kasus/baru", "name", "a\u0007b", "nik", "33x", "urgency", "soon", "basis", "consent", "standing", "stated", "age", "old", "f1.program.desil", "77")
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.Has(`href="#f-age"`) {
		t.Fatalf("an age that is none: %d", bad.StatusCode)
	}
	bad = w.Post("/kasus/baru", "nik", "33x", "urgency", "soon", "basis", "consent", "standing", "stated", "f1.berkas.ktp", "hilang")
	if bad.StatusCode != http.StatusUnprocessableEntity || !bad.Has(`href="#f-nik"`) || !bad.Has(`href="#f-urgency"`) {
		t.Fatalf("a NIK with letters: %d\n%s", bad.StatusCode, bad.HTML)
	}
	if bad = w.Post("/kasus/baru", "name", "Ani", "urgency", "24h", "basis", "consent", "standing", "stated", "f1.berkas.ktp", "hilang"); !bad.Has(`href="#f-f1.berkas.ktp"`) {
		t.Error("a wrong answer to F1 does not lead to its field")
	}

	a = w.Send("/kasus/baru", "/kasus/terdaftar", "name", "Rahmat", "sex", "L", "age", "9", "age_to", "11", "urgency", "24h", "basis", "public task", "standing", "stated",
		"standing_source", "nenek", "source", "rujukan Dinsos", "need", "kursi roda", "ppks", "05", "f1.berkas.akta", "menyusul", "f1.keterangan.nik_alasan", "belum_akta",
		"f1.penerimaan.surat_tanggal.d", "1", "f1.penerimaan.surat_tanggal.m", "11", "f1.penerimaan.surat_tanggal.y", "2026")
	if !a.Has("SRK-2026-00002") || !a.Has("2026/00002") {
		t.Fatalf("not registered: %s", a.HTML)
	}
	if a.Has("Rahmat") || strings.Contains(a.Request.URL.String(), "Rahmat") {
		t.Error("the page after the intake, or its address, holds a name")
	}
	list, err := w.Cases.Forms().Sheets(t.Context(), webtest.Ani, casework.CaseID(strings.TrimPrefix(w.CaseOf("Rahmat"), "/kasus/")))
	if err != nil || len(list.Sheets) != 1 {
		t.Fatalf("sheets of the new case: %d, %v", len(list.Sheets), err)
	}
	page := w.Ask(w.CaseOf("Rahmat") + "/berkas")
	for _, s := range []string{"Rahmat", "pengakuan", "2014–2017", "perkiraan", "kursi roda"} {
		if !page.Has(s) {
			t.Errorf("the new case lacks %q", s)
		}
	}
}

func TestPossibleDoublesAreShownFirst(t *testing.T) {
	w := webtest.NewCaseWorld(t, casework.Claim{Kind: casework.ClaimName, Value: "Rahmat", Standing: casework.Stated})
	fields := []string{"name", "Rahmat", "urgency", "24h", "basis", "public task", "standing", "stated"}
	before := len(w.Store.Rows())
	a := w.Post("/kasus/baru", fields...)
	if a.StatusCode != http.StatusOK || !a.Has("Mungkin sudah terdaftar") || !a.Has("Tetap daftarkan sebagai orang baru") || !a.Has(`href="`+w.At+`"`) {
		t.Fatalf("no warning: %d\n%s", a.StatusCode, a.HTML)
	}
	if after := len(w.Store.Rows()); after != before {
		t.Error("something was created before a person decided")
	}
	again := w.Ask("/kasus/baru?lagi=" + string(w.C.ID))
	if !again.Has("Kasus baru untuk orang") {
		t.Error("the page does not say that it is a new episode")
	}
	if a = w.Send("/kasus/baru", "/kasus/terdaftar", append(fields, "ganda", "baru")...); !a.Has("SRK-2026-00002") {
		t.Error("a person who is new all the same is not registered")
	}
	a = w.Send("/kasus/baru", "/kasus/terdaftar", "_lagi", string(w.C.ID), "urgency", "24h", "basis", "public task", "standing", "stated")
	if !a.Has("SRK-2026-00003") {
		t.Error("a new episode is not registered")
	}
	id := string(w.C.ID)
	if a = w.Send("/kasus/baru", "/kasus/terdaftar", append(fields, "ini", id)...); !a.Has("SRK-2026-00004") {
		t.Error("who says that it is this person is asked once more")
	}
	a = w.Post("/kasus/baru", append(fields, "nik", "33x", "_tampil", id, "ganda", "baru")...)
	others := regexp.MustCompile(`name="_bukan" value="([^"]*)"`).FindStringSubmatch(a.HTML)
	if a.StatusCode != http.StatusUnprocessableEntity || len(others) == 0 {
		t.Fatalf("a wrong NIK: %d", a.StatusCode)
	}
	if a = w.Post("/kasus/baru", append(fields, "_bukan", others[1])...); strings.Contains(a.HTML, `value="`+id+`">`) {
		t.Error("who said that it is somebody else is asked about the same case again")
	}
}

func TestAGroupOnThePage(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	base := []string{"name", "Mr. X 1", "urgency", "24h", "basis", "vital interest", "standing", "estimated", "ganda", "baru"}
	if a := w.Post("/kasus/baru", append(base, "others", "Mr. X 2; Q")...); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-others"`) {
		t.Errorf("a line that is wrong: %d", a.StatusCode)
	}
	a := w.Send("/kasus/baru", "/kasus/terdaftar", append(base, "others", "Mr. X 2; L; 40\r\n\r\nMr. X 3; l\r\nMr. X 4")...)
	if !a.Has("SRK-2026-00002") || !a.Has("SRK-2026-00005") || a.Has("SRK-2026-00006") || !a.Has("4 kasus dibuka") {
		t.Errorf("the group: %s", a.HTML)
	}
	if a = w.Ask("/kasus/terdaftar"); !a.Has("SRK-2026-00005") {
		t.Error("after a reload the page is empty")
	}
}

func TestADesklessIntake(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.Gate.May = func(act casework.Action) bool { return act != casework.Register }
	if a := w.Post("/kasus/baru", "name", "Ani", "urgency", "24h", "basis", "consent", "standing", "stated"); a.StatusCode != http.StatusForbidden {
		t.Errorf("who may not register: %d", a.StatusCode)
	}
}

// Nobody is opened a case for by mistake: a form that says nothing of a person asks.
func TestAnEmptyIntakeAsks(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	empty := []string{"urgency", "24h", "basis", "consent", "standing", "stated"}
	for range 2 {
		if a := w.Post("/kasus/baru", empty...); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-name"`) || !a.Has(`name="nobody"`) {
			t.Fatalf("an empty form: %d", a.StatusCode)
		}
	}
	if a := w.Send("/kasus/baru", "/kasus/terdaftar", append(empty, "nobody", "1")...); !a.Has("1 kasus dibuka") || !a.Has("SRK-2026-00002") {
		t.Errorf("somebody of whom nothing is known: %s", a.HTML)
	}
}
