package replication

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"serasi/replication/ledger"
)

// Found prepares the files of a founder; Open then takes part. genesis is the first
// command of the federation, signed by the first founder of its charter and the same bytes
// at every founder. All founders bootstrap raft with the same configuration, made from the
// charter; whoever leads first proposes the genesis, which takes effect only once. Found
// may be repeated after a crash.
func Found(c Config, genesis ledger.Signed) error {
	if err := c.Check(); err != nil {
		return err
	}
	c = c.filled()
	ch, err := charterOf(genesis)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(ch.Founders, func(f ledger.Founding) bool { return f.Code == c.Self })
	if ch.Federation() != c.Federation || i < 0 || ch.Founders[i].Raft != c.Raft {
		return fmt.Errorf("replication: %s is no founder of this federation in this incarnation", c.Self)
	}
	if err := os.MkdirAll(c.Dir, 0o700); err != nil {
		return err
	}
	path := filepath.Join(c.Dir, "ledger.db")
	if _, err := os.Stat(path); errors.Is(err, os.ErrNotExist) {
		err := createBook(path, owner(c), func(tx *bbolt.Tx) error {
			return tx.Bucket(metaBucket).Put(genesisKey, append(genesis.Sig[:], genesis.Bytes...))
		})
		if err != nil {
			return err
		}
	}
	return bootstrap(c, ch)
}

func charterOf(genesis ledger.Signed) (ledger.Charter, error) {
	cmd, err := ledger.DecodeCommand(genesis.Bytes)
	if err != nil {
		return ledger.Charter{}, fmt.Errorf("genesis: %w", err)
	}
	body, ok := cmd.Body.(*ledger.GenesisBody)
	if !ok {
		return ledger.Charter{}, fmt.Errorf("genesis: is %v", cmd.Act)
	}
	return ledger.DecodeCharter(body.Core)
}

// bootstrap writes the first configuration, unless there is one.
func bootstrap(c Config, ch ledger.Charter) error {
	var first raft.Configuration
	for _, f := range ch.Founders {
		first.Servers = append(first.Servers, raft.Server{ID: serverID(f.Raft), Address: raft.ServerAddress(f.Code)})
	}
	return withStoppedLog(c, func(l *Log) error {
		s := l.stores
		return ignore(raft.BootstrapCluster(l.raftConfig(), s.logs, s.disk, s.snaps, nil, first), raft.ErrCantBootstrap)
	})
}

func owner(c Config) []byte { return append(c.Federation[:], c.Raft[:]...) }

func newBook(c Config, check ledger.Verify, dog *watchdog, fail func(error), rang func()) *book {
	return &book{
		path:  filepath.Join(c.Dir, "ledger.db"),
		owner: owner(c),
		check: check,
		point: c.Point,
		dog:   dog,
		fail:  fail,
		rang:  rang,

		promises: newPromises(),
		suspect:  func() {},

		kick: make(chan struct{}, 1),
		turn: make(chan struct{}, 1),
	}
}

// openFiles opens all that is on disk, and repairs what it can. A node that has nothing yet is a
// newcomer and gets an empty ledger.
func (l *Log) openFiles() error {
	if err := os.MkdirAll(l.conf.Dir, 0o700); err != nil {
		return err
	}
	l.files.loadInstance()
	if err := l.files.openBook(); err != nil {
		return err
	}
	if err := l.files.openRaft(); err != nil {
		return errors.Join(err, l.book.shut())
	}
	l.readSeenTime()
	l.readWitness()
	err := l.instance.update(func(s *instanceState) {
		s.Last, s.Damaged, s.Contradicted = 0, l.damage != nil, false
		s.Copied = l.conf.has(copyWaits) && (s.Copied || l.conf.Copied)
	})
	if err != nil && !errors.Is(err, syscall.ENOSPC) { // on a full disk people can still read
		return errors.Join(err, l.stores.close(), l.book.shut())
	}
	return nil
}

func (l logFiles) loadInstance() {
	if err := l.instance.load(); err != nil {
		l.log.Error("the state of this instance is damaged; it votes when the others have confirmed it", "err", err)
	}
	l.book.isOurs = l.instance.found
	for _, code := range l.instance.get().DivergedFrom {
		l.claims[code] = claim{differs: true}
	}
}

func (l logFiles) openBook() error {
	for _, left := range []string{l.book.path + ".new", l.book.path + ".tmp", scratchPath(l.conf.Dir)} { // of work that a crash ended
		if err := os.RemoveAll(left); err != nil {
			return err
		}
	}
	isNewcomer := !exists(l.book.path) && !exists(raftPath(l.conf.Dir))
	if isNewcomer {
		if err := createBook(l.book.path, l.book.owner, nothingMore); err != nil {
			return err
		}
	}
	if !isRepairRequested(l.conf.Dir) {
		if err := l.openWholeBook(); !errors.Is(err, ErrDamaged) {
			return err
		}
	}
	if err := l.rebuildBook(nil); err != nil {
		return err
	}
	clear(l.claims)
	return l.openWholeBook()
}

// openWholeBook opens ledger.db, and makes the founders of a founder known to the guard.
func (l logFiles) openWholeBook() error {
	if err := l.book.open(); err != nil {
		return err
	}
	var raw []byte
	err := l.book.view(func(tx *bbolt.Tx) error {
		raw = append(raw, tx.Bucket(metaBucket).Get(genesisKey)...)
		return nil
	})
	if err == nil && len(raw) == 0 {
		return nil
	}
	ch, err := genesisIn(raw)
	if err != nil {
		return errors.Join(fmt.Errorf("%w: %w", ErrDamaged, err), l.book.shut())
	}
	l.genesis = &ledger.Signed{Bytes: raw[64:], Sig: [64]byte(raw[:64])}
	for _, f := range ch.Founders {
		l.introduced = append(l.introduced, Introduced{f.Code, f.Raft, true})
	}
	return nil
}

