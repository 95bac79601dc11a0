package transport

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// guard checks every call before Raft sees it, because Raft believes whoever can connect. It refuses only what no
// later state could make valid: the leader resends a refused entry unchanged, which would block a follower for ever.
type guard struct {
	Node
	raft      *raft.Raft
	successor atomic.Pointer[successor]
}

// A successor may ask for votes in a term although there is a leader.
type successor struct {
	code string
	term uint64
}

func (g *guard) isSuccessor(peer string, term uint64) bool {
	s := g.successor.Load()
	return s != nil && *s == successor{peer, term}
}

func (g *guard) configuration() raft.Configuration { return g.raft.GetConfiguration().Configuration() }

func nothing(raft.RPCResponse) {}

// check checks one call by who sent it and what it says. after must be run with
// raft's answer. Calls are checked one at a time, each until raft has answered,
// so that what is looked up here still holds when raft acts on it.
func (g *guard) check(peer string, cmd any) (after func(raft.RPCResponse), err error) {
	if err := g.checkCaller(peer, cmd); err != nil {
		return nil, err
	}
	switch req := cmd.(type) {
	case *raft.AppendEntriesRequest:
		if err := g.checkAppend(req); err != nil {
			return nil, err
		}
		last := req.PrevLogEntry + uint64(len(req.Entries))
		g.skipAppliedEntries(req)
		return func(r raft.RPCResponse) {
			if a, ok := r.Response.(*raft.AppendEntriesResponse); ok && a.Success {
				g.notePromise(raft.ServerID(req.ID), peer, req.Term, last)
			}
		}, nil
	case *raft.InstallSnapshotRequest:
		return g.checkInstall(req)
	case *raft.RequestVoteRequest:
		if req.LeadershipTransfer && !g.isSuccessor(peer, req.Term) {
			return nil, errors.New("leadership is not transferred")
		}
		return nothing, g.checkVote(participation.Vote, peer, req.LastLogTerm, req.LastLogIndex)
	case *raft.RequestPreVoteRequest:
		return nothing, g.checkVote(participation.PreVote, peer, req.LastLogTerm, req.LastLogIndex)
	default:
		return nil, fmt.Errorf("%T is not used here", cmd)
	}
}

// checkCaller reports why a call is not one that its sender may make at all.
func (g *guard) checkCaller(peer string, cmd any) error {
	h, ok := cmd.(raft.WithRPCHeader)
	if !ok {
		return errors.New("no header")
	}
	if string(h.GetRPCHeader().Addr) != peer || h.GetRPCHeader().ProtocolVersion != raft.ProtocolVersionMax {
		return errors.New("the header is not the sender's")
	}
	if err := g.checkSender(peer, string(h.GetRPCHeader().ID)); err != nil {
		return err
	}
	switch cmd.(type) {
	case *raft.AppendEntriesRequest, *raft.InstallSnapshotRequest:
		return g.mayAnswer(cmd)
	}
	return nil
}

// checkSender reports why a node with that raft id may not send raft calls: only
// voters lead or stand for election. A voter that the ledger has just relieved
// counts while our own raft configuration says so, since it must lead the change
// that relieves it.
func (g *guard) checkSender(peer, id string) error {
	if g.FSM.Roster().IsBarred(ledger.NodeID(peer)) {
		return errors.New("the sender is turned away by the ledger")
	}
	if g.isLedgerVoter(peer, id) || g.isRaftVoter(id, peer) {
		return nil
	}
	g.Members.Learn()
	return errors.New("the sender is no voter, or not in this incarnation")
}

// isLedgerVoter reports whether this node believes another to be a voter under that
// raft id: from its own ledger; from what later acts prove; or, for a newcomer
// that does not find itself in its ledger yet, from what it was told on joining.
func (g *guard) isLedgerVoter(peer, id string) bool {
	code, members := ledger.NodeID(peer), g.FSM.Roster()
	is := func(m ledger.Member) bool {
		return m.Voter && fsm.BelongsInRaft(m) && string(fsm.ServerID(m.Raft)) == id
	}
	if is(members.Members[code]) || is(g.Members.Present().Members[code]) {
		return true
	}
	if self, ok := members.Members[g.Self]; ok && self.Raft == g.ID {
		return false
	}
	return slices.Contains(g.Introduced, raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(peer), Suffrage: raft.Voter})
}

