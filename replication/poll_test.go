package replication_test

import (
	"context"
	"crypto/ed25519"
	"encoding/binary"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// An example is that of the guarantees, with a fourth member that does not vote. One voter is off, and the victim has a
// snapshot. The leader and the victim have then committed five events, which the member has too.
type example struct {
	story
	member ledger.NodeID
	before uint64 // the last event of the snapshot
}

const laterEvents = 5

func newExample(t *testing.T, tune func(*replication.Config)) example {
	t.Helper()
	e := newFederationOfFour(t, tune)
	e.switchOff(e.behind)
	e.takeImage(e.victim)
	e.commitLaterEvents()
	return e
}

// newExampleWithOneEventAtTheCandidate lets the voter that is off store one more event first. That voter does not poll.
func newExampleWithOneEventAtTheCandidate(t *testing.T) example {
	t.Helper()
	e := newFederationOfFour(t, nil)
	e.takeImage(e.victim)
	e.commit(e.leader)
	e.settled(e.before + 1)
	e.switchOff(e.behind)
	e.commitLaterEvents()
	replication.Omit(&e.nodes[e.behind].conf, replication.MembersArePolled)
	return e
}

func newFederationOfFour(t *testing.T, tune func(*replication.Config)) example {
	t.Helper()
	tr := newTrial(t, 3, tune)
	leader, others := tr.roles()
	e := example{story: story{tr, leader, others[0], others[1]}, member: tr.addMember()}
	e.before = tr.leader().Status().Event
	return e
}

func (e example) commitLaterEvents() {
	for range laterEvents {
		e.commit(e.leader)
	}
	e.settled(e.before + laterEvents)
}

// revertVictim plays the rest of the example: the leader loses power, and the other two voters start.
func (e example) revertVictim() {
	e.cutPower(e.leader)
	e.revert(e.victim)
	e.switchOn(e.victim, e.behind)
}

// lostEvents counts the acknowledged events in whose place a voter has another.
func (e example) lostEvents() (lost int) {
	events, err := e.nodes[e.behind].Since(e.before, laterEvents)
	e.require(err)
	for _, event := range events {
		if event.Hash != e.history[event.N] {
			lost++
		}
	}
	return lost
}

// requireBlocked gives the running voters every chance to elect a leader.
func (e example) requireBlocked() {
	e.t.Helper()
	e.tryAll()
	if lost := e.lostEvents(); lost > 0 {
		e.t.Fatalf("%d committed events are lost", lost)
	}
	if e.hasLeader() {
		e.t.Fatalf("a voter without the member's events leads:\n%s", e.report())
	}
}

func (e example) hasLeader() bool {
	return slices.ContainsFunc(e.running(), func(n *node) bool { return n.Status().Role == replication.Leader })
}

// requireProgress waits for a new event, which needs a leader.
func (e example) requireProgress() {
	e.t.Helper()
	e.must(e.nodes[e.behind], e.fed.offer(e.t, e.codes[0], e.codes[1], 8))
}

func (e example) requireWholeHistory() {
	e.t.Helper()
	if !e.finish() || len(e.violations()) > 0 {
		e.t.Fatalf("%v\n%s", e.violations(), e.report())
	}
}

func (e example) restart(codes ...ledger.NodeID) {
	e.switchOff(codes...)
	e.switchOn(codes...)
}

func (e example) overrule(member ledger.NodeID, at ...ledger.NodeID) {
	e.t.Helper()
	e.switchOff(at...)
	for _, code := range at {
		e.require(replication.Overrule(e.nodes[code].conf, member))
	}
	e.switchOn(at...)
}

// show replaces what a member answers to a poll.
func (e example) show(code ledger.NodeID, answer func(from uint64, signed int) []byte) {
	e.mesh.mu.Lock()
	defer e.mesh.mu.Unlock()
	e.mesh.shows[string(code)] = answer
}

func TestARevertedVoterCannotOutvoteAMemberThatRemembers(t *testing.T) {
	t.Parallel()
	virtual.Run(t, "the members are polled", func(t *testing.T) {
		e := newExample(t, nil)
		e.revertVictim()
		e.requireBlocked()
		e.requireWholeHistory()
	})
	virtual.Run(t, "the poll is taken out", func(t *testing.T) {
		e := newExample(t, func(c *replication.Config) { replication.Omit(c, replication.MembersArePolled) })
		e.revertVictim()
		e.tryAll()
		if lost := e.lostEvents(); lost != laterEvents {
			t.Errorf("%d events are lost, so the example does not need the poll", lost)
		}
	})
	virtual.Run(t, "only the reverted voter polls", func(t *testing.T) {
		e := newExample(t, nil)
		replication.Omit(&e.nodes[e.behind].conf, replication.MembersArePolled)
		e.revertVictim()
		e.requireBlocked()
	})
	virtual.Run(t, "the candidate has some of the events", func(t *testing.T) {
		e := newExampleWithOneEventAtTheCandidate(t)
		e.revertVictim()
		e.requireBlocked()
	})
	virtual.Run(t, "the member shows all its events, and after the voter's restart only the first", func(t *testing.T) {
		e := newExampleWithOneEventAtTheCandidate(t)
		e.revertVictim()
		e.requireBlocked()
		e.switchOff(e.behind)
		e.restart(e.victim)
		e.pass(trialTimeout)
		e.switchOff(e.member)
		e.switchOn(e.behind)
		e.requireBlocked()
	})
	virtual.Run(t, "the network is connected after the start", func(t *testing.T) {
		e := newExample(t, nil)
		replication.Omit(&e.nodes[e.behind].conf, replication.MembersArePolled)
		e.mesh.set(string(e.victim), true)
		e.revertVictim()
		e.pass(10 * trialTimeout)
		e.mesh.set(string(e.victim), false)
		e.requireBlocked()
	})
	virtual.Run(t, "the member goes off, and the voters restart", func(t *testing.T) {
		e := newExample(t, nil)
		e.revertVictim()
		e.pass(trialTimeout)
		e.switchOff(e.member)
		e.restart(e.victim, e.behind)
		e.requireBlocked()
	})
}

// The leader finds the victim's log too short, and stops calling it. The victim has a claim, so it asks for no votes.
func TestAVoterThatALeaderHasFoundRevertedHearsOfIt(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		e := newExample(t, nil)
		e.switchOn(e.behind)
		e.settled(e.before + laterEvents)
		e.revert(e.victim)
		e.mesh.refuseDials(e.victim, e.leader, true)
		e.switchOn(e.victim)
		e.pass(5 * trialTimeout)
		e.mesh.refuseDials(e.victim, e.leader, false)
		e.requireWholeHistory()
	})
}

