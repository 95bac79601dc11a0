package api_test

import (
	"serasi/node/access"
	asking "serasi/node/request"
)

type fakePort struct{}

func (fakePort) Configured() bool  { return true }
func (fakePort) Listen(bool) error { return nil }
func (fakePort) URL() string       { return "" }

func (w *world) newRequests() *asking.Service {
	s, err := asking.New(asking.Config{
		Store: w.store,
		Gate:  access.Gate{Clock: w.clock.now},
		Trail: access.Trail{Clock: w.clock.now},
		Port:  fakePort{},
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return s
}

func everyPublicRequestCall(w *world, do doer) {
	do(w, "head", "PUT", base+"/public-port", `{"on":true}`, 200)
	do(w, "budi", "GET", base+"/public-port", "", 200)
}
