package integration_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestWhoReadsTheWholeTrailVerifiesIt(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK")
		b := c.Of("SRK")
		b.Hire("auditor", domain.Auditor, "read")
		b.Stop()
		b.Start() // which anchors the trail, now that it has lines
		c.WaitFor("the trail's hash in the ledger", func() bool {
			return slices.ContainsFunc(b.Events(), func(e membership.Event) bool { return e.Act == "anchor" })
		})
		for login, may := range map[string]bool{"head": true, "auditor": true, "dpo": true, "admin": true, "worker": false} {
			if err := b.Do(login, http.MethodPost, "/audit/verify", nil, nil); (err == nil) != may {
				t.Errorf("%s: %v", login, err)
			}
		}
	})
}

func TestThePagesRepeatARestrictionBeforeTheReview(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		b := nodetest.Start(t, nil, "SRK", "MGL").Of("MGL")
		at := "/kasus/" + string(b.Open("Wati Contoh", nil).ID) + "/privasi"
		saved := b.Backup()
		b.Stop()
		b.RestoreSuspended(saved)
		b.Start()
		w := &bench{t: t, b: b, fill: strings.NewReplacer()}
		head := &person{browser: &http.Client{Transport: virtual.Transport(t), Jar: fresh(t)}}
		login := url.Values{"login": {"head"}, "password": {nodetest.Password}}
		w.send(head, head.browser, "", http.MethodPost, "/masuk", login.Encode(), "application/x-www-form-urlencoded")
		offered := func() bool {
			status, page := w.send(head, head.browser, "", http.MethodGet, at, "", "")
			if status != http.StatusOK {
				t.Fatalf("the tab answers %d", status)
			}
			return strings.Contains(page, `action="`+at+`/batasi"`)
		}
		if !offered() {
			t.Fatal("the tab has no form to restrict")
		}
		w.send(head, head.browser, "", http.MethodPost, at+"/batasi", "why=diminta+oleh+wali", "application/x-www-form-urlencoded")
		if offered() {
			t.Error("the case is not restricted")
		}
	})
}
