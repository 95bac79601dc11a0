package feature

import (
	"context"
	"log/slog"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/loop"
)

// Base is what every feature needs. The node's folder makes it, and roomtest for tests.
type Base struct {
	domain.Guard
	Balai domain.BalaiCode
	Zone  *time.Location // of the balai: its days begin at midnight there
	Clock func() time.Time
	NewID func() string // 32 hex digits of 128 random bits
	// Shred destroys keys, and with them all rows and files under them.
	Shred func(ctx context.Context, owners ...string) error
	Log   *slog.Logger
	Facts *Facts // for Raise
	// Changes rings when the store or the ledger has changed, and News also for what gossip brings. Both may be nil.
	Changes, News *loop.Signal
}

// Now is the time at the balai.
func (b Base) Now() time.Time { return b.Clock().In(b.Zone) }

// Today is the day at the balai.
func (b Base) Today() domain.Day { return domain.DayOf(b.Now()) }
