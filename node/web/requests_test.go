package web_test

import (
	"serasi/node/access"
	"serasi/node/request"
)

type fakePort struct{}

func (fakePort) Configured() bool  { return true }
func (fakePort) Listen(bool) error { return nil }
func (fakePort) URL() string       { return "https://balai.example" }

func (r *rooms) newRequests() *request.Service {
	s, err := request.New(request.Config{
		Store: r.shelf,
		Gate:  access.Gate{Clock: r.clock},
		Trail: noTrail{},
		Port:  fakePort{},
	})
	r.ok(err)
	return s
}
