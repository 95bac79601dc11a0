package replication_test

import (
	"context"
	"encoding/binary"
	"sync"
	"testing"
	"time"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/replication/ledger"
)

// standing is what a node takes a member for, by all that it can prove.
func standing(n *node, code ledger.NodeID) (m ledger.Member) {
	n.Present(func(v ledger.View) { m, _ = v.Member(code) })
	return m
}

func (g *group) relocate(n *node, addr string) ledger.Proposal {
	g.t.Helper()
	s := ledger.MemberSubject(n.conf.Self)
	return ledger.Proposal{Signed: g.fed.sign(g.t, n.conf.Self, ledger.Command{
		Act: ledger.Relocate, Subject: s, Prev: g.head(n, ledger.Relocate, s), Body: &ledger.RelocateBody{Addr: addr},
	})}
}

// lesson is what a member would tell of such entries.
func lesson(upto uint64, entries ...ledger.Entry) []byte {
	b := binary.BigEndian.AppendUint64(nil, upto)
	for _, e := range entries {
		b = append(binary.BigEndian.AppendUint32(b, uint32(len(e.Encode()))), e.Encode()...)
	}
	return b
}

// What a member is told of the others comes in pieces that a poor line carries,
// and without what says nothing about members.
func TestLessonsAreSmall(t *testing.T) { virtual.Test(t, testLessonsAreSmall) }

func testLessonsAreSmall(t *testing.T) {
	g := start(t, nil, "AAA")
	n := g.nodes["AAA"]
	for i := range 100 {
		g.must(n, g.anchor(n, uint64(i+1)))
		g.must(n, g.relocate(n, []string{"a.test:1", "b.test:1"}[i%2]))
		g.answered(n, func(ctx context.Context) error { _, err := n.Fresh(ctx); return err })
	}
	g.settled(201)
	all := 0
	for from := uint64(0); from < 201; {
		b, err := n.Events(from)
		if err != nil || len(b) < 8 || len(b) > 17<<10 {
			t.Fatalf("the lesson from event %d has %d bytes, %v", from, len(b), err)
		}
		upto := binary.BigEndian.Uint64(b)
		if upto <= from {
			t.Fatalf("the lesson from event %d goes to %d", from, upto)
		}
		from, all = upto, all+len(b)
	}
	if all < 20_000 || all > 40_000 {
		t.Errorf("101 acts on members are told in %d bytes", all)
	}
}

// A member that teaches others can say true things too early or too late. It
// cannot hide that somebody was turned away, for whatever number it gives.
func TestNoLessonHidesARevocation(t *testing.T) { virtual.Test(t, testNoLessonHidesARevocation) }

func testNoLessonHidesARevocation(t *testing.T) {
	g := start(t, nil, five...)
	victim, liar := g.nodes["AAA"], g.nodes["EEE"]
	extra := ledger.Entry{Stamp: ledger.At(time.Now()), Proposal: g.relocate(liar, "elsewhere.test:1")}
	lie := lesson(1<<60, extra)
	g.mesh.mu.Lock()
	for _, code := range five[1:] { // whoever is asked first
		g.mesh.lies[string(code)] = func(uint64) []byte { return lie }
	}
	g.mesh.mu.Unlock()
	wait.For(t, "the lie to be believed", func() bool { victim.Learn(); return standing(victim, "EEE").Addr == "elsewhere.test:1" })
	g.decided(g.leader(), ledger.Revoke, ledger.MemberSubject("EEE"), func(a []ledger.Approval) ledger.Body {
		return &ledger.VerdictBody{Approvals: a}
	})
	wait.For(t, "the revocation", func() bool { return standing(victim, "EEE").Standing == ledger.Revoked })
	victim.Learn()
	g.must(victim, g.anchor(victim, 1)) // EEE may still believe that it leads
	if m := standing(victim, "EEE"); m.Standing != ledger.Revoked {
		t.Errorf("after another lesson the revoked member is %v", m.Standing)
	}
}

// Each question is a handshake, and after a power cut all ask at once.
func TestANewcomerAsksUntilItFindsItself(t *testing.T) {
	virtual.Test(t, testANewcomerAsksUntilItFindsItself)
}

func testANewcomerAsksUntilItFindsItself(t *testing.T) {
	g := start(t, nil, five...)
	g.invite(g.leader(), "FFF")
	for _, n := range g.running() { // a lesson has only what is in ledger.db
		wait.For(t, "each to teach the admission", func() bool {
			b, err := n.Events(0)
			return err == nil && binary.BigEndian.Uint64(b) >= 4
		})
	}
	c := g.config("FFF")
	c.Timing.Housekeeping = time.Hour // one round of questions
	for _, code := range five {
		c.Introduced = append(c.Introduced, replication.Introduced{Code: code, Raft: g.nodes[code].conf.Raft, Voter: true})
	}
	p := &asker{port: g.mesh.open(t, "FFF"), asked: map[string]bool{}}
	g.mesh.mu.Lock()
	delete(g.mesh.addrs, "FFF") // if the leader came first, no lesson would be news
	g.mesh.mu.Unlock()
	c.Network, c.Forward = p, p
	l, err := replication.Open(c)
	if err != nil {
		t.Fatal(err)
	}
	closed := sync.OnceValue(l.Close)
	t.Cleanup(func() { _ = closed() })
	wait.For(t, "the newcomer to find itself", func() bool { return standing(&node{Replica: l}, "FFF").Standing == ledger.Active })
	if err := closed(); err != nil {
		t.Fatal(err)
	}
	if len(p.asked) != 1 {
		t.Errorf("the first knew it, and it asked %v", p.asked)
	}
}

// asker is a port that notes whom its own node asks for lessons. Only that node's learner does.
type asker struct {
	*port
	asked map[string]bool
}

func (a *asker) Events(ctx context.Context, peer string, from uint64) ([]byte, error) {
	a.asked[peer] = true
	return a.port.Events(ctx, peer, from)
}

func TestANodeKnowsThatItCatchesUp(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		tr := newTrial(t, 3, nil)
		for name, fallBehind := range map[string]func(){
			"it was cut off": func() {
				tr.commit("AAA")
				tr.gossip(3)
			},
			"it has rejoined": func() {
				tr.rejoin("CCC")
				tr.switchOn("CCC")
			},
		} {
			tr.mesh.set("CCC", true)
			fallBehind()
			if !tr.nodes["CCC"].IsCatchingUp() || tr.nodes["AAA"].IsCatchingUp() {
				t.Errorf("%s, and the wrong node says so:\n%s", name, tr.report())
			}
			tr.finish()
			wait.For(t, "it to be level", func() bool { return !tr.nodes["CCC"].IsCatchingUp() })
		}
	})
}
