package replication

import (
	"cmp"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// A Role is what a node is in the group.
type Role string

// The roles.
const (
	Leader    Role = "leader"
	Follower  Role = "follower"
	Candidate Role = "candidate"
	Stopped   Role = "stopped"
)

// ReadPoint says how far a node must have applied the log to answer as if it
// were the leader.
type ReadPoint struct {
	Index uint64 // of the log
	Event uint64 // last event at the leader; informative
}

// Status is the state of the log at one moment. It is made without asking
// anyone, so it is there without a leader and while the disk hangs.
type Status struct {
	Role    Role
	Leader  ledger.NodeID // empty if there is none
	Raft    ledger.RaftID
	Voter   bool // by the ledger
	Term    uint64
	First   uint64 // index of the first entry in the log; 0 if there is none
	Last    uint64 // index of the last entry in the log
	Commit  uint64
	Applied uint64 // up to here nothing is left to apply in memory
	Flushed uint64 // index applied on disk; what Since and View show

	Event uint64      // number of the last event on disk
	Head  ledger.Hash // H(Event)
	Time  ledger.Time // its ledger time

	// RaftVoter says that this node votes in the raft configuration, which follows the ledger
	// once a new voter has the log. Only these votes make a majority.
	RaftVoter bool

	// LastContact is how long ago the leader was heard; zero at the leader,
	// negative if never.
	LastContact time.Duration
	Peers       []Peer // all other members in the raft group, by code

	// Reason says why this node may not answer, vote, lead or propose; empty if it may do all.
	Reason participation.Reason

	Halted string // why the ledger is not followed any more; empty if it is
	// Abstains says why this node gives no vote, whatever the configuration says.
	Abstains Abstention
	// Ahead is the member whose events keep most voters from electing a leader, and AheadEvent the last that it has shown.
	// They are set while the node abstains as Outdated.
	Ahead      ledger.NodeID
	AheadEvent uint64
	// Repaired is when this node last found its files damaged and rebuilt them.
	Repaired time.Time

	Skewed bool // this clock is off: the node leads only if no other does
	// Unanswered says that the last command for the present leader got no answer.
	Unanswered bool

	Diverge bool     // most voters tell another history
	Odd     []string // codes of peers whose history differs from ours
	Regress []string // codes of peers that remember more of us than we do
	Newer   bool     // the version in force is above ours: upgrade
	Stalled bool     // it gave up leading because it could decide nothing, and nobody has decided since

	// Leap is how far the clock of the only voter lies beyond what it saw pass, while it
	// waits for ConfirmTime; zero else.
	Leap time.Duration

	SnapshotIndex uint64
	Fsync         Spread        // appending to the log on disk
	CommitLatency Spread        // from proposal to answer, at the leader
	Pending       int           // rows applied and not yet on disk
	Hanging       time.Duration // how long the disk has not answered; zero if nothing waits for it

	raftVoters []ledger.NodeID
}

// RaftVoters returns the voters of Raft's latest configuration in order. A majority of these commits, whatever the ledger says.
func (s Status) RaftVoters() []ledger.NodeID { return slices.Clone(s.raftVoters) }

// Peer is what this node knows of another at first hand.
type Peer struct {
	Code  ledger.NodeID
	Raft  ledger.RaftID
	Voter bool          // in the raft configuration
	Age   time.Duration // since its last answer to us, or its last call; negative if never
	Match uint64        // at the leader: last entry it has for certain
	// Astray says at the leader for how long it has not followed: it gave no answer, or is
	// behind and got no further.
	Astray time.Duration
}

// Spread is the middle and the bad end of recent durations.
type Spread struct{ P50, P99 time.Duration }

// Status says how the log stands.
func (rep *Replica) Status() Status {
	at, r := rep.fsm.Flushed(), rep.fsm.Roster()
	self, stored := r.Members[rep.conf.Self], rep.tracker.State()
	facts := rep.tracker.Facts()
	decision := participation.Decide(facts)
	s := Status{
		Role:          rep.role(),
		Leader:        ledger.NodeID(rep.leader()),
		Raft:          rep.conf.Raft,
		Voter:         self.Voter && self.Raft == rep.conf.Raft,
		Term:          rep.raft.CurrentTerm(),
		Last:          rep.raft.LastIndex(),
		Commit:        rep.raft.CommitIndex(),
		Applied:       rep.fsm.Applied(),
		Flushed:       at.Index,
		Event:         at.Event,
		Head:          at.Head,
		Time:          at.Time,
		LastContact:   -1,
		Reason:        decision.Reason,
		Skewed:        facts.ClockSkewed,
		Stalled:       rep.stalled.Load(),
		Leap:          rep.unconfirmed(),
		Unanswered:    rep.reachability.unanswered.Load() == rep.leadership.Load(),
		Abstains:      Abstention(decision.Abstention),
		Repaired:      stored.Repairs.Rebuilt,
		Diverge:       facts.Diverged || facts.Contradicted,
		Odd:           rep.histories.divergentPeers(),
		Regress:       rep.transport.Peers.ReportingRevert(),
		Newer:         r.Realm.Version > ledger.Version || facts.NeedsUpgrade,
		Pending:       rep.fsm.PendingRows(),
		SnapshotIndex: rep.store.Snapshots.LatestIndex(),
		Hanging:       rep.watchdog.Longest(),
	}
	s.Fsync.P50, s.Fsync.P99 = rep.store.WAL.Fsync.Percentiles()
	s.CommitLatency.P50, s.CommitLatency.P99 = rep.latency.Percentiles()
	if claim, isBlocked := rep.blockingClaim(); isBlocked && s.Abstains == "" {
		s.Abstains, s.Ahead, s.AheadEvent = Outdated, claim.Member, claim.Shown
	}
	if cause := rep.tracker.HaltedBy(); cause != nil {
		s.Halted = cause.Error()
	}
	if by := stored.RevertedBy; by != "" && !slices.Contains(s.Regress, by) {
		s.Regress = append(s.Regress, by)
	}
	s.First, _ = rep.store.WAL.FirstIndex() // known without the disk; a closed log has none
	s.Applied = rep.store.SkipNonCommands(s.Applied, s.Commit)
	if heard := rep.raft.LastContact(); s.Role == Leader {
		s.LastContact = 0
	} else if !heard.IsZero() {
		s.LastContact = time.Since(heard)
	}
	conf := rep.configuration()
	s.raftVoters = fsm.VotersOf(conf)
	for _, srv := range conf.Servers {
		if string(srv.Address) == string(rep.conf.Self) {
			s.RaftVoter = srv.ID == fsm.ServerID(rep.conf.Raft) && srv.Suffrage == raft.Voter
			continue
		}
		s.Peers = append(s.Peers, rep.peer(srv))
	}
	slices.SortFunc(s.Peers, func(a, b Peer) int { return cmp.Compare(a.Code, b.Code) })
	return s
}

// End returns the term and index of the last entry in the log, by which survivors
// are compared: see Remains.
func (rep *Replica) End() (term, index uint64) {
	var e raft.Log
	index = rep.raft.LastIndex()
	if rep.store.WAL.Peek(index, &e) == nil {
		return e.Term, index
	}
	at := rep.fsm.Flushed() // the log is empty behind a snapshot, which is applied
	return at.Term, max(index, at.Index)
}

func (rep *Replica) peer(srv raft.Server) Peer {
	p := Peer{Code: ledger.NodeID(srv.Address), Raft: fsm.RaftIDOf(srv.ID), Voter: srv.Suffrage == raft.Voter, Age: -1}
	k := rep.transport.Peers.Get(string(srv.Address))
	if !k.LastHeard.IsZero() {
		p.Age = time.Since(k.LastHeard)
	}
	if rep.leads() {
		p.Match, p.Astray = k.Match, rep.astray(k)
	}
	return p
}

func (rep *Replica) role() Role {
	if rep.isShutDown.Load() {
		return Stopped
	}
	switch rep.raft.State() {
	case raft.Leader:
		return Leader
	case raft.Candidate:
		return Candidate
	case raft.Follower:
		return Follower
	default:
		return Stopped
	}
}

// An Abstention says why a node gives no vote. The empty one says that nothing keeps it from voting.
type Abstention string

// The abstentions.
const (
	NewInstance  Abstention = "new"           // the leader has not added this instance to the group yet
	Copied       Abstention = "copied"        // its folder is a copy; it waits for a leader, or for all voters
	Reverted     Abstention = "reverted"      // a voter remembers a later state of it; it waits for a rejoin
	Damaged      Abstention = "damaged"       // Raft's files are unusable; it rejoins once a majority has its events
	DamagedAgain Abstention = "damaged again" // so soon after its last rejoin that it waits for a person
	Diverged     Abstention = "diverged"      // its history differs; it waits for the officers
	Outdated     Abstention = "outdated"      // a member has events that no candidate has; it waits for a voter with them, or a person
)
