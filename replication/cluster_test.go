package replication_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/tests/nodetest/virtual"
	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/replication/voting"
)

// A cluster is a federation with the shipped wan timers whose members come and go. Unlike a group, it also does what the
// rest of a node does for the ledger: a node connects only to the members that it can prove, and compares its clock
// with the voters'.
type cluster struct {
	t       *testing.T
	fed     *federation
	mesh    *mesh
	tune    func(*replication.Config)
	servers map[ledger.NodeID]*server // it has every code from the start, so that the nodes can read it
	members []ledger.NodeID           // all that were ever admitted
	elapsed atomic.Int64              // by so much all clocks were set forward
	// cutsAtNextChange cuts a leader off just before it stores a configuration, which then is in its log alone.
	cutsAtNextChange atomic.Bool

	history map[uint64]ledger.Hash // of each event that any node has shown
	acked   map[uint64]ledger.Hash // the command that a client was told is that event
}

// A replica is what a cluster needs of a node, which may run the previous release.
type replica interface {
	forwardee
	Status() replication.Status
	End() (term, index uint64)
	Propose(context.Context, ledger.Proposal) (ledger.Result, error)
	Fresh(context.Context) (uint64, error)
	View(func(ledger.View) error) error
	Present(func(ledger.View)) bool
	PresentSerial() uint64
	Learn()
	OutlookWithout(ledger.NodeID, func(ledger.NodeID) bool) voting.Outlook[ledger.NodeID]
	ConfirmTime(time.Time) error
	Close() error
}

// hooks let a test watch a node and slow its disk down.
type hooks struct {
	onCall      func(to ledger.NodeID, request, answer any, err error)
	beforeProbe func()
}

// A release opens a node's files with its own code.
type release func(replication.Config, hooks) (replica, error)

func thisRelease(c replication.Config, h hooks) (replica, error) {
	replication.WatchCalls(&c, h.onCall)
	replication.BeforeProbe(&c, h.beforeProbe)
	return replication.Open(c)
}

// A server is the machine of one member.
type server struct {
	code    ledger.NodeID
	conf    replication.Config
	release release
	fatal   chan error
	lastLog logState // as it was when the machine went off

	running      atomic.Pointer[replica]
	skew, fsync  atomic.Int64
	isUndialable atomic.Bool

	mu    sync.Mutex
	trust trust
}

// trust is what a node has read from the members that it can prove.
type trust struct {
	serial           uint64
	peers, voters    []ledger.NodeID
	isListed, barred bool
}

// logState is where a node's log ends, and who votes in its latest configuration.
type logState struct {
	end    []uint64 // term and index
	voters []ledger.NodeID
}

var seven = []ledger.NodeID{"AAA", "BBB", "CCC", "DDD", "EEE", "FFF", "GGG"}

// newCluster founds a federation of the first so many codes. releaseOf is nil if all run this release.
func newCluster(t *testing.T, founders int, tune func(*replication.Config), releaseOf func(ledger.NodeID) release) *cluster {
	t.Helper()
	c := &cluster{
		t: t, fed: newFederation(t, seven[:founders]...), mesh: newMesh(t), tune: tune, members: slices.Clone(seven[:founders]),
		servers: map[ledger.NodeID]*server{}, history: map[uint64]ledger.Hash{}, acked: map[uint64]ledger.Hash{},
	}
	for _, code := range seven {
		c.servers[code] = &server{code: code, release: thisRelease, fatal: make(chan error, 1)}
		if releaseOf != nil {
			c.servers[code].release = releaseOf(code)
		}
	}
	c.mesh.admits = c.admits
	for _, code := range c.members {
		c.configure(code, c.members)
		c.require(replication.Found(c.servers[code].conf, c.fed.genesis))
	}
	t.Cleanup(func() { // registered after the first folder, so that the nodes are closed before the folders are removed
		for _, s := range c.servers {
			if r := s.replica(); r != nil {
				_ = r.Close() // a test that cares switches it off by itself
			}
		}
	})
	c.switchOn(c.members...)
	c.requireLevel(c.members)
	c.decide(c.members[0], ledger.Switch, ledger.FederationSubject(), &ledger.SwitchBody{Version: ledger.Initial})
	return c
}

