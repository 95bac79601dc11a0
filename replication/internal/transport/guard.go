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

// A guard checks every incoming call before Raft sees it, because Raft trusts whoever can connect. It refuses an entry
// only if the entry is wrong in itself: the leader resends a refused entry unchanged, so a mistaken refusal would block
// this follower for ever.
type guard struct {
	Node
	raft      *raft.Raft
	successor atomic.Pointer[successor]
}

// A successor is the voter to which the leader hands over. It may ask for votes in the given term although a leader exists.
type successor struct {
	code string
	term uint64
}

func (g *guard) isSuccessor(peer string, term uint64) bool {
	s := g.successor.Load()
	return s != nil && *s == successor{peer, term}
}

func (g *guard) configuration() raft.Configuration { return g.raft.GetConfiguration().Configuration() }

func ignoreResponse(raft.RPCResponse) {}

// check returns an error if a call must not reach Raft. Otherwise the caller passes the call to Raft, and then calls after
// with Raft's response. Calls are handled one at a time, so the state that is checked here still holds when Raft acts.
func (g *guard) check(peer string, cmd any) (after func(raft.RPCResponse), err error) {
	if err := g.checkCaller(peer, cmd); err != nil {
		return nil, err
	}
	switch req := cmd.(type) {
	case *raft.AppendEntriesRequest:
		return g.admitAppend(peer, req)
	case *raft.InstallSnapshotRequest:
		return g.checkInstall(req)
	case *raft.RequestVoteRequest:
		// Raft lets a request with this flag depose a working leader, so only the successor that the leader named may set it.
		if req.LeadershipTransfer && !g.isSuccessor(peer, req.Term) {
			return nil, errors.New("leadership is not transferred")
		}
		g.vouchForCandidate(peer, &req.RPCHeader)
		return ignoreResponse, g.checkVote(participation.Vote, peer, req.LastLogTerm, req.LastLogIndex)
	case *raft.RequestPreVoteRequest:
		g.vouchForCandidate(peer, &req.RPCHeader)
		return ignoreResponse, g.checkVote(participation.PreVote, peer, req.LastLogTerm, req.LastLogIndex)
	default:
		return nil, fmt.Errorf("%T is not used here", cmd)
	}
}

// admitAppend checks an AppendEntries request and prepares it for Raft. If Raft then accepts the entries, the returned
// function records the sender's term and last index, so that this node notices if the sender later returns having lost them.
func (g *guard) admitAppend(peer string, req *raft.AppendEntriesRequest) (after func(raft.RPCResponse), err error) {
	if err := g.checkAppend(req); err != nil {
		return nil, err
	}
	lastIndex := req.PrevLogEntry + uint64(len(req.Entries))
	g.skipAppliedEntries(req)
	return func(r raft.RPCResponse) {
		if response, ok := r.Response.(*raft.AppendEntriesResponse); ok && response.Success {
			g.notePromise(raft.ServerID(req.ID), peer, req.Term, lastIndex)
		}
	}, nil
}

// checkCaller returns an error if the authenticated peer may not make this call at all, or if this node may not answer it.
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

// checkAppend checks the order and terms of all entries in an AppendEntries request, and then those that Raft will store.
func (g *guard) checkAppend(req *raft.AppendEntriesRequest) error {
	previousTerm := req.PrevLogTerm
	for i, e := range req.Entries {
		hasNextIndex := e.Index == req.PrevLogEntry+1+uint64(i)
		hasPossibleTerm := previousTerm <= e.Term && e.Term <= req.Term
		if !hasNextIndex || !hasPossibleTerm {
			return fmt.Errorf("entry %d is out of order", e.Index)
		}
		previousTerm = e.Term
		if err := g.checkNotRewritten(e); err != nil {
			return fmt.Errorf("entry %d: %w", e.Index, err)
		}
	}
	return g.checkNewEntries(req, g.newEntries(req))
}

// checkNewEntries checks the time stamps and Raft configurations of the entries that continue this node's log.
func (g *guard) checkNewEntries(req *raft.AppendEntriesRequest, entries []*raft.Log) error {
	if len(entries) == 0 {
		return nil
	}
	conf, err := g.configurationBefore(entries[0].Index)
	if err != nil {
		return err
	}
	for i, e := range entries {
		if err := g.checkStamp(e, req, conf); err != nil {
			return fmt.Errorf("entry %d: %w", e.Index, err)
		}
		if e.Type != raft.LogConfiguration {
			continue
		}
		next := raft.DecodeConfiguration(e.Data) // verifyEntries has refused a malformed one
		if err := g.checkConfiguration(conf, next, e.Index, entries[:i]); err != nil {
			return fmt.Errorf("entry %d: %w", e.Index, err)
		}
		conf = next
	}
	return nil
}

