package writehook

import "context"

// A Companion stores something of its own in each transaction under a context, such as the key of a request.
type Companion[Tx any] interface {
	// Around must call write, and return its error. The store commits what both have written, or nothing.
	Around(tx Tx, write func() error) error
	// Returns is described at the function of that name.
	Returns(result func() any)
}

type companionKey struct{}

// WithCompanion returns a context under which the store runs every transaction through c.
func WithCompanion[Tx any](ctx context.Context, c Companion[Tx]) context.Context {
	return context.WithValue(ctx, companionKey{}, c)
}

// Accompany returns f with the companion of ctx around it. A store calls it for each update.
func Accompany[Tx any](ctx context.Context, f func(Tx) error) func(Tx) error {
	c, found := ctx.Value(companionKey{}).(Companion[Tx])
	if !found {
		return f
	}
	return func(tx Tx) error { return c.Around(tx, func() error { return f(tx) }) }
}

// Returns says that the running transaction is the only write of its use case, and that the use case returns what
// result gives at the transaction's end. The answer to a request can then be stored in the same commit.
func Returns[T any](ctx context.Context, result func() T) {
	if c, found := ctx.Value(companionKey{}).(interface{ Returns(func() any) }); found {
		c.Returns(func() any { return result() })
	}
}

// ReturnsNothing is Returns for a use case that has only an error.
func ReturnsNothing(ctx context.Context) { Returns(ctx, func() Nothing { return Nothing{} }) }

// Nothing is the result of a use case that has only an error.
type Nothing struct{}
