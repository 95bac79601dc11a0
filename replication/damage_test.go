package replication_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"serasi/node/tests/nodetest/virtual"
	"serasi/replication"
	"serasi/replication/ledger"
	"serasi/testdata/long"
)

// gossip tells every node what the others say of their history, for some time-outs.
func (tr *trial) gossip(rounds int) {
	for range rounds {
		for _, from := range tr.running() {
			s := from.Status()
			for _, to := range tr.running() {
				if to != from {
					to.CompareAt(string(from.conf.Self), s.Applied, s.Event, [8]byte(s.Head[:8]))
				}
			}
		}
		tr.pass(trialTimeout)
	}
}

func (tr *trial) path(code ledger.NodeID, name string) string {
	return filepath.Join(tr.nodes[code].conf.Dir, name)
}

// offerTo commits an offer, and returns the receipt that only its destination can give.
func (tr *trial) offerTo(at, to ledger.NodeID) (id ledger.ID, receipt ledger.Proposal) {
	tr.t.Helper()
	offer := tr.fed.offer(tr.t, at, to, 8)
	r := tr.must(tr.nodes[at], offer)
	tr.settled(r.Event)
	subject := r.Outcome.Subject
	return subject.ID(), ledger.Proposal{Signed: tr.fed.sign(tr.t, to, ledger.Command{
		Act: ledger.Deliver, Subject: subject, Prev: tr.head(tr.nodes[at], ledger.Deliver, subject), Body: &ledger.StepBody{},
	})}
}

// flipDestination flips one bit of the destination in the row of a handoff.
func (tr *trial) flipDestination(code ledger.NodeID, handoff ledger.ID, to ledger.NodeID) {
	tr.t.Helper()
	tr.switchOff(code)
	changeBook(tr.t, tr.nodes[code].conf.Dir, func(tx *bbolt.Tx) error {
		rows, key := tx.Bucket([]byte("rows")), append([]byte("h"), handoff[:]...)
		row := bytes.Clone(rows.Get(key))
		row[bytes.LastIndex(row, append([]byte{byte(len(to))}, to...))+1] ^= 8
		return rows.Put(key, row)
	})
}

// requireWhole fails unless a node has the same ledger as the others, as the same instance.
func (tr *trial) requireWhole(code ledger.NodeID, events uint64) {
	tr.t.Helper()
	tr.settled(events)
	n := tr.nodes[code]
	if s := n.Status(); s.Abstains != "" || s.Raft != raftID(code, 1) {
		tr.t.Errorf("it has given up its vote: %+v", s)
	}
	tr.require(n.Check(tr.t.Context()))
}

func TestAWrongRowIsFoundAndRebuilt(t *testing.T) {
	t.Parallel()
	for name, find := range map[string]func(*trial, ledger.NodeID){
		"by the weekly check": func(tr *trial, code ledger.NodeID) {
			if err := tr.nodes[code].Check(tr.t.Context()); !errors.Is(err, replication.ErrDamaged) {
				tr.t.Errorf("the check says: %v", err)
			}
		},
		"on request": func(tr *trial, code ledger.NodeID) {
			tr.require(replication.RequestRepair(tr.nodes[code].conf.Dir))
			tr.pass(time.Minute)
		},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			tr := newTrial(t, 3, nil)
			handoff, receipt := tr.offerTo("AAA", "BBB")
			tr.flipDestination("CCC", handoff, "BBB")
			if _, err := replication.Verify(tr.nodes["CCC"].conf.Dir); !errors.Is(err, replication.ErrDamaged) {
				t.Errorf("Verify says: %v", err)
			}
			tr.switchOff("AAA", "BBB") // it needs nobody
			tr.switchOn("CCC")
			find(tr, "CCC")
			tr.pass(2 * trialTimeout)
			if s := tr.nodes["CCC"].Status(); s.Event != 2 || s.Repaired.IsZero() {
				t.Errorf("alone it shows %+v", s)
			}
			tr.switchOn("AAA", "BBB")
			tr.requireWhole("CCC", tr.must(tr.nodes["AAA"], receipt).Event)
		})
	}
}

func TestANodeThatRefusedACommandByAWrongRowRepairsItself(t *testing.T) {
	t.Parallel()
	for _, later := range []int{0, 2} {
		virtual.Run(t, fmt.Sprint(later, " later events"), func(t *testing.T) {
			tr := newTrial(t, 3, nil)
			leader, others := tr.roles()
			handoff, receipt := tr.offerTo(leader, others[0])
			tr.flipDestination(others[1], handoff, others[0])
			tr.switchOn(others[1])
			last := tr.must(tr.nodes[leader], receipt).Event
			for range later {
				last = tr.must(tr.nodes[leader], tr.fed.offer(t, leader, others[0], 8)).Event
			}
			tr.pass(3 * trialTimeout)
			if got := tr.nodes[others[1]].Status().Event; got != last-1 {
				t.Fatalf("it has %d events of %d; this test shows nothing", got, last)
			}
			tr.gossip(5)
			tr.requireWhole(others[1], last)
		})
	}
}