// skipAppliedEntries works around a gap in hashicorp/raft, by removing from an append the entries that are already applied.
//
// Raft looks for the entry before an append only in its log, which no longer has the entries that a snapshot covers. So if a
// follower has stored the first entries after a snapshot and its answer is lost, it refuses the repeated append until the
// leader changes. If that previous entry was applied here with the same term, both logs agree, and the lookup can be left out.
//
// While the log after a snapshot is empty, Raft would also store an append that begins with entry 1, and obey a configuration
// in it. The guard checks no configuration at an applied index, so those entries must not reach Raft either.
func (g *guard) skipAppliedEntries(req *raft.AppendEntriesRequest) {
	applied, previous := g.FSM.Applied(), req.PrevLogEntry
	beginsWithAppliedEntry := previous == 0 && len(req.Entries) > 0 && applied > 0
	if !beginsWithAppliedEntry && !g.followsCompactedEntry(req, applied) {
		return
	}
	// Entries beyond the end of this append were not compared with the leader's, so the append must not commit them.
	req.LeaderCommitIndex = min(req.LeaderCommitIndex, previous+uint64(len(req.Entries)))
	req.PrevLogEntry, req.PrevLogTerm = 0, 0
	req.Entries = req.Entries[min(applied-previous, uint64(len(req.Entries))):]
}

// followsCompactedEntry reports whether the entry before an append was applied here, and Raft would not find it.
func (g *guard) followsCompactedEntry(req *raft.AppendEntriesRequest, applied uint64) bool {
	previous := req.PrevLogEntry
	previousIsApplied := previous != 0 && previous <= applied
	if !previousIsApplied || previous >= g.raft.LastIndex() {
		return false
	}
	if !g.FSM.MatchesTerm(previous, req.PrevLogTerm) {
		return false
	}
	return errors.Is(g.Logs.GetLog(previous, new(raft.Log)), raft.ErrLogNotFound)
}

// checkNotRewritten refuses an entry that would replace one that this node has already applied or knows to be committed.
func (g *guard) checkNotRewritten(e *raft.Log) error {
	if e.Index <= g.FSM.Applied() && !g.FSM.MatchesTerm(e.Index, e.Term) {
		return errors.New("rewrites what was applied")
	}
	if e.Index > g.raft.CommitIndex() {
		return nil
	}
	var ours raft.Log
	if err := g.Logs.GetLog(e.Index, &ours); err != nil {
		// A snapshot has replaced this part of the log, so there is no entry to compare. Raft does not compare it either.
		return nil
	}
	if ours.Term != e.Term {
		return errors.New("rewrites what was committed")
	}
	return nil
}

// MaxStampAhead is how far the time stamp of a log entry may be ahead of the voters' clocks before followers refuse the entry.
const MaxStampAhead = 5 * time.Minute

// checkStamp refuses an entry whose time stamp is far from the voters' clocks. With a stamp from the future, a
// faulty leader could make the deadlines of all open transfers pass at once.
func (g *guard) checkStamp(e *raft.Log, req *raft.AppendEntriesRequest, conf raft.Configuration) error {
	entry, isCommand := fsm.CommandIn(e)
	if !isCommand {
		return nil
	}
	// A sole voter commits without this node, and with only two clocks nobody can tell which one is wrong.
	if fsm.HasOneVoter(conf) {
		return nil
	}
	now := g.VotersTime()
	isCommitted := e.Index <= req.LeaderCommitIndex

	if entry.Stamp > now.Add(MaxStampAhead) {
		// The time stamp lies in the future. The leader's claim that a majority has accepted it is believed only if most
		// voters themselves report a longer ledger than this node has.
		if isCommitted && g.IsBehindMostVoters() {
			return nil
		}
		return errors.New("its time has not come")
	}

	// A stamp from the past is harmless, except on a SetBack command, which resets the ledger's time to its stamp. That is
	// checked only while the entry is new, because a follower that catches up later rightly finds the stamp old.
	isNew := !isCommitted && e.Term == req.Term
	isBackdated := isNew && entry.Stamp < now.Add(-MaxStampAhead)
	if isBackdated && fsm.SetsTimeBack(entry.Signed) {
		return errors.New("it sets the time back beyond the voters' clocks")
	}
	return nil
}

