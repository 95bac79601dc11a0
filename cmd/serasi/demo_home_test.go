package main

import (
	"errors"
	"net/url"
	"regexp"
	"testing"

	"serasi/cmd/serasi/internal/bench"
	"serasi/cmd/serasi/internal/demo"
)

// openPrintedAddresses visits what the demo has printed for people without an account of staff.
func openPrintedAddresses(t *testing.T, printed, password string) {
	t.Helper()
	find := func(pattern string) string {
		found := regexp.MustCompile(pattern).FindString(printed)
		if found == "" {
			t.Fatalf("the demo does not print %s", pattern)
		}
		return found
	}
	const host = `http://127\.0\.0\.1:\d+`
	b, ctx := bench.NewBrowsers("", 1)[0], t.Context()
	defer b.CloseIdleConnections()
	err := errors.Join(
		b.Open(ctx, find(host+"/minta"), nil, "Minta bantuan"),
		b.Open(ctx, find(host+"/status"), url.Values{"code": {find(`[0-9A-Z]{4}( [0-9A-Z]{4}){3}`)}}, "Kami menunggu Anda"),
		b.Open(ctx, find(host+"/layar"), nil, `class="wall`),
		b.Open(ctx, find(host+"/meja")+"/masuk", url.Values{"login": {demo.PartnerLogin}, "password": {password}}, "SLRT Contoh"),
	)
	if err != nil {
		t.Error(err)
	}
	var tasks struct{ Total int }
	if err := bench.CallFHIR(ctx, demo.FreshConnections, find(`serasi_mitra_\w+`), find(host+"/fhir/Task"), "", &tasks); err != nil || tasks.Total != 1 {
		t.Errorf("the hospital's token finds %d referrals: %v", tasks.Total, err)
	}
}
