package room_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/table"
	"serasi/node/room"
)

func TestOneRuleForTheSamePerson(t *testing.T) {
	const nik, another = "3372045708900001", "3372046203010002"
	list := func(s ...string) []string { return s }
	siti := room.Who{
		Cases: []casework.CaseID{"c1"}, Links: list("c1", ""), Numbers: list("SRK-2026-00001"),
		NIKs: list(nik), Names: list("Siti Aminah", "Mbok Ti"), Born: list("1990-08-17"),
	}
	for name, tt := range map[string]struct {
		row  room.Who
		want room.Likeness
	}{
		"nothing":                      {room.Who{Cases: []casework.CaseID{""}, Links: list(""), Names: list("", " "), NIKs: list("-")}, room.Other},
		"the case":                     {room.Who{Cases: []casework.CaseID{"c1"}, Names: list("Budi")}, room.Same},
		"its id in an address":         {room.Who{Links: list("/kasus/c1/catatan")}, room.Same},
		"its number as typed":          {room.Who{Numbers: list(" srk 2026/00001")}, room.Same},
		"the NIK with dots":            {room.Who{NIKs: list("33.7204.570890.0001"), Names: list("Budi")}, room.Same},
		"the NIK among words":          {room.Who{Text: "nomor " + nik + "."}, room.Same},
		"the name":                     {room.Who{Names: list("SITI  aminah.")}, room.Namesake},
		"an alias":                     {room.Who{Names: list("mbok ti")}, room.Namesake},
		"the name among words":         {room.Who{Text: "Bu Siti Aminah, kamar 2"}, room.Namesake},
		"a name that the search found": {room.Who{Resembles: []casework.CaseID{"c1"}}, room.Namesake},
		"half of the name":             {room.Who{Names: list("Siti"), Text: "Siti Aminahsari"}, room.Other},
		"name and year":                {room.Who{Names: list("Siti Aminah"), Born: list("1990")}, room.Namesake},
		"name and a span":              {room.Who{Names: list("Siti Aminah"), Born: list("1988..1990")}, room.Namesake},
		"name and another span":        {room.Who{Names: list("Siti Aminah"), Born: list("1991..1995")}, room.Other},
		"name and another birth":       {room.Who{Names: list("Siti Aminah"), Born: list("2001-03-22")}, room.Other},
		"name and another NIK":         {room.Who{Names: list("Siti Aminah"), NIKs: list(another)}, room.Other},
		"name, birth, a mistyped NIK":  {room.Who{Names: list("Siti Aminah"), Born: list("1990-08-17"), NIKs: list(another)}, room.Namesake},
	} {
		if got := siti.Is(tt.row); got != tt.want {
			t.Errorf("%s: %d, want %d", name, got, tt.want)
		}
	}
}

func TestWhatATableAsksForMustBeDone(t *testing.T) {
	loans := []table.Table{{Name: "loans", Searched: true, Days: 30, Files: true}, {Name: "shelves", Codes: "shelf-code"}}
	sweep := func(context.Context) error { return nil }
	err := room.Keepers{{Table: "shelves", Sweep: sweep}}.Check(loans)
	for _, want := range []string{`"loans" needs a keeper with Search`, `"loans" needs a keeper with Sweep`, `"loans" needs a keeper with Files`, `"shelves" has a keeper with Sweep`, `"shelves" needs a keeper with Opens`} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
}

// A visit names only a request, which names the case and is searched later.
func TestAnErasureFollowsLinksInAnyOrder(t *testing.T) {
	rows := func(list ...room.Row) func(casework.Tx, func(room.Row)) error {
		return func(_ casework.Tx, see func(room.Row)) error {
			for _, r := range list {
				see(r)
			}
			return nil
		}
	}
	keepers := room.Keepers{
		{Search: rows(room.Row{Key: "letter", Who: room.Who{Links: []string{"visit"}}}, room.Row{Key: "other", Who: room.Who{Links: []string{"nothing"}}})},
		{Search: rows(room.Row{Key: "visit", Who: room.Who{Links: []string{"request"}}})},
		{Search: rows(room.Row{Key: "request", Who: room.Who{Cases: []casework.CaseID{"c1"}}})},
	}
	keys, err := keepers.Erase(t.Context(), &caseworktest.Store{}, []casework.CaseID{"c1"}, nil)
	if err != nil || !slices.Equal(keys, []string{"request", "visit", "letter"}) {
		t.Errorf("%v, %v", keys, err)
	}
}