// A test cannot resume a node with its memory. So the reverted victim starts while the member is silent, and follows
// a leader for long enough to end its poll. Then it is in the state of a resumed machine, until its clock is set.
func TestAJumpOfTheClockMakesAVoterPollAgain(t *testing.T) {
	t.Parallel()
	for name, jump := range map[string]time.Duration{"it jumps": time.Hour, "it is only corrected": 2 * time.Second} {
		virtual.Run(t, name, func(t *testing.T) {
			var ahead atomic.Int64
			e := newExample(t, func(c *replication.Config) {
				c.Clock = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
			})
			e.mesh.set(string(e.member), true)
			e.revertVictim()
			e.leader = e.trial.leader().conf.Self
			e.pass(4 * trialTimeout)
			e.mesh.set(string(e.member), false)

			ahead.Store(int64(jump))
			e.pass(trialTimeout)
			e.tryAll()
			if lost, want := e.lostEvents(), jump < time.Minute; lost > 0 != want {
				t.Errorf("%d events are lost:\n%s", lost, e.report())
			}
		})
	}
}

func TestAJumpOfTheClockCostsNoElection(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		var ahead atomic.Int64
		e := newFederationOfFour(t, func(c *replication.Config) {
			c.Clock = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
		})
		e.mesh.freeze(string(e.member)) // so that the poll waits as long as it may
		term := e.nodes[e.leader].Status().Term
		for range 5 {
			ahead.Add(int64(time.Hour))
			e.commit(e.leader)
			e.pass(3 * trialTimeout)
		}
		if now := e.nodes[e.leader].Status(); now.Term != term || now.Reason != "" {
			t.Errorf("the leader of term %d is now %+v", term, now)
		}
	})
}

// A non-voter may have been reverted to the time before its promotion, and Raft would let it vote.
func TestANonVoterPollsOnceItIsAskedForItsVote(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		e := newFederationOfFour(t, nil)
		at := e.nodes[e.leader].Status()
		e.switchOff(e.leader, e.victim)
		var polls atomic.Int64
		e.show(e.behind, func(uint64, int) []byte { polls.Add(1); return nil })
		e.restart(e.member)
		e.pass(5 * trialTimeout)
		if polls.Load() > 0 {
			t.Error("it polls although nobody has asked for its vote")
		}
		candidate := e.newRogue(e.victim, raftID(e.victim, 1), at.Term+1, at.Last)
		request := &raft.RequestVoteRequest{RPCHeader: candidate.header(), Term: at.Term + 1, LastLogTerm: at.Term, LastLogIndex: at.Last}
		if err := candidate.RequestVote("", raft.ServerAddress(e.member), request, new(raft.RequestVoteResponse)); err == nil {
			t.Error("it answers before it has polled")
		}
		wait.For(t, "its poll", func() bool { return polls.Load() > 0 })
	})
}

