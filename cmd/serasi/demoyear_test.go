package main

import (
	"path/filepath"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/testdata/long"
)

func TestTheDemoWithAYearOfHistory(t *testing.T) {
	long.ProofOnly(t)
	dir := filepath.Join(t.TempDir(), "demo")
	_, stop := playDemo(t, demo.Options{Dir: dir, Year: true})
	at := readDemo(t, dir)
	readStories(t, at)
	head := client.Client{URL: at.Nodes[0].URL, Token: at.Nodes[0].Tokens[demo.Head]}
	months, err := head.ListReports(t.Context(), client.ListReportsQuery{})
	if err != nil || len(months.Items) != 13 {
		t.Fatalf("%d months: %v", len(months.Items), err)
	}
	for back, m := range months.Items {
		if m.Closing < 520 || m.Closing > 680 || (m.Signed != nil) != (back > 1) {
			t.Errorf("%s: %d people, signed: %t", m.Month, m.Closing, m.Signed != nil)
		}
	}
	moved, err := head.GetFlows(t.Context(), client.GetFlowsQuery{By: "month"})
	if err != nil {
		t.Fatal(err)
	}
	if len(moved.Periods) != 12 {
		t.Errorf("the referrals of all balai have %d months", len(moved.Periods))
	}
	for _, month := range moved.Periods[1:] { // the first may have only a few days
		if month.Offered.Low == 0 {
			t.Errorf("nobody was offered in the month from %s", month.From)
		}
	}
	stop()

	var again screen
	if code := run(t.Context(), []string{"demo", "--dir", dir, "--year", "--once"}, strings.NewReader(""), &again, &again); code != 0 {
		t.Fatalf("the second start ends with %d:\n%s", code, &again)
	}
}
