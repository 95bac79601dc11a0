package loop_test

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/platform/loop"
)

func TestTurnsComeByTheClockAndByTheBell(t *testing.T) {
	for name, tt := range map[string]struct {
		turns func(context.Context, time.Duration, <-chan struct{}) func(func() bool)
		want  []float64
	}{"Every": {loop.Every, []float64{0, 3, 10, 20}}, "AfterEvery": {loop.AfterEvery, []float64{3, 10, 20}}} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 25*time.Second)
			defer cancel()
			bell, began := make(chan struct{}, 1), time.Now()
			time.AfterFunc(3*time.Second, func() { loop.Wake(bell) })
			var got []float64
			for range tt.turns(ctx, 10*time.Second, bell) {
				got = append(got, time.Since(began).Seconds())
			}
			if !slices.Equal(got, tt.want) {
				t.Errorf("%s had turns at %v s, want %v", name, got, tt.want)
			}
			for range tt.turns(ctx, time.Second, bell) {
				t.Errorf("%s had a turn after the end", name)
			}
		})
	}
}

func TestARingIsKeptForTheNextPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		bell, began := make(chan struct{}, 1), time.Now()
		loop.Wake(bell)
		loop.Wake(bell)
		if !loop.Pause(t.Context(), time.Hour, bell) || !loop.Pause(t.Context(), time.Minute, bell) || time.Since(began) != time.Minute {
			t.Errorf("two pauses after two rings took %v, want that only the first ends early", time.Since(began))
		}
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		if loop.Wake(bell); loop.Pause(ended, time.Hour, bell) {
			t.Error("a ring hid the end")
		}
	})
}

func TestALoopSleepsUntilSomethingChanges(t *testing.T) {
	for name, tt := range map[string]struct {
		signal    *loop.Signal
		rings     []float64
		busyUntil float64
		want      []float64
	}{
		"nothing changes":            {new(loop.Signal), nil, 0, []float64{0, 60}},
		"a change during the sleep":  {new(loop.Signal), []float64{35}, 0, []float64{0, 35}},
		"changes keep to the pace":   {new(loop.Signal), []float64{35, 36, 37}, 0, []float64{0, 35, 55}},
		"work that waits for time":   {new(loop.Signal), nil, 30, []float64{0, 20, 40}},
		"a shorter fallback":         {&loop.Signal{Fallback: 30 * time.Second}, nil, 0, []float64{0, 30, 60}},
		"without a signal, it polls": {nil, nil, 0, []float64{0, 20, 40, 60}},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 70*time.Second)
			defer cancel()
			for _, at := range tt.rings {
				time.AfterFunc(time.Duration(at)*time.Second, tt.signal.Ring)
			}
			var got []float64
			began := time.Now()
			for turn := range tt.signal.Every(ctx, 20*time.Second, nil) {
				got = append(got, time.Since(began).Seconds())
				turn.AgainIf(time.Since(began).Seconds() < tt.busyUntil)
			}
			if !slices.Equal(got, tt.want) {
				t.Errorf("%s: turns at %v s, want %v", name, got, tt.want)
			}
		})
	}
}
