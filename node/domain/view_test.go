package domain_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
)

var noon = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)

func person(claims ...domain.IdentityDetail) domain.Person {
	for i := range claims {
		if claims[i].Standing == "" {
			claims[i].Standing = domain.Stated
		}
		claims[i].At = noon.Add(time.Duration(i) * time.Minute)
	}
	return domain.Person{ID: domain.PersonID(strings.Repeat("b", 32)), Claims: claims, Version: 1, Created: noon}
}

func TestCurrentClaim(t *testing.T) {
	name := func(v string, s domain.Standing) domain.IdentityDetail {
		return domain.IdentityDetail{Kind: domain.DetailName, Value: v, Standing: s}
	}
	tests := map[string]struct {
		claims []domain.IdentityDetail
		want   string
	}{
		"none":        {nil, "Tidak dikenal"},
		"the newest":  {[]domain.IdentityDetail{name("pagi", domain.Stated), name("sore", domain.Stated)}, "sore"},
		"the firmest": {[]domain.IdentityDetail{name("KTP", domain.Verified), name("sore", domain.Stated)}, "KTP"},
		"unknown comes last": {
			[]domain.IdentityDetail{name("kira-kira", domain.Estimated), name(domain.NotYet, domain.Verified)}, "kira-kira",
		},
		"only unknown":          {[]domain.IdentityDetail{name(domain.NotYet, domain.NotKnown)}, "Tidak dikenal"},
		"alias without a name":  {[]domain.IdentityDetail{{Kind: domain.DetailAlias, Value: "Min"}}, "Min"},
		"name before the alias": {[]domain.IdentityDetail{name("Paimin", domain.Stated), {Kind: domain.DetailAlias, Value: "Min"}}, "Paimin"},
	}
	for what, tt := range tests {
		t.Run(what, func(t *testing.T) {
			if got := person(tt.claims...).Name(); got != tt.want {
				t.Fatalf("shown as %q, want %q", got, tt.want)
			}
		})
	}
}

func TestInitials(t *testing.T) {
	for name, want := range map[string]string{
		"Paimin": "P.", "siti nur aida": "S. N. A.", "Dg. Sangkala": "D. S.", "": "X.", "123": "X.", "a b c d e f": "A. B. C. D.", "'Aisyah": "A.",
	} {
		if got := person(domain.IdentityDetail{Kind: domain.DetailName, Value: name}).Initials(); got != want {
			t.Errorf("%q gives %q, want %q", name, got, want)
		}
	}
}

func TestAgeBand(t *testing.T) {
	for born, want := range map[string]string{
		"2024": "0-5", "2015": "6-17", "2008-03-02": "18-59", "2008-03-03": "6-17", "1950": "60+", "1964..1970": "", "unknown": "",
	} {
		if got := person(domain.IdentityDetail{Kind: domain.DetailBorn, Value: born}).AgeBand(noon); got != want {
			t.Errorf("%s is in band %q, want %q", born, got, want)
		}
	}
}

