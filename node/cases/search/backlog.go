package search

import "sync"

// A backlog holds what Add was given, until somebody takes the lock of the index. Add is called
// between the commits of the store, and these must not wait for a search.
type backlog struct {
	mu     sync.Mutex // guards the two below
	drafts []*draft
	taken  chan struct{} // closed when drafts is taken; nil until a reader is about to do that
}

func (b *backlog) add(d *draft) (waiting int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.drafts = append(b.drafts, d)
	return len(b.drafts)
}

// claim chooses one reader to enter the drafts, and gives the others a channel to wait on.
func (b *backlog) claim() (chosen bool, taken <-chan struct{}) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.drafts) == 0 || b.taken != nil {
		return false, b.taken
	}
	b.taken = make(chan struct{})
	return true, nil
}

// take must be called with the write lock of the index, which holds the readers whom it wakes.
func (b *backlog) take() (drafts []*draft) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.taken != nil {
		close(b.taken)
	}
	drafts, b.drafts, b.taken = b.drafts, nil, nil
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

// lockToRead takes the read lock when all that was added so far is entered. If each reader took the
// write lock for that, they would search one after the other.
func (x *Index) lockToRead() {
	if chosen, taken := x.backlog.claim(); chosen {
		x.lockToWrite()
		x.mu.Unlock()
	} else if taken != nil {
		<-taken
	}
	x.mu.RLock()
}
