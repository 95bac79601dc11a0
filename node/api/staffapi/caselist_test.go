package staffapi_test

import (
	"encoding/json"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/domain"
	"serasi/node/office/caselist"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/tests/tasktest"
)

var _ = addFeature("case list", caseListCalls, everyCaseListCall)

func caseListCalls(w *world) staffapi.Calls {
	guard := domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: access.AuditTrail{Clock: w.clock.now}}
	return staffapi.CaseListCalls(caselist.New(caselist.Config{
		Base:  feature.Base{Guard: guard, Balai: "SRK", Zone: time.UTC, Clock: w.clock.now, NewID: newTripID},
		Cases: w.cases,
		Tasks: tasktest.IndexOver(w.cases),
	}))
}

func everyCaseListCall(w *world, do doer) {
	do(w, "budi", "GET", base+"/case-list/attributes", "", 200)
	do(w, "budi", "GET", base+"/case-list?filter=column%3Dsex", "", 200)
	do(w, "budi", "GET", base+"/case-list?filter=colour%3Dred", "", 422)
	do(w, "budi", "GET", base+"/case-list/count?filter=by%3Dsex%26by%3Dstage", "", 200)
	do(w, "budi", "POST", base+"/case-list/file", `{}`, 403)
	do(w, "head", "POST", base+"/case-list/file", `{}`, 200)
	do(w, "budi", "POST", base+"/saved-lists", `{"name":"Anak","filter":"age=..17","shared":true}`, 403)
	var saved caselist.SavedList
	answer := do(w, "budi", "POST", base+"/saved-lists", `{"name":"Anak","filter":"age=..17"}`, 200)
	if err := json.Unmarshal(answer.Body.Bytes(), &saved); err != nil {
		w.t.Fatal(err)
	}
	do(w, "budi", "GET", base+"/saved-lists", "", 200)
	do(w, "head", "DELETE", base+"/saved-lists/"+saved.ID, "", 404)
	do(w, "budi", "DELETE", base+"/saved-lists/"+saved.ID, "", 204)
}
