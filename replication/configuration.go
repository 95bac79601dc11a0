package replication

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
	"serasi/replication/voting"
)

// The ledger says who is a member and who votes. The leader makes Raft's configuration follow it, one server at a time.
// The functions that choose the next change are pure, so that a test can search all sequences of decisions.

type changeKind string

const (
	removeServer changeKind = "remove"
	addNonvoter  changeKind = "add"
	promote      changeKind = "promote"
	demote       changeKind = "demote"
)

// A change is one step of Raft's configuration.
type change struct {
	kind   changeKind
	server raft.Server
}

func (c change) String() string { return fmt.Sprintf("%s %s", c.kind, c.server.Address) }

func (c change) submit(r *raft.Raft) raft.IndexFuture {
	switch c.kind {
	case addNonvoter:
		return r.AddNonvoter(c.server.ID, c.server.Address, 0, enqueueTimeout)
	case promote:
		return r.AddVoter(c.server.ID, c.server.Address, 0, enqueueTimeout)
	case demote:
		return r.DemoteVoter(c.server.ID, 0, enqueueTimeout)
	default:
		return r.RemoveServer(c.server.ID, 0, enqueueTimeout)
	}
}

// applyTo returns the configuration that Raft makes of conf.
func (c change) applyTo(conf raft.Configuration) raft.Configuration {
	servers := slices.DeleteFunc(slices.Clone(conf.Servers), func(s raft.Server) bool { return s.ID == c.server.ID })
	changed := raft.Server{ID: c.server.ID, Address: c.server.Address, Suffrage: raft.Nonvoter}
	if c.kind == promote {
		changed.Suffrage = raft.Voter
	}
	if c.kind != removeServer {
		servers = append(servers, changed)
	}
	return raft.Configuration{Servers: servers}
}

// A lineup is what the leader knows when it chooses a change.
type lineup struct {
	conf    raft.Configuration
	roster  *fsm.Roster
	follows func(ledger.NodeID) bool // the member answers now and has nearly the whole log. True for the leader itself
}

// nextChange returns the next step towards the ledger, or nil. Members that cannot connect lose their place or their
// vote first, because they only raise the majority. Other voters keep their votes until their successors have theirs.
func (l lineup) nextChange() *change {
	for _, s := range l.conf.Servers {
		if m := l.memberAt(s); !fsm.BelongsInRaft(m) || fsm.ServerID(m.Raft) != s.ID {
			return &change{removeServer, s}
		}
	}
	if c := l.demotion(func(m ledger.Member) bool { return m.Standing == ledger.Suspended }); c != nil {
		return c
	}
	for _, code := range l.roster.Codes() {
		if m := l.roster.Members[code]; fsm.BelongsInRaft(m) && !fsm.Lists(l.conf, m.Raft) {
			return &change{addNonvoter, server(m, raft.Nonvoter)}
		}
	}
	kept, ready, isOneAbsent := l.chosenVoters()
	// While a chosen voter is absent, a promotion that leaves an even number waits, because two voters are worse than one.
	leavesEvenNumber := isOneAbsent && (kept+len(ready))%2 == 0
	if len(ready) > 0 && !leavesEvenNumber {
		return &change{promote, ready[0]}
	}
	if isOneAbsent || kept == 0 {
		return nil
	}
	return l.demotion(func(m ledger.Member) bool { return !m.Voter })
}

func (l lineup) memberAt(s raft.Server) ledger.Member {
	return l.roster.Members[ledger.NodeID(s.Address)]
}

// chosenVoters sorts the ledger's active voters into those that vote in Raft, those that can be promoted, and the rest.
func (l lineup) chosenVoters() (kept int, ready []raft.Server, isOneAbsent bool) {
	for _, code := range l.roster.Voters() {
		m := l.roster.Members[code]
		switch {
		case m.Standing != ledger.Active:
		case slices.Contains(l.conf.Servers, server(m, raft.Voter)):
			kept++
		case l.follows(code):
			ready = append(ready, server(m, raft.Nonvoter))
		default:
			isOneAbsent = true
		}
	}
	return kept, ready, isOneAbsent
}

// demotion takes the vote of the first voter that should lose it and is not needed. Raft uses a configuration as soon
// as it is appended, so a demotion that leaves no majority would stop the ledger and could not be taken back.
func (l lineup) demotion(shouldLoseVote func(ledger.Member) bool) *change {
	group := l.group()
	for _, s := range l.conf.Servers {
		isDue := s.Suffrage == raft.Voter && shouldLoseVote(l.memberAt(s))
		if isDue && group.CanSpare(ledger.NodeID(s.Address)) {
			return &change{demote, s}
		}
	}
	return nil
}

