package integration_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/api/staffapi"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// Every account reads the status. A count that rose with a secret case would tell when such a person came.
func TestNobodyCountsTheSecretCases(t *testing.T) { virtual.Test(t, testNobodyCountsTheSecretCases) }

func testNobodyCountsTheSecretCases(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	counts := func(open int, inMetrics string) {
		t.Helper()
		var s staffapi.Status
		c.WaitFor("a whole index", func() bool {
			srk.Must("desk", http.MethodGet, "/node/status", nil, &s)
			return s.Indexed
		})
		if s.Cases["open"] != open {
			t.Errorf("the status counts %v, want %d open", s.Cases, open)
		}
		for _, metric := range []string{`serasi_cases{state="open"} `, "serasi_search_indexed_cases "} {
			if !strings.Contains(string(srk.Metrics()), "\n"+metric+inMetrics+"\n") {
				t.Errorf("%sis not %s", metric, inMetrics)
			}
		}
	}
	let(srk, "HIV")
	srk.Open("Sri Rahayu", map[string]any{"secrecy": []string{"HIV"}})
	counts(0, "0")
	srk.Open("Paimin", nil)
	counts(1, "1")
	c.Check()
}
