package pages_test

import (
	"net/http"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

func TestTheFormSaysWhenThePersonGotTheItemAndAsksWhySignedAidChanges(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Darmo"))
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

	w.Put(table.Reports, domain.NodeOwner, "2026-11", struct{}{})
	edit := at + string(all[0].ID)
	w.See(w.Get(edit), `name="why"`)
	refused(w.Post(edit, aid("Kursi Roda anak", "950.000", "_versi", "1")...), "tulis alasan perubahannya")
	w.Post(edit, aid("Kursi Roda anak", "950.000", "_versi", "1", "why", "sesuai nota")...)
	w.See(w.Get("/kasus/"+string(c.ID)), "Bantuan diralat: Rp900.000 (2026-11-22) menjadi Rp950.000")
}

func TestTheSenderRecordsAidAfterTheHandover(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Darmo"))
	left := time.Date(2026, 11, 20, 3, 0, 0, 0, time.UTC)
	w.Rewrite(c, func(c *domain.Case) { c.State, c.To, c.Ended = domain.HandedOver, "MGL", left })
	w.Put(table.Steps, string(c.ID), "1", domain.HistoryEntry{What: domain.WentAway, Balai: "SRK", At: left})
	form := "/kasus/" + string(c.ID) + "/layanan/baru?susulan=1"
	w.See(w.Get("/kasus/"+string(c.ID)), form)
	w.See(w.Get(form), "Berkasnya tetap tertutup", form)
	post := func(day string) webtest.Answer {
		return w.Post(form, "day.d", day, "day.m", "11", "day.y", "2026", "component", "K1", "activity", "bantuan", "base", "keluarga",
			"item", "kasur", "value", "650.000")
	}
	if late := post("21"); !late.Has("hanya layanan sampai hari itu") || !late.Has(`value="kasur"`) {
		t.Errorf("a day after the handover: %s", late.HTML)
	}
	post("20")
	w.See(w.Get("/kasus/"+string(c.ID)+"/salah-input"), "Layanan")
}
