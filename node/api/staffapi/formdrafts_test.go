package staffapi_test

import (
	"encoding/json"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/domain"
	"serasi/node/office/formedit"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

func (w *world) featureBase() feature.Base {
	guard := domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: access.AuditTrail{Clock: w.clock.now}}
	return feature.Base{Guard: guard, Balai: "SRK", Zone: time.UTC, Clock: w.clock.now, NewID: w.disk.newID}
}

var _ = addFeature("form drafts", func(w *world) staffapi.Calls {
	return staffapi.FormDraftCalls(formedit.New(w.featureBase(), w.cases.Forms(), nil))
}, everyFormDraftCall)

func everyFormDraftCall(w *world, do doer) {
	const body = `{"title":"Rumah","questions":"Sumber air","choices":"Sumur\nPipa"}`
	var d formedit.FormDraft
	do(w, "budi", "POST", base+"/form-drafts", body, 403)
	do(w, "head", "POST", base+"/form-drafts", body, 201).into(&d)
	at := base + "/form-drafts/" + d.Form.Code
	do(w, "head", "GET", base+"/form-drafts", "", 200)
	do(w, "head", "GET", at, "", 200)
	form, err := json.Marshal(d.Form)
	if err != nil {
		w.t.Fatal(err)
	}
	do(w, "head", "PUT", at, string(form), 200, header("If-Match", `"1"`))
	do(w, "head", "POST", at+"/publish", "", 409, header("If-Match", `"1"`))
	do(w, "head", "POST", at+"/publish", "", 200, header("If-Match", `"2"`)).into(&d)
	if d.InUse != "SRK-1/1@SRK" || d.Version != 0 {
		w.t.Errorf("after publishing: %+v", d)
	}
	do(w, "head", "PUT", at, string(form), 200, header("If-Match", `"0"`))
	do(w, "head", "DELETE", at, "", 204, header("If-Match", `"3"`))
}
