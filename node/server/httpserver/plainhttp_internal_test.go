package httpserver

import (
	"bufio"
	"crypto/tls"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestPlainHTTPIsOnlyLedToHTTPS(t *testing.T) {
	issuer := httptest.NewTLSServer(nil) // its certificate is for 127.0.0.1, ::1 and example.com
	defer issuer.Close()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	pages := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "page") })
	server := newServer(staffLimits, pages, &unusedConns{}, log.New(io.Discard, "", 0))
	defer server.Close()
	go server.Serve(tls.NewListener(&redirectingListener{
		Listener:    ln,
		certificate: func() *tls.Certificate { return &issuer.TLS.Certificates[0] },
		home:        func() string { return "https://balai.test:8400" },
	}, issuer.TLS))

	for request, want := range map[string]string{
		"GET /kasus?dari=2 HTTP/1.1\r\nHost: 127.0.0.1:8400":    "307 https://127.0.0.1:8400/kasus?dari=2",
		"HEAD / HTTP/1.1\r\nHost: [::1]:8400":                   "307 https://[::1]:8400/",
		"GET / HTTP/1.0":                                        "307 https://balai.test:8400/",
		"GET /a HTTP/1.1\r\nHost: other.test":                   "307 https://balai.test:8400/a",
		"GET /a HTTP/1.1\r\nHost: 127.0.0.1:1@other.test":       "307 https://balai.test:8400/a",
		"GET http://other.test/a HTTP/1.1\r\nHost: 127.0.0.1":   "307 https://balai.test:8400/a",
		"GET //other.test/ HTTP/1.1\r\nHost: 127.0.0.1:8400":    "307 https://127.0.0.1:8400//other.test/",
		"GET /%0d%0aA:b HTTP/1.1\r\nHost: 127.0.0.1:8400":       "307 https://127.0.0.1:8400/%0D%0AA:b",
		"GET /api/v1/cases HTTP/1.1\r\nauthorization: Bearer x": "400 ",
		"POST /masuk HTTP/1.1\r\nHost: 127.0.0.1:8400":          "400 ",
		"GREET /masuk HTTP/1.1\r\nHost: 127.0.0.1:8400":         "400 ",
	} {
		conn, err := net.Dial("tcp", ln.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprint(conn, request+"\r\n\r\n")
		answer, err := http.ReadResponse(bufio.NewReader(conn), nil)
		if err != nil {
			t.Fatalf("%q: %v", request, err)
		}
		if got := fmt.Sprint(answer.StatusCode, " ", answer.Header.Get("Location")); got != want {
			t.Errorf("%q: %s", request, got)
		}
		conn.Close()
	}

	answer, err := issuer.Client().Get("http://" + ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	if page, _ := io.ReadAll(answer.Body); string(page) != "page" || answer.TLS == nil {
		t.Errorf("a browser ends at %s with %q", answer.Request.URL, page)
	}
}
