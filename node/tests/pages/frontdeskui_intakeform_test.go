package pages_test

import (
	"maps"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/tests/webtest"
)

func TestAnIntakeOnItsPage(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	a := w.Ask("/kasus/baru?lengkap=1")
	for _, s := range []string{"Nama sesuai dokumen", "Berkas dan program", "Kedatangan dan rombongan", "Kategori dan putusan"} {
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
	list, err := w.Cases.Forms().Sheets(t.Context(), webtest.Ani, domain.CaseID(strings.TrimPrefix(w.CaseOf("Rahmat"), "/kasus/")))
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
	w := webtest.NewCaseWorld(t, domain.IdentityDetail{Kind: domain.DetailName, Value: "Rahmat", Standing: domain.Stated})
	fields := []string{"name", "Rahmat", "urgency", "24h", "basis", "public task", "standing", "stated"}
	withoutTrail := func() int {
		rows := w.Store.Rows()
		maps.DeleteFunc(rows, func(k domaintest.Key, _ []byte) bool {
			return strings.HasPrefix(string(k.Table), string(table.Audit))
		})
		return len(rows)
	}
	before := withoutTrail()
	a := w.Post("/kasus/baru", fields...)
	if a.StatusCode != http.StatusOK || !a.Has("Mungkin sudah terdaftar") || !a.Has("Tetap daftarkan sebagai orang baru") || !a.Has(`href="`+w.At+`"`) {
		t.Fatalf("no warning: %d\n%s", a.StatusCode, a.HTML)
	}
	if after := withoutTrail(); after != before {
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
	w.Authorizer.AllowOnly(func(act domain.Action) bool { return act != domain.Register })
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
