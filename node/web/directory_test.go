package web_test

import (
	"html"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
	"serasi/node/partner"
	"serasi/node/report"
)

// Places that somebody typed are as old as their count. Once beds are registered, nobody
// types places any more.
func TestFreePlacesAreAsFreshAsTheyLook(t *testing.T) {
	w := newStrictWorld(t, head, desks(&tray{}))
	save := func(version string, more ...string) answer {
		w.post("/direktori/balai", append(more,
			"_versi", version, "name", "Sentra Uji", "places.0.name", "Asrama", "places.0.total", "100", "places.0.free", "18",
		)...)
		return w.get("/direktori?cari=sentra+uji")
	}
	const stale = "lebih dari 24 jam"
	save("0")
	w.now = noon.AddDate(0, 0, 2)
	w.see(save("1", "capabilities", "vokasional:otomotif", "components", "K7"), "18 dari 100", stale,
		"vokasional: otomotif", "<dd>Aksesibilitas")
	if save("2", "counted", "1").has(stale) {
		t.Error("places that were counted again look old")
	}
	beds := []care.Bed{{Name: "1"}, {Name: "2"}, {Name: "3", Closed: true}}
	house, err := w.load.Care().PutHouse(t.Context(), head, 0, care.House{Name: "Melati", Beds: beds})
	w.ok(err)
	w.see(save("3"), "2 dari 2 tempat kosong")
	w.now = noon.AddDate(0, 0, 5)
	w.put(table.Beds, casework.NodeOwner, string(house.Beds[1].ID), map[string]string{"case": hid}) // erased since
	_, err = w.load.Care().Admit(t.Context(), ani, w.serve("Wati", "1990").ID, care.Admission{Bed: house.Beds[0].ID, From: "2026-11-27"})
	w.ok(err)
	a := w.get("/direktori?cari=sentra+uji")
	if w.see(a, "1 dari 2 tempat kosong"); a.has(stale) || w.get("/direktori/balai").has("places.0.free") {
		t.Error("places that are counted look old, or can be typed")
	}
}

func TestAnAdminITAddsAPartner(t *testing.T) {
	w := newStrictWorld(t, ani, desks(&tray{}))
	a := w.get("/kasus/" + string(w.open(casework.NotUrgent).ID) + "/rujuk/mitra")
	if w.see(a, "Minta supervisor"); a.has("/mitra/baru") {
		t.Error("a social worker is led to a form that they cannot save")
	}
	w.become(actor(0xa5, "Admin", casework.AdminIT))
	w.see(w.get("/mitra"), `href="/mitra/baru"`)
	w.see(w.post("/mitra/baru", "name", "RSUD Contoh", "kind", "rumah sakit"), "Mitra tersimpan", `value="RSUD Contoh"`)
	w.see(w.post("/mitra/M00001", "_versi", "1", "name", "RSUD Baru", "kind", "rumah sakit"), `value="RSUD Baru"`)
	w.see(w.get("/mitra"), `href="/mitra/M00001"`)
}

// saveUnchanged sends the text fields of a page back as it shows them, and the given choices.
func (w *world) saveUnchanged(path string, pairs ...string) {
	for _, input := range regexp.MustCompile(`<input [^>]*>`).FindAllString(between(w.get(path).body, "<main", "</main>"), -1) {
		field := regexp.MustCompile(` name="([^"]*)".* value="([^"]*)"`).FindStringSubmatch(input)
		if field != nil && !strings.Contains(input, "checkbox") {
			pairs = append(pairs, field[1], html.UnescapeString(field[2]))
		}
	}
	w.post(path, pairs...)
}

func TestSavingAPageKeepsEveryRowOfItsList(t *testing.T) {
	w := newWorld(t)
	w.signIn()
	details, in := partner.Details{Name: "RSUD", Kind: "rumah sakit"}, report.NewStaff{Name: "Ani", Profession: "pekerja sosial"}
	choices := []string{"profession", in.Profession}
	for i := range casework.MaxCodes {
		n := strconv.Itoa(i)
		details.Agreements = append(details.Agreements, partner.Memo{Number: n, From: "2025-01-01", Until: "2027-01-01"})
		in.Certificates = append(in.Certificates, report.Certificate{Kind: "kompetensi", Name: n})
		choices = append(choices, "certificates."+n+".kind", "kompetensi")
	}
	p, err := w.partners.Add(t.Context(), head, details)
	w.ok(err)
	w.saveUnchanged("/mitra/"+string(p.Code), "kind", p.Kind)
	saved, _, err := w.partners.Partner(t.Context(), head, p.Code)
	if w.ok(err); saved.Version != 2 || !reflect.DeepEqual(saved.Agreements, p.Agreements) {
		t.Errorf("version %d has the agreements %v", saved.Version, saved.Agreements)
	}

	s, err := w.reports.AddStaff(t.Context(), head, in)
	w.ok(err)
	w.saveUnchanged("/pegawai/"+s.ID, choices...)
	s, err = w.reports.OneOfStaff(t.Context(), head, s.ID)
	if w.ok(err); s.Version != 2 || !slices.Equal(s.Certificates, in.Certificates) {
		t.Errorf("version %d has the certificates %v", s.Version, s.Certificates)
	}
}

func TestTheDirectoryCountsWhatItsChipsShow(t *testing.T) {
	w := newWorld(t, desks(&tray{}))
	w.hearOf("MGL", "Sentra Antasena")
	w.signIn()
	w.see(w.get("/direktori"), "2 tempat kosong di 1 balai", "Semua <b>34</b>", "Ada tempat <b>1</b>", ">Magelang 2<")
	w.see(w.get("/direktori?kosong=1"), "1 dari 1 balai")
	w.see(w.get("/direktori?balai=Bahagia"), "<h1>Sentra Bahagia</h1>", "Belum tersambung")
	w.see(w.get("/direktori?cari=zzz"), "Tidak ada balai yang cocok")
	if a := w.get("/direktori?layanan=napza"); !a.has("Insyaf") || a.has("Antasena") {
		t.Errorf("balai for NAPZA:\n%s", a.body)
	}
}

func TestAllBalaiSeeInstitutionsWithAccreditationAndFreePlaces(t *testing.T) {
	w := newStrictWorld(t, ani, desks(&tray{}))
	body := []byte(`{"code":"MGL","name":"Antasena","registers":{"institutions":[
		{"name":"LKS Harapan","grade":"A","total":9,"free":4,"counted":"2026-11-01"},
		{"name":"LKS Lama","grade":"B","gradeUntil":"2020-01-01"}]}}`)
	w.put(table.Directory, casework.NodeOwner, "MGL", map[string]any{"owner": "MGL", "body": body})
	w.see(w.get("/direktori/lks"), "Akreditasi A", "4 kosong", "Akreditasi berakhir", "Lewat Antasena")
	if a := w.get("/direktori/lks?lihat=akreditasi"); a.has("LKS Lama") || !a.has("LKS Harapan") {
		t.Error("the filter does not go by the end of the accreditation")
	}
}
