package domain_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
)

func TestRegions(t *testing.T) {
	for typed, want := range map[string]string{
		"33.72":                                "33.72",
		"99.99":                                "99.99", // unknown codes stay: old letters have them
		"Kota Surakarta":                       "33.72",
		"surakarta":                            "33.72",
		"kab. banjoemas":                       "33.02",
		"Kota Magelang":                        "33.71",
		"Kabupaten Magelang":                   "33.08",
		"Baturaden, Banyumas":                  "33.02.22",
		"Jakarta Selatan":                      "31.74",
		"Jawa Tengah":                          "33",
		"  kota   bekasi ":                     "32.75",
		"Papua Barat Daya":                     "96",
		"Magelang":                             "Magelang", // two: a person says which
		"Atlantis":                             "Atlantis",
		"Solo":                                 "33.72",
		"Jogja":                                "34.71",
		"9101":                                 "91.01",
		domain.Place("33.02.22"):               "33.02.22",
		domain.Place("33.72.01") + "":          "33.72.01",
		strings.ToUpper(domain.Place("73.06")): "73.06",
	} {
		if got := domain.RegionCode(typed); got != want {
			t.Errorf("%q is read as %s, want %s", typed, got, want)
		}
	}
	for code, want := range map[string]string{
		"33": "Jawa Tengah", "33.72": "Kota Surakarta", "33.02.22": "Baturraden, Kabupaten Banyumas", "33.02.22.2001": "Baturraden, Kabupaten Banyumas",
		"99.99": "99.99", "": "",
	} {
		if got := domain.Place(code); got != want {
			t.Errorf("%s is %q, want %q", code, got, want)
		}
	}
	claim := domain.IdentityDetail{
		Kind: domain.DetailRegion, Value: "Magelang", Standing: domain.Stated, By: domain.UserID(strings.Repeat("a", 32)),
	}
	faults := domain.SayFieldErrors(domain.Indonesian, domain.JoinFieldErrors(claim.Check()...))
	if len(faults) != 1 || faults[0].Words != "ada beberapa; tulis yang mana: Kabupaten Magelang; Kota Magelang" {
		t.Errorf("a name of two regions: %v", faults)
	}
}

// A place that no list has stops nobody at the door.
func TestPlacesAsTheyAreWritten(t *testing.T) {
	region := func(s string) domain.IdentityDetail {
		return domain.IdentityDetail{Kind: domain.DetailRegion, Value: s}
	}
	home := domain.IdentityDetail{Kind: domain.DetailDomicile, Value: "Jl. Mawar 3"}
	for name, tt := range map[string]struct {
		claims           []domain.IdentityDetail
		region, domicile string
		unclear          bool
	}{
		"known":                      {[]domain.IdentityDetail{region("Solo")}, "33.72", "", false},
		"several":                    {[]domain.IdentityDetail{region("Bekasi")}, "", "Bekasi", true},
		"none":                       {[]domain.IdentityDetail{region("Manahan")}, "", "Manahan", true},
		"the capital":                {[]domain.IdentityDetail{region("Jakarta")}, "31", "", false},
		"its short name":             {[]domain.IdentityDetail{region("DKI Jakarta")}, "31", "", false},
		"a town's short name around": {[]domain.IdentityDetail{region("Banjarsari, Solo")}, "33.72.05", "", false},
		"a kelurahan": {
			[]domain.IdentityDetail{region("Manahan, Banjarsari, Solo")}, "33.72.05", "Manahan, Banjarsari, Solo", false,
		},
		"and a domicile": {
			[]domain.IdentityDetail{region("Manahan, Surakarta"), home}, "33.72", "Jl. Mawar 3, Manahan, Surakarta", false,
		},
		"beside a domicile":  {[]domain.IdentityDetail{region("Bekasi"), home}, domain.NotYet, "Jl. Mawar 3, Bekasi", true},
		"not known":          {[]domain.IdentityDetail{region("tidak tahu")}, domain.NotYet, "", false},
		"nothing was said":   {[]domain.IdentityDetail{home}, "", "Jl. Mawar 3", false},
		"a code, as it came": {[]domain.IdentityDetail{region("33.72.01")}, "33.72.01", "", false},
	} {
		claims, unclear := domain.ResolveRegions(tt.claims)
		p := domain.Person{Claims: claims}
		at := func(kind domain.DetailKind) string { c, _ := p.Current(kind); return c.Value }
		if at(domain.DetailRegion) != tt.region || at(domain.DetailDomicile) != tt.domicile || (unclear != "") != tt.unclear {
			t.Errorf("%s: %+v, unclear %v", name, claims, unclear)
		}
	}
}

func TestAnAreaOffersItsRegions(t *testing.T) {
	_, unclear := domain.ResolveRegions([]domain.IdentityDetail{{Kind: domain.DetailRegion, Value: "Soloraya"}})
	const want = "tambahkan yang mana: Kota Surakarta; Kabupaten Boyolali; Kabupaten Klaten; Kabupaten Sukoharjo; Kabupaten Wonogiri; " +
		"Kabupaten Karanganyar; Kabupaten Sragen"
	if got := domain.Indonesian.Words(domain.UnclearPlace(unclear)[0].Words); !strings.HasSuffix(got, want) {
		t.Errorf("the warning is %q", got)
	}
}
