package datadir

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/cases/letter"
	"serasi/node/cases/search"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
)

// A restored node leaves out more numbers than a balai gives between two backups.
// Papers with those numbers may be out, and no number may be given twice.
const (
	skippedCases   = 1000 // of a year
	skippedLetters = 100  // of each register
)

// LoadBackup fills an empty folder from a backup, which the recovery key opens, and
// returns the folder open, with all access suspended. A daily backup must be an *os.File beside its documents.
func LoadBackup(ctx context.Context, cfg Config, backup io.Reader, recovery string) (*Folder, error) {
	f, err := unlock(cfg, "make new keys")
	if err != nil {
		return nil, err
	}
	info, err := store.Restore(ctx, f.storeConfig(nil), backup, recovery, documentsBeside(backup))
	if err != nil {
		return nil, err
	}
	return f.open(nil, func() error { return f.finishRestore(ctx, access.AfterBackup, info.Made) })
}

// finishRestore suspends access last, so that the next start can tell whether it got through.
func (f *Folder) finishRestore(ctx context.Context, cause string, made time.Time) error {
	if err := f.skipNumbers(ctx); err != nil {
		return fmt.Errorf("skip numbers that may have been given: %w", err)
	}
	if err := f.markLostDocuments(ctx); err != nil { // the running node looks again
		f.Log.Warn("not all lost documents are marked", "err", err)
	}
	if err := f.suspend(ctx, cause, made); err != nil {
		return fmt.Errorf("suspend access: %w", err)
	}
	return nil
}

// finishCutRestore is for a store that was restored, has accounts, and is not suspended at its first start.
func (f *Folder) finishCutRestore() error {
	var restored store.Restored
	var cut bool
	err := f.DB.View(func(tx domain.Tx) error {
		_, err := store.RestoredRow.Get(tx, &restored)
		account, also := tx.Last(table.Users, domain.NodeOwner)
		cut = !restored.At.IsZero() && account != "" && access.NotSuspended(tx) == nil
		return errors.Join(err, also)
	})
	if err != nil || !cut {
		return err
	}
	return f.finishRestore(context.Background(), access.AfterBackup, restored.Backup)
}

// suspend also forgets the old disk. Otherwise NoticeCopy would take the restored folder for
// a copied one at its first start, suspend access again, and so void the links of the review.
func (f *Folder) suspend(ctx context.Context, cause string, known time.Time) error {
	return f.DB.Update(ctx, func(tx domain.Tx) (err error) {
		f.ReviewCodes, err = f.Trail().Suspend(tx, cause, known)
		if err != nil {
			return err
		}
		return diskRow.Delete(tx)
	})
}

func (f *Folder) skipNumbers(ctx context.Context) error {
	if err := f.identify(); err != nil {
		return err
	}
	return f.SkipNumbers(ctx)
}

// SkipNumbers leaves out the numbers of cases and letters that missing work may have used. The node may be running.
func (f *Folder) SkipNumbers(ctx context.Context) error {
	cases, err := caseload.New(f.CaseConfig(search.New()))
	if err != nil {
		return err
	}
	const why = "perhaps given after the backup from which this node was restored"
	if err := cases.SkipNumbers(ctx, skippedCases, why); err != nil {
		return err
	}
	letters, err := letter.New(f.LetterConfig())
	if err != nil {
		return err
	}
	return letters.SkipNumbers(ctx, skippedLetters, why)
}

func (f *Folder) markLostDocuments(ctx context.Context) error {
	cases, err := caseload.New(f.CaseConfig(search.New()))
	if err != nil {
		return err
	}
	absent, unread := lostdocs.Absent(ctx, f.DB, f.DB.HasBlob)
	f.MissingDocuments = len(slices.DeleteFunc(absent, func(d lostdocs.AbsentDocument) bool { return d.Known }))
	_, err = cases.LostDocuments().MarkLostDocuments(ctx, f.DB.HasBlob)
	return errors.Join(unread, err)
}

// scratchRoot is a random root key. Unlike a passphrase it needs no stretching, which takes 64 MiB.
type scratchRoot string

func (r scratchRoot) Root() ([]byte, error) { return []byte(r), nil }
func (scratchRoot) String() string          { return "memory" }

// Tried is what a test restore found.
type Tried struct {
	Made      time.Time
	Lacks     *store.Damage // the rows that the node had lost by then
	Documents int           // that rows name, and that the backup does not have
}

// TryRestore restores a backup into the scratch folder cfg.Dir, under a root key that exists only in memory.
// Unless look is nil, it may read the restored folder.
func TryRestore(ctx context.Context, cfg Config, backup io.Reader, recovery string, look func(*Folder) error) (tried Tried, err error) {
	if err := os.Mkdir(filepath.Join(cfg.Dir, "kek"), 0o700); err != nil {
		return tried, err
	}
	cfg.Log = nil
	f := Unopened(cfg)
	f.Vault, err = vault.Open(filepath.Join(cfg.Dir, "kek"), scratchRoot(rand.Text()))
	if err != nil {
		return tried, fmt.Errorf("make keys for the test: %w", err)
	}
	verified, find := map[string]bool{}, documentsBeside(backup).Find
	documents := store.SnapshotDocuments{VerifyOnly: true}
	if find != nil {
		documents.Find = func(name string, take func(io.Reader) (bool, error)) error {
			verified[name] = true // or else the restore fails
			return find(name, take)
		}
	}
	info, err := store.Restore(ctx, f.scratchConfig(cfg.Dir), backup, recovery, documents)
	if err != nil {
		return tried, err
	}
	db, err := store.Open(f.scratchConfig(cfg.Dir))
	if err != nil {
		return tried, err
	}
	absent, err := lostdocs.Absent(ctx, db, func(name string) bool { return verified[name] || db.HasBlob(name) })
	if err == nil && look != nil {
		err = f.lookInto(db, look)
	}
	return Tried{Made: info.Made, Lacks: info.Lacks, Documents: len(absent)}, errors.Join(err, db.Close())
}

func (f *Folder) lookInto(db *store.DB, look func(*Folder) error) (err error) {
	f.DB = db
	if f.ID, err = f.Identity(); err != nil {
		return err
	}
	return look(f)
}

// scratchConfig is that of a store that is only read, and then removed.
func (f *Folder) scratchConfig(dir string) store.Config {
	c := f.storeConfig(nil)
	c.Dir, c.Ballast, c.Journal, c.Mmap = dir, -1, 1<<16, -1
	return c
}
