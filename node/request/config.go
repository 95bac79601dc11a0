// Package request takes what people ask for from home, and keeps the head's switch of the public port.
package request

import (
	"context"
	"sync"

	"serasi/node/access"
	"serasi/node/casework"
)

// Config is what a Service needs. All is required.
type Config struct {
	Store casework.Store
	Gate  access.Gate
	Trail casework.Trail
	Port  Port
}

// Service holds the requests of one balai.
type Service struct {
	cfg       Config
	guard     casework.Guard
	switching sync.Mutex // keeps the port and its stored switch in step
}

// New returns the service. It starts no background work.
func New(cfg Config) (*Service, error) {
	err := casework.Lacking("request", map[string]bool{
		"Store": cfg.Store == nil,
		"Trail": cfg.Trail == nil,
		"Port":  cfg.Port == nil,
	})
	if err != nil {
		return nil, err
	}
	return &Service{cfg: cfg, guard: casework.Guard{Store: cfg.Store, Gate: cfg.Gate, Trail: cfg.Trail}}, nil
}

// readSettings runs f for any member of staff. Settings name nobody, so only a refusal is audited.
func (s *Service) readSettings(ctx context.Context, by casework.Actor, f func(casework.Tx) error) error {
	return s.guard.Deny(ctx, by.Did(casework.ReadStatus, "public port"), s.cfg.Store.View(func(tx casework.Tx) error {
		if err := s.cfg.Gate.Check(tx, by, casework.ReadStatus, nil); err != nil {
			return err
		}
		return f(tx)
	}))
}
