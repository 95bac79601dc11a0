package staffapi_test

import (
	"context"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/office/publicrequest"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

type fakePort struct{}

func (fakePort) Configured() bool  { return true }
func (fakePort) Listen(bool) error { return nil }
func (fakePort) URL() string       { return "" }

func (w *world) newRequests() *publicrequest.Service {
	post, err := peerqueue.New(peerqueue.Config{
		Self:    "SRK",
		Store:   w.store,
		Members: func() []domain.BalaiCode { return []domain.BalaiCode{"BTR"} },
		Send:    func(context.Context, domain.BalaiCode, []byte) error { return nil },
		NewID:   w.disk.newID,
		Clock:   w.clock.now,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	s, err := publicrequest.New(publicrequest.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.store, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: access.AuditTrail{Clock: w.clock.now}},
			Balai: "SRK",
			Zone:  time.UTC,
			Clock: w.clock.now,
			Shred: func(context.Context, ...string) error { return nil },
		},
		Port:      fakePort{},
		Cases:     w.cases,
		Courier:   post,
		Directory: w.directory.All,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return s
}

func everyPublicRequestCall(w *world, do doer) {
	do(w, "head", "PUT", base+"/public-port", `{"on":true}`, 200)
	do(w, "budi", "GET", base+"/public-port", "", 200)
	do(w, "head", "PUT", base+"/public-port/risk", `{"words":"I accept the risk"}`, 409)
	do(w, "head", "PUT", base+"/public-port/risk", `{"words":""}`, 200)
	do(w, "head", "PUT", base+"/booking-hours", `{"times":["09:00"],"places":1}`, 200)
	do(w, "budi", "GET", base+"/booking-hours", "", 200)
	var issued publicrequest.IssuedCode
	do(w, "desk", "POST", base+"/public-requests", `{"need":"kursi roda"}`, 201).into(&issued)
	at := base + "/public-requests/" + string(issued.ID)
	do(w, "desk", "GET", base+"/public-requests?state=waiting", "", 200)
	do(w, "desk", "GET", base+"/public-requests.csv", "", 200)
	do(w, "desk", "POST", at+"/reply", `{"text":"kami telepon besok"}`, 200, ifMatch(`"1"`))
	do(w, "desk", "POST", at+"/pass", `{"to":"BTR"}`, 200, ifMatch(`"2"`))
	do(w, "desk", "POST", at+"/close", `{"outcome":"closed"}`, 200, ifMatch(`"3"`))
	do(w, "budi", "POST", at+"/case", `{}`, 201, ifMatch(`"4"`))
	do(w, "budi", "POST", at+"/consent", `{"givenBy":"person"}`, 200, ifMatch(`"5"`))
	var r publicrequest.PublicRequest
	do(w, "budi", "GET", at, "", 200).into(&r)
	do(w, "budi", "POST", base+"/cases/"+string(r.Case)+"/codes", `{"holder":"adik","givenBy":"person"}`, 201)

	people := base + "/cases/" + string(r.Case) + "/people"
	var aunt struct{ ID string }
	do(w, "budi", "POST", people, `{"name":"Bude Sri"}`, 201).into(&aunt)
	do(w, "budi", "PUT", people+"/"+aunt.ID, `{"name":"Bude Sri","phone":"0800"}`, 200, ifMatch(`"1"`))
	do(w, "budi", "POST", people+"/"+aunt.ID+"/answer", `{"answer":"health","givenBy":"person","how":"signs"}`, 200)
	do(w, "budi", "POST", people+"/"+aunt.ID+"/code", "", 201)
	do(w, "budi", "GET", people, "", 200)
}
