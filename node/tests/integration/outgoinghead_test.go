package integration_test

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestAnOutgoingHeadOnThePages(t *testing.T) { virtual.Test(t, testOutgoingHead) }

func testOutgoingHead(t *testing.T) {
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	w := &bench{t: t, b: b}
	admin := w.enter("admin", domain.AdminIT, access.SameBalai)
	account := func(login string) domain.User {
		var all struct{ Items []domain.User }
		b.Must("admin", http.MethodGet, "/users", nil, &all)
		return all.Items[slices.IndexFunc(all.Items, func(u domain.User) bool { return u.Login == login })]
	}
	warnsAfter := func(login, box string) bool {
		u := account(login)
		form := url.Values{"name": {u.Name}, "unit": {u.Unit}, "roles": {string(domain.Head)}, "_versi": {fmt.Sprint(u.Version)}, box: {"1"}}
		status, text := w.send(admin, admin.browser, "", http.MethodPost, "/pengguna/"+string(u.ID), form.Encode(),
			"application/x-www-form-urlencoded")
		if status != http.StatusOK {
			t.Fatalf("%s: %d", box, status)
		}
		return strings.Contains(text, "tidak ada kepala balai yang dapat masuk")
	}
	if warnsAfter("head", "outgoing") || !account("head").Outgoing || account("head").Disabled {
		t.Fatalf("the outgoing head: %+v", account("head"))
	}
	b.Hire("baru", domain.Head)
	w.enter("baru", domain.Head, access.SameBalai)
	if !account("head").Disabled {
		t.Error("the old account outlasts the successor's sign-in")
	}
	if !warnsAfter("baru", "disabled") {
		t.Error("the only head was disabled without a warning")
	}
}
