package web_test

import (
	"context"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/courier"
	"serasi/node/directory"
	"serasi/node/room"
	"serasi/node/workshop"
)

func (r *rooms) newWorkshop() *workshop.Service {
	post, err := courier.New(courier.Config{
		Self:    "SRK",
		Store:   r.shelf,
		Members: func() []casework.BalaiCode { return []casework.BalaiCode{"SRK", "MGL"} },
		Tell:    func(context.Context, casework.BalaiCode, []byte) error { return nil },
		NewID:   r.newID,
		Clock:   r.clock,
	})
	r.ok(err)
	s, err := workshop.New(workshop.Config{
		Base: room.Base{
			Guard: casework.Guard{Store: r.shelf, Gate: r.gate, Trail: access.Trail{Clock: r.clock}},
			Balai: "SRK",
			Zone:  wib,
			Clock: r.clock,
			NewID: r.newID,
			Shred: func(context.Context, ...string) error { return nil },
		},
		Cases:   r.load,
		Courier: post,
	})
	r.ok(err)
	others := r.shelf.Wrote
	r.shelf.Wrote = func(t table.Name, owner, id string) {
		others(t, owner, id)
		s.Wrote(t, owner, id)
	}
	r.directory.AddSource(s.Describe)
	return s
}

// linkUnder returns the address of the first record that a list leads to.
func (w *world) linkUnder(list string) string {
	return regexp.MustCompile(list + `/[0-9a-f]{32}`).FindString(w.get(list).body)
}

func TestADeviceFromItsCaseToAnotherWorkshop(t *testing.T) {
	w := newStrictWorld(t, ani, desks(&tray{}))
	queues := []directory.WorkshopQueue{{Device: "kursi_roda", Waiting: 4, Days: 30}, {Device: "kruk", Days: 7}}
	body, err := json.Marshal(directory.Profile{Code: "MGL", Name: "Antasena", DeclaredMode: caseload.DeclaredMode{Mode: casework.SRP}, Registers: directory.Registers{Workshop: queues}})
	w.ok(err)
	w.put(table.Directory, casework.NodeOwner, "MGL", directory.Entry{Owner: "MGL", Version: 1, Body: body})
	c := w.serve("Suparno", "1977")
	w.see(w.post("/bengkel/baru", "kasus", "SRK-1999-1", "device", "kursi_roda"), "nomor kasus di balai ini")
	w.see(w.post("/bengkel/baru", "kasus", c.Number, "device", "kursi_roda", "to", "SRK"), "Suparno", "4 antre")
	device := w.linkUnder("/bengkel")
	w.see(w.get("/kasus/"+string(c.ID)+"/alat"), device, "/bengkel/baru?kasus="+c.Number)
	w.see(w.get("/kasus/"+string(c.ID)+"/rujuk"), "4 antre, 5 minggu", "hanya informasi dan rujukan")
	w.see(w.get("/direktori?balai=MGL"), "4 antre, 5 minggu", "Informasi dan rujukan (SRP)")
	w.now = noon.AddDate(0, 0, 62)
	w.see(w.post(device, "_versi", "1", "step", "diukur"), "Suparno menunggu paling lama: 62 hari", "Lebih lama dari janji")
	w.see(w.post(device, "_versi", "2", "cara", "janji", "appointment.y", "2027", "appointment.m", "3", "appointment.d", "1",
		"hour", "09.30"), "2027, 09:30")
	w.see(w.post(device, "_versi", "3", "cara", "pesan", "to", "MGL"), "Pesanan belum sampai di Magelang")
	w.see(w.get("/kasus/"+string(c.ID)+"/alat"), "Diukur · Pesanan belum sampai")
}

