package fsm

import (
	"errors"
	"fmt"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

var errAppliedBefore = errors.New("the entry was applied before")

// Response is what applying an entry hands to the Propose that waits for it.
type Response struct {
	ledger.Result
	Err error
}

// ApplyBatch runs committed entries on the state, in memory. After a fault it does
// nothing more: the state stays a true prefix of the ledger instead of becoming
// a fork of it.
func (sm *FSM) ApplyBatch(logs []*raft.Log) (answers []any, err error) {
	if sm.isFull() {
		sm.Flush()
	}
	sm.mu.Lock()
	defer sm.mu.Unlock()
	s, end := sm.stack()
	defer end()
	answers = make([]any, len(logs))
	for i, e := range logs {
		if e.Index <= sm.applied.Load() {
			answers[i] = Response{Err: errAppliedBefore} // Raft repeats entries after a restart; nobody waits
			continue
		}
		if err == nil && e.Type == raft.LogCommand {
			answers[i], err = sm.applyCommand(s, e)
		}
		if err != nil {
			answers[i] = Response{Err: err}
			continue
		}
		if s.dirty {
			sm.publishRoster(s)
		}
		sm.noteTerm(e.Index, e.Term)
		sm.applied.Store(e.Index)
	}
	sm.wakeFlusher()
	return answers, err
}

// applyCommand applies one entry. A row that does not decode is a broken disk, which
// the ledger reports by a panic.
func (sm *FSM) applyCommand(s *stack, e *raft.Log) (a Response, err error) {
	if sm.broken {
		return a, ErrStopped
	}
	defer func() {
		if errors.Is(err, disk.ErrDamaged) {
			sm.broken = true
			err = fmt.Errorf("%w: applying entry %d: %w", disk.ErrDisk, e.Index, err)
		}
	}()
	defer disk.RecoverDamage(&err, disk.TrapFaults())
	state := ledger.New(s, sm.VerifySignature)
	state.View = state.With(sm.roster.Load().decoded).Remembering(&sm.vetted)
	r, err := state.Apply(e.Data)
	return Response{Result: r}, err
}

// stack returns the state as a ledger.KV, and what ends its use. b.mu must be
// held between the two.
func (sm *FSM) stack() (*stack, func()) {
	var tx *bbolt.Tx
	s := &stack{layers: []*Layer{sm.active}, hot: sm.hot}
	if sm.flushing != nil {
		s.layers = append(s.layers, sm.flushing)
	}
	var rows reader
	s.base = func() reader {
		if tx == nil {
			var err error
			if tx, err = sm.begin(); err != nil {
				panic(err)
			}
			rows = sm.rowsOf(tx)
		}
		return rows
	}
	return s, func() {
		if tx != nil {
			_ = tx.Rollback() // it only reads
		}
	}
}

// publishRoster lets the guards see who is a member now.
func (sm *FSM) publishRoster(s *stack) {
	n, _, _ := ledger.On(s).Head()
	sm.roster.Store(sm.roster.Load().next(sm.hot, n))
	s.dirty = false
}

func (sm *FSM) isFull() bool {
	sm.mu.Lock()
	defer sm.mu.Unlock()
	return sm.active.count > maxPendingRows || sm.active.bytes > maxPendingBytes
}

// advanceApplied says that everything up to index is applied, though the state machine
// never saw the last of it: entries like barriers pass it by.
func (sm *FSM) advanceApplied(index, term uint64) {
	sm.mu.Lock()
	defer sm.mu.Unlock()
	if index > sm.applied.Load() {
		sm.noteTerm(index, term)
		sm.applied.Store(index)
		sm.wakeFlusher()
	}
}
