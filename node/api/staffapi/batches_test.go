package staffapi_test

import (
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/domain"
	"serasi/node/office/batch"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

var _ = addFeature("batches", func(w *world) staffapi.Calls {
	guard := domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: access.AuditTrail{Clock: w.clock.now}}
	shared := feature.Base{Guard: guard, Balai: "SRK", Zone: time.UTC, Clock: w.clock.now, NewID: w.disk.newID}
	return staffapi.BatchCalls(batch.New(batch.Config{Base: shared, Cases: w.cases}))
}, everyBatchCall)

func everyBatchCall(w *world, do doer) {
	body := `{"action":"service","cases":["` + tail(w.open()) + `"],"service":{"day":"` + w.clock.now().UTC().Format(time.DateOnly) +
		`","component":"K6","activity":"Sembako","base":"komunitas","value":150000}}`
	do(w, "desk", "POST", base+"/batches", body, 403)
	at := do(w, "budi", "POST", base+"/batches", body, 201).Header().Get("Location")
	do(w, "budi", "GET", base+"/batches", "", 200)
	do(w, "budi", "GET", at, "", 200)
	do(w, "head", "GET", at, "", 404)
	do(w, "budi", "POST", at+"/start", "", 200)
	var list batch.ReceiptList
	do(w, "budi", "GET", at+"/receipts", "", 200).into(&list)
	if list.Total != 150000 {
		w.t.Errorf("the receipt list is %+v", list)
	}
	do(w, "budi", "POST", at+"/undo", "", 200)
}
