package caseload_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/internal/wording"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

const droppedLead = "[Rincian yang tidak punya kolom di SERASI 0.1.0]"

func rowsOf[T any](data ...T) (rows []care.Record[T]) {
	for i, d := range data {
		rows = append(rows, care.Record[T]{ID: care.ID(fmt.Sprintf("%032x", i+1)), Balai: "MGL", Written: time.Unix(1e9, 0), Version: 1, Data: d})
	}
	return rows
}

func saidOfDropped(steps []domain.HistoryEntry) (texts []string) {
	for _, s := range steps {
		if lines, is := strings.CutPrefix(s.Words, droppedLead+"\n"); is {
			texts = append(texts, lines)
		}
	}
	return texts
}

func TestWhatAnOlderNodeDropsIsSaid(t *testing.T) {
	at := time.Date(2026, 3, 2, 8, 0, 0, 0, wib)
	b := caseload.Bundle{
		Steps: []domain.HistoryEntry{{At: at}, {At: at, Written: at.AddDate(0, 0, 1), Clock: true}},
		Care: care.Care{
			Members: rowsOf(care.HouseholdMember{
				Name: "Sumi", Role: "spouse", Sex: "P", Born: 1961, Persons: 2, Need: "kacamata", Since: "2026-01-05", Until: "2026-02-01",
			}),
			Discharges: rowsOf(care.Discharge{Destination: "Selo", Day: "2026-03-01"}),
			Plans:      rowsOf(care.Plan{Goals: []care.Goal{{Aim: "duduk"}, {Aim: "berjalan\n10 m", Kind: "habilitasi"}}}),
			Programmes: rowsOf(care.Programme{Code: "lainnya", Name: "Kartu Lansia", Seen: "2026-02-02"}),
			Provisions: rowsOf(care.Provision{Item: "kruk", Order: care.DeviceOrder{Balai: "SRK", State: "taken"}, Work: care.Work{
				Measured: "2026-02-03", Measures: "110 cm", Made: "2026-02-04", Fitted: "2026-02-05", Promised: "2026-02-06",
				Appointment: "2026-02-07", Hour: "10:00", Note: "kiri",
			}}),
			Tasks: rowsOf(care.Task{What: "Kontrol", Due: "2026-03-09", At: "09:30", Place: "RSUD"}, care.Task{What: "Telepon", Due: "2026-03-10"}),
		},
	}
	const want = `Anggota keluarga: Sumi; pasangan; jenis kelamin P; lahir 1961; 2 orang; kebutuhan kacamata; sejak 2026-01-05; tidak lagi sejak 2026-02-01
Terminasi, menuju Selo: tanggal 2026-03-01
Tujuan berjalan 10 m: habilitasi
Program lainnya, dilihat 2026-02-02: Kartu Lansia
Alat bantu atau kursus kruk: diukur 2026-02-03; ukuran 110 cm; dibuat 2026-02-04; dicoba 2026-02-05; dijanjikan 2026-02-06; janji temu 2026-02-07; pukul 10:00; catatan kiri; dipesan di SRK; pesanan diterima
Tugas Kontrol 2026-03-09: pukul 09:30; di RSUD
Baris riwayat 02-03-2026 01.00 UTC: ditulis 03-03-2026 01.00 UTC; jam simpul salah, periksa tanggalnya`
	if got := saidOfDropped(b.InWords().Steps); !slices.Equal(got, []string{want}) {
		t.Errorf("it says\n%s", strings.Join(got, "\n\n"))
	}
}

func TestTheWordsOfALargeCommunityFitTheHistory(t *testing.T) {
	d := newDesk(t, "MGL", wib)
	b := offered(t, d, opened(t, d, named("Rizal")).ID, h1, "SRK")
	one := care.HouseholdMember{Name: strings.Repeat("é", 200), Role: "resident", Since: "2026-01-05"}
	b.Care.Members = rowsOf(slices.Repeat([]care.HouseholdMember{one}, 500)...)
	b = b.InWords()
	ok(t, domain.JoinFieldErrors(b.Check()...))
	ids := map[string]bool{}
	for _, s := range b.Steps {
		ids[s.ID] = true
	}
	if n := strings.Count(strings.Join(saidOfDropped(b.Steps), "\n"), one.Name); n != 500 || len(ids) != len(b.Steps) {
		t.Errorf("%d members are named, in %d steps with %d ids", n, len(b.Steps), len(ids))
	}
}

// The file brings the words. They stay only where the fields did not come.
func TestWordsStandInForFieldsAndNeverBesideThem(t *testing.T) {
	for _, throughOld := range []bool{false, true} {
		mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
		c := opened(t, mgl, named("Rizal"))
		b := offered(t, mgl, c.ID, h1, "SRK")
		b.Care.Members = rowsOf(care.HouseholdMember{Name: "Sumi", Role: "spouse", Since: "2026-01-05"})
		b = b.InWords()
		if throughOld {
			b.Care.Members = nil
		}
		there := srk.apply(t, srk.adopt(b, srk.arrival(t, mgl, b, h1)))
		said := saidOfDropped(srk.export(t, there.ID).Steps)
		var want []string
		if throughOld {
			want = []string{"Anggota keluarga: Sumi; pasangan; sejak 2026-01-05"}
		}
		if !slices.Equal(said, want) {
			t.Errorf("through an old node %v: the file says %q", throughOld, said)
		}
	}
}

// Whoever may read nothing of class Specific or Secret reads the history, and so the words. They
// must be able to read every row that words are made of.
func TestWordsReachNoNewReaders(t *testing.T) {
	for _, path := range wording.Fields() {
		// Of a form, sections may be hidden, and who signed it never is.
		if !strings.HasPrefix(path, "care.") && !strings.HasPrefix(path, "steps.") && !strings.HasPrefix(path, "filled.sheets.signatures.") {
			t.Errorf("%s is not of the rows that every reader of a case reads", path)
		}
	}
	b := caseload.Bundle{Case: domain.Case{Cleared: []domain.ConfidentialityGroup{domain.SecretHIV}}}
	if steps := b.InWords().Steps; len(steps) > 0 {
		t.Errorf("of a secrecy group the history says %v", steps)
	}
}
