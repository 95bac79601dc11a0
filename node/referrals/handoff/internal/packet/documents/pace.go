package documents

import (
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
	windows map[domain.BalaiCode]*window
	day     time.Time
	relayed int64 // bytes on that day
}

func (p *documentPace) windowOf(from domain.BalaiCode) *window {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.windows == nil {
		p.windows = map[domain.BalaiCode]*window{}
	}
	if p.windows[from] == nil {
		p.windows[from] = &window{}
	}
	return p.windows[from]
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
