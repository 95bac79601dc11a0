package replication_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/sys/unix"

	"serasi/node/tests/nodetest/virtual"
	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// A trial is a federation whose machines fail and are repaired. It does for each machine what package member
// and an IT admin would, and keeps every acknowledged command outside the nodes.
type trial struct {
	*group
	codes    []ledger.NodeID
	machines map[ledger.NodeID]*machine
	clients  sync.WaitGroup

	mu      sync.Mutex
	history map[uint64]ledger.Hash // of each event that any node has ever shown
	acked   map[uint64]ledger.Hash // the command that a client was told is that event
	broken  []string
}

// A machine is what a balai keeps outside the ledger's folder.
type machine struct {
	instance byte
	renews   bool // the ledger does not list this instance yet
	intact   bool // this instance has forgotten nothing
	image    string
	imageOf  byte
	stop     func()
}

// trialTimeout is the time-out of a heartbeat, an election and a call.
const trialTimeout = time.Second

func newTrial(t *testing.T, voters int, tune func(*replication.Config)) *trial {
	t.Helper()
	tr := &trial{
		codes: five[:voters], machines: map[ledger.NodeID]*machine{},
		history: map[uint64]ledger.Hash{}, acked: map[uint64]ledger.Hash{},
	}
	tr.group = start(t, func(c *replication.Config) {
		c.Profile, c.WALSegment = replication.LAN, 32<<10
		c.Timing = replication.Timing{
			Commit: trialTimeout / 2, RPC: trialTimeout, Housekeeping: trialTimeout / 2, PromoteAfter: 2 * trialTimeout,
		}
		for _, other := range tr.codes {
			c.Introduced = append(c.Introduced, replication.Introduced{Code: other, Raft: raftID(other, 1), Voter: true})
		}
		if tune != nil {
			tune(c)
		}
	}, tr.codes...)
	for _, code := range tr.codes {
		tr.machines[code] = &machine{instance: 1, intact: true, stop: func() {}}
	}
	t.Cleanup(func() {
		for _, m := range tr.machines {
			m.stop()
		}
		tr.clients.Wait()
	})
	return tr
}

// addMember admits one more balai. Alone it gets no vote, because the number of voters must stay odd.
func (tr *trial) addMember() ledger.NodeID {
	tr.t.Helper()
	code := five[len(tr.codes)]
	tr.join(tr.leader(), code)
	tr.codes = five[:len(tr.codes)+1]
	tr.machines[code] = &machine{instance: 1, intact: true, stop: func() {}}
	for _, n := range tr.nodes { // a node that rejoins keeps the members of its former ledger
		n.conf.Introduced = append(slices.Clone(n.conf.Introduced), replication.Introduced{Code: code, Raft: raftID(code, 1)})
	}
	tr.settled(tr.leader().Status().Event)
	return code
}

func (tr *trial) require(err error) {
	tr.t.Helper()
	if err != nil {
		tr.t.Fatal(err)
	}
}

func (tr *trial) isOn(code ledger.NodeID) bool { return tr.nodes[code].Replica != nil }

// roles returns the leader and the others.
func (tr *trial) roles() (leader ledger.NodeID, others []ledger.NodeID) {
	leader = tr.leader().conf.Self
	return leader, slices.DeleteFunc(slices.Clone(tr.codes), func(code ledger.NodeID) bool { return code == leader })
}

func (tr *trial) switchOn(codes ...ledger.NodeID) {
	tr.t.Helper()
	for _, code := range codes {
		if tr.isOn(code) {
			continue
		}
		m, n := tr.machines[code], tr.nodes[code]
		n.conf.Resumed = !m.renews
		tr.open(code)
		n.conf.Copied = false // a node notices a copy only once
		if m.renews {
			ctx, cancel := context.WithCancel(context.Background())
			var renewing sync.WaitGroup
			log, conf := n.Replica, n.conf
			renewing.Go(func() { m.renews = !tr.renew(ctx, log, conf, m.instance) })
			m.stop = func() { cancel(); renewing.Wait() }
		}
	}
}

