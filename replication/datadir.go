package replication

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"serasi/replication/internal/disk"
	"serasi/replication/internal/fsm"
	"serasi/replication/internal/instance"
	"serasi/replication/internal/storage"
	"serasi/replication/ledger"
)

func raftPath(dir string) string { return filepath.Join(dir, "raft") }

// sparePath is the empty folder on which Raft stands still while its own is unusable, which thus stays as it is.
func sparePath(dir string) string { return filepath.Join(dir, "raft.spare") }

// dataDir opens the files of the state machine and of Raft, checks them against each other, and repairs them.
type dataDir struct {
	conf        Config
	storeConfig storage.Config
	fsm         *fsm.FSM
	tracker     *instance.Tracker

	genesis  *ledger.Signed // of a founder; proposed until it has happened
	founders []Introduced   // by that genesis
	damage   error          // why Raft's files are spare ones
}

func (d *dataDir) openFSM() error {
	if err := d.fsm.RemoveLeftovers(); err != nil {
		return err
	}
	if err := os.RemoveAll(scratchPath(d.conf.Dir)); err != nil {
		return err
	}
	isNewcomer := !d.fsm.Exists() && !disk.Exists(raftPath(d.conf.Dir))
	if isNewcomer {
		if err := d.fsm.Create(nil); err != nil {
			return err
		}
	}
	if !isRepairRequested(d.conf.Dir) {
		if err := d.openIntactFSM(); !errors.Is(err, ErrDamaged) {
			return err
		}
	}
	if err := d.rebuildFSM(nil); err != nil {
		return err
	}
	return d.openIntactFSM()
}

// openIntactFSM opens ledger.db, and reads a founder's genesis.
func (d *dataDir) openIntactFSM() error {
	if err := d.fsm.Open(); err != nil {
		return err
	}
	genesis, ch, err := d.fsm.Genesis()
	if err != nil {
		return errors.Join(err, d.fsm.Close())
	}
	d.genesis = genesis
	for _, f := range ch.Founders {
		d.founders = append(d.founders, Introduced{f.Code, f.Raft, true})
	}
	return nil
}

// openRaft opens Raft's files, or spare ones if they cannot be trusted. The field damage then says why.
func (d *dataDir) openRaft() (*storage.Store, error) {
	if err := os.RemoveAll(sparePath(d.conf.Dir)); err != nil {
		return nil, err
	}
	store, err := d.openTrustedRaft()
	if !errors.Is(err, storage.ErrUnusable) {
		return store, err
	}
	d.damage = err
	return storage.Open(sparePath(d.conf.Dir), d.storeConfig)
}

func (d *dataDir) openTrustedRaft() (*storage.Store, error) {
	store, err := d.openRaftFolder()
	if err != nil {
		return nil, err
	}
	if err := d.checkRaftFolder(store); err != nil {
		return nil, errors.Join(err, store.Close())
	}
	return store, nil
}

func (d *dataDir) openRaftFolder() (*storage.Store, error) {
	if d.tracker.State().Damaged {
		return nil, storage.ErrUnusable
	}
	return storage.OpenChecked(raftPath(d.conf.Dir), d.storeConfig)
}

// checkRaftFolder compares Raft's files with all else that this node knows of them, and reads what Raft will read.
func (d *dataDir) checkRaftFolder(store *storage.Store) error {
	b, err := store.Bounds()
	if err != nil {
		return err
	}
	term, err := store.WAL.Term()
	if err != nil {
		return storage.AsUnusable(err)
	}
	if why := d.forgotten(term, b.End()); why != "" {
		return fmt.Errorf("%w: %s", storage.ErrUnusable, why)
	}
	known := d.tracker.State()
	return store.CheckEntries(b, term, storage.ConfigurationSum{Index: known.ConfigurationAt, Sum: known.Configuration}, d.fsm.VetStored)
}

// forgotten says what Raft's files lack, if they have this term and end at this index.
func (d *dataDir) forgotten(term, end uint64) string {
	known, applied, isEmpty := d.tracker.State(), d.fsm.Flushed().Index, term == 0 && end == 0
	switch {
	case end < applied:
		return fmt.Sprintf("applied up to %d, but the log ends at %d", applied, end)
	case isEmpty && d.genesis != nil:
		return "a founder has no log"
	case !d.tracker.Has(instance.FilesAreComparedAtStart):
		return ""
	case isEmpty && d.conf.Resumed && !d.tracker.HasRun():
		return "this instance has run before, and has no log"
	case term < known.Term:
		return fmt.Sprintf("the term was %d, and is %d", known.Term, term)
	case end < known.Applied, term == known.Term && end < known.Last:
		return fmt.Sprintf("the log reached %d, and ends at %d", max(known.Applied, known.Last), end)
	}
	return ""
}
