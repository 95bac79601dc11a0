package loop

import "sync"

// A Mutex is a lock that may be held during a wait for the network or a timer. A wait for a sync.Mutex would
// stop the virtual time of tests, and so the holder would never go on. The zero value is unlocked.
type Mutex struct {
	once  sync.Once
	token chan struct{}
}

// Lock waits until m is free, and takes it.
func (m *Mutex) Lock() {
	m.once.Do(func() { m.token = make(chan struct{}, 1) })
	m.token <- struct{}{}
}

// Unlock frees m.
func (m *Mutex) Unlock() { <-m.token }
