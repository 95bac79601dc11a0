package nodeadmin_test

import (
	"testing"
	"time"

	"serasi/node/health"
	"serasi/node/web/internal/webtest"
)

func TestLastNightIsOneClickAway(t *testing.T) {
	c := webtest.NewConsole()
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	saysInOrder(t, w.Get("/pantau/riwayat?hari=x").HTML, "Tidak ada kejadian")
	night := webtest.Noon.Add(-10 * time.Hour)
	c.Events = []health.HealthEvent{
		{Balai: "MGL", Kind: health.EventOutage, Cause: health.CausePower, Start: night, End: night.Add(135 * time.Minute)},
		{Kind: health.EventUnknown, Cause: health.CauseNotWatching, Start: night.Add(-time.Hour), End: night},
	}
	saysInOrder(t, w.Get("/pantau").HTML, "24 jam terakhir", "Antasena", "1 gangguan, 2 jam 15 menit", "sebagian tidak diketahui",
		`href="/pantau/riwayat"`)
	saysInOrder(t, w.Get("/pantau/riwayat").HTML, "Server tidak aktif", "Antasena", "2 jam 15 menit, sampai", "Listrik padam")
}

func TestDeclaringHoursAndMaintenance(t *testing.T) {
	c := webtest.NewConsole()
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	saysInOrder(t, w.Post("/pantau/jam", "always", "false").HTML, "hari-hari server menyala", "misalnya 07:30")
	w.Post("/pantau/jam", "always", "false", "days", "6", "from", "08.00", "until", "16:00", "offOnHolidays", "1")
	saysInOrder(t, w.Get("/pantau/jam").HTML, `value="false" checked`, `value="6" checked`, "08:00", "offOnHolidays", "checked")
	saysInOrder(t, w.Post("/pantau/pemeliharaan", "until", "besok").HTML, "tanggal dan jam")
	w.Post("/pantau/pemeliharaan", "from", "2090-01-01T08:00", "until", "2090-01-01T10:00")
	saysInOrder(t, w.Get("/pantau/pemeliharaan").HTML, "2090-01-01T10:00", "Akhiri pemeliharaan")
	w.Post("/pantau/pemeliharaan", "langkah", "akhiri")
	w.Post("/pantau/jam", "always", "true", "days", "6")
	if !c.Plan.IsZero() {
		t.Errorf("%+v", c.Plan)
	}
}
