package replication

import (
	"slices"
	"sync"
	"time"
)

// contacts is what this node knows of others at first hand.
type contacts struct {
	mu  sync.Mutex // guards all
	all map[string]contact
}

type contact struct {
	at      time.Time // last heard
	match   uint64    // last entry it has for certain, as told to us as leader
	took    time.Time // when it last took entries or a part of a snapshot from us
	commit  uint64    // up to here we told it as leader that entries are committed
	obeyed  time.Time // when we made the last call in which it followed us as leader,
	term    uint64    // of this term
	since   time.Time // reachable and caught up without a break since then
	kept    time.Time // when it last had all that was committed, or more than before,
	had     uint64    // and its match then
	verdict verdict   // on us
	greeted bool      // verdict is known
}

func (c *contacts) update(code string, f func(*contact)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.all == nil {
		c.all = map[string]contact{}
	}
	k := c.all[code]
	f(&k)
	c.all[code] = k
}

func (c *contacts) get(code string) contact {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.all[code]
}

// heard notes a sign of life; match is zero if it says nothing about the log.
func (c *contacts) heard(code string, match uint64) {
	c.update(code, func(k *contact) { k.at, k.match = time.Now(), max(k.match, match) })
}

// hasAtMost notes where the log of a peer that refused entries ends. A new machine has less than the one it replaces.
func (c *contacts) hasAtMost(code string, last uint64) {
	c.update(code, func(k *contact) { k.at, k.match = time.Now(), min(k.match, last) })
}

// took notes that a peer has more of the log than before.
func (c *contacts) took(code string) { c.update(code, func(k *contact) { k.took = time.Now() }) }

// follows notes that a peer answered a call, made at a moment, as a follower of
// ours in a term. Calls overtake each other.
func (c *contacts) follows(code string, term uint64, made time.Time) {
	c.update(code, func(k *contact) {
		if term > k.term || made.After(k.obeyed) {
			k.obeyed, k.term = made, term
		}
	})
}

// noteCommit notes up to where a peer knows what is committed.
func (c *contacts) noteCommit(code string, commit uint64) {
	c.update(code, func(k *contact) { k.commit = commit })
}

// noteVerdict reports whether this is the peer's first final verdict.
func (c *contacts) noteVerdict(code string, v verdict, isFinal bool) (isFirst bool) {
	c.update(code, func(k *contact) {
		isFirst = isFinal && !k.greeted
		if isFinal || !k.greeted {
			k.verdict, k.greeted = v, isFinal
		}
	})
	return isFirst
}

// steady notes whether a peer is well now, and returns since when it has been.
func (c *contacts) steady(code string, well bool) (since time.Time) {
	c.update(code, func(k *contact) {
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

// resetForTerm forgets what only a leader knows, at the start of a new term.
func (c *contacts) resetForTerm() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for code, k := range c.all {
		k.match, k.commit, k.since = 0, 0, time.Time{}
		c.all[code] = k
	}
}

// regressing returns the peers that remember more of us than we do.
func (c *contacts) regressing() (codes []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for code, k := range c.all {
		if k.greeted && k.verdict == regressed {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	return codes
}
