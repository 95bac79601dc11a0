package medchart_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"serasi/testdata/long"
)

// breaks each disable one part of a rule. Those with q.judged leave the flags alone, so that an offer must give them away.
var breaks = []struct {
	rule            int
	file, old, with string
}{
	{1, "holds.go", "flags, _ = q.holds()", ""},
	{1, "entries.go", "return compareWriting(a, b) == 0", "return false"},
	{2, "entries.go", "return cmp.Compare(a.at, b.at)", "return compareWriting(a, b)"},
	{2, "entries.go", "uncertain = max(uncertain, e.at)", ""},
	{3, "open.go", "d.at < o.askedFrom", "d.at < now-12*hour"},
	{3, "open.go", " || got == notGiven && d.IsRare()", ""},
	{4, "line.go", "o.endAt(later.start)", "o.endAt(c.boundary(later.step, later.written))"},
	{5, "holds.go", "q.at < afterGap", "q.judged != nil && q.at < afterGap"},
	{5, "holds.go", "q.at < belowMaximum", "q.judged != nil && q.at < belowMaximum"},
	{5, "holds.go", "q.at > dueAt+o.window()", "q.judged != nil && q.at > dueAt+o.window()"},
	{6, "clock.go", "min(t, sameReading) <=", "t <="},
	{6, "holds.go", "c.isAwayNow(q.at) || ", ""},
	{6, "absences.go", " && !c.hadDoseDuring(a.Period)", ""},
	{6, "open.go", " || d.isReopened(now)", ""},
	{5, "holds.go", " && q.due.isLatest(q.at, q.known())", ""},
	{2, "entries.go", "last.Own = own.asLastDose()", ""},
	{6, "holds.go", "add(care.HoldReturn, ", "add(care.HoldReturn, q.judged != nil && "},
	{7, "holds.go", "len(q.unseenAllergies()) > 0", "q.judged != nil && len(q.unseenAllergies()) > 0"},
	{7, "holds.go", "len(q.unseenStops()) > 0", "q.judged != nil && len(q.unseenStops()) > 0"},
	{7, "holds.go", "if q.isBrought()", "if q.judged != nil && q.isBrought()"},
	{7, "line.go", "return o.hasSeen(stop.by)", "return o.written > stop.by.written"},
	{8, "holds.go", "if q.hasDuplicate(dueAt)", "if q.judged != nil && q.hasDuplicate(dueAt)"},
	{8, "holds.go", "return ordered > 0 && (", "return ordered < 0 && ("},
	{8, "holds.go", "ordered <= wholeDay ||", "true ||"},
}

func TestTheCheckerNoticesEachBrokenRule(t *testing.T) {
	long.ProofOnly(t)
	for _, b := range breaks {
		t.Run(fmt.Sprint("rule ", b.rule), func(t *testing.T) {
			t.Parallel()
			source, err := os.ReadFile(b.file)
			if err != nil || strings.Count(string(source), b.old) != 1 {
				t.Fatalf("%s does not have %q once: %v", b.file, b.old, err)
			}
			broken := writeTemp(t, []byte(strings.Replace(string(source), b.old, b.with, 1)))
			overlay, _ := json.Marshal(map[string]any{"Replace": map[string]string{b.file: broken}})
			run := exec.Command("go", "test", "-vet=off", "-overlay", writeTemp(t, overlay), "-run", "^TestTheRulesHoldInRandomHistories$")
			if out, _ := run.CombinedOutput(); !strings.Contains(string(out), "[rule ") {
				t.Errorf("with %q in place of %q:\n%s", b.with, b.old, out)
			}
		})
	}
}

func writeTemp(t *testing.T, content []byte) string {
	name := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(name, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}
