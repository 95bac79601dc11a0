package feature_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/feature"
)

func TestOneRuleForTheSamePerson(t *testing.T) {
	const nik, another = "3372045708900001", "3372046203010002"
	list := func(s ...string) []string { return s }
	siti := feature.Who{
		Cases: []domain.CaseID{"c1"}, Links: list("c1", ""), Numbers: list("SRK-2026-00001"),
		NIKs: list(nik), Names: list("Siti Aminah", "Mbok Ti"), Born: list("1990-08-17"),
	}
	for name, tt := range map[string]struct {
		row  feature.Who
		want feature.Likeness
	}{
		"nothing":                      {feature.Who{Cases: []domain.CaseID{""}, Links: list(""), Names: list("", " "), NIKs: list("-")}, feature.Other},
		"the case":                     {feature.Who{Cases: []domain.CaseID{"c1"}, Names: list("Budi")}, feature.Same},
		"its id in an address":         {feature.Who{Links: list("/kasus/c1/catatan")}, feature.Same},
		"its number as typed":          {feature.Who{Numbers: list(" srk 2026/00001")}, feature.Same},
		"the NIK with dots":            {feature.Who{NIKs: list("33.7204.570890.0001"), Names: list("Budi")}, feature.Same},
		"the NIK among words":          {feature.Who{Text: "nomor " + nik + "."}, feature.Same},
		"the name":                     {feature.Who{Names: list("SITI  aminah.")}, feature.Namesake},
		"an alias":                     {feature.Who{Names: list("mbok ti")}, feature.Namesake},
		"the name among words":         {feature.Who{Text: "Bu Siti Aminah, kamar 2"}, feature.Namesake},
		"a name that the search found": {feature.Who{Resembles: []domain.CaseID{"c1"}}, feature.Namesake},
		"half of the name":             {feature.Who{Names: list("Siti"), Text: "Siti Aminahsari"}, feature.Other},
		"name and year":                {feature.Who{Names: list("Siti Aminah"), Born: list("1990")}, feature.Namesake},
		"name and a span":              {feature.Who{Names: list("Siti Aminah"), Born: list("1988..1990")}, feature.Namesake},
		"name and another span":        {feature.Who{Names: list("Siti Aminah"), Born: list("1991..1995")}, feature.Other},
		"name and another birth":       {feature.Who{Names: list("Siti Aminah"), Born: list("2001-03-22")}, feature.Other},
		"name and another NIK":         {feature.Who{Names: list("Siti Aminah"), NIKs: list(another)}, feature.Other},
		"name, birth, a mistyped NIK":  {feature.Who{Names: list("Siti Aminah"), Born: list("1990-08-17"), NIKs: list(another)}, feature.Namesake},
	} {
		if got := siti.Is(tt.row); got != tt.want {
			t.Errorf("%s: %d, want %d", name, got, tt.want)
		}
	}
}

func TestWhatATableAsksForMustBeDone(t *testing.T) {
	loans := []table.Table{{Name: "loans", Searched: true, Days: 30, Files: true}, {Name: "shelves", Codes: "shelf-code"}}
	sweep := func(context.Context) error { return nil }
	err := feature.TableHookList{{Table: "shelves", Sweep: sweep}}.Check(loans)
	for _, want := range []string{`"loans" needs a keeper with Search`, `"loans" needs a keeper with Sweep`, `"loans" needs a keeper with Files`, `"shelves" has a keeper with Sweep`, `"shelves" needs a keeper with Opens`} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
}

// A visit names only a request, which names the case and is searched later.
func TestAnErasureFollowsLinksInAnyOrder(t *testing.T) {
	rows := func(list ...feature.Row) func(domain.Tx, func(feature.Row)) error {
		return func(_ domain.Tx, see func(feature.Row)) error {
			for _, r := range list {
				see(r)
			}
			return nil
		}
	}
	tableHooks := feature.TableHookList{
		{Search: rows(feature.Row{Key: "letter", Who: feature.Who{Links: []string{"visit"}}}, feature.Row{Key: "other", Who: feature.Who{Links: []string{"nothing"}}})},
		{Search: rows(feature.Row{Key: "visit", Who: feature.Who{Links: []string{"request"}}})},
		{Search: rows(feature.Row{Key: "request", Who: feature.Who{Cases: []domain.CaseID{"c1"}}})},
	}
	keys, err := tableHooks.Erase(t.Context(), &domaintest.Store{}, []domain.CaseID{"c1"}, nil)
	if err != nil || !slices.Equal(keys, []string{"request", "visit", "letter"}) {
		t.Errorf("%v, %v", keys, err)
	}
}
