package documents

import (
	"context"
	"errors"
	"sync"
	"time"

	"serasi/node/domain"
)

// relayedPerDay is half of what a relay moves for one member by default. A member that used all of it
// would lose its connections for the ledger and for urgent records too.
const relayedPerDay = 1 << 30

var errRelayBudget = errors.New("handoff: today's documents through relays are used up")

// documentPace keeps documents from crowding out the other traffic between balai.
type documentPace struct {
	mu      sync.Mutex // guards all below
	slots   map[domain.BalaiCode]chan struct{}
	day     time.Time
	relayed int64 // bytes on that day
}

// acquire waits until no other document is being fetched from a balai. The cases of a group so take turns.
func (p *documentPace) acquire(ctx context.Context, from domain.BalaiCode) (release func(), err error) {
	p.mu.Lock()
	if p.slots == nil {
		p.slots = map[domain.BalaiCode]chan struct{}{}
	}
	if p.slots[from] == nil {
		p.slots[from] = make(chan struct{}, 1)
	}
	slot := p.slots[from]
	p.mu.Unlock()
	select {
	case slot <- struct{}{}:
		return func() { <-slot }, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (p *documentPace) mayRelay(now time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if today := now.Truncate(24 * time.Hour); !today.Equal(p.day) {
		p.day, p.relayed = today, 0
	}
	return p.relayed < relayedPerDay
}

func (p *documentPace) countRelayed(bytes int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.relayed += bytes
}
