package request

import (
	"context"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/courier"
	"serasi/node/directory"
	"serasi/node/loop"
	"serasi/node/room"
)

// Config is what a Service needs. All but Poll is required.
type Config struct {
	room.Base
	Port      Port
	Way       Way // nil: strangers dial the port itself
	Cases     *caseload.Cases
	Courier   *courier.Courier
	Directory func(context.Context, casework.Actor) ([]directory.Candidate, error)
	Poll      time.Duration // between two looks for news that another balai should have; 0: 15 s
}

// Service holds the requests of one balai.
type Service struct {
	cfg       Config
	post      *courier.Post
	switching loop.Mutex // keeps the port and its stored switch in step
}

// New returns the service. Nothing is relayed or deleted before Run.
func New(cfg Config) (*Service, error) {
	err := casework.Lacking("request", map[string]bool{
		"Port":      cfg.Port == nil,
		"Cases":     cfg.Cases == nil,
		"Courier":   cfg.Courier == nil,
		"Directory": cfg.Directory == nil,
	})
	if err != nil {
		return nil, err
	}
	s := &Service{cfg: cfg}
	cfg.Cases.UseDoor(care.ByRequest, door{})
	s.post = cfg.Courier.Join("requests", openRequests{s})
	courier.Handle(s.post, kindPassed, courier.Handler[passed]{Receive: s.receivePassed, Done: s.passDone})
	courier.Handle(s.post, kindCheck, courier.Handler[check]{Receive: s.receiveCheck, Done: s.checkDone})
	courier.Handle(s.post, kindNews, courier.Handler[relayed]{Receive: s.receiveNews, Done: newsDone})
	return s, nil
}

// readSettings runs f for any member of staff. Settings name nobody, so only a refusal is audited.
func (s *Service) readSettings(ctx context.Context, by casework.Actor, f func(casework.Tx) error) error {
	return s.cfg.Ask(ctx, by, casework.ReadStatus, "public port", f)
}
