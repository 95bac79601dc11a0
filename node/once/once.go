// Package once makes a write idempotent when a program repeats an Idempotency-Key or a browser resubmits a form.
// It keeps what came of it for a day, and knows neither programs nor pages.
package once

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"sync"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// keptFor is how long a number is remembered.
var keptFor = time.Duration(table.Replays.Days()) * 24 * time.Hour

// States of an Outcome. They are stored.
const (
	Running = "running"
	Done    = "done"
	Unknown = "unknown"
)

// An Outcome is what came of a write. The zero State means that nothing was changed.
type Outcome struct {
	State  string      `json:"state"`
	Boot   string      `json:"boot"` // the process that runs it
	At     time.Time   `json:"at"`
	Lived  int64       `json:"lived,omitempty"` // running time of the node until then, in seconds: see age.go
	Route  string      `json:"route"`
	Digest string      `json:"digest"` // of the request
	Shown  bool        `json:"shown"`  // done, and the answer is not to be kept
	Status int         `json:"status"`
	Header http.Header `json:"header,omitempty"`
	Body   []byte      `json:"body,omitempty"`
}

// A Book remembers the writes of one process and of those before it.
type Book struct {
	store casework.Store // in the table Replays
	clock func() time.Time
	up    func() time.Duration
	boot  string // names this process among those that kept outcomes

	mu     sync.Mutex    // guards the three below
	before time.Duration // how long earlier processes of this node ran, once known
	known  bool
	swept  time.Duration // running time at the last sweep; 0: none yet
}

// New returns the book that is kept in store. up is how long this process has run,
// whatever its clock was set to meanwhile; nil: since New.
func New(store casework.Store, clock func() time.Time, up func() time.Duration) *Book {
	if up == nil {
		began := time.Now()
		up = func() time.Duration { return time.Since(began) }
	}
	return &Book{store: store, clock: clock, up: up, boot: rand.Text()}
}

// rowID includes the user, so that the numbers of two users never collide.
func rowID(user casework.UserID, number string) string {
	sum := sha256.Sum256([]byte(string(user) + "\x00" + number))
	return hex.EncodeToString(sum[:16])
}

// Reserve takes a number durably before its write runs, or returns what is known
// of it. Whoever took it must Settle it.
func (b *Book) Reserve(ctx context.Context, user casework.UserID, number, route string) (old Outcome, found bool, err error) {
	if err := b.sweepIfDue(ctx); err != nil {
		return old, false, err
	}
	err = b.store.Update(ctx, func(tx casework.Tx) error {
		var lived int64
		if old, lived, found, err = b.lookUp(tx, user, number); err != nil || found {
			return err
		}
		return tx.Put(table.Replays, casework.NodeOwner, rowID(user, number), Outcome{
			State: Running,
			Boot:  b.boot,
			At:    b.clock(),
			Lived: lived,
			Route: route,
		})
	})
	return old, found, err
}

// Known returns what is known of a number, and takes nothing.
func (b *Book) Known(user casework.UserID, number string) (old Outcome, found bool, err error) {
	err = b.store.View(func(tx casework.Tx) error {
		old, _, found, err = b.lookUp(tx, user, number)
		return err
	})
	return old, found, err
}

func (b *Book) lookUp(tx casework.Tx, user casework.UserID, number string) (old Outcome, lived int64, found bool, err error) {
	if found, err = tx.Get(table.Replays, casework.NodeOwner, rowID(user, number), &old); err != nil {
		return old, 0, false, err
	}
	lived, err = b.runningSeconds(tx)
	return old, lived, found && !old.expired(lived), err
}

// Settle keeps what became of a number; one whose write changed nothing is free
// again. If even that cannot be stored, the number stays as running, which is safe.
func (b *Book) Settle(ctx context.Context, user casework.UserID, number string, o Outcome) error {
	return b.store.Update(ctx, func(tx casework.Tx) error {
		if o.State == "" {
			return tx.Delete(table.Replays, casework.NodeOwner, rowID(user, number))
		}
		lived, err := b.runningSeconds(tx)
		if err != nil {
			return err
		}
		o.Boot, o.At, o.Lived = b.boot, b.clock(), lived
		return tx.Put(table.Replays, casework.NodeOwner, rowID(user, number), o)
	})
}

// Runs reports whether a write is being done at this moment.
func (b *Book) Runs(o Outcome) bool { return o.State == Running && o.Boot == b.boot }
