package casework_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/casework"
)

var noon = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)

func person(claims ...casework.Claim) casework.Person {
	for i := range claims {
		if claims[i].Standing == "" {
			claims[i].Standing = casework.Stated
		}
		claims[i].At = noon.Add(time.Duration(i) * time.Minute)
	}
	return casework.Person{ID: casework.PersonID(strings.Repeat("b", 32)), Claims: claims, Version: 1, Created: noon}
}

func TestCurrentClaim(t *testing.T) {
	name := func(v string, s casework.Standing) casework.Claim {
		return casework.Claim{Kind: casework.ClaimName, Value: v, Standing: s}
	}
	tests := map[string]struct {
		claims []casework.Claim
		want   string
	}{
		"none":                  {nil, "Tidak dikenal"},
		"the newest":            {[]casework.Claim{name("pagi", casework.Stated), name("sore", casework.Stated)}, "sore"},
		"the firmest":           {[]casework.Claim{name("KTP", casework.Verified), name("sore", casework.Stated)}, "KTP"},
		"unknown comes last":    {[]casework.Claim{name("kira-kira", casework.Estimated), name(casework.NotYet, casework.Verified)}, "kira-kira"},
		"only unknown":          {[]casework.Claim{name(casework.NotYet, casework.NotKnown)}, "Tidak dikenal"},
		"alias without a name":  {[]casework.Claim{{Kind: casework.ClaimAlias, Value: "Min"}}, "Min"},
		"name before the alias": {[]casework.Claim{name("Paimin", casework.Stated), {Kind: casework.ClaimAlias, Value: "Min"}}, "Paimin"},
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
		if got := person(casework.Claim{Kind: casework.ClaimName, Value: name}).Initials(); got != want {
			t.Errorf("%q gives %q, want %q", name, got, want)
		}
	}
}

func TestAgeBand(t *testing.T) {
	for born, want := range map[string]string{
		"2024": "0-5", "2015": "6-17", "2008-03-02": "18-59", "2008-03-03": "6-17", "1950": "60+", "1964..1970": "", "unknown": "",
	} {
		if got := person(casework.Claim{Kind: casework.ClaimBorn, Value: born}).AgeBand(noon); got != want {
			t.Errorf("%s is in band %q, want %q", born, got, want)
		}
	}
}

func TestDoubts(t *testing.T) {
	tests := map[string]struct {
		c    casework.Case
		p    casework.Person
		want string // codes
	}{
		"nothing known":    {casework.Case{}, person(), ""},
		"child":            {casework.Case{PPKS: []string{"02"}}, person(casework.Claim{Kind: casework.ClaimBorn, Value: "2015"}), ""},
		"old child":        {casework.Case{PPKS: []string{"02"}}, person(casework.Claim{Kind: casework.ClaimBorn, Value: "1950"}), "age"},
		"young elder":      {casework.Case{PPKS: []string{"08"}}, person(casework.Claim{Kind: casework.ClaimBorn, Value: "1990"}), "age"},
		"may just be 18":   {casework.Case{PPKS: []string{"04"}}, person(casework.Claim{Kind: casework.ClaimBorn, Value: "2005..2010"}), ""},
		"man among women":  {casework.Case{PPKS: []string{"23"}}, person(casework.Claim{Kind: casework.ClaimSex, Value: "L"}), "sex"},
		"no disability":    {casework.Case{PPKS: []string{"09"}}, person(), "ragam"},
		"open secret":      {casework.Case{PPKS: []string{"16"}}, person(), "secrecy"},
		"sexual or not":    {casework.Case{PPKS: []string{"19"}}, person(), "secrecy"},
		"kept secret":      {casework.Case{PPKS: []string{"16"}, Secrecy: []casework.Secrecy{casework.SecretHIV}}, person(), ""},
		"born unborn":      {casework.Case{}, with(person(casework.Claim{Kind: casework.ClaimBorn, Value: "2026"}), func(p *casework.Person) { p.Unborn = true }), "age"},
		"incomplete NIK":   {casework.Case{}, person(casework.Claim{Kind: casework.ClaimNIK, Value: "3372"}), "nik"},
		"NIK and sex":      {casework.Case{}, person(casework.Claim{Kind: casework.ClaimNIK, Value: "3372041708500001"}, casework.Claim{Kind: casework.ClaimSex, Value: "P"}), "nik sex"},
		"unknown category": {casework.Case{PPKS: []string{"99"}}, person(), ""},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, w := range casework.Doubts(tt.c, tt.p, noon) {
				got = append(got, w.Code)
			}
			if strings.Join(got, " ") != tt.want {
				t.Fatalf("doubts %q, want %q", got, tt.want)
			}
		})
	}
}

func TestPatch(t *testing.T) {
	need, lead := "x", casework.UserID("u")
	for name, tt := range map[string]struct {
		patch           casework.Patch
		assigns, writes bool
	}{
		"nothing": {casework.Patch{}, false, false},
		"words":   {casework.Patch{Need: &need}, false, true},
		"lead":    {casework.Patch{Lead: &lead}, true, false},
		"both":    {casework.Patch{Need: &need, Lead: &lead}, true, true},
	} {
		if tt.patch.Assigns() != tt.assigns || tt.patch.Writes() != tt.writes {
			t.Errorf("%s: assigns %v, writes %v", name, tt.patch.Assigns(), tt.patch.Writes())
		}
	}
	c := casework.Patch{Need: &need}.Apply(casework.Case{Need: "y", Unit: "z"})
	if c.Need != "x" || c.Unit != "z" {
		t.Errorf("patched to %+v", c)
	}
}

func TestEntryOf(t *testing.T) {
	p := person(
		casework.Claim{Kind: casework.ClaimName, Value: "Sutejo"}, casework.Claim{Kind: casework.ClaimName, Value: "Soetedjo", Standing: casework.Documented},
		casework.Claim{Kind: casework.ClaimName, Value: casework.NotYet}, casework.Claim{Kind: casework.ClaimAlias, Value: "Tejo"},
		casework.Claim{Kind: casework.ClaimNIK, Value: "3372041708500001"}, casework.Claim{Kind: casework.ClaimPhone, Value: "08123"},
		casework.Claim{Kind: casework.ClaimBorn, Value: "1950"},
	)
	e := casework.EntryOf(casework.Case{Number: "SRK-2026-00001", Register: "2026/00001", NumberThere: "MGL-2026-00007"}, p)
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
