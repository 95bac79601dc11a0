package access_test

import (
	"bytes"
	"encoding/json"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

func TestAListIsInTheTrailOfEachCaseOnceForAReaderAndDay(t *testing.T) {
	m := aTrail(t) // of eight lines
	trail := access.AuditTrail{Zone: monday.Location()}
	lateEvening := monday.Add(15*time.Hour + 50*time.Minute)
	for _, l := range []domain.AuditEntry{
		{User: "u1", At: monday},                            // 9
		{User: "u1", At: lateEvening},                       // 10: folded
		{User: "u2", At: lateEvening},                       // 11
		{User: "u1", At: lateEvening.Add(20 * time.Minute)}, // 12: the next day in Jakarta, not in UTC
		{User: "u1", At: lateEvening.AddDate(0, 1, 1)},      // 13: that day of the next month
	} {
		l.Act, l.What, l.Why, l.Outcome = "find", "figure", "digest", domain.Done
		l.Case, l.Person, l.Cases = "c2", "p2", "c1 erased"
		if err := m.Update(t.Context(), func(tx domain.Tx) error { return trail.Record(tx, l) }); err != nil {
			t.Fatal(err)
		}
	}
	seqs, _ := page(t, m, access.Filter{Case: "c1"}, 2)
	if want := []uint64{13, 12, 11, 9}; !slices.Equal(seqs[:4], want) || seqs[4] > 8 {
		t.Errorf("the case has the lines %v, want %v first", seqs, want)
	}
	for f, hidden := range map[access.Filter][]string{
		{Case: "c1"}: {"c2", "p2", "erased", "figure", "digest"},
		{Case: "c2"}: {"c1", "erased"},
		{}:           {"c1", "erased"},
	} {
		lines, _, err := trail.List(m, f, "", 1)
		if err != nil {
			t.Fatal(err)
		}
		l := lines[0]
		l.Prev, l.Hash = "", ""
		shown, _ := json.Marshal(l)
		if l.Cases != "" || slices.ContainsFunc(hidden, func(word string) bool { return bytes.Contains(shown, []byte(word)) }) {
			t.Errorf("the trail of %q shows %+v", f.Case, l)
		}
	}
	for key := range m.rows {
		if key.owner == "erased" {
			t.Errorf("a case that is gone got the row %v", key)
		}
	}
}

func TestACaseCannotBeTakenOutOfALineUnseen(t *testing.T) {
	m := newMemory()
	record(t, m, domain.AuditEntry{User: "u1", Outcome: domain.Done, Cases: "c1 c2"})
	if _, _, err := (access.AuditTrail{}).Verify(m, 1); err != nil {
		t.Fatal(err)
	}
	m.change(table.Audit, lineID(1), func(was []byte) []byte { return bytes.Replace(was, []byte("c1 c2"), []byte("c2"), 1) })
	if _, _, err := (access.AuditTrail{}).Verify(m, 1); err == nil {
		t.Error("the trail still verifies")
	}
}
