package staffapi_test

import (
	"context"
	"path"
	"time"

	"serasi/node/domain"
	"serasi/node/office/frontdesk"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

func (w *world) newCounter() *frontdesk.Service {
	svc, err := frontdesk.New(frontdesk.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.disk, Authorizer: access.Authorizer{}, Trail: access.AuditTrail{Clock: w.clock.now}},
			Zone:  time.UTC,
			Clock: w.clock.now,
			Shred: func(context.Context, ...string) error { return nil },
		},
		Cases:    w.cases,
		Requests: w.requests,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return svc
}

func everyCounterCall(w *world, do doer) {
	desk := `{"letter":"F","name":"Alat bantu","place":"Bengkel","waitMinutes":10,"serveMinutes":20}`
	version := do(w, "desk", "GET", base+"/counter/desks", "", 200).Header().Get("ETag")
	do(w, "head", "POST", base+"/counter/desks", desk, 200, ifMatch(version))
	give := func() string {
		return do(w, "desk", "POST", base+"/tickets", `{"name":"Rahayu","age":70,"need":"kruk"}`, 201).Header().Get("Location")
	}
	ticket := give()
	do(w, "desk", "POST", ticket+"/move", `{"desk":"F"}`, 200)
	do(w, "desk", "POST", base+"/counter/calls", `{"desk":"F"}`, 200)
	do(w, "desk", "POST", ticket+"/call", "", 200)
	do(w, "audit", "GET", base+"/counter/calls", "", 200)
	do(w, "desk", "POST", ticket+"/end", `{"state":"served"}`, 200)
	do(w, "desk", "POST", ticket+"/register", `{}`, 201)
	do(w, "desk", "POST", give()+"/attach", `{"case":"`+path.Base(w.open())+`"}`, 200)
	do(w, "desk", "GET", base+"/counter/appointments", "", 200)
	do(w, "desk", "POST", base+"/counter/appointments/"+path.Base(w.open())+"/ticket", "", 404)
	do(w, "desk", "GET", ticket, "", 200)
	for _, list := range []string{"/counter/queues", "/tickets", "/tickets.csv", "/counter/months/2026-11", "/counter/months/2026-11/table"} {
		do(w, "desk", "GET", base+list, "", 200)
	}
}
