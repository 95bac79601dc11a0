package transport

import (
	"bytes"
	"io"

	"github.com/hashicorp/raft"
)

// lastSnapshot is the snapshot that raft last installed here, with its answer.
//
// A slow machine may need longer to verify a snapshot than the leader waits. The leader then sends it again, and a
// second check would be late too. So a repeat gets the first answer at once.
type lastSnapshot struct {
	index, term uint64
	answer      *raft.InstallSnapshotResponse // nil: there is none to repeat
}

// note follows raft's answers.
func (s *lastSnapshot) note(command any, r raft.RPCResponse) {
	switch req := command.(type) {
	case *raft.InstallSnapshotRequest:
		if answer, ok := r.Response.(*raft.InstallSnapshotResponse); ok && answer.Success {
			*s = lastSnapshot{index: req.LastLogIndex, term: req.LastLogTerm, answer: answer}
		}
	case *raft.AppendEntriesRequest:
		// If raft cannot go on from the snapshot, the next repeat is not for a lost answer, and OnSnapshotInstalled must count it.
		answer, ok := r.Response.(*raft.AppendEntriesResponse)
		if ok && !answer.Success && answer.Term == req.Term && req.PrevLogEntry == s.index {
			*s = lastSnapshot{}
		}
	}
}

func (s *lastSnapshot) isRepeatedBy(req *raft.InstallSnapshotRequest) bool {
	return s.answer != nil && req.LastLogIndex == s.index && req.LastLogTerm == s.term
}

// confirmSnapshot answers a call that repeats the last snapshot, and reports whether it did. The caller holds the gate.
// A call of another term is left to raft, which must refuse it or learn that term.
func (t *Transport) confirmSnapshot(peer string, call raft.RPC) bool {
	req, ok := call.Command.(*raft.InstallSnapshotRequest)
	if !ok || !t.installed.isRepeatedBy(req) || req.Term != t.guard.raft.CurrentTerm() || t.guard.checkCaller(peer, req) != nil {
		return false
	}
	if bytes.Equal(req.Peers, inParts) {
		t.arriving.drop()
	} else if _, err := io.Copy(io.Discard, call.Reader); err != nil { // raft's own transport reads the answer only after it has sent all
		call.Respond(nil, err)
		return true
	}
	t.Peers.heard(peer, 0)
	call.Respond(&raft.InstallSnapshotResponse{RPCHeader: t.installed.answer.RPCHeader, Term: req.Term, Success: true}, nil)
	return true
}
