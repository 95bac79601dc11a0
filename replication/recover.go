package replication

import (
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/disk"
	"serasi/replication/internal/fsm"
	"serasi/replication/internal/instance"
	"serasi/replication/ledger"
	"serasi/replication/participation"
)

// Remains is how far the ledger reaches in one data folder, when the voters that could
// decide are lost. Of all survivors, the one with the highest term and then the highest
// entry has everything that was ever decided and is not lost.
type Remains struct {
	Term  uint64 // of the last entry
	Last  uint64 // the last entry in the raft log
	Event uint64 // the last event, with all entries applied
	Head  ledger.Hash
	Time  ledger.Time
	Tail  uint64 // events at the end of which this node never heard that they were decided

	// Voters are those of Raft's latest configuration here, in order. It may still list a voter that the ledger has barred.
	Voters []ledger.NodeID

	// Abstains says that this node gives no vote as it is, so that it is part of no majority.
	Abstains bool

	Future uint64 // entries behind Last that do not count, because the first is stamped with the future
}

// Recover begins a new group of voters on what is left in c.Dir, where no node
// may run. look is shown the ledger with every entry of the log applied, also
// those whose fate was open: they count from now on, up to the first that is
// stamped with the future. If it returns a command, a
// ledger.Recover of this member that k officers signed, the command and a
// configuration with this member as the only voter become the last entries of
// the log, both or neither; the next Open leads alone and takes the others in
// again as new incarnations. If it returns nil, nothing on disk is changed.
//
// If Raft's files are damaged, the group begins at the end of ledger.db. The error
// wraps ErrRejoin if that is empty too: this node is no survivor.
func Recover(c Config, look func(Remains, ledger.View) (*ledger.Signed, error)) error {
	var begun *Replica
	err := withStoppedReplica(c, func(l *Replica) error {
		if err := l.seedSpare(); err != nil {
			return err
		}
		last, err := l.lastEntry()
		if err != nil {
			return err
		}
		return l.beginGroup(last, func(at Remains, v ledger.View) (*ledger.Signed, error) {
			signed, err := look(at, v)
			if signed != nil {
				begun = l
			}
			return signed, err
		})
	})
	if err != nil || begun == nil {
		return err
	}
	return begun.dir.trustFiles()
}

// seedSpare makes ledger.db the snapshot of the spare files, if those are in use.
func (rep *Replica) seedSpare() error {
	at := rep.fsm.Flushed()
	if rep.dir.damage == nil || at.Event == 0 {
		return nil
	}
	_, peers := raft.NewInmemTransport("") // it only encodes addresses
	alone := aloneConfiguration(rep.conf)
	sink, err := rep.store.Snapshots.FileSnapshotStore.Create(raft.SnapshotVersionMax, at.Index, at.Term, alone, at.Index, peers)
	if err != nil {
		return err
	}
	if err := rep.View(func(v ledger.View) error { return ledger.WriteSnapshot(sink, v, at.Index, at.Term) }); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	if err := sink.Close(); err != nil {
		return err
	}
	return rep.store.WAL.SetTerm(max(at.Term, rep.tracker.State().Term))
}

// trustFiles ends every doubt in this instance, since the officers have made its history the federation's.
func (d *dataDir) trustFiles() error {
	if d.damage != nil {
		if err := keepFormerRaft(d.conf.Dir); err != nil {
			return err
		}
		if err := disk.Rename(sparePath(d.conf.Dir), raftPath(d.conf.Dir)); err != nil {
			return err
		}
	}
	if d.tracker.State().Contradicted {
		if err := Forget(d.conf.Dir); err != nil {
			return err
		}
	}
	return d.tracker.Update(func(s *instance.State) {
		*s = instance.State{Format: s.Format, Federation: s.Federation, Raft: s.Raft, Repairs: s.Repairs}
	})
}

func aloneConfiguration(c Config) raft.Configuration {
	return raft.Configuration{Servers: []raft.Server{voter(c.Self, c.Raft)}}
}

// withStoppedReplica opens the files of a node that does not run, calls f and closes them.
func withStoppedReplica(c Config, f func(*Replica) error) (err error) {
	if err := c.Check(); err != nil {
		return err
	}
	l := newReplica(c.filled())
	defer l.stop()
	if err := l.fsm.Open(); err != nil { // also keeps others out
		return err
	}
	defer func() { err = errors.Join(err, l.fsm.Close()) }() // unflushed: what is applied here is only looked at
	l.store, err = l.dir.openRaft()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.store.Close()) }()
	return f(l)
}

