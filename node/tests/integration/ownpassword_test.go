package integration_test

import (
	"net/url"
	"strings"
	"testing"

	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestPasswordThatTheAdminTypedOpensNoPage(t *testing.T) {
	virtual.Test(t, testPasswordThatTheAdminTypedOpensNoPage)
}

func testPasswordThatTheAdminTypedOpensNoPage(t *testing.T) {
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	casePage := "/kasus/" + string(b.Open("Zqpaimin", nil).ID)
	b.Stop()
	b.Adjust(func(cfg *datadir.Config) { cfg.Tuning.LetAnybodyKey = false }) // as a node for real cases
	b.Start()
	browser := newHomeBrowser(t)
	browser.send("POST", b.URL()+"/masuk", url.Values{"login": {"worker"}, "password": {nodetest.Password}})
	opensAfter := func(password string) bool {
		browser.send("POST", b.URL()+"/akun/sandi", url.Values{"old": {nodetest.Password}, "password": {password}})
		_, page := browser.send("GET", b.URL()+casePage, nil)
		return strings.Contains(page, "Zqpaimin")
	}
	if opensAfter(nodetest.Password) {
		t.Error("the admin's password opens a case")
	}
	must(t, errOf(b.SignIn("worker").Me(t.Context()))) // scripts go on
	if !opensAfter("sebelas ikan di kolam") {
		t.Error("her own password opens no case")
	}
}
