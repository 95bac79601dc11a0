package staffapi_test

import (
	"context"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/office/importexport"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// newImports returns the real use cases of imports, which run until the test ends.
func newImports(t testing.TB, w *world) *importexport.Service {
	t.Helper()
	months := newReports(t, w.store, w.clock)
	desk, err := importexport.New(importexport.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.store, Authorizer: access.Authorizer{}, Trail: access.AuditTrail{Clock: w.clock.now}},
			Shred: func(context.Context, ...string) error { return nil }, Clock: w.clock.now, NewID: w.disk.newID, Balai: "SRK", Zone: time.UTC, Log: slog.New(slog.DiscardHandler),
		},
		Cases:           w.cases,
		Files:           w.disk,
		FindDuplicates:  func(domain.Person, int) []caseload.Match { return nil },
		RemoveFromIndex: func(domain.CaseID) {},
		ExportCase:      w.cases.Export,
		Report:          months.Get,
		ServedCases:     months.Served,
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	var all sync.WaitGroup
	all.Go(func() { desk.Run(ctx) })
	t.Cleanup(func() {
		stop()
		all.Wait()
	})
	return desk
}

const tableFile = "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"daftar.csv\"\r\n\r\nNama;L/P\nSiti Rekaan;P\n#N/A;L\n\r\n--x--\r\n"

// askAboutANamesake tries a row that has only the name of a case, and throws it away.
func askAboutANamesake(w *world, id domain.CaseID) {
	w.t.Helper()
	var u importexport.Upload
	file := strings.Replace(tableFile, "Siti Rekaan;P", "Siti Rekaan;", 1)
	w.do("head", "POST", base+"/imports", file, media("multipart/form-data; boundary=x")).want(201).into(&u)
	at := base + "/imports/" + string(u.ID)
	mapping := `{"targets":["name","sex"],"urgency":"normal","basis":"public task"}`
	w.do("head", "POST", at+"/mapping", mapping, ifMatch(w.do("head", "GET", at, "").Header().Get("ETag"))).want(200)
	a := w.do("head", "GET", at, "").want(200)
	a.into(&u)
	q, asked := domain.First(u.Questions, func(q importexport.ImportQuestion) bool { return q.About == importexport.AskPerson })
	if !asked || q.Person == nil {
		w.t.Fatalf("questions %+v", u.Questions)
	}
	if c := q.Choices[0]; c.Card.ID != id || *c.Person != (importexport.ImportPerson{Name: "Siti Rekaan", Sex: "P"}) {
		w.t.Errorf("the choice has %+v and %+v", c.Card, c.Person)
	}
	var rows domain.Page[importexport.ImportRow]
	w.do("head", "GET", at+"/rows?state=undecided", "").want(200).into(&rows)
	if len(rows.Items) != 1 {
		w.t.Errorf("undecided rows %+v", rows)
	}
	w.do("head", "DELETE", at, "", ifMatch(a.Header().Get("ETag"))).want(204)
}

// everyImportCall is the part of TestEveryCall about tables and archives.
func everyImportCall(w *world, do doer) {
	t := w.t
	t.Helper()
	var u importexport.Upload
	do(w, "head", "POST", base+"/imports", tableFile, 201, media("multipart/form-data; boundary=x")).into(&u)
	at := base + "/imports/" + string(u.ID)
	a := do(w, "head", "GET", at, "", 200)
	w.do("budi", "GET", at, "").want(403)
	w.do("head", "POST", base+"/imports", `{}`, media("application/json")).want(415)
	mapping := `{"targets":["name","sex"],"urgency":"normal","basis":"public task"}`
	w.do("head", "POST", at+"/mapping", `{"targets":["name","name"],"urgency":"normal","basis":"public task"}`, ifMatch(a.Header().Get("ETag"))).want(422)
	do(w, "head", "POST", at+"/mapping", mapping, 200, ifMatch(a.Header().Get("ETag")))
	a = do(w, "head", "GET", at, "", 200)
	if a.into(&u); u.State != importexport.ImportChecked || u.Good != 1 || u.Bad != 1 {
		t.Fatalf("checked %+v", u)
	}
	var rows domain.Page[importexport.ImportRow]
	do(w, "head", "GET", at+"/rows?state=bad", "", 200).into(&rows)
	if len(rows.Items) != 1 || rows.Items[0].No != 3 {
		t.Errorf("rows %+v", rows)
	}
	do(w, "head", "GET", base+"/import-template?kind=staff", "", 200)
	if back := do(w, "head", "GET", at+"/corrections", "", 200).Body.String(); !strings.Contains(back, "#N/A;L") || strings.Contains(back, "Siti") {
		t.Errorf("corrections: %s", back)
	}
	w.do("budi", "GET", at+"/corrections", "").want(403)
	w.do("head", "POST", at+"/run", `{}`, ifMatch(`"1"`)).want(409)
	do(w, "head", "POST", at+"/run", `{}`, 200, ifMatch(a.Header().Get("ETag")))
	a = do(w, "head", "GET", at, "", 200)
	if a.into(&u); u.State != importexport.ImportDone || u.Opened != 1 {
		t.Fatalf("run %+v", u)
	}
	do(w, "head", "GET", at+"/rows?state=opened", "", 200).into(&rows)
	askAboutANamesake(w, rows.Items[0].Case)
	archive := base + "/cases/" + string(rows.Items[0].Case) + "/archive"
	if z := do(w, "head", "POST", archive, `{"kind":"whole"}`, 200); !strings.HasPrefix(z.Body.String(), "PK") || z.Header().Get("Content-Type") != "application/zip" {
		t.Errorf("an archive of %d bytes as %s", z.Body.Len(), z.Header().Get("Content-Type"))
	}
	register := base + "/reports/2026-01/register"
	do(w, "head", "POST", register, `{"format":"json"}`, 200)
	w.do("head", "POST", register, `{"format":"csv","people":true}`).want(422).fault("body.basis")
	w.do("budi", "POST", register, `{"format":"csv"}`).want(403)
	w.do("head", "POST", archive, `{"kind":"all"}`).want(422).fault("body.kind")
	w.do("budi", "POST", archive, `{"kind":"whole"}`).want(403)
	do(w, "head", "POST", at+"/undo", "", 200, ifMatch(a.Header().Get("ETag")))
	a = do(w, "head", "GET", at, "", 200)
	if a.into(&u); u.State != importexport.ImportUndone || u.Undone != 1 {
		t.Fatalf("undone %+v", u)
	}
	do(w, "head", "DELETE", at, "", 204, ifMatch(a.Header().Get("ETag")))
	var all struct{ Items []importexport.Upload }
	if do(w, "head", "GET", base+"/imports", "", http.StatusOK).into(&all); len(all.Items) != 0 {
		t.Errorf("after it was thrown away: %+v", all.Items)
	}
}
