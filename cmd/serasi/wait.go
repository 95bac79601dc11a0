package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"
)

// poll calls done at an interval until it reports true or fails. After limit it returns late.
func poll(ctx context.Context, interval, limit time.Duration, late error, done func() (bool, error)) error {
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

// waitFor is poll for the demo and the benchmarks; its error names what never happened.
func waitFor(ctx context.Context, what string, done func() (bool, error)) error {
	return waitUpTo(ctx, 2*time.Minute, what, done)
}

func waitUpTo(ctx context.Context, limit time.Duration, what string, done func() (bool, error)) error {
	return poll(ctx, 50*time.Millisecond, limit, fmt.Errorf("%s: %w", what, context.DeadlineExceeded), done)
}

// inParallel calls do for all items at once, and waits for all of them.
func inParallel[T any](items []T, do func(T) error) error {
	errs := make([]error, len(items))
	var all sync.WaitGroup
	for i, item := range items {
		all.Go(func() { errs[i] = do(item) })
	}
	all.Wait()
	return errors.Join(errs...)
}

func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
