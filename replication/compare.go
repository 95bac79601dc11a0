package replication

import (
	"slices"

	"serasi/replication/ledger"
)

// historyPoint is an event, and the first bytes of its hash.
type historyPoint struct {
	n    uint64
	hash [8]byte
}

// claim is what another node says its history is, and what we found.
type claim struct {
	newest  historyPoint
	applied uint64       // an index of the log at which it had newest; zero if unknown
	waiting historyPoint // the oldest that this node has not reached. A node that skips an event never reaches the newest
	judged  historyPoint
	differs bool // at judged
	lacks   bool // this node has applied as much, and has fewer events
}

// Compare takes what another node says its history is: the first bytes of H(n). It may be
// called as often as gossip arrives. When most voters differ from this node it neither proposes
// nor votes any more; when one peer differs, Status names it and this node checks its own
// files. That is all a single liar can do.
func (l *Log) Compare(code string, n uint64, hash [8]byte) { l.CompareAt(code, 0, n, hash) }

// CompareAt is Compare for a node that also says its Status.Applied.
func (l *Log) CompareAt(code string, applied, n uint64, hash [8]byte) {
	if n == 0 {
		return
	}
	l.mu.Lock()
	c := l.claims[code]
	c.newest, c.applied = historyPoint{n, hash}, applied
	if c.waiting.n == 0 || n <= c.waiting.n {
		c.waiting = c.newest
	}
	l.claims[code] = c
	l.mu.Unlock()
	l.others.judgeClaim(code)
	l.others.noteDivergence()
}

// A comparer judges what other members say of their history.
type comparer struct{ *Log }

// judgeClaims judges the claims that this node has reached since.
func (l comparer) judgeClaims() {
	for _, code := range l.claimants(func(c claim) bool { return c.newest != c.judged }) {
		l.judgeClaim(code)
	}
	l.noteDivergence()
}

func (l comparer) judgeClaim(code string) {
	here := l.book.flushed.Load()
	l.mu.Lock()
	was := l.claims[code]
	l.mu.Unlock()
	c, point := was, was.newest
	if point.n > here.event {
		point = c.waiting
	}
	isBehind := c.applied > 0 && c.newest.n > here.event
	c.lacks = isBehind && l.skipNonCommands(here.index, l.raft.CommitIndex()) >= c.applied
	if point != c.judged && point.n <= here.event {
		var ours ledger.Hash
		known := false
		if err := l.View(func(v ledger.View) error { ours, known = v.HashAt(point.n); return nil }); err != nil || !known {
			return // the next claim repeats the comparison
		}
		c.judged, c.differs = point, [8]byte(ours[:8]) != point.hash
	}
	if c.waiting.n <= here.event {
		c.waiting = c.newest
	}
	l.mu.Lock()
	if l.claims[code] == was {
		l.claims[code] = c
	}
	l.mu.Unlock()
	newlyDiffers, newlyLacks := c.differs && !was.differs, c.lacks && !was.lacks
	if newlyDiffers {
		l.log.Error("another node tells another history", "peer", code, "event", point.n)
	}
	if newlyDiffers || newlyLacks {
		l.checks.suspectDamage()
	}
}

// noteDivergence stores whether most voters differ. A node that has stopped following could not find out again.
func (l comparer) noteDivergence() {
	var odd []string
	if l.Diverged() {
		odd = l.divergentPeers()
	}
	if !slices.Equal(odd, l.instance.get().DivergedFrom) {
		l.files.noteInstance(func(s *instanceState) { s.DivergedFrom = odd })
	}
}

// claimants returns the codes of those whose claim is of a kind, in order.
func (l comparer) claimants(is func(claim) bool) (codes []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for code, c := range l.claims {
		if is(c) {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	return codes
}

// isContradicted reports whether anybody has other events than this node, or more at the same index.
func (l comparer) isContradicted() bool {
	return len(l.claimants(func(c claim) bool { return c.differs || c.lacks })) > 0 || l.instance.get().Contradicted
}

// behindMostVoters reports whether most voters say that they have events this node lacks.
func (l comparer) behindMostVoters() bool {
	here := l.book.flushed.Load().event
	return areMostOf(l.present().voters(), l.claimants(func(c claim) bool { return c.newest.n > here }))
}

// divergentPeers returns the codes of those whose history differs from ours.
func (l comparer) divergentPeers() []string {
	return l.claimants(func(c claim) bool { return c.differs })
}

// Diverged reports whether most voters tell another history than this node.
// Edits must stop then.
func (l *Log) Diverged() bool {
	odd := l.others.divergentPeers()
	return len(odd) > 0 && areMostOf(l.book.roster.Load().voters(), odd)
}

func areMostOf(voters []ledger.NodeID, codes []string) bool {
	count := 0
	for _, code := range voters {
		if slices.Contains(codes, string(code)) {
			count++
		}
	}
	return count > len(voters)/2
}