// renew hands the command of a new instance to each member in turn, and reports whether the ledger has it.
func (tr *trial) renew(ctx context.Context, log *replication.Replica, c replication.Config, instance byte) bool {
	f, subject := founding(c.Self), ledger.MemberSubject(c.Self)
	body := &ledger.RenewBody{Raft: c.Raft, TLS: f.TLS, Seal: append([]byte{instance}, f.Seal[1:]...), Addr: f.Addr}
	for !log.IsCurrent(c.Self, c.Raft) {
		var prev ledger.Hash
		if log.Present(func(v ledger.View) { prev = v.HeadFor(ledger.Renew, subject) }) {
			signed := tr.fed.sign(tr.t, c.Self, ledger.Command{Act: ledger.Renew, Subject: subject, Prev: prev, Body: body})
			for _, code := range tr.codes {
				call, cancel := context.WithTimeout(ctx, trialTimeout)
				_, _ = c.Forward.Propose(call, string(code), ledger.Proposal{Signed: signed}.Encode()) // only the leader takes it
				cancel()
			}
		}
		log.Learn()
		select {
		case <-ctx.Done():
			return false
		case <-time.After(trialTimeout / 2):
		}
	}
	return true
}

func (tr *trial) switchOff(codes ...ledger.NodeID) {
	tr.t.Helper()
	for _, code := range codes {
		if tr.isOn(code) {
			tr.look(tr.nodes[code])
			tr.machines[code].stop()
			tr.close(code)
		}
	}
}

// cutPower leaves of a machine what lay on its disk at this moment.
func (tr *trial) cutPower(code ledger.NodeID) {
	tr.t.Helper()
	if !tr.isOn(code) {
		return
	}
	wasCut := tr.mesh.isCut(code)
	tr.mesh.set(string(code), true)
	disk := tr.copyOf(tr.nodes[code].conf.Dir)
	tr.switchOff(code)
	tr.nodes[code].conf.Dir = disk
	tr.mesh.set(string(code), wasCut)
}

func (tr *trial) copyOf(dir string) string { return copyOfDisk(tr.t, dir) }

func copyOfDisk(t testing.TB, dir string) string {
	t.Helper()
	synctest.Wait() // then nobody is in the middle of a write
	to := t.TempDir()
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() {
			return os.MkdirAll(filepath.Join(to, name), 0o700)
		}
		return copySparse(filepath.Join(dir, name), filepath.Join(to, name))
	})
	if err != nil {
		t.Fatal(err)
	}
	return to
}

// copySparse skips the holes, of which ledger.db has 16 MiB.
func copySparse(from, to string) (err error) {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }()
	out, err := os.Create(to)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, out.Close()) }()
	for end := int64(0); ; {
		start, err := in.Seek(end, unix.SEEK_DATA)
		if errors.Is(err, unix.ENXIO) { // only a hole is left
			size, err := in.Seek(0, io.SeekEnd)
			return errors.Join(err, out.Truncate(size))
		}
		if end, err = in.Seek(start, unix.SEEK_HOLE); err != nil {
			return err
		}
		if _, err := io.Copy(io.NewOffsetWriter(out, start), io.NewSectionReader(in, start, end-start)); err != nil {
			return err
		}
	}
}

// rejoin makes the next instance of a machine.
func (tr *trial) rejoin(code ledger.NodeID) {
	tr.t.Helper()
	tr.switchOff(code)
	m, c := tr.machines[code], &tr.nodes[code].conf
	m.instance++
	m.renews, m.intact = true, true
	c.Raft = raftID(code, m.instance)
	tr.require(replication.Wipe(c.Dir))
}

// restore gives a balai an empty disk, as a restore from a backup does.
func (tr *trial) restore(code ledger.NodeID) {
	tr.t.Helper()
	tr.switchOff(code)
	tr.nodes[code].conf.Dir = tr.t.TempDir()
	tr.rejoin(code)
}