// group returns Raft's voters, and says which of them cannot connect any more.
func (l lineup) group() voting.Group[ledger.NodeID] {
	g := voting.Group[ledger.NodeID]{Voters: fsm.VotersOf(l.conf), IsHeard: l.follows}
	for _, s := range l.conf.Servers {
		if s.Suffrage == raft.Voter && !l.roster.MayConnectAs(s) {
			g.Barred = append(g.Barred, ledger.NodeID(s.Address))
		}
	}
	return g
}

func (rep *Replica) lineup() lineup {
	return lineup{conf: rep.configuration(), roster: rep.fsm.Roster(), follows: rep.follows}
}

// follows reports at the leader whether a member's vote can be counted on now.
func (rep *Replica) follows(code ledger.NodeID) bool {
	if code == rep.conf.Self {
		return true
	}
	contact := rep.transport.Peers.Get(string(code))
	isListed := contact.Match >= rep.lastAddition.Load() // a server gives no vote before it has the entry that added it
	answers := time.Since(contact.LastFollowed) < rep.conf.Timing.Heartbeat
	return answers && isListed && rep.caughtUp(string(code))
}

// confirmedLineup passes a barrier, so that all earlier entries have taken effect. The caller holds the whole appendLock.
// A voter counts as following only if it has answered since, because one that has just lost power would seem to for a while.
func (rep *Replica) confirmedLineup(ctx context.Context) (lineup, error) {
	began := time.Now()
	if err := rep.await(ctx, rep.raft.Barrier(enqueueTimeout)); err != nil {
		return lineup{}, err
	}
	voters := rep.otherVoters()
	isUnconfirmed := func(code ledger.NodeID) bool {
		return slices.Contains(voters, code) && rep.transport.Peers.Get(string(code)).LastFollowed.Before(began)
	}
	mayStillAnswer := func(code ledger.NodeID) bool { return rep.follows(code) && isUnconfirmed(code) }
	for time.Since(began) < rep.conf.Timing.Heartbeat/5 && slices.ContainsFunc(voters, mayStillAnswer) {
		if !rep.pause(rep.pollInterval() / 20) {
			return lineup{}, ErrStopped
		}
	}
	l := rep.lineup()
	l.follows = func(code ledger.NodeID) bool { return rep.follows(code) && !isUnconfirmed(code) }
	return l, nil
}

// reconcile makes Raft's configuration follow the ledger.
func (rep *Replica) reconcile(ctx context.Context) error {
	for rep.lineup().nextChange() != nil {
		hasChanged, err := rep.changeOnce(ctx)
		if err != nil {
			return err
		}
		if !hasChanged {
			return nil
		}
	}
	return nil
}

// changeOnce makes one change on exactly the state that the entries before it make, because followers judge it by that
// state. So no proposal enters meanwhile.
func (rep *Replica) changeOnce(ctx context.Context) (hasChanged bool, err error) {
	if err := rep.appendLock.Acquire(ctx, allShares); err != nil {
		return false, err
	}
	defer rep.appendLock.Release(allShares)
	l, err := rep.confirmedLineup(ctx)
	if err != nil {
		return false, err
	}
	c := l.nextChange()
	if c == nil {
		return false, nil
	}
	return true, rep.commitChange(ctx, *c)
}

// commitChange needs the whole appendLock, and a barrier that has passed under it.
func (rep *Replica) commitChange(ctx context.Context, c change) error {
	if err := rep.conf.FailPoint("leader.before-change"); err != nil {
		return err
	}
	rep.log.Info("raft configuration", "change", c.String())
	err := rep.await(ctx, c.submit(rep.raft))
	if c.kind == addNonvoter {
		rep.lastAddition.Store(rep.raft.LastIndex())
	}
	if err != nil {
		return fmt.Errorf("%s: %w", c, err)
	}
	return nil
}

// caughtUp reports whether a peer was just reached and has nearly all of the log.
func (rep *Replica) caughtUp(code string) bool {
	const lag = 256
	k := rep.transport.Peers.Get(code)
	return time.Since(k.LastFollowed) < 3*rep.conf.Timing.Heartbeat && k.Match > 0 && k.Match+lag >= rep.raft.CommitIndex()
}

// server is how the raft group names a member; its address is its code.
func server(m ledger.Member, s raft.ServerSuffrage) raft.Server {
	return raft.Server{ID: fsm.ServerID(m.Raft), Address: raft.ServerAddress(m.Code), Suffrage: s}
}

func voter(code ledger.NodeID, id ledger.RaftID) raft.Server {
	return raft.Server{ID: fsm.ServerID(id), Address: raft.ServerAddress(code), Suffrage: raft.Voter}
}

// isRaftVoter reports whether Raft's latest configuration gives this instance a vote.
func (rep *Replica) isRaftVoter() bool {
	return slices.Contains(rep.configuration().Servers, voter(rep.conf.Self, rep.conf.Raft))
}

// onlyVoter reports whether this node votes, and no other.
func (rep *Replica) onlyVoter() bool {
	return fsm.HasOneVoter(rep.configuration()) && rep.isRaftVoter()
}
