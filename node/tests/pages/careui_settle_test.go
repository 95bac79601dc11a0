package pages_test

import (
	"net/http"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestSettlingAsksAboutAnItemThatThePersonAlreadyGot(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Darmo"))
	at := "/kasus/" + string(c.ID)
	w.Post(at+"/layanan/baru", "day.d", "22", "day.m", "11", "day.y", "2026", "component", "K7", "activity", "alat bantu", "base", "keluarga",
		"item", "kursi roda")
	fields := []string{
		"_versi", w.Get(at + "/selesai").Seen(), "given", "Alat bantu", "component", "K7", "destination", "pulang", "item", "Kursi Roda",
	}
	if a := w.Post(at+"/selesai", fields...); a.StatusCode != http.StatusUnprocessableEntity || !a.Has("Sudah pernah menerima: kursi roda") {
		t.Errorf("a second wheelchair is not questioned: %d", a.StatusCode)
	}
	w.Post(at+"/selesai", append(fields, "repeat", "ya")...)
	if all, err := w.Cases.Care().Services.List(t.Context(), webtest.Ani, c.ID); err != nil || len(all) != 2 {
		t.Errorf("%d services, %v", len(all), err)
	}
}
