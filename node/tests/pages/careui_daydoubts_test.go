package pages_test

import (
	"net/http"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestAWheelchairNeedsNoPlanAndItsOddDayIsQueried(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	at := "/kasus/" + string(w.OpenCase(domain.NotUrgent, webtest.Named("Darmo")).ID)
	service := []string{
		"day.d", "4", "day.m", "1", "day.y", "2026", "component", "K7", "activity", "alat bantu", "base", "keluarga",
		"item", "Kursi lipat", "amount", "1", "unit", "buah", "value", "Rp 1.500.000",
	}
	a := w.Post(at+"/layanan/baru", service...)
	if a.StatusCode != http.StatusUnprocessableEntity || !a.Has("sebelum PM masuk") || !a.Has(`name="sure"`) {
		t.Fatalf("a day before the intake: %d", a.StatusCode)
	}
	w.Post(at+"/layanan/baru", append(service, "sure", "ya")...)
	if !w.Get(at + "/layanan").Has("Kursi lipat · 1 buah · Rp1.500.000") {
		t.Error("the list lacks item, quantity or value")
	}
	if !w.Get(at).Has("Susun rencana layanan yang belum ada") {
		t.Error("nobody is asked for the plan")
	}
}
