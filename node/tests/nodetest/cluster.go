// Package nodetest runs whole balai in one process: a federation of nodes with their own folders,
// ports and disks, on a network that a test can cut and heal. Tests talk to a node through REST.
//
// Under virtual.Test the nodes have the shipped timings, and a network in memory. Otherwise they
// use TCP on loopback and short timings, so that a browser or another program can reach them.
//
// It is for tests only. After a test it checks the promises of deploy/guide/reference/guarantees.md.
package nodetest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/federation"
	"serasi/node/cluster/membership"
	"serasi/node/cluster/officer"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication"
)

// A Cluster is a federation under test, as one test sees it.
type Cluster struct {
	T     testing.TB
	Balai []*Balai
	*clusterState
}

// clusterState is what all views of one federation have in common: see seenBy.
type clusterState struct {
	officer officer.Key
	wiring  wiring
	dir     string
	seats   int                   // 0: as a federation has by default
	quick   func(*datadir.Config) // the test's changes to the settings
	lineMu  sync.Mutex            // held while lines are cut or healed
	dying   sync.WaitGroup        // copies of what killed nodes left behind

	trapMu sync.Mutex // guards all below
	traps  []*Trap
	passed map[string]int

	paperMu sync.Mutex // guards what follows
	papers  []paper    // writes that the nodes acknowledged
	given   int        // how many there were
	ashes   []string   // handles of cases that were opened on a disk that was lost
}

// Start runs a federation of the balai with these codes. The first founds it,
// the others are invited, ask, are approved and take their seats. The test may
// adjust the settings of each node. Everything stops with the test.
//
// Without codes it runs TMG, KPG and PLU. Each balai has a name that the others know: see Balai.Name.
func Start(t testing.TB, adjust func(*datadir.Config), codes ...string) *Cluster {
	t.Helper()
	return StartWithSeats(t, 0, adjust, codes...)
}

// AtLedgerVersion is a change of settings for Start. The federation begins with an earlier ledger version, as
// those do that releases up to 0.6 have founded.
func AtLedgerVersion(version uint16) func(*datadir.Config) {
	return func(cfg *datadir.Config) { cfg.Tuning.LedgerVersion = version }
}

// WithSlowTimers is a change of settings for simulations of days. Raft and the gossip send a sixth of their idle
// messages or fewer, so an election or the news of a dead member takes a few minutes.
func WithSlowTimers(cfg *datadir.Config) {
	cfg.Tuning.Raft = replication.Timing{
		Heartbeat: time.Minute, Election: time.Minute, Lease: 30 * time.Second, Commit: 10 * time.Second,
		Housekeeping: 30 * time.Second, StallAfter: time.Minute,
	}
	gossip, _ := federation.WAN.Timing()
	gossip.Probe, gossip.Gossip, gossip.Suspicion = 30*time.Second, 10*time.Second, 2
	cfg.Tuning.Gossip = &gossip
}

// StartWithSeats is Start for a federation that grows to so many voters; 0 means five.
func StartWithSeats(t testing.TB, seats int, adjust func(*datadir.Config), codes ...string) *Cluster {
	t.Helper()
	return startCluster(t, &clusterState{dir: t.TempDir(), quick: adjust, seats: seats}, codes)
}

// StartOnDisk is Start for tests of crashes and damage. When make keeps the temporary folder in memory, it
// names one on a real file system in DISK_TMPDIR.
func StartOnDisk(t testing.TB, adjust func(*datadir.Config), codes ...string) *Cluster {
	t.Helper()
	dir, err := os.MkdirTemp(cmp.Or(os.Getenv("DISK_TMPDIR"), t.TempDir()), "serasi-")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := os.RemoveAll(dir); err != nil {
			t.Error(err)
		}
	})
	return startCluster(t, &clusterState{dir: dir, quick: adjust}, codes)
}

func startCluster(t testing.TB, state *clusterState, codes []string) *Cluster {
	t.Helper()
	c := &Cluster{T: t, clusterState: state}
	t.Cleanup(c.stop)
	c.begin(codes)
	return c
}

