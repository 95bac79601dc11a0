package integration_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestEntriesKeepTheNameThatTheirAuthorHadThen(t *testing.T) {
	virtual.Test(t, testEntriesKeepTheirAuthors)
}

func testEntriesKeepTheirAuthors(t *testing.T) {
	const first, successor = "Wulan Asri", "Bagus Prakoso"
	cluster := nodetest.Start(t, nil, "SRK")
	b := cluster.Of("SRK")
	w, worker := &bench{t: t, b: b}, b.Worker()
	change := func(patch map[string]any) {
		<-time.After(time.Minute)
		var all struct{ Items []domain.User }
		b.Must("admin", http.MethodGet, "/users", nil, &all)
		u := all.Items[slices.IndexFunc(all.Items, func(u domain.User) bool { return u.ID == worker })]
		b.Must("admin", http.MethodPatch, "/users/"+string(worker), nodetest.At{Version: u.Version, Body: patch}, nil)
		<-time.After(time.Minute)
	}
	began := b.Now()
	c := b.Open("Ratmi Contoh", nil)
	at, page := "/cases/"+string(c.ID), "/kasus/"+string(c.ID)
	change(map[string]any{"name": first})
	b.Note(c.ID, "visit", "Catatan pertama.")
	service := care.Service{Day: domain.DayOf(b.Now().In(time.FixedZone("WIB", 7*3600))), Component: "K1", Activity: "pakaian", Base: "harian"}
	b.Must("worker", http.MethodPost, at+"/services", service, nil)
	dose := medicines.NewDose{Unlisted: "Parasetamol", Amount: "1 tablet", Outcome: care.DoseTaken}
	b.Must("worker", http.MethodPost, at+"/doses", dose, nil)
	change(map[string]any{"name": successor})
	b.Must("worker", http.MethodPost, at+"/notes", map[string]any{"kind": "visit", "text": "Catatan susulan.", "at": began}, nil)

	head := w.enter("head", domain.Head, access.SameBalai)
	wantAuthors := func(when string) {
		for _, entry := range []struct{ path, text, author string }{
			{page + "?jenis=note", "Catatan pertama.", first},
			{page + "?jenis=note", "Catatan susulan.", successor}, // it is dated before both names
			{page + "/layanan", "Pakaian", first},
			{page + "/obat", "Parasetamol", first},
		} {
			_, html := w.open(head, entry.path)
			if got := nameAfter(html, entry.text, first, successor); got != entry.author {
				t.Errorf("%s, %q is by %q, want %q", when, entry.text, got, entry.author)
			}
		}
	}
	wantAuthors("after the renaming")
	change(map[string]any{"disabled": true})
	wantAuthors("after the account was closed")

	var trail domain.Page[domain.AuditEntry]
	b.Must("head", http.MethodGet, "/audit?limit=100", nil, &trail)
	if !slices.ContainsFunc(trail.Items, func(l domain.AuditEntry) bool { return strings.HasSuffix(l.Why, ": "+first+" → "+successor) }) {
		t.Errorf("no audit line has both names: %+v", trail.Items)
	}
}

// nameAfter returns that one of the names which follows a text first.
func nameAfter(page, text string, names ...string) (found string) {
	_, rest, _ := strings.Cut(page, text)
	for _, name := range names {
		if before, _, has := strings.Cut(rest, name); has {
			found, rest = name, before
		}
	}
	return found
}