// lastEntry finds where the log ends. It refuses files that do not fit each other.
func (rep *Replica) lastEntry() (last raft.Log, err error) {
	list, err := rep.store.Snapshots.List()
	if err != nil {
		return last, fmt.Errorf("list snapshots: %w", err)
	}
	if len(list) > 0 {
		last.Index, last.Term = list[0].Index, list[0].Term
	}
	at := rep.fsm.Flushed()
	if last.Index > at.Index {
		return last, errors.New("replication: a snapshot waits to be read: start this node once, stop it, and recover then")
	}
	end, err := rep.store.WAL.LastIndex()
	if err != nil {
		return last, err
	}
	if end > last.Index {
		if err := rep.store.WAL.GetLog(end, &last); err != nil {
			return last, err
		}
	}
	if at.Index > last.Index || last.Index == 0 {
		return last, fmt.Errorf("%w: applied up to %d, but the raft log ends at %d", ErrRejoin, at.Index, last.Index)
	}
	return last, nil
}

// applyTail applies the log up to its end, and returns the last entry that counts. No other voter
// has taken a stamp of the future, or anything behind it, so that was never decided. A clock that
// is behind the ledger's own time cannot judge that.
func (rep *Replica) applyTail(flushed fsm.Mark, end raft.Log) (last raft.Log, err error) {
	last = raft.Log{Index: flushed.Index, Term: flushed.Term}
	for i := flushed.Index + 1; i <= end.Index; i++ {
		var e raft.Log
		if err := rep.store.WAL.GetLog(i, &e); err != nil {
			return last, fmt.Errorf("entry %d: %w", i, err)
		}
		if !rep.clock.ahead(flushed.Time) && rep.clock.premature(&e) {
			return last, nil
		}
		if _, err := rep.fsm.ApplyBatch([]*raft.Log{&e}); err != nil {
			return last, fmt.Errorf("entry %d: %w", i, err)
		}
		last = e
	}
	return end, nil
}

// votersAt returns Raft's voters at an index of a stopped node's log. If Raft's files are damaged, only the ledger's are known.
func (rep *Replica) votersAt(index uint64) ([]ledger.NodeID, error) {
	if rep.dir.damage != nil {
		return rep.fsm.Roster().Voters(), nil
	}
	conf, err := rep.store.ConfigurationAt(index)
	return fsm.VotersOf(conf), err
}

func (rep *Replica) beginGroup(end raft.Log, look func(Remains, ledger.View) (*ledger.Signed, error)) error {
	flushed := rep.fsm.Flushed()
	last, err := rep.applyTail(flushed, end)
	if err != nil {
		return err
	}
	at := Remains{Term: last.Term, Last: last.Index, Future: end.Index - last.Index}
	facts := rep.tracker.Facts()
	facts.Damaged = rep.dir.damage != nil // it is not stored, because looking must change nothing
	at.Abstains = participation.Decide(facts).Abstention != ""
	if at.Voters, err = rep.votersAt(last.Index); err != nil {
		return err
	}
	var signed *ledger.Signed
	err = rep.fsm.ViewApplied(func(v ledger.View) (err error) {
		at.Event, at.Head, at.Time = v.Head()
		at.Tail = at.Event - flushed.Event
		signed, err = look(at, v)
		return err
	})
	if err != nil || signed == nil {
		return err
	}
	voted, err := rep.store.WAL.Term()
	if err != nil {
		return fmt.Errorf("read the term: %w", err)
	}
	term := max(last.Term, voted) + 1
	entries := []*raft.Log{
		// The time of the event before it: the clock must close nothing in between.
		{
			Index: last.Index + 1,
			Term:  term,
			Type:  raft.LogCommand,
			Data:  ledger.Entry{Stamp: at.Time, Proposal: ledger.Proposal{Signed: *signed}}.Encode(),
		},
		{Index: last.Index + 2, Term: term, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(aloneConfiguration(rep.conf))},
	}
	answers, err := rep.fsm.ApplyBatch(entries[:1])
	if err != nil {
		return err
	}
	if a := answers[0].(fsm.Response); a.Refused != ledger.NotRefused {
		return refusal{ledger.Recover, a.Refused}
	}
	if err := rep.store.WAL.SetTerm(term); err != nil {
		return err
	}
	if last.Index < end.Index {
		if err := rep.store.WAL.DeleteRange(last.Index+1, end.Index); err != nil {
			return err
		}
	}
	return rep.store.WAL.StoreLogs(entries)
}