// begin founds the federation. Balai join in parallel, but the voters come first, so
// that the seats go to the codes that the test named first.
func (c *Cluster) begin(codes []string) {
	c.T.Helper()
	if len(codes) == 0 {
		codes = defaultCodes
	}
	c.wiring, c.passed = cables{}, map[string]int{}
	if network := virtual.Network(c.T); network != nil {
		c.wiring = inMemory{network}
	} else if len(codes) > 1 {
		wait.Turn()
	}
	begun := time.Now()
	var err error
	if c.officer, err = officer.NewKey(); err != nil {
		c.T.Fatal(err)
	}
	for _, code := range codes {
		c.Balai = append(c.Balai, c.newBalai(code))
	}
	first, seats := c.Balai[0], min(cmp.Or(c.seats, 5), len(codes)-(len(codes)+1)%2)
	first.found()
	for _, some := range [][]*Balai{c.Balai[1:seats], c.Balai[seats:]} {
		c.sideBySide(some, func(b *Balai) { b.joinThrough(first) })
		c.WaitFor("all seats to be taken", func() bool { return first.seated(seats) })
	}
	for _, b := range c.Balai {
		c.WaitFor(b.Code+" to see all members", func() bool { return b.activeMembers() == len(codes) })
	}
	for _, b := range c.Balai {
		c.WaitForName(b.Code, b.Name())
	}
	c.T.Logf("founded a federation of %d balai in %.1f s", len(codes), time.Since(begun).Seconds())
}

// sideBySide does something with several balai at once. If it fails with one, the
// test ends when the others are done.
func (c *Cluster) sideBySide(all []*Balai, do func(*Balai)) {
	c.T.Helper()
	var wg sync.WaitGroup
	for _, b := range all {
		wg.Go(func() { do(b) })
	}
	wg.Wait()
	if c.T.Failed() {
		c.T.FailNow()
	}
}

// WaitFor asks until the answer is yes; it is the only clock a cluster test may
// use. It rests at least as long as it asked, and longer, the longer it has waited,
// so that waiting does not starve the nodes it waits for.
func (c *Cluster) WaitFor(what string, yes func() bool) {
	c.T.Helper()
	begun := time.Now()
	for patience := wait.Limit(2 * time.Minute); ; {
		asked := time.Now()
		if yes() {
			break
		}
		took := time.Since(asked)
		rest := min(max(20*time.Millisecond, took, time.Since(begun)/20), 200*time.Millisecond)
		if wait.Virtual() {
			rest = max(100*time.Millisecond, wait.Pause(begun))
		}
		if !patience.Rest(took, rest) {
			c.T.Fatalf("gave up waiting for %s\n%s", what, c.report())
		}
	}
	if took := time.Since(begun); took > 5*time.Second {
		c.T.Logf("waited %.1f s for %s", took.Seconds(), what)
	}
}

// report says where each node stands, for a test that gives up.
func (c *Cluster) report() string {
	var out strings.Builder
	for _, b := range c.running() {
		s, err := b.Status()
		fmt.Fprintf(&out, "%s: %+v err %v\n", b.Code, s, err)
	}
	return out.String()
}

// Of returns a balai by code.
func (c *Cluster) Of(code string) *Balai {
	for _, b := range c.Balai {
		if b.Code == code {
			return b
		}
	}
	c.T.Fatalf("no balai %s in this test", code)
	return nil
}

func (c *Cluster) stop() {
	c.dying.Wait()
	var wg sync.WaitGroup
	for _, b := range c.Balai {
		wg.Go(b.Stop)
	}
	wg.Wait()
	c.wiring.close()
}

func (c *Cluster) newBalai(code string) *Balai {
	c.T.Helper()
	b := &Balai{c: c, balaiState: &balaiState{Code: code, Dir: filepath.Join(c.dir, code)}}
	if err := os.MkdirAll(b.Dir, 0o700); err != nil {
		c.T.Fatal(err)
	}
	root := filepath.Join(c.dir, code+".root")
	if err := vault.NewFile(root); err != nil {
		c.T.Fatal(err)
	}
	b.config = datadir.Config{
		Dir: b.Dir, Key: "file:" + root, InsecureHTTP: true, Version: "test", Public: datadir.Public{Listen: "127.0.0.1:0"},
		Tuning: datadir.Tuning{
			WALSegment: 1 << 20, MinFree: 1, LetAnybodyKey: true, NoSecondFactor: true, KeepEvery: -1,
			Password:    access.Cost{Time: 1, Memory: 64, Threads: 1},
			ClockOffset: func() time.Duration { return time.Duration(b.clockOffset.Load()) },
			System: datadir.System{
				Disk: func() (string, error) { return "of " + code, nil }, // Kill copies the folder, and the node must not notice
				// What else runs on this machine must not make a node ill.
				Room:       func(string) (free, total uint64, _ error) { return 50e9, 100e9, nil },
				Inodes:     func(string) (free, total uint64) { return 5e5, 1e6 },
				Memory:     func() (available, total uint64) { return 4e9, 8e9 },
				Networked:  func() bool { return true },
				Goroutines: func() int { return 100 },
			},
		},
	}
	c.wiring.attach(b)
	if c.quick != nil {
		c.quick(&b.config)
	}
	return b
}

