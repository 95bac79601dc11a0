package integration_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/guidepage"
	"serasi/node/tests/nodetest/virtual"
)

// A running node exports exactly the metrics of the guide's page, against which the alert rules and the dashboard are checked.
func TestMetricsAreDocumented(t *testing.T) { virtual.Test(t, testMetricsAreDocumented) }

func testMetricsAreDocumented(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA", "BTR", "BKS")
	b := c.Of("SRK")
	b.Offer(b.Open("Ani Contoh", nil).ID, "MGL", nil)
	var page string
	c.WaitFor("an open handoff to be counted, and the way to the other to be measured", func() bool {
		page = string(b.Metrics())
		return strings.Contains(page, "serasi_handoffs_open{") && strings.Contains(page, "serasi_peer_round_trip_seconds{")
	})
	exported := exportedMetrics(page)
	for _, want := range guidepage.Metrics(t) {
		if got, isExported := exported[want.Name]; !isExported {
			t.Errorf("the node does not export %s", want.Name)
		} else if got.Row() != want.Row() {
			t.Errorf("the node exports\n%s\nand metrics.md says\n%s", got.Row(), want.Row())
		}
		delete(exported, want.Name)
	}
	for name := range exported {
		if !guidepage.IsRuntimeMetric(name) {
			t.Errorf("metrics.md lacks %s", name)
		}
	}
	ofLibraries := []string{
		"serasi_raft_apply_total", "raft_commitTime_count", "serasi_memberlist_msg_alive_total", "go_memstats_heap_alloc_bytes",
	}
	for _, name := range ofLibraries {
		if !regexp.MustCompile(`(?m)^` + name + ` [1-9]`).MatchString(page) {
			t.Errorf("%s is missing or zero", name)
		}
	}
	if leaks := nodetest.Leaks([]byte(page), "Contoh", "kata sandi"); len(leaks) > 0 {
		t.Errorf("the metrics name %v", leaks)
	}
}

// exportedMetrics reads a scrape. It takes the labels of a metric from its first series.
func exportedMetrics(page string) map[string]guidepage.Metric {
	family := regexp.MustCompile(`(?m)^# HELP (\w+) (.*)\n# TYPE \w+ (\w+)\n(.*)$`)
	label := regexp.MustCompile(`(\w+)="[^"]*"`)
	all := map[string]guidepage.Metric{}
	for _, found := range family.FindAllStringSubmatch(page, -1) {
		m := guidepage.Metric{Name: found[1], Help: found[2], Type: found[3]}
		for _, pair := range label.FindAllStringSubmatch(found[4], -1) {
			if pair[1] != "le" {
				m.Labels = append(m.Labels, pair[1])
			}
		}
		slices.Sort(m.Labels)
		all[m.Name] = m
	}
	return all
}
