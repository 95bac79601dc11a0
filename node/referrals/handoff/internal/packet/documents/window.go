package documents

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/packet"
)

const (
	largestWindow   = 4 << 20 // bytes, as much as the connection for bulk data lets travel unconfirmed
	downloadsAtOnce = 16      // from one balai, which serves 32 calls of another at a time

	quickDownload = 3 * time.Second
	slowDownload  = 10 * time.Second
)

// A window limits the documents that are on their way from one balai, as TCP's window limits bytes. It begins closed, so that
// one document travels at a time. It opens while downloads are quick, and closes when the connection fails.
type window struct {
	mu      sync.Mutex // guards all below
	size    int64
	used    int64
	running int
	waiting []*turn
}

// A turn is one download within a window.
type turn struct {
	offered []domain.Document
	count   int // of offered; 0 leaves it to the window
	granted chan struct{}

	// These are set before granted is closed.
	docs  []domain.Document
	bytes int64
	began time.Time
}

// acquire waits until the first count documents may travel, or with 0 as many as fit. The cases of a group take turns.
func (w *window) acquire(ctx context.Context, docs []domain.Document, count int) (*turn, error) {
	t := &turn{offered: docs, count: count, granted: make(chan struct{})}
	w.mu.Lock()
	w.waiting = append(w.waiting, t)
	w.grant()
	w.mu.Unlock()
	select {
	case <-t.granted:
		return t, nil
	case <-ctx.Done():
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if at := slices.Index(w.waiting, t); at >= 0 {
		w.waiting = slices.Delete(w.waiting, at, at+1)
	} else {
		w.used, w.running = w.used-t.bytes, w.running-1
	}
	w.grant()
	return nil, ctx.Err()
}

// An outcome is what a download has shown of the connection.
type outcome int

const (
	nothingShown outcome = iota // the sender had nothing to send
	arrived
	interrupted
)

// release ends a turn, and adapts the window to how it went.
func (w *window) release(t *turn, how outcome) {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch took := time.Since(t.began); {
	case how == interrupted:
		w.size = 0
	case took > slowDownload:
		w.size /= 2
	case how == arrived && took < quickDownload:
		w.size = min(w.size+t.bytes, largestWindow)
	}
	w.used, w.running = w.used-t.bytes, w.running-1
	w.grant()
}

// grant starts the turns that fit, in the order in which they came. The caller holds mu.
func (w *window) grant() {
	for len(w.waiting) > 0 && w.running < downloadsAtOnce {
		t := w.waiting[0]
		t.docs = t.offered[:cmp.Or(t.count, howManyFit(t.offered, w.size), 1)]
		t.bytes = sizeOf(t.docs)
		if w.running > 0 && w.used+t.bytes > w.size {
			return
		}
		w.waiting = w.waiting[1:]
		w.used, w.running = w.used+t.bytes, w.running+1
		t.began = time.Now()
		close(t.granted)
	}
}

// howManyFit counts the first documents that fit into one bundle, and into room bytes.
func howManyFit(docs []domain.Document, room int64) int {
	room = min(room, largestBundle)
	docs = docs[:min(len(docs), packet.DocumentsABundle)]
	for i, d := range docs {
		if room -= d.Size; room < 0 {
			return i
		}
	}
	return len(docs)
}
