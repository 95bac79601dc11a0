package casework_test

import (
	"strings"
	"testing"

	"serasi/node/casework"
)

func TestRegions(t *testing.T) {
	for typed, want := range map[string]string{
		"33.72":                                  "33.72",
		"99.99":                                  "99.99", // unknown codes stay: old letters have them
		"Kota Surakarta":                         "33.72",
		"surakarta":                              "33.72",
		"kab. banjoemas":                         "33.02",
		"Kota Magelang":                          "33.71",
		"Kabupaten Magelang":                     "33.08",
		"Baturaden, Banyumas":                    "33.02.22",
		"Jakarta Selatan":                        "31.74",
		"Jawa Tengah":                            "33",
		"  kota   bekasi ":                       "32.75",
		"Papua Barat Daya":                       "96",
		"Magelang":                               "Magelang", // two: a person says which
		"Atlantis":                               "Atlantis",
		"Solo":                                   "33.72",
		"Jogja":                                  "34.71",
		"9101":                                   "91.01",
		casework.Place("33.02.22"):               "33.02.22",
		casework.Place("33.72.01") + "":          "33.72.01",
		strings.ToUpper(casework.Place("73.06")): "73.06",
	} {
		if got := casework.RegionCode(typed); got != want {
			t.Errorf("%q is read as %s, want %s", typed, got, want)
		}
	}
	for code, want := range map[string]string{
		"33": "Jawa Tengah", "33.72": "Kota Surakarta", "33.02.22": "Baturraden, Kabupaten Banyumas", "33.02.22.2001": "Baturraden, Kabupaten Banyumas",
		"99.99": "99.99", "": "",
	} {
		if got := casework.Place(code); got != want {
			t.Errorf("%s is %q, want %q", code, got, want)
		}
	}
	claim := casework.Claim{Kind: casework.ClaimRegion, Value: "Magelang", Standing: casework.Stated, By: casework.UserID(strings.Repeat("a", 32))}
	faults := casework.SayFaults(casework.Indonesian, casework.Faulty(claim.Check()...))
	if len(faults) != 1 || faults[0].Words != "ada beberapa; tulis yang mana: Kabupaten Magelang; Kota Magelang" {
		t.Errorf("a name of two regions: %v", faults)
	}
}

// A place that no list has stops nobody at the door.
func TestPlacesAsTheyAreWritten(t *testing.T) {
	region := func(s string) casework.Claim { return casework.Claim{Kind: casework.ClaimRegion, Value: s} }
	home := casework.Claim{Kind: casework.ClaimDomicile, Value: "Jl. Mawar 3"}
	for name, tt := range map[string]struct {
		claims           []casework.Claim
		region, domicile string
		unclear          bool
	}{
		"known":                      {[]casework.Claim{region("Solo")}, "33.72", "", false},
		"several":                    {[]casework.Claim{region("Bekasi")}, "", "Bekasi", true},
		"none":                       {[]casework.Claim{region("Manahan")}, "", "Manahan", true},
		"the capital":                {[]casework.Claim{region("Jakarta")}, "31", "", false},
		"its short name":             {[]casework.Claim{region("DKI Jakarta")}, "31", "", false},
		"a town's short name around": {[]casework.Claim{region("Banjarsari, Solo")}, "33.72.05", "", false},
		"a kelurahan":                {[]casework.Claim{region("Manahan, Banjarsari, Solo")}, "33.72.05", "Manahan, Banjarsari, Solo", false},
		"and a domicile":             {[]casework.Claim{region("Manahan, Surakarta"), home}, "33.72", "Jl. Mawar 3, Manahan, Surakarta", false},
		"beside a domicile":          {[]casework.Claim{region("Bekasi"), home}, casework.NotYet, "Jl. Mawar 3, Bekasi", true},
		"not known":                  {[]casework.Claim{region("tidak tahu")}, casework.NotYet, "", false},
		"nothing was said":           {[]casework.Claim{home}, "", "Jl. Mawar 3", false},
		"a code, as it came":         {[]casework.Claim{region("33.72.01")}, "33.72.01", "", false},
	} {
		claims, unclear := casework.ResolveRegions(tt.claims)
		p := casework.Person{Claims: claims}
		at := func(kind casework.ClaimKind) string { c, _ := p.Current(kind); return c.Value }
		if at(casework.ClaimRegion) != tt.region || at(casework.ClaimDomicile) != tt.domicile || (unclear != "") != tt.unclear {
			t.Errorf("%s: %+v, unclear %v", name, claims, unclear)
		}
	}
}

func TestAnAreaOffersItsRegions(t *testing.T) {
	_, unclear := casework.ResolveRegions([]casework.Claim{{Kind: casework.ClaimRegion, Value: "Soloraya"}})
	const want = "tambahkan yang mana: Kota Surakarta; Kabupaten Boyolali; Kabupaten Klaten; Kabupaten Sukoharjo; Kabupaten Wonogiri; " +
		"Kabupaten Karanganyar; Kabupaten Sragen"
	if got := casework.Indonesian.Words(casework.UnclearPlace(unclear)[0].Words); !strings.HasSuffix(got, want) {
		t.Errorf("the warning is %q", got)
	}
}
