package pages_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/tests/webtest"
)

func TestADeviceFromItsCaseToAnotherWorkshop(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani, webtest.WithHandoffs(&webtest.FakeHandoffs{}))
	queues := []directory.WorkshopQueue{{Device: "kursi_roda", Waiting: 4, Days: 30}, {Device: "kruk", Days: 7}}
	body, err := json.Marshal(directory.Profile{Code: "MGL", Name: "Antasena", DeclaredMode: caseload.DeclaredMode{Mode: domain.SRP}, Registers: directory.Registers{Workshop: queues}})
	w.OK(err)
	w.Put(table.Directory, domain.NodeOwner, "MGL", directory.Entry{Owner: "MGL", Version: 1, Body: body})
	c := w.Serve("Suparno", "1977")
	w.See(w.Post("/bengkel/baru", "kasus", "SRK-1999-1", "device", "kursi_roda"), "nomor kasus di balai ini")
	w.See(w.Post("/bengkel/baru", "kasus", c.Number, "device", "kursi_roda", "to", "SRK"), "Suparno", "4 antre")
	device := w.LinkUnder("/bengkel")
	w.See(w.Get("/kasus/"+string(c.ID)+"/layanan"), device, "/bengkel/baru?kasus="+c.Number)
	w.See(w.Get("/kasus/"+string(c.ID)+"/rujuk"), "4 antre, 5 minggu", "hanya informasi dan rujukan")
	w.See(w.Get("/direktori?balai=MGL"), "4 antre, 5 minggu", "Informasi dan rujukan (SRP)")
	w.Now = webtest.Noon.AddDate(0, 0, 62)
	w.See(w.Post(device, "_versi", "1", "step", "diukur"), "Suparno menunggu paling lama: 62 hari", "Lebih lama dari janji")
	w.See(w.Post(device, "_versi", "2", "cara", "janji", "appointment.y", "2027", "appointment.m", "3", "appointment.d", "1",
		"hour", "09.30"), "2027, 09:30")
	w.See(w.Post(device, "_versi", "3", "cara", "pesan", "to", "MGL"), "Pesanan belum sampai di Magelang")
	w.See(w.Get("/kasus/"+string(c.ID)+"/layanan"), "Diukur · Pesanan belum sampai")
}

func TestThePublicSeesListsCoursesAndTheCheckOfEachSite(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani, webtest.WithHandoffs(&webtest.FakeHandoffs{}))
	w.Post("/kursus/baru", "name", "Menjahit dasar", "trade", "menjahit", "places", "8",
		"from.y", "2026", "from.m", "1", "from.d", "1", "until.y", "2027", "until.m", "6", "until.d", "1")
	w.See(w.Post(w.LinkUnder("/kursus"), "kasus", w.Serve("Dewi", "2001").Number), "Dewi", "Mengikuti")
	w.Become(webtest.Head)
	w.See(w.Post("/bengkel/janji", "kruk", "x"), `href="#f-kruk"`)
	w.Post("/bengkel/janji", "kruk", "14")
	w.Post("/direktori/balai", "name", "Sentra Uji", "sites", "Manahan", "capabilities", "braille", "otherCapabilities", "hidroterapi")
	check := []string{"site", "Gedung utama", "day.y", "2026", "day.m", "1", "day.d", "5", "klinik", "perlu perbaikan"}
	w.See(w.Post("/direktori/lokasi/periksa", check...), `href="#f-ramp"`)
	for _, item := range slices.Concat(directory.AccessItems, directory.EnvironmentItems) {
		check = append(check, item, directory.Good)
	}
	w.Post("/direktori/lokasi/periksa", check...)
	for filter, sites := range map[string][2]string{"periksa": {"Manahan", "Gedung utama"}, "perbaikan": {"Gedung utama", "Manahan"}} {
		page := w.Get("/direktori/lokasi?lihat=" + filter)
		if w.See(page, sites[0], "bentuk=csv"); page.Has(sites[1]) {
			t.Errorf("%s shows %s", filter, sites[1])
		}
	}
	w.See(w.Get("/direktori?balai=SRK"), "7 dari 8 tempat kosong", "0 antre, 2 minggu")
	w.NewBrowser()
	w.See(w.Get("/layanan"), "Masih ada tempat", "sekitar 2 minggu", "braille, hidroterapi, kruk, vokasional: menjahit",
		"juru bahasa isyarat", "Perlu perbaikan", "klinik", "Belum pernah diperiksa")
	w.Now = webtest.Noon.AddDate(0, 3, 0)
	w.See(w.Get("/layanan"), "lebih dari setahun lalu")
}

func TestProfessionsAddDevicesAndParticipantsForTheirOwnPeople(t *testing.T) {
	for _, role := range []domain.Role{staffing.Therapist, staffing.Instructor} {
		w := webtest.NewStrict(t, webtest.Ani, webtest.WithHandoffs(&webtest.FakeHandoffs{}))
		own, other := w.Serve("Suparno", "1977"), w.Serve("Dewi", "2001")
		helper := domain.Actor{User: domain.UserID(strings.Repeat("7", 32)), Name: "Tri", Roles: []domain.Role{role}}
		w.Become(helper)
		w.See(w.Get("/bengkel"), `href="/bengkel/baru"`)
		w.See(w.Get("/bengkel/baru"), "Belum ada siapa pun")
		w.Put(table.Teams, string(own.ID), string(helper.User), access.TeamMember{User: helper.User, As: string(role), Narrow: true})
		w.OK(w.Store.Update(t.Context(), func(tx domain.Tx) error { return access.IndexTeam(tx, own) }))
		forms := map[string]string{"/bengkel/baru": "AB-"}
		if role == staffing.Instructor {
			w.Post("/kursus/baru", "name", "Menjahit dasar", "trade", "menjahit", "places", "8",
				"from.y", "2026", "from.m", "1", "from.d", "1", "until.y", "2027", "until.m", "6", "until.d", "1")
			forms[w.LinkUnder("/kursus")] = "7 dari 8"
		}
		for path, done := range forms {
			w.See(w.Get(path), `value="`+string(own.ID))
			w.See(w.Post(path, "device", "kruk"), `href="#f-kasus"`)
			if page := w.Post(path, "kasus", string(other.ID), "device", "kruk"); page.StatusCode < 400 || w.Get(path).Has("Dewi") {
				t.Errorf("%s reaches somebody outside the team at %s", role, path)
			}
			w.See(w.Post(path, "kasus", string(own.ID), "device", "kruk"), "Suparno", done)
		}
	}
}
