package replication

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
	"serasi/replication/internal/instance"
	"serasi/replication/ledger"
)

// Evidence is a member's answer to a voter that may have been reverted: how far the member's ledger is applied, and
// its events after the voter's last. The voter replays those events, so it need not trust the member.

const (
	evidenceMagic  = "SERASI-EVIDENCE-1\n"
	evidenceHeader = len(evidenceMagic) + 32 + 3*8
	evidenceSize   = 256 << 10 // an answer ends with the event that reaches this size
	evidenceEvents = 1000      // the most that are asked for. So many signed events are longer than evidenceSize
)

var errNoEvidence = errors.New("replication: the answer is no evidence")

// A position says how far a node has got.
type position struct {
	head        uint64 // its last event
	term, index uint64 // of its last log entry; in evidence, of the last that it has applied
}

// meets reports whether a node at this position has the events of a claim: it has the member's last entry, or all events
// of a proof that is complete.
func (p position) meets(c instance.Claim) bool {
	reachesTheEntry := p.index > 0 && slices.Compare([]uint64{p.term, p.index}, []uint64{c.Term, c.Index}) >= 0
	return reachesTheEntry || p.head >= c.Shown && !c.MayHaveMore
}

type evidence struct {
	recovery ledger.Hash // the last one in the member's history, or zero
	position
	continuation []byte
}

// Evidence answers a voter whose ledger ends at event from. It includes at most so many signed events.
func (rep *Replica) Evidence(from uint64, signed int) (b []byte, err error) {
	err = rep.fsm.Speculate(&fsm.Layer{}, func(at fsm.Mark, rows ledger.KV) error {
		v := ledger.On(rows)
		recovery, _ := v.Cluster()
		header := evidence{recovery: recovery.ID, head: at.Event, term: at.Term, index: at.Index}
		b, err = v.AppendContinuation(header.encode(), from, signed, evidenceSize)
		return err
	})
	return b, err
}

func (e evidence) encode() []byte {
	b := append([]byte(evidenceMagic), e.recovery[:]...)
	for _, n := range []uint64{e.head, e.term, e.index} {
		b = binary.BigEndian.AppendUint64(b, n)
	}
	return append(b, e.continuation...)
}

// decodeEvidence refuses what a member of release 1.0 answers to the same call, which is a lesson.
func decodeEvidence(b []byte) (e evidence, err error) {
	if len(b) < evidenceHeader || !bytes.HasPrefix(b, []byte(evidenceMagic)) {
		return e, errNoEvidence
	}
	b = b[len(evidenceMagic):]
	e.recovery, b = ledger.Hash(b[:32]), b[32:]
	e.head, e.term, e.index = binary.BigEndian.Uint64(b), binary.BigEndian.Uint64(b[8:]), binary.BigEndian.Uint64(b[16:])
	e.continuation = b[24:]
	return e, nil
}

// A question asks a member for at most so many signed events after one number.
type question struct {
	member ledger.NodeID
	from   uint64
	signed int
}

func (q question) isForAll() bool { return q.signed == evidenceEvents }

// judgeEvidence verifies an answer, and returns the member's position. The claim is zero unless the answer has a
// signed event that this node's log lacks. Events that the clock derives prove nothing, because nobody signs them.
func (rep *Replica) judgeEvidence(q question, answer []byte) (at position, claim instance.Claim, err error) {
	e, err := decodeEvidence(answer)
	if err != nil {
		return at, claim, err
	}
	members := rep.learner.Present()
	if members.Members[q.member].Standing != ledger.Active {
		return at, claim, fmt.Errorf("%w: it is from no active member", errNoEvidence)
	}
	shown, err := rep.replayContinuation(q.from, e.continuation)
	if err != nil {
		return at, claim, err
	}
	if len(shown) == 0 {
		return e.position, claim, nil
	}
	var lacking []ledger.Event
	err = rep.viewWholeLog(func(v ledger.View) error {
		if recovery, _ := v.Cluster(); recovery.ID != e.recovery {
			return fmt.Errorf("%w: it is of another recovery", errNoEvidence)
		}
		lacking = slices.DeleteFunc(slices.Clone(shown), func(e ledger.Event) bool { return hasEvent(v, e.N, e.Hash) })
		return nil
	})
	if err != nil {
		return at, claim, err
	}
	if len(lacking) == 0 {
		return e.position, claim, nil
	}
	claim = instance.Claim{
		Member: q.member, Instance: members.Members[q.member].Raft,
		Event: lacking[0].N, Hash: lacking[0].Hash, Shown: lacking[len(lacking)-1].N,
		Term: e.term, Index: e.index,
		MayHaveMore: len(shown) >= q.signed || len(answer) >= evidenceSize,
	}
	return e.position, claim, nil
}

// replayContinuation tries events on a copy of the ledger, and returns the signed ones.
func (rep *Replica) replayContinuation(from uint64, continuation []byte) (signed []ledger.Event, err error) {
	err = rep.fsm.Speculate(&fsm.Layer{}, func(_ fsm.Mark, rows ledger.KV) error {
		state := ledger.New(rows, rep.fsm.VerifySignature)
		signed, err = state.Continue(from, continuation)
		if err != nil {
			return err
		}
		if federationState, isFounded := state.Realm(); isFounded && federationState.ID != rep.conf.Federation {
			return fmt.Errorf("%w: it is of another federation", errNoEvidence)
		}
		return nil
	})
	return signed, err
}

// viewWholeLog shows the ledger as it would be with the whole log applied. After a power cut, a voter often has committed
// entries that it has not applied yet.
func (rep *Replica) viewWholeLog(look func(ledger.View) error) error {
	return rep.fsm.Speculate(&fsm.Layer{}, func(at fsm.Mark, rows ledger.KV) error {
		state := ledger.New(rows, rep.fsm.VerifySignature)
		for i, last := at.Index+1, rep.raft.LastIndex(); i <= last; i++ {
			var entry raft.Log
			if err := rep.store.WAL.Peek(i, &entry); err != nil {
				return fmt.Errorf("entry %d: %w", i, err)
			}
			if entry.Type != raft.LogCommand {
				continue
			}
			if _, err := state.Apply(entry.Data); err != nil {
				return fmt.Errorf("entry %d: %w", i, err)
			}
		}
		return look(state.View)
	})
}

func hasEvent(v ledger.View, n uint64, hash ledger.Hash) bool {
	stored, _ := v.HashAt(n)
	return stored == hash
}
