package backup

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"serasi/node/platform/docarchive"
	"serasi/node/platform/durable"
	"serasi/node/platform/schedule"
)

// markerName is the file that shows a folder to be a node's second copy.
const markerName = ".second-copy-1.json"

type marker struct {
	Balai     string            `json:"balai"`
	Tested    time.Time         `json:"tested,omitzero"`
	Checksums map[string][]byte `json:"checksums"` // SHA-256 of each backup, by name
}

// The reasons for which the node leaves the second folder alone.
var (
	errCopyMissing    = errors.New("the folder for the second copy is missing")
	errCopyUnprepared = errors.New("the disk has no folder for this balai")
	errCopySameDisk   = errors.New("the folder is on the system disk, or on that of the data")
	errCopyForeign    = errors.New("the folder holds files that this node did not write")
)

// A secondCopy is the daily backups on another disk. It follows the node's own folder, and also keeps the backups
// of a lost machine until they expire. One goroutine uses it, and the node's own folder may change meanwhile.
//
// The admin creates its folder on the disk, and the node never does. An empty mount point therefore stays empty.
type secondCopy struct {
	source   repository
	dir      string
	isApart  func(dir string) bool // dir is on a disk of its own
	marker   marker                // of the disk that is there now
	upToDate string                // the day and the files of both folders after the last complete update
}

func newSecondCopy(source repository) *secondCopy {
	return &secondCopy{
		source: source,
		dir:    filepath.Join(source.Config.BackupCopy, "serasi-"+string(source.ID.Code)),
		isApart: func(dir string) bool {
			return source.Config.IsRehearsal() || thisMachine.isApart(dir, source.Config.Dir, "/")
		},
	}
}

// update brings the copy up to date, and tests it once a week.
func (c *secondCopy) update(ctx context.Context, clockConfirmed bool) error {
	if err := c.claim(); err != nil {
		return err
	}
	now := c.source.LocalTime()
	wanted := now.Format(time.DateOnly) + describeFiles(c.source.dir())
	if c.upToDate == wanted+describeFiles(c.dir) {
		return nil
	}
	originals, err := List(c.source.Config.Dir) // before the documents are read, which then include all that these name
	if err != nil || len(originals) == 0 {
		return err
	}
	if err := c.prune(ctx, originals, clockConfirmed); err != nil { // first, to make room
		return err
	}
	if err := c.fill(ctx, originals); err != nil {
		return err
	}
	if schedule.IsDue(c.marker.Tested, now, int(proveEvery/day)) {
		if err := c.repair(ctx, originals); err != nil {
			return err
		}
		c.marker.Tested = now.UTC()
	}
	if err := c.prune(ctx, originals, clockConfirmed); err != nil { // what was the newest may have expired
		return err
	}
	if err := c.saveMarker(); err != nil {
		return err
	}
	c.upToDate = wanted + describeFiles(c.dir)
	return nil
}

// describeFiles changes when a file of dir comes, goes or is rewritten. It spares a slow disk the reading of all packs.
func describeFiles(dir string) string {
	var text strings.Builder
	entries, _ := os.ReadDir(dir) // the update reports an unreadable folder
	for _, e := range entries {
		if info, err := e.Info(); err == nil {
			fmt.Fprintln(&text, e.Name(), info.Size())
		}
	}
	return text.String()
}

// claim reads the marker of the folder. It marks an empty folder, and refuses every other.
func (c *secondCopy) claim() error {
	c.marker = marker{Balai: string(c.source.ID.Code), Checksums: map[string][]byte{}}
	if _, err := os.Stat(filepath.Dir(c.dir)); err != nil {
		return fmt.Errorf("%w: %w", errCopyMissing, err)
	}
	entries, err := os.ReadDir(c.dir)
	if errors.Is(err, fs.ErrNotExist) {
		return errCopyUnprepared
	}
	if err != nil {
		return err
	}
	if !c.isApart(c.dir) {
		return errCopySameDisk
	}
	if !slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return !durable.IsUnfinished(e.Name()) }) {
		return c.saveMarker()
	}
	text, err := os.ReadFile(filepath.Join(c.dir, markerName))
	if errors.Is(err, fs.ErrNotExist) {
		return errCopyForeign
	}
	if err != nil {
		return err
	}
	var found marker
	if json.Unmarshal(text, &found) != nil { // damaged: the backups are copied again
		return c.saveMarker()
	}
	if found.Balai != c.marker.Balai {
		return errCopyForeign
	}
	c.marker.Tested = found.Tested
	maps.Copy(c.marker.Checksums, found.Checksums)
	return nil
}

func (c *secondCopy) saveMarker() error {
	text, err := json.Marshal(c.marker)
	if err != nil {
		return err
	}
	return durable.WriteFile(filepath.Join(c.dir, markerName), text, 0o600)
}

// list returns the node's backups in the copy, the newest first.
func (c *secondCopy) list() ([]File, error) {
	files, err := listFolder(c.dir)
	return slices.DeleteFunc(files, func(f File) bool { return filepath.Base(f.File) != c.source.nameOf(f.Made, f.Incomplete) }), err
}

