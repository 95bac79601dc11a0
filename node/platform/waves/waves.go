// Package waves sends many small messages to one node a few at a time. Those of a wave travel at once, so they share
// round trips, and the commits of both ends.
package waves

import (
	"sync"
	"sync/atomic"
	"time"
)

const (
	largest = 32 // a node serves so many calls of another at a time
	growth  = 4
	// A wave that takes longer than quick is followed by a smaller one. On a poor connection, the messages of a large
	// wave would all miss their time limit, which is that of one message alone.
	quick = 2 * time.Second
)

// A Sender chooses the size of each wave from how the last one went. The zero value begins with one message.
type Sender struct{ size int }

// Size is how many messages the next wave may have.
func (s *Sender) Size() int { return max(s.size, 1) }

// Send calls send for each number below count at once, and waits for all. send reports whether it got an answer.
func (s *Sender) Send(count int, send func(i int) (isAnswered bool)) {
	began := time.Now()
	var lacksAnswer atomic.Bool
	var calls sync.WaitGroup
	for i := range count {
		calls.Go(func() {
			if !send(i) {
				lacksAnswer.Store(true)
			}
		})
	}
	calls.Wait()
	switch {
	case lacksAnswer.Load():
		s.size = 1
	case time.Since(began) >= quick:
		s.size = count / growth
	default:
		s.size = min(max(s.size, count*growth), largest)
	}
}
