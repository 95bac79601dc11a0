package pages_test

import (
	"reflect"
	"slices"
	"strconv"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/office/registers"
	"serasi/node/referrals/partner"
	"serasi/node/tests/webtest"
)

// Places that somebody typed are as old as their count. Once beds are registered, nobody
// types places any more.
func TestFreePlacesAreAsFreshAsTheyLook(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Head, webtest.WithHandoffs(&webtest.FakeHandoffs{}))
	save := func(version string, more ...string) webtest.Answer {
		w.Post("/direktori/balai", append(more,
			"_versi", version, "name", "Sentra Uji", "places.0.name", "Asrama", "places.0.total", "100", "places.0.free", "18",
		)...)
		return w.Get("/direktori?cari=sentra+uji")
	}
	const stale = "lebih dari 24 jam"
	save("0")
	w.Now = webtest.Noon.AddDate(0, 0, 2)
	w.See(save("1", "capabilities", "vokasional:otomotif", "components", "K7"), "18 dari 100", stale,
		"vokasional: otomotif", "<dd>Aksesibilitas")
	if save("2", "counted", "1").Has(stale) {
		t.Error("places that were counted again look old")
	}
	beds := []care.Bed{{Name: "1"}, {Name: "2"}, {Name: "3", Closed: true}}
	dormitory, err := w.Cases.Care().PutDormitory(t.Context(), webtest.Head, 0, care.Dormitory{Name: "Melati", Beds: beds})
	w.OK(err)
	w.See(save("3"), "2 dari 2 tempat kosong")
	w.Now = webtest.Noon.AddDate(0, 0, 5)
	w.Put(table.Beds, domain.NodeOwner, string(dormitory.Beds[1].ID), map[string]string{"case": webtest.HandoffID}) // erased since
	_, err = w.Cases.Care().Admit(t.Context(), webtest.Ani, w.Serve("Wati", "1990").ID,
		care.Admission{Bed: dormitory.Beds[0].ID, From: "2026-11-27"})
	w.OK(err)
	a := w.Get("/direktori?cari=sentra+uji")
	if w.See(a, "1 dari 2 tempat kosong"); a.Has(stale) || w.Get("/direktori/balai").Has("places.0.free") {
		t.Error("places that are counted look old, or can be typed")
	}
}

func TestAnAdminITAddsAPartner(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani, webtest.WithHandoffs(&webtest.FakeHandoffs{}))
	a := w.Get("/kasus/" + string(w.OpenCase(domain.NotUrgent).ID) + "/rujuk/mitra")
	if w.See(a, "Minta supervisor"); a.Has("/mitra/baru") {
		t.Error("a social worker is led to a form that they cannot save")
	}
	w.Become(webtest.Actor(0xa5, "Admin", domain.AdminIT))
	w.See(w.Get("/mitra"), `href="/mitra/baru"`)
	w.See(w.Post("/mitra/baru", "name", "RSUD Contoh", "kind", "rumah sakit"), "Mitra tersimpan", `value="RSUD Contoh"`)
	w.See(w.Post("/mitra/M00001", "_versi", "1", "name", "RSUD Baru", "kind", "rumah sakit"), `value="RSUD Baru"`)
	w.See(w.Get("/mitra"), `href="/mitra/M00001"`)
}

func TestSavingAPageKeepsEveryRowOfItsList(t *testing.T) {
	w := webtest.New(t)
	w.SignIn()
	w.Become(webtest.Head)
	details, in := partner.Details{Name: "RSUD", Kind: "rumah sakit"}, registers.NewStaff{Name: "Ani", Profession: "pekerja sosial"}
	choices := []string{"profession", in.Profession}
	for i := range domain.MaxCodes {
		n := strconv.Itoa(i)
		details.Agreements = append(details.Agreements, partner.Memo{Number: n, From: "2025-01-01", Until: "2027-01-01"})
		in.Certificates = append(in.Certificates, registers.Certificate{Kind: "kompetensi", Name: n})
		choices = append(choices, "certificates."+n+".kind", "kompetensi")
	}
	p, err := w.Partners.Add(t.Context(), webtest.Head, details)
	w.OK(err)
	w.SaveUnchanged("/mitra/"+string(p.Code), "kind", p.Kind)
	saved, _, err := w.Partners.Partner(t.Context(), webtest.Head, p.Code)
	if w.OK(err); saved.Version != 2 || !reflect.DeepEqual(saved.Agreements, p.Agreements) {
		t.Errorf("version %d has the agreements %v", saved.Version, saved.Agreements)
	}

	s, err := w.Registers.AddStaff(t.Context(), webtest.Head, in)
	w.OK(err)
	w.SaveUnchanged("/pegawai/"+s.ID, choices...)
	s, err = w.Registers.OneOfStaff(t.Context(), webtest.Head, s.ID)
	if w.OK(err); s.Version != 2 || !slices.Equal(s.Certificates, in.Certificates) {
		t.Errorf("version %d has the certificates %v", s.Version, s.Certificates)
	}
}

func TestTheDirectoryCountsWhatItsChipsShow(t *testing.T) {
	w := webtest.New(t, webtest.WithHandoffs(&webtest.FakeHandoffs{}))
	w.HearOf("MGL", "Sentra Antasena")
	w.SignIn()
	w.See(w.Get("/direktori"), "2 tempat kosong di 1 balai", "Semua <b>34</b>", "Ada tempat <b>1</b>", ">Magelang 2<")
	w.See(w.Get("/direktori?kosong=1"), "1 dari 1 balai")
	w.See(w.Get("/direktori?balai=Bahagia"), "<h1>Sentra Bahagia</h1>", "Belum memakai SERASI")
	w.See(w.Get("/direktori?cari=zzz"), "Tidak ada balai yang cocok")
	if a := w.Get("/direktori?layanan=napza"); !a.Has("Insyaf") || a.Has("Antasena") {
		t.Errorf("balai for NAPZA:\n%s", a.HTML)
	}
}

func TestAllBalaiSeeInstitutionsWithAccreditationAndFreePlaces(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani, webtest.WithHandoffs(&webtest.FakeHandoffs{}))
	body := []byte(`{"code":"MGL","name":"Antasena","registers":{"institutions":[
		{"name":"LKS Harapan","grade":"A","total":9,"free":4,"counted":"2026-11-01"},
		{"name":"LKS Lama","grade":"B","gradeUntil":"2020-01-01"}]}}`)
	w.Put(table.Directory, domain.NodeOwner, "MGL", map[string]any{"owner": "MGL", "body": body})
	w.See(w.Get("/direktori/lks"), "Akreditasi A", "4 kosong", "Akreditasi berakhir", "Lewat Sentra Antasena")
	if a := w.Get("/direktori/lks?lihat=akreditasi"); a.Has("LKS Lama") || !a.Has("LKS Harapan") {
		t.Error("the filter does not go by the end of the accreditation")
	}
}
