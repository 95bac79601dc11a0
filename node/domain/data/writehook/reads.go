package writehook

import "context"

// A ReadCheck looks at the rows that a use case reads before its first write, and may then refuse that write.
type ReadCheck interface {
	Saw(row any)
	BeforeWrite() error
}

type readCheckKey struct{}

// WithReadCheck returns a context under which every write of a domain.Guard is checked so.
func WithReadCheck(ctx context.Context, check ReadCheck) context.Context {
	return context.WithValue(ctx, readCheckKey{}, check)
}

// ReadCheckFrom returns the check of ctx, or nil.
func ReadCheckFrom(ctx context.Context) ReadCheck {
	check, _ := ctx.Value(readCheckKey{}).(ReadCheck)
	return check
}
