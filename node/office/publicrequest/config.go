package publicrequest

import (
	"context"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/feature"
	"serasi/node/platform/loop"
	"serasi/node/referrals/directory"
)

// Config is what a Service needs. All but Poll is required.
type Config struct {
	feature.Base
	Port      Port
	Way       Way // nil: strangers dial the port itself
	Cases     *caseload.Cases
	Courier   *peerqueue.Courier
	Directory func(context.Context, domain.Actor) ([]directory.Candidate, error)
	Poll      time.Duration // between two looks for news that another balai should have; 0: 15 s
}

// Service holds the requests of one balai.
type Service struct {
	cfg       Config
	post      *peerqueue.Post
	switching loop.Mutex // keeps the port and its stored switch in step
}

// New returns the service. Nothing is relayed or deleted before Run.
func New(cfg Config) (*Service, error) {
	err := domain.Lacking("request", map[string]bool{
		"Port":      cfg.Port == nil,
		"Cases":     cfg.Cases == nil,
		"Courier":   cfg.Courier == nil,
		"Directory": cfg.Directory == nil,
	})
	if err != nil {
		return nil, err
	}
	s := &Service{cfg: cfg}
	cfg.Cases.UseIntakeChannel(care.ByRequest, intakeChannel{})
	s.post = cfg.Courier.Join("requests", openRequests{s})
	peerqueue.Handle(s.post, kindPassed, peerqueue.Handler[passed]{Receive: s.receivePassed, Done: s.passDone})
	peerqueue.Handle(s.post, kindCheck, peerqueue.Handler[check]{Receive: s.receiveCheck, Done: s.checkDone})
	peerqueue.Handle(s.post, kindNews, peerqueue.Handler[relayed]{Receive: s.receiveNews, Done: newsDone})
	return s, nil
}

// readSettings runs f for any member of staff. Settings name nobody, so only a refusal is audited.
func (s *Service) readSettings(ctx context.Context, by domain.Actor, f func(domain.Tx) error) error {
	return s.cfg.Authorize(ctx, by, domain.ReadStatus, "public port", f)
}
