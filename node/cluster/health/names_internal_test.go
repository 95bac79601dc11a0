package health

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil/promlint"
)

// This is the check of "promtool check metrics". Only released names that have a successor may fail it.
func TestMetricsAreNamedByTheConventions(t *testing.T) {
	list, err := os.ReadFile("metrics.txt")
	if err != nil {
		t.Fatal(err)
	}
	var page strings.Builder
	for _, m := range regexp.MustCompile(`(?m)^(\w+)\S* (\w+): (.*)$`).FindAllStringSubmatch(string(list), -1) {
		sample := m[1] + map[string]string{"summary": "_count", "histogram": "_count"}[m[2]]
		fmt.Fprintf(&page, "# HELP %s %s\n# TYPE %s %s\n%s 0\n", m[1], m[3], m[1], m[2], sample)
	}
	successors := map[string]string{string(AloneDays): string(AloneSeconds)}
	for _, x := range libraries {
		successors[x.name], _ = conventional(x.name, x.kind, x.help)
	}
	problems, err := promlint.New(strings.NewReader(page.String())).Lint()
	if err != nil || len(problems) == 0 {
		t.Fatalf("not even the old names are noticed: %v", err)
	}
	for _, p := range problems {
		if !strings.Contains(page.String(), "# TYPE "+successors[p.Metric]+" ") {
			t.Errorf("%s: %s", p.Metric, p.Text)
		}
	}
}
