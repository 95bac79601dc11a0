package casecare_test

import (
	"net/http"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/web/internal/webtest"
)

func TestTheFormSaysWhenThePersonGotTheItemAndAsksWhySignedAidChanges(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(casework.NotUrgent, webtest.Named("Darmo"))
	at := "/kasus/" + string(c.ID) + "/layanan/"
	aid := func(item, value string, more ...string) []string {
		return append(more, "day.d", "22", "day.m", "11", "day.y", "2026", "component", "K7", "activity", "alat bantu", "base", "keluarga",
			"item", item, "value", value)
	}
	w.SeeNone(w.Get(at+"baru"), `name="why"`, `name="repeat"`)
	w.Post(at+"baru", aid("kursi roda", "1.500.000")...)
	refused := func(a webtest.Answer, words ...string) {
		t.Helper()
		for _, word := range words {
			if a.StatusCode != http.StatusUnprocessableEntity || !a.Has(word) {
				t.Errorf("status %d, want a refusal with %q", a.StatusCode, word)
			}
		}
	}
	refused(w.Post(at+"baru", aid("Kursi Roda anak", "900.000")...), "Sudah pernah menerima: kursi roda (", "Rp1.500.000", `name="repeat"`)
	w.Post(at+"baru", aid("Kursi Roda anak", "900.000", "repeat", "ya")...)
	all, err := w.Cases.Care().Services.List(t.Context(), webtest.Ani, c.ID)
	if err != nil || len(all) != 2 {
		t.Fatalf("%d services, %v", len(all), err)
	}

	w.Put(table.Reports, casework.NodeOwner, "2026-11", struct{}{})
	edit := at + string(all[0].ID)
	w.See(w.Get(edit), `name="why"`)
	refused(w.Post(edit, aid("Kursi Roda anak", "950.000", "_versi", "1")...), "tulis alasan perubahannya")
	w.Post(edit, aid("Kursi Roda anak", "950.000", "_versi", "1", "why", "sesuai nota")...)
	w.See(w.Get("/kasus/"+string(c.ID)), "Bantuan diralat: Rp900.000 (2026-11-22) menjadi Rp950.000")
}
