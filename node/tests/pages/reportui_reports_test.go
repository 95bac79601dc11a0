package pages_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/report"
	"serasi/node/tests/webtest"
)

// reportWorld is the head in November. Three women were served in October: one of them
// turned eighteen, and the case of another one is secret.
func reportWorld(t *testing.T) *webtest.World {
	t.Helper()
	w := webtest.NewStrict(t, webtest.Head)
	w.Now = webtest.Noon.AddDate(0, -2, 0)
	w.Serve("Siti Rahma", "2008-10-10")
	w.Serve("Wati", "1990")
	secret := w.Serve("Yuni", "1980")
	w.Now = webtest.Noon
	_, err := w.Cases.Edit(t.Context(), webtest.Ani, secret.ID, secret.Version, domain.Patch{PPKS: &[]string{"16"}})
	w.OK(err)
	_, err = w.Reports.Enter(t.Context(), webtest.Head, 0, report.Entries{Month: "2026-10", Values: map[string]string{
		"satisfaction": "83,5", "obstacles": "<script>alert(1)</script>",
	}})
	w.OK(err)
	return w
}

func TestReportPages(t *testing.T) {
	w := reportWorld(t)
	const at = "/laporan/2026-10"
	w.See(w.Get(at), "belum diisi", "83,5 %", "&lt;script&gt;", at+"/daftar?angka=open", "tidak ada", "Belum ditandatangani")
	a := w.Get(at + "?untuk=luar")
	if w.See(a, "Untuk pihak luar", "kurang dari 5", "untuk=luar"); a.Has(`class="sum"`) || a.Has(">Sep<") {
		t.Error("outsiders read a sum of figures that are hidden, or the month before")
	}
	w.See(w.Get(at+"/rincian"), "perempuan", "sex%2FP%2Fopening")
	w.See(w.Get(at+"/rincian?menurut=age"), "pindah kelompok: masuk 1")
	w.See(w.Get(at+"/rincian?untuk=luar"), "kurang dari 5")
	w.See(w.Get(at+"/daftar?angka=sex%2FP%2Fopening"), "perempuan: Awal", "SRK-2026-00001", "1 kasus di halaman ini tidak ditampilkan")

	_, err := w.Reports.Sign(t.Context(), webtest.Head, "2026-10", w.October().Hash)
	w.OK(err)
	w.Now = webtest.Noon.AddDate(0, -1, 0)
	w.Serve("Tini", "1970")
	w.Now = webtest.Noon
	a = w.Get(at)
	if w.See(a, "Ralat sejak ditandatangani", "perempuan: Masuk", "Kepala"); a.Has("/tandatangan") {
		t.Error("a signed month can be signed again")
	}
	corrected := fmt.Sprintf("Ditandatangani, %d ralat", len(w.October().Corrections))
	w.See(w.Get("/laporan"), "November 2026", corrected, `role="img"`, "Bulan berjalan")
	large := w.October()
	large.Month, large.Figures[0].Value = "2026-08", 1234
	w.Put(table.Reports, domain.NodeOwner, "2026-08", map[string]any{"report": large, "signature": large.Signed})
	w.See(w.Get("/laporan/2026-08"), "1.234")
	w.English()
	w.See(w.Get(at), "Corrections since it was signed", "83.5 %")
	w.See(w.Get("/laporan/2026-08"), "1,234")
}

func TestReportForms(t *testing.T) {
	w := reportWorld(t)
	const at = "/laporan/2026-10"
	w.See(w.Get(at+"/isian"), `value="83,5"`, `name="_versi" value="1"`)
	a := w.Post(at+"/isian", "_versi", "1", "values.budget", "banyak")
	if a.StatusCode != http.StatusUnprocessableEntity || !a.Has("bukan angka") || !a.Has(`value="banyak"`) {
		t.Errorf("a wrong figure: %d %s", a.StatusCode, a.HTML)
	}
	a = w.Post(at+"/isian", "_versi", "1", "values.budget", "90")
	month := w.October()
	if a.Request.URL.Path != at || month.Figure("budget").Value != 90 {
		t.Errorf("saved: %s %+v", a.Request.URL, month.Figure("budget"))
	}
	empty := slices.DeleteFunc(month.Figures, func(f report.Figure) bool { return f.Known || !f.ByHand })
	w.See(w.Get(at+"/tandatangan"), fmt.Sprintf("%d angka belum diisi", len(empty)), `value="`+month.Hash+`"`)
	if w.Post(at+"/tandatangan", "hash", month.Hash); w.October().Signed == nil {
		t.Error("the month is not signed")
	}
	file, err := w.Reports.Download(t.Context(), webtest.Head, "2026-10", "csv", false, domain.Indonesian)
	w.OK(err)
	a = w.Get(at + "/unduh?bentuk=csv")
	if a.HTML != string(file.Content) || !strings.Contains(a.Header.Get("Content-Disposition"), file.Name) {
		t.Errorf("a file: %q", a.HTML)
	}
	w.Become(webtest.Supervisor)
	if a = w.Post(at+"/daftar", "angka", "open", "bentuk", "xlsx"); a.StatusCode != http.StatusForbidden {
		t.Errorf("people: %d", a.StatusCode)
	}
	w.Become(webtest.Ani)
	w.OK(w.Reports.Tell(t.Context(), webtest.Ani, "2026-10", "Hujan <b>"))
	w.See(w.Get("/laporan/saya?bulan=2026-10"), "Kunjungan", "Hujan &lt;b&gt;")
	if a = w.Get(at); a.StatusCode != http.StatusForbidden {
		t.Errorf("forbidden: %d", a.StatusCode)
	}
}

func TestAMonthStandsBesideTheMonthsBefore(t *testing.T) {
	w := reportWorld(t)
	w.Serve("Tini", "1970")
	a := w.Get("/laporan/2026-11")
	w.See(a, "+ 1", "= 4", "September 3, Oktober 3, November 4", "Belum lengkap", "/isian?bab=balai")
	if n := strings.Count(a.HTML, `<th scope="row"`); n != len(report.Indicators()) {
		t.Errorf("the chapters hold %d figures", n)
	}
	if n := strings.Count(w.Get("/laporan/2026-11?semua=1").HTML, `class="fold" open`); n != 8 {
		t.Errorf("%d chapters are open for printing", n)
	}
	c, err := w.Reports.Compare(t.Context(), webtest.Head, "2026-11")
	w.OK(err)
	if c.Before.Hash != w.October().Hash {
		t.Error("October has other figures beside November than alone")
	}
}
