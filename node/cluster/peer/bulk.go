package peer

import "context"

type bulkKey struct{}

// WithBulk marks the fetches of a context as bulk data, which give way to the ledger, to records and to the office's
// own traffic.
func WithBulk(ctx context.Context) context.Context { return context.WithValue(ctx, bulkKey{}, true) }

// IsBulk reports whether ctx comes from WithBulk.
func IsBulk(ctx context.Context) bool { return ctx.Value(bulkKey{}) != nil }
