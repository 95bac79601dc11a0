package namematch_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/input/namematch"
)

var staff = []domain.Colleague{
	{ID: "budi1", Name: "Budi"}, {ID: "budi2", Name: "Drs. Budi"}, {ID: "sri", Name: "Sri Rekaan, S.Sos."}, {ID: "ani", Name: "Ani Contoh"},
}

func TestOnlyOneExactNameIsAWorker(t *testing.T) {
	for name, want := range map[string]domain.UserID{
		"SRI  REKAAN": "sri", "Ibu Hj. Sri Rekaan": "sri", "Ani Contoh, S.Tr.Sos., M.Si": "ani",
		"Sri": "", "Sri Rekan": "", "Budi": "", "Sri Rekaan, Ani Contoh": "", "": "",
	} {
		if got, _ := namematch.Worker(staff, name); got.ID != want {
			t.Errorf("%q is %q, want %q", name, got.ID, want)
		}
	}
	if first := namematch.ByLikeness(staff, "Bu Sri Rekan")[0]; first.ID != "sri" {
		t.Errorf("proposed first: %v", first)
	}
}

func TestRegions(t *testing.T) {
	m := namematch.Regions{}
	for place, want := range map[namematch.Place]string{
		{Regency: "KAB. CILACAP"}: "33.01", {Regency: "Solo"}: "33.72", {Regency: "Kota Magelang"}: "33.71",
		{Regency: "Magelang", Subdistrict: "Muntilan"}: "33.08.08",
		{Regency: "Banjar", Province: "Jawa Barat"}:    "32.79",
		{Regency: "Magelang"}:                          "", {Regency: "Cilacab"}: "", {Regency: "Muntilan"}: "",
	} {
		if got := m.Match(place); got != want {
			t.Errorf("%+v is %q, want %q", place, got, want)
		}
	}
	for address, want := range map[string]string{
		"Jl. Satu, Kab. Cilacap": "33.01", "Rekaan, Cilacap, Jawa Tengah": "33.01", "Muntilan, Magelang": "33.08.08",
		"RT 1, Karanganyar": "", "Karanganyar, Jawa Barat": "",
	} {
		if got := m.MatchAddress(address); got != want {
			t.Errorf("%q is in %q, want %q", address, got, want)
		}
	}
}

func FuzzNames(f *testing.F) {
	f.Add("Peksos: Bu Sri Rekaan, S.Sos")
	f.Add(", Jateng")
	f.Fuzz(func(t *testing.T, text string) {
		namematch.WorkerInNote(staff, text)
		if code := (namematch.Regions{}).MatchAddress(text); code != "" && !domain.IsRegion(code) {
			t.Errorf("%q is no region", code)
		}
	})
}