func (c *cluster) require(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (s *server) replica() replica {
	if r := s.running.Load(); r != nil {
		return *r
	}
	return nil
}

func (c *cluster) at(code ledger.NodeID) replica { return c.servers[code].replica() }

func (c *cluster) now() time.Time { return time.Now().Add(time.Duration(c.elapsed.Load())) }

func (c *cluster) configure(code ledger.NodeID, introducedVoters []ledger.NodeID) {
	s := c.servers[code]
	s.conf = replication.Config{
		Dir: c.t.TempDir(), Self: code, Federation: c.fed.id, Raft: raftID(code, 1), Profile: replication.WAN, WALSegment: 64 << 10,
		Sign:     func(cmd ledger.Command) (ledger.Signed, error) { return c.fed.signAs(code, cmd) },
		Clock:    func() time.Time { return c.now().Add(time.Duration(s.skew.Load())) },
		Skew:     func() (time.Duration, bool) { return c.skewOf(s) },
		Foremost: func() (time.Duration, bool) { return c.foremostAt(s) },
		Closed:   func(other ledger.NodeID) bool { return c.servers[other].isUndialable.Load() },
		Fatal:    func(err error) { s.fatal <- err },
	}
	s.conf.FailPoint = func(name string) error {
		if strings.HasPrefix(name, "wal.") || name == "fsm.before-flush" {
			s.sync()
		}
		if name == "leader.before-change" && c.cutsAtNextChange.Swap(false) {
			c.mesh.callLog.note("== %s is cut off", code)
			c.mesh.set(string(code), true)
		}
		return nil
	}
	for _, other := range c.members {
		known := replication.Introduced{Code: other, Raft: raftID(other, 1), Voter: slices.Contains(introducedVoters, other)}
		s.conf.Introduced = append(s.conf.Introduced, known)
	}
	if c.tune != nil {
		c.tune(&s.conf)
	}
}

// sync takes as long as one fsync of this machine.
func (s *server) sync() {
	if d := time.Duration(s.fsync.Load()); d > 0 {
		virtual.Sleep(d)
	}
}

// clocksAhead returns in order how far the other voters' clocks are ahead of a server's.
func (c *cluster) clocksAhead(s *server) (ahead []time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, code := range s.trust.voters {
		if code != s.code {
			ahead = append(ahead, time.Duration(c.servers[code].skew.Load()-s.skew.Load()))
		}
	}
	slices.Sort(ahead)
	return ahead
}

func (c *cluster) skewOf(s *server) (time.Duration, bool) {
	clocks := append(c.clocksAhead(s), 0)
	slices.Sort(clocks)
	return -clocks[len(clocks)/2], len(clocks) >= 3
}

func (c *cluster) foremostAt(s *server) (time.Duration, bool) {
	ahead := c.clocksAhead(s)
	if len(ahead) == 0 {
		return 0, false
	}
	return ahead[len(ahead)-1], true
}

// currentTrust reads the members again if they have changed.
func (s *server) currentTrust() trust {
	s.mu.Lock()
	known := s.trust
	s.mu.Unlock()
	r := s.replica()
	if r == nil {
		return known
	}
	now := trust{serial: r.PresentSerial()}
	if now.serial == known.serial {
		return known
	}
	now.isListed = r.Present(func(v ledger.View) {
		for _, m := range v.Members() {
			if m.Standing.MayAct() {
				now.peers = append(now.peers, m.Code)
			}
			if m.Voter {
				now.voters = append(now.voters, m.Code)
			}
		}
	})
	now.barred = now.isListed && !slices.Contains(now.peers, s.code)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.trust = now
	return now
}

func (s *server) trusts(other ledger.NodeID) bool {
	if t := s.currentTrust(); t.isListed {
		return slices.Contains(t.peers, other)
	}
	return slices.ContainsFunc(s.conf.Introduced, func(i replication.Introduced) bool { return i.Code == other })
}

// admits stands for mutual TLS. A stranger's call makes a node ask for new members, as it does in a whole node.
func (c *cluster) admits(from, to string) bool {
	caller, callee := c.servers[ledger.NodeID(from)], c.servers[ledger.NodeID(to)]
	r := callee.replica()
	if r == nil || !caller.trusts(callee.code) {
		return false
	}
	if !callee.trusts(caller.code) {
		r.Learn()
		return false
	}
	return true
}

func (c *cluster) switchOn(codes ...ledger.NodeID) {
	c.t.Helper()
	for _, code := range codes {
		s := c.servers[code]
		if s.replica() != nil {
			continue
		}
		p := c.mesh.open(c.t, string(code))
		conf := s.conf
		conf.Network, conf.Forward = p, p
		isHonest := func() bool { return !s.currentTrust().barred }
		r, err := s.release(conf, hooks{onCall: c.mesh.callLog.hook(code, wanTimeout, isHonest), beforeProbe: func() { s.sync(); s.sync() }})
		c.require(err)
		s.conf.Resumed = true
		s.running.Store(&r)
		c.mesh.serve(code, r)
		c.require(r.ConfirmTime(conf.Clock())) // as the admin of an only voter does after days without power
	}
}

func (c *cluster) switchOff(codes ...ledger.NodeID) {
	c.t.Helper()
	for _, code := range codes {
		s := c.servers[code]
		r := s.replica()
		if r == nil {
			continue
		}
		c.compare(code)
		s.running.Store(nil)
		c.mesh.serve(code, nil)
		s.lastLog = logStateOf(code, r)
		c.require(r.Close())
	}
}

// cutPower leaves of a machine what lay on its disk at this moment.
func (c *cluster) cutPower(code ledger.NodeID) {
	c.t.Helper()
	s := c.servers[code]
	if s.replica() == nil {
		return
	}
	wasCut := c.mesh.isCut(code)
	c.mesh.set(string(code), true) // nobody may hear what the node still does while it is closed
	disk, log := copyOfDisk(c.t, s.conf.Dir), logStateOf(code, s.replica())
	c.switchOff(code)
	s.conf.Dir, s.lastLog = disk, log
	c.mesh.set(string(code), wasCut)
}

func logStateOf(code ledger.NodeID, r replica) logState {
	term, index := r.End()
	status, log := r.Status(), logState{end: []uint64{term, index}}
	for _, p := range append(status.Peers, replication.Peer{Code: code, Voter: status.RaftVoter}) {
		if p.Voter {
			log.voters = append(log.voters, p.Code)
		}
	}
	slices.Sort(log.voters)
	return log
}

func (c *cluster) logOf(code ledger.NodeID) logState {
	if r := c.at(code); r != nil {
		return logStateOf(code, r)
	}
	return c.servers[code].lastLog
}

// pass lets time pass, and opens the ledger again where it asks for that.
func (c *cluster) pass(d time.Duration) {
	c.t.Helper()
	for end := time.Now().Add(d); time.Now().Before(end); {
		virtual.Sleep(min(time.Until(end), time.Second))
		for _, code := range c.members {
			c.obey(code)
		}
	}
}

func (c *cluster) obey(code ledger.NodeID) {
	c.t.Helper()
	select {
	case err := <-c.servers[code].fatal:
		if !strings.Contains(err.Error(), replication.ErrRestart.Error()) { // the previous release has a value of its own
			c.t.Fatalf("%s ended: %v", code, err)
		}
		if c.at(code) != nil {
			c.switchOff(code)
			c.switchOn(code)
		}
	default:
	}
}

// within reports whether a condition comes true in time.
func (c *cluster) within(limit time.Duration, isMet func() bool) bool {
	for end := time.Now().Add(limit); !isMet(); c.pass(time.Second / 2) {
		if time.Now().After(end) {
			return false
		}
	}
	return true
}

// progressWithin is far more than any one rule waits: a stand-in, a stall and a poll may follow each other.
const progressWithin = 8 * time.Minute

// tryAt proposes a command at one member for a few seconds.
func (c *cluster) tryAt(code ledger.NodeID, p ledger.Proposal, patience time.Duration) (ledger.Result, error) {
	r := c.at(code)
	if r == nil {
		return ledger.Result{}, errors.New("it is off")
	}
	ctx, cancel := context.WithTimeout(c.t.Context(), patience)
	defer cancel()
	result, err := r.Propose(ctx, p)
	if err != nil {
		return result, err
	}
	if result.Refused != ledger.NotRefused {
		return result, nil
	}
	if had, isTaken := c.acked[result.Event]; isTaken && had != p.Hash() {
		c.t.Errorf("two commands were acknowledged as event %d", result.Event)
	}
	c.acked[result.Event] = p.Hash()
	return result, nil
}

// submit sends the same command through a member, as a node does, until it has the ledger's answer.
func (c *cluster) submit(through ledger.NodeID, p ledger.Proposal) (result ledger.Result) {
	c.t.Helper()
	isAnswered := func() bool {
		var err error
		result, err = c.tryAt(through, p, 2*wanTimeout)
		return err == nil
	}
	if !c.within(progressWithin, isAnswered) {
		c.t.Fatalf("%s gets no answer\n%s", through, c.report())
	}
	return result
}

// must submits a command, which must become an event, and waits until that member shows it.
func (c *cluster) must(through ledger.NodeID, p ledger.Proposal) {
	c.t.Helper()
	result := c.submit(through, p)
	if result.Refused != ledger.NotRefused {
		c.t.Fatalf("the command is refused: %v\n%s", result.Refused, c.report())
	}
	c.awaitEvent(through, result.Event)
}

func (c *cluster) awaitEvent(code ledger.NodeID, event uint64) {
	c.t.Helper()
	if !c.within(progressWithin, func() bool { return c.at(code).Status().Event >= event }) {
		c.t.Fatalf("%s does not get event %d\n%s", code, event, c.report())
	}
}

// command is signed by an actor, and follows the ledger as one member has it. Officers sign it too if they must.
func (c *cluster) command(seenAt, actor ledger.NodeID, act ledger.Act, subject ledger.Subject, body ledger.Body) (p ledger.Proposal) {
	c.t.Helper()
	c.require(c.at(seenAt).View(func(v ledger.View) (err error) {
		ledger.Approved(body, c.fed.approvals(v.MotionFor(act, subject, ledger.ContentOf(body))))
		cmd := ledger.Command{Act: act, Subject: subject, Prev: v.HeadFor(act, subject), Body: body}
		if act == ledger.Offer {
			p.Payload = []byte("sealed")
			cmd.Payload = sha256.Sum256(p.Payload)
		}
		p.Signed, err = c.fed.signAs(actor, cmd)
		return err
	}))
	return p
}

func (c *cluster) decide(by ledger.NodeID, act ledger.Act, subject ledger.Subject, body ledger.Body) {
	c.t.Helper()
	c.must(by, c.command(by, by, act, subject, body))
}

// admit makes the next code a member, and switches it on.
func (c *cluster) admit(by ledger.NodeID) ledger.NodeID {
	c.t.Helper()
	code := seven[len(c.members)]
	subject := ledger.MemberSubject(code)
	invitation := &ledger.InviteBody{Key: [32]byte(founding(code).Sign), Expires: ledger.At(c.now().Add(12 * time.Hour))}
	c.decide(by, ledger.Invite, subject, invitation)
	c.decide(by, ledger.Activate, subject, &ledger.ActivateBody{Entry: founding(code)})
	c.welcome(code, by)
	return code
}

// welcome starts the node of a new member with what another has told it.
func (c *cluster) welcome(code, by ledger.NodeID) {
	c.configure(code, c.servers[by].currentTrust().voters)
	c.members = append(c.members, code)
	c.switchOn(code)
}

// anyCommand is one that every active member may give at any time. It withdraws an offer that was never made.
func (c *cluster) anyCommand(actor ledger.NodeID) ledger.Proposal {
	c.t.Helper()
	signed, err := c.fed.signAs(actor, ledger.Command{Act: ledger.Withdraw, Subject: ledger.HandoffOf(randomID()), Body: &ledger.StepBody{}})
	c.require(err)
	return ledger.Proposal{Signed: signed}
}

// advanceClocks sets all clocks forward, and confirms that as the admin of an only voter must.
func (c *cluster) advanceClocks(by time.Duration) {
	c.t.Helper()
	c.elapsed.Add(int64(by))
	for _, code := range c.members {
		if r := c.at(code); r != nil {
			c.require(r.ConfirmTime(c.servers[code].conf.Clock()))
		}
	}
}

// memberAt returns what one node's ledger says of a member.
func (c *cluster) memberAt(at, code ledger.NodeID) (m ledger.Member) {
	c.t.Helper()
	c.require(c.at(at).View(func(v ledger.View) error {
		m, _ = v.Member(code)
		return nil
	}))
	return m
}

// leader waits for a leader.
func (c *cluster) leader() (leader ledger.NodeID) {
	c.t.Helper()
	leads := func(code ledger.NodeID) bool {
		leader = code
		return c.at(code) != nil && c.at(code).Status().Role == replication.Leader
	}
	if !c.within(progressWithin, func() bool { return slices.ContainsFunc(c.members, leads) }) {
		c.t.Fatalf("nobody leads\n%s", c.report())
	}
	return leader
}

func (c *cluster) others(than ...ledger.NodeID) []ledger.NodeID {
	return slices.DeleteFunc(slices.Clone(c.members), func(code ledger.NodeID) bool { return slices.Contains(than, code) })
}

// comeLevel reports whether some members come to follow a leader and to have every acknowledged event.
func (c *cluster) comeLevel(codes []ledger.NodeID) bool {
	last := slices.Max(append(slices.Collect(maps.Keys(c.acked)), 1))
	return c.within(progressWithin, func() bool {
		return !slices.ContainsFunc(codes, func(code ledger.NodeID) bool {
			s := c.at(code).Status()
			return s.Event < last || s.Leader == "" || s.Abstains != ""
		})
	})
}

func (c *cluster) requireLevel(codes []ledger.NodeID) {
	c.t.Helper()
	if !c.comeLevel(codes) {
		c.t.Fatalf("%v do not come to one ledger\n%s", codes, c.report())
	}
	for _, code := range codes {
		c.compare(code)
	}
}

// compare checks a node's ledger against all that was ever shown or acknowledged.
func (c *cluster) compare(code ledger.NodeID) {
	c.t.Helper()
	var events []ledger.Event
	c.require(c.at(code).View(func(v ledger.View) (err error) {
		events, err = v.EventsSince(0, 1<<20)
		return err
	}))
	for _, e := range events {
		if command, is := c.acked[e.N]; is && command != e.Signed.Hash() {
			c.t.Fatalf("%s has lost the acknowledged event %d", code, e.N)
		}
		if hash, is := c.history[e.N]; is && hash != e.Hash {
			c.t.Fatalf("the ledger has forked: %s has another event %d", code, e.N)
		}
		c.history[e.N] = e.Hash
	}
}

func (c *cluster) report() (text string) {
	for _, code := range c.members {
		log := c.logOf(code)
		text += fmt.Sprintf("%s: log to %v, voters %v", code, log.end, log.voters)
		if r := c.at(code); r != nil {
			s := r.Status()
			text += fmt.Sprintf(", %s of %q in term %d, event %d, reason %q, trusts %v", s.Role, s.Leader, s.Term, s.Event, s.Reason,
				c.servers[code].currentTrust().peers)
		}
		text += "\n"
	}
	return text
}