var everyDamage = flag.Bool("every-damage", false, "try every block of the ledger's files, and not one in five")

// Every block of both kinds of files is tried, and some bits. The node needs nobody to rebuild ledger.db.
func TestNoDamageToOneFileCrashesOrForksANode(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		tr := newTrial(t, 3, func(c *replication.Config) {
			c.SnapshotThreshold, c.TrailingLogs, c.Timing.Snapshot = 25, 5, trialTimeout
		})
		for range 40 {
			tr.commit("AAA")
			tr.pass(trialTimeout / 5)
		}
		tr.settled(41)
		want := tr.nodes["CCC"].Status()
		tr.switchOff(tr.codes...)
		tr.takeImage("CCC")
		outcomes := map[string]int{}
		damages := damagesTo(t, tr.nodes["CCC"].conf.Dir)
		for i, name := range slices.Sorted(maps.Keys(damages)) {
			if !*everyDamage && i%5 != 0 {
				continue
			}
			tr.revert("CCC")
			tr.require(damages[name](tr.nodes["CCC"].conf.Dir))
			tr.switchOn("CCC")
			_ = tr.nodes["CCC"].Check(t.Context()) // what it finds, it repairs
			tr.obey("CCC")
			tr.pass(trialTimeout / 10)
			got := tr.nodes["CCC"].Status()
			tr.switchOff("CCC")
			_, err := replication.Verify(tr.nodes["CCC"].conf.Dir)
			lostLastFlush := got.Event == want.Event-1 // bbolt falls back on its other meta page, and Raft delivers it again
			if err != nil || got.Head != want.Head && !lostLastFlush || got.Abstains == replication.NewInstance {
				t.Errorf("%s: event %d of %d, abstains %q, %v", name, got.Event, want.Event, got.Abstains, err)
			}
			outcomes[fmt.Sprintf("rebuilt %t, abstains %q", !got.Repaired.IsZero(), got.Abstains)]++
			tr.require(os.RemoveAll(tr.nodes["CCC"].conf.Dir))
		}
		t.Log(outcomes)
		if len(outcomes) < 3 {
			t.Error("the damage has too few outcomes to show anything")
		}
	})
}

func damagesTo(t *testing.T, dir string) map[string]func(dir string) error {
	t.Helper()
	const block = 4096
	random, all := rand.New(rand.NewPCG(*firstSchedule, 1)), map[string]func(string) error{}
	for _, pattern := range []string{"ledger.db", "witness", "instance", "raft/wal/*", "raft/snapshots/*/*"} {
		paths, _ := filepath.Glob(filepath.Join(dir, pattern))
		for _, path := range paths {
			name, _ := filepath.Rel(dir, path)
			content, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			used := len(bytes.TrimRight(content, "\x00"))
			overwrite := func(at int, with []byte) func(string) error {
				return func(dir string) error { return writeAt(filepath.Join(dir, name), at, with) }
			}
			all[name+" is missing"] = func(dir string) error { return os.Remove(filepath.Join(dir, name)) }
			all[name+" is cut short"] = func(dir string) error { return os.Truncate(filepath.Join(dir, name), int64(used/2)) }
			for start := 0; start < used; start += block {
				all[fmt.Sprintf("%s is zeroed at %d", name, start)] = overwrite(start, make([]byte, min(block, used-start)))
				for _, within := range []int{48, block} { // headers are at the start of a block
					at, bit := start+random.IntN(min(within, used-start)), byte(1)<<random.IntN(8)
					all[fmt.Sprintf("%s has bit %d flipped at %d", name, bit, at)] = overwrite(at, []byte{content[at] ^ bit})
				}
			}
		}
	}
	return all
}

func writeAt(path string, at int, b []byte) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = f.WriteAt(b, int64(at))
	return errors.Join(err, f.Close())
}

func TestADamagedNodeWithTheLastEventsKeepsThemForTheOfficers(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		s := newStory(t, 0)
		s.restore(s.leader) // so the victim alone has the last command
		s.lose(s.victim, "raft/wal/wal-meta.db")
		s.switchOn(s.codes...)
		s.tryAll()
		segments, _ := filepath.Glob(s.path(s.victim, "raft/wal/*.wal"))
		if got := s.nodes[s.victim].Status(); got.Abstains != replication.Damaged || got.Event != 3 || len(segments) == 0 {
			t.Fatalf("it has %d files of its log, and says %+v", len(segments), got)
		}

		s.switchOff(s.victim)
		s.require(replication.Recover(s.nodes[s.victim].conf, func(at replication.Remains, v ledger.View) (*ledger.Signed, error) {
			body := &ledger.RecoverBody{Survivor: s.victim, Base: at.Event, BaseHash: at.Head}
			motion := v.MotionFor(ledger.Recover, ledger.FederationSubject(), ledger.ContentOf(body))
			body.Approvals = s.fed.approvals(motion)
			signed := s.fed.sign(t, s.victim,
				ledger.Command{Act: ledger.Recover, Subject: ledger.FederationSubject(), Prev: motion.Prev, Body: body})
			return &signed, nil
		}))
		s.machines[s.victim].intact = true
		s.rejoin(s.behind)
		s.switchOn(s.victim)
		s.commit(s.victim)
		if !s.finish() || len(s.violations()) > 0 {
			t.Errorf("%v\n%s", s.violations(), s.report())
		}
	})
}