func TestABlockedVoterNamesTheMember(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		e := newExample(t, nil)
		e.cutPower(e.leader)
		e.switchOff(e.victim)
		e.switchOn(e.behind)
		e.tryAll()
		if s := e.nodes[e.behind].Status(); s.Ahead != "" || s.Abstains != "" {
			t.Errorf("with most voters off, it blames %q and abstains as %q", s.Ahead, s.Abstains)
		}
		e.revertVictim()
		e.requireBlocked()
		for _, code := range []ledger.NodeID{e.victim, e.behind} {
			s := e.nodes[code].Status()
			if s.Ahead != e.member || s.AheadEvent <= e.before || s.Abstains != replication.Outdated {
				t.Errorf("%s names %q with event %d, and abstains as %q", code, s.Ahead, s.AheadEvent, s.Abstains)
			}
		}
	})
}

func TestTheLedgerIsRecoveredFromTheMemberThatRemembers(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		e := newExample(t, nil)
		e.revertVictim()
		e.requireBlocked()
		e.recoverAt(e.member)
		for _, code := range []ledger.NodeID{e.victim, e.behind} {
			wait.For(t, "the voter to hear of it", func() bool { return e.nodes[code].Status().Reason == participation.Superseded })
			e.rejoin(code)
			e.switchOn(code)
		}
		e.settled(e.before + laterEvents + 1)
		if broken := e.violations(); len(broken) > 0 {
			t.Error(broken)
		}
	})
}

func (e example) recoverAt(survivor ledger.NodeID) {
	e.t.Helper()
	e.switchOff(survivor)
	e.require(replication.Recover(e.nodes[survivor].conf, func(at replication.Remains, v ledger.View) (*ledger.Signed, error) {
		return e.recovery(survivor, at, v), nil
	}))
	e.switchOn(survivor)
}

// The member's events continue what the survivor has applied, because the recovery is only in its log so far.
func TestAMemberOfAnEarlierRecoveryDoesNotCount(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		e := newExample(t, nil)
		e.switchOff(e.leader, e.victim)
		e.recoverAt(e.behind)
		for survivor := e.nodes[e.behind]; survivor.Status().Role != replication.Leader; e.pass(trialTimeout / 50) {
			if survivor.Status().Reason == participation.Outdated {
				t.Fatal("the survivor heeds a member of the group that the officers have ended")
			}
		}
		e.requireProgress()
	})
}

func TestOneOverrulingOutlastsRestarts(t *testing.T) {
	t.Parallel()
	virtual.Run(t, "of a member that remembers", func(t *testing.T) {
		e := newExample(t, nil)
		e.revertVictim()
		e.requireBlocked()
		e.switchOff(e.victim)
		if err := replication.Overrule(e.nodes[e.victim].conf, e.behind); !errors.Is(err, replication.ErrNoClaim) {
			t.Errorf("overruling a member that has shown nothing: %v", err)
		}
		e.overrule(e.member, e.victim)
		e.requireBlocked() // each voter decides for itself
		e.overrule(e.member, e.behind)
		e.restart(e.victim, e.behind)
		e.cutPower(e.victim)
		e.switchOn(e.victim)
		e.requireProgress()
	})
	virtual.Run(t, "of a member that signs new events", func(t *testing.T) {
		e := newFederationOfFour(t, nil)
		e.switchOff(e.leader)
		e.showOwnEvent(func(b []byte) []byte { return b })
		e.restart(e.victim, e.behind)
		e.requireBlocked()
		e.overrule(e.member, e.victim, e.behind)
		e.requireProgress()
		e.settled(e.before + 1)
		e.showOwnEvent(func(b []byte) []byte { return b })
		e.restart(e.victim, e.behind)
		e.requireProgress()
	})
}

// Raft elects the only voter without a call, so no check of a vote can stop it.
func TestTheOnlyVoterCommitsNothingUntilItOverrules(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		tr := newTrial(t, 1, nil)
		voter := tr.codes[0]
		e := example{story: story{tr, voter, voter, voter}, member: tr.addMember()}
		e.before = tr.leader().Status().Event
		e.showOwnEvent(func(b []byte) []byte { return b })
		e.restart(voter)
		e.tryAll()
		if s := e.nodes[voter].Status(); s.Event != e.before || s.Ahead != e.member {
			t.Fatalf("it has gone from event %d to %d, and names %q", e.before, s.Event, s.Ahead)
		}
		e.overrule(e.member, voter)
		e.requireProgress()
	})
}

