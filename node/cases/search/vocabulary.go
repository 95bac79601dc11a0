package search

import (
	"strings"
	"sync"
)

func set(words string) map[string]bool {
	m := map[string]bool{}
	for w := range strings.FieldsSeq(words) {
		m[w] = true
	}
	return m
}

// The words below do not identify anybody. Sources: Permendagri 73/2022
// (titles are no part of a name) and the practice of intake desks.
var (
	titles = set(`h hj kh ust ustad ustadz drs dra dr drg ir prof alm almh almarhum almarhumah tn tuan ny nyonya nona
		nn bpk bapak pak ibu bu sdr sdri saudara saudari mbah mbok nenek kakek opa oma r rr rngt krt rm ra raden kiai kyai haji hajah
		hajjah i ni br boru el al mr mrs ms pdt pendeta pdm pst pastor`)
	degrees = set(`spd spdi sh se sag ssos skom sip skm st mpd mm mh msi msc ma mag mkes amd amdkeb skep ns ners sst spsi
		stp sp ssi mba phd lc ssosi sthi shi mhum mpsi spsik`)
	babies       = set(`by bayi janin bbl neonatus orok`)
	mothers      = set(`ny nyonya ibu`)                                  // An. Ny. Sukinah is her child
	ofBabies     = set(`dari laki perempuan lk pr kembar anak ke nomor`) // Bayi kembar laki-laki dari
	relations    = set(`istri suami anak adik kakak cucu keponakan janda duda mantan`)
	patronymics  = set(`bin binti binte bte bt`)
	aliases      = set(`als alias a.k.a dipanggil panggilan disapa disebut dijuluki`)
	placeholders = set(`x xx xxx nn anonim anonymous tanpa nama tidak tak belum dikenal diketahui unknown noname identitas orang
		tanpaidentitas`)
	// twins are the numbers that tell babies of one mother apart.
	twins = map[string]string{
		"1":       "satu",
		"i":       "satu",
		"a":       "satu",
		"pertama": "satu",
		"2":       "dua",
		"ii":      "dua",
		"b":       "dua",
		"kedua":   "dua",
		"3":       "tiga",
		"iii":     "tiga",
		"c":       "tiga",
		"ketiga":  "tiga",
		"4":       "empat",
		"iv":      "empat",
		"d":       "empat",
		"keempat": "empat",
	}
	// shorts are what papers write for a word, with a dot or without.
	shorts = map[string]string{
		"abd": "abdul", "abdl": "abdul", "dg": "daeng", "krg": "karaeng", "ach": "ahmad", "achm": "ahmad", "ahm": "ahmad", "dt": "datuk", "tgk": "teungku",
		"wyn": "wayan", "kdk": "kadek", "nym": "nyoman", "ktt": "ketut", "gde": "gede", "gst": "gusti", "bgs": "bagus", "dsk": "desak", "ngr": "ngurah",
		"ld": "la ode", "wd": "wa ode", "fx": "fransiskus xaverius", "yoh": "yohanes", "ign": "ignatius", "bamb": "bambang",
		"nst": "nasution", "hrp": "harahap", "srg": "siregar", "hsb": "hasibuan", "lbs": "lubis",
	}
	// dotted are those that need the dot, because they may be a word too.
	dotted = map[string]string{
		"st":    "siti",
		"wy":    "wayan",
		"kd":    "kadek",
		"kt":    "ketut",
		"gd":    "gede",
		"km":    "komang",
		"pt":    "putu",
		"th":    "theresia",
		"ag":    "agustinus",
		"cok":   "cokorda",
		"ant":   "antonius",
		"yos":   "yosef",
		"krist": "kristina",
		"elis":  "elisabet",
		"fr":    "fransiskus",
		"ig":    "ignatius",
		"bern":  "bernadus",
	}
	// initials are those that stand for certain words.
	initials  = map[string]string{"aa": "anak agung", "ib": "ida bagus", "ia": "ida ayu", "ign": "gusti ngurah"}
	muhammads = set(`m md moh mohd moch mochd much muh muhd mhd`)
	// muhammadKeys are the sounds of the full spellings.
	muhammadKeys = set(`muhamad mahamad muhamat mahamat muhamed mahamed muhamet mahamet`)
)

var (
	// given holds the first names that are known: W if only women bear them.
	given = sync.OnceValue(func() map[string]byte {
		m := map[string]byte{}
		for _, w := range wordsOf("women") {
			m[w] = 'W'
		}
		for _, w := range wordsOf("men") {
			m[w] = 'M'
		}
		return m
	})
	// clans holds the names of families, as sounds.
	clans = sync.OnceValue(func() map[string]bool {
		m := map[string]bool{}
		for _, group := range groupsOf("families") {
			for _, w := range group {
				m[keyOf(strings.ReplaceAll(w, "-", ""))] = true
			}
		}
		return m
	})
)
