package casework

import "context"

// A WriteHook wraps a use case inside its transaction. It must call write, or return an error.
// What the hook writes is committed with the use case, and its error rolls both back.
type WriteHook func(r *Reader, write func() error) error

type writeHookKey struct{}

// WithWriteHook returns a context under which every write of a Guard goes through hook.
func WithWriteHook(ctx context.Context, hook WriteHook) context.Context {
	return context.WithValue(ctx, writeHookKey{}, hook)
}

func (r *Reader) runWrite(ctx context.Context, tx Tx, f func(*Reader) error) error {
	hook, ok := ctx.Value(writeHookKey{}).(WriteHook)
	if !ok {
		return r.run(tx, f)
	}
	// The hook has its own Reader, so that its access checks do not stand in for those of the use case.
	return hook(&Reader{tx: tx, gate: r.gate, by: r.by}, func() error { return r.run(tx, f) })
}
