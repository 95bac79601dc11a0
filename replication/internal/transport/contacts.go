package transport

import (
	"slices"
	"sync"
	"time"
)

// Contacts is what this node knows of others at first hand.
type Contacts struct {
	mu  sync.Mutex // guards all
	all map[string]Contact
}

// A Contact is what this node knows of one peer.
type Contact struct {
	LastHeard  time.Time
	Verdict    Verdict // its answer to this node's handshake
	HasVerdict bool

	// The rest is known only to a leader.
	Match        uint64        // the last entry that the peer has for certain
	LastAppended time.Time     // when it last took entries, or a part of a snapshot
	AppendTook   time.Duration // the round trip of the last call with entries, which includes its fsync
	LastFollowed time.Time     // when the last call was made that it answered as a follower
	Term         uint64        // of that call
	LastProgress time.Time     // when it last had all that was committed, or more than before

	had    uint64    // Match at the last look for progress
	commit uint64    // the commit index that it was told
	since  time.Time // it has been reachable and caught up since then

	lastAnswer time.Time // when its last answer as a follower arrived, from which Raft counts the lease
}

func (c *Contacts) update(code string, f func(*Contact)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.all == nil {
		c.all = map[string]Contact{}
	}
	k := c.all[code]
	f(&k)
	c.all[code] = k
}

// Get returns the zero value for a peer that was never heard.
func (c *Contacts) Get(code string) Contact {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.all[code]
}

// heard notes a sign of life; match is zero if it says nothing about the log.
func (c *Contacts) heard(code string, match uint64) {
	c.update(code, func(k *Contact) { k.LastHeard, k.Match = time.Now(), max(k.Match, match) })
}

// hasAtMost notes where the log of a peer that refused entries ends. A new machine has less than the one it replaces.
func (c *Contacts) hasAtMost(code string, last uint64) {
	c.update(code, func(k *Contact) { k.LastHeard, k.Match = time.Now(), min(k.Match, last) })
}

// took notes that a peer has more of the log than before.
func (c *Contacts) took(code string) {
	c.update(code, func(k *Contact) { k.LastAppended = time.Now() })
}

// follows notes that a peer answered a call, made at a moment, as a follower of
// ours in a term. Calls overtake each other.
func (c *Contacts) follows(code string, term uint64, made time.Time) {
	c.update(code, func(k *Contact) {
		k.lastAnswer = time.Now()
		if term > k.Term || made.After(k.LastFollowed) {
			k.LastFollowed, k.Term = made, term
		}
	})
}

// noteCommit notes up to where a peer knows what is committed.
func (c *Contacts) noteCommit(code string, commit uint64) {
	c.update(code, func(k *Contact) { k.commit = commit })
}

// noteVerdict reports whether this is the peer's first final verdict.
func (c *Contacts) noteVerdict(code string, v Verdict, isFinal bool) (isFirst bool) {
	c.update(code, func(k *Contact) {
		isFirst = isFinal && !k.HasVerdict
		if isFinal || !k.HasVerdict {
			k.Verdict, k.HasVerdict = v, isFinal
		}
	})
	return isFirst
}

// StableSince notes whether a peer is well now, and returns since when it has been.
func (c *Contacts) StableSince(code string, well bool) (since time.Time) {
	c.update(code, func(k *Contact) {
		switch {
		case !well:
			k.since = time.Time{}
		case k.since.IsZero():
			k.since = time.Now()
		}
		since = k.since
	})
	return since
}

// ResetForTerm forgets what only a leader knows, at the start of a new term.
func (c *Contacts) ResetForTerm() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for code, k := range c.all {
		k.Match, k.commit, k.since = 0, 0, time.Time{}
		c.all[code] = k
	}
}

// ReportingRevert returns the peers that remember more of us than we do.
func (c *Contacts) ReportingRevert() (codes []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for code, k := range c.all {
		if k.HasVerdict && k.Verdict == Reverted {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	return codes
}

// NoteProgress notes at the leader whether a peer has all that is committed, or has got further.
func (c *Contacts) NoteProgress(code string, commit uint64) {
	c.update(code, func(k *Contact) {
		keepsUp := k.Match >= commit || k.Match > k.had
		if keepsUp || k.LastProgress.IsZero() {
			k.LastProgress = time.Now()
		}
		k.had = k.Match
	})
}
