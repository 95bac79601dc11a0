package replication_test

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
	"serasi/replication/ledger"
)

// recovery is what the officers sign for a survivor, as its folder has it.
func (g *group) recovery(code ledger.NodeID, at replication.Remains, v ledger.View) *ledger.Signed {
	body := &ledger.RecoverBody{Survivor: code, Base: at.Event, BaseHash: at.Head}
	m := v.MotionFor(ledger.Recover, ledger.FederationSubject(), ledger.ContentOf(body))
	body.Approvals = g.fed.approvals(m)
	signed := g.fed.sign(g.t, code, ledger.Command{Act: ledger.Recover, Subject: ledger.FederationSubject(), Prev: m.Prev, Body: body})
	return &signed
}

// remains looks at a folder and changes nothing.
func (g *group) remains(code ledger.NodeID) (at replication.Remains) {
	g.t.Helper()
	err := replication.Recover(g.nodes[code].conf, func(r replication.Remains, _ ledger.View) (*ledger.Signed, error) {
		at = r
		return nil, nil
	})
	if err != nil {
		g.t.Fatalf("look at %s: %v", code, err)
	}
	return at
}

// reborn opens a node as a new incarnation and lets a member put it into the
// ledger.
func (g *group) reborn(code ledger.NodeID, by *node) *node {
	g.t.Helper()
	n := g.nodes[code]
	if err := replication.Wipe(n.conf.Dir); err != nil {
		g.t.Fatal(err)
	}
	n.conf.Raft = raftID(code, 2)
	n.conf.Introduced = []replication.Introduced{{Code: by.conf.Self, Raft: by.conf.Raft, Voter: true}}
	g.open(code)
	f, s := founding(code), ledger.MemberSubject(code)
	g.must(by, ledger.Proposal{Signed: g.fed.sign(g.t, code, ledger.Command{
		Act: ledger.Renew, Subject: s, Prev: g.head(by, ledger.Renew, s),
		Body: &ledger.RenewBody{Raft: n.conf.Raft, TLS: f.TLS, Seal: append([]byte{99}, f.Seal[1:]...), Addr: f.Addr},
	})})
	return n
}

// Three of five voters are lost. The survivor that has most begins a new group;
// the other survivor, and one of the lost that was only cut off, are refused
// until they come back as new incarnations.
func TestMajorityIsLostAndRecovered(t *testing.T) { virtual.Test(t, testMajorityIsLostAndRecovered) }

func testMajorityIsLostAndRecovered(t *testing.T) {
	g := start(t, nil, five...)
	for i := range uint64(20) {
		n := g.running()[i%5]
		g.must(n, g.anchor(n, i+1))
	}
	g.settled(21)
	said := map[ledger.NodeID][2]uint64{} // where each ends, as others are told
	for _, code := range five {
		term, last := g.nodes[code].End()
		said[code] = [2]uint64{term, last}
		g.close(code)
	}
	for _, code := range five[3:] {
		if err := os.RemoveAll(g.nodes[code].conf.Dir); err != nil {
			t.Fatal(err)
		}
	}
	first, second, back := five[0], five[1], five[2]
	if a, b := g.remains(first), g.remains(second); b.Term > a.Term || b.Term == a.Term && b.Last > a.Last {
		first, second = second, first
	}
	had := g.remains(first)
	if s := said[first]; had.Term < s[0] || had.Last < s[1] || s[1] < 21 {
		t.Errorf("it said that it ends at term and entry %d, and ends at %+v", s, had)
	}
	if had.Event != 21 {
		t.Fatalf("the survivor has %d events of 21", had.Event)
	}

	// Without enough officers nothing happens, and looking changes nothing.
	conf := g.nodes[first].conf
	err := replication.Recover(conf, func(at replication.Remains, v ledger.View) (*ledger.Signed, error) {
		s := g.fed.sign(t, first,
			ledger.Command{Act: ledger.Recover, Subject: ledger.FederationSubject(), Prev: v.HeadFor(ledger.Recover, ledger.FederationSubject()),
				Body: &ledger.RecoverBody{Survivor: first, Base: at.Event, BaseHash: at.Head}})
		return &s, nil
	})
	if err == nil || !strings.Contains(err.Error(), "too few officers") {
		t.Fatalf("recovered without officers: %v", err)
	}
	if at := g.remains(first); !reflect.DeepEqual(at, had) {
		t.Fatalf("a refusal changed %+v to %+v", had, at)
	}
	g.recover(first)
	lead := g.open(first)
	wait.For(t, "the survivor to lead alone", func() bool { s := lead.Status(); return s.Role == replication.Leader && s.Event == 22 })
	g.must(lead, g.anchor(lead, 40))
	_ = lead.View(func(v ledger.View) error {
		if h, ok := v.HashAt(had.Event); !ok || h != had.Head {
			t.Error("history was lost")
		}
		return nil
	})

	// A node of the old group stops as soon as it hears, and stays stopped.
	for _, code := range []ledger.NodeID{second, back} {
		n := g.open(code)
		wait.For(t, "a node of the old group to stop", func() bool { return strings.Contains(n.Status().Halted, "serasi restore") })
		if base, yes, err := replication.Superseded(n.conf.Dir); !yes || base != had.Event || err != nil {
			t.Errorf("%s notes base %d, %v, %v", code, base, yes, err)
		}
		g.close(code)
	}
	g.mesh.set(string(second), true)
	if n := g.open(second); !strings.Contains(n.Status().Halted, replication.ErrSuperseded.Error()) {
		t.Errorf("alone after a restart it says %q", n.Status().Halted)
	}
	g.close(second)
	g.mesh.set(string(second), false)

	for _, code := range []ledger.NodeID{second, back} {
		g.reborn(code, lead)
	}
	wait.For(t, "three voters", func() bool { return len(voters(lead)) == 3 })
	g.answered(g.nodes[back], func(ctx context.Context) error { _, err := g.nodes[back].Fresh(ctx); return err }) // its seat is the last word on it
	g.must(g.nodes[back], g.anchor(g.nodes[back], 41))
	g.agree()
}

