package health

import (
	stdflag "flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"text/template"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/nodetest/guidepage"
)

var update = stdflag.Bool("update", false, "rewrite health-codes.md and metrics.md in deploy/guide/reference")

// The template gives each code's meaning, and the checks give all other columns. It must list each code exactly once.
func TestHealthPageIsCurrent(t *testing.T) {
	unlisted := map[string]string{} // the columns after the meaning, by code
	for _, c := range checks {
		severity := string(c.severity)
		if c.after > 0 {
			severity += ", after " + guidepage.Duration(c.after)
		}
		unlisted[c.code] = " | " + severity
	}
	for _, c := range reminders {
		unlisted[c.code] = ""
	}
	for _, item := range requirements {
		applies := "every node"
		if item.needsCase {
			applies = "nodes with cases"
		}
		unlisted[string(item.id)] = " | " + item.title + " | " + applies
	}
	row := func(code, meaning string, values ...any) (string, error) {
		columns, ok := unlisted[code]
		if !ok {
			return "", fmt.Errorf("%s is not a code, or is listed twice", code)
		}
		delete(unlisted, code)
		return fmt.Sprintf("| `%s` | %s%s |", code, fmt.Sprintf(meaning, values...), columns), nil
	}
	periods := map[string]string{}
	for name, period := range map[string]time.Duration{
		"backupAgeMost": backupAgeMost, "provenAgeMost": provenAgeMost, "signInSkew": signInSkew,
		"waitsLong": waitsLong, "waitsTooLong": waitsTooLong, "lease": lease, "copyAgeMost": copyAgeMost,
	} {
		periods[name] = guidepage.Duration(period)
	}
	guidepage.Check(t, "reference/health-codes.md", template.FuncMap{"code": row}, periods, *update)
	if len(unlisted) > 0 {
		t.Errorf("add to testdata/health-codes.md.tmpl: %v", slices.Sorted(maps.Keys(unlisted)))
	}
}

func TestEveryCriticalCodeHasWordsForAnAlert(t *testing.T) {
	codes := []string{"clock.apart", "group.unanswered", "keeper.newer", "ledger.replaced", "revocation.failed"} // critical in some findings
	for _, c := range checks {
		if c.severity == Grave {
			codes = append(codes, c.code)
		}
	}
	for _, code := range append(codes, slices.Collect(maps.Keys(seenOfOthers))...) {
		words, step := EventCause(code).Words(), EventCause(code).FirstStep()
		if seenOfOthers[code] == Mild {
			continue
		}
		if strings.HasPrefix(words, "health check") || domain.Indonesian.Words(words) == words || domain.Indonesian.Words(step) == step {
			t.Errorf("%s: %q, %q", code, words, step)
		}
	}
}
