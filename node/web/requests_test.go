package web_test

import (
	"context"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/courier"
	"serasi/node/request"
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
		Store:   r.shelf,
		Gate:    access.Gate{Clock: r.clock},
		Trail:   noTrail{},
		Port:    fakePort{},
		Self:    "SRK",
		Cases:   r.load,
		Courier: post,
		Balai:   r.directory.All,
		Shred:   func(context.Context, ...string) error { return nil },
		Clock:   r.clock,
		Zone:    wib,
	})
	r.ok(err)
	return s
}
