// Package loop schedules background work by a timer or a wake-up signal (a bell). A bell is a channel with room
// for one token, and a nil bell never rings.
package loop

import (
	"context"
	"time"
)

// Wake wakes whoever listens to bell, now or at their next pause. It never waits.
func Wake(bell chan<- struct{}) {
	select {
	case bell <- struct{}{}:
	default:
	}
}

// Pause waits for d, or less if bell rings. It reports false if ctx has ended.
func Pause(ctx context.Context, d time.Duration, bell <-chan struct{}) bool {
	return wait(ctx, time.After(d), bell)
}

// Every has a turn at once, then after each interval and each ring, until ctx ends.
func Every(ctx context.Context, interval time.Duration, bell <-chan struct{}) func(turn func() bool) {
	return func(turn func() bool) {
		tick := time.Tick(interval)
		for ctx.Err() == nil && turn() && wait(ctx, tick, bell) {
		}
	}
}

// AfterEvery is Every without the turn at once.
func AfterEvery(ctx context.Context, interval time.Duration, bell <-chan struct{}) func(turn func() bool) {
	return func(turn func() bool) {
		tick := time.Tick(interval)
		for wait(ctx, tick, bell) && turn() {
		}
	}
}

func wait(ctx context.Context, due <-chan time.Time, bell <-chan struct{}) bool {
	select {
	case <-ctx.Done():
	case <-due:
	case <-bell:
	}
	return ctx.Err() == nil
}
