package integration_test

import (
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// The token in the data folder allows questions about the node and the federation, and no
// other REST call.
func TestReaderOfTheFolderOnlyAsks(t *testing.T) { virtual.Test(t, testReaderOfTheFolderOnlyAsks) }

func testReaderOfTheFolderOnlyAsks(t *testing.T) {
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	reader := virtual.Client(t)
	token, err := os.ReadFile(filepath.Join(b.Dir, "status.token"))
	if err != nil {
		t.Fatal(err)
	}
	var d struct {
		Paths map[string]map[string]struct{ Security []any }
	}
	nodetest.ReadOpenAPI(b, &d)
	var opened []string
	for _, path := range slices.Sorted(maps.Keys(d.Paths)) {
		for method, op := range d.Paths[path] {
			if len(op.Security) == 0 {
				continue // for everybody
			}
			address := regexp.MustCompile(`\{\w+\}`).ReplaceAllString(path, "SRK")
			req, err := http.NewRequest(strings.ToUpper(method), b.URL()+address, nil)
			if err != nil {
				t.Fatal(err)
			}
			req.Header.Set("Authorization", "Bearer "+strings.TrimSpace(string(token)))
			resp, err := reader.Do(req)
			if err != nil {
				t.Fatal(err)
			}
			_ = resp.Body.Close()
			if resp.StatusCode != http.StatusUnauthorized {
				opened = append(opened, method+" "+path)
			}
		}
	}
	slices.Sort(opened)
	want := []string{
		"get /api/v1/federation", "get /api/v1/health", "get /api/v1/members", "get /api/v1/membership", "get /api/v1/node/log",
		"get /api/v1/node/plan", "get /api/v1/node/status", "get /api/v1/releases", "get /api/v1/watch", "get /api/v1/watch/events",
		"get /metrics",
	}
	if !slices.Equal(opened, want) {
		t.Errorf("it opens %q, want %q", opened, want)
	}
}
