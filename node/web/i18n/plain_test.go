package i18n_test

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/web/i18n"
)

// forOperators are the parts of the catalogue that only those read who look after a node.
var forOperators = []string{"console", "ledgertime", "network", "operator", "uptime", "watch"}

// Caseworkers know no node, no ledger and no handoff.
func TestCaseworkersReadNoJargon(t *testing.T) {
	for lang, pattern := range jargon {
		has := func(text string) bool { return pattern.MatchString(textIDs.ReplaceAllString(text, "")) }
		texts, files := catalogue(t, lang)
		for key, forms := range texts {
			part, _, _ := strings.Cut(filepath.Base(files[key]), ".")
			if !slices.Contains(forOperators, part) && slices.ContainsFunc(forms, has) {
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
		`kelas kerahasiaan`:                                              "kelompok kerahasiaan",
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

		`sinkronisasi`:                           "catatan antarbalai; a server that has caught up is tersinkron",
		`terhubung|koneksi\w*`:                   "tersambung, sambungan",
		`kelompok rahasia\w*`:                    "kelompok kerahasiaan",
		`tercatat di jaringan balai`:             "catatan antarbalai; for caseworkers, sampai ke balai lain",
		`alih layanan\w*|perpindahan`:            "pindah balai",
		`pendamping perjalanan`:                  "pengantar",
		`balai pengirim|balai penerima`:          "balai asal, balai tujuan",
		`diminum|minum obat\w*|^tidak mau$`:      "diberikan, PM menolak",
		`ditawarkan|menawarkannya`:               "dijadwalkan",
		`^ditahan|(obat|berbeda,) ditahan`:       "ditunda",
		`^salah catat`:                           "salah input",
		`persetujuan (kepala|supervisor)`:        "keputusan, or a form of setujui",
		`menunggu persetujuan lagi`:              "perlu disetujui lagi",
		`menunggu orang kedua`:                   "menunggu konfirmasi orang kedua",
		`tindakan bersama`:                       "tindakan massal",
		`nilai akses darurat`:                    "tinjau akses darurat",
		`hasil tujuan`:                           "capaian tujuan",
		`^data orang$`:                           "identitas PM",
		`jejak audit`:                            "jejak akses",
		`dasar pemrosesan`:                       "dasar hukum",
		`(berbeda|perbedaan) dengan kertas`:      "dokumen fisik",
		`tanda sampai|^tanda dibaca`:             "bukti terkirim, bukti dibaca",
		`masa pimpinan`:                          "periode server pemimpin",
		`izin perawat`:                           "izin akses perawat",
		`balai baru dipulihkan`:                  "baru saja dipulihkan",
		`ada PM yang dibawa`:                     "data PM",
		`meneruskan pengunjung`:                  "meneruskan akses ke halaman publik",
		`entri tetap dikeluarkan`:                "tetap ditandai salah input",
		`obat ini sendiri|paling jauh \d+ menit`: "khusus obat ini, selisih maksimal",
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

		`network of balai|^sync$`:                       "ledger; for caseworkers, the other balai",
		`moves between balai`:                           "transfers",
		`as taken|(dose|medicine) (that )?was taken`:    "given",
		`doses are offered|match are offered`:           "scheduled, can be given",
		`risk marks?|signals? danger`:                   "high-risk flag, signals a high risk",
		`letter of duty`:                                "assignment letter",
		`case holder`:                                   "lead",
		`a decent (life|living)`:                        "basic needs",
		`four fields`:                                   "service areas",
		`tell me of|(go|back) to its page|be a day off`: "notify me, the page by its name, wrong by a day",
	},
}

// On the pages a kiriman is a partner's referral, and an antrean is the queue at the counter.
func TestHealthBorrowsNoNameOfThePages(t *testing.T) {
	raw, err := os.ReadFile("../../domain/say/health.json")
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range regexp.MustCompile(`(?i).*\b(kiriman|antrean)\b.*`).FindAllString(string(raw), -1) {
		t.Error(line)
	}
}

var (
	textIDs = regexp.MustCompile(`<!--.*?-->|{{.*?}}`)
	// namesForPrograms are the commands, fields of REST and codes of forms that errors quote.
	namesForPrograms = regexp.MustCompile(`serasi [a-z]+|"addendum"|title, addendum|\bF[1-9]\b`)
)

// screenTexts adds to pageTexts the errors and findings as pages show them, and the glossary of the help pages.
func screenTexts(t *testing.T, lang string) map[string]string {
	t.Helper()
	all := pageTexts(t, lang)
	for where, text := range all {
		all[where] = textIDs.ReplaceAllString(text, "")
	}
	for _, s := range sayings(t) {
		isOfEarlierRelease := filepath.Base(s.file) == "released.json"
		if lang == "id" || !isOfEarlierRelease {
			shown := i18n.InPageTerms(s.text.In(domain.Language(lang)))
			all[s.where()] = namesForPrograms.ReplaceAllString(shown, "")
		}
	}
	maps.Copy(all, glossaryTexts(domain.Language(lang)))
	return all
}

func glossaryTexts(lang domain.Language) map[string]string {
	all := map[string]string{}
	for _, term := range domain.Glossary() {
		name := domain.Label{ID: term.ID, EN: term.EN}
		all["glossary.csv: "+term.ID] = name.In(lang) + ". " + term.Sense.In(lang)
	}
	return all
}

func TestOneThingHasOneName(t *testing.T) {
	for lang, names := range givenUp {
		texts := screenTexts(t, lang)
		for other, name := range names {
			says := regexp.MustCompile(`(?i)\b(` + other + `)\b`)
			for where, text := range texts {
				if found := says.FindString(text); found != "" {
					t.Errorf("%s says %q: it is called %s", where, found, name)
				}
			}
		}
	}
}

// A persetujuan is the consent of the person. What a superior approves is disetujui.
func TestOnlyConsentIsCalledPersetujuan(t *testing.T) {
	pairs := map[string]domain.Label{}
	id, files := catalogue(t, "id")
	en, _ := catalogue(t, "en")
	for key, forms := range id {
		pairs[files[key]+": "+key] = domain.Label{ID: strings.Join(forms, " "), EN: strings.Join(en[key], " ")}
	}
	for _, s := range sayings(t) {
		pairs[s.where()] = s.text
	}
	for _, term := range domain.Glossary() {
		pairs["glossary.csv: "+term.ID] = domain.Label{ID: term.ID, EN: term.EN}
	}
	aboutConsent := regexp.MustCompile(`(?i)consent|withdrawal|guardian|ask the requester`)
	for where, text := range pairs {
		if strings.Contains(strings.ToLower(text.ID), "persetujuan") && !aboutConsent.MatchString(text.EN) {
			t.Errorf("%s says persetujuan for %q: write keputusan, or a form of setujui", where, text.EN)
		}
	}
}

func TestErrorsAndFindingsUseTheTermsOfThePages(t *testing.T) {
	for text, want := range map[string]string{
		"Handoffs are stuck": "Referrals are stuck",
		"the other balai acted first: look at the handoff again": "the other balai acted first: look at the referral again",
		"Open the handoff. Or type serasi handoff list":          "Open the referral. Or type serasi handoff list",
		"handoff.stuck, at /api/v1/handoffs":                     "handoff.stuck, at /api/v1/handoffs",

		"there is no such house; ask the kepala balai": "there is no such dormitory; ask the head of the balai",
		"write an addendum, or open a new episode":     "write a late note, or open a new case",
		"had a new episode at the house of an aunt":    "had a new episode at the house of an aunt",
		"mintalah kepada kepala balai":                 "mintalah kepada kepala balai",
		`add a note with "addendum": true`:             `add a note with "addendum": true`,
	} {
		if got := i18n.InPageTerms(text); got != want {
			t.Errorf("%q becomes %q", text, got)
		}
	}
}