func TestARejoinNeverLoops(t *testing.T) {
	t.Parallel()
	virtual.Run(t, "the disk fails again", func(t *testing.T) {
		tr := newTrial(t, 3, nil)
		for range 2 {
			tr.lose("CCC", "raft")
			tr.switchOn("CCC")
			tr.pass(30 * trialTimeout)
		}
		if s := tr.nodes["CCC"].Status(); s.Abstains != replication.DamagedAgain || tr.machines["CCC"].instance != 2 {
			t.Errorf("instance %d says %+v", tr.machines["CCC"].instance, s)
		}
	})
	virtual.Run(t, "the others have another history", func(t *testing.T) {
		s := forked(t)
		s.rejoin(s.leader)
		s.switchOn(s.leader)
		s.pass(30 * trialTimeout)
		got := s.nodes[s.leader].Status()
		if got.Abstains != replication.Diverged || !got.Diverge || s.machines[s.leader].instance != 2 {
			t.Errorf("instance %d says %+v", s.machines[s.leader].instance, got)
		}
		if h, err := replication.Verify(s.path(s.leader, "former")); err != nil || h.Head != s.history[3] {
			t.Errorf("its former history is not kept: %+v, %v", h, err)
		}
	})
}

// forked returns a story in which older releases have lost a command that only the former leader has. That one is off.
func forked(t *testing.T) story {
	t.Helper()
	s := newStory(t, replication.OlderCaller|replication.OlderAnswerer)
	s.switchOff(s.leader)
	s.electWithout(func() { s.restore(s.victim) })
	if len(s.violations()) == 0 {
		t.Fatal("the ledger has not forked")
	}
	return s
}

func TestTheOddOneOutKeepsItsHistory(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		s := forked(t)
		s.switchOn(s.leader)
		for _, code := range []ledger.NodeID{s.victim, s.behind} {
			events, err := s.nodes[code].Since(2, 1)
			s.require(err)
			s.nodes[s.leader].Compare(string(code), 3, [8]byte(events[0].Hash[:8]))
		}
		for range 2 {
			s.gossip(10)
			got := s.nodes[s.leader].Status()
			if got.Abstains != replication.Diverged || got.Head != s.history[3] || s.machines[s.leader].instance != 1 {
				t.Fatalf("instance %d says %+v", s.machines[s.leader].instance, got)
			}
			s.cutPower(s.leader)
			s.switchOn(s.leader)
		}
	})
}

func TestAMissingEventIsAnErrorAndStartsTheRepair(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		tr := withSevenEvents(t)
		changeBook(t, tr.nodes["CCC"].conf.Dir, func(tx *bbolt.Tx) error {
			return tx.Bucket([]byte("rows")).Delete(binary.BigEndian.AppendUint64([]byte("e"), 4))
		})
		tr.switchOn("CCC")
		if events, err := tr.nodes["CCC"].Since(0, 100); !errors.Is(err, replication.ErrDamaged) {
			t.Fatalf("it lists %d events, and says %v", len(events), err)
		}
		tr.pass(2 * trialTimeout)
		requireSevenRepairedEvents(t, tr.nodes["CCC"])
	})
}

func TestAWrongRowCountIsRepairedAtTheStart(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		tr := withSevenEvents(t)
		path := tr.path("CCC", "ledger.db")
		file, err := os.ReadFile(path)
		tr.require(err)
		hash := tr.history[4]
		event := append(binary.BigEndian.AppendUint64([]byte("e"), 4), hash[:]...)
		const countAt = 10
		for at, size := 0, os.Getpagesize(); at < len(file); at += size {
			if page := file[at : at+size]; bytes.Contains(page, event) {
				tr.require(writeAt(path, at+countAt, []byte{page[countAt] - 1}))
			}
		}
		tr.switchOn("CCC")
		requireSevenRepairedEvents(t, tr.nodes["CCC"])
	})
}

// withSevenEvents returns a trial whose nodes are all off.
func withSevenEvents(t *testing.T) *trial {
	t.Helper()
	tr := newTrial(t, 3, nil)
	for range 6 {
		tr.commit("AAA")
	}
	tr.settled(7)
	tr.switchOff(tr.codes...)
	return tr
}

func requireSevenRepairedEvents(t *testing.T, n *node) {
	t.Helper()
	events, err := n.Since(0, 100)
	if err != nil || len(events) != 7 {
		t.Errorf("it lists %d events, and says %v", len(events), err)
	}
	if s := n.Status(); s.Repaired.IsZero() || s.Abstains != "" {
		t.Errorf("it shows %+v", s)
	}
}
