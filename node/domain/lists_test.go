package domain_test

import (
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
)

func TestLists(t *testing.T) {
	if n := len(domain.Categories()); n != 26 {
		t.Errorf("%d categories, want 26", n)
	}
	for _, term := range domain.Glossary() {
		if term.ID == "" || term.EN == "" || (term.Sense.ID == "") != (term.Sense.EN == "") {
			t.Errorf("a word without its translation: %+v", term)
		}
	}
	for _, c := range domain.Categories() {
		if c.Name.ID == "" || c.Name.EN == "" || (c.Rule.ID == "") != (c.Rule.EN == "") {
			t.Errorf("category %s lacks a language", c.Code)
		}
	}
	for _, c := range domain.Clusters(time.Now()) {
		if c.Name.ID == "" || c.Name.EN == "" {
			t.Errorf("cluster %s lacks a language", c.Code)
		}
	}
	elderly, ok := domain.CategoryOf("08")
	if !ok || elderly.AgeMin != 60 || elderly.AgeMax != -1 {
		t.Errorf("category 08: %+v, %v", elderly, ok)
	}
	if c, ok := domain.CategoryOf("17"); !ok || c.Confidentiality != domain.SecretNAPZA {
		t.Errorf("category 17: %+v, %v", c, ok)
	}
	if _, ok := domain.CategoryOf("27"); ok {
		t.Error("there is a category 27")
	}
}

func TestListsStayAsTheyAre(t *testing.T) {
	domain.Categories()[0].Code = "changed"
	if domain.Categories()[0].Code != "01" {
		t.Error("a caller changed the list for everybody")
	}
}

func TestClustersOfAPeriod(t *testing.T) {
	tests := map[string]struct {
		day  time.Time
		want []string
	}{
		"2020":                      {time.Date(2020, 10, 1, 0, 0, 0, 0, time.UTC), []string{"anak", "lansia", "disabilitas", "ts-kpo", "napza", "lainnya"}},
		"last day of the old list":  {time.Date(2021, 12, 31, 23, 0, 0, 0, time.UTC), []string{"anak", "lansia", "disabilitas", "ts-kpo", "napza", "lainnya"}},
		"first day of the new list": {time.Date(2022, 1, 1, 0, 0, 0, 0, time.UTC), []string{"anak", "lansia", "disabilitas", "rentan", "kbk"}},
		"before there was one":      {time.Date(2019, 1, 1, 0, 0, 0, 0, time.UTC), nil},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, c := range domain.Clusters(tt.day) {
				got = append(got, c.Code)
			}
			if !slices.Equal(got, tt.want) {
				t.Errorf("%v, want %v", got, tt.want)
			}
			known := domain.Listed(tt.day)
			if known(domain.ListCluster, "rentan") != slices.Contains(tt.want, "rentan") {
				t.Error("Listed and Clusters disagree")
			}
		})
	}
	known := domain.Listed(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC))
	if !known(domain.ListPPKS, "26") || known(domain.ListPPKS, "27") || known("no such list", "26") {
		t.Error("Listed does not ask the list of categories")
	}
	if c, ok := domain.ClusterOf("napza"); !ok || c.Until != "2021-12-31" {
		t.Errorf("a cluster of the past: %+v, %v", c, ok)
	}
}
