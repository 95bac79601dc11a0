package folder

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/letter"
	"serasi/node/search"
	"serasi/node/store"
	"serasi/node/vault"
)

// A restored node leaves out more numbers than a balai gives between two backups.
// Papers with those numbers may be out, and no number may be given twice.
const (
	skippedCases   = 1000 // of a year
	skippedLetters = 100  // of each register
)

// Restore fills an empty folder from a backup, which the recovery key opens, and
// returns the folder open, with all access suspended. A daily backup must be an *os.File beside its documents.
func Restore(ctx context.Context, cfg Config, backup io.Reader, recovery string) (*Folder, error) {
	f, err := unlock(cfg, "make new keys")
	if err != nil {
		return nil, err
	}
	info, err := store.RestoreWith(ctx, f.storeConfig(nil), backup, recovery, documentsBeside(backup))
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
	err := f.DB.View(func(tx casework.Tx) error {
		_, err := tx.Get(table.Settings, casework.NodeOwner, store.RestoredID, &restored)
		account, also := tx.Last(table.Users, casework.NodeOwner)
		cut = !restored.At.IsZero() && account != "" && access.NotSuspended(tx) == nil
		return errors.Join(err, also)
	})
	if err != nil || !cut {
		return err
	}
	return f.finishRestore(context.Background(), access.AfterBackup, restored.Backup)
}

// suspend also forgets the old disk. Else the first start would find a copy, and replace the links.
func (f *Folder) suspend(ctx context.Context, cause string, known time.Time) error {
	return f.DB.Update(ctx, func(tx casework.Tx) (err error) {
		f.ReviewCodes, err = f.Trail().Suspend(tx, cause, known)
		return errors.Join(err, tx.Delete(table.Settings, casework.NodeOwner, diskID))
	})
}

func (f *Folder) skipNumbers(ctx context.Context) error {
	if err := f.identify(); err != nil {
		return err
	}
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
	_, err = cases.LostDocuments().MarkLostDocuments(ctx, f.DB.HasBlob)
	return err
}

// scratchRoot is a random root key. Unlike a passphrase it needs no stretching, which takes 64 MiB.
type scratchRoot string

func (r scratchRoot) Root() ([]byte, error) { return []byte(r), nil }
func (scratchRoot) String() string          { return "memory" }

// TryRestore restores a backup into the scratch folder cfg.Dir, under a root key
// that exists only in memory, and returns when the backup was made.
func TryRestore(ctx context.Context, cfg Config, backup io.Reader, recovery string) (made time.Time, err error) {
	if err := os.Mkdir(filepath.Join(cfg.Dir, "kek"), 0o700); err != nil {
		return made, err
	}
	cfg.Log = nil
	f := Unopened(cfg)
	f.Vault, err = vault.Open(filepath.Join(cfg.Dir, "kek"), scratchRoot(rand.Text()))
	if err != nil {
		return made, fmt.Errorf("make keys for the test: %w", err)
	}
	documents := store.SnapshotDocuments{Find: documentsBeside(backup).Find, VerifyOnly: true}
	info, err := store.RestoreWith(ctx, f.storeConfig(nil), backup, recovery, documents)
	return info.Made, err
}
