package replication

import (
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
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
	var begun *Log
	err := withStoppedLog(c, func(l *Log) error {
		if err := l.files.seedSpare(); err != nil {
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
	return begun.files.trustFiles()
}

// seedSpare makes ledger.db the snapshot of the spare files, if those are in use.
func (l logFiles) seedSpare() error {
	at := *l.book.flushed.Load()
	if l.damage == nil || at.event == 0 {
		return nil
	}
	_, peers := raft.NewInmemTransport("") // it only encodes addresses
	alone := aloneConfiguration(l.conf)
	sink, err := l.stores.snaps.FileSnapshotStore.Create(raft.SnapshotVersionMax, at.index, at.term, alone, at.index, peers)
	if err != nil {
		return err
	}
	if err := l.View(func(v ledger.View) error { return ledger.WriteSnapshot(sink, v, at.index, at.term) }); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	if err := sink.Close(); err != nil {
		return err
	}
	return l.stores.disk.SetUint64(currentTermKey, max(at.term, l.instance.get().Term))
}

// trustFiles ends every doubt in this instance, since the officers have made its history the federation's.
func (l logFiles) trustFiles() error {
	if l.damage != nil {
		if err := keepFormerRaft(l.conf.Dir); err != nil {
			return err
		}
		if err := moveInto(sparePath(l.conf.Dir), raftPath(l.conf.Dir)); err != nil {
			return err
		}
	}
	if l.instance.get().Contradicted {
		if err := Forget(l.conf.Dir); err != nil {
			return err
		}
	}
	return l.instance.update(func(s *instanceState) {
		*s = instanceState{Format: s.Format, Federation: s.Federation, Raft: s.Raft, Repairs: s.Repairs}
	})
}

func aloneConfiguration(c Config) raft.Configuration {
	self := raft.Server{ID: serverID(c.Raft), Address: raft.ServerAddress(c.Self), Suffrage: raft.Voter}
	return raft.Configuration{Servers: []raft.Server{self}}
}

// withStoppedLog opens the files of a node that does not run, calls f and closes them.
func withStoppedLog(c Config, f func(*Log) error) (err error) {
	if err := c.Check(); err != nil {
		return err
	}
	l := newLog(c.filled())
	defer l.stop()
	l.files.loadInstance()
	if err := l.book.open(); err != nil { // also keeps others out
		return err
	}
	defer func() { err = errors.Join(err, l.book.shut()) }() // unflushed: what is applied here is only looked at
	if err := l.files.openRaft(); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.stores.close()) }()
	return f(l)
}

// lastEntry finds where the log ends. It refuses files that do not fit each other.
func (l *Log) lastEntry() (last raft.Log, err error) {
	list, err := l.stores.snaps.List()
	if err != nil {
		return last, fmt.Errorf("list snapshots: %w", err)
	}
	if len(list) > 0 {
		last.Index, last.Term = list[0].Index, list[0].Term
	}
	at := *l.book.flushed.Load()
	if last.Index > at.index {
		return last, errors.New("replication: a snapshot waits to be read: start this node once, stop it, and recover then")
	}
	end, err := l.stores.disk.LastIndex()
	if err != nil {
		return last, err
	}
	if end > last.Index {
		if err := l.stores.disk.GetLog(end, &last); err != nil {
			return last, err
		}
	}
	if at.index > last.Index || last.Index == 0 {
		return last, fmt.Errorf("%w: applied up to %d, but the raft log ends at %d", ErrRejoin, at.index, last.Index)
	}
	return last, nil
}

// applyTail applies the log up to its end, and returns the last entry that counts. No other voter
// has taken a stamp of the future, or anything behind it, so that was never decided. A clock that
// is behind the ledger's own time cannot judge that.
func (l *Log) applyTail(flushed mark, end raft.Log) (last raft.Log, err error) {
	last = raft.Log{Index: flushed.index, Term: flushed.term}
	for i := flushed.index + 1; i <= end.Index; i++ {
		var e raft.Log
		if err := l.stores.disk.GetLog(i, &e); err != nil {
			return last, fmt.Errorf("entry %d: %w", i, err)
		}
		if !l.ahead(flushed.time) && l.premature(&e) {
			return last, nil
		}
		if _, err := l.book.apply([]*raft.Log{&e}); err != nil {
			return last, fmt.Errorf("entry %d: %w", i, err)
		}
		last = e
	}
	return end, nil
}

func (l *Log) beginGroup(end raft.Log, look func(Remains, ledger.View) (*ledger.Signed, error)) error {
	flushed := *l.book.flushed.Load()
	last, err := l.applyTail(flushed, end)
	if err != nil {
		return err
	}
	signed, at, err := l.showRemains(Remains{Term: last.Term, Last: last.Index, Future: end.Index - last.Index}, flushed, look)
	if err != nil || signed == nil {
		return err
	}
	voted, err := l.stores.disk.GetUint64(currentTermKey)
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
		{Index: last.Index + 2, Term: term, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(aloneConfiguration(l.conf))},
	}
	answers, err := l.book.apply(entries[:1])
	if err != nil {
		return err
	}
	if a := answers[0].(answer); a.Refused != ledger.NotRefused {
		return refusal{ledger.Recover, a.Refused}
	}
	if err := l.stores.disk.SetUint64(currentTermKey, term); err != nil {
		return err
	}
	if last.Index < end.Index {
		if err := l.stores.disk.DeleteRange(last.Index+1, end.Index); err != nil {
			return err
		}
	}
	return l.stores.disk.StoreLogs(entries)
}

// showRemains lets look see the state in memory.
func (l *Log) showRemains(at Remains, flushed mark, look func(Remains, ledger.View) (*ledger.Signed, error)) (signed *ledger.Signed, _ Remains, err error) {
	l.book.mu.Lock()
	defer l.book.mu.Unlock()
	s, end := l.book.stack()
	defer end()
	v := ledger.On(s)
	at.Event, at.Head, at.Time = v.Head()
	at.Tail = at.Event - flushed.event
	at.Abstains = l.damage != nil || l.instance.get().abstention() != ""
	signed, err = look(at, v)
	return signed, at, err
}
