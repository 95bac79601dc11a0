package pages_test

import (
	"testing"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/tests/webtest"
)

func TestCertificateTellsOfDamageAndTakesTheDecisionAfterTheRepair(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Head)
	e := privacy.Erasure{
		ID: w.NewID(), Cases: []domain.CaseID{domain.CaseID(w.NewID())}, Numbers: []string{"SRK-2026-00001"},
		Reason: revocation.ErasedOnRequest, AskedBy: webtest.Head.User, Asked: w.Now, Confirmed: w.Now, Done: w.Now, Gone: w.Now,
		AwaitsRepair: true,
	}
	page := "/privasi/hapus/" + e.ID
	const returned, confirm = "Periksa catatan yang kembali", "Konfirmasi dan hapus sekarang"
	w.Put(table.Erasures, domain.NodeOwner, e.ID, e)
	w.See(w.Get(page), "Sebagian catatan di server ini rusak")
	w.SeeNone(w.Get(page), returned, confirm)

	e.AwaitsRepair, e.Returned = false, w.Now
	w.Put(table.Erasures, domain.NodeOwner, e.ID, e)
	w.See(w.Get("/privasi"), returned)
	w.See(w.Get(page), returned, confirm)
	w.Post(page, "putusan", "hapus")
	w.See(w.Get(page), "Surat keterangan penghapusan")
	w.SeeNone(w.Get(page), returned, confirm)
}
