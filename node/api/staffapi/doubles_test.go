package staffapi_test

import (
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

// doubleCalls is the part of TestEveryCall about people who may be one.
func doubleCalls(w *world, do doer, at string) {
	t := w.t
	t.Helper()
	var found struct{ Items []caseload.Double }
	do(w, "budi", "POST", base+"/doubles", `{"claims":[{"kind":"name","value":"Siti Rahayu","standing":"stated"}]}`, 200).into(&found)
	if len(found.Items) == 0 || !slices.Contains(found.Items[0].Reasons, "name") {
		t.Fatalf("before it is opened: %+v", found.Items)
	}
	other := w.open()
	id := other[strings.LastIndexByte(other, '/')+1:]
	if card := do(w, "desk", "POST", other+"/here", "", 200); !strings.Contains(card.Body.String(), `"initials":true`) {
		t.Errorf("who sits at the counter is told %s", card.Body)
	}
	do(w, "desk", "POST", other+"/here", `{"text":"obat habis","urgency":"24h"}`, 200)
	if notes := do(w, "budi", "GET", other+"/notes", "", 200).Body.String(); !strings.Contains(notes, "obat habis") {
		t.Errorf("the message from the counter is not among the notes: %s", notes)
	}
	do(w, "budi", "GET", at+"/doubles", "", 200).into(&found)
	if !slices.ContainsFunc(found.Items, func(d caseload.Double) bool { return string(d.Card.ID) == id }) {
		t.Fatalf("doubles %+v", found.Items)
	}
	var d domain.PairDecision
	do(w, "budi", "PUT", at+"/doubles/"+id, `{"verdict":"different","why":"tanggal lahir lain"}`, 200).into(&d)
	if d.Verdict != domain.Different || d.Why != "tanggal lahir lain" {
		t.Errorf("judged %+v", d)
	}
	w.do("budi", "PUT", at+"/doubles/"+id, `{"verdict":"maybe"}`).want(422)
	w.do("sari", "GET", at+"/doubles", "").want(403)
}
