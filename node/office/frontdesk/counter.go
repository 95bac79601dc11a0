// Package frontdesk manages the front desk queue of a balai: desks, ticket numbers, the order of calls, and the
// outcome of each visit. It needs no other balai and no network.
//
// A visit is not a case. A Ticket holds a number and times. What the visitor said lies under a key
// of its own, moves into the case if one is opened, and is destroyed after the following month.
package frontdesk

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// Config is what a Service needs. All of it is required.
type Config struct {
	feature.Base
	Cases    *caseload.Cases
	Requests Requests
}

// Service holds the use cases of the counter. All methods may be called concurrently.
type Service struct {
	cfg Config

	mu       sync.Mutex    // guards nextCall
	nextCall chan struct{} // closed and replaced at each call
}

// New returns the counter of a balai.
func New(cfg Config) (*Service, error) {
	err := domain.Lacking("counter", map[string]bool{"Cases": cfg.Cases == nil, "Requests": cfg.Requests == nil})
	if err != nil {
		return nil, err
	}
	return &Service{cfg: cfg, nextCall: make(chan struct{})}, nil
}

func (svc *Service) now() time.Time { return svc.cfg.Clock().UTC().Round(0) }

// peek runs f for whoever serves the counter, or may do one of the other actions. It records only
// a refusal, so f must give out nothing about a person.
func (svc *Service) peek(ctx context.Context, by domain.Actor, f func(*domain.GuardedTx) error, others ...domain.Action) error {
	return svc.cfg.ForReading().Peek(ctx, by, access.ServeCounter, "queue", func(tx *domain.GuardedTx) (err error) {
		for _, act := range append(others, access.ServeCounter) {
			if err = tx.May(act, nil); err == nil {
				return f(tx)
			}
		}
		return err
	})
}

// findCase opens a case that whoever asks may find. Any other is like one that does not exist.
func findCase(tx *domain.GuardedTx, id domain.CaseID) (domain.Case, error) {
	c, found, err := tx.Listed(domain.Find, id)
	if err == nil && !found {
		err = cmp.Or(tx.May(domain.Find, nil), domain.NotFound.Because("there is no such case, or it needs a grant that you do not have"))
	}
	return c, err
}

// rowsBetween reads the rows with from <= id < until.
func rowsBetween[T any](tx domain.Tx, t stored.Table[T], from, until string) (rows []T, err error) {
	err = t.Scan(tx, domain.NodeOwner, from, func(id string, decode func(*T) error) (bool, error) {
		if id >= until {
			return false, nil
		}
		rows = append(rows, *new(T))
		return true, decode(&rows[len(rows)-1])
	})
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", t.Name, err)
	}
	return rows, nil
}
