package access_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

var monday = time.Date(2026, 3, 2, 8, 0, 0, 0, time.FixedZone("WIB", 7*3600))

const firstDay = 24*time.Hour + time.Second

func record(t *testing.T, store domain.Store, lines ...domain.AuditEntry) {
	t.Helper()
	err := store.Update(t.Context(), func(tx domain.Tx) error {
		for _, line := range lines {
			if err := (access.AuditTrail{Clock: func() time.Time { return monday }}).Record(tx, line); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// some returns n lines about case c.
func some(n int, c domain.CaseID) []domain.AuditEntry {
	lines := make([]domain.AuditEntry, n)
	for i := range lines {
		lines[i] = domain.AuditEntry{User: "u1", Act: "read case", Case: c, Outcome: domain.Done, Why: fmt.Sprint("look ", i+1)}
	}
	return lines
}

func lineID(seq int) string { return fmt.Sprintf("%016x", seq) }

func TestTrailNoticesTampering(t *testing.T) {
	edit := func(f func(*domain.AuditEntry)) func([]byte) []byte {
		return func(was []byte) []byte {
			var line domain.AuditEntry
			if err := json.Unmarshal(was, &line); err != nil {
				t.Error(err)
			}
			f(&line)
			now, err := json.Marshal(line)
			if err != nil {
				t.Error(err)
			}
			return now
		}
	}
	gone := func([]byte) []byte { return nil }
	tests := map[string]struct {
		tamper func(m *memory)
		broken uint64 // the first bad line; 0 for none
	}{
		"untouched":      {func(*memory) {}, 0},
		"another reason": {func(m *memory) { m.change(table.Audit, lineID(3), edit(func(l *domain.AuditEntry) { l.Why = "" })) }, 3},
		"another user":   {func(m *memory) { m.change(table.Audit, lineID(1), edit(func(l *domain.AuditEntry) { l.User = "u2" })) }, 1},
		"another hour": {func(m *memory) {
			m.change(table.Audit, lineID(7), edit(func(l *domain.AuditEntry) { l.At = l.At.Add(1) }))
		}, 7},
		"another hash": {func(m *memory) {
			m.change(table.Audit, lineID(4), edit(func(l *domain.AuditEntry) { l.Hash = l.Prev }))
		}, 4},
		"another number": {func(m *memory) { m.change(table.Audit, lineID(4), edit(func(l *domain.AuditEntry) { l.Seq = 5 })) }, 4},
		"one taken out":  {func(m *memory) { m.change(table.Audit, lineID(5), gone) }, 5},
		"the first gone": {func(m *memory) { m.change(table.Audit, lineID(1), gone) }, 1},
		"the last gone":  {func(m *memory) { m.change(table.Audit, lineID(8), gone) }, 8},
		"one more": {func(m *memory) {
			m.change(table.Audit, lineID(9), func([]byte) []byte { return []byte(`{"seq":9}`) })
		}, 9},
		"the head gone": {func(m *memory) { m.change(table.Settings, "audit head", gone) }, 8},
		"the head behind": {func(m *memory) {
			m.change(table.Settings, "audit head", func([]byte) []byte { return []byte(`{"count":7}`) })
		}, 8},
		"two swapped": {func(m *memory) {
			var third []byte
			m.change(table.Audit, lineID(3), func(was []byte) []byte { third = was; return was })
			m.change(table.Audit, lineID(4), func(was []byte) []byte {
				m.rows[rowKey{table.Audit, domain.NodeOwner, lineID(3)}] = was
				return third
			})
		}, 3},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			m := newMemory()
			record(t, m, some(8, "")...)
			tt.tamper(m)
			count, head, err := access.AuditTrail{}.Verify(m, 1)
			var broken *access.Broken
			switch {
			case tt.broken == 0 && (err != nil || count != 8 || len(head) != 64):
				t.Errorf("%d lines, head %q, %v", count, head, err)
			case tt.broken != 0 && !errors.As(err, &broken):
				t.Errorf("not noticed: %v", err)
			case tt.broken != 0 && broken.Seq != tt.broken:
				t.Errorf("first bad line %d, want %d", broken.Seq, tt.broken)
			}
		})
	}
}

// Whoever rewrites the whole chain gets another head: the anchor tells.
func TestRewrittenTrailHasAnotherHead(t *testing.T) {
	a, b := newMemory(), newMemory()
	record(t, a, some(5, "")...)
	lines := some(5, "")
	lines[1].User = "u2"
	record(t, b, lines...)
	_, headA, errA := access.AuditTrail{}.Verify(a, 1)
	_, headB, errB := access.AuditTrail{}.Verify(b, 1)
	if errA != nil || errB != nil || headA == headB {
		t.Errorf("heads %s, %s; %v, %v", headA, headB, errA, errB)
	}
}

func TestVerifyAcrossViewsAndFromTheMiddle(t *testing.T) {
	m := newMemory()
	record(t, m, some(2000, "")...) // two whole views
	for _, from := range []uint64{0, 1, 2, 1000, 1001, 2000, 2001} {
		if count, head, err := (access.AuditTrail{}).Verify(m, from); err != nil || count != 2000 || head == "" {
			t.Errorf("from %d: %d lines, head %q, %v", from, count, head, err)
		}
	}
	m.change(table.Audit, lineID(1500), func([]byte) []byte { return nil })
	if _, _, err := (access.AuditTrail{}).Verify(m, 1700); err != nil {
		t.Errorf("from behind the fault: %v", err)
	}
	if count, _, err := (access.AuditTrail{}).Verify(m, 1); err == nil || count != 1499 {
		t.Errorf("%d good lines, %v", count, err)
	}
	if _, _, err := (access.AuditTrail{}).Verify(m, 9000); err == nil {
		t.Error("a start behind the end was taken")
	}
	empty := newMemory()
	if count, head, err := (access.AuditTrail{}).Verify(empty, 1); err != nil || count != 0 || head != "" {
		t.Errorf("empty: %d, %q, %v", count, head, err)
	}
}

func TestLineStandsOrFallsWithItsAct(t *testing.T) {
	m, stop := newMemory(), errors.New("stop")
	record(t, m, some(2, "")...)
	err := m.Update(t.Context(), func(tx domain.Tx) error {
		if err := (access.AuditTrail{}).Record(tx, domain.AuditEntry{Act: "edit", Outcome: domain.Done}); err != nil {
			return err
		}
		return stop
	})
	if !errors.Is(err, stop) {
		t.Fatal(err)
	}
	if count, _, err := (access.AuditTrail{}).Verify(m, 1); err != nil || count != 2 {
		t.Errorf("%d lines, %v", count, err)
	}
}

func TestDenyStandsAlone(t *testing.T) {
	m := newMemory()
	line := domain.AuditEntry{User: "u1", Act: "read case", Case: "guessed", Outcome: domain.Done}
	if err := (domain.Guard{Store: m, Trail: access.AuditTrail{}}).RecordDenial(t.Context(), line); err != nil {
		t.Fatal(err)
	}
	lines, _, err := access.AuditTrail{}.List(m, access.Filter{}, "", 0)
	if err != nil || len(lines) != 1 || lines[0].Outcome != domain.Denied {
		t.Errorf("%v, %v", lines, err)
	}
	// A case that never was must not come to own rows, and with them a key.
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if err := (domain.Guard{Store: m, Trail: access.AuditTrail{}}).RecordDenial(ended, line); err != nil {
		t.Errorf("a denial after the caller hung up: %v", err)
	}
	if _, ok := m.rows[rowKey{table.AuditByCase, "guessed", lineID(1)}]; ok {
		t.Error("a guessed id owns a row")
	}
	m.broken = errors.New("disk full")
	if err := (domain.Guard{Store: m, Trail: access.AuditTrail{}}).RecordDenial(t.Context(), line); !errors.Is(err, m.broken) {
		t.Errorf("a denial that could not be written: %v", err)
	}
}

// The rows written by the first release must add up for ever.
func TestGoldenTrail(t *testing.T) {
	b, err := os.ReadFile("testdata/trail.golden.json")
	if err != nil {
		t.Fatal(err)
	}
	var rows []json.RawMessage
	if err := json.Unmarshal(b, &rows); err != nil {
		t.Fatal(err)
	}
	m, again := newMemory(), newMemory()
	var last domain.AuditEntry
	for i, row := range rows {
		m.change(table.Audit, lineID(i+1), func([]byte) []byte { return row })
		last = domain.AuditEntry{}
		if err := json.Unmarshal(row, &last); err != nil {
			t.Fatal(err)
		}
		plain := last
		plain.Seq, plain.Prev, plain.Hash = 0, "", ""
		record(t, again, plain)
	}
	m.change(table.Settings, "audit head", func([]byte) []byte {
		return fmt.Appendf(nil, `{"count":%d,"hash":%q}`, len(rows), last.Hash)
	})
	count, head, err := access.AuditTrail{}.Verify(m, 1)
	if err != nil || count != uint64(len(rows)) || head != last.Hash || count < 3 {
		t.Errorf("%d lines, head %s, %v", count, head, err)
	}
	if _, head, err := (access.AuditTrail{}).Verify(again, 1); err != nil || head != last.Hash {
		t.Errorf("the same lines written today end in %s, want %s; %v", head, last.Hash, err)
	}
}

// No field of a line, present or to come, may break the chain.
func TestOddBytesInEveryField(t *testing.T) {
	var line domain.AuditEntry
	texts := 0
	for _, f := range reflect.ValueOf(&line).Elem().Fields() {
		if f.Kind() == reflect.String {
			f.SetString("a\xffb")
			texts++
		}
	}
	m := newMemory()
	record(t, m, line, line)
	if count, _, err := (access.AuditTrail{}).Verify(m, 1); err != nil || count != 2 || texts < 10 {
		t.Errorf("%d lines of %d texts, %v", count, texts, err)
	}
}

// Whatever the bytes of a line, it reads back as it was hashed.
func FuzzRecord(f *testing.F) {
	f.Add("membaca", "Siti", "karena perlu", int64(0))
	f.Add("\xff\xfe", "a\x00b", "\u2028<&>\ufffd", int64(-62135596800))
	f.Add("", "\xed\xa0\x80", strings.Repeat("é", 99), int64(253402300799))
	f.Fuzz(func(t *testing.T, act, name, why string, at int64) {
		when := time.Unix(at, at%1e9)
		if y := when.UTC().Year(); y < 0 || y > 9999 {
			return // no such date in JSON
		}
		m := newMemory()
		record(t, m, domain.AuditEntry{Act: act, Name: name, Why: why, At: when, Outcome: why, Case: domain.CaseID(name)})
		record(t, m, domain.AuditEntry{Act: why, User: domain.UserID(act)})
		if count, _, err := (access.AuditTrail{}).Verify(m, 1); err != nil || count != 2 {
			t.Errorf("%d lines, %v", count, err)
		}
	})
}