// The voters that were thought lost went on, and had another council by then;
// and the federation was recovered twice before they heard of it. They stop all
// the same, and know what they have in common with the first recovery.
func TestRecoveryThatTheOthersOutran(t *testing.T) { virtual.Test(t, testRecoveryThatTheOthersOutran) }

func testRecoveryThatTheOthersOutran(t *testing.T) {
	g := start(t, nil, five...)
	g.must(g.leader(), g.anchor(g.leader(), 1))
	g.settled(2)
	first := five[4]
	g.mesh.set(string(first), true)
	var lead *node
	wait.For(t, "a leader among the others", func() bool { lead = g.leader(); return lead != nil && lead.conf.Self != first })
	g.council(lead, g.fed.officers...)
	var other ledger.NodeID
	for _, code := range five[:4] {
		if code != lead.conf.Self {
			other = code
		}
	}
	offer := g.fed.offer(t, lead.conf.Self, other, 900)
	g.must(lead, offer)
	c, err := ledger.DecodeCommand(offer.Bytes)
	if err != nil {
		t.Fatal(err)
	}
	withdrawn := ledger.Proposal{Signed: g.fed.sign(t, lead.conf.Self, ledger.Command{Act: ledger.Withdraw, Subject: c.Subject, Prev: offer.Hash(), Body: &ledger.StepBody{}})}
	last := g.must(lead, withdrawn).Event
	for _, code := range five[:4] {
		wait.For(t, string(code)+" to hear of the withdrawal", func() bool { return g.nodes[code].Status().Event >= last })
	}
	g.close(first)
	base := g.recover(first).Event
	g.open(first)
	wait.For(t, "the survivor to lead alone", func() bool { return g.nodes[first].Status().Role == replication.Leader })
	g.must(g.nodes[first], g.anchor(g.nodes[first], 3))
	g.close(first)
	g.recover(first)
	g.open(first)
	g.mesh.set(string(first), false)
	for _, code := range five[:4] {
		n := g.nodes[code]
		wait.For(t, "a node of the old group to stop", func() bool { return strings.Contains(n.Status().Halted, "serasi restore") })
		if at, yes, err := replication.Superseded(n.conf.Dir); !yes || at != base || err != nil {
			t.Errorf("%s notes base %d, %v, %v; the first recovery began from %d", code, at, yes, err, base)
		}
		// What was said meanwhile can be said again, also the sealed payloads of what has ended.
		g.close(code)
		lost, err := replication.Lost(n.conf, base)
		if err != nil || len(lost) != 2 || !reflect.DeepEqual(lost[0], offer) || !reflect.DeepEqual(lost[1].Signed, withdrawn.Signed) {
			t.Errorf("%s lost %d proposals, %v", code, len(lost), err)
		}
	}
}

