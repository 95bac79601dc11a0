package peer

import (
	"maps"
	"sync"
	"time"

	"serasi/node/domain"
)

// The budget of each member. The limits leave room for a disaster, or for all that is sent again after a
// restore. The daily amounts are what a member can go on using for ever.
const (
	MaxRows     = 10_000
	MaxBytes    = 256 << 20
	RowsPerDay  = 1_000
	BytesPerDay = 16 << 20
)

// The budget recovers in whole steps, so that frequent calls lose nothing to rounding.
const (
	stepsPerDay = 100
	step        = 24 * time.Hour / stepsPerDay
)

// A Cost is what a member makes this node store or do. A row is one message or signed record.
type Cost struct {
	Rows  int64 `json:"rows"`
	Bytes int64 `json:"bytes"`
}

// Usage is how much of its budget one member has used.
type Usage struct {
	Cost
	At      time.Time `json:"at"`               // up to when recovery is counted
	Refused time.Time `json:"refused,omitzero"` // when something last had to wait
}

// recovered returns u as it stands at now.
func (u Usage) recovered(now time.Time) Usage {
	if u.At.IsZero() || now.Before(u.At) { // a clock that was set back must not stop the recovery
		u.At = now
	}
	steps := domain.Since(now, u.At) / step
	u.At = u.At.Add(steps * step)
	u.Rows = max(0, u.Rows-int64(steps)*RowsPerDay/stepsPerDay)
	u.Bytes = max(0, u.Bytes-int64(steps)*BytesPerDay/stepsPerDay)
	return u
}

// ErrOverBudget means "not yet": the member tries again, and its budget recovers with time.
var ErrOverBudget = domain.TooMany.Because("this balai has sent too many messages today")

// A Budget limits what each other member can cost this node, over all calls. Use it from any goroutine.
type Budget struct {
	clock func() time.Time

	mu   sync.Mutex // guards used
	used map[domain.BalaiCode]Usage
}

// NewBudget returns a budget that goes on from saved, which may be nil.
func NewBudget(clock func() time.Time, saved map[domain.BalaiCode]Usage) *Budget {
	b := &Budget{clock: clock, used: map[domain.BalaiCode]Usage{}}
	maps.Copy(b.used, saved)
	return b
}

func (b *Budget) update(member domain.BalaiCode, change func(u *Usage, now time.Time)) Usage {
	now := b.clock().UTC().Round(0)
	b.mu.Lock()
	defer b.mu.Unlock()
	u := b.used[member].recovered(now)
	change(&u, now)
	b.used[member] = u
	return u
}

// Check returns ErrOverBudget if member cannot afford c now. It charges nothing.
func (b *Budget) Check(member domain.BalaiCode, c Cost) (err error) {
	b.update(member, func(u *Usage, now time.Time) {
		if u.Rows+c.Rows > MaxRows || u.Bytes+c.Bytes > MaxBytes {
			u.Refused = now
			err = ErrOverBudget
		}
	})
	return err
}

// Charge counts work that was done for member, whoever has passed it on. It leaves no debt.
func (b *Budget) Charge(member domain.BalaiCode, c Cost) Usage {
	return b.update(member, func(u *Usage, _ time.Time) {
		u.Rows = min(u.Rows+c.Rows, MaxRows)
		u.Bytes = min(u.Bytes+c.Bytes, MaxBytes)
	})
}

// Spend is Check and then Charge.
func (b *Budget) Spend(member domain.BalaiCode, c Cost) error {
	if err := b.Check(member, c); err != nil {
		return err
	}
	b.Charge(member, c)
	return nil
}

// Of returns the usage of one member now.
func (b *Budget) Of(member domain.BalaiCode) Usage { return b.Charge(member, Cost{}) }
