package replication

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"

	"serasi/replication/ledger"
)

// errRaftFiles means that Raft's files are lost, damaged, or older than this node knows them to have been.
var errRaftFiles = errors.New("replication: Raft's files are lost, damaged or older than they were")

func blameRaftFiles(err error) error {
	if !isDamage(err) || errors.Is(err, wal.ErrClosed) {
		return err
	}
	return fmt.Errorf("%w: %v", errRaftFiles, err) //nolint:errorlint // ErrDamaged inside would blame ledger.db
}

func raftPath(dir string) string { return filepath.Join(dir, "raft") }

// sparePath is the empty folder on which Raft stands still while its own is unusable, which thus stays as it is.
func sparePath(dir string) string { return filepath.Join(dir, "raft.spare") }

// logFiles opens, compares and rebuilds the files of a log.
type logFiles struct{ *Log }

// openRaft opens Raft's files, or spare ones if they cannot be trusted. l.damage then says why.
func (l logFiles) openRaft() error {
	if err := os.RemoveAll(sparePath(l.conf.Dir)); err != nil {
		return err
	}
	err := l.openTrustedRaft()
	if !errors.Is(err, errRaftFiles) {
		return err
	}
	l.damage = err
	l.stores, err = openStores(sparePath(l.conf.Dir), l.conf, l.book, l.dog, l.fail)
	return err
}

func (l logFiles) openTrustedRaft() (err error) {
	if l.instance.get().Damaged {
		return errRaftFiles
	}
	if l.stores, err = l.openRaftFolder(); err != nil {
		return err
	}
	if err := l.checkRaftFolder(); err != nil {
		return errors.Join(err, l.stores.close())
	}
	return nil
}

func (l logFiles) openRaftFolder() (*stores, error) {
	dir := raftPath(l.conf.Dir)
	meta := filepath.Join(dir, "wal", "wal-meta.db")
	segments, _ := filepath.Glob(filepath.Join(dir, "wal", "*.wal")) // a folder with an odd name only skips this check
	if len(segments) > 0 || exists(meta) {                           // without their list, raft-wal would delete the segments
		if err := checkBoltFile(meta); errors.Is(err, ErrDamaged) {
			return nil, blameRaftFiles(err)
		}
	}
	s, err := openStores(dir, l.conf, l.book, l.dog, l.fail)
	if err != nil {
		return nil, blameRaftFiles(err)
	}
	return s, nil
}

// logBounds are the index of the newest snapshot, and the ends of the log.
type logBounds struct {
	snapshot, first, last uint64
	configuration         raft.Configuration // of the snapshot
}

func (b logBounds) end() uint64 { return max(b.snapshot, b.last) }

func (s *stores) bounds() (b logBounds, err error) {
	list, err := s.snaps.List()
	if err != nil {
		return b, fmt.Errorf("list snapshots: %w", err)
	}
	if len(list) > 0 {
		b.snapshot, b.configuration = list[0].Index, list[0].Configuration
	}
	if b.first, err = s.disk.FirstIndex(); err != nil {
		return b, err
	}
	b.last, err = s.disk.LastIndex()
	return b, err
}

// checkRaftFolder compares Raft's files with all else that this node knows of them, and reads what Raft will read.
func (l logFiles) checkRaftFolder() (err error) {
	b, err := l.stores.bounds()
	if err != nil {
		return err
	}
	term, err := l.stores.disk.GetUint64(currentTermKey)
	if err != nil {
		return blameRaftFiles(err)
	}
	if why := l.forgotten(term, b.end()); why != "" {
		return fmt.Errorf("%w: %s", errRaftFiles, why)
	}
	return l.checkEntries(b, term)
}

func (l logFiles) checkEntries(b logBounds, term uint64) error {
	known, conf := l.instance.get(), b.configuration
	for i := b.snapshot + 1; i <= b.last; i++ {
		e, err := l.readEntry(i, l.book)
		if errors.Is(err, raft.ErrLogNotFound) || err == nil && e.Term > term {
			return fmt.Errorf("%w: entry %d is missing, or of a later term than the node", errRaftFiles, i)
		}
		if err != nil {
			return err
		}
		if e.Type == raft.LogConfiguration && i <= known.ConfigurationAt {
			conf = raft.DecodeConfiguration(e.Data)
		}
	}
	isComparable := known.ConfigurationAt >= max(b.snapshot, 1) && known.ConfigurationAt <= b.end()
	if isComparable && checksumOf(conf) != known.Configuration {
		return fmt.Errorf("%w: the configuration has changed", errRaftFiles)
	}
	return nil
}

var currentTermKey = []byte("CurrentTerm")