// genesisIn reads the charter from a founder's stored signature and command.
func genesisIn(raw []byte) (ledger.Charter, error) {
	if len(raw) < 64 {
		return ledger.Charter{}, ledger.ErrMalformed
	}
	return charterOf(ledger.Signed{Bytes: raw[64:]})
}

// maxAppend is how many entries raft sends at once.
const maxAppend = 256

func (l *Log) raftConfig() *raft.Config {
	t, r := l.conf.Timing, raft.DefaultConfig()
	r.LocalID = serverID(l.conf.Raft)
	r.HeartbeatTimeout, r.ElectionTimeout, r.LeaderLeaseTimeout, r.CommitTimeout = t.Heartbeat, t.Election, t.Lease, t.Commit
	r.SnapshotInterval, r.SnapshotThreshold, r.TrailingLogs = t.Snapshot, l.conf.SnapshotThreshold, l.conf.TrailingLogs
	r.MaxAppendEntries = maxAppend // of which the transport sends what the line bears
	r.ShutdownOnRemove = false     // we stop by ourselves, and say why
	r.NoLegacyTelemetry = true
	r.Logger = newHclog(l.log)
	return r
}

// startRaft starts raft on the files.
func (l *Log) startRaft() error {
	rc := l.raftConfig()
	g := &guard{l}
	l.stores.snaps.judge = g.inSnapshot
	l.stores.snaps.newer = func() { l.halt(ledger.ErrNewer.Error()) }
	l.trans = newTransport(string(l.conf.Self), l.conf, rc.Logger.Named("net"))
	l.trans.judge, l.trans.mute, l.trans.leads, l.trans.admit, l.trans.hello, l.trans.parted = g, l.mustNotLead, l.leads, l.judgePreamble, l.hello, l.suspectRecovery
	l.trans.rest, l.trans.answers = g.delayIdleCall, g
	l.trans.arriving = &partialSnapshot{path: filepath.Join(l.conf.Dir, "raft", "arriving"), book: l.book}
	past, err := l.startRule(rc)
	if err != nil {
		return err
	}
	// Raft promises nothing in a term before it has stored that term, so empty files never pass for a newcomer's.
	l.stores.disk.termStored = func(term uint64) { l.files.noteInstance(func(s *instanceState) { s.Term = max(s.Term, term) }) }
	l.raft, err = raft.NewRaft(rc, fsm{l}, l.stores.logs, l.stores.disk, l.stores.snaps, l.trans)
	if err != nil {
		return fmt.Errorf("start raft: %w", err)
	}
	l.stores.disk.driven.Store(true)
	l.down.Store(false)
	l.shutdown = sync.OnceValue(func() raft.Future { l.down.Store(true); return l.raft.Shutdown() })
	l.hearing.Store(past && l.conf.has(votersAreAskedAtStart))
	l.reviewStanding()
	l.started.Store(true)
	return nil
}

// leadIfOnlyVoter lets a voter that has no other beside it lead at once. Raft would wait for
// a leader first, in profile wan for more than ten seconds.
func (l *Log) leadIfOnlyVoter() {
	if l.onlyVoter() {
		l.standNow(l.ctx)
	}
}

// standNow starts an election without waiting for a time-out.
func (l *Log) standNow(ctx context.Context) {
	stand := &raft.TimeoutNowRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}}
	select {
	case l.trans.calls <- raft.RPC{Command: stand, RespChan: make(chan raft.RPCResponse, 1)}:
	case <-ctx.Done():
	case <-l.ctx.Done():
	}
}

// startRule decides how raft begins on what is there. It reports whether this node has a past.
//
// A state at or beyond the snapshot is kept, since raft would throw it back. A log
// that ends before the snapshot is the rest of an installation that a crash ended,
// and is emptied, for it will never take the entry after the snapshot.
func (l *Log) startRule(rc *raft.Config) (past bool, err error) {
	b, err := l.stores.bounds()
	if err != nil {
		return false, fmt.Errorf("look at the raft log: %w", err)
	}
	l.book.snapshot.Store(b.snapshot)
	if b.last > 0 && b.last < b.snapshot {
		if err := l.stores.logs.DeleteRange(b.first, b.last); err != nil {
			return false, err
		}
	}
	rc.NoSnapshotRestoreOnStart = l.book.flushed.Load().index >= b.snapshot
	return b.end() > 1, nil // a founder's first entry promises nothing
}

// abstainIfUnfit stops raft before it answers anybody, if the files show that it must not.
func (l abstainer) abstainIfUnfit() {
	switch s := l.instance.get(); {
	case l.damage != nil:
		l.haltAndLeave(l.damage.Error())
		l.wg.Go(l.awaitMajority)
	case s.RevertedBy != "":
		l.haltAndLeave(errReverted.Error())
	}
	l.checkWitness()
}

// hello is what we say of ourselves on a new connection.
func (l *Log) hello() preamble {
	p := preamble{raft: l.conf.Raft}
	p.federation, _ = l.group()
	p.floor = l.book.flushed.Load().index
	p.term, p.last = l.raft.CurrentTerm(), max(l.raft.LastIndex(), p.floor)
	return p
}
