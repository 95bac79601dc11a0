package pages_test

import (
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestTheHeadSeesWhyAQuarterDiffersAndSignsACorrection(t *testing.T) {
	w := reportWorld(t)
	const at = "/laporan/2026-Q3"
	w.See(w.Get("/laporan"), at, "Tahun 2026")
	w.See(w.Get("/laporan/2026"), "PM awal periode", "Periode berjalan")
	w.See(w.Post(at+"/tandatangan", webtest.WithHiddenFields(w.Get(at+"/tandatangan"))...), "Triwulan 3 2026", "Ditandatangani oleh")
	w.See(w.Get(at+"/ralat"), "Tidak ada selisih")

	w.Now = webtest.Noon.AddDate(0, -2, 0)
	late, secret := w.Serve("Tini", "1970"), w.Serve("Rina", "1971")
	w.Now = webtest.Noon
	_, err := w.Cases.Edit(t.Context(), webtest.Ani, secret.ID, secret.Version, domain.Patch{PPKS: &[]string{"16"}})
	w.OK(err)
	_, err = w.Cases.RecordDeath(t.Context(), webtest.Ani, late.ID, caseload.DeathReport{Day: "2026-09-30"})
	w.OK(err)
	w.See(w.Get(at), at+"/ralat")
	page := w.Get(at + "/ralat")
	w.See(page, string(late.ID), "Kematian dicatat", "kasusnya belum ditutup", "1 kasus di halaman ini tidak ditampilkan")
	w.SeeNone(page, string(secret.ID), "Rina")
	w.See(w.Post(at+"/ralat", webtest.WithHiddenFields(page, "reason", "Dua PM susulan")...), "Dua PM susulan", "= 4", at+"?versi=1")
	w.See(w.Get(at+"?versi=1"), "Versi 1", "= 3")
}
