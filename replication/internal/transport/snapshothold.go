package transport

import (
	"sync"
	"time"
)

// longestHold bounds how long followers can keep the leader from compacting its log.
const longestHold = time.Hour

// A snapshotHold puts off the leader's next snapshot while a follower catches up from the last one.
//
// A new snapshot drops the entries that the follower needs next, and raft sends the newest snapshot at each
// try. A follower that needs longer for one snapshot than the leader to make the next would never catch up.
type snapshotHold struct {
	mu    sync.Mutex // guards both
	peers map[string]bool
	since time.Time // of the first snapshot that was put off; zero: none was
}

func (h *snapshotHold) begin(peer string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.peers == nil {
		h.peers = map[string]bool{}
	}
	h.peers[peer] = true
}

func (h *snapshotHold) end(peer string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.peers, peer)
}

// putsOff reports whether a snapshot that is due must wait.
func (h *snapshotHold) putsOff(leading bool) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.since.IsZero() {
		h.since = time.Now()
	}
	if leading && len(h.peers) > 0 && time.Since(h.since) < longestHold {
		return true
	}
	h.peers, h.since = nil, time.Time{}
	return false
}

// HoldsSnapshot reports whether a snapshot that is due must wait for a follower.
func (t *Transport) HoldsSnapshot() bool { return t.hold.putsOff(t.checks.leads()) }