func (c *secondCopy) pathOf(original File) string {
	return filepath.Join(c.dir, filepath.Base(original.File))
}

// prune removes expired backups, and the documents that the node's own folder has dropped. A backup
// that only the copy has, as after a restore, keeps its documents.
func (c *secondCopy) prune(ctx context.Context, originals []File, clockConfirmed bool) error {
	copies, err := c.list()
	if err != nil {
		return err
	}
	expired := surplus(copies, c.source.LocalTime(), clockConfirmed)
	var onlyHere []string
	for _, file := range copies {
		switch {
		case slices.ContainsFunc(originals, func(original File) bool { return c.pathOf(original) == file.File }):
		case slices.Contains(expired, file):
			if err := os.Remove(file.File); err != nil {
				return err
			}
			delete(c.marker.Checksums, filepath.Base(file.File))
		default:
			onlyHere = append(onlyHere, filepath.Base(file.File))
		}
	}
	if err := c.removeUnfinished(); err != nil {
		return err
	}
	if err := durable.SyncDir(c.dir); err != nil { // a removed backup must not return without its documents
		return err
	}
	archive, err := docarchive.Open(c.source.dir())
	if err != nil {
		return err
	}
	return docarchive.Prune(ctx, c.dir, onlyHere, func(document string) bool {
		_, archived := archive.Size(document)
		return archived || c.source.DB.HasBlob(document) // the node's own pack may be damaged
	})
}

func (c *secondCopy) removeUnfinished() error {
	entries, err := os.ReadDir(c.dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if !durable.IsUnfinished(e.Name()) {
			continue
		}
		if err := os.Remove(filepath.Join(c.dir, e.Name())); err != nil {
			return err
		}
	}
	return nil
}

// fill copies the documents that are missing, and only then the backups that name them.
func (c *secondCopy) fill(ctx context.Context, originals []File) error {
	source, err := docarchive.Open(c.source.dir())
	if err != nil {
		return err
	}
	archive, err := docarchive.Open(c.dir)
	if err != nil {
		return err
	}
	documents := &docarchive.Writer{Archive: archive}
	defer documents.Discard()
	if err := documents.CopyFrom(ctx, source); err != nil {
		return err
	}
	for _, original := range originals {
		info, err := os.Stat(c.pathOf(original))
		if err == nil && info.Mode().IsRegular() && c.marker.Checksums[info.Name()] != nil {
			continue
		}
		if err := c.copyBackup(ctx, original); err != nil {
			return err
		}
	}
	return nil
}

var errDamagedOriginal = errors.New("the backup has changed since it was made")

// copyBackup copies one backup, reads it back, and notes its checksum.
func (c *secondCopy) copyBackup(ctx context.Context, original File) error {
	written := sha256.New()
	err := durable.Write(c.pathOf(original), func(w io.Writer) error {
		if err := readInto(ctx, io.MultiWriter(w, written), original.File); err != nil {
			return err
		}
		if want := c.source.checksums()[filepath.Base(original.File)]; want != nil && !bytes.Equal(want, written.Sum(nil)) {
			return errDamagedOriginal
		}
		return nil
	})
	if errors.Is(err, errDamagedOriginal) { // the weekly check removes it
		c.source.Log.Warn("a damaged backup is not copied to the second folder", "made", original.Made)
		return nil
	}
	if err != nil {
		return err
	}
	c.marker.Checksums[filepath.Base(original.File)] = written.Sum(nil)
	if !c.isIntact(ctx, original) {
		return errors.New("the disk does not return what was written")
	}
	return c.saveMarker()
}

// repair reads the whole copy, and replaces what is damaged. The node cannot decrypt its
// backups, so it compares checksums. The originals have a test restore of their own.
func (c *secondCopy) repair(ctx context.Context, originals []File) error {
	damaged, err := docarchive.Scrub(ctx, c.dir)
	if err != nil {
		return err
	}
	if err := c.fill(ctx, originals); err != nil {
		return err
	}
	for _, original := range originals {
		if c.isIntact(ctx, original) {
			continue
		}
		if err := c.copyBackup(ctx, original); err != nil {
			return err
		}
		damaged = true
	}
	if damaged {
		c.source.NoteRepair(c.dir)
	}
	return nil
}

// isIntact does not compare with the original, which may be the damaged one.
func (c *secondCopy) isIntact(ctx context.Context, original File) bool {
	sum := sha256.New()
	err := readInto(ctx, sum, c.pathOf(original))
	return err == nil && bytes.Equal(sum.Sum(nil), c.marker.Checksums[filepath.Base(original.File)])
}

// readInto copies a file from its device to w in steps, so that a slow disk does not delay a shutdown.
func readInto(ctx context.Context, w io.Writer, path string) error {
	file, err := durable.OpenUncached(path)
	if err != nil {
		return err
	}
	defer file.Close() //nolint:errcheck // it was only read
	for ctx.Err() == nil {
		_, err := io.CopyN(w, file, 4<<20)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}
