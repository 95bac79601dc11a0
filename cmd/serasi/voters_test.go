package main

import (
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/bench"
	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/cluster/officer"
	"serasi/node/server/member"
	"serasi/node/tests/nodetest/release"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// lastThatReducesVoters is release 0.6.
const lastThatReducesVoters = "48a2f042"

// The officers name five voters, which 0.6 forgets at a change of the council. Today's leader wants them back, but
// not while a 0.6 leader could take them away again.
func TestAnEarlierLeaderStillReducesTheVoters(t *testing.T) {
	t.Parallel()
	long.ProofOnly(t)
	all := []string{"BKS", "BTR", "GWA", "MGL", "SRK"}
	f := foundWithProgram(t, release.Program(t, lastThatReducesVoters), all)
	realm, err := f.admin("BKS").Federation(t.Context())
	f.must(err)
	if realm.Version < 5 {
		f.decide(client.Matter{Act: "switch", Terms: &client.MotionTerms{Version: 5}})
	}
	f.decide(client.Matter{Act: "seat", Terms: &client.MotionTerms{Voters: all}})
	f.decide(client.Matter{Act: "council", Terms: &client.MotionTerms{Seats: 5}})
	for _, code := range all[2:] {
		_, err := f.admin(code).SetServerHours(t.Context(), client.ServerHours{Days: []int{1, 2, 3, 4, 5}, From: "07:00", Until: "17:00"})
		f.must(err)
	}
	f.must(f.SetClocks(time.Now().Add(2 * time.Hour))) // the ledger allows one such change an hour
	f.awaitVoters(3)

	watch, err := f.admin("BKS").Watch(t.Context())
	f.must(err)
	last := watch.Balais[slices.IndexFunc(watch.Balais, func(b client.Watched) bool { return b.Voter && b.Balai != "BKS" })].Balai
	for _, code := range all {
		if code != last {
			f.upgrade(code)
		}
	}
	f.awaitLeaderOtherThan(last)
	wait.For(t, "the history to tell what 0.6 did", func() bool {
		changes := f.voterChanges()
		return len(changes) > 0 && strings.Count(changes[0].Detail, ",") == 2
	})
	before := len(f.voterChanges())
	for patience := wait.Patience(10 * time.Second); patience.Rest(0, time.Second); { // candidates need two seconds
		if s := f.raft(); s.Voters > 3 {
			t.Fatalf("%s has made %d voters beside a voter that would reduce them", s.Leader, s.Voters)
		}
	}

	f.upgrade(last)
	f.awaitVoters(5)
	wait.For(t, "one more change in the history", func() bool { return len(f.voterChanges()) == before+1 })
}

// An upgradingFleet is nodes on loopback that begin with an earlier program.
type upgradingFleet struct {
	*bench.Fleet
	t       *testing.T
	officer officer.Key
}

func foundWithProgram(t *testing.T, program string, codes []string) upgradingFleet {
	d := &demo.Cluster{App: cli.Silent(), Dir: t.TempDir(), Processes: map[string]*demo.Process{}}
	d.State = &demo.State{Password: demo.NewPassword()}
	for _, code := range codes {
		d.State.Nodes = append(d.State.Nodes, &demo.Node{Code: code, Zone: "WIB"})
	}
	d.UseProgram(func(string) string { return program })
	f := upgradingFleet{Fleet: &bench.Fleet{Cluster: d, Seats: len(codes)}, t: t}
	t.Cleanup(func() { f.must(d.StopAll()) })
	f.must(d.ChoosePorts())
	f.must(d.SetClocks(time.Now()))
	var err error
	f.officer, err = officer.NewKey()
	f.must(err)
	first := d.State.Nodes[0]
	cfg, err := d.Prepare(first)
	f.must(err)
	made, err := member.Init(t.Context(), cfg,
		member.Founding{Code: first.Code, Zone: first.Zone, K: 1, Officers: [][]byte{f.officer.Public()}})
	f.must(err)
	f.must(d.StartWithAdmin(t.Context(), first, made))
	for _, n := range d.State.Nodes[1:] {
		f.must(d.Admit(t.Context(), first, n, []officer.Key{f.officer}))
	}
	f.must(f.WaitForVoters(t.Context()))
	return f
}

func (f upgradingFleet) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f upgradingFleet) admin(code string) *client.Client { return f.As(code, demo.Admin) }

func (f upgradingFleet) decide(m client.Matter) {
	ctx, admin := f.t.Context(), f.admin("BKS")
	motion, err := cli.Convert[membership.Motion](admin.PrepareMotion(ctx, m))
	f.must(err)
	signature, err := f.officer.SignMotion(motion)
	f.must(err)
	_, err = demo.RetryUnavailable(ctx, func() (client.Decision, error) {
		return admin.SignMotion(ctx, client.SignMotionInput{Act: m.Act, Terms: m.Terms, Signature: client.Signature(signature)})
	})
	f.must(err)
}

func (f upgradingFleet) restart(code string) {
	demo.KeptConnections.CloseIdleConnections() // a node that stops would wait for them
	f.must(f.Processes[code].Stop())
	f.must(f.Start(f.t.Context(), f.Node(code)))
}

func (f upgradingFleet) upgrade(code string) {
	f.UseProgram(nil)
	f.restart(code)
}

// raft is empty while BKS does not answer.
func (f upgradingFleet) raft() client.RaftStatus {
	s, _ := f.admin("BKS").NodeStatus(f.t.Context())
	return s.Raft
}

func (f upgradingFleet) awaitVoters(n int) {
	f.t.Helper()
	wait.For(f.t, "the number of voters", func() bool { return f.raft().Voters == n })
}

func (f upgradingFleet) awaitLeaderOtherThan(older string) {
	program := f.Processes[older].Cmd.Path
	f.UseProgram(func(string) string { return program })
	wait.For(f.t, "a leader of today's release", func() bool {
		leader := f.raft().Leader
		if leader == older {
			f.restart(older)
		}
		return leader != "" && leader != older
	})
}

// voterChanges returns the newest first.
func (f upgradingFleet) voterChanges() []client.HealthEvent {
	page, _ := f.admin("BKS").ListHealthEvents(f.t.Context(), client.ListHealthEventsQuery{})
	return slices.DeleteFunc(page.Items, func(e client.HealthEvent) bool { return e.Kind != "voters" })
}
