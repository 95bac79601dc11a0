package fsm

import (
	"fmt"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"serasi/replication/ledger"
)

// Speculate calls f with the flushed state, and rows on top of it. What f writes goes only into rows.
func (sm *FSM) Speculate(rows *Layer, f func(Mark, ledger.KV) error) error {
	return sm.view(func(tx *bbolt.Tx) error {
		base := sm.rowsOf(tx)
		return f(readMark(tx), &stack{layers: []*Layer{rows}, base: func() reader { return base }})
	})
}

// RosterBefore is who will be a member with which role when the entries before index
// are applied: those in our log, and those earlier in the same batch. It applies every command as the
// state machine will, because the rules about members also read handoffs.
func (sm *FSM) RosterBefore(logs raft.LogStore, index uint64, batch []*raft.Log) (r *Roster, err error) {
	try := func(s ledger.KV, e *raft.Log) error {
		if e.Type != raft.LogCommand {
			return nil
		}
		_, err := ledger.New(s, sm.VerifySignature).Apply(e.Data)
		return err
	}
	err = sm.Speculate(&Layer{}, func(at Mark, s ledger.KV) error {
		next := index
		if len(batch) > 0 {
			next = batch[0].Index
		}
		for i := at.Index + 1; i < next; i++ {
			var e raft.Log
			if err := logs.GetLog(i, &e); err != nil {
				return fmt.Errorf("entry %d before a configuration: %w", i, err)
			}
			if err := try(s, &e); err != nil {
				return err
			}
		}
		for _, e := range batch {
			if e.Index > at.Index {
				if err := try(s, e); err != nil {
					return err
				}
			}
		}
		r = sm.roster.Load().next(readHot(s), 0)
		return nil
	})
	return r, err
}

// EmptyState returns a state in memory on which a history can be tried from its genesis.
func EmptyState() ledger.KV { return &stack{layers: []*Layer{{}}} }
