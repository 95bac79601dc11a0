package backup

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"serasi/node/platform/docarchive"
	"serasi/node/platform/durable"
	"serasi/node/platform/store"
	"serasi/node/server/datadir"
)

// untestedName is the name of a new backup until it is complete and, if a test is due, has passed it.
const untestedName = ".untested"

// A repository is the node's folder of daily backups: one snapshot for each, and the documents that they share.
// One goroutine uses it at a time.
type repository struct{ *datadir.Folder }

// AddDaily prunes and makes an untested daily backup, for a benchmark. No node may run on the folder.
func AddDaily(ctx context.Context, f *datadir.Folder, recipient string) error {
	daily := repository{f}
	if err := daily.prune(ctx, true); err != nil {
		return err
	}
	_, err := daily.add(ctx, recipient, false)
	return err
}

func (r repository) dir() string { return filepath.Join(r.Config.Dir, "backups") }

func (r repository) nameOf(made time.Time, incomplete bool) string {
	tag := "-"
	if incomplete {
		tag = incompleteTag
	}
	return string(r.ID.Code) + tag + made.Format(backupName) + ".age"
}

// add makes a backup, and returns how many documents are damaged. With test it first checks the earlier
// files, and keeps the backup only if it restores with a second key that exists only in memory.
func (r repository) add(ctx context.Context, recipient string, test bool) (damaged int, err error) {
	if err := os.MkdirAll(r.dir(), 0o700); err != nil {
		return 0, err
	}
	known := r.checksums()
	var testKey string
	if test {
		extra, identity, err := store.TrialKey(recipient)
		if err != nil {
			return 0, err
		}
		if err := r.scrub(ctx, known); err != nil {
			return 0, err
		}
		recipient, testKey = recipient+"\n"+extra, identity
	}
	untested, sum := filepath.Join(r.dir(), untestedName), sha256.New()
	defer func() { _ = os.Remove(untested) }() // removeLeftovers tries again
	info, err := r.write(ctx, untested, recipient, sum)
	if err != nil {
		return 0, err
	}
	if test {
		if _, err := Try(ctx, r.Config, untested, testKey, nil); err != nil {
			return 0, fmt.Errorf("the new backup does not restore: %w", err)
		}
	}
	name := r.nameOf(info.Made, info.Lacks != nil)
	if stat, err := os.Stat(untested); err == nil { // "ls -t" must list it before a pack of the same clock tick
		_ = os.Chtimes(untested, time.Time{}, stat.ModTime().Add(time.Microsecond))
	}
	if err := durable.Rename(untested, filepath.Join(r.dir(), name)); err != nil {
		return 0, err
	}
	known[name] = sum.Sum(nil)
	return info.Damaged, r.saveChecksums(known)
}

func (r repository) scrub(ctx context.Context, known checksums) error {
	inPacks, err := docarchive.Scrub(ctx, r.dir())
	if err != nil {
		return err
	}
	inBackups, err := r.removeDamaged(ctx, known)
	if inPacks || inBackups {
		r.NoteRepair("backups")
	}
	return err
}

// write makes the documents durable before the snapshot that names them. It also writes the snapshot to sum.
func (r repository) write(ctx context.Context, path, recipients string, sum io.Writer) (info store.BackupInfo, err error) {
	archive, err := docarchive.Open(r.dir())
	if err != nil {
		return info, err
	}
	documents := &docarchive.Writer{Archive: archive}
	defer documents.Discard()
	if err := r.checkRoom(documents); err != nil {
		return info, err
	}
	err = durable.Write(path, func(w io.Writer) error {
		info, err = r.DB.Snapshot(ctx, io.MultiWriter(w, sum), recipients, documents)
		return err
	})
	return info, err
}

// checkRoom refuses to copy documents that would fill the disk, because a full disk stops casework.
func (r repository) checkRoom(archive store.DocumentArchive) error {
	needed, err := r.DB.BytesToArchive(archive)
	if err != nil {
		return err
	}
	free, _, unknown := datadir.SystemOf(r.Config).Room(r.dir())
	if unknown == nil && free < needed+r.DB.Stats().MinFree {
		return fmt.Errorf("the backup needs %d MiB for new documents: %w", needed>>20, syscall.ENOSPC)
	}
	return nil
}

// surplus lists the backups that have been kept long enough.
func (r repository) surplus(clockConfirmed bool) ([]File, error) {
	files, err := List(r.Config.Dir)
	return surplus(files, r.LocalTime(), clockConfirmed), err
}

// prune removes old backups, and then the documents that only they needed.
func (r repository) prune(ctx context.Context, clockConfirmed bool) error {
	if _, err := os.Stat(r.dir()); errors.Is(err, os.ErrNotExist) {
		return nil
	}
	old, err := r.surplus(clockConfirmed)
	for _, file := range old {
		err = errors.Join(err, os.Remove(file.File))
	}
	// An old backup that could not be removed does not keep the rest from making room.
	leftoversErr := r.removeLeftovers()
	documentsErr := r.pruneDocuments(ctx)
	return errors.Join(err, leftoversErr, documentsErr)
}

func (r repository) pruneDocuments(ctx context.Context) error {
	if err := durable.SyncDir(r.dir()); err != nil { // a removed backup must not return without its documents
		return err
	}
	files, err := List(r.Config.Dir)
	if err != nil {
		return err
	}
	names := make([]string, len(files))
	for i, file := range files {
		names[i] = filepath.Base(file.File)
	}
	return docarchive.Prune(ctx, r.dir(), names, r.DB.HasBlob)
}

// removeLeftovers removes the files of backups that a crash ended, also under earlier releases.
func (r repository) removeLeftovers() error {
	entries, err := os.ReadDir(r.dir())
	for _, e := range entries {
		name := e.Name()
		ofEarlierRelease := strings.HasPrefix(name, string(r.ID.Code)+"-") && strings.HasSuffix(name, "Z.age.part")
		if ofEarlierRelease || name == untestedName || durable.IsUnfinished(name) {
			err = errors.Join(err, os.Remove(filepath.Join(r.dir(), name)))
		}
	}
	return err
}
