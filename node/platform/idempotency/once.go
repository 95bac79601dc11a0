// Package idempotency makes a write idempotent when a program repeats an Idempotency-Key or a browser resubmits a form.
// It keeps what came of it for a day, and knows neither programs nor pages.
package idempotency

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/concurrent"
	"serasi/node/domain/data/auditbatch"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/data/writehook"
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

var replaysTable = stored.Table[Outcome]{Name: table.Replays}

// A Book remembers the writes of one process and of those before it.
type Book struct {
	store domain.Store // in the table Replays
	clock func() time.Time
	up    func() time.Duration
	boot  string // names this process among those that kept outcomes

	held   concurrent.Map // the row ids that are taken in memory
	within concurrent.Map // the *hold of each write that ReserveWithin has begun, by row id

	mu     sync.Mutex    // guards the three below
	before time.Duration // how long earlier processes of this node ran, once known
	known  bool
	swept  time.Duration // running time at the last sweep; 0: none yet
}

// New returns the book that is kept in store. up is how long this process has run,
// whatever its clock was set to meanwhile; nil: since New.
func New(store domain.Store, clock func() time.Time, up func() time.Duration) *Book {
	if up == nil {
		began := time.Now()
		up = func() time.Duration { return time.Since(began) }
	}
	return &Book{store: store, clock: clock, up: up, boot: rand.Text(), held: concurrent.NewMap(), within: concurrent.NewMap()}
}

// rowID includes the user, so that the numbers of two users never collide.
func rowID(user domain.UserID, number string) string {
	sum := sha256.Sum256([]byte(string(user) + "\x00" + number))
	return hex.EncodeToString(sum[:16])
}

// Reserve takes a number durably before its write runs, or returns what is known
// of it. Whoever took it must Settle it.
func (b *Book) Reserve(ctx context.Context, user domain.UserID, number, route string) (old Outcome, found bool, err error) {
	h, old, err := b.take(ctx, user, number, route)
	if h == nil {
		return old, err == nil, err
	}
	defer b.held.Delete(h.id) // from then on the row keeps others away
	return Outcome{}, false, b.store.Update(ctx, func(tx domain.Tx) error {
		return b.put(tx, h.id, Outcome{State: Running, Route: route})
	})
}

// An Answerer returns the outcome of a write from the result of its use case, if that is all it takes.
type Answerer func(result any) (o Outcome, isKnown bool)

// ReserveWithin is Reserve without a commit of its own: the first transaction under within stores the number. So the
// write must have no effect before that transaction. If the use case calls writehook.Returns and answer knows the
// outcome, that is stored too, and Settle commits nothing. answer may be nil.
func (b *Book) ReserveWithin(
	ctx context.Context, user domain.UserID, number, route string, answer Answerer,
) (within context.Context, old Outcome, found bool, err error) {
	h, old, err := b.take(ctx, user, number, route)
	if h == nil {
		return ctx, old, err == nil, err
	}
	h.answer = answer
	b.within.Store(h.id, h)
	return writehook.WithCompanion(ctx, h), Outcome{}, false, nil
}

// take holds a number in memory. If it returns no hold, the number is known or there is an error.
func (b *Book) take(ctx context.Context, user domain.UserID, number, route string) (*hold, Outcome, error) {
	if err := b.sweepIfDue(ctx); err != nil {
		return nil, Outcome{}, err
	}
	h := &hold{book: b, id: rowID(user, number), route: route}
	// A request that only looks up a finished write must not make another one wait, so the look comes first too.
	if old, found, err := b.Known(user, number); err != nil || found {
		return nil, old, err
	}
	if _, isHeld := b.held.LoadOrStore(h.id, true); isHeld {
		return nil, Outcome{State: Running, Boot: b.boot, Route: route}, nil
	}
	if old, found, err := b.Known(user, number); err != nil || found {
		b.held.Delete(h.id)
		return nil, old, err
	}
	return h, Outcome{}, nil
}

// Known returns what is known of a number, and takes nothing.
func (b *Book) Known(user domain.UserID, number string) (old Outcome, found bool, err error) {
	err = b.store.View(func(tx domain.Tx) error {
		old, found, err = b.lookUp(tx, user, number)
		return err
	})
	return old, found, err
}

func (b *Book) lookUp(tx domain.Tx, user domain.UserID, number string) (old Outcome, found bool, err error) {
	if found, err = replaysTable.Get(tx, domain.NodeOwner, rowID(user, number), &old); err != nil || !found {
		return old, false, err
	}
	lived, err := b.runningSeconds(tx)
	return old, !old.expired(lived), err
}

// Settle keeps what became of a number; one whose write changed nothing is free
// again. If even that cannot be stored, the number stays as running, which is safe.
// It commits the auditbatch.Batch of ctx, if there is one, together with the outcome.
func (b *Book) Settle(ctx context.Context, user domain.UserID, number string, o Outcome) error {
	id := rowID(user, number)
	if h, isHeld := b.within.LoadAndDelete(id); isHeld {
		defer b.held.Delete(id)
		if h.(*hold).endWith(o) {
			return auditbatch.CommitOpen[domain.Tx](ctx)
		}
	}
	write := func(tx domain.Tx) error { return b.put(tx, id, o) }
	if err := auditbatch.Write(ctx, b.store, write); err != nil {
		return err
	}
	failed := auditbatch.CommitOpen[domain.Tx](ctx)
	if failed == nil {
		return nil
	}
	if err := b.store.Update(ctx, write); err != nil { // the outcome matters more than the rest of the batch
		return err
	}
	return failed
}

func (b *Book) put(tx domain.Tx, id string, o Outcome) error {
	if o.State == "" {
		return tx.Delete(table.Replays, domain.NodeOwner, id)
	}
	lived, err := b.runningSeconds(tx)
	if err != nil {
		return err
	}
	o.Boot, o.At, o.Lived = b.boot, b.clock(), lived
	return replaysTable.Put(tx, domain.NodeOwner, id, o)
}

// Runs reports whether a write is being done at this moment.
func (b *Book) Runs(o Outcome) bool { return o.State == Running && o.Boot == b.boot }