func TestAnOverruledMemberCountsAgainIfItsEventsArrive(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		e := newExample(t, nil)
		e.switchOff(e.leader, e.victim)
		e.switchOn(e.behind)
		e.pass(trialTimeout)
		e.overrule(e.member, e.behind)
		e.switchOn(e.leader, e.victim)
		e.settled(e.before + laterEvents)
		e.switchOff(e.leader, e.victim)
		e.showOwnEvent(func(b []byte) []byte { return b })
		e.restart(e.behind)
		e.pass(trialTimeout)
		e.switchOff(e.behind)
		if err := replication.Overrule(e.nodes[e.behind].conf, e.member); err != nil {
			t.Errorf("the member's next event has not counted: %v", err)
		}
	})
}

// The offsets in a member's evidence.
const (
	evidenceRecovery = len("SERASI-EVIDENCE-1\n")
	evidenceHead     = evidenceRecovery + 32
	evidenceEvents   = evidenceHead + 3*8
)

// withFarPosition makes evidence say that the member is far ahead of every log.
func withFarPosition(evidence []byte) []byte {
	for i := evidenceHead; i < evidenceEvents; i += 8 {
		binary.BigEndian.PutUint64(evidence[i:], 1<<40)
	}
	return evidence
}

// showInvented has the member show what an entry does to a copy of the ledger. It checks no signature for that.
func (e example) showInvented(entry ledger.Entry, alter func([]byte) []byte) {
	e.t.Helper()
	state := ledger.New(fsm.EmptyState(), acceptAll)
	all, err := e.nodes[e.behind].Evidence(0, 1000)
	e.require(err)
	_, err = state.Continue(0, all[evidenceEvents:])
	e.require(err)
	head, _, _ := state.Head()
	_, err = state.Apply(entry.Encode())
	e.require(err)
	invented, err := state.AppendContinuation(all[:evidenceEvents], head, 1, 1<<20)
	e.require(err)
	if len(invented) == evidenceEvents {
		e.t.Fatal("the entry has made no event")
	}
	invented = alter(withFarPosition(invented))
	e.show(e.member, func(uint64, int) []byte { return invented })
}

// showOwnEvent has the member show an offer of its own that was never committed. It verifies, unless it is altered.
func (e example) showOwnEvent(alter func([]byte) []byte) {
	e.t.Helper()
	e.showInvented(ledger.Entry{Stamp: ledger.At(time.Now()), Proposal: e.fed.offer(e.t, e.member, e.leader, 8)}, alter)
}

func TestALyingMemberDoesNotStopElections(t *testing.T) {
	t.Parallel()
	asItIs := func(b []byte) []byte { return b }
	for name, lie := range map[string]func(example){
		"a position without events": func(e example) { e.showOwnEvent(func(b []byte) []byte { return b[:evidenceEvents] }) },
		"half an event":             func(e example) { e.showOwnEvent(func(b []byte) []byte { return b[:len(b)-40] }) },
		"another outcome":           func(e example) { e.showOwnEvent(func(b []byte) []byte { b[len(b)-1]++; return b }) },
		"another recovery":          func(e example) { e.showOwnEvent(func(b []byte) []byte { b[evidenceRecovery]++; return b }) },
		"a forged signature": func(e example) {
			forged := e.fed.offer(e.t, e.leader, e.member, 8)
			forged.Sig[0]++
			e.showInvented(ledger.Entry{Stamp: ledger.At(time.Now()), Proposal: forged}, asItIs)
		},
		"a deadline, which nobody signs": func(e example) {
			e.commit(e.leader)
			e.settled(e.before + 1)
			refused := e.fed.offer(e.t, "ZZZ", e.member, 8)
			e.showInvented(ledger.Entry{Stamp: ledger.At(time.Now().Add(48 * time.Hour)), Proposal: refused}, asItIs)
		},
		"an event that does not continue the history": func(e example) {
			e.showInvented(ledger.Entry{Stamp: ledger.At(time.Now()), Proposal: e.anchor(e.nodes[e.member], 1)}, asItIs)
			e.must(e.nodes[e.leader], e.anchor(e.nodes[e.member], 2))
			e.settled(e.before + 1)
		},
		"true events, and a position beyond them": func(e example) {
			e.switchOff(e.behind)
			e.commitLaterEvents()
			member := e.nodes[e.member].Replica
			e.show(e.member, func(from uint64, signed int) []byte {
				b, _ := member.Evidence(from, signed) // without it the answer is only shorter
				return withFarPosition(b)
			})
		},
		"an event of a member that is suspended": func(e example) {
			e.decided(e.nodes[e.leader], ledger.Suspend, ledger.MemberSubject(e.member), func(a []ledger.Approval) ledger.Body {
				return &ledger.VerdictBody{Approvals: a}
			})
			wait.For(e.t, "both voters to know of it", func() bool {
				return e.nodes[e.behind].Status().Event > e.before && e.nodes[e.victim].Status().Event > e.before
			})
			e.showInvented(ledger.Entry{Stamp: ledger.At(time.Now()), Proposal: e.anchor(e.nodes[e.leader], 1)}, asItIs)
		},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			e := newFederationOfFour(t, nil)
			lie(e)
			e.switchOff(e.leader)
			e.restart(e.victim, e.behind)
			e.requireProgress()
		})
	}
}

