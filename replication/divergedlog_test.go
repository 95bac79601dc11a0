package replication_test

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// A loneFollower hears only the appends of the test, which plays an honest leader.
type loneFollower struct {
	*siege
	renewed ledger.NodeID // the third voter, which is off
}

func newLoneFollower(t *testing.T) loneFollower {
	t.Helper()
	s := newSiege(t)
	leader := s.leader().conf.Self
	s.close(leader)
	s.state = s.victim.Status()
	return loneFollower{s, leader}
}

// commitRenewal replaces the third voter's instance. The old one may stay in a configuration that has it, and enter no other.
func (f loneFollower) commitRenewal() {
	f.t.Helper()
	member, subject := founding(f.renewed), ledger.MemberSubject(f.renewed)
	body := &ledger.RenewBody{Raft: raftID(f.renewed, 2), TLS: member.TLS, Seal: append([]byte{2}, member.Seal[1:]...), Addr: member.Addr}
	command := ledger.Command{Act: ledger.Renew, Subject: subject, Prev: f.head(f.victim, ledger.Renew, subject), Body: body}
	proposal := ledger.Proposal{Signed: f.fed.sign(f.t, f.renewed, command)}
	entry := ledger.Entry{Stamp: ledger.At(time.Now()), Proposal: proposal}
	f.mustStore(f.append(f.fallen, &raft.Log{Type: raft.LogCommand, Data: entry.Encode()}))
	wait.For(f.t, "the renewal", func() bool { return f.victim.Status().Event > f.state.Event })
	f.state = f.victim.Status()
}

// configurationOf lists the follower, the leader and some more voters.
func (f loneFollower) configurationOf(more ...ledger.NodeID) *raft.Log {
	var servers []raft.Server
	for _, code := range append(more, f.victim.conf.Self, f.fallen) {
		servers = append(servers, raft.Server{ID: raft.ServerID(raftID(code, 1).String()), Address: raft.ServerAddress(code)})
	}
	return &raft.Log{Type: raft.LogConfiguration, Data: configuration(servers...)}
}

// appendInTerm returns an append of uncommitted entries, so many terms after the follower's first leader.
func (f loneFollower) appendInTerm(later uint64, entries ...*raft.Log) *raft.AppendEntriesRequest {
	req := f.append(f.fallen, entries...)
	req.Term += later
	req.LeaderCommitIndex = f.state.Last
	for _, e := range entries {
		e.Term = req.Term
	}
	return req
}

// isStored fails the test if the append does not reach Raft.
func (f loneFollower) isStored(req *raft.AppendEntriesRequest) bool {
	f.t.Helper()
	leader := f.newRogue(f.fallen, raftID(f.fallen, 1), f.state.Term+5, f.state.Last+100)
	var response raft.AppendEntriesResponse
	if err := leader.AppendEntries("", raft.ServerAddress(f.victim.conf.Self), req, &response); err != nil {
		f.t.Fatalf("the leader would send this append for ever: %v", err)
	}
	return response.Success
}

func (f loneFollower) mustStore(req *raft.AppendEntriesRequest) {
	f.t.Helper()
	if !f.isStored(req) {
		f.t.Fatal("Raft has not stored an append that continues its log")
	}
}

// Only Raft's own rejection makes the leader go back, and send the entry that grants the vote.
func TestAConfigurationAfterADivergedEntryIsLeftToRaft(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		f := newLoneFollower(t)
		f.mustStore(f.appendInTerm(1, &raft.Log{Type: raft.LogNoop}))

		req := f.appendInTerm(2, &raft.Log{Type: raft.LogNoop}, f.configurationOf(f.renewed, f.guest))
		req.PrevLogEntry, req.PrevLogTerm, req.Entries = req.Entries[0].Index, req.Term, req.Entries[1:]
		if f.isStored(req) {
			t.Error("the follower has stored an append that does not continue its log")
		}
	})
}

func TestAConfigurationIsNotComparedWithTheOneThatItReplaces(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		f := newLoneFollower(t)
		f.commitRenewal()
		f.mustStore(f.appendInTerm(1, f.configurationOf()))
		f.mustStore(f.appendInTerm(2, f.configurationOf(f.renewed)))
	})
}

// A leader repeats an append whose answer was lost.
func TestARepeatedConfigurationIsNotComparedWithALaterOne(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		f := newLoneFollower(t)
		f.commitRenewal()
		req := f.appendInTerm(1, f.configurationOf(f.renewed), f.configurationOf())
		f.mustStore(req)
		f.mustStore(req)
	})
}
