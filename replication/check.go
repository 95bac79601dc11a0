package replication

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"

	"serasi/replication/ledger"
)

// A node has its history twice: as events in ledger.db, and as Raft's snapshot and log. Replaying them is its own
// evidence. What other members say only makes it look.

// errRows means that the events are whole, and rows that follow from them are not.
var errRows = fmt.Errorf("%w: stored rows differ from what the events give", ErrDamaged)

// trapFaults turns a read beyond the end of a mapped file into a panic, and returns the earlier setting.
func trapFaults() bool { return debug.SetPanicOnFault(true) }

// recoverDamage turns a panic into an error, because bbolt and the ledger report damage that way. Defer it.
func recoverDamage(err *error, trapped bool) {
	debug.SetPanicOnFault(trapped)
	if p := recover(); p != nil {
		*err = fmt.Errorf("%w: %v", ErrDamaged, p)
	}
}

// isDamage tells a file that is wrong, missing or unreadable from a machine that is out of space, rights or memory.
func isDamage(err error) bool {
	var errno syscall.Errno
	return !errors.As(err, &errno) || errno == syscall.ENOENT || errno == syscall.EIO
}

func suspectPath(dir string) string { return filepath.Join(dir, "suspect") }

// RequestRepair has the node in dir check its ledger and repair it: within a minute if it runs, and else at its start.
func RequestRepair(dir string) error { return os.WriteFile(suspectPath(dir), nil, 0o600) }

func isRepairRequested(dir string) bool {
	_, err := os.Stat(suspectPath(dir))
	return err == nil
}

// A checker looks for damage while a log runs.
type checker struct{ *Log }

// suspectDamage has the ledger checked soon. It never waits.
func (l checker) suspectDamage() {
	select {
	case l.suspicion <- struct{}{}:
	default:
	}
}

// checkEvery bounds how often suspicions make a node replay its history, because any member can raise one.
const checkEvery = time.Hour

func (l checker) runChecker() {
	for {
		select {
		case <-l.ctx.Done():
			return
		case <-l.suspicion:
		}
		if err := l.Check(l.ctx); err != nil && l.ctx.Err() == nil {
			l.log.Error("checking the ledger", "err", err)
		}
		select {
		case <-l.ctx.Done():
			return
		case <-l.requested:
			l.suspectDamage()
		case <-time.After(checkEvery):
		}
	}
}

// followRepairRequest starts a check at once if a person has asked for one.
func (l checker) followRepairRequest() {
	if !isRepairRequested(l.conf.Dir) {
		return
	}
	l.suspectDamage()
	select {
	case l.requested <- struct{}{}:
	default:
	}
}

// Check replays this node's history, and compares the result with the stored rows and with Raft's files. It needs
// as much free space as ledger.db. If that file is damaged, the error wraps ErrDamaged and the log stops with
// ErrRestart: the next Open rebuilds it. Damage in applied entries of Raft's log is replaced by a new snapshot.
func (l *Log) Check(ctx context.Context) (err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(l.ctx, cancel)()
	select {
	case l.checking <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { <-l.checking }()
	if l.checks.hasFailed() {
		return nil // the next Open looks at the files
	}
	scratch := scratchPath(l.conf.Dir)
	if err := os.MkdirAll(scratch, 0o700); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	at, err := l.checks.checkBook(ctx, scratch)
	if err == nil && !l.instance.get().Damaged {
		err = l.checks.checkRaftFiles(ctx, scratch, at)
	}
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case errors.Is(err, ErrDamaged):
		l.fail(err)
	case err == nil:
		err = ignore(os.Remove(suspectPath(l.conf.Dir)), os.ErrNotExist)
	}
	return err
}

func scratchPath(dir string) string { return filepath.Join(dir, "check") }

func (l checker) checkBook(ctx context.Context, scratch string) (at mark, err error) {
	defer recoverDamage(&err, trapFaults())
	l.book.turn <- struct{}{} // so that no snapshot exchanges the file between the two
	file, errFile := os.Open(l.book.path)
	tx, errTx := l.book.begin()
	<-l.book.turn
	if errFile == nil {
		defer func() { _ = file.Close() }() // it is only read
	}
	if errTx != nil {
		return at, errTx
	}
	defer func() { _ = tx.Rollback() }() // it only reads
	if errors.Is(errFile, os.ErrNotExist) {
		return at, fmt.Errorf("%w: ledger.db is gone", ErrDamaged)
	}
	if errFile != nil {
		return at, errFile
	}
	if err := checkPages(file, tx); err != nil {
		return at, err
	}
	_, err = replayBook(ctx, tx, scratch, func(replayed *bbolt.Tx) error { return compareRows(tx, replayed) })
	return readMark(tx), err
}

