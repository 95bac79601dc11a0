package fsm

import (
	"errors"
	"fmt"
	"path/filepath"
	"sync"
	"sync/atomic"

	"go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

// Package replication exports and explains these errors.
var (
	ErrStopped = errors.New("replication: stopped")
	ErrForeign = errors.New("replication: files of another member")
)

// Config says whose state it is, and whom the state machine tells of changes. Open needs all fields.
type Config struct {
	Dir        string
	Federation ledger.Hash
	Raft       ledger.RaftID
	Watchdog   *disk.Watchdog
	FailPoint  func(name string) error // lets tests inject faults

	OnFlush  func()      // readers can see more
	OnFault  func(error) // a write has failed, and nothing is written afterwards
	OnDamage func()      // a read has met damage
}

// FSM is the state machine: ledger.db, and on top of it what was applied and is not written yet.
//
// Applying works in memory, because an entry that raft calls committed is
// already on the disks of a majority: a second fsync in that path would buy
// nothing. A flush then writes all rows that changed, and the index up to which
// they were applied, in one transaction, so that what is on disk is always a
// true prefix of the log. A crash loses only what raft will hand over again.
type FSM struct {
	conf       Config
	path       string
	owner      []byte // the federation and the Raft id, as the file stores them
	isOurs     bool   // this instance has run in the folder, so the file is of no other
	signatures *signatureCache
	vetted     ledger.Vetted
	Promises   *Promises

	db       atomic.Pointer[bbolt.DB]
	slots    atomic.Pointer[fileSlots] // of db
	retired  sync.WaitGroup            // files that a snapshot took the place of, until their last reader is done
	roster   atomic.Pointer[Roster]
	applied  atomic.Uint64 // index applied in memory
	flushed  atomic.Pointer[Mark]
	staged   atomic.Pointer[ledger.SnapshotHeader] // of a verified ledger.db.new
	flushDue chan struct{}                         // has a token when there is something to flush
	fileLock chan struct{}                         // is full while somebody flushes or replaces the file

	mu       sync.Mutex // guards what follows, for one batch of work in memory
	active   *Layer
	flushing *Layer
	hot      map[string][]byte
	term     uint64
	runs     []termRun
	dirty    bool // something is to be flushed
	broken   bool // never written again
}

// New touches no file. hasRun says that this instance has used the folder before.
func New(c Config, hasRun bool) *FSM {
	return &FSM{
		conf:       c,
		path:       filepath.Join(c.Dir, "ledger.db"),
		owner:      append(c.Federation[:], c.Raft[:]...),
		isOurs:     hasRun,
		signatures: &signatureCache{},
		Promises:   newPromises(),
		flushDue:   make(chan struct{}, 1),
		fileLock:   make(chan struct{}, 1),
	}
}

// Applied returns the last index that was applied in memory.
func (sm *FSM) Applied() uint64 { return sm.applied.Load() }

// Flushed returns how far the state is on disk.
func (sm *FSM) Flushed() Mark { return *sm.flushed.Load() }

// Roster returns the members as they were last applied.
func (sm *FSM) Roster() *Roster { return sm.roster.Load() }

// View calls f with the flushed state, in one read transaction.
func (sm *FSM) View(f func(ledger.View) error) error {
	return sm.view(func(tx *bbolt.Tx) error { return f(ledger.On(sm.rowsOf(tx)).With(sm.Roster().decoded)) })
}

// ViewApplied calls f with the state in memory. Nothing is applied meanwhile.
func (sm *FSM) ViewApplied(f func(ledger.View) error) error {
	sm.mu.Lock()
	defer sm.mu.Unlock()
	s, end := sm.stack()
	defer end()
	return f(ledger.On(s))
}

// Mark is a point of history that is on disk.
type Mark struct {
	Index, Term uint64
	Event       uint64
	Head        ledger.Hash
	Time        ledger.Time
}

// Bounds of what is applied and not yet written; beyond them applying waits.
const (
	maxPendingRows  = 100_000
	maxPendingBytes = 64 << 20
)

// Open opens ledger.db and loads what is kept in memory. The error wraps ErrDamaged if the file is damaged.
func (sm *FSM) Open() error {
	if err := disk.CheckBoltFile(sm.path); err != nil {
		return fmt.Errorf("open ledger.db: %w", err)
	}
	db, err := bbolt.Open(sm.path, 0o600, boltOptions())
	if err != nil {
		return fmt.Errorf("open ledger.db: %w", err)
	}
	if err := sm.load(db); err != nil {
		return errors.Join(err, db.Close())
	}
	return nil
}

// load makes db the file of b and forgets what was applied on top of another.
func (sm *FSM) load(db *bbolt.DB) (err error) {
	defer disk.RecoverDamage(&err, disk.TrapFaults())
	sm.mu.Lock()
	defer sm.mu.Unlock()
	var hot map[string][]byte
	var at Mark
	var runs []termRun
	slots := &fileSlots{of: db}
	err = db.View(func(tx *bbolt.Tx) error {
		if err := sm.checkHeader(tx); err != nil {
			return err
		}
		at = readMark(tx)
		runs = readRuns(tx)
		rows := readerOn(tx, &slots.custodySlots)
		rows.loadCustody()
		hot = readHot(rows)
		return sm.Promises.load(tx)
	})
	if err != nil {
		return err
	}
	sm.active, sm.flushing, sm.hot, sm.runs, sm.dirty = &Layer{}, nil, hot, runs, false
	sm.term = at.Term
	sm.roster.Store(newRoster(hot, at.Event))
	sm.applied.Store(at.Index)
	sm.flushed.Store(&at)
	sm.slots.Store(slots)
	sm.db.Store(db)
	return nil
}

// view calls f in a read transaction. The file may be exchanged by a snapshot
// between two calls.
func (sm *FSM) view(f func(*bbolt.Tx) error) error {
	tx, err := sm.begin()
	if err != nil {
		return err
	}
	if err = readIn(tx, f); errors.Is(err, disk.ErrDamaged) {
		sm.conf.OnDamage()
	}
	return errors.Join(err, tx.Rollback())
}

func readIn(tx *bbolt.Tx, f func(*bbolt.Tx) error) (err error) {
	defer disk.RecoverDamage(&err, disk.TrapFaults())
	err = f(tx)
	if errors.Is(err, ledger.ErrGap) {
		return fmt.Errorf("%w: %w", disk.ErrDamaged, err)
	}
	return err
}

func (sm *FSM) begin() (*bbolt.Tx, error) {
	for {
		db := sm.db.Load()
		tx, err := db.Begin(false)
		if err == nil || !errors.Is(err, bolterrors.ErrDatabaseNotOpen) || sm.db.Load() == db {
			return tx, err
		}
	}
}

// Close closes the file without a flush.
func (sm *FSM) Close() error {
	sm.retired.Wait()
	return sm.db.Load().Close()
}

// PendingRows counts the rows that are applied and not yet on disk.
func (sm *FSM) PendingRows() int {
	sm.mu.Lock()
	defer sm.mu.Unlock()
	n := sm.active.count
	if sm.flushing != nil {
		n += sm.flushing.count
	}
	return n
}
