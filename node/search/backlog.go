package search

import "sync"

// A backlog holds what Add was given, until somebody takes the lock of the index. Add is called
// between the commits of the store, and these must not wait for a search.
type backlog struct {
	mu     sync.Mutex // guards drafts
	drafts []*draft
}

func (b *backlog) add(d *draft) (waiting int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.drafts = append(b.drafts, d)
	return len(b.drafts)
}

func (b *backlog) empty() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.drafts) == 0
}

func (b *backlog) take() (drafts []*draft) {
	b.mu.Lock()
	defer b.mu.Unlock()
	drafts, b.drafts = b.drafts, nil
	return drafts
}

// lockToWrite takes the lock, and enters all that was added so far.
func (x *Index) lockToWrite() {
	x.mu.Lock()
	for _, d := range x.backlog.take() {
		if m, moved := x.put(*d); moved {
			x.arrange(m)
		}
	}
}

// lockToRead takes the read lock when all that was added so far is entered.
func (x *Index) lockToRead() {
	if !x.backlog.empty() {
		x.lockToWrite()
		x.mu.Unlock()
	}
	x.mu.RLock()
}
