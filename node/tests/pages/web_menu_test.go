package pages_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/tests/webtest"
)

func TestTheMenuFollowsRoleAndBalai(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Head)
	w.SeeMenu(webtest.Ani, "/kasus", "Hari ini, *Kasus, Kotak masuk, Balai lain, Laporan saya")

	w.Become(webtest.Head)
	w.Post("/hunian/asrama", "name", "Melati", "beds", "A / 1")
	w.Post("/penjangkauan/baru", "kind", "natural", "place", "Selo", "day.d", "21", "day.m", "11", "day.y", "2026")
	w.SeeMenu(webtest.Ani, "/penjangkauan", "Hari ini, Kasus, Kotak masuk, Asrama, Balai lain, *Kegiatan")
	w.SeeNone(w.Get("/penjangkauan"), `href="/bengkel"`, `href="/kursus"`)

	w.Become(webtest.Head)
	w.Post("/bengkel/janji", "kruk", "14")
	w.SeeMenu(webtest.Head, "/bengkel/janji", "Hari ini, Kasus, Kotak masuk, Balai lain, Laporan, *Pengaturan")
	w.SeeMenu(webtest.Supervisor, "/laporan", "Hari ini, Kasus, Kotak masuk, Asrama, Balai lain, *Laporan")
	w.Become(webtest.Ani)
	w.See(w.Get("/bengkel"), `href="/penjangkauan"`)

	for _, role := range staffing.Roles {
		w.Become(webtest.Actor(0xb0, "Siapa", role))
		if top, own := w.Menu("/tampilan"); len(top) == 0 || len(top) > 6 || len(own) > 5 { // the sixth is training
			t.Errorf("%s has %q on top and %q under the name", role, top, own)
		}
	}

	w.Become(webtest.Head)
	w.Post("/direktori/balai", "name", "Sentra Uji", "mode", "SRP")
	w.SeeMenu(webtest.Ani, "/loket", "Hari ini, Kasus, Kotak masuk, *Loket, Balai lain, Kegiatan")
}

func TestSomebodyWithTwoRolesLosesNoEntry(t *testing.T) {
	both := webtest.Head
	both.Roles = []domain.Role{domain.Head, domain.DPO}
	top, own := webtest.NewStrict(t, both).Menu("/tampilan")
	if len(top) != 6 || !strings.Contains(strings.Join(own, ","), "Privasi") {
		t.Errorf("%q on top, %q under the name", top, own)
	}
}
