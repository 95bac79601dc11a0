package web_test

import (
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/district"
)

func TestTheFrontDeskSeesOnlyTheHeadingOfAProgramsReferral(t *testing.T) {
	w, register := newFullInbox(t)
	program, err := stored.In(w.shelf.View, func(tx casework.Tx) (district.Agent, error) {
		return register.Desk().Program(tx, "M00001", "token", "rujukan")
	})
	w.ok(err)
	text := district.ReferralText{Number: "RJK-7", Name: "Zqnama", Need: "Zqdiagnosis", Urgency: casework.Within24h}
	r, _, err := register.Desk().HandIn(t.Context(), program, district.Delivery{ReferralText: text, Note: "Zqcatatan"})
	w.ok(err)
	page := "/kiriman/" + string(r.ID)

	w.become(actor(0xb1, "Orang", casework.FrontDesk))
	for _, path := range []string{page, "/kotak"} {
		a := w.get(path)
		w.see(a, "Puskesos Contoh", "RJK-7")
		if a.has("Zq") || a.has("Terima dan buka kasus") {
			t.Errorf("the front desk reads or answers it at %s", path)
		}
	}
	w.see(w.get(page), "ditangani pekerja sosial", "Batas waktu")

	t.Log("a supervisor reads it, and ends a review")
	w.ok(w.shelf.Update(t.Context(), func(tx casework.Tx) error {
		k, err := stored.Row[district.Card](tx, table.PartnerReferralCards, casework.NodeOwner, string(r.ID))
		w.ok(err)
		k.Review = district.ReviewMixed
		return tx.Put(table.PartnerReferralCards, casework.NodeOwner, string(r.ID), k)
	}))
	w.become(actor(0xb2, "Orang", casework.Supervisor))
	w.see(w.get(page), "Zqdiagnosis", "Zqcatatan", "tentang pasien lain", "Sudah diperiksa")
	w.post(page, "buat", "diperiksa")
	if w.get(page).has("tentang pasien lain") {
		t.Error("the review has not ended")
	}
}
