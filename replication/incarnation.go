package replication

import (
	"errors"
	"slices"
	"time"

	"serasi/replication/ledger"
)

// IsCurrent reports whether id is the incarnation of a member, as far as can be proven here.
func (l *Log) IsCurrent(code ledger.NodeID, id ledger.RaftID) bool {
	return id != ledger.RaftID{} && l.learner.Present().Members[code].Raft == id
}

// IsFormer reports whether signed acts prove that another incarnation of a member has followed id. One that
// the ledger here has never listed may be newer than this ledger, and one that a recovery ended has no successor yet.
func (l *Log) IsFormer(code ledger.NodeID, id ledger.RaftID) bool {
	if l.IsCurrent(code, id) {
		return false
	}
	listed := false
	err := l.View(func(v ledger.View) error {
		listed = v.HadIncarnation(id)
		return nil
	})
	// The members are read after the view, so they are at least as new.
	current := l.learner.Present().Members[code].Raft
	return err == nil && listed && current != id && current != ledger.RaftID{}
}

// Replaced reports whether this node is a former incarnation, and since when.
func (l *Log) Replaced() (since time.Time, replaced bool) {
	if !l.IsFormer(l.conf.Self, l.conf.Raft) && !l.predecessorWasReplaced() {
		return since, false
	}
	if at := l.learner.endedAt.Load(); at != nil {
		return at.Time(), true
	}
	_ = l.View(func(v ledger.View) error { // without the time it is replaced all the same
		since = l.beginningOf(v, l.conf.Self).Time.Time()
		return nil
	})
	return since, true
}

func (l *learner) isListedIn(v ledger.View) bool {
	self, _ := v.Member(l.conf.Self)
	return l.conf.isOfThisMachine(self.Raft)
}

func (c Config) isOfThisMachine(id ledger.RaftID) bool {
	return id == c.Raft || slices.Contains(c.Succeeds, id)
}

// MayFollow reports whether this incarnation may take the place of the listed one. A recovery leaves none listed.
func (l *Log) MayFollow(listed ledger.RaftID) bool {
	return len(l.conf.Succeeds) == 0 || listed == ledger.RaftID{} || l.conf.isOfThisMachine(listed)
}

// predecessorWasReplaced reports whether signed acts prove that another machine has followed this one.
// An unknown incarnation alone proves nothing: the history known here may end before this machine's began.
func (l *Log) predecessorWasReplaced() bool {
	return l.learner.endedAt.Load() != nil && !l.MayFollow(l.learner.Present().Members[l.conf.Self].Raft)
}

// beginningOf returns the event with which the newest incarnation of a member began; none for a founder's first.
func (l *Log) beginningOf(v ledger.View, code ledger.NodeID) (beginning ledger.Event) {
	m, _ := v.Member(code)
	key := string(code) + " " + m.Raft.String()
	if known, found := l.beginnings.Load(key); found {
		return known.(ledger.Event)
	}
	for n, _, _ := v.Head(); n > 0; n-- {
		e, _ := v.Event(n)
		if e.Subject == ledger.MemberOf(code) && (e.Act == ledger.Renew || e.Act == ledger.Activate) {
			beginning = ledger.Event{N: n, Time: e.Time}
			break
		}
	}
	l.beginnings.Store(key, beginning)
	return beginning
}

// EventsForFormer is Events for a machine with a TLS certificate that was a member's. It ends where the newest
// incarnation of that member began, so that a stolen disk cannot follow the federation.
func (l *Log) EventsForFormer(certificate []byte, from uint64) ([]byte, error) {
	var last uint64
	err := l.View(func(v ledger.View) error {
		if code, known := v.HolderOfCertificate(certificate); known {
			last = l.beginningOf(v, code).N
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	if last == 0 {
		return nil, errors.New("replication: nobody has replaced the holder of this certificate")
	}
	return l.eventsUpTo(from, last)
}
