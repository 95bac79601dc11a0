package pages_test

import (
	"net/http"
	"testing"

	"serasi/node/tests/webtest"
)

func TestHSTSIsTheOperatorsChoice(t *testing.T) {
	for on, want := range map[bool]string{false: "max-age=0", true: "max-age=31536000"} {
		w := webtest.New(t, func(c *webtest.Config) { c.Secure, c.HSTS = true, on })
		if got := w.Get("/masuk").Header.Get("Strict-Transport-Security"); got != want {
			t.Errorf("with hsts %v: %q", on, got)
		}
	}
}

func TestARefusedEncodingIsNotSent(t *testing.T) {
	w := webtest.New(t)
	for _, path := range []string{"/masuk", webtest.Between(w.Get("/masuk").HTML, `script src="`, `"`)} {
		req := w.Request(path, nil)
		req.Method, req.Body, req.ContentLength = http.MethodGet, nil, 0
		req.Header.Set("Accept-Encoding", "identity, gzip;q=0, br; q=0.0")
		if got := w.Do(req).Header.Get("Content-Encoding"); got != "" {
			t.Errorf("%s comes as %s", path, got)
		}
	}
}
