package replication

import (
	"log/slog"
	"slices"
	"sync"

	"serasi/replication/internal/fsm"
	"serasi/replication/internal/instance"
	"serasi/replication/ledger"
)

// historyPoint is an event, and the first bytes of its hash.
type historyPoint struct {
	n    uint64
	hash [8]byte
}

// claim is what another node says its history is, and what we found.
type claim struct {
	newest   historyPoint
	applied  uint64       // an index of the log at which it had newest; zero if unknown
	waiting  historyPoint // the oldest that this node has not reached. A node that skips an event never reaches the newest
	compared historyPoint
	differs  bool // at compared
	lacks    bool // this node has applied as much, and has fewer events
}

// Compare takes what another node says its history is: the first bytes of H(n). It may be
// called as often as gossip arrives. When most voters differ from this node it neither proposes
// nor votes any more; when one peer differs, Status names it and this node checks its own
// files. That is all a single liar can do.
func (rep *Replica) Compare(code string, n uint64, hash [8]byte) { rep.CompareAt(code, 0, n, hash) }

// CompareAt is Compare for a node that also says its Status.Applied.
func (rep *Replica) CompareAt(code string, applied, n uint64, hash [8]byte) {
	if n == 0 {
		return
	}
	rep.histories.noteClaim(code, applied, historyPoint{n, hash})
	rep.histories.compareClaim(code, rep.appliedAt)
	rep.histories.noteDivergence()
}

// appliedAt returns up to which committed index the state stays as it is at index.
func (rep *Replica) appliedAt(index uint64) uint64 {
	return rep.store.SkipNonCommands(index, rep.raft.CommitIndex())
}

// histories compares this node's history with what other members say of theirs.
type histories struct {
	fsm     *fsm.FSM
	tracker *instance.Tracker
	checks  checkQueue
	log     *slog.Logger

	mu     sync.Mutex // guards claims
	claims map[string]claim
}

func newHistories(state *fsm.FSM, tracker *instance.Tracker, checks checkQueue, log *slog.Logger) *histories {
	claims := map[string]claim{}
	for _, code := range tracker.State().DivergedFrom {
		claims[code] = claim{differs: true}
	}
	return &histories{fsm: state, tracker: tracker, checks: checks, log: log, claims: claims}
}

func (h *histories) noteClaim(code string, applied uint64, newest historyPoint) {
	h.mu.Lock()
	defer h.mu.Unlock()
	c := h.claims[code]
	c.newest, c.applied = newest, applied
	if c.waiting.n == 0 || newest.n <= c.waiting.n {
		c.waiting = c.newest
	}
	h.claims[code] = c
}

// compareClaims compares the claims that this node has reached since.
func (h *histories) compareClaims(appliedAt func(uint64) uint64) {
	for _, code := range h.claimants(func(c claim) bool { return c.newest != c.compared }) {
		h.compareClaim(code, appliedAt)
	}
	h.noteDivergence()
}

func (h *histories) compareClaim(code string, appliedAt func(uint64) uint64) {
	here := h.fsm.Flushed()
	h.mu.Lock()
	was := h.claims[code]
	h.mu.Unlock()
	c, point := was, was.newest
	if point.n > here.Event {
		point = c.waiting
	}
	isBehind := c.applied > 0 && c.newest.n > here.Event
	c.lacks = isBehind && appliedAt(here.Index) >= c.applied
	if point != c.compared && point.n <= here.Event {
		var ours ledger.Hash
		known := false
		if err := h.fsm.View(func(v ledger.View) error { ours, known = v.HashAt(point.n); return nil }); err != nil || !known {
			return // the next claim repeats the comparison
		}
		c.compared, c.differs = point, [8]byte(ours[:8]) != point.hash
	}
	if c.waiting.n <= here.Event {
		c.waiting = c.newest
	}
	h.mu.Lock()
	if h.claims[code] == was {
		h.claims[code] = c
	}
	h.mu.Unlock()
	newlyDiffers, newlyLacks := c.differs && !was.differs, c.lacks && !was.lacks
	if newlyDiffers {
		h.log.Error("another node tells another history", "peer", code, "event", point.n)
	}
	if newlyDiffers || newlyLacks {
		h.checks.suspectDamage()
	}
}

// noteDivergence stores whether most voters differ. A node that has stopped following could not find out again.
func (h *histories) noteDivergence() {
	var odd []string
	if h.mostVotersDiffer() {
		odd = h.divergentPeers()
	}
	if !slices.Equal(odd, h.tracker.State().DivergedFrom) {
		h.tracker.TryUpdate(func(s *instance.State) { s.DivergedFrom = odd })
	}
}

// claimants returns the codes of those whose claim is of a kind, in order.
func (h *histories) claimants(is func(claim) bool) (codes []string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for code, c := range h.claims {
		if is(c) {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	return codes
}

// isContradicted reports whether anybody has other events than this node, or more at the same index.
func (h *histories) isContradicted() bool {
	return len(h.claimants(func(c claim) bool { return c.differs || c.lacks })) > 0 || h.tracker.State().Contradicted
}

// isBehindMostOf reports whether most voters say that they have events this node lacks.
func (h *histories) isBehindMostOf(voters []ledger.NodeID) bool {
	here := h.fsm.Flushed().Event
	return areMostOf(voters, h.claimants(func(c claim) bool { return c.newest.n > here }))
}

// divergentPeers returns the codes of those whose history differs from ours.
func (h *histories) divergentPeers() []string {
	return h.claimants(func(c claim) bool { return c.differs })
}

// Diverged reports whether most voters tell another history than this node.
// Edits must stop then.
func (rep *Replica) Diverged() bool { return rep.histories.mostVotersDiffer() }

func (h *histories) mostVotersDiffer() bool {
	odd := h.divergentPeers()
	return len(odd) > 0 && areMostOf(h.fsm.Roster().Voters(), odd)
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