func (b *Balai) found() {
	b.c.T.Helper()
	made, err := member.Init(b.c.T.Context(), b.config, member.Founding{
		Code: b.Code, Zone: "WIB", Officers: [][]byte{b.c.officer.Public()}, K: 1, Seats: b.c.seats,
	})
	if err != nil {
		b.c.T.Fatal(err)
	}
	b.first = made.FirstCode
	b.giveName()
	b.Start()
	b.c.WaitFor(b.Code+" to lead", func() bool { s, err := b.Status(); return err == nil && s.Raft.Role == "leader" })
	b.makePeople()
}

func (b *Balai) joinThrough(inviter *Balai) {
	b.c.T.Helper()
	print := b.ask(inviter)
	b.admit(inviter, print)
	b.makePeople()
}

// Join adds a balai to the federation, with the usual accounts.
func (c *Cluster) Join(code string) *Balai {
	c.T.Helper()
	return c.JoinThrough(c.Balai[0], code)
}

// JoinThrough is Join by the invitation of a certain balai.
func (c *Cluster) JoinThrough(inviter *Balai, code string) *Balai {
	c.T.Helper()
	b := c.newBalai(code)
	c.Balai = append(c.Balai, b)
	b.joinThrough(inviter)
	return b
}

// Newcomer adds a balai whose node runs and waits to be approved. Admit
// approves it.
func (c *Cluster) Newcomer(code string) (b *Balai, admit func()) {
	c.T.Helper()
	b = c.newBalai(code)
	c.Balai = append(c.Balai, b)
	print := b.ask(c.Balai[0])
	return b, func() { b.admit(c.Balai[0], print) }
}

// ask lets a newcomer ask to join, and returns the fingerprint that it says.
func (b *Balai) ask(inviter *Balai) (print string) {
	b.c.T.Helper()
	made := b.enter(inviter, func(invitation string) (member.SetupResult, error) {
		return member.Join(b.c.T.Context(), b.config, b.zone(), invitation)
	})
	b.first, b.Way = made.FirstCode, made.Way
	b.giveName()
	b.Start()
	return made.Fingerprint
}

// enter uses one invitation after the other until the inviter has answered.
func (b *Balai) enter(inviter *Balai, with func(invitation string) (member.SetupResult, error)) (made member.SetupResult) {
	b.c.T.Helper()
	b.c.WaitFor(b.Code+" to be heard", func() bool {
		var err error
		if made, err = with(b.invitation(inviter)); err != nil && !errors.Is(err, domain.Unavailable) {
			b.c.T.Fatalf("%s uses an invitation: %v", b.Code, err)
		}
		return err == nil
	})
	return made
}

func (b *Balai) invitation(inviter *Balai) string {
	b.c.T.Helper()
	var inv struct{ Text string }
	b.c.ordered("an invitation of "+b.Code, func() error {
		return inviter.Do("admin", http.MethodPost, "/invitations", map[string]any{"code": b.Code}, &inv)
	})
	return inv.Text
}

