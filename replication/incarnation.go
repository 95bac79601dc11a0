package replication

import (
	"errors"
	"slices"
	"time"

	"serasi/replication/ledger"
)

// IsCurrent reports whether id is the incarnation of a member, as far as can be proven here.
func (rep *Replica) IsCurrent(code ledger.NodeID, id ledger.RaftID) bool {
	return id != ledger.RaftID{} && rep.learner.Present().Members[code].Raft == id
}

// IsFormer reports whether signed acts prove that another incarnation of a member has followed id. One that
// the ledger here has never listed may be newer than this ledger, and one that a recovery ended has no successor yet.
func (rep *Replica) IsFormer(code ledger.NodeID, id ledger.RaftID) bool {
	if rep.IsCurrent(code, id) {
		return false
	}
	listed := false
	err := rep.View(func(v ledger.View) error {
		listed = v.HadIncarnation(id)
		return nil
	})
	// The members are read after the view, so they are at least as new.
	current := rep.learner.Present().Members[code].Raft
	return err == nil && listed && current != id && current != ledger.RaftID{}
}

// Replaced reports whether this node is a former incarnation, and since when.
func (rep *Replica) Replaced() (since time.Time, replaced bool) {
	if !rep.IsFormer(rep.conf.Self, rep.conf.Raft) && !rep.predecessorWasReplaced() {
		return since, false
	}
	if at := rep.learner.endedAt.Load(); at != nil {
		return at.Time(), true
	}
	_ = rep.View(func(v ledger.View) error { // without the time it is replaced all the same
		since = rep.beginningOf(v, rep.conf.Self).Time.Time()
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
func (rep *Replica) MayFollow(listed ledger.RaftID) bool {
	return len(rep.conf.Succeeds) == 0 || listed == ledger.RaftID{} || rep.conf.isOfThisMachine(listed)
}

// predecessorWasReplaced reports whether signed acts prove that another machine has followed this one.
// An unknown incarnation alone proves nothing: the history known here may end before this machine's began.
func (rep *Replica) predecessorWasReplaced() bool {
	return rep.learner.endedAt.Load() != nil && !rep.MayFollow(rep.learner.Present().Members[rep.conf.Self].Raft)
}

// beginningOf returns the event with which the newest incarnation of a member began; none for a founder's first.
func (rep *Replica) beginningOf(v ledger.View, code ledger.NodeID) (beginning ledger.Event) {
	m, _ := v.Member(code)
	key := string(code) + " " + m.Raft.String()
	if known, found := rep.beginnings.Load(key); found {
		return known.(ledger.Event)
	}
	for n, _, _ := v.Head(); n > 0; n-- {
		e, _ := v.Event(n)
		if e.Subject == ledger.MemberSubject(code) && (e.Act == ledger.Renew || e.Act == ledger.Activate) {
			beginning = ledger.Event{N: n, Time: e.Time}
			break
		}
	}
	rep.beginnings.Store(key, beginning)
	return beginning
}

// EventsForFormer is Events for a machine with a TLS certificate that was a member's. It ends where the newest
// incarnation of that member began, or where the member left or was revoked, so that a stolen disk cannot follow the federation.
func (rep *Replica) EventsForFormer(certificate []byte, from uint64) ([]byte, error) {
	var last uint64
	err := rep.View(func(v ledger.View) error {
		if code, known := v.HolderOfCertificate(certificate); known {
			last = max(rep.beginningOf(v, code).N, endOfMembership(v, code))
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	if last == 0 {
		return nil, errors.New("replication: nobody has replaced the holder of this certificate")
	}
	return rep.eventsUpTo(from, last)
}

// endOfMembership returns the event by which a member left or was revoked, or zero. That event has retired its last key.
func endOfMembership(v ledger.View, code ledger.NodeID) uint64 {
	m, _ := v.Member(code)
	if !m.Standing.Out() || len(m.Sign) == 0 {
		return 0
	}
	return m.Sign[len(m.Sign)-1].Until
}
