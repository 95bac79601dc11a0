package replication

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"sync"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"serasi/replication/ledger"
)

// promises are how far each other instance is known to have got. A reverted machine has no evidence of its own,
// so only these give it away. They reach the disk with the flush that has the entries.
type promises struct {
	mu      sync.Mutex                 // guards all
	kept    map[ledger.RaftID]position // term and floor
	stored  map[ledger.RaftID]position // term and last: the log that it shares with the leader of that term
	changed map[ledger.RaftID]bool     // of kept, since the last flush
}

// brokenTerm is kept for an instance that has forgotten a promise. It can never show a term as high.
const brokenTerm = math.MaxUint64

func newPromises() *promises {
	return &promises{kept: map[ledger.RaftID]position{}, stored: map[ledger.RaftID]position{}, changed: map[ledger.RaftID]bool{}}
}

// load adds what a file has, and has the next flush write what that file lacks.
func (p *promises) load(tx *bbolt.Tx) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	for id := range p.kept {
		p.changed[id] = true
	}
	return tx.Bucket(seenBucket).ForEach(func(k, v []byte) error {
		if len(k) == 8 && len(v) == 16 {
			id, had := ledger.RaftID(k), p.kept[ledger.RaftID(k)]
			p.kept[id] = position{term: max(had.term, binary.BigEndian.Uint64(v)), floor: max(had.floor, binary.BigEndian.Uint64(v[8:]))}
		}
		return nil
	})
}

// raise reports whether it has changed anything. p.mu must be held.
func (p *promises) raise(id ledger.RaftID, term, floor uint64) bool {
	had := p.kept[id]
	if term <= had.term && floor <= had.floor {
		return false
	}
	p.kept[id], p.changed[id] = position{term: max(term, had.term), floor: max(floor, had.floor)}, true
	return true
}

// admit judges what an instance says of itself, and reports whether that was news.
func (p *promises) admit(id ledger.RaftID, said position) (v verdict, isNews bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if had := p.kept[id]; said.term < had.term || said.last < had.floor {
		return regressed, false
	}
	return welcome, p.raise(id, said.term, said.floor)
}

// note keeps that an instance has reached a term, and has the log of that term's leader up to last.
func (p *promises) note(id ledger.RaftID, term, last uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.raise(id, term, 0)
	if had := p.stored[id]; term > had.term || term == had.term && last > had.last {
		p.stored[id] = position{term: term, last: last}
	}
}

// least returns where the log of an instance ends at the earliest, while it is in a term.
func (p *promises) least(id ledger.RaftID, term uint64) (last uint64, isBroken bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	last = p.kept[id].floor
	if stored := p.stored[id]; stored.term == term {
		last = max(last, stored.last)
	}
	return last, p.kept[id].term == brokenTerm
}

// take returns what a flush has to write. An entry of a term's leader is committed once it is applied here.
func (p *promises) take(applied, term uint64) map[ledger.RaftID]position {
	p.mu.Lock()
	defer p.mu.Unlock()
	for id, stored := range p.stored {
		if stored.term == term {
			p.raise(id, term, min(stored.last, applied))
		}
	}
	changed := make(map[ledger.RaftID]position, len(p.changed))
	for id := range p.changed {
		changed[id] = p.kept[id]
	}
	clear(p.changed)
	return changed
}

// flushPromises has the promises written although no entry was applied.
func (b *book) flushPromises() {
	b.mu.Lock()
	b.dirty = true
	b.mu.Unlock()
	b.wakeFlusher()
}

func raftIDOf(server raft.ServerID) (id ledger.RaftID) {
	_ = id.UnmarshalText([]byte(server)) // zero if it is none; the guard lets no such id in
	return id
}

var (
	errOtherInstance = errors.New("replication: another instance of the balai has answered")
	errForgotten     = errors.New("replication: the instance has forgotten entries that it acknowledged")
)

// checkedCall makes a call of Raft, and passes the answer on only if the instance that was meant gave it and has
// kept its promises. Raft dials a balai, and would count whoever answers there.
func (g *guard) checkedCall(id raft.ServerID, term uint64, answer raft.WithRPCHeader, call func() error) error {
	// It is read first, because calls overtake each other.
	least, isBroken := g.book.promises.least(raftIDOf(id), term)
	remembers := g.conf.has(answersAreRemembered)
	if isBroken && remembers {
		return errForgotten
	}
	if err := call(); err != nil {
		return err
	}
	if string(answer.GetRPCHeader().ID) != string(id) {
		if !g.conf.has(answererIsChecked) {
			return nil
		}
		return errOtherInstance
	}
	appended, isAppend := answer.(*raft.AppendEntriesResponse)
	hasForgotten := isAppend && appended.Term == term && appended.LastLog < least
	if !hasForgotten || !remembers {
		return nil
	}
	g.log.Error("a voter has forgotten entries that it acknowledged; it counts again after serasi restore", "instance", id)
	g.book.promises.note(raftIDOf(id), brokenTerm, 0)
	g.book.flushPromises()
	return fmt.Errorf("%w: its log ends at %d, and not at %d", errForgotten, appended.LastLog, least)
}

// notePromise keeps that a voter is in a term, and has its leader's log up to last.
func (g *guard) notePromise(id raft.ServerID, peer string, term, last uint64) {
	if g.conf.has(answersAreRemembered) && g.votesHere(string(id), peer) {
		g.book.promises.note(raftIDOf(id), term, last)
	}
}
