package staffapi_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/care/outreach"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

func newTripID() string { return fmt.Sprintf("%.16x", rand.Text()) }

func (w *world) newOutreach() *outreach.Service {
	nobody := func() []domain.BalaiCode { return nil }
	post, err := peerqueue.New(peerqueue.Config{
		Self:    "SRK",
		Store:   w.store,
		Members: nobody,
		Send:    func(context.Context, domain.BalaiCode, []byte) error { return nil },
		NewID:   newTripID,
		Clock:   w.clock.now,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	s, err := outreach.New(outreach.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: access.AuditTrail{Clock: w.clock.now}},
			Balai: "SRK",
			Zone:  time.UTC,
			Clock: w.clock.now,
			NewID: newTripID,
			Shred: func(context.Context, ...string) error { return nil },
		},
		Cases:   w.cases,
		Courier: post,
		Members: nobody,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return s
}

var _ = addFeature("outreach", func(w *world) staffapi.Calls { return staffapi.OutreachCalls(w.newOutreach()) }, everyOutreachCall)

func everyOutreachCall(w *world, do doer) {
	const plan = `{"kind":"visit","place":"Pasar Legi","day":"2020-01-02"}`
	at := do(w, "budi", "POST", base+"/trips", plan, 201).Header().Get("Location")
	do(w, "desk", "GET", at, "", 403)
	do(w, "budi", "PUT", at, plan, 200, ifMatch(`"1"`))
	do(w, "budi", "POST", at+"/people", `{"need":"basic","name":"Siti Rahayu"}`, 201)
	do(w, "budi", "POST", at+"/people", `{"need":"basic"}`, 201)
	for _, path := range []string{base + "/trips?view=open", base + "/trips.csv", at, at + "/people?limit=1", at + "/people.csv"} {
		do(w, "budi", "GET", path, "", 200)
	}
	do(w, "budi", "POST", at+"/cases", `{"number":"SRK-001"}`, 201)
	do(w, "budi", "POST", at+"/help", `{"number":"SRK-002"}`, 204)
	do(w, "budi", "POST", at+"/close", `{"report":"Selesai."}`, 200)

	at, other := base+"/cases/"+tail(w.open()), tail(w.open())
	const member = `{"name":"Ani","role":"child","since":"2020-01-02"}`
	var row struct{ ID string }
	do(w, "budi", "POST", at+"/members", member, 201).into(&row)
	do(w, "budi", "PUT", at+"/members/"+row.ID, member, 200, ifMatch(`"1"`))
	do(w, "budi", "GET", at+"/members", "", 200)
	do(w, "budi", "POST", at+"/relations", `{"other":"`+other+`","kind":"member"}`, 204)
	do(w, "budi", "GET", at+"/relations", "", 200)
	for path, lines := range map[string]int{"/members.csv": 2, "/members.csv?view=former": 1, "/relations.csv?view=present": 2} {
		text := do(w, "budi", "GET", at+path, "", 200).Body.String()
		if strings.Count(text, "\n") != lines || strings.Contains(text, "Ani") || strings.Contains(text, "Siti") {
			w.t.Errorf("%s: %s", path, text)
		}
		do(w, "desk", "GET", at+path, "", 403)
	}
	do(w, "budi", "DELETE", at+"/relations/"+other, "", 204)
}