// admit approves a newcomer whose fingerprint is the one that officers see.
func (b *Balai) admit(inviter *Balai, print string) {
	b.c.T.Helper()
	var motion membership.Motion
	inviter.Must("admin", http.MethodGet, "/members/"+b.Code+"/motion?act=activate", nil, &motion)
	if motion.Content != print {
		b.c.T.Fatalf("officers see %s, the newcomer says %s", motion.Content, print)
	}
	// The ledger may answer late; whoever asks again gets a conflict if it was done.
	b.c.WaitFor(b.Code+" to be approved", func() bool {
		var p *Problem
		err := inviter.Do("admin", http.MethodPost, "/members/"+b.Code+"/approve", b.c.signature(motion), nil)
		if err != nil && (!errors.As(err, &p) || p.Status != http.StatusServiceUnavailable && p.Status != http.StatusConflict) {
			b.c.T.Fatalf("approve %s: %v", b.Code, err)
		}
		return err == nil || b.activeMembers() > 0
	})
	b.c.WaitFor(b.Code+" to be a member", func() bool { return b.activeMembers() > 0 })
}

// signature signs a motion as the officer.
func (c *Cluster) signature(m membership.Motion) membership.Signature {
	c.T.Helper()
	s, err := c.officer.SignMotion(m)
	if err != nil {
		c.T.Fatal(err)
	}
	return s
}

// Approve has the officer approve a newcomer, and does not wait for its node.
func (c *Cluster) Approve(through *Balai, code string) {
	c.T.Helper()
	var motion membership.Motion
	through.Must("admin", http.MethodGet, "/members/"+code+"/motion?act=activate", nil, &motion)
	c.ordered("approve "+code, func() error {
		return through.Do("admin", http.MethodPost, "/members/"+code+"/approve", c.signature(motion), nil)
	})
}

// Decide has the officer decide about a member: suspend or revoke.
func (c *Cluster) Decide(through *Balai, act, code string) {
	c.T.Helper()
	var motion membership.Motion
	through.Must("admin", http.MethodGet, "/members/"+code+"/motion?act="+act, nil, &motion)
	c.ordered(act+" "+code, func() error {
		return through.Do("admin", http.MethodPost, "/members/"+code+"/"+act, c.signature(motion), nil)
	})
}

// ordered asks for something that the ledger has to order, until it has. On a busy
// machine the federation may not answer in time, and may have done it all the same:
// whoever asks again is then told of a conflict.
func (c *Cluster) ordered(what string, ask func() error) {
	c.T.Helper()
	unsure := false
	c.WaitFor(what, func() bool {
		err := ask()
		var p *Problem
		known := errors.As(err, &p)
		switch {
		case known && p.Status == http.StatusServiceUnavailable:
			unsure = true
			return false
		case err != nil && !(known && unsure && p.Status == http.StatusConflict):
			c.T.Fatalf("%s: %v", what, err)
		}
		return true
	})
}

// zone returns the time zone of a balai.
func (b *Balai) zone() string {
	if b.Code == "GWA" {
		return "WITA"
	}
	return "WIB"
}

// quit is how long a node may take to stop: for open requests, then for its backup peers, and ten seconds to spare.
func quit() time.Duration { return wait.Stretch(30 * time.Second) }

// Start opens and runs the node.
func (b *Balai) Start() {
	b.c.T.Helper()
	b.require("open the node", b.start())
}

// WaitReopened waits until the node has ended by itself, and was opened again as by serasi run.
func (b *Balai) WaitReopened() {
	b.c.T.Helper()
	b.c.WaitFor(b.Code+" to end by itself", func() bool { return b.node.wasReopened.Swap(false) || b.Gone() })
	if b.node == nil {
		b.Start()
	}
}

func (b *Balai) start() error {
	b.c.T.Helper()
	l := b.newLife()
	p := &process{config: b.config, reopens: b.isReverted}
	p.config.Point, l.process = l.pass, p
	b.life.Store(l)
	if err := p.open(); err != nil {
		return err
	}
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	b.node, b.cancel, b.ended = p, stop, ended
	go func() { ended <- p.run(ctx, l) }()
	if b.review {
		b.review = false
		b.PassReview()
	}
	return nil
}

// Stop ends the node as an operator does; a second call does nothing.
func (b *Balai) Stop() {
	if b.node == nil {
		return
	}
	b.cancel()
	select {
	case err := <-b.ended:
		if err != nil {
			b.c.T.Logf("%s ended: %v", b.Code, err)
		}
	case <-time.After(quit()):
		b.c.T.Errorf("%s does not end", b.Code)
	}
	if err := b.node.close(); err != nil {
		b.c.T.Logf("close %s: %v", b.Code, err)
	}
	b.node = nil
	b.life.Load().die()
	b.http.CloseIdleConnections()
}
