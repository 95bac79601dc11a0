package domain

import (
	"strings"
	"sync"
)

// spokenNames are what people call some places, and the regions that they mean by it.
var spokenNames = map[string]string{
	"Solo": "33.72", "Jogja": "34.71", "Yogya": "34.71", "Jogjakarta": "34.71",
	"Jakarta": "31", "DKI": "31", "DKI Jakarta": "31", "DK Jakarta": "31",
	"Jakpus": "31.71", "Jakut": "31.72", "Jakbar": "31.73", "Jaksel": "31.74", "Jaktim": "31.75", "Tangsel": "36.74",
	"DIY": "34", "DI Yogyakarta": "34", "NAD": "11", "NTB": "52", "NTT": "53", "Babel": "19", "Bangka Belitung": "19", "Kepri": "21",
	"Sumut": "12", "Sumbar": "13", "Sumsel": "16", "Jabar": "32", "Jateng": "33", "Jatim": "35",
	"Kalbar": "61", "Kalteng": "62", "Kalsel": "63", "Kaltim": "64", "Kaltara": "65",
	"Sulut": "71", "Sulteng": "72", "Sulsel": "73", "Sultra": "74", "Sulbar": "76", "Malut": "82",

	"Solo Raya":    "33.72 33.09 33.10 33.11 33.12 33.13 33.14",
	"Bandung Raya": "32.73 32.04 32.17 32.77",
	"Malang Raya":  "35.73 35.07 35.79",
}

var spokenRegions = sync.OnceValue(func() map[string][]Region {
	byKey := map[string][]Region{}
	for name, codes := range spokenNames {
		var all []Region
		for code := range strings.FieldsSeq(codes) {
			if r, known := regionOf(code); known {
				all = append(all, r)
			}
		}
		byKey[regionKey(name)] = all
	}
	return byKey
})

// regionAround finds the region of a place that no list has, such as a desa or kelurahan, by what
// follows its name: "Manahan, Banjarsari, Solo".
func regionAround(text string) (Region, bool) {
	for {
		var more bool
		if _, text, more = strings.Cut(text, ","); !more {
			return Region{}, false
		}
		if found := regionsNamed(text); len(found) == 1 {
			return found[0], true
		}
	}
}

// choicesOf names the first regions that a text may mean.
func choicesOf(found []Region) string {
	names := make([]string, min(len(found), 7))
	for i := range names {
		names[i] = Place(found[i].Code)
	}
	return strings.Join(names, "; ")
}
