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

	"serasi/node/client"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// The token in the data folder allows questions about the node and the federation, and no
// other REST call.
func TestReaderOfTheFolderOnlyAsks(t *testing.T) { virtual.Test(t, testReaderOfTheFolderOnlyAsks) }

func tokenIn(t *testing.T, b *nodetest.Balai, file string) string {
	t.Helper()
	token, err := os.ReadFile(filepath.Join(b.Dir, file))
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(token))
}

// callsOpenTo returns the calls that need a token, and take this one.
func callsOpenTo(t *testing.T, b *nodetest.Balai, token string) []string {
	reader := virtual.Client(t)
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
			req.Header.Set("Authorization", "Bearer "+token)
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
	return opened
}

func testReaderOfTheFolderOnlyAsks(t *testing.T) {
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	opened := callsOpenTo(t, b, tokenIn(t, b, "status.token"))
	want := []string{
		"get /api/v1/federation", "get /api/v1/health", "get /api/v1/members", "get /api/v1/membership", "get /api/v1/node/log",
		"get /api/v1/node/plan", "get /api/v1/node/status", "get /api/v1/releases", "get /api/v1/watch", "get /api/v1/watch/events",
		"get /metrics",
	}
	if !slices.Equal(opened, want) {
		t.Errorf("it opens %q, want %q", opened, want)
	}
}

func TestRootAtTheServerOnlySetsUpAndUpgrades(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		b := nodetest.Start(t, nil, "SRK").Of("SRK")
		token := tokenIn(t, b, "machine.token")
		root := &client.Client{URL: b.URL(), HTTP: virtual.Client(t), Token: token}
		if _, err := root.Invite(t.Context(), client.InviteInput{Code: "MGL"}); err != nil {
			t.Fatal(err)
		}
		var trail client.Page[struct{ Name, Via, Act string }]
		b.Must("head", http.MethodGet, "/audit?limit=100", nil, &trail)
		if !slices.ContainsFunc(trail.Items, func(line struct{ Name, Via, Act string }) bool {
			return line.Name == "root" && line.Via == "machine" && strings.Contains(line.Act, "invite")
		}) {
			t.Errorf("the audit trail does not say that root has invited: %v", trail.Items)
		}

		asks := callsOpenTo(t, b, tokenIn(t, b, "status.token"))
		opened := slices.DeleteFunc(callsOpenTo(t, b, token), func(call string) bool { return slices.Contains(asks, call) })
		want := []string{
			"delete /api/v1/invitations/{code}", "get /api/v1/directory/own", "get /api/v1/ledger/events", "get /api/v1/ledger/head",
			"get /api/v1/node/backups", "post /api/v1/circulars/signatures", "post /api/v1/federation/officer-names",
			"post /api/v1/invitations", "post /api/v1/motions", "post /api/v1/motions/signatures", "post /api/v1/node/backups",
			"post /api/v1/releases/pieces", "post /api/v1/releases/signatures", "put /api/v1/directory/own",
			"put /api/v1/directory/own/identity", "put /api/v1/node/plan/hours",
		}
		if !slices.Equal(opened, want) {
			t.Errorf("it opens %q, want %q", opened, want)
		}
	})
}
