package store

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"

	"serasi/node/domain/data/table"
)

// A Report is what Check found. Faults name tables, keys by number and files,
// never a person.
type Report struct {
	Rows    map[table.Name]int64
	Keys    int64 // data keys
	Blobs   int64
	Packets int64
	Faults  []string // the first hundred
}

// Sound reports whether nothing is wrong.
func (r Report) Sound() bool { return len(r.Faults) == 0 }

func (r *Report) fault(format string, args ...any) {
	if len(r.Faults) < 100 {
		r.Faults = append(r.Faults, fmt.Sprintf(format, args...))
	}
}

// Check reads everything from the device, and opens what is sealed. It salvages a damaged node.db, and lists
// damaged blobs in [Documents.Suspects]. Updates go on meanwhile. It reads at disk speed and should run in a
// quiet hour. The error says that the check could not be ended; what is lost is in the report.
func (db *DB) Check(ctx context.Context) (Report, error) {
	c := &checker{db: db}
	err := c.checkRows(ctx)
	if errors.Is(err, ErrDamaged) {
		if err = (salvager{db}).run(ctx); err == nil {
			err = c.checkRows(ctx)
		}
	}
	if err != nil {
		return c.Report, err
	}
	if c.differsOnDevice { // the page cache still has the good pages
		db.cfg.Log.Warn("node.db is damaged or gone on the disk, and is written anew from memory")
		if err := db.Compact(ctx); err != nil {
			return c.Report, err
		}
		db.cfg.Repaired(fileName)
	}
	if d := db.Damage(); d != nil {
		c.fault("in %d places rows are damaged, older than they were, or missing", d.Places())
	}
	if err := db.runExclusive(ctx, c.checkJournals); err != nil {
		return c.Report, err
	}
	return c.Report, c.checkFiles(ctx)
}

type checker struct {
	Report
	db              *DB
	differsOnDevice bool
}

func (c *checker) checkRows(ctx context.Context) error {
	r, err := c.db.settled(ctx)
	if err != nil {
		return err
	}
	defer r.end()
	if !r.guard.Sums.FitAll(r.guard.File) {
		return ErrDamaged
	}
	found, err := beginSurvey(c.db, r.guard.File)
	if err == nil {
		err = found.readAll(func(_, _ []byte) {})
	}
	if err != nil {
		return err
	}
	if !found.isSound() {
		return ErrDamaged
	}
	c.Rows, c.Keys = found.counts, int64(len(found.keys))-1 // without the store's own
	return c.compareDevice(ctx, r)
}

// compareDevice uses direct reads, because the system drops no page of a mapped file from its cache.
func (c *checker) compareDevice(ctx context.Context, r *reader) error {
	c.db.fileMu.RLock()
	replaced := c.db.file != r.DB()
	compacted := c.db.figures.snapshot().Compacted
	c.db.fileMu.RUnlock()
	if replaced {
		return nil
	}
	device, err := os.OpenFile(c.db.path(fileName), os.O_RDONLY|unix.O_DIRECT, 0)
	if errors.Is(err, unix.EINVAL) { // this file system has none
		device, err = os.Open(c.db.path(fileName))
	}
	if errors.Is(err, fs.ErrNotExist) {
		c.differsOnDevice = true
		return nil
	}
	if err != nil {
		return fmt.Errorf("store: %w", err)
	}
	defer device.Close() //nolint:errcheck // it was only read
	aligned, err := unix.Mmap(-1, 0, 1<<20, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_ANON|unix.MAP_PRIVATE)
	if err != nil {
		return fmt.Errorf("store: %w", err)
	}
	fits := r.guard.Sums.FitDevice(device, aligned, r.guard.File.PageSize, func() bool { return ctx.Err() != nil })
	c.differsOnDevice = !fits && c.db.figures.snapshot().Compacted == compacted
	return errors.Join(unix.Munmap(aligned), ctx.Err())
}

// checkJournals makes a journal anew that is gone or cut. Its commits are in node.db by then. It runs on the writer.
func (c *checker) checkJournals() error {
	for i, old := range c.db.journals.pair {
		path := c.db.path(journalNames[i])
		if info, err := os.Stat(path); err == nil && info.Size() >= old.size {
			continue
		}
		if err := c.db.checkpointAll(); err != nil {
			return err
		}
		fresh, err := openJournal(path, old.size)
		if err != nil {
			return err
		}
		fresh.seal, c.db.journals.pair[i] = old.seal, fresh
		c.db.cfg.Repaired(journalNames[i])
		_ = old.f.Close() // nothing in it counts any more
		if err := syncDir(c.db.cfg.Dir); err != nil {
			return err
		}
	}
	return nil
}

func (c *checker) checkFiles(ctx context.Context) error {
	err := eachFile(ctx, c.db.path(blobFolder), func(name string) {
		c.Blobs++
		if err := c.db.Documents().Verify(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
			c.fault("blob %s: %v", name, err)
		}
	})
	if err != nil {
		return err
	}
	return eachFile(ctx, c.db.path(packFolder), func(string) { c.Packets++ })
}

// eachFile calls f for the whole files of a folder.
func eachFile(ctx context.Context, dir string, f func(name string)) error {
	entries, err := os.ReadDir(filepath.Clean(dir))
	if err != nil {
		return fmt.Errorf("store: %w", err)
	}
	for _, e := range entries {
		if err := ctx.Err(); err != nil {
			return err
		}
		if !strings.HasPrefix(e.Name(), halfMade) && !strings.HasSuffix(e.Name(), partSuffix) {
			f(e.Name())
		}
	}
	return nil
}
