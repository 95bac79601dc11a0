package datadir

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/platform/access"
	"serasi/node/platform/store"
	"serasi/node/referrals/handoff"
)

// sourceFolder, in the data folder, holds a backup while a repair reads it.
const sourceFolder = "repairing"

// A Repair repairs the database of a stopped node in place. The ledger, the keys and the documents stay.
// Load a source, call Apply, and then Close.
type Repair struct {
	// Damaged is the folder with its database open and without an identity, if only the gaps need filling. Else it is nil.
	Damaged *Folder
	// LostCommits says that the database is whole, and only its journals lack the end.
	LostCommits bool

	folder *Folder
}

// BeginRepair examines the folder of a stopped node. The error is Conflict if nothing is lost.
func BeginRepair(cfg Config) (*Repair, error) {
	f, err := unlock(cfg, "unlock the keys")
	if err != nil {
		return nil, err
	}
	r := &Repair{folder: f}
	f.DB, err = store.Open(f.storeConfig(nil))
	switch {
	case errors.Is(err, store.ErrDamaged):
		r.LostCommits = errors.Is(err, store.ErrLostCommits)
		return r, nil
	case err != nil:
		return nil, err
	case f.DB.Damage() == nil:
		f.markForRepair(false)
		err := domain.Conflict.Because("the database is not damaged, so there is nothing to repair: start the node")
		return nil, errors.Join(err, r.Close())
	case f.DB.Damage().Unplaced:
		return r, r.closeStore()
	}
	r.Damaged = f
	return r, nil
}

func (r *Repair) closeStore() error {
	db := r.folder.DB
	if db == nil {
		return nil
	}
	r.folder.DB = nil
	return db.Close()
}

// Close closes the database, and removes the source.
func (r *Repair) Close() error { return errors.Join(r.closeStore(), os.RemoveAll(r.source().Dir)) }

func (r *Repair) source() store.Config {
	return r.folder.scratchConfig(filepath.Join(r.folder.Config.Dir, sourceFolder))
}

// LoadCopy makes the rows of the node's own copy the source.
func (r *Repair) LoadCopy(ctx context.Context, g store.Generation, recovery string) error {
	if err := os.RemoveAll(r.source().Dir); err != nil {
		return err
	}
	_, err := store.Replay(ctx, r.source(), g, recovery)
	return err
}

// LoadBackup makes the rows of a backup of this node the source.
func (r *Repair) LoadBackup(ctx context.Context, backup io.Reader, recovery string) (store.BackupInfo, error) {
	if err := os.RemoveAll(r.source().Dir); err != nil {
		return store.BackupInfo{}, err
	}
	withoutDocuments := store.SnapshotDocuments{Missing: func(int) error { return nil }}
	return store.Restore(ctx, r.source(), backup, recovery, withoutDocuments)
}

// SourceIdentity returns whose the source is.
func (r *Repair) SourceIdentity() (id Identity, err error) {
	err = r.WithSource(func(source *Folder) error {
		id, err = source.Identity()
		return err
	})
	return id, err
}

// WithSource opens the source for use. What that writes takes effect together with the source's other rows.
func (r *Repair) WithSource(use func(*Folder) error) (err error) {
	source := Unopened(r.folder.Config)
	if source.DB, err = store.Open(r.source()); err != nil {
		return err
	}
	err = use(source)
	return errors.Join(err, source.Close())
}

// Apply fills the gaps from the source, or else replaces the database with it. It returns the folder, which is open
// until Close. Unless the source is known to be current, call CatchUp next.
func (r *Repair) Apply(ctx context.Context, isCurrent bool) (_ *Folder, filled store.Filled, err error) {
	if r.Damaged == nil {
		err = store.Replace(r.folder.Config.Dir, r.source().Dir, r.folder.Clock())
	} else {
		filled, err = r.fillGaps(ctx, isCurrent)
	}
	if err != nil {
		return nil, filled, err
	}
	f, err := r.reopen()
	return f, filled, err
}

func (r *Repair) fillGaps(ctx context.Context, isCurrent bool) (store.Filled, error) {
	source, err := store.Open(r.source())
	if err != nil {
		return store.Filled{}, err
	}
	filled, err := store.FillGaps(ctx, r.folder.DB, source, !isCurrent)
	return filled, errors.Join(err, source.Close())
}

func (r *Repair) reopen() (*Folder, error) {
	if err := r.closeStore(); err != nil {
		return nil, err
	}
	NoteFailure(r.folder.Config, nil)
	f, err := r.folder.open(nil, r.folder.identify)
	if err != nil {
		r.folder.DB = nil
	}
	return f, err
}

// AcceptLostCommits is Apply without a source: the database goes on from the last commit that it has.
func (r *Repair) AcceptLostCommits(ctx context.Context) (_ *Folder, until time.Time, err error) {
	c := r.folder.storeConfig(nil)
	c.AcceptLostCommits = true
	if r.folder.DB, err = store.Open(c); err != nil {
		return nil, until, err
	}
	_ = r.folder.Setting(PulseRow, &until) // zero says that it is not known
	err = r.folder.SaveSetting(ctx, store.RestoredRow, store.Restored{Backup: until, At: r.folder.Clock().UTC()})
	if err != nil {
		return nil, until, err
	}
	f, err := r.reopen()
	return f, until, err
}

// CatchUp prepares a repaired folder that may lack work after a time: it edits no case until it has asked the ledger.
// With review, access is suspended as after a restore. If this is cut short, the next start does it with a review.
func (r *Repair) CatchUp(ctx context.Context, until time.Time, review bool) error {
	f := r.folder
	if err := f.skipNumbers(ctx); err != nil {
		return err
	}
	return f.DB.Update(ctx, func(tx domain.Tx) (err error) {
		if err := store.RestoredRow.Delete(tx); err != nil {
			return err
		}
		if review {
			f.ReviewCodes, err = f.Trail().Suspend(tx, access.AfterBackup, until)
		} else {
			err = restorestate.AddGap(tx, restorestate.Gap{From: until, To: f.Clock().UTC()})
		}
		if err != nil {
			return err
		}
		return handoff.MarkCopied(tx)
	})
}