// lose removes files of a machine, and leaves it its instance.
func (tr *trial) lose(code ledger.NodeID, names ...string) {
	tr.t.Helper()
	tr.cutPower(code)
	for _, name := range names {
		tr.require(os.RemoveAll(filepath.Join(tr.nodes[code].conf.Dir, name)))
	}
	tr.machines[code].intact = tr.machines[code].intact && slices.Equal(names, []string{"ledger.db"})
}

func (tr *trial) takeImage(code ledger.NodeID) {
	m := tr.machines[code]
	m.image, m.imageOf = tr.copyOf(tr.nodes[code].conf.Dir), m.instance
}

// revert gives a machine the disk of its image, or only some files of it.
func (tr *trial) revert(code ledger.NodeID, only ...string) {
	tr.t.Helper()
	tr.cutPower(code)
	m, c := tr.machines[code], &tr.nodes[code].conf
	m.intact = false
	old := tr.copyOf(m.image)
	if len(only) == 0 {
		c.Dir = old
	}
	for _, name := range only {
		tr.require(os.RemoveAll(filepath.Join(c.Dir, name)))
		tr.require(ignoreMissing(os.Rename(filepath.Join(old, name), filepath.Join(c.Dir, name))))
	}
}

func ignoreMissing(err error) error {
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	return err
}

// send proposes a new command at a node, and notes the answer whenever it comes.
func (tr *trial) send(code ledger.NodeID) {
	n := tr.nodes[code]
	if n.Replica == nil {
		return
	}
	log, p := n.Replica, tr.fed.offer(tr.t, tr.codes[0], tr.codes[1], 8)
	tr.clients.Go(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 3*trialTimeout)
		defer cancel()
		if r, err := log.Propose(ctx, p); err == nil && r.Refused == ledger.NotRefused {
			tr.acknowledge(r.Event, p)
		}
	})
}

// commit proposes a new command at a node until it is acknowledged.
func (tr *trial) commit(code ledger.NodeID) {
	tr.t.Helper()
	p := tr.fed.offer(tr.t, tr.codes[0], tr.codes[1], 8)
	tr.acknowledge(tr.must(tr.nodes[code], p).Event, p)
}

func (tr *trial) acknowledge(event uint64, p ledger.Proposal) {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	if had, taken := tr.acked[event]; taken && had != p.Hash() {
		tr.broken = append(tr.broken, fmt.Sprintf("two commands were acknowledged as event %d", event))
	}
	tr.acked[event] = p.Hash()
}

// look compares a node's ledger with all that was ever shown or acknowledged.
func (tr *trial) look(n *node) {
	tr.t.Helper()
	events, err := n.Since(0, 1<<20)
	awaitsRepair := errors.Is(err, ledger.ErrGap) && n.Status().Reason == participation.Failed
	if !awaitsRepair { // else the events before the gap are compared
		tr.require(err)
	}
	tr.mu.Lock()
	defer tr.mu.Unlock()
	for _, e := range events {
		if command, is := tr.acked[e.N]; is && command != e.Signed.Hash() {
			tr.broken = append(tr.broken, fmt.Sprintf("%s has lost the acknowledged event %d", n.conf.Self, e.N))
			return
		}
		if hash, is := tr.history[e.N]; is && hash != e.Hash {
			tr.broken = append(tr.broken, fmt.Sprintf("%s has another event %d", n.conf.Self, e.N))
			return
		}
		tr.history[e.N] = e.Hash
	}
}

// violations checks all running nodes, and returns all that was ever found.
func (tr *trial) violations() []string {
	for _, n := range tr.running() {
		tr.look(n)
	}
	tr.mu.Lock()
	defer tr.mu.Unlock()
	return slices.Compact(slices.Sorted(slices.Values(tr.broken)))
}

// pass lets time pass, while each machine does what its log asks of it.
func (tr *trial) pass(d time.Duration) {
	tr.t.Helper()
	for end := time.Now().Add(d); time.Now().Before(end); {
		virtual.Sleep(min(time.Until(end), trialTimeout/2))
		for _, code := range tr.codes {
			tr.obey(code)
		}
	}
}

