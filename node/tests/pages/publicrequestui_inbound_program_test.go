package pages_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/partnerintake"
	"serasi/node/tests/webtest"
)

func TestTheFrontDeskSeesOnlyTheHeadingOfAProgramsReferral(t *testing.T) {
	w, register := newFullInbox(t)
	program, err := stored.In(w.Store.View, func(tx domain.Tx) (partnerintake.Agent, error) {
		return register.Desk().Program(tx, "M00001", "token", "rujukan")
	})
	w.OK(err)
	text := partnerintake.ReferralText{Number: "RJK-7", Name: "Zqnama", Need: "Zqdiagnosis", Urgency: domain.Within24h}
	r, _, err := register.Desk().HandIn(t.Context(), program, partnerintake.Delivery{ReferralText: text, Note: "Zqcatatan"})
	w.OK(err)
	page := "/kiriman/" + string(r.ID)

	w.Become(webtest.Actor(0xb1, "Orang", domain.FrontDesk))
	for _, path := range []string{page, "/kotak"} {
		a := w.Get(path)
		w.See(a, "Puskesos Contoh", "RJK-7")
		if a.Has("Zq") || a.Has("Terima dan buka kasus") {
			t.Errorf("the front desk reads or answers it at %s", path)
		}
	}
	w.See(w.Get(page), "ditangani pekerja sosial", "Batas waktu")

	t.Log("a supervisor reads it, and ends a review")
	w.OK(w.Store.Update(t.Context(), func(tx domain.Tx) error {
		k, err := partnerintake.PartnerReferralCardsTable.Row(tx, domain.NodeOwner, string(r.ID))
		w.OK(err)
		k.Review = partnerintake.ReviewMixed
		return tx.Put(table.PartnerReferralCards, domain.NodeOwner, string(r.ID), k)
	}))
	w.Become(webtest.Actor(0xb2, "Orang", domain.Supervisor))
	w.See(w.Get(page), "Zqdiagnosis", "Zqcatatan", "tentang pasien lain", "Sudah diperiksa")
	w.Post(page, "buat", "diperiksa")
	if w.Get(page).Has("tentang pasien lain") {
		t.Error("the review has not ended")
	}
}
