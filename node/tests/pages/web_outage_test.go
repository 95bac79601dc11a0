package pages_test

import (
	"html"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain/referral"
	"serasi/node/tests/webtest"
)

// afterSignOut sends a request as a browser does in which Sign out was pressed while the node was off.
func afterSignOut(w *webtest.World, path string, fields url.Values) webtest.Answer {
	req := w.Request(path, fields)
	req.AddCookie(&http.Cookie{Name: "serasi-SRK-kunci", Value: "out"})
	return w.Do(req)
}

func TestTheFirstRequestAfterASignOutEndsTheSession(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	updates := html.UnescapeString(webtest.Between(w.Get("/akun").HTML, `data-live="`, `"`))
	lastWords := url.Values{"_draf": {"catatan"}, "text": {"kata terakhir"}}
	if a := afterSignOut(w.World, "/draf", lastWords); a.StatusCode != http.StatusNoContent {
		t.Errorf("the last words got the status %d", a.StatusCode)
	}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, w.Request(updates, nil).URL.String(), nil)
	w.OK(err)
	req.AddCookie(&http.Cookie{Name: "serasi-SRK-kunci", Value: "out"})
	if a := w.Do(req); !a.Has(`"gone"`) {
		t.Errorf("an open page is told %s", a.HTML)
	}
	if len(w.Sessions.Sessions) > 0 {
		t.Error("the session is still there")
	}
	w.SignIn()
	if a := w.Get("/akun"); a.Request.URL.Path != "/akun" {
		t.Errorf("the next sign-in ends at %s", a.Request.URL.Path)
	}
}

func TestAFormIsNotSavedAfterASignOut(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	note := url.Values{"kind": {"progress"}, "text": {nursesNote}}
	if a := afterSignOut(w.World, w.At+"/catatan", note); a.StatusCode != http.StatusUnauthorized {
		t.Errorf("the note got the status %d", a.StatusCode)
	}
}

func TestALateDraftOfASentFormDoesNotComeBack(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	notes := w.At + "/catatan"
	main := webtest.Between(w.Get(notes).HTML, "<main", "</main>")
	number, draft := webtest.Between(main, `name="_nomor" value="`, `"`), webtest.Between(main, `name="_draf" value="`, `"`)
	note := []string{"_nomor", number, "_draf", draft, "_kasus", string(w.C.ID), "kind", "progress", "text", nursesNote}
	late := append([]string{"_umur", "0"}, note...)

	w.See(w.Post("/draf", late...), "tersimpan sebagai draf")
	w.See(w.Get(notes), nursesNote)
	w.Post(notes, note...)
	if a := w.Post("/draf", late...); a.StatusCode != http.StatusNoContent || len(w.Drafts()) > 0 {
		t.Errorf("the status is %d, and the drafts are %+v", a.StatusCode, w.Drafts())
	}
	for _, age := range []string{"", "-1", "kemarin", strings.Repeat("9", 15)} {
		if a := w.Post("/draf", "_umur", age, "_draf", draft, "text", "x"); a.StatusCode != http.StatusUnprocessableEntity {
			t.Errorf("the age %q got the status %d", age, a.StatusCode)
		}
	}
}

func TestABrowserCannotMakeTheNodesOwnKindsOfDraft(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	for _, name := range []string{caseload.UnfiledVisit + strings.Repeat("a", 32), caseload.HeldRequest + "1", "_kesehatan rujuk"} {
		if a := w.Post("/draf", "_draf", name, "text", "x"); a.StatusCode != http.StatusUnprocessableEntity {
			t.Errorf("%s got the status %d", name, a.StatusCode)
		}
	}
}

func TestAHealthTextGoesWhenItsFormNoLongerHasIt(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.Post("/draf", "_draf", "rombongan", referral.HealthField(w.C.ID), "batuk")
	if part := w.Draft("_kesehatan rombongan", w.C.ID); len(part.Fields) == 0 {
		t.Fatal("the health text is not kept under its case")
	}
	w.Post("/draf", "_draf", "rombongan", "reason", "banjir")
	if part := w.Draft("_kesehatan rombongan", w.C.ID); len(part.Fields) > 0 {
		t.Errorf("left is %+v", part)
	}
}