func (tr *trial) obey(code ledger.NodeID) {
	tr.t.Helper()
	var err error
	select {
	case err = <-tr.nodes[code].fatal:
	default:
		return
	}
	wasOn := tr.isOn(code)
	switch {
	case errors.Is(err, replication.ErrRejoin):
		tr.rejoin(code)
	case errors.Is(err, replication.ErrRestart):
		tr.switchOff(code)
	default:
		tr.t.Fatalf("%s ended: %v", code, err)
	}
	if wasOn {
		tr.switchOn(code)
	}
}

// tryAll gives the running nodes time to elect a leader and to commit, if they will.
func (tr *trial) tryAll() {
	for range 8 {
		for _, code := range tr.codes {
			tr.send(code)
		}
		tr.pass(2 * trialTimeout)
	}
	tr.clients.Wait()
}

// canElect reports whether some node could win an election among the voters that have forgotten nothing.
func (tr *trial) canElect() bool {
	return slices.ContainsFunc(tr.running(), func(candidate *node) bool {
		voters, votes := votersAt(candidate), 0
		for code, id := range voters {
			if voter := tr.nodes[code]; voter.conf.Raft == id && tr.wouldVote(voter, candidate) {
				votes++
			}
		}
		return tr.machines[candidate.conf.Self].intact && 2*votes > len(voters)
	})
}

// wouldVote follows the Raft paper, in which only the candidate's log counts.
func (tr *trial) wouldVote(voter, candidate *node) bool {
	end := func(n *node) []uint64 {
		term, index := n.End()
		return []uint64{term, index}
	}
	return tr.machines[voter.conf.Self].intact && slices.Compare(end(candidate), end(voter)) >= 0
}

func votersAt(n *node) map[ledger.NodeID]ledger.RaftID {
	s, voters := n.Status(), map[ledger.NodeID]ledger.RaftID{}
	for _, p := range append(s.Peers, replication.Peer{Code: n.conf.Self, Raft: s.Raft, Voter: s.RaftVoter}) {
		if p.Voter {
			voters[p.Code] = p.Raft
		}
	}
	return voters
}

// finish ends all faults. If a majority is left, every node must come to hold every acknowledged command.
func (tr *trial) finish() (hadMajority bool) {
	tr.t.Helper()
	for _, code := range tr.codes {
		tr.mesh.set(string(code), false)
	}
	tr.switchOn(tr.codes...)
	if !tr.canElect() {
		tr.tryAll()
		return false
	}
	tr.clients.Wait()
	for waited := 0; !tr.isLevel(); waited++ {
		if len(tr.violations()) > 0 {
			return true
		}
		if waited == 120 {
			tr.t.Fatalf("the nodes do not come to one ledger:\n%s", tr.report())
		}
		tr.followAdvice()
		tr.pass(trialTimeout)
	}
	return true
}

// followAdvice rejoins the nodes that wait for their IT admin.
func (tr *trial) followAdvice() {
	for _, n := range tr.running() {
		s := n.Status()
		isToldReverted := len(s.Regress) > 0 // also after its start, when a leader has found its log shorter
		if isToldReverted || s.Abstains == replication.DamagedAgain {
			tr.rejoin(n.conf.Self)
			tr.switchOn(n.conf.Self)
		}
	}
}

// isLevel reports whether all nodes follow a leader, and have every acknowledged event.
func (tr *trial) isLevel() bool {
	tr.mu.Lock()
	last := slices.Max(append(slices.Collect(maps.Keys(tr.acked)), 1))
	tr.mu.Unlock()
	return !slices.ContainsFunc(tr.running(), func(n *node) bool {
		s := n.Status()
		return s.Event < last || s.Leader == "" || s.Abstains != ""
	})
}

func (tr *trial) report() (text string) {
	for _, n := range tr.running() {
		text += fmt.Sprintf("%s: %+v\n", n.conf.Self, n.Status())
	}
	return text
}
