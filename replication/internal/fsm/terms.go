package fsm

import (
	"encoding/binary"
	"sort"

	"go.etcd.io/bbolt"
)

// termRun is a stretch of applied entries of one term. The log that raft keeps is
// compacted; these say for ever which term an applied index has.
type termRun struct{ first, last, term uint64 }

func readRuns(tx *bbolt.Tx) (runs []termRun) {
	c := tx.Bucket(runsBucket).Cursor()
	for k, v := c.First(); k != nil; k, v = c.Next() {
		if len(k) == 8 && len(v) == 16 {
			runs = append(runs, termRun{binary.BigEndian.Uint64(k), binary.BigEndian.Uint64(v), binary.BigEndian.Uint64(v[8:])})
		}
	}
	return runs
}

// noteTerm keeps that index was applied with term. Indexes only grow.
func (sm *FSM) noteTerm(index, term uint64) {
	if n := len(sm.runs); n > 0 && sm.runs[n-1].term == term {
		sm.runs[n-1].last = index
	} else {
		sm.runs = append(sm.runs, termRun{index, index, term})
	}
	sm.term, sm.dirty = term, true
}

// MatchesTerm reports whether an applied index may have that term. Between two runs
// lie entries that never reach the state machine; their terms are bounded by
// those of their neighbours.
func (sm *FSM) MatchesTerm(index, term uint64) bool {
	sm.mu.Lock()
	defer sm.mu.Unlock()
	i := sort.Search(len(sm.runs), func(i int) bool { return sm.runs[i].last >= index })
	if i == len(sm.runs) {
		return len(sm.runs) == 0 || term >= sm.runs[i-1].term
	}
	if index >= sm.runs[i].first {
		return term == sm.runs[i].term
	}
	return term <= sm.runs[i].term && (i == 0 || term >= sm.runs[i-1].term)
}
