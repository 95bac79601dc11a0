package pages_test

import (
	"encoding/json"
	"net/http"
	"regexp"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/tests/webtest"
	"serasi/node/web/parts/formparts"
	"serasi/node/web/ui"
)

func TestAnAssessmentOnItsPages(t *testing.T) {
	w := webtest.NewCaseWorld(t, domain.IdentityDetail{Kind: domain.DetailBorn, Value: "2015", Standing: domain.Estimated})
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
	o, err := w.Cases.Get(t.Context(), webtest.Ani, w.C.ID)
	w.OK(err)
	w.Rewrite(o.Case, func(c *domain.Case) { c.Cleared, c.Confidentiality = c.Confidentiality, nil }) // only the section is confidential
	w.Become(webtest.Supervisor)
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
	if refused.StatusCode != http.StatusUnprocessableEntity || !refused.Has(`href="#f-ancaman"`) || !refused.Has("Kesimpulan: Putusan") {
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
	w.Become(webtest.Supervisor)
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

func TestRupiahWithDotsAreThousands(t *testing.T) {
	section := forms.Section{Fields: []forms.Field{
		{Key: "upah", Kind: forms.FieldNumber, Unit: "Rp"}, {Key: "berat", Kind: forms.FieldNumber, Unit: "kg"},
	}}
	form := ui.NewForm(nil)
	form.Set("upah", "150.000")
	form.Set("berat", "3.250")
	if got := formparts.AnswersOf(form, "", section); got.One("upah") != "150000" || got.One("berat") != "3.250" {
		t.Errorf("read %v", got)
	}
}
