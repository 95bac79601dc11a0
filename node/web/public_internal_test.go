package web

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/web/parts/paths"
)

// A request without a turn would leave every goroutine blocked, which fails the test.
func TestSlowVisitorsTakeNoTurnsFromOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		site := inTurns(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/meja/masuk" {
				<-t.Context().Done()
			}
		}))
		post := func(from, path string, body io.Reader) int {
			r, w := httptest.NewRequest(http.MethodPost, path, body), httptest.NewRecorder()
			r.RemoteAddr, r.ContentLength = from, MaxProof
			site.ServeHTTP(w, r)
			return w.Code
		}
		slow, sender := io.Pipe()
		defer func() { _ = sender.Close() }()
		for range 20 {
			go post("192.0.2.1:0", "/v", slow)
			go post("192.0.2.1:0", "/meja/masuk", nil)
		}
		synctest.Wait()
		began := time.Now()
		for _, path := range []string{"/v", "/meja", paths.Status} {
			if status := post("192.0.2.2:0", path, nil); status != http.StatusOK {
				t.Errorf("%s: %d", path, status)
			}
		}
		if took := time.Since(began); took != statusTime {
			t.Errorf("the answer to a code took %v", took)
		}
	})
}
