package simulatedyear

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/office/report"
	"serasi/node/server/bench/simyear"
	"serasi/node/server/bench/simyear/truth"
	"serasi/testdata/long"
)

// unchecked are the figures of the report for which nothing happens in the year, and why.
var unchecked = map[string]string{
	"budget":    "typed in, not computed",
	"physical":  "typed in, not computed",
	"obstacles": "typed in, not computed",
	"reunions":  "the year has no tracing between balai; the tests of node/cases/familytracing count a reunion",
}

// A figure that is 0 all year would match whatever the report does.
func TestEveryFigureOccursWithEverySeed(t *testing.T) {
	long.Test(t)
	for seed := range uint64(40) {
		year := simyear.Generate(seed, wholeYear, simyear.Small()...)
		periods := []truth.Period{wholeYear}
		for i := range 12 {
			periods = append(periods, wholeYear.First.Month(i))
		}
		occurs := map[string]bool{}
		for _, b := range year.Balai {
			for _, p := range periods {
				for code, value := range year.Report(b, p, truth.Never) {
					occurs[code] = occurs[code] || value > 0
				}
			}
		}
		for _, figure := range report.Indicators() {
			if _, listed := unchecked[figure.Code]; listed == occurs[figure.Code] {
				t.Errorf("seed %d: %s must either occur in the year or be listed as unchecked", seed, figure.Code)
			}
		}
	}
}

// compare looks at every figure, and at every cell of the breakdowns.
func (r *run) compare(got client.Report, want truth.Figures) {
	r.Helper()
	shown := truth.Figures{}
	var wrong []string
	for _, f := range got.Figures {
		shown[f.Code] = f.Value
		indicator, _ := report.IndicatorOf(f.Code)
		if _, exists := want[f.Code]; indicator.Unit == "%" && f.Known != exists {
			wrong = append(wrong, fmt.Sprintf("%s is known: %t", f.Code, f.Known))
		}
	}
	for _, table := range got.Breakdowns {
		for _, row := range table.Rows {
			for column, n := range map[string]int{
				"opening": row.Opening, "in": row.In, "out": row.Out, "closing": row.Closing, "movedIn": row.MovedIn, "movedOut": row.MovedOut,
			} {
				shown[table.By+"/"+row.Group+"/"+column] = float64(n)
			}
		}
	}
	all := maps.Clone(shown)
	maps.Copy(all, want)
	for _, code := range slices.Sorted(maps.Keys(all)) {
		if shown[code] != want[code] {
			wrong = append(wrong, fmt.Sprintf("%s is %v, truly %v", code, shown[code], want[code]))
		}
	}
	if len(wrong) > 0 {
		r.Errorf("%s %s: %s", got.Balai, got.Month, strings.Join(wrong, "; "))
	}
}
