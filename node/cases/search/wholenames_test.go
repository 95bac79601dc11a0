package search_test

import (
	"slices"
	"testing"

	"serasi/node/cases/search"
)

func TestASlipThatChangesTheSoundIsFound(t *testing.T) {
	for typed, name := range map[string]string{
		"Deiw":                   "Dewi",
		"Ijha":                   "Ijah",
		"Iwn":                    "Iwan",
		"Neorlea":                "Noerlela",
		"Slamet Ep":              "Slamet Aep",
		"Faranibin Komarudin":    "Farani bin Komarudin",
		"Yaziyadi Binsaleh":      "Yaziyadi bin Saleh",
		"Mochamadkafin Sutrisno": "Mochamad Kafin Sutrisno",
	} {
		x := indexOf(t, []string{name}, []string{"Slamet"}, []string{"Komarudin"}, []string{"Yaziyadi"}, []string{"Sutrisno"})
		if got := found(x, search.Query{Text: typed}); len(got) == 0 || got[0] != 1 {
			t.Errorf("%s finds %v, want %s first", typed, got, name)
		}
	}
}

// More people than get an exact score have the very word that was typed, each in another name.
func TestAWholeNameIsNotCrowdedOut(t *testing.T) {
	names := [][]string{{"Siti"}, {"Siti"}}
	for e := range search.Invented(5, 2000) {
		names = append(names, []string{"Diti " + e.Names[0]})
	}
	x := indexOf(t, names...)
	got := found(x, search.Query{Text: "Diti "})
	if len(got) != 20 || got[19] != 2 || slices.Contains(got, 1) {
		t.Errorf("found %v, want 19 with Diti and then the newer Siti", got)
	}
	if got := found(x, search.Query{Text: "Diti ", Limit: 1}); len(got) != 1 || got[0] <= 2 {
		t.Errorf("the one place went to %v, and not to the word as typed", got)
	}
}
