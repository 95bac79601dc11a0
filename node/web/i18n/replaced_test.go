package i18n_test

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"
	"unicode"

	"serasi/node/domain"
	"serasi/testdata/sourcefiles"
)

// replacedIndonesian maps translated metaphors to the terms of the ministry, the law and Indonesian IT.
var replacedIndonesian = map[string]string{
	`ia|dia|orangnya`:                          "PM, or who is meant",
	`kabar|kabari|dikabari|mengabari`:          "notifikasi, informasi, beri tahu",
	`kabarkan|dikabarkan|mengabarkan`:          "notifikasi, informasi, beri tahu",
	`keadaan`:                                  "status, kondisi",
	`bahaya`:                                   "risiko tinggi",
	`simpul`:                                   "server",
	`buku besar`:                               "catatan antarbalai",
	`pemilih`:                                  "server inti",
	`petugas federasi|pejabat federasi`:        "admin pusat",
	`titipan|dititipkan|penyimpan`:             "cadangan, server cadangan",
	`relakan|merelakan|direlakan`:              "abaikan",
	`terdengar|ditolong`:                       "tersambung, gangguan",
	`sidik`:                                    "kode verifikasi",
	`kode kedua`:                               "kode OTP",
	`tersandi|tersegel`:                        "terenkripsi",
	`pemakaian data|pembatasan pemakaian`:      "pemrosesan",
	`permintaan atas data`:                     "permohonan subjek data",
	`permintaan dari rumah|meminta dari rumah`: "permohonan layanan daring",
	`semua yang diteruskan`:                    "Pemberitahuan ke pihak lain",
	`kehendak`:                                 "persetujuan",
	`hubungkan saya|akhiri hubungan`:           "Bagikan kontak, Tutup penelusuran",
	`bahwa keluarganya ditemukan`:              "reunifikasi",
	`buka dalam darurat|dibuka dalam darurat`:  "akses darurat",
	`kunci pemulih|kunci akar`:                 "kunci pemulihan, kunci induk",
	`inkarnasi`:                                "generasi",
	`tutup layar`:                              "Kunci layar",
	`nomor gangguan|nomor gangguannya`:         "kode kesalahan",
	`dari kita|oleh kita`:                      "balai ini",
	`jejak hijau`:                              "nothing: resource use is in the metrics",
}

var replacedEnglish = map[string]string{
	`secret|secrecy`:                       "confidential",
	`telephone`:                            "phone",
	`keeper`:                               "backup peer",
	`carrier`:                              "relay",
	`errand`:                               "task",
	`a wish|this wish|their wish`:          "data subject request",
	`news`:                                 "update, notification",
	`danger mark`:                          "high-risk flag",
	`request from home|requests from home`: "online request",
	`mend|mended|mending`:                  "fix",
	`the line is down`:                     "connection",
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
	for _, s := range sayings(t) {
		indonesian[s.where()] = s.text.ID
	}
	code := readAll(t, "../../../cmd/**/*.go",
		"../../server/settings/settings.go", "../../cluster/officer/describe*.go", "../../domain/danger/kind.go")
	for file, source := range code {
		for _, m := range indonesianInCode.FindAllStringSubmatch(source, -1) {
			indonesian[file+": "+m[1]] = m[1]
		}
	}
	for file, text := range readAll(t, "../../cases/letter/kinds.json", "../cases/datarightsui/paper.go", "../../domain/refdata/glossary.csv") {
		indonesian[file] = text
	}
	forbid(t, replacedIndonesian, "nya", indonesian)
	forbid(t, replacedEnglish, "s", pageTexts(t, "en"))
}

// A saying is an error or a finding in both languages.
type saying struct {
	file string
	text domain.Label
}

func (s saying) where() string { return s.file + ": " + s.text.EN }

func sayings(t *testing.T) (all []saying) {
	t.Helper()
	for file, raw := range readAll(t, "../../domain/say/*.json") {
		var table map[string]string
		if err := json.Unmarshal([]byte(raw), &table); err != nil {
			t.Fatal(err)
		}
		for english, said := range table {
			all = append(all, saying{file, domain.Label{ID: said, EN: english}})
		}
	}
	return all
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
	for _, file := range sourcefiles.Matching(t, patterns...) {
		raw, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		all[file] = string(raw)
	}
	return all
}

// forbid reports each replaced phrase in the texts, also with the suffix of its language.
func forbid(t *testing.T, replaced map[string]string, suffix string, texts map[string]string) {
	t.Helper()
	for where, text := range texts {
		lower := setPhrases.Replace(strings.ToLower(notProse.ReplaceAllString(text, "")))
		prose := " " + strings.Join(strings.FieldsFunc(lower, func(r rune) bool { return !unicode.IsLetter(r) }), " ") + " "
		for phrases, term := range replaced {
			for old := range strings.SplitSeq(phrases, "|") {
				if strings.Contains(prose, " "+old+" ") || strings.Contains(prose, " "+old+suffix+" ") {
					t.Errorf("%s says %q: write %s", where, old, term)
				}
			}
		}
	}
}