func TestDoubts(t *testing.T) {
	tests := map[string]struct {
		c    domain.Case
		p    domain.Person
		want string // codes
	}{
		"nothing known":    {domain.Case{}, person(), ""},
		"child":            {domain.Case{PPKS: []string{"02"}}, person(domain.IdentityDetail{Kind: domain.DetailBorn, Value: "2015"}), ""},
		"old child":        {domain.Case{PPKS: []string{"02"}}, person(domain.IdentityDetail{Kind: domain.DetailBorn, Value: "1950"}), "age"},
		"young elder":      {domain.Case{PPKS: []string{"08"}}, person(domain.IdentityDetail{Kind: domain.DetailBorn, Value: "1990"}), "age"},
		"may just be 18":   {domain.Case{PPKS: []string{"04"}}, person(domain.IdentityDetail{Kind: domain.DetailBorn, Value: "2005..2010"}), ""},
		"man among women":  {domain.Case{PPKS: []string{"23"}}, person(domain.IdentityDetail{Kind: domain.DetailSex, Value: "L"}), "sex"},
		"no disability":    {domain.Case{PPKS: []string{"09"}}, person(), "ragam"},
		"open secret":      {domain.Case{PPKS: []string{"16"}}, person(), "secrecy"},
		"sexual or not":    {domain.Case{PPKS: []string{"19"}}, person(), "secrecy"},
		"kept secret":      {domain.Case{PPKS: []string{"16"}, Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}}, person(), ""},
		"born unborn":      {domain.Case{}, with(person(domain.IdentityDetail{Kind: domain.DetailBorn, Value: "2026"}), func(p *domain.Person) { p.Unborn = true }), "age"},
		"incomplete NIK":   {domain.Case{}, person(domain.IdentityDetail{Kind: domain.DetailNIK, Value: "3372"}), "nik"},
		"NIK and sex":      {domain.Case{}, person(domain.IdentityDetail{Kind: domain.DetailNIK, Value: "3372041708500001"}, domain.IdentityDetail{Kind: domain.DetailSex, Value: "P"}), "nik sex"},
		"unknown category": {domain.Case{PPKS: []string{"99"}}, person(), ""},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, w := range domain.Doubts(tt.c, tt.p, noon) {
				got = append(got, w.Code)
			}
			if strings.Join(got, " ") != tt.want {
				t.Fatalf("doubts %q, want %q", got, tt.want)
			}
		})
	}
}

func TestPatch(t *testing.T) {
	need, lead := "x", domain.UserID("u")
	for name, tt := range map[string]struct {
		patch           domain.Patch
		assigns, writes bool
	}{
		"nothing": {domain.Patch{}, false, false},
		"words":   {domain.Patch{Need: &need}, false, true},
		"lead":    {domain.Patch{Lead: &lead}, true, false},
		"both":    {domain.Patch{Need: &need, Lead: &lead}, true, true},
	} {
		if tt.patch.Assigns() != tt.assigns || tt.patch.Writes() != tt.writes {
			t.Errorf("%s: assigns %v, writes %v", name, tt.patch.Assigns(), tt.patch.Writes())
		}
	}
	c := domain.Patch{Need: &need}.Apply(domain.Case{Need: "y", Unit: "z"})
	if c.Need != "x" || c.Unit != "z" {
		t.Errorf("patched to %+v", c)
	}
}

func TestEntryOf(t *testing.T) {
	p := person(
		domain.IdentityDetail{Kind: domain.DetailName, Value: "Sutejo"},
		domain.IdentityDetail{Kind: domain.DetailName, Value: "Soetedjo", Standing: domain.Documented},
		domain.IdentityDetail{Kind: domain.DetailName, Value: domain.NotYet}, domain.IdentityDetail{Kind: domain.DetailAlias, Value: "Tejo"},
		domain.IdentityDetail{Kind: domain.DetailNIK, Value: "3372041708500001"}, domain.IdentityDetail{Kind: domain.DetailPhone, Value: "08123"},
		domain.IdentityDetail{Kind: domain.DetailBorn, Value: "1950"},
	)
	e := domain.EntryOf(domain.Case{Number: "SRK-2026-00001", Register: "2026/00001", NumberThere: "MGL-2026-00007"}, p)
	if want := []string{"Soetedjo", "Sutejo", "Tejo"}; !slices.Equal(e.Names, want) {
		t.Errorf("names %v, want %v", e.Names, want)
	}
	if want := []string{"SRK-2026-00001", "MGL-2026-00007", "2026/00001", "3372041708500001"}; !slices.Equal(e.Numbers, want) {
		t.Errorf("numbers %v, want %v: a phone is often shared and is none", e.Numbers, want)
	}
	if e.Born.First.Year() != 1950 {
		t.Errorf("born %v", e.Born)
	}
}
