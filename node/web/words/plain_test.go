package words_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/web/words"
)

// forOperators are the parts of the catalogue that only those read who look after a node.
var forOperators = []string{"console", "ledgertime", "network", "operator", "uptime", "watch"}

// Caseworkers know no node and no ledger.
func TestCaseworkersReadNoJargon(t *testing.T) {
	for lang, pattern := range map[string]string{
		"id": `(?i)server inti\b|catatan antarbalai|konsensus`, "en": `(?i)\b(nodes?|ledger|consensus)\b`,
	} {
		jargon := regexp.MustCompile(pattern)
		texts, files := catalogue(t, lang)
		for key, forms := range texts {
			part, _, _ := strings.Cut(filepath.Base(files[key]), ".")
			if !slices.Contains(forOperators, part) && slices.ContainsFunc(forms, jargon.MatchString) {
				t.Errorf("%s: %s: %s", files[key], key, forms[0])
			}
		}
	}
}

// givenUp are the names that things had beside the one they have now.
var givenUp = map[string]map[string]string{
	"id": {
		`hunian|wisma`:                    "asrama",
		`tandatangan\w*`:                  "tanda tangan, tanda tangani",
		`tawaran(nya)?|sedang ditawarkan`: "rujukan",
		`klien`:                           "penerima manfaat",
		`(?-i:PJ)`:                        "penanggung jawab",
		`penyelia`:                        "supervisor",
		`admin TI|petugas IT`:             "admin IT",
		`PPDP|(petugas pelindungan|pejabat pelindung|perlindungan) data`: "pejabat pelindungan data",
		`keluhan anda|(kirim|sampaikan|jawab) keluhan`:                   "pengaduan",
		`faktor kedua|kode masuk kedua`:                                  "kode OTP",
		`nama masuk`:                                                     "nama pengguna",
		`penegasan|(di|men)?t?egaskan`:                                   "konfirmasi",
		`antrean kirim`:                                                  "belum terkirim",
		`kemendesakan|kegentingan`:                                       "seberapa mendesak",
		`kelas kerahasiaan`:                                              "kelompok rahasia",
		`episode`:                                                        "kasus",
		`rancangan`:                                                      "draf",
		`lewat (waktu|batas)|jatuh tempo`:                                "tenggat",
		`halaman umum`:                                                   "halaman publik",
		`pembukaan darurat`:                                              "akses darurat",
		`surel`:                                                          "email",
		`ponsel`:                                                         "telepon",
		`(?-i:Lapangan)`:                                                 "Tulis kunjungan",
		`^alat lain`:                                                     "Alat bantu lain",
		`(?-i:F[1-9]|K[1-7][abc]?)`:                                      "by its title",
	},
	"en": {
		`handoffs?`:                           "referral; the handover is when the person arrives",
		`moves? to another balai|^a move:`:    "transfer",
		`houses?`:                             "dormitory",
		`^I know|(settled?) on the spot`:      "by what the button does",
		`admin IT|IT (administrator|officer)`: "IT admin",
		`kepala balai`:                        "head of the balai",
		`front desk`:                          "counter",
		`after-care`:                          "aftercare",
		`askers?`:                             "requester",
		`addend(um|a)`:                        "late note",
		`outbox`:                              "not sent yet",
		`episodes?`:                           "case",
		`clients?`:                            "beneficiary",
		`(?-i:F[1-9]|K[1-7][abc]?)`:           "by its title",
	},
}

// On the pages a kiriman is a partner's referral, and an antrean is the queue at the counter.
func TestHealthBorrowsNoNameOfThePages(t *testing.T) {
	raw, err := os.ReadFile("../../casework/say/health.json")
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range regexp.MustCompile(`(?i).*\b(kiriman|antrean)\b.*`).FindAllString(string(raw), -1) {
		t.Error(line)
	}
}

func TestOneThingHasOneName(t *testing.T) {
	for lang, names := range givenUp {
		texts, files := catalogue(t, lang)
		tasks, _ := filepath.Glob("../handbook/" + lang + "/*.md")
		for _, file := range tasks {
			raw, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			texts[file], files[file] = []string{regexp.MustCompile(`<!--.*?-->`).ReplaceAllString(string(raw), "")}, "the handbook"
		}
		for other, name := range names {
			says := regexp.MustCompile(`(?i)\b(` + other + `)\b`)
			for key, forms := range texts {
				if found := says.FindString(holder.ReplaceAllString(strings.Join(forms, " "), "")); found != "" {
					t.Errorf("%s: %s says %q: it is called %s", files[key], key, found, name)
				}
			}
		}
	}
}

func TestErrorsAndFindingsUseTheTermsOfThePages(t *testing.T) {
	for text, want := range map[string]string{
		"Handoffs are stuck": "Referrals are stuck",
		"the other balai acted first: look at the handoff again": "the other balai acted first: look at the referral again",
		"Open the handoff. Or type serasi handoff list":          "Open the referral. Or type serasi handoff list",
		"handoff.stuck, at /api/v1/handoffs":                     "handoff.stuck, at /api/v1/handoffs",
	} {
		if got := words.InPageTerms(text); got != want {
			t.Errorf("%q becomes %q", text, got)
		}
	}
}