// Whoever signs a recovery with the keys of a council that is no more stops nobody who
// knows the present one.
func TestNoRecoveryByFormerOfficers(t *testing.T) { virtual.Test(t, testNoRecoveryByFormerOfficers) }

func testNoRecoveryByFormerOfficers(t *testing.T) {
	g := start(t, nil, five...)
	first := five[4]
	g.mesh.set(string(first), true)
	var lead *node
	wait.For(t, "a leader among the others", func() bool { lead = g.leader(); return lead != nil && lead.conf.Self != first })
	g.council(lead, key("officer d"), key("officer e"), key("officer f"))
	for _, code := range five[:4] {
		wait.For(t, "all others to know their officers", func() bool { return g.nodes[code].Status().Event == 2 })
	}
	g.close(first)
	g.recover(first)
	g.open(first)
	wait.For(t, "the survivor to lead alone", func() bool { return g.nodes[first].Status().Role == replication.Leader })
	g.mesh.set(string(first), false)
	for _, code := range five[:4] {
		b, err := g.nodes[first].Events(0)
		if err != nil || len(b) < 100 {
			t.Fatalf("the survivor teaches %d bytes, %v", len(b), err)
		}
		g.nodes[code].Learn()
	}
	for i := range uint64(20) {
		g.must(lead, g.anchor(lead, 10+i))
		for _, code := range five[:4] {
			if why := g.nodes[code].Status().Halted; why != "" {
				t.Fatalf("%s stopped: %s", code, why)
			}
		}
	}
}

// council exchanges the officers.
func (g *group) council(by *node, keys ...ed25519.PrivateKey) {
	g.t.Helper()
	var pubs [][]byte
	for _, k := range keys {
		pubs = append(pubs, k.Public().(ed25519.PublicKey))
	}
	slices.SortFunc(pubs, bytes.Compare)
	g.decided(by, ledger.Council, ledger.FederationSubject(), func(a []ledger.Approval) ledger.Body {
		return &ledger.CouncilBody{Approvals: a, K: 2, Seats: 5, Daily: 4_000_000_000, Officers: pubs}
	})
}

// recover begins a new group at a member that does not run.
func (g *group) recover(code ledger.NodeID) (from replication.Remains) {
	g.t.Helper()
	err := replication.Recover(g.nodes[code].conf, func(at replication.Remains, v ledger.View) (*ledger.Signed, error) {
		from = at
		return g.recovery(code, at, v), nil
	})
	if err != nil {
		g.t.Fatal(err)
	}
	return from
}

// What lies in a folder without a whole raft log is no ground to go on from.
func TestNothingIsRecoveredFromHalf(t *testing.T) { virtual.Test(t, testNothingIsRecoveredFromHalf) }

func testNothingIsRecoveredFromHalf(t *testing.T) {
	g := start(t, nil, "AAA")
	g.must(g.leader(), g.anchor(g.nodes["AAA"], 1))
	g.close("AAA")
	remove(t, g.nodes["AAA"].conf.Dir+"/raft")
	remove(t, g.nodes["AAA"].conf.Dir+"/ledger.db")
	g.open("AAA")
	g.close("AAA")
	err := replication.Recover(g.nodes["AAA"].conf, func(at replication.Remains, v ledger.View) (*ledger.Signed, error) {
		return g.recovery("AAA", at, v), nil
	})
	if !errors.Is(err, replication.ErrRejoin) {
		t.Errorf("recovered without a raft log and a ledger: %v", err)
	}
}

// EEE misses that CCC has a new instance, which is then the only candidate that has the whole log.
func TestAVoterElectsAnInstanceThatItHasNotHeardOf(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		tr := newTrial(t, 5, nil)
		tr.switchOff("EEE")
		tr.rejoin("CCC")
		tr.switchOn("CCC")
		wait.For(t, "the new instance to vote", func() bool { return tr.nodes["CCC"].Status().RaftVoter })
		tr.commit("CCC")
		tr.switchOff("BBB")
		tr.commit("CCC")
		tr.switchOff(tr.codes...)
		tr.switchOn("BBB", "CCC", "EEE")
		tr.commit("EEE")
		if !tr.finish() || len(tr.violations()) > 0 {
			t.Errorf("%v\n%s", tr.violations(), tr.report())
		}
	})
}