// forgotten says what Raft's files lack, if they have this term and end at this index.
func (l logFiles) forgotten(term, end uint64) string {
	known, applied, isEmpty := l.instance.get(), l.book.flushed.Load().index, term == 0 && end == 0
	switch {
	case end < applied:
		return fmt.Sprintf("applied up to %d, but the log ends at %d", applied, end)
	case isEmpty && l.genesis != nil:
		return "a founder has no log"
	case !l.conf.has(filesAreComparedAtStart):
		return ""
	case isEmpty && l.conf.Resumed && !l.instance.found:
		return "this instance has run before, and has no log"
	case term < known.Term:
		return fmt.Sprintf("the term was %d, and is %d", known.Term, term)
	case end < known.Applied, term == known.Term && end < known.Last:
		return fmt.Sprintf("the log reached %d, and ends at %d", max(known.Applied, known.Last), end)
	}
	return ""
}

// readEntry reads an entry from the disk, where raft-wal checks nothing. A command that b has not applied yet must
// still have the signature with which the guard let it in.
func (l logFiles) readEntry(index uint64, b *book) (_ *raft.Log, err error) {
	var e raft.Log
	err = getEntry(l.stores.disk, index, &e)
	if errors.Is(err, raft.ErrLogNotFound) {
		return nil, err
	}
	switch {
	case err != nil:
	case e.Index != index || !slices.Contains(entryTypes, e.Type):
		err = errors.New("its header is wrong")
	case e.Type == raft.LogConfiguration:
		_, err = decodeConfiguration(e.Data)
	case e.Type == raft.LogCommand && index > b.applied.Load():
		err = b.vetStored(e.Data)
	}
	if err != nil {
		return nil, blameRaftFiles(fmt.Errorf("entry %d: %w", index, err))
	}
	return &e, nil
}

var entryTypes = []raft.LogType{raft.LogCommand, raft.LogConfiguration, raft.LogNoop, raft.LogBarrier}

func getEntry(g *guardedWAL, index uint64, e *raft.Log) (err error) {
	defer recoverDamage(&err, trapFaults())
	return g.wal.GetLog(index, e)
}

// vetStored checks the payload and the signature of a command. One of a later ledger version passes unread,
// because the switch may be among the entries before it.
func (b *book) vetStored(entry []byte) error {
	n, err := ledger.DecodeEntry(entry)
	if err != nil {
		return err
	}
	members := b.roster.Load()
	if members.founded && members.realm.Version > ledger.Version {
		return nil
	}
	if c, err := ledger.DecodeCommand(n.Bytes); err == nil && c.Version > members.realm.Version {
		return nil
	}
	_, err = members.view().Vet(entry, b.check)
	return err
}

// rejoinsApart is the least time between two rejoins that nobody has ordered.
const rejoinsApart = 24 * time.Hour

func (l abstainer) rejoinedLately(s instanceState) bool {
	last := s.Repairs
	return last.RejoinedFrom != l.conf.Raft && l.conf.Clock().Sub(last.Rejoined).Abs() < rejoinsApart
}

// awaitMajority asks for a rejoin as soon as that loses nothing. Until then this node's ledger may be the only one
// with the last events, and the officers can recover the federation from it.
func (l abstainer) awaitMajority() {
	for wait := l.pollInterval(); ; wait = min(2*wait, 3*l.conf.Timing.Heartbeat) {
		select {
		case <-l.ctx.Done():
			return
		case <-time.After(wait):
		}
		l.Learn()
		if l.abstention() != Damaged || !l.majorityHoldsAll() {
			continue
		}
		err := l.instance.update(func(s *instanceState) { s.Repairs.Rejoined, s.Repairs.RejoinedFrom = l.conf.Clock(), l.conf.Raft })
		if err != nil {
			l.log.Warn("the node does not rejoin while it cannot note that", "err", err)
			continue
		}
		l.fail(fmt.Errorf("%w: %w", ErrRejoin, errRaftFiles))
		return
	}
}

// majorityHoldsAll reports whether a leader has a majority, which this node is no part of, and all of its events.
// Members compare only the newest event. If the histories differ further back, the witness stops the next instance.
func (l abstainer) majorityHoldsAll() bool {
	events := l.book.flushed.Load().event
	if w := l.pendingWitness(); w != nil {
		events = max(events, w.event)
	}
	if _, isSuperseded, _ := Superseded(l.conf.Dir); isSuperseded || l.conf.Forward == nil {
		return false
	}
	for _, code := range l.knownPeers() {
		ctx, cancel := context.WithTimeout(l.ctx, l.conf.Timing.RPC)
		at, err := l.conf.Forward.ReadIndex(ctx, string(code))
		cancel()
		if err == nil {
			return at.Event >= events && !slices.Contains(l.others.divergentPeers(), string(code))
		}
	}
	return false
}
