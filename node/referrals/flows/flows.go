// Package flows shows the handoffs between all balai, from this node's copy of the ledger.
//
// index.go follows the ledger's events, open.go lists what is open, and summary.go counts by period and route.
// Nothing that the package returns has the id of a handoff, a case or a group, so no two handoffs can be linked by it.
package flows

import (
	"time"

	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// Config is what a Service needs.
type Config struct {
	feature.Base
	Index *Index
	// SinceLeader returns how long ago this node heard the ledger's leader, or a negative time if it has not since its start.
	SinceLeader func() time.Duration
	// Silent returns the balai whose servers do not answer, and when each was last heard.
	Silent func() map[domain.BalaiCode]time.Time
}

// A Service holds the use cases. It may be used concurrently.
type Service struct{ cfg Config }

// New returns the use cases.
func New(cfg Config) *Service { return &Service{cfg: cfg} }

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks { return feature.Hooks{Events: s.eventHandlers()} }

func (*Service) eventHandlers() feature.EventHandlers {
	return feature.IgnoreAll("it reads only the ledger, which names nobody")
}

// Freshness says how old this node's knowledge of the handoffs is.
type Freshness struct {
	AsOf     time.Time `json:"asOf,omitzero" doc:"When this node last heard the ledger's leader; absent if it has not since its start"`
	IsBehind bool      `json:"behind,omitempty" doc:"That is over a minute ago, so later steps may be missing"`
}

func (s *Service) freshness() Freshness {
	silence := s.cfg.SinceLeader()
	if silence < 0 {
		return Freshness{IsBehind: true}
	}
	return Freshness{AsOf: s.cfg.Clock().Add(-silence).UTC().Truncate(time.Second), IsBehind: silence > time.Minute}
}
