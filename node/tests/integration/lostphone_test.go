package integration_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestReportingAPhoneLostEndsItsOwnersSessions(t *testing.T) {
	virtual.Test(t, testReportingAPhoneLostEndsItsOwnersSessions)
}

func testReportingAPhoneLostEndsItsOwnersSessions(t *testing.T) {
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	b.AllowFieldWork()
	phone := b.TakeAlong("worker", b.Open("Paimin", nil).ID)
	signIn := func(login string) (isSignedIn func() bool) {
		browser := newHomeBrowser(t)
		browser.send("POST", b.URL()+"/masuk", url.Values{"login": {login}, "password": {nodetest.Password}})
		return func() bool {
			_, page := browser.send("GET", b.URL()+"/", nil)
			return strings.Contains(page, `href="/akun"`)
		}
	}
	owner, colleague := signIn("worker"), signIn("desk")
	b.Must("head", http.MethodPost, "/field/phones/"+phone.Device+"/lost", nil, nil)
	if owner() || !colleague() {
		t.Errorf("signed in: the owner %v, a colleague %v", owner(), colleague())
	}
	owner = signIn("worker")
	b.Must("head", http.MethodPost, "/field/phones/"+phone.Device+"/lost", nil, nil)
	if !owner() {
		t.Error("a repeated report ends the session on her new phone")
	}
}