// Release 1.0 answers the same call with the changes of members.
func TestAMemberThatCannotAnswerCountsAsSilent(t *testing.T) {
	t.Parallel()
	for name, silence := range map[string]func(example){
		"it runs release 1.0": func(e example) {
			member := e.nodes[e.member].Replica
			e.show(e.member, func(from uint64, _ int) []byte {
				lesson, _ := member.Events(from) // an error would be silence too
				return lesson
			})
		},
		"its calls hang": func(e example) { e.mesh.freeze(string(e.member)) },
		"it is off":      func(e example) { e.switchOff(e.member) },
	} {
		virtual.Run(t, name, func(t *testing.T) {
			e := newExample(t, func(c *replication.Config) { c.Timing.RPC = time.Hour }) // so only the fixed wait ends a round
			silence(e)
			e.revertVictim()
			e.requireProgress()
		})
	}
}

// The calls to the leader hang, and its code comes before that of the member.
func TestMembersArePolledInParallel(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		e := newExample(t, func(c *replication.Config) { c.Timing.RPC = time.Hour })
		replication.Omit(&e.nodes[e.behind].conf, replication.MembersArePolled)
		e.mesh.freeze(string(e.leader))
		e.revertVictim()
		e.requireBlocked()
	})
}

// Of the two voters that return, one may be behind, and the other may have the last events only in its log.
func TestAfterAPowerCutAnyMajorityElects(t *testing.T) {
	t.Parallel()
	for name, returning := range map[string]func(example) []ledger.NodeID{
		"the leader stays off":      func(e example) []ledger.NodeID { return []ledger.NodeID{e.victim, e.behind, e.member} },
		"the other voter stays off": func(e example) []ledger.NodeID { return []ledger.NodeID{e.leader, e.behind, e.member} },
		"the member stays off too":  func(e example) []ledger.NodeID { return []ledger.NodeID{e.victim, e.behind} },
		"the last events are in the log only": func(e example) []ledger.NodeID {
			e.revert(e.victim, "ledger.db", "witness", "instance")
			return []ledger.NodeID{e.victim, e.behind, e.member}
		},
		"the voter with the events runs release 1.0": func(e example) []ledger.NodeID {
			replication.Omit(&e.nodes[e.victim].conf, replication.MembersArePolled)
			e.show(e.victim, func(from uint64, _ int) []byte { return binary.BigEndian.AppendUint64(nil, from) })
			return []ledger.NodeID{e.victim, e.behind, e.member}
		},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			e := newExample(t, nil)
			for _, code := range e.codes {
				e.cutPower(code)
			}
			e.switchOn(returning(e)...)
			e.commit(e.behind)
			if broken := e.violations(); len(broken) > 0 {
				t.Error(broken)
			}
			ctx, cancel := context.WithTimeout(t.Context(), wait.Minute())
			defer cancel()
			_, err := e.nodes[e.behind].Fresh(ctx)
			e.require(err)
			if reason := e.nodes[e.behind].Status().Reason; reason == participation.Outdated {
				t.Error("the voter has caught up, and may still not lead")
			}
		})
	}
}

func acceptAll(ed25519.PublicKey, []byte, []byte) bool { return true }

// The member shows the reverted voter one event, says that it has more, and loses power. The candidate has that one event.
func TestAMemberThatGoesOffAfterAShortProofStillCounts(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		e := newFederationOfFour(t, nil)
		e.takeImage(e.victim)
		e.commit(e.leader)
		e.settled(e.before + 1)
		e.switchOff(e.behind)
		e.commitLaterEvents()
		e.cutPower(e.leader)
		e.revert(e.victim)
		e.switchOn(e.victim)
		e.pass(4 * trialTimeout)
		e.cutPower(e.member)
		e.switchOn(e.behind)
		e.requireBlocked()
	})
}
