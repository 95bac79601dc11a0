package fsm

import (
	"encoding/binary"
	"math"
	"sync"

	"go.etcd.io/bbolt"

	"serasi/replication/ledger"
)

// Promises are how far each other instance is known to have got. A reverted machine has no evidence of its own,
// so only these give it away. They reach the disk with the flush that has the entries.
type Promises struct {
	mu      sync.Mutex                 // guards all
	kept    map[ledger.RaftID]Position // term and floor
	stored  map[ledger.RaftID]Position // term and last: the log that it shares with the leader of that term
	changed map[ledger.RaftID]bool     // of kept, since the last flush
}

// revertedTerm is kept for an instance that has forgotten a promise. It can never show a term as high.
const revertedTerm = math.MaxUint64

func newPromises() *Promises {
	return &Promises{kept: map[ledger.RaftID]Position{}, stored: map[ledger.RaftID]Position{}, changed: map[ledger.RaftID]bool{}}
}

// load adds what a file has, and has the next flush write what that file lacks.
func (p *Promises) load(tx *bbolt.Tx) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	for id := range p.kept {
		p.changed[id] = true
	}
	return tx.Bucket(seenBucket).ForEach(func(k, v []byte) error {
		if len(k) == 8 && len(v) == 16 {
			id, had := ledger.RaftID(k), p.kept[ledger.RaftID(k)]
			p.kept[id] = Position{Term: max(had.Term, binary.BigEndian.Uint64(v)), Floor: max(had.Floor, binary.BigEndian.Uint64(v[8:]))}
		}
		return nil
	})
}

// raise reports whether it has changed anything. p.mu must be held.
func (p *Promises) raise(id ledger.RaftID, term, floor uint64) bool {
	had := p.kept[id]
	if term <= had.Term && floor <= had.Floor {
		return false
	}
	p.kept[id], p.changed[id] = Position{Term: max(term, had.Term), Floor: max(floor, had.Floor)}, true
	return true
}

// admit checks what an instance says of itself, and reports whether that was news.
func (p *Promises) admit(id ledger.RaftID, said Position) (isReverted, isNews bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if had := p.kept[id]; said.Term < had.Term || said.Last < had.Floor {
		return true, false
	}
	return false, p.raise(id, said.Term, said.Floor)
}

// Note keeps that an instance has reached a term, and has the log of that term's leader up to last.
func (p *Promises) Note(id ledger.RaftID, term, last uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.raise(id, term, 0)
	if had := p.stored[id]; term > had.Term || term == had.Term && last > had.Last {
		p.stored[id] = Position{Term: term, Last: last}
	}
}

// MinLastIndex returns where the log of an instance ends at the earliest, while it is in a term.
func (p *Promises) MinLastIndex(id ledger.RaftID, term uint64) (last uint64, isBroken bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	last = p.kept[id].Floor
	if stored := p.stored[id]; stored.Term == term {
		last = max(last, stored.Last)
	}
	return last, p.kept[id].Term == revertedTerm
}

// take returns what a flush has to write. An entry of a term's leader is committed once it is applied here.
func (p *Promises) take(applied, term uint64) map[ledger.RaftID]Position {
	p.mu.Lock()
	defer p.mu.Unlock()
	for id, stored := range p.stored {
		if stored.Term == term {
			p.raise(id, term, min(stored.Last, applied))
		}
	}
	changed := make(map[ledger.RaftID]Position, len(p.changed))
	for id := range p.changed {
		changed[id] = p.kept[id]
	}
	clear(p.changed)
	return changed
}

// flushPromises has the promises written although no entry was applied.
func (sm *FSM) flushPromises() {
	sm.mu.Lock()
	sm.dirty = true
	sm.mu.Unlock()
	sm.wakeFlusher()
}

// Position is how far an incarnation has got.
type Position struct {
	Term  uint64 // current term
	Last  uint64 // last entry in its log
	Floor uint64 // last entry that is applied on its disk; its log never again ends before it
}

// NotePosition keeps the highest position that a peer has claimed, and reports whether it now claims less.
// It ignores an id that the ledger does not list for that peer, so that nobody can speak for another.
func (sm *FSM) NotePosition(peer ledger.NodeID, id ledger.RaftID, claimed Position) (isReverted bool) {
	if m, known := sm.Roster().Members[peer]; !known || m.Raft != id {
		return false
	}
	isReverted, isNews := sm.Promises.admit(id, claimed)
	if isNews {
		sm.flushPromises()
	}
	return isReverted
}

// MarkReverted keeps for ever that an instance has forgotten entries that it acknowledged.
func (sm *FSM) MarkReverted(id ledger.RaftID) {
	sm.Promises.Note(id, revertedTerm, 0)
	sm.flushPromises()
}
