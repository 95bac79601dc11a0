// Package auditbatch collects the audit lines of several reads, so that they share one commit. On a slow disk,
// a page otherwise waits for one sync after the other.
//
// Whoever begins a batch takes over the promise of domain.Guard: nothing that was read may be given out
// until Commit has returned nil.
package auditbatch

import (
	"context"
	"reflect"
	"sync"
)

// Store is domain.Store, which this package cannot import.
type Store[Tx any] interface {
	Update(ctx context.Context, f func(Tx) error) error
}

// A Batch holds writes to one store.
type Batch[Tx any] struct {
	mu     sync.Mutex // guards all below
	store  Store[Tx]
	writes []func(Tx) error
	seen   map[string]bool
	closed bool
}

type batchKey struct{}

// Begin returns a context under which Write adds to the batch.
func Begin[Tx any](ctx context.Context) (context.Context, *Batch[Tx]) {
	b := new(Batch[Tx])
	return context.WithValue(ctx, batchKey{}, b), b
}

// Run runs f within the open batch of ctx. Without one, it begins a batch and commits it, also if f fails.
func Run[Tx any](ctx context.Context, f func(context.Context) error) error {
	if b, ok := ctx.Value(batchKey{}).(*Batch[Tx]); ok && b.isOpen() {
		return f(ctx)
	}
	within, b := Begin[Tx](ctx)
	failed := f(within)
	if err := b.Commit(ctx); err != nil {
		return err
	}
	return failed
}

// CommitOpen commits the batch of ctx, if it has one.
func CommitOpen[Tx any](ctx context.Context) error {
	if b, ok := ctx.Value(batchKey{}).(*Batch[Tx]); ok {
		return b.Commit(ctx)
	}
	return nil
}

func (b *Batch[Tx]) isOpen() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return !b.closed
}

// IsFirst reports whether the open batch of ctx has not been asked for key before. It is true without a batch.
func IsFirst(ctx context.Context, key string) bool {
	b, ok := ctx.Value(batchKey{}).(interface{ isFirst(string) bool })
	return !ok || b.isFirst(key)
}

func (b *Batch[Tx]) isFirst(key string) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.closed {
		return true
	}
	if b.seen == nil {
		b.seen = map[string]bool{}
	}
	seen := b.seen[key]
	b.seen[key] = true
	return !seen
}

// Write adds write to the open batch of ctx. Without one, it commits write at once.
func Write[Tx any](ctx context.Context, store Store[Tx], write func(Tx) error) error {
	if b, ok := ctx.Value(batchKey{}).(*Batch[Tx]); ok && b.add(store, write) {
		return nil
	}
	return store.Update(ctx, write)
}

func (b *Batch[Tx]) add(store Store[Tx], write func(Tx) error) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.closed || !reflect.ValueOf(store).Comparable() || b.store != nil && b.store != store {
		return false
	}
	b.store, b.writes = store, append(b.writes, write)
	return true
}

// Commit closes the batch and makes its writes durable.
func (b *Batch[Tx]) Commit(ctx context.Context) error {
	b.mu.Lock()
	store, writes := b.store, b.writes
	b.closed, b.writes = true, nil
	b.mu.Unlock()
	if len(writes) == 0 {
		return nil
	}
	return store.Update(ctx, func(tx Tx) (err error) {
		for _, write := range writes {
			if err := write(tx); err != nil {
				return err
			}
		}
		return nil
	})
}
