package integration_test

import (
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// A homeBrowser keeps cookies and, like a real one, sends them to every port of a host.
type homeBrowser struct {
	t *testing.T
	*http.Client
}

func newHomeBrowser(t *testing.T) homeBrowser {
	jar, _ := cookiejar.New(nil)
	return homeBrowser{t, &http.Client{Transport: virtual.Transport(t), Jar: jar}}
}

func (b homeBrowser) send(method, address string, form url.Values) (status int, page string) {
	b.t.Helper()
	req, err := http.NewRequestWithContext(b.t.Context(), method, address, strings.NewReader(form.Encode()))
	if err != nil {
		b.t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	resp, err := b.Do(req)
	if err != nil {
		b.t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	body, _ := io.ReadAll(resp.Body)
	return resp.StatusCode, string(body)
}

func TestNothingOfStaffAnswersAtThePublicPort(t *testing.T) {
	virtual.Test(t, testNothingOfStaffAnswersAtThePublicPort)
}

func testNothingOfStaffAnswersAtThePublicPort(t *testing.T) {
	srk := nodetest.Start(t, nil, "SRK").Of("SRK")
	public, head := srk.PublicURL(), newHomeBrowser(t)
	_, page := head.send("POST", srk.URL()+"/masuk", url.Values{"login": {"head"}, "password": {nodetest.Password}})
	if !strings.Contains(page, `href="/akun"`) {
		t.Fatal("the head is not signed in")
	}
	routes := []string{"GET /metrics", "GET /healthz", "GET /api/v1/openapi.json", "GET /masuk", "POST /masuk", "GET /awal"}
	for _, r := range srk.Routes() {
		if !r.Open && r.Path != "/{$}" { // the public port has a first page of its own
			routes = append(routes, r.Method+" "+pathPart.ReplaceAllString(r.Path, "1"))
		}
	}
	if len(routes) < 150 {
		t.Fatalf("found only %d routes", len(routes))
	}
	for _, route := range routes {
		method, path, _ := strings.Cut(route, " ")
		if status, _ := head.send(method, public+path, nil); status != http.StatusNotFound {
			t.Errorf("%s: %d", route, status)
		}
	}
	for _, path := range []string{"/", "/layanan", "/v", "/balas"} {
		if status, page := head.send("GET", public+path, nil); status != http.StatusOK || strings.Contains(page, `href="/akun"`) {
			t.Errorf("%s: %d, or it shows the head's menu", path, status)
		}
	}
	if _, page := head.send("POST", public+"/balas", url.Values{"code": {strings.Repeat("A", 65<<10)}}); !strings.Contains(page, "terlalu besar") {
		t.Error("a form of 65 KiB was read")
	}
}

func TestOnlyTheHeadOpensThePublicPort(t *testing.T) {
	virtual.Test(t, testOnlyTheHeadOpensThePublicPort)
}

func testOnlyTheHeadOpensThePublicPort(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	srk := c.Of("SRK")
	address := func() string {
		port, err := srk.As("admin").GetPublicPort(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return port.Address
	}
	for _, login := range []string{"admin", "supervisor", "worker", "desk", "dpo"} {
		_, err := srk.As(login).SwitchPublicPort(t.Context(), client.PortSwitchBody{On: true})
		if !client.IsStatus(err, http.StatusForbidden) || address() != "" {
			t.Fatalf("%s: %v", login, err)
		}
	}
	srk.PublicURL()
	c.Kill("SRK")
	srk.Start()
	c.WaitFor("the port to open after a restart", func() bool { return address() != "" })
	if _, err := srk.As("head").SwitchPublicPort(t.Context(), client.PortSwitchBody{}); err != nil || address() != "" {
		t.Fatalf("still open: %v", err)
	}
	c.Check()
}
