package replication

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
)

// change is one step of the raft configuration towards the ledger.
type change struct {
	what string
	do   func(*raft.Raft) raft.IndexFuture
}

// nextChange returns the next step, or nil. Those who were turned away go
// first; nobody loses a vote before those who gained one have it; and a vote
// that would leave an even number, because others who gained one are not there,
// waits: two voters are worse than one.
func nextChange(conf raft.Configuration, r *fsm.Roster, ready func(raft.Server) bool) *change {
	have := map[raft.ServerID]raft.Server{}
	votes := 0 // there will be
	var relieved []raft.Server
	for _, s := range conf.Servers {
		m, known := r.Members[ledger.NodeID(s.Address)]
		if !known || !fsm.BelongsInRaft(m) || fsm.ServerID(m.Raft) != s.ID {
			return &change{fmt.Sprintf("remove %s", s.Address), func(rf *raft.Raft) raft.IndexFuture { return rf.RemoveServer(s.ID, 0, enqueueTimeout) }}
		}
		have[s.ID] = s
		if s.Suffrage == raft.Voter && m.Voter {
			votes++
		} else if s.Suffrage == raft.Voter {
			relieved = append(relieved, s)
		}
	}
	var promoted []raft.Server
	waiting := false // someone who gained a vote cannot have it yet
	for _, code := range r.Codes() {
		m := r.Members[code]
		s, in := have[fsm.ServerID(m.Raft)]
		switch {
		case !fsm.BelongsInRaft(m):
		case !in:
			s = server(m, raft.Nonvoter)
			return &change{fmt.Sprintf("add %s", code), func(rf *raft.Raft) raft.IndexFuture { return rf.AddNonvoter(s.ID, s.Address, 0, enqueueTimeout) }}
		case m.Voter && s.Suffrage != raft.Voter && ready(s):
			promoted = append(promoted, s)
		case m.Voter && s.Suffrage != raft.Voter:
			waiting = true
		}
	}
	if n := votes + len(promoted); len(promoted) > 0 && (n%2 == 1 || !waiting) {
		s := promoted[0]
		return &change{fmt.Sprintf("give %s its vote", s.Address), func(rf *raft.Raft) raft.IndexFuture { return rf.AddVoter(s.ID, s.Address, 0, enqueueTimeout) }}
	}
	if len(relieved) > 0 && !waiting {
		s := relieved[0]
		return &change{fmt.Sprintf("take the vote of %s", s.Address), func(rf *raft.Raft) raft.IndexFuture { return rf.DemoteVoter(s.ID, 0, enqueueTimeout) }}
	}
	return nil
}

// reconcile makes the raft configuration follow the ledger, one change at a
// time.
func (rep *Replica) reconcile(ctx context.Context) error {
	for rep.nextChange() != nil {
		if err := rep.changeOnce(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (rep *Replica) nextChange() *change {
	isReady := func(s raft.Server) bool { // it gives no vote before it has the entry that added it
		return rep.caughtUp(string(s.Address)) && rep.transport.Peers.Get(string(s.Address)).Match >= rep.housekeeping.configured
	}
	return nextChange(rep.configuration(), rep.fsm.Roster(), isReady)
}

// changeOnce makes one change on exactly the state that the entries before it
// make: followers judge it by that state. So no proposal enters meanwhile, and a
// barrier lets all that entered before take effect.
func (rep *Replica) changeOnce(ctx context.Context) error {
	if err := rep.appendLock.Acquire(ctx, allShares); err != nil {
		return err
	}
	defer rep.appendLock.Release(allShares)
	if err := rep.await(ctx, rep.raft.Barrier(enqueueTimeout)); err != nil {
		return err
	}
	c := rep.nextChange()
	if c == nil {
		return nil
	}
	if err := rep.conf.FailPoint("leader.before-change"); err != nil {
		return err
	}
	rep.log.Info("raft configuration", "change", c.what)
	before := len(rep.configuration().Servers)
	err := rep.await(ctx, c.do(rep.raft))
	if len(rep.configuration().Servers) > before {
		rep.housekeeping.configured = rep.raft.LastIndex()
	}
	if err != nil {
		return fmt.Errorf("%s: %w", c.what, err)
	}
	return nil
}

// caughtUp reports whether a peer was just reached and has nearly all of the log.
func (rep *Replica) caughtUp(code string) bool {
	const lag = 256
	k := rep.transport.Peers.Get(code)
	return time.Since(k.LastFollowed) < 3*rep.conf.Timing.Heartbeat && k.Match > 0 && k.Match+lag >= rep.raft.CommitIndex()
}

// A candidate is a member without a vote that follows the log.
type candidate struct {
	code ledger.NodeID
	due  time.Time // it has then been well for PromoteAfter
}

// candidates returns the one that is due first at the front.
func (rep *Replica) candidates(r *fsm.Roster) (all []candidate) {
	for code, m := range r.Members {
		if m.Standing != ledger.Active || m.Voter || code == rep.conf.Self {
			continue
		}
		since := rep.transport.Peers.StableSince(string(code), rep.caughtUp(string(code)))
		if !since.IsZero() {
			all = append(all, candidate{code, since.Add(rep.conf.Timing.PromoteAfter)})
		}
	}
	slices.SortFunc(all, func(a, b candidate) int {
		return cmp.Or(a.due.Compare(b.due), cmp.Compare(a.code, b.code))
	})
	return all
}

// codesOf returns the codes of candidates, and how many of them are due.
func codesOf(all []candidate) (codes []ledger.NodeID, due int) {
	for _, c := range all {
		codes = append(codes, c.code)
		if !time.Now().Before(c.due) {
			due++
		}
	}
	return codes, due
}

// compareAsVoters orders the successors of a leader: those that stay on first, and among equals those that can be dialled.
func (rep *Replica) compareAsVoters(a, b ledger.NodeID) int {
	rank := func(code ledger.NodeID) (n int) {
		if partTime, _ := rep.conf.Hours(code); partTime {
			n += 2
		}
		if rep.conf.Closed(code) {
			n++
		}
		return n
	}
	return rank(a) - rank(b)
}

// seat proposes the next change of voters, if there is one.
func (rep *Replica) seat(ctx context.Context) error {
	r := rep.fsm.Roster()
	all := rep.candidates(r)
	rep.planPromotions(r, all)
	codes, due := codesOf(all)
	free := codes[:due]
	mayPropose := r.Members[rep.conf.Self].Voter && !time.Now().Before(rep.housekeeping.seatRest)
	if len(free) == 0 || !mayPropose || rep.nextChange() != nil {
		return nil
	}
	history, err := rep.VoterHistory()
	if err != nil || history.Head != r.Realm.SeatHead { // the last change is not on disk yet
		return err
	}
	next := rep.situation(r, history, free).Next()
	if next == nil {
		return nil
	}
	slices.Sort(next)
	err = rep.propose(ctx, ledger.Command{
		Act: ledger.Seat, Subject: ledger.FederationSubject(), Prev: r.Realm.SeatHead, Body: &ledger.SeatBody{Voters: next},
	})
	if err != nil {
		rep.housekeeping.seatRest = time.Now().Add(60 * rep.conf.Timing.Housekeeping)
		return err
	}
	return rep.reconcile(ctx) // members already see the new voters, and may rely on them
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