func TestThePublicSeesListsCoursesAndTheCheckOfEachSite(t *testing.T) {
	w := newStrictWorld(t, ani, desks(&tray{}))
	w.post("/kursus/baru", "name", "Menjahit dasar", "trade", "menjahit", "places", "8",
		"from.y", "2026", "from.m", "1", "from.d", "1", "until.y", "2027", "until.m", "6", "until.d", "1")
	w.see(w.post(w.linkUnder("/kursus"), "kasus", w.serve("Dewi", "2001").Number), "Dewi", "Mengikuti")
	w.become(head)
	w.see(w.post("/bengkel/janji", "kruk", "x"), `href="#f-kruk"`)
	w.post("/bengkel/janji", "kruk", "14")
	w.post("/direktori/balai", "name", "Sentra Uji", "sites", "Manahan", "capabilities", "braille", "otherCapabilities", "hidroterapi")
	check := []string{"site", "Gedung utama", "day.y", "2026", "day.m", "1", "day.d", "5", "klinik", "perlu perbaikan"}
	w.see(w.post("/direktori/lokasi/periksa", check...), `href="#f-ramp"`)
	for _, item := range slices.Concat(directory.AccessItems, directory.EnvironmentItems) {
		check = append(check, item, directory.Good)
	}
	w.post("/direktori/lokasi/periksa", check...)
	for filter, sites := range map[string][2]string{"periksa": {"Manahan", "Gedung utama"}, "perbaikan": {"Gedung utama", "Manahan"}} {
		page := w.get("/direktori/lokasi?lihat=" + filter)
		if w.see(page, sites[0], "bentuk=csv"); page.has(sites[1]) {
			t.Errorf("%s shows %s", filter, sites[1])
		}
	}
	w.see(w.get("/direktori?balai=SRK"), "7 dari 8 tempat kosong", "0 antre, 2 minggu")
	w.newBrowser()
	w.see(w.get("/layanan"), "Masih ada tempat", "sekitar 2 minggu", "braille, hidroterapi, kruk, vokasional: menjahit",
		"juru bahasa isyarat", "Perlu perbaikan", "klinik", "Belum pernah diperiksa")
	w.now = noon.AddDate(0, 3, 0)
	w.see(w.get("/layanan"), "lebih dari setahun lalu")
}

func TestProfessionsAddDevicesAndParticipantsForTheirOwnPeople(t *testing.T) {
	for _, role := range []casework.Role{access.Therapist, access.Instructor} {
		w := newStrictWorld(t, ani, desks(&tray{}))
		own, other := w.serve("Suparno", "1977"), w.serve("Dewi", "2001")
		helper := casework.Actor{User: casework.UserID(strings.Repeat("7", 32)), Name: "Tri", Roles: []casework.Role{role}}
		w.become(helper)
		w.see(w.get("/bengkel"), `href="/bengkel/baru"`)
		w.see(w.get("/bengkel/baru"), "Belum ada siapa pun")
		w.put(table.Teams, string(own.ID), string(helper.User), access.TeamMember{User: helper.User, As: string(role), Narrow: true})
		w.ok(w.shelf.Update(t.Context(), func(tx casework.Tx) error { return access.IndexTeam(tx, own) }))
		forms := map[string]string{"/bengkel/baru": "AB-"}
		if role == access.Instructor {
			w.post("/kursus/baru", "name", "Menjahit dasar", "trade", "menjahit", "places", "8",
				"from.y", "2026", "from.m", "1", "from.d", "1", "until.y", "2027", "until.m", "6", "until.d", "1")
			forms[w.linkUnder("/kursus")] = "7 dari 8"
		}
		for path, done := range forms {
			w.see(w.get(path), `value="`+string(own.ID))
			w.see(w.post(path, "device", "kruk"), `href="#f-kasus"`)
			if page := w.post(path, "kasus", string(other.ID), "device", "kruk"); page.StatusCode < 400 || w.get(path).has("Dewi") {
				t.Errorf("%s reaches somebody outside the team at %s", role, path)
			}
			w.see(w.post(path, "kasus", string(own.ID), "device", "kruk"), "Suparno", done)
		}
	}
}
