package integration_test

import (
	"fmt"
	"io"
	"math"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"runtime"
	"strings"
	"testing"

	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

// This test counts the allocations of the whole process, so it does not run in parallel with others.
func TestLargeDraftsCostTodayNoMemory(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	srk := nodetest.Start(t, nil, "SRK").Of("SRK")
	id := srk.Open("Ani Contoh", nil).ID
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	browser := &http.Client{Jar: jar}
	defer browser.CloseIdleConnections()
	finish := func(answer *http.Response, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		_, _ = io.Copy(io.Discard, answer.Body)
		_ = answer.Body.Close()
		if answer.StatusCode >= http.StatusMultipleChoices {
			t.Fatalf("%s: %s", answer.Request.URL.Path, answer.Status)
		}
	}
	// The least of several loads leaves out what the node does in the background meanwhile.
	allocatedFor := func(path string) uint64 {
		least := uint64(math.MaxUint64)
		for range 10 {
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			finish(browser.Get(srk.URL() + path)) //nolint:bodyclose // finish closes it
			runtime.ReadMemStats(&after)
			least = min(least, after.TotalAlloc-before.TotalAlloc)
		}
		return least
	}
	post := func(path string, fields url.Values) {
		finish(browser.PostForm(srk.URL()+path, fields)) //nolint:bodyclose // finish closes it
	}
	post("/masuk", url.Values{"login": {"worker"}, "password": {nodetest.Password}})
	saveDrafts := func(text string) {
		for i := range 199 {
			draft := url.Values{"_draf": {fmt.Sprint("draf", i)}, "text": {text}}
			if i%4 == 0 { // each of these is a task on Today, whatever its size
				draft.Set("_kasus", string(id))
			}
			post("/draf", draft)
		}
	}
	t.Logf("/ allocates %d KiB without drafts", allocatedFor("/")>>10)
	saveDrafts("x")
	besideSmall := map[string]uint64{"/": allocatedFor("/"), "/lapangan": allocatedFor("/lapangan"), "/loket": allocatedFor("/loket")}
	saveDrafts(strings.Repeat("x", 255<<10))
	for path, small := range besideSmall {
		large := allocatedFor(path)
		t.Logf("%s allocates %d KiB beside small drafts, and %d KiB beside large ones", path, small>>10, large>>10)
		if large > small+4<<20 { // the texts are 50 MiB, and those under the case 12 MiB
			t.Errorf("%s reads the drafts", path)
		}
	}
}
