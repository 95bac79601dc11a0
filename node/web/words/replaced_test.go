package words_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// replacedIndonesian maps translated metaphors to the terms of the ministry, the law and Indonesian IT.
var replacedIndonesian = map[string]string{
	`ia|dia|orangnya`:                    "PM, or who is meant",
	`(di|ber)?kabar\w*|mengabar\w*`:      "notifikasi, informasi, beri tahu",
	`keadaan(nya)?`:                      "status, kondisi",
	`bahaya(nya)?`:                       "risiko tinggi",
	`simpul(nya)?`:                       "server",
	`buku besar`:                         "catatan antarbalai, sinkronisasi",
	`pemilih`:                            "server inti",
	`(petugas|pejabat) federasi`:         "admin pusat",
	`titipan\w*|dititip\w*|penyimpan`:    "cadangan, server cadangan",
	`(me|di)?relakan\w*`:                 "abaikan",
	`terdengar|ditolong`:                 "terhubung, gangguan",
	`sidik(nya)?`:                        "kode verifikasi",
	`kode kedua(nya)?`:                   "kode OTP",
	`tersandi|tersegel`:                  "terenkripsi",
	`pemakaian data\w*|\w+san pemakaian`: "pemrosesan",
	`permintaan atas data`:               "permohonan subjek data",
	`(\w*minta\w*|janji) dari rumah`:     "permohonan layanan daring",
	`^yang diteruskan$`:                  "Pemberitahuan ke pihak lain",
	`kehendak\w*`:                        "persetujuan",
	`hubungkan saya|akhiri hubungan`:     "Bagikan kontak, Tutup penelusuran",
	`bahwa keluarganya ditemukan`:        "reunifikasi",
	`\w*buka dalam darurat`:              "akses darurat",
	`kunci (pemulih|akar)`:               "kunci pemulihan, kunci induk",
	`inkarnasi\w*`:                       "generasi",
	`jejak hijau`:                        "nothing: resource use is in the metrics",
}

var replacedEnglish = map[string]string{
	`secre(t|cy)`:         "confidential",
	`telephones?`:         "phone",
	`keepers?`:            "backup peer",
	`carriers?`:           "relay",
	`errands?`:            "task",
	`(a|this|their) wish`: "data subject request",
	`news`:                "update, notification",
	`danger mark`:         "high-risk flag",
	`requests? from home`: "online request",
	`mend(ed|ing)?`:       "fix",
	`the line (is|was)`:   "connection",
}

var (
	// setPhrases contain a replaced word and are ordinary Indonesian.
	setPhrases = strings.NewReplacer("keadaan darurat", "darurat", "sidik jari", "")
	notProse   = regexp.MustCompile("{{.*?}}|<!--.*?-->|\\]\\(.*?\\)|`[^`\n]*`|/[a-z-]+")
	// indonesianInCode finds the first text of a pair of languages in Go.
	indonesianInCode = regexp.MustCompile(`(?:\.(?:T|Columns|say)\(|\bID:)\s*"((?:[^"\\]|\\.)*)"`)
)

func TestReplacedWordsStayOut(t *testing.T) {
	indonesian := pageTexts(t, "id")
	for file, raw := range readAll(t, "../../casework/say/*.json") {
		var table map[string]string
		if err := json.Unmarshal([]byte(raw), &table); err != nil {
			t.Fatal(err)
		}
		for english, said := range table {
			indonesian[file+": "+english] = said
		}
	}
	code := readAll(t, "../../../cmd/*/*.go", "../../../cmd/internal/*/*.go", "../../../cmd/serasi/internal/*/*.go",
		"../../settings/settings.go", "../../officer/describe*.go", "../../casework/danger/kind.go")
	for file, source := range code {
		for _, m := range indonesianInCode.FindAllStringSubmatch(source, -1) {
			indonesian[file+": "+m[1]] = m[1]
		}
	}
	for file, text := range readAll(t, "../../letter/kinds.json", "../onward/paper.go", "../../casework/lists/glossary.csv") {
		indonesian[file] = text
	}
	forbid(t, replacedIndonesian, indonesian)
	forbid(t, replacedEnglish, pageTexts(t, "en"))
}

// pageTexts returns the catalogue and the handbook of a language, by where each text stands.
func pageTexts(t *testing.T, lang string) map[string]string {
	t.Helper()
	all := readAll(t, "../handbook/"+lang+"/*.md")
	texts, files := catalogue(t, lang)
	for key, forms := range texts {
		all[files[key]+": "+key] = strings.Join(forms, " ")
	}
	return all
}

func readAll(t *testing.T, patterns ...string) map[string]string {
	t.Helper()
	all := map[string]string{}
	for _, pattern := range patterns {
		files, err := filepath.Glob(pattern)
		if err != nil || len(files) == 0 {
			t.Fatalf("no file matches %s: %v", pattern, err)
		}
		for _, file := range files {
			raw, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			all[file] = string(raw)
		}
	}
	return all
}

func forbid(t *testing.T, replaced, texts map[string]string) {
	t.Helper()
	patterns := map[*regexp.Regexp]string{}
	for old, term := range replaced {
		patterns[regexp.MustCompile(`\b(?:`+old+`)\b`)] = term
	}
	for where, text := range texts {
		prose := setPhrases.Replace(strings.ToLower(notProse.ReplaceAllString(text, "")))
		for old, term := range patterns {
			if found := old.FindString(prose); found != "" {
				t.Errorf("%s says %q: write %s", where, found, term)
			}
		}
	}
}
