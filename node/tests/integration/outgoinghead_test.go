package integration_test

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/nodetest"
	"serasi/node/nodetest/virtual"
)

func TestAnOutgoingHeadOnThePages(t *testing.T) { virtual.Test(t, testOutgoingHead) }

func testOutgoingHead(t *testing.T) {
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	w := &bench{t: t, b: b}
	admin := w.enter("admin", casework.AdminIT, access.SameBalai)
	account := func(login string) casework.User {
		var all struct{ Items []casework.User }
		b.Must("admin", http.MethodGet, "/users", nil, &all)
		return all.Items[slices.IndexFunc(all.Items, func(u casework.User) bool { return u.Login == login })]
	}
	warnsAfter := func(login, box string) bool {
		u := account(login)
		form := url.Values{"name": {u.Name}, "unit": {u.Unit}, "roles": {string(casework.Head)}, "_versi": {fmt.Sprint(u.Version)}, box: {"1"}}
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
	b.Hire("baru", casework.Head)
	w.enter("baru", casework.Head, access.SameBalai)
	if !account("head").Disabled {
		t.Error("the old account outlasts the successor's sign-in")
	}
	if !warnsAfter("baru", "disabled") {
		t.Error("the only head was disabled without a warning")
	}
}
