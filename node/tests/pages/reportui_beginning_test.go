package pages_test

import (
	"testing"

	"serasi/node/tests/webtest"
)

func TestPagesMarkTheTimeBeforeSERASI(t *testing.T) {
	w := reportWorld(t)
	const august, before = "/laporan/2026-08", "Sebelum balai memakai SERASI"
	for _, path := range []string{august, august + "?untuk=luar", august + "/rincian", august + "/tandatangan", "/laporan/2025"} {
		page := w.Get(path)
		w.See(page, before, "22 September 2026")
		w.SeeNone(page, `class="sum"`, `href="`+august+"/tandatangan", `name="hash"`)
	}
	w.See(w.Get("/laporan?sampai=2026-08"), "Sebelum SERASI")
	w.See(w.Get("/laporan/2026"), "Dihitung sejak September 2026")

	form := w.Get(august + "/isian")
	w.See(form, "Apakah data sejak bulan ini sudah lengkap?")
	page := w.Post(august+"/isian", webtest.WithHiddenFields(form, "values.complete", "ya")...)
	w.See(page, august+"/tandatangan")
	w.SeeNone(page, before)
}
