package staffapi_test

import (
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

// What messengers and word processors put around a text does no harm.
func TestPastedText(t *testing.T) {
	w := newWorld(t)
	at := w.open()
	w.do("budi", "POST", at+"/claims", `{"claims":[{"kind":"phone","value":"\u202a+62 812-3456-7890\u202c"},{"kind":"address","value":"Jl. Mawar 3\u000bRT 02/05"}]}`).want(201)
	w.do("budi", "POST", at+"/claims", "{\"claims\":[{\"kind\":\"name\",\"value\":\"Tugi\u00adman\"}]}").want(201)
	var o caseload.Overview
	w.do("budi", "GET", at, "").want(200).into(&o)
	for kind, want := range map[domain.DetailKind]string{
		domain.DetailPhone: "+62 812-3456-7890", domain.DetailAddress: "Jl. Mawar 3 RT 02/05", domain.DetailName: "Tugiman",
	} {
		if got := o.Person.Value(kind); got != want {
			t.Errorf("%s is kept as %q, want %q", kind, got, want)
		}
	}
}
