package transport

import (
	"github.com/hashicorp/raft"
)

// newEntries returns those entries of an append that Raft will store. The others must not be judged by this node's
// log, because they do not continue it. A refusal by the guard would also hide Raft's own rejection, without which the
// leader never goes back to the entry at which the two logs differ.
func (g *guard) newEntries(req *raft.AppendEntriesRequest) []*raft.Log {
	if len(req.Entries) == 0 || g.lacksPreviousEntry(req) {
		return nil
	}
	for i, e := range req.Entries {
		if !g.hasEntry(e) {
			return req.Entries[i:]
		}
	}
	return nil
}

// lacksPreviousEntry reports whether Raft is sure to reject an append. It is not if a snapshot covers the previous entry.
func (g *guard) lacksPreviousEntry(req *raft.AppendEntriesRequest) bool {
	if req.PrevLogEntry > g.raft.LastIndex() {
		return true
	}
	ours, found := g.ownEntry(req.PrevLogEntry)
	return found && ours.Term != req.PrevLogTerm
}

// hasEntry compares only index and term, as Raft does. Nothing else that the leader says about such an entry is used.
func (g *guard) hasEntry(e *raft.Log) bool {
	if e.Index <= g.FSM.Applied() { // checkNotRewritten compares its term
		return true
	}
	ours, found := g.ownEntry(e.Index)
	return found && ours.Term == e.Term
}

func (g *guard) ownEntry(index uint64) (e raft.Log, found bool) {
	if index == 0 || index > g.raft.LastIndex() {
		return e, false
	}
	err := g.Logs.GetLog(index, &e)
	return e, err == nil
}

// configurationBefore returns the Raft configuration that is in force when a new entry is stored at index. That is the
// latest one, unless it came with an uncommitted entry that the new entries replace.
func (g *guard) configurationBefore(index uint64) (raft.Configuration, error) {
	for i := index; i <= g.raft.LastIndex(); i++ {
		if replaced, found := g.ownEntry(i); found && replaced.Type == raft.LogConfiguration {
			return g.ConfigurationAt(index - 1)
		}
	}
	return g.configuration(), nil
}
