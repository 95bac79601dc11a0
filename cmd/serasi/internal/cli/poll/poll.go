// Package poll waits for conditions, timers and parallel calls.
package poll

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"
)

// Every calls done at an interval until it reports true or fails. After limit it returns late.
func Every(ctx context.Context, interval, limit time.Duration, late error, done func() (bool, error)) error {
	for tick, deadline := time.Tick(interval), time.After(limit); ; {
		if ok, err := done(); ok || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-deadline:
			return late
		case <-tick:
		}
	}
}

// Until is Every for the demo and the benchmarks; its error names what never happened.
func Until(ctx context.Context, what string, done func() (bool, error)) error {
	return Within(ctx, 2*time.Minute, what, done)
}

// Within is Until with a time limit of the caller's choice.
func Within(ctx context.Context, limit time.Duration, what string, done func() (bool, error)) error {
	return Every(ctx, 50*time.Millisecond, limit, fmt.Errorf("%s: %w", what, context.DeadlineExceeded), done)
}

// InParallel calls do for all items at once, and waits for all of them.
func InParallel[T any](items []T, do func(T) error) error {
	errs := make([]error, len(items))
	var all sync.WaitGroup
	for i, item := range items {
		all.Go(func() { errs[i] = do(item) })
	}
	all.Wait()
	return errors.Join(errs...)
}

// Pause waits for d, or until ctx ends.
func Pause(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