// isRaftVoter reports whether our latest raft configuration has it as a voter.
func (g *guard) isRaftVoter(id, peer string) bool {
	for _, s := range g.configuration().Servers {
		if string(s.ID) == id && string(s.Address) == peer && s.Suffrage == raft.Voter {
			return true
		}
	}
	return false
}

// checkAppend checks the order, terms, stamps and configurations of the entries.
func (g *guard) checkAppend(req *raft.AppendEntriesRequest) error {
	before := req.PrevLogTerm
	conf := g.configuration()
	for i, e := range req.Entries {
		if e.Index != req.PrevLogEntry+1+uint64(i) || e.Term < before || e.Term > req.Term {
			return fmt.Errorf("entry %d is out of order", e.Index)
		}
		before = e.Term
		if err := errors.Join(g.checkNotRewritten(e), g.checkStamp(e, req, conf)); err != nil {
			return fmt.Errorf("entry %d: %w", e.Index, err)
		}
		if e.Type != raft.LogConfiguration {
			continue
		}
		next, err := fsm.DecodeConfiguration(e.Data)
		if err == nil && e.Index > g.FSM.Applied() && req.PrevLogEntry <= g.raft.LastIndex() {
			err = g.checkConfiguration(conf, next, e.Index, req.Entries[:i])
		}
		if err != nil {
			return fmt.Errorf("entry %d: %w", e.Index, err)
		}
		conf = next
	}
	return nil
}

// skipAppliedEntries lets an append begin behind what is applied here, if raft could not
// find where it begins. Raft looks for the entry before an append in the log
// only, where what a snapshot covers is no more: a follower that stored the first
// entries after a snapshot, and whose answer was lost, would refuse the rest until
// its leader changes. What was applied with the same term is what the leader
// means. It must not commit more than this append reaches.
func (g *guard) skipAppliedEntries(req *raft.AppendEntriesRequest) {
	applied, before := g.FSM.Applied(), req.PrevLogEntry
	if before == 0 || before > applied || before >= g.raft.LastIndex() || !g.FSM.MatchesTerm(before, req.PrevLogTerm) {
		return
	}
	if err := g.Logs.GetLog(before, new(raft.Log)); !errors.Is(err, raft.ErrLogNotFound) {
		return
	}
	req.LeaderCommitIndex = min(req.LeaderCommitIndex, before+uint64(len(req.Entries)))
	req.PrevLogEntry, req.PrevLogTerm = 0, 0
	req.Entries = req.Entries[min(applied-before, uint64(len(req.Entries))):]
}

// checkNotRewritten refuses another entry where one was committed or applied.
func (g *guard) checkNotRewritten(e *raft.Log) error {
	if e.Index <= g.FSM.Applied() && !g.FSM.MatchesTerm(e.Index, e.Term) {
		return errors.New("rewrites what was applied")
	}
	if e.Index > g.raft.CommitIndex() {
		return nil
	}
	var ours raft.Log
	if err := g.Logs.GetLog(e.Index, &ours); err == nil && ours.Term != e.Term {
		return errors.New("rewrites what was committed")
	}
	return nil // compacted: raft looks no further than that either
}

// MaxStampAhead is how far a stamp may lie beyond the voters' clocks.
const MaxStampAhead = 5 * time.Minute

