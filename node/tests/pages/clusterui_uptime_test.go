package pages_test

import (
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/tests/webtest"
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

func TestPausesStandInAWeeksGrid(t *testing.T) {
	c := webtest.NewConsole()
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	after := func(hours float64) time.Time { return webtest.Noon.Add(time.Duration(hours * float64(time.Hour))) }
	c.Cluster.Pauses = []health.TimeSpan{
		{From: after(4), Until: after(19.5)}, {From: after(28), Until: after(60)}, {From: after(148), Until: after(200)},
	}
	page := w.Get("/pantau").HTML
	saysInOrder(t, page, "Antarbalai", "Hari ini", "16.00–24.00", "Senin", "00.00–07.30, 16.00–24.00", "Selasa", "00.00–24.00",
		"Rabu", "Tidak ada", "Sabtu", "16.00–24.00", "</table>", "baru berakhir")
	const mondayBars = `d="M0 12.5h40M80 12.5h40"` // five units an hour
	saysInOrder(t, webtest.Between(page, "Senin", "Selasa"), mondayBars)
}

func TestAClockWithAFindingIsNotCalledRight(t *testing.T) {
	c := webtest.NewConsole()
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	c.Cluster.Balais = c.Cluster.Balais[1:2]
	b := &c.Cluster.Balais[0]
	b.Findings[0].Code, b.Findings[0].Severity = "clock.moved", health.Mild
	for ahead, want := range map[int64]string{0: "Periksa jam", 300: "+5 menit", -300: "−5 menit"} {
		b.Vitals.Clock = &ahead
		page := w.Get("/pantau")
		w.See(page, want)
		w.SeeNone(page, "Tepat")
	}
}

func TestASlowDiskIsNotShownAsAFullOne(t *testing.T) {
	c := webtest.NewConsole()
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	c.Cluster.Balais = c.Cluster.Balais[1:2]
	w.SeeNone(w.Get("/pantau"), ">Lambat<")
	c.Cluster.Balais[0].Findings[0].Code = "disk.slow"
	w.See(w.Get("/pantau"), ">Lambat<")
}

func TestOnlyWellBalaiAreCountedAsUnready(t *testing.T) {
	c := webtest.NewConsole()
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	for i := range c.Cluster.Balais {
		c.Cluster.Balais[i].Ready = new(false)
	}
	// Two have a row of their own, because their backup peer is the silent one.
	saysInOrder(t, w.Get("/pantau").HTML, "33 normal", "33 di antaranya belum siap", "</table>")
	w.See(w.Get("/pantau"), "Belum siap. Server cadangannya, Pangudi Luhur, tidak menjawab.")
}

func TestDeclaringHoursAndMaintenance(t *testing.T) {
	c := webtest.NewConsole()
	w := webtest.New(t, forAdmin(c))
	w.SignIn()
	saysInOrder(t, w.Post("/pantau/jam", "always", "false").HTML, "hari-hari server menyala", "misalnya 07:30")
	w.Post("/pantau/jam", "always", "false", "days", "6", "from", "08.00", "until", "16:00", "offOnHolidays", "1")
	saysInOrder(t, w.Get("/pantau/jam").HTML, `value="false" checked`, `value="6" checked`, "08:00", "offOnHolidays", "checked")
	saysInOrder(t, w.Post("/pantau/pemeliharaan", "until", "besok").HTML, "tanggal dan jam")
	w.Post("/pantau/pemeliharaan", "from.d", "01", "from.m", "01", "from.y", "2090", "from.t", "8.00",
		"until.d", "01", "until.m", "01", "until.y", "2090", "until.t", "10.00")
	saysInOrder(t, w.Get("/pantau/pemeliharaan").HTML, `value="2090"`, `value="10.00"`, "Akhiri pemeliharaan")
	w.Post("/pantau/pemeliharaan", "from.d", "05", "from.m", "02", "from.y", "2090", "from.t", "8.30",
		"until.d", "5", "until.m", "2", "until.y", "2090", "until.t", "10")
	if from := c.Plan.Maintenance.From; from.Month() != time.February || c.Plan.Maintenance.Until.Sub(from) != 90*time.Minute {
		t.Errorf("5 February is read as %+v", c.Plan.Maintenance)
	}
	w.Post("/pantau/pemeliharaan", "langkah", "akhiri")
	w.Post("/pantau/jam", "always", "true", "days", "6")
	if !c.Plan.IsZero() {
		t.Errorf("%+v", c.Plan)
	}
}
