package guidepage

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// A Metric is a row of the guide's page of metrics.
type Metric struct {
	Name, Type string
	Labels     []string // sorted, and without the label le of a histogram
	Help       string
}

// Row writes the metric as the page has it.
func (m Metric) Row() string {
	return fmt.Sprintf("| `%s` | %s | %s | %s |", m.Name, m.Type, strings.Join(m.Labels, ", "), m.Help)
}

var metricRow = regexp.MustCompile("(?m)^\\| `(\\w+)` \\| (\\w+) \\| ([^|]*) \\| (.+) \\|$")

// Metrics reads the guide's page of metrics.
func Metrics(t *testing.T) (all []Metric) {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(moduleRoot(t), "deploy", "guide", "reference", "metrics.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range metricRow.FindAllStringSubmatch(string(page), -1) {
		labels := strings.Fields(strings.ReplaceAll(row[3], ",", ""))
		all = append(all, Metric{Name: row[1], Type: row[2], Labels: labels, Help: row[4]})
	}
	if len(all) == 0 {
		t.Fatal("metrics.md lists no metric")
	}
	return all
}

// IsRuntimeMetric reports whether Prometheus's Go client defines the metric. The page does not list those.
func IsRuntimeMetric(name string) bool {
	return strings.HasPrefix(name, "go_") || strings.HasPrefix(name, "process_")
}
