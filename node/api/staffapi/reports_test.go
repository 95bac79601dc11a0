package staffapi_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/domaintest"
	"serasi/node/office/importexport"
	"serasi/node/office/registers"
	"serasi/node/office/report"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

func reportBase(store *domaintest.Store, c *clock) feature.Base {
	return feature.Base{
		Guard: domain.Guard{Store: store, Authorizer: access.Authorizer{}, Trail: access.AuditTrail{Clock: c.now}},
		Clock: c.now, Balai: "MGL", Zone: time.UTC,
	}
}

func newReports(t testing.TB, store *domaintest.Store, c *clock) *report.Service {
	t.Helper()
	desk, err := report.New(report.Config{
		Base:     reportBase(store, c),
		Spread:   importexport.WriteSheets,
		Calendar: func(domain.Tx) (care.Calendar, error) { return care.DefaultCalendar(), nil },
	})
	if err != nil {
		t.Fatal(err)
	}
	return desk
}

// everyReportCall is the part of TestEveryCall about monthly reports.
func everyReportCall(w *world, do doer) {
	t := w.t
	t.Helper()
	var months struct{ Items []report.MonthLine }
	do(w, "head", "GET", base+"/reports", "", 200).into(&months)
	if len(months.Items) != 1 || months.Items[0].Over { // nothing happened before this one
		t.Fatalf("months %+v", months.Items)
	}
	last := base + "/reports/" + string(months.Items[0].Month.Add(-1))
	a := do(w, "head", "GET", last+"/entries", "", 200)
	if a.Header().Get("ETag") != `"0"` {
		t.Errorf("nothing entered yet is version %s", a.Header().Get("ETag"))
	}
	do(w, "head", "PATCH", last+"/entries", `{"values":{"budget":"83,5","complete":"ya"}}`, 200, ifMatch(`"0"`))
	w.do("head", "PATCH", last+"/entries", `{"values":{"budget":"12"}}`, ifMatch(`"0"`)).want(409)
	w.do("head", "PATCH", last+"/entries", `{"values":{"in":"12"}}`, ifMatch(`"1"`)).want(422).fault("body.values.in")
	var r report.Report
	do(w, "head", "GET", last, "", 200).into(&r)
	if f := r.Figure("budget"); !f.Known || f.Value != 83.5 || r.Signed != nil {
		t.Errorf("budget %+v", f)
	}
	w.do("head", "POST", last+"/sign", `{"hash":"00"}`).want(409)
	w.do("budi", "POST", last+"/sign", `{"hash":"`+r.Hash+`"}`).want(403)
	do(w, "head", "POST", last+"/sign", `{"hash":"`+r.Hash+`"}`, 200).into(&r)
	if r.Signed == nil || r.Signed.Hash != r.Hash {
		t.Errorf("signed %+v", r.Signed)
	}
	do(w, "head", "PATCH", last+"/entries", `{"values":{"budget":"90"}}`, 200, ifMatch(`"1"`))
	do(w, "head", "GET", last, "", 200).into(&r)
	do(w, "head", "GET", last+"/changes", "", 200)
	do(w, "head", "GET", last+"/aid-changes?afterSigning=true", "", 200)
	do(w, "head", "POST", last+"/corrections", `{"hash":"`+r.CurrentHash+`","reason":"anggaran"}`, 200).into(&r)
	var first report.Report
	do(w, "head", "GET", last+"/revisions/1", "", 200).into(&first)
	if first.Figure("budget").Value != 83.5 || r.Figure("budget").Value != 90 {
		t.Errorf("budget: first %v, corrected %v", first.Figure("budget"), r.Figure("budget"))
	}
	do(w, "head", "GET", base+"/reports/2026-Q1", "", 200)
	do(w, "head", "GET", base+"/reports/2026/file?format=csv", "", 200)
	w.do("head", "GET", base+"/reports/2026-Q5", "").want(422).fault("path.month")
	var b report.Behind
	do(w, "head", "GET", last+"/list?figure=in", "", 200).into(&b)
	w.do("head", "GET", last+"/list?figure=budget", "").want(404)
	if f := do(w, "head", "GET", last+"/file?format=csv", "", 200); !strings.Contains(f.Body.String(), "Beneficiaries") || f.Header().Get("Content-Disposition") == "" {
		t.Errorf("a file: %q", f.Body.String())
	}
	do(w, "head", "POST", last+"/list/file", `{"figure":"in","format":"xlsx"}`, 200)
	do(w, "budi", "PUT", last+"/companion", `{"words":"Hujan."}`, 200)
	do(w, "budi", "GET", last+"/companions/"+string(w.users["budi"].ID), "", 200)
	w.do("budi", "GET", last+"/companions/"+string(w.users["head"].ID), "").want(403)
	w.do("sari", "GET", last, "").want(403)

	staff, complaints := base+"/staff", base+"/complaints"
	a = do(w, "head", "POST", staff, `{"name":"Ibu Invensi","profession":"perawat","certificates":[{"kind":"profesi","name":"STR"}]}`, 201)
	one := base + "/staff/P00001"
	if at := a.Header().Get("Location"); !strings.HasSuffix(at, one) {
		t.Errorf("staff lies at %s", at)
	}
	do(w, "head", "GET", staff, "", 200)
	do(w, "head", "GET", one, "", 200)
	do(w, "head", "PUT", one, `{"name":"Ibu Invensi","profession":"perawat","until":"2026-01-31"}`, 200, ifMatch(`"1"`))
	w.do("head", "PUT", one, `{"name":"Ibu Invensi","profession":"perawat"}`, ifMatch(`"1"`)).want(409)
	w.do("head", "POST", staff, `{"name":"Ibu Invensi","profession":"ratu"}`).want(422).fault("body.profession")
	var c registers.Complaint
	do(w, "budi", "POST", complaints, `{"at":"`+w.clock.now().Format(time.RFC3339)+`","way":"langsung","topic":"layanan","words":"Menunggu lama."}`, 201).into(&c)
	do(w, "head", "GET", complaints+"?open=yes", "", 200)
	do(w, "head", "GET", complaints+"/"+c.ID, "", 200)
	do(w, "head", "PUT", complaints+"/"+c.ID+"/answer", `{"answer":"Loket kedua dibuka."}`, 200, ifMatch(`"1"`))
	w.do("budi", "GET", complaints, "").want(403)
}