// replayBook replays the events of tx into a file in scratch, as if they came from a stranger, and shows that file
// to look. The error wraps ErrDamaged if they are no true history.
func replayBook(ctx context.Context, tx *bbolt.Tx, scratch string, look func(*bbolt.Tx) error) (h ledger.SnapshotHeader, err error) {
	path := filepath.Join(scratch, "replay.db")
	if err := os.RemoveAll(path); err != nil {
		return h, err
	}
	options := bookOptions()
	options.NoSync, options.InitialMmapSize = true, 0 // nobody needs it after a crash
	into, err := bbolt.Open(path, 0o600, options)
	if err != nil {
		return h, fmt.Errorf("create the replay: %w", err)
	}
	defer func() { err = errors.Join(err, into.Close(), os.Remove(path)) }()
	if err := into.Update(func(tx *bbolt.Tx) error { return layOut(tx, nil) }); err != nil {
		return h, err
	}
	history, stop := historyOf(tx)
	defer stop()
	slots := new(custodySlots)
	replay := ledger.Replay{Each: onAllCores, Update: func(f func(ledger.KV) error) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		return writeRows(into, slots, f)
	}}
	h, err = replay.Read(history)
	if errors.Is(err, ledger.ErrSnapshot) {
		return h, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	if err != nil {
		return h, err
	}
	stop()
	return h, into.View(look)
}

// historyOf streams the events of tx as a snapshot. Nobody else may use tx until stop has returned.
func historyOf(tx *bbolt.Tx) (history io.Reader, stop func()) {
	out, in := io.Pipe()
	done := make(chan struct{})
	go func() { // ends when out is closed, at the latest
		defer close(done)
		in.CloseWithError(writeHistory(tx, in))
	}()
	return out, func() {
		_ = out.Close()
		<-done
	}
}

func (b *book) writeHistory(w io.Writer) error {
	return b.view(func(tx *bbolt.Tx) error { return writeHistory(tx, w) })
}

// writeHistory takes nothing from rows that are derived, so that damage in them does not spoil the events.
func writeHistory(tx *bbolt.Tx, w io.Writer) (err error) {
	defer recoverDamage(&err, trapFaults())
	index, term := readApplied(tx)
	return viewOnce(tx).WriteEvents(w, index, term)
}

func compareRows(stored, replayed *bbolt.Tx) error {
	want, err := digestRows(replayed)
	if err != nil {
		return err
	}
	if got, err := digestRows(stored); err != nil || got != want {
		return errRows
	}
	return nil
}

func digestRows(tx *bbolt.Tx) (digest ledger.Hash, err error) {
	defer recoverDamage(&err, trapFaults())
	rows, sum := readerOn(tx, new(custodySlots)), sha256.New()
	rows.loadCustody()
	for kind := range 256 {
		rows.Scan([]byte{byte(kind)}, nil, func(k, v []byte) bool {
			sum.Write(be(uint64(len(k)), uint64(len(v))))
			sum.Write(k)
			sum.Write(v)
			return true
		})
	}
	return ledger.Hash(sum.Sum(nil)), nil
}

// checkRaftFiles compares a whole ledger.db with what Raft's files give. A row that was wrong for a while may have
// made this node refuse a command. Two records that differ do not say which is right, so a member must contradict.
func (l checker) checkRaftFiles(ctx context.Context, scratch string, at mark) error {
	replayed, err := l.files.replayRaft(ctx, filepath.Join(scratch, "raft.db"), at.index)
	switch {
	case errors.Is(err, errRaftFiles) && ctx.Err() == nil:
		l.log.Error("Raft's files are damaged; a new snapshot replaces them", "err", err)
		return l.compactLog(ctx)
	case errors.Is(err, raft.ErrLogNotFound): // a snapshot has come in between
		return nil
	case err != nil:
		return err
	}
	differs := replayed.index == at.index && replayed.head != at.head
	if differs && l.others.isContradicted() {
		return fmt.Errorf("%w: Raft's log gives other events", ErrDamaged)
	}
	return nil
}

// compactLog takes a snapshot of the whole ledger.db, and drops the log before it.
func (l checker) compactLog(ctx context.Context) error {
	usual := l.raft.ReloadableConfig()
	short := usual
	short.TrailingLogs = 1
	if err := l.raft.ReloadConfig(short); err != nil {
		return err
	}
	defer func() { _ = l.raft.ReloadConfig(usual) }() // Raft has accepted it before
	if err := l.await(ctx, l.raft.Snapshot()); err != nil {
		return fmt.Errorf("replace damaged files of Raft by a snapshot: %w", err)
	}
	l.files.noteInstance(func(s *instanceState) { s.Repairs.Rebuilt = l.conf.Clock() })
	return nil
}
