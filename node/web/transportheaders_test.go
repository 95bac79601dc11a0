package web_test

import (
	"net/http"
	"testing"

	"serasi/node/web"
)

func TestHSTSIsTheOperatorsChoice(t *testing.T) {
	for on, want := range map[bool]string{false: "max-age=0", true: "max-age=31536000"} {
		w := newWorld(t, func(c *web.Config) { c.Secure, c.HSTS = true, on })
		if got := w.get("/masuk").Header.Get("Strict-Transport-Security"); got != want {
			t.Errorf("with hsts %v: %q", on, got)
		}
	}
}

func TestARefusedEncodingIsNotSent(t *testing.T) {
	w := newWorld(t)
	for _, path := range []string{"/masuk", between(w.get("/masuk").body, `script src="`, `"`)} {
		req := w.request(path, nil)
		req.Method, req.Body, req.ContentLength = http.MethodGet, nil, 0
		req.Header.Set("Accept-Encoding", "identity, gzip;q=0, br; q=0.0")
		if got := w.do(req).Header.Get("Content-Encoding"); got != "" {
			t.Errorf("%s comes as %s", path, got)
		}
	}
}
