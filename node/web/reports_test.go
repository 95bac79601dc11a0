package web_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/report"
)

// reportWorld is the head in November. Three women were served in October: one of them
// turned eighteen, and the case of another one is secret.
func reportWorld(t *testing.T) *world {
	t.Helper()
	w := newStrictWorld(t, head)
	w.now = noon.AddDate(0, -2, 0)
	w.serve("Siti Rahma", "2008-10-10")
	w.serve("Wati", "1990")
	secret := w.serve("Yuni", "1980")
	w.now = noon
	_, err := w.load.Edit(t.Context(), ani, secret.ID, secret.Version, casework.Patch{PPKS: &[]string{"16"}})
	w.ok(err)
	_, err = w.reports.Enter(t.Context(), head, 0, report.Entries{Month: "2026-10", Values: map[string]string{
		"satisfaction": "83,5", "obstacles": "<script>alert(1)</script>",
	}})
	w.ok(err)
	return w
}

// serve opens the case of a woman and makes her a beneficiary.
func (r *rooms) serve(name, born string) casework.Case {
	c := r.open(casework.NotUrgent, named(name), stated(casework.ClaimSex, "P"), stated(casework.ClaimBorn, born))
	return r.advance(c, casework.Assessment)
}

func (r *rooms) october() report.Report {
	r.t.Helper()
	got, err := r.reports.Get(r.t.Context(), head, "2026-10", false)
	r.ok(err)
	return got
}

func TestReportPages(t *testing.T) {
	w := reportWorld(t)
	const at = "/laporan/2026-10"
	w.see(w.get(at), "belum diisi", "83,5 %", "&lt;script&gt;", at+"/daftar?angka=open", "tidak ada", "Belum ditandatangani")
	a := w.get(at + "?untuk=luar")
	if w.see(a, "Untuk pihak luar", "kurang dari 5", "untuk=luar"); a.has(`class="sum"`) || a.has(">Sep<") {
		t.Error("outsiders read a sum of figures that are hidden, or the month before")
	}
	w.see(w.get(at+"/rincian"), "perempuan", "sex%2FP%2Fopening")
	w.see(w.get(at+"/rincian?menurut=age"), "pindah kelompok: masuk 1")
	w.see(w.get(at+"/rincian?untuk=luar"), "kurang dari 5")
	w.see(w.get(at+"/daftar?angka=sex%2FP%2Fopening"), "perempuan: Awal", "SRK-2026-00001", "1 kasus di halaman ini tidak ditampilkan")

	_, err := w.reports.Sign(t.Context(), head, "2026-10", w.october().Hash)
	w.ok(err)
	w.now = noon.AddDate(0, -1, 0)
	w.serve("Tini", "1970")
	w.now = noon
	a = w.get(at)
	if w.see(a, "Ralat sejak ditandatangani", "perempuan: Masuk", "Kepala"); a.has("/tandatangan") {
		t.Error("a signed month can be signed again")
	}
	corrected := fmt.Sprintf("Ditandatangani, %d ralat", len(w.october().Corrections))
	w.see(w.get("/laporan"), "November 2026", corrected, `role="img"`, "Bulan berjalan")
	large := w.october()
	large.Month, large.Figures[0].Value = "2026-08", 1234
	w.put(table.Reports, casework.NodeOwner, "2026-08", map[string]any{"report": large, "signature": large.Signed})
	w.see(w.get("/laporan/2026-08"), "1.234")
	w.english()
	w.see(w.get(at), "Corrections since it was signed", "83.5 %")
	w.see(w.get("/laporan/2026-08"), "1,234")
}

func TestReportForms(t *testing.T) {
	w := reportWorld(t)
	const at = "/laporan/2026-10"
	w.see(w.get(at+"/isian"), `value="83,5"`, `name="_versi" value="1"`)
	a := w.post(at+"/isian", "_versi", "1", "values.budget", "banyak")
	if a.StatusCode != http.StatusUnprocessableEntity || !a.has("bukan angka") || !a.has(`value="banyak"`) {
		t.Errorf("a wrong figure: %d %s", a.StatusCode, a.body)
	}
	a = w.post(at+"/isian", "_versi", "1", "values.budget", "90")
	month := w.october()
	if a.Request.URL.Path != at || month.Figure("budget").Value != 90 {
		t.Errorf("saved: %s %+v", a.Request.URL, month.Figure("budget"))
	}
	empty := slices.DeleteFunc(month.Figures, func(f report.Figure) bool { return f.Known || !f.ByHand })
	w.see(w.get(at+"/tandatangan"), fmt.Sprintf("%d angka belum diisi", len(empty)), `value="`+month.Hash+`"`)
	if w.post(at+"/tandatangan", "hash", month.Hash); w.october().Signed == nil {
		t.Error("the month is not signed")
	}
	file, err := w.reports.Download(t.Context(), head, "2026-10", "csv", false, casework.Indonesian)
	w.ok(err)
	a = w.get(at + "/unduh?bentuk=csv")
	if a.body != string(file.Content) || !strings.Contains(a.Header.Get("Content-Disposition"), file.Name) {
		t.Errorf("a file: %q", a.body)
	}
	w.become(supervisor)
	if a = w.post(at+"/daftar", "angka", "open", "bentuk", "xlsx"); a.StatusCode != http.StatusForbidden {
		t.Errorf("people: %d", a.StatusCode)
	}
	w.become(ani)
	w.ok(w.reports.Tell(t.Context(), ani, "2026-10", "Hujan <b>"))
	w.see(w.get("/laporan/saya?bulan=2026-10"), "Kunjungan", "Hujan &lt;b&gt;")
	if a = w.get(at); a.StatusCode != http.StatusForbidden {
		t.Errorf("forbidden: %d", a.StatusCode)
	}
}

func TestAMonthStandsBesideTheMonthsBefore(t *testing.T) {
	w := reportWorld(t)
	w.serve("Tini", "1970")
	a := w.get("/laporan/2026-11")
	w.see(a, "+ 1", "= 4", "September 3, Oktober 3, November 4", "Belum lengkap", "/isian?bab=balai")
	if n := strings.Count(a.body, `<th scope="row"`); n != len(report.Indicators()) {
		t.Errorf("the chapters hold %d figures", n)
	}
	if n := strings.Count(w.get("/laporan/2026-11?semua=1").body, `class="fold" open`); n != 8 {
		t.Errorf("%d chapters are open for printing", n)
	}
	c, err := w.reports.Compare(t.Context(), head, "2026-11")
	w.ok(err)
	if c.Before.Hash != w.october().Hash {
		t.Error("October has other figures beside November than alone")
	}
}
