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

// Response is the outcome of applying one entry. On the leader, Raft hands it to the Propose call that waits for the entry.
type Response struct {
	ledger.Result
	Err error
}

// ApplyBatch applies committed entries to the state in memory, and returns one Response for each command. After an entry
// fails, it applies none of the later ones. The state then lags behind the other nodes' ledger, but never differs from it.
func (sm *FSM) ApplyBatch(entries []*raft.Log) (responses []any, err error) {
	// If writing to disk has fallen far behind, applying waits for it, so that the unwritten rows cannot fill the memory.
	if sm.isFull() {
		sm.Flush()
	}
	sm.mu.Lock()
	defer sm.mu.Unlock()
	rows, release := sm.stack()
	defer release()
	responses = make([]any, len(entries))
	for i, e := range entries {
		if e.Index <= sm.applied.Load() {
			// After a restart Raft repeats entries whose effects are already on disk. No caller waits for their responses.
			responses[i] = Response{Err: errAppliedBefore}
			continue
		}
		if err == nil {
			responses[i], err = sm.applyEntry(rows, e)
		}
		if err != nil {
			responses[i] = Response{Err: err}
		}
	}
	sm.wakeFlusher()
	return responses, err
}

// applyEntry applies one entry and advances the applied index. The response is nil for an entry that is no command, such
// as a change of the Raft configuration.
func (sm *FSM) applyEntry(rows *stack, e *raft.Log) (response any, err error) {
	if e.Type == raft.LogCommand {
		response, err = sm.applyCommand(rows, e)
		if err != nil {
			return nil, err
		}
	}
	if rows.dirty {
		sm.publishRoster(rows)
	}
	sm.noteTerm(e.Index, e.Term)
	sm.applied.Store(e.Index)
	return response, nil
}

// applyCommand runs the ledger's rules on one command. The ledger panics when a stored row does not decode, which means that
// the disk is damaged. applyCommand turns that panic into an error, and refuses all later commands.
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

// stack returns the ledger's current rows as one key-value store: the changes in memory, on top of the rows in the
// file ledger.db. The caller must hold sm.mu until it has called the returned function, which releases the file.
func (sm *FSM) stack() (*stack, func()) {
	var tx *bbolt.Tx
	s := &stack{layers: []*Layer{sm.active}, hot: sm.hot}
	if sm.flushing != nil {
		s.layers = append(s.layers, sm.flushing)
	}
	// The read transaction on ledger.db is opened only when a row is not found in memory.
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
			_ = tx.Rollback() // The transaction has only read, so a failed rollback loses nothing.
		}
	}
}

// publishRoster makes a change to the list of member balai visible at once, before it is written to disk, because
// the senders and signatures of later Raft entries are checked against that list.
func (sm *FSM) publishRoster(s *stack) {
	n, _, _ := ledger.On(s).Head()
	sm.roster.Store(sm.roster.Load().next(sm.hot, n))
	s.dirty = false
}

// isFull reports whether the changes that are applied but not yet flushed exceed their limit.
func (sm *FSM) isFull() bool {
	sm.mu.Lock()
	defer sm.mu.Unlock()
	return sm.active.count > maxPendingRows || sm.active.bytes > maxPendingBytes
}

// advanceApplied records that all entries up to index are applied. It is needed because Raft does not pass some entries,
// such as barriers, to the state machine.
func (sm *FSM) advanceApplied(index, term uint64) {
	sm.mu.Lock()
	defer sm.mu.Unlock()
	if index > sm.applied.Load() {
		sm.noteTerm(index, term)
		sm.applied.Store(index)
		sm.wakeFlusher()
	}
}
