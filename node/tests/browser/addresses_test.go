package browser_test

import (
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"

	"serasi/node/tests/nodetest"
)

var namedHole = regexp.MustCompile(`\{\w+\}`)

// The list lacks one form of the first release, which is gone on purpose: an admin sets nobody's password.
// An address must be served by a route of its own: a wider one, such as /kasus/{id}, would take it for an id.
func TestOldAddressesAreStillServed(t *testing.T) {
	t.Parallel()
	b, served := nodetest.Start(t, nil, "SRK").Of("SRK"), map[string]bool{}
	for _, r := range b.Routes() {
		served[r.Method+" "+namedHole.ReplaceAllString(r.Path, "{}")] = r.Open || r.PublicPort
	}
	list, err := os.ReadFile("testdata/addresses.txt")
	if err != nil {
		t.Fatal(err)
	}
	c := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	defer c.CloseIdleConnections()
	for _, line := range strings.Split(strings.TrimSpace(string(list)), "\n")[1:] {
		open, found := served[line]
		if !found {
			t.Errorf("%s is not served any more", line)
		}
		if !found || open { // what needs no account may well answer that it knows no such id
			continue
		}
		method, path, _ := strings.Cut(strings.NewReplacer("{}", strings.Repeat("a", 32), "{$}", "").Replace(line), " ")
		req, err := http.NewRequestWithContext(t.Context(), method, b.URL()+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Referer", b.URL()+"/")
		resp, err := c.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		if resp.Body.Close(); resp.StatusCode == http.StatusNotFound || resp.StatusCode == http.StatusMethodNotAllowed {
			t.Errorf("%s: %d", line, resp.StatusCode)
		}
	}
}
