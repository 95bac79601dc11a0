package storage

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/metadb"
	"github.com/hashicorp/raft-wal/segment"

	"serasi/replication/internal/disk"
	"serasi/replication/internal/fsm"
)

// cachedEntries are kept in memory in front of the log; followers nearly always
// ask for these.
const cachedEntries = 1024

// Config says how the files are written, and whom the store tells. All fields are required.
type Config struct {
	SegmentSize int
	Logger      hclog.Logger
	Watchdog    *disk.Watchdog
	FailPoint   func(name string) error // lets tests inject faults

	// VerifySnapshot reads a snapshot from another node while it arrives. After an error it is not kept.
	VerifySnapshot func(raft.SnapshotMeta, io.Reader) error
	OnTerm         func(term uint64) // Raft has stored a term, and has not acted in it yet
	OnFault        func(error)       // nothing is written afterwards
}

// Store is what Raft keeps on disk. It belongs to one instance, and is never copied or restored.
type Store struct {
	Logs      *raft.LogCache // the WAL behind a cache
	WAL       *WAL
	Snapshots *SnapshotStore
	dir       string
	meta      *metadb.BoltMetaDB
}

// Open opens the log and the snapshots in dir. Whoever calls holds
// ledger.db open, whose lock keeps a second process out: raft-wal itself would
// wait for ever.
func Open(dir string, c Config) (_ *Store, err error) {
	defer disk.RecoverDamage(&err, disk.TrapFaults())
	if err := os.MkdirAll(filepath.Join(dir, "wal"), 0o700); err != nil {
		return nil, err
	}
	files, err := raft.NewFileSnapshotStoreWithLogger(dir, 2, c.Logger.Named("snapshots"))
	if err != nil {
		return nil, fmt.Errorf("open snapshots: %w", err)
	}
	s := &Store{dir: dir, meta: &metadb.BoltMetaDB{}, Snapshots: &SnapshotStore{FileSnapshotStore: files, conf: c}}
	segments := segment.NewFiler(filepath.Join(dir, "wal"), walFiles{fs.New(), int64(c.SegmentSize)})
	// A meta store of our own, since raft-wal leaves its own open and locked.
	log, err := wal.Open(filepath.Join(dir, "wal"), wal.WithMetaStore(repairingMetaStore{s.meta}), wal.WithLogger(c.Logger.Named("wal")),
		wal.WithSegmentFiler(segments), wal.WithSegmentSize(c.SegmentSize))
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open raft log: %w", err), s.meta.Close())
	}
	s.WAL = &WAL{wal: log, watchdog: c.Watchdog, onFault: c.OnFault, onTerm: c.OnTerm, point: c.FailPoint}
	if s.Logs, err = raft.NewLogCache(cachedEntries, s.WAL); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// Close closes the log.
func (s *Store) Close() error { return errors.Join(s.WAL.wal.Close(), s.meta.Close()) }

// Bounds are the index of the newest snapshot, and the ends of the log.
type Bounds struct {
	Snapshot, first, last uint64
	snapshotTerm          uint64
	configuration         raft.Configuration // of the snapshot
}

// End is the last index that either has.
func (b Bounds) End() uint64 { return max(b.Snapshot, b.last) }

// Bounds reads how far the snapshot and the log reach.
func (s *Store) Bounds() (b Bounds, err error) {
	list, err := s.Snapshots.List()
	if err != nil {
		return b, fmt.Errorf("list snapshots: %w", err)
	}
	if len(list) > 0 {
		b.Snapshot, b.snapshotTerm, b.configuration = list[0].Index, list[0].Term, list[0].Configuration
	}
	if b.first, err = s.WAL.FirstIndex(); err != nil {
		return b, err
	}
	b.last, err = s.WAL.LastIndex()
	return b, err
}

// End is where the log ends on the disk; zero if that is unknown. Raft's own idea is wrong after some snapshots.
func (s *Store) End() uint64 {
	b, err := s.Bounds()
	if err != nil || s.WAL.broken.Load() {
		return 0
	}
	return b.End()
}

// ConfigurationAt returns Raft's configuration at an index that is not before the newest snapshot.
func (s *Store) ConfigurationAt(index uint64) (raft.Configuration, error) {
	b, err := s.Bounds()
	if err != nil {
		return raft.Configuration{}, err
	}
	for ; index > b.Snapshot; index-- {
		var e raft.Log
		if err := s.Logs.GetLog(index, &e); err != nil {
			return raft.Configuration{}, fmt.Errorf("look for a configuration in entry %d: %w", index, err)
		}
		if e.Type == raft.LogConfiguration {
			return fsm.DecodeConfiguration(e.Data)
		}
	}
	return b.configuration, nil
}

// PrepareStart returns the bounds as it finds them. It empties a log that the snapshot does not continue, because that
// would refuse the next entry. A crash during the installation of a snapshot leaves such a log: it ends before the
// snapshot, or has another leader's entry at the snapshot's index, after which nothing can have been committed.
func (s *Store) PrepareStart() (Bounds, error) {
	b, err := s.Bounds()
	if err != nil {
		return b, fmt.Errorf("look at the raft log: %w", err)
	}
	s.Snapshots.latest.Store(b.Snapshot)
	endsEarlier := b.last > 0 && b.last < b.Snapshot
	if endsEarlier || s.divergesFromSnapshot(b) {
		return b, s.Logs.DeleteRange(b.first, b.last)
	}
	return b, nil
}

func (s *Store) divergesFromSnapshot(b Bounds) bool {
	var e raft.Log
	hasEntry := b.Snapshot > 0 && s.WAL.Peek(b.Snapshot, &e) == nil
	return hasEntry && e.Term != b.snapshotTerm
}

// CountInstall counts how often this snapshot was installed, on disk.
func (s *Store) CountInstall(index, term uint64) (int, error) {
	path := filepath.Join(s.dir, "installed")
	var i, t uint64
	var n int
	if b, err := os.ReadFile(path); err == nil {
		if _, err := fmt.Sscan(string(b), &i, &t, &n); err != nil || i != index || t != term {
			n = 0
		}
	}
	n++
	return n, os.WriteFile(path, fmt.Appendln(nil, index, term, n), 0o600)
}

// SkipNonCommands skips the committed entries that the state machine never sees: those by
// which raft begins a term and changes its configuration.
func (s *Store) SkipNonCommands(applied, commit uint64) uint64 {
	var e raft.Log
	for applied < commit && s.WAL.Peek(applied+1, &e) == nil && e.Type != raft.LogCommand {
		applied++
	}
	return applied
}
