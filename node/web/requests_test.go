package web_test

import (
	"context"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/courier"
	"serasi/node/request"
	"serasi/node/room"
)

type fakePort struct{}

func (fakePort) Configured() bool  { return true }
func (fakePort) Listen(bool) error { return nil }
func (fakePort) URL() string       { return "https://balai.example" }

func (r *rooms) newRequests() *request.Service {
	post, err := courier.New(courier.Config{
		Self:    "SRK",
		Store:   r.shelf,
		Members: func() []casework.BalaiCode { return []casework.BalaiCode{"BTR"} },
		Tell:    func(context.Context, casework.BalaiCode, []byte) error { return nil },
		NewID:   r.newID,
		Clock:   r.clock,
	})
	r.ok(err)
	s, err := request.New(request.Config{
		Base: room.Base{
			Guard: casework.Guard{Store: r.shelf, Gate: access.Gate{Clock: r.clock}, Trail: noTrail{}},
			Balai: "SRK",
			Zone:  wib,
			Clock: r.clock,
			Shred: func(context.Context, ...string) error { return nil },
		},
		Port:      fakePort{},
		Cases:     r.load,
		Courier:   post,
		Directory: r.directory.All,
	})
	r.ok(err)
	return s
}
