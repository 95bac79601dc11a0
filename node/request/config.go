package request

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/courier"
	"serasi/node/directory"
)

// Config is what a Service needs. All but Log and Poll is required.
type Config struct {
	Self    casework.BalaiCode
	Store   casework.Store
	Gate    access.Gate
	Trail   casework.Trail
	Port    Port
	Cases   *caseload.Cases
	Courier *courier.Courier
	Balai   func(context.Context, casework.Actor) ([]directory.Candidate, error)
	Shred   func(ctx context.Context, owners ...string) error
	Clock   func() time.Time
	Zone    *time.Location
	Log     *slog.Logger  // nil: discard
	Poll    time.Duration // between two looks for news that another balai should have; 0: 15 s

}

// Service holds the requests of one balai.
type Service struct {
	cfg       Config
	post      *courier.Post
	guard     casework.Guard
	switching sync.Mutex // keeps the port and its stored switch in step
}

// New returns the service. Nothing is relayed or deleted before Run.
func New(cfg Config) (*Service, error) {
	err := casework.Lacking("request", map[string]bool{
		"Self":    !casework.IsBalai(cfg.Self),
		"Store":   cfg.Store == nil,
		"Trail":   cfg.Trail == nil,
		"Port":    cfg.Port == nil,
		"Cases":   cfg.Cases == nil,
		"Courier": cfg.Courier == nil,
		"Balai":   cfg.Balai == nil,
		"Shred":   cfg.Shred == nil,
		"Clock":   cfg.Clock == nil,
		"Zone":    cfg.Zone == nil,
	})
	if err != nil {
		return nil, err
	}
	s := &Service{cfg: cfg, guard: casework.Guard{Store: cfg.Store, Gate: cfg.Gate, Trail: cfg.Trail}}
	s.post = cfg.Courier.Join("requests", openRequests{s})
	courier.Handle(s.post, kindPassed, courier.Handler[passed]{Receive: s.receivePassed, Done: s.passDone})
	courier.Handle(s.post, kindCheck, courier.Handler[check]{Receive: s.receiveCheck, Done: s.checkDone})
	courier.Handle(s.post, kindNews, courier.Handler[relayed]{Receive: s.receiveNews})
	return s, nil
}

func (s *Service) now() time.Time      { return s.cfg.Clock().In(s.cfg.Zone) }
func (s *Service) today() casework.Day { return casework.DayOf(s.now()) }

// readSettings runs f for any member of staff. Settings name nobody, so only a refusal is audited.
func (s *Service) readSettings(ctx context.Context, by casework.Actor, f func(casework.Tx) error) error {
	return s.guard.Deny(ctx, by.Did(casework.ReadStatus, "public port"), s.cfg.Store.View(func(tx casework.Tx) error {
		if err := s.cfg.Gate.Check(tx, by, casework.ReadStatus, nil); err != nil {
			return err
		}
		return f(tx)
	}))
}
