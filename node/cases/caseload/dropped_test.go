package caseload_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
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

// lineOfOlderRelease is a step as releases 1.0 and 1.1 add it to the file that they send.
func lineOfOlderRelease(b caseload.Bundle, words string) domain.HistoryEntry {
	return domain.HistoryEntry{
		ID: strings.Repeat("7", 32), Case: b.Case.ID, At: b.Case.Changed, Balai: b.Balai,
		What: domain.WasEdited, Stage: b.Case.Stage, Words: words,
	}
}

func TestTheWordsOfALargeTableFitTheHistory(t *testing.T) {
	d := newDesk(t, "MGL", wib)
	b := offered(t, d, opened(t, d, named("Rizal")).ID, h1, "SRK")
	one := loan{Book: strings.Repeat("é", 200)}
	b.Care.More = map[table.Name]json.RawMessage{loans: surely(json.Marshal(rowsOf(slices.Repeat([]loan{one}, 500)...)))}
	b = b.InWords()
	ok(t, domain.JoinFieldErrors(b.Check()...))
	ids := map[string]bool{}
	for _, s := range b.Steps {
		ids[s.ID] = true
	}
	if n := strings.Count(strings.Join(saidOfDropped(b.Steps), "\n"), one.Book); n != 500 || len(ids) != len(b.Steps) {
		t.Errorf("%d books are named, in %d steps with %d ids", n, len(b.Steps), len(ids))
	}
}

// The file of release 1.0 or 1.1 brings the words. They stay only where the fields did not come.
func TestWordsStandInForFieldsAndNeverBesideThem(t *testing.T) {
	for _, throughOld := range []bool{false, true} {
		mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
		c := opened(t, mgl, named("Rizal"))
		b := offered(t, mgl, c.ID, h1, "SRK")
		b.Care.Members = rowsOf(care.HouseholdMember{Name: "Sumi", Role: "spouse", Since: "2026-01-05"})
		line := lineOfOlderRelease(b, droppedLead+"\nAnggota keluarga: Sumi; pasangan; sejak 2026-01-05")
		if throughOld { // an earlier transfer brought the line to a node of 0.1.0
			b.Care.Members, line.At = nil, line.At.Add(-time.Hour)
		}
		b.Steps = append(b.Steps, line)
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

// Whoever may read nothing of class Specific or Secret reads the history, and so the words.
func TestWordsReachNoNewReaders(t *testing.T) {
	b := caseload.Bundle{Case: domain.Case{Cleared: []domain.ConfidentialityGroup{domain.SecretHIV}}}
	if steps := b.InWords().Steps; len(steps) > 0 {
		t.Errorf("of a secrecy group the history says %v", steps)
	}
}
