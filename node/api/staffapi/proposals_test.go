package staffapi_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/programme"
)

func newProposals(t testing.TB, w *world) *programme.Service {
	t.Helper()
	proposals, err := programme.New(programme.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.store, Authorizer: access.Authorizer{}, Trail: access.AuditTrail{Clock: w.clock.now}},
			Balai: "SRK", Clock: w.clock.now, Zone: time.UTC, NewID: w.disk.newID,
		},
		Cases:   w.cases,
		Letters: w.letters,
	})
	if err != nil {
		t.Fatal(err)
	}
	return proposals
}

func everyProposalCall(w *world, do doer) {
	var got struct {
		Case  domain.Case
		Code  string
		Items []programme.Proposal
	}
	do(w, "budi", "POST", base+"/cases", intake, 201).into(&got)
	do(w, "head", "POST", base+"/partners", `{"name":"BPJS Contoh","kind":"lainnya"}`, 201).into(&got)
	do(w, "head", "PUT", base+"/own-lists", `{"programmes":["Jamkesda"]}`, 200, header("If-Match", `"0"`))
	cases := `{"cases":["` + string(got.Case.ID) + `"],`
	do(w, "budi", "POST", base+"/proposals",
		cases+`"programme":"Jamkesda","basis":"vital interest","basisWhy":"operasi","partner":"`+got.Code+`"}`, 201).into(&got)
	at := "/proposals/" + got.Items[0].ID
	do(w, "head", "POST", base+at+"/sign", `{}`, 200, header("If-Match", `"1"`))
	for _, path := range []string{"/own-lists", "/proposals", "/proposals.csv", at, at + "/annex", at + "/annex.csv"} {
		do(w, "head", "GET", base+path, "", 200)
	}
	do(w, "desk", "GET", base+at+"/annex", "", 403)
	do(w, "budi", "POST", base+at+"/answer", cases+`"answer":"granted"}`, 204)
}
