// Package writehook lets a caller run code inside the transaction of a use case, for a dry run or to record its progress.
// R is *domain.GuardedTx, which this package cannot import.
package writehook

import "context"

// A Hook wraps a use case. It must call write, or return an error.
// What the hook writes is committed with the use case, and its error rolls both back.
type Hook[R any] func(r R, write func() error) error

type hookKey struct{}

// With returns a context under which every write of a domain.Guard goes through hook.
func With[R any](ctx context.Context, hook Hook[R]) context.Context {
	return context.WithValue(ctx, hookKey{}, hook)
}

// From returns the hook of ctx, or nil.
func From[R any](ctx context.Context) Hook[R] {
	hook, _ := ctx.Value(hookKey{}).(Hook[R])
	return hook
}