// checkStamp refuses a stamp from the future, by which a leader could let all that
// waits for an answer expire at once: it needs our vote for the entry. That others gave
// theirs counts only if they say so themselves. The only voter needs no vote of ours, and
// of two clocks nobody knows which is right.
//
// A stamp from the past moves nothing, but for the one that sets the time back. That is
// checked while it is new: later it is old by right.
func (g *guard) checkStamp(e *raft.Log, req *raft.AppendEntriesRequest, conf raft.Configuration) error {
	n, ok := fsm.CommandIn(e)
	if !ok || e.Index <= g.FSM.Applied() || fsm.HasOneVoter(conf) {
		return nil
	}
	now, committed := g.VotersTime(), e.Index <= req.LeaderCommitIndex
	switch {
	case n.Stamp > now.Add(MaxStampAhead) && !(committed && g.IsBehindMostVoters()):
		return errors.New("its time has not come")
	case n.Stamp < now.Add(-MaxStampAhead) && !committed && e.Term == req.Term && fsm.SetsTimeBack(n.Signed):
		return errors.New("it sets the time back beyond the voters' clocks")
	}
	return nil
}

// checkConfiguration reports why a configuration must not follow the one before it.
func (g *guard) checkConfiguration(old, next raft.Configuration, index uint64, batch []*raft.Log) error {
	members := g.FSM.Roster()
	if !members.Founded {
		return nil // it comes before the genesis, from one who was introduced to us
	}
	err := checkRoles(old, next, members)
	if err == nil || g.FSM.Applied() >= index-1 {
		return err
	}
	pending, perr := g.FSM.RosterBefore(g.Logs, index, batch)
	if perr != nil {
		return perr
	}
	return checkRoles(old, next, pending)
}

// checkRoles reports why next gives someone more than it has. A server in old may stay as it
// is.
func checkRoles(old, next raft.Configuration, r *fsm.Roster) error {
	had := map[raft.Server]bool{}
	for _, s := range old.Servers {
		had[s] = true
	}
	for _, s := range next.Servers {
		m, known := r.Members[ledger.NodeID(s.Address)]
		same := known && fsm.BelongsInRaft(m) && fsm.ServerID(m.Raft) == s.ID
		demoted := s
		demoted.Suffrage = raft.Voter
		switch {
		case had[s]:
		case s.Suffrage == raft.Nonvoter && (same || had[demoted]):
		case s.Suffrage == raft.Voter && same && m.Voter:
		default:
			return fmt.Errorf("configuration gives %s a role it does not have", s.Address)
		}
	}
	return nil
}

// checkInstall checks the header of a snapshot. The snapshot store has its content verified.
func (g *guard) checkInstall(req *raft.InstallSnapshotRequest) (func(raft.RPCResponse), error) {
	applied, last := g.FSM.Applied(), g.raft.LastIndex()
	switch {
	case req.SnapshotVersion != raft.SnapshotVersionMax:
		return nil, errors.New("snapshot of another version")
	case req.LastLogTerm > req.Term || req.ConfigurationIndex > req.LastLogIndex || req.Size < 0:
		return nil, errors.New("snapshot contradicts itself")
	case req.LastLogIndex < applied, req.LastLogIndex == applied && last > applied:
		return nil, errors.New("snapshot is older than what is applied here")
	}
	if _, err := fsm.DecodeConfiguration(req.Configuration); err != nil {
		return nil, err
	}
	return func(r raft.RPCResponse) {
		if a, ok := r.Response.(*raft.InstallSnapshotResponse); ok && a.Success {
			g.OnSnapshotInstalled(req.LastLogIndex, req.LastLogTerm, last)
		}
	}, nil
}

// CheckSnapshotConfiguration checks the configuration of a snapshot by the history in it. Roles
// may have moved since that configuration was made.
func (t *Transport) CheckSnapshotConfiguration(conf raft.Configuration, r *fsm.Roster) error {
	for _, s := range conf.Servers {
		code := ledger.NodeID(s.Address)
		m, known := r.Members[code]
		if !known {
			return fmt.Errorf("%w: its configuration has a stranger", ledger.ErrSnapshot)
		}
		isLedgerVoter := m.Voter && fsm.ServerID(m.Raft) == s.ID
		said := isLedgerVoter || t.guard.isLedgerVoter(string(code), string(s.ID)) || t.guard.isRaftVoter(string(s.ID), string(code))
		if s.Suffrage == raft.Voter && !said {
			return fmt.Errorf("%w: its configuration gives %s a vote it does not have", ledger.ErrSnapshot, code)
		}
	}
	return nil
}
