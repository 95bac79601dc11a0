package health

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"text/template"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil/promlint"

	"serasi/node/tests/nodetest/guidepage"
)

// dashboardNames are the names of Raft and memberlist that stay, because installed dashboards use them.
var dashboardNames = []string{
	"memberlist_health_score", "memberlist_msg_suspect", "raft_commitTime", "raft_rpc_appendEntries_storeLogs",
	"raft_transition_heartbeat_timeout", "raft_transition_leader_lease_timeout",
}

// allMetrics returns every metric that a node can export, sorted by name, without those of Go and the process.
func allMetrics(t *testing.T) (all []guidepage.Metric) {
	t.Helper()
	ofReadings := slices.Clone(declarations)
	for name, text := range help {
		ofReadings = append(ofReadings, declaration{name: string(name), help: text})
	}
	for _, d := range ofReadings {
		m := guidepage.Metric{Name: d.name, Type: "gauge", Labels: slices.Sorted(slices.Values(d.labels)), Help: d.help}
		if strings.HasSuffix(d.name, "_total") {
			m.Type = "counter"
		}
		all = append(all, m)
	}
	families, err := NewMeter().registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, family := range families {
		m := guidepage.Metric{Name: family.GetName(), Type: strings.ToLower(family.GetType().String()), Help: family.GetHelp()}
		for _, label := range family.GetMetric()[0].GetLabel() {
			m.Labels = append(m.Labels, label.GetName())
		}
		if !guidepage.IsRuntimeMetric(m.Name) {
			all = append(all, m)
		}
	}
	slices.SortFunc(all, func(a, b guidepage.Metric) int { return strings.Compare(a.Name, b.Name) })
	return all
}

// Each table of the template takes the metrics with its prefixes that no earlier table has taken.
func TestMetricsPageIsCurrent(t *testing.T) {
	unlisted := allMetrics(t)
	table := func(prefixes ...string) string {
		rows := []string{"| metric | type | labels | meaning |", "|---|---|---|---|"}
		var others []guidepage.Metric
		for _, m := range unlisted {
			if slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(m.Name, prefix) }) {
				rows = append(rows, m.Row())
			} else {
				others = append(others, m)
			}
		}
		unlisted = others
		return strings.Join(rows, "\n")
	}
	guidepage.Check(t, "reference/metrics.md", template.FuncMap{"table": table}, nil, *update)
	if len(unlisted) > 0 {
		t.Errorf("no table of testdata/metrics.md.tmpl takes %v", unlisted)
	}
}

// This is the check of "promtool check metrics". Only names that the released dashboard uses may fail it.
func TestMetricsAreNamedByTheConventions(t *testing.T) {
	var page strings.Builder
	for _, m := range allMetrics(t) {
		if !strings.HasPrefix(m.Name, "serasi_") && !slices.Contains(dashboardNames, m.Name) {
			t.Errorf("%s lacks the prefix serasi_", m.Name)
		}
		sample := m.Name + map[string]string{"summary": "_count", "histogram": "_count"}[m.Type]
		fmt.Fprintf(&page, "# HELP %s %s\n# TYPE %s %s\n%s 0\n", m.Name, m.Help, m.Name, m.Type, sample)
	}
	problems, err := promlint.New(strings.NewReader(page.String())).Lint()
	if err != nil {
		t.Fatal(err)
	}
	if len(problems) == 0 {
		t.Fatal("not even the dashboard's names are noticed")
	}
	for _, p := range problems {
		if p.Metric != string(AloneDays) && !slices.Contains(dashboardNames, p.Metric) {
			t.Errorf("%s: %s", p.Metric, p.Text)
		}
	}
}

func TestNoTwoMetricsShareANameOrAMeaning(t *testing.T) {
	spelling := regexp.MustCompile(`^serasi_|_(total|seconds)$|_`)
	firstWith := map[string]string{}
	for _, m := range allMetrics(t) {
		bareName := spelling.ReplaceAllString(strings.ToLower(m.Name), "")
		for _, trait := range []string{bareName, m.Help} {
			if first, isTaken := firstWith[trait]; isTaken {
				t.Errorf("%s repeats %s", m.Name, first)
			}
			firstWith[trait] = m.Name
		}
	}
}

func TestALibrarysFigureIsExportedOnceAndInTheUnitOfItsName(t *testing.T) {
	for _, x := range libraries {
		sink, registry := newLibrarySink(), prometheus.NewRegistry()
		registry.MustRegister(sink)
		sink.hear(x.kind, []string{x.key}, 2000)
		families, err := registry.Gather()
		if err != nil {
			t.Fatal(err)
		}
		got := map[string]float64{}
		for _, family := range families {
			m := family.GetMetric()[0]
			if v := m.GetCounter().GetValue() + m.GetGauge().GetValue() + m.GetSummary().GetSampleSum(); v != 0 {
				got[family.GetName()] = v
			}
		}
		want := map[string]float64{x.name: 2000}
		if strings.HasSuffix(x.name, "_seconds") {
			want[x.name] = 2
		}
		if !maps.Equal(got, want) {
			t.Errorf("2000 of %s is exported as %v, want %v", x.key, got, want)
		}
	}
}