// checkConfiguration returns an error if the Raft configuration at index gives a server a role that the ledger does not.
// batch holds the new entries before it in the same append.
func (g *guard) checkConfiguration(old, next raft.Configuration, index uint64, batch []*raft.Log) error {
	roster := g.FSM.Roster()
	if !roster.Founded {
		// This node's ledger is still empty, so it has no roles to compare. The sender is a voter that it was told on joining.
		return nil
	}
	err := CheckRoles(old, next, roster)
	if err == nil {
		return nil
	}
	if g.FSM.Applied() >= index-1 {
		return err
	}
	// The command that grants the role may be among the earlier entries that are not applied yet, so check again with those.
	pendingRoster, err := g.FSM.RosterBefore(g.Logs, index, batch)
	if err != nil {
		return err
	}
	return CheckRoles(old, next, pendingRoster)
}

// CheckRoles returns an error if the Raft configuration next adds a server or gives it a vote although the ledger's
// list of members does not allow that. A server of the configuration old may always keep its role or be demoted.
func CheckRoles(old, next raft.Configuration, roster *fsm.Roster) error {
	for _, s := range next.Servers {
		if !mayHaveRole(s, old, roster) {
			return fmt.Errorf("configuration gives %s a role it does not have", s.Address)
		}
	}
	return nil
}

func mayHaveRole(s raft.Server, old raft.Configuration, roster *fsm.Roster) bool {
	if slices.Contains(old.Servers, s) {
		return true
	}
	m, known := roster.Members[ledger.NodeID(s.Address)]
	isCurrentInstance := known && fsm.BelongsInRaft(m) && fsm.ServerID(m.Raft) == s.ID
	switch s.Suffrage {
	case raft.Nonvoter:
		wasVoter := slices.Contains(old.Servers, raft.Server{ID: s.ID, Address: s.Address, Suffrage: raft.Voter})
		return isCurrentInstance || wasVoter
	case raft.Voter:
		return isCurrentInstance && m.Voter
	default:
		return false
	}
}

// checkInstall checks the header of a snapshot that the leader sends. The snapshot store verifies the content later.
func (g *guard) checkInstall(req *raft.InstallSnapshotRequest) (func(raft.RPCResponse), error) {
	applied, lastIndex := g.FSM.Applied(), g.raft.LastIndex()
	isInconsistent := req.LastLogTerm > req.Term || req.ConfigurationIndex > req.LastLogIndex || req.Size < 0
	// A snapshot that ends at the applied index brings nothing new. It counts as old if this node's log goes further.
	isBehindOwnLog := req.LastLogIndex == applied && lastIndex > applied
	switch {
	case req.SnapshotVersion != raft.SnapshotVersionMax:
		return nil, errors.New("snapshot of another version")
	case isInconsistent:
		return nil, errors.New("snapshot contradicts itself")
	case req.LastLogIndex < applied, isBehindOwnLog:
		return nil, errors.New("snapshot is older than what is applied here")
	}
	if _, err := fsm.DecodeConfiguration(req.Configuration); err != nil {
		return nil, err
	}
	return func(r raft.RPCResponse) {
		if response, ok := r.Response.(*raft.InstallSnapshotResponse); ok && response.Success {
			g.OnSnapshotInstalled(req.LastLogIndex, req.LastLogTerm, lastIndex)
		}
	}, nil
}

// CheckSnapshotConfiguration checks the Raft configuration of a snapshot against r, the list of members in that snapshot's ledger.
// Voters may have changed since that configuration was made, so a server also counts as a voter if this node knows it as one.
func (t *Transport) CheckSnapshotConfiguration(conf raft.Configuration, r *fsm.Roster) error {
	for _, s := range conf.Servers {
		code := ledger.NodeID(s.Address)
		m, known := r.Members[code]
		if !known {
			return fmt.Errorf("%w: its configuration has a stranger", ledger.ErrSnapshot)
		}
		votesInSnapshot := m.Voter && fsm.ServerID(m.Raft) == s.ID
		mayVote := votesInSnapshot || t.guard.isLedgerVoter(string(code), string(s.ID)) || t.guard.isRaftVoter(string(s.ID), string(code))
		if s.Suffrage == raft.Voter && !mayVote {
			return fmt.Errorf("%w: its configuration gives %s a vote it does not have", ledger.ErrSnapshot, code)
		}
	}
	return nil
}
