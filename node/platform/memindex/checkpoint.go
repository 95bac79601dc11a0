package memindex

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/timezone"
)

const (
	// renewAfter is the age at which Save derives a record anew although its rows are unchanged. That drops
	// what has expired in it. Load accepts any age, because a node may have been off for long.
	renewAfter = 7 * 24 * time.Hour
	// rowsPerOwner is about how many rows one change of a case writes.
	rowsPerOwner = 4
	// staleShare says that a checkpoint is replaced when one in so many of its records may be stale.
	staleShare = 25
)

// A Checkpoint runs the passes over one store. Only Wrote may be called concurrently.
type Checkpoint struct {
	Store   Store
	Program func() ([]byte, error) // differs for each build
	Zone    *time.Location
	Clock   func() time.Time
	Log     *slog.Logger
	// MinOwners is the number of owners below which a pass is so quick that no file is kept.
	MinOwners int

	owners  int
	savedAt time.Time
	writes  atomic.Int64 // rows of owners, since then
}

// Stats count the owners of one pass.
type Stats struct {
	Reused  int // from the checkpoint
	Derived int // from their rows
}

// Load gives each part the values of all owners. Rows may be written meanwhile, so the parts must be tracking
// changes already. If there is no usable checkpoint, Load writes one on the way.
func (c *Checkpoint) Load(ctx context.Context, parts ...*Part) (Stats, error) {
	c.savedAt = c.Clock()
	label, err := c.label(parts)
	if err != nil {
		c.Log.Warn("the indexes are built without a checkpoint", "err", err)
	}
	previous, closeFile := c.open(label)
	defer closeFile()
	p := &pass{Checkpoint: c, parts: parts, loading: true, previous: previous}
	run := sync.OnceValue(func() error { return p.run(ctx, runtime.GOMAXPROCS(0)) })
	if previous.ended {
		c.Store.RemoveCache()
	}
	if previous.ended && label != nil {
		if err := p.writing(label, run); err != nil && ctx.Err() == nil {
			c.Log.Warn("no checkpoint of the indexes was written", "err", err)
		}
	}
	err = run() // also if the file could not be created
	c.owners = p.stats.Reused + p.stats.Derived
	if p.out == nil {
		c.writes.Add(int64(p.stats.Derived+previous.skipped) * rowsPerOwner)
	}
	return p.stats, err
}

// Save brings the checkpoint up to date, on one core. It gives the parts no values.
func (c *Checkpoint) Save(ctx context.Context, parts ...*Part) (Stats, error) {
	label, err := c.label(parts)
	if label == nil {
		return Stats{}, err
	}
	previous, closeFile := c.open(label)
	defer closeFile()
	writes := c.writes.Load()
	p := &pass{Checkpoint: c, parts: parts, previous: previous}
	if err := p.writing(label, func() error { return p.run(ctx, 1) }); err != nil {
		return p.stats, err
	}
	c.writes.Add(-writes)
	c.owners, c.savedAt = p.stats.Reused+p.stats.Derived, c.Clock()
	return p.stats, nil
}

func (p *pass) writing(label []byte, run func() error) error {
	return p.Store.WriteCache(label, func(out io.Writer) error {
		p.out = out
		err := run()
		return cmp.Or(err, p.writeErr)
	})
}

// Wrote is for the store's Watch. It only helps to choose when to save.
func (c *Checkpoint) Wrote(_ table.Name, owner, _ string) {
	if owner != domain.NodeOwner {
		c.writes.Add(1)
	}
}

// SaveIsDue reports whether Save is worth its cost: after many changes, within an hour of any change, once a
// day, and whenever the file is missing or does not fit the parts.
func (c *Checkpoint) SaveIsDue(parts ...*Part) bool {
	writes, age := c.writes.Load(), domain.Since(c.Clock(), c.savedAt).Abs()
	if writes > int64(c.owners)*rowsPerOwner/staleShare || writes > 0 && age >= time.Hour || age >= 24*time.Hour {
		return true
	}
	label, _ := c.label(parts) // Save reports the error
	previous, closeFile := c.open(label)
	closeFile()
	return previous.ended
}

// label stands for all that the values depend on beside rows. It is nil if no file is kept.
func (c *Checkpoint) label(parts []*Part) ([]byte, error) {
	if large, err := c.isLarge(); !large {
		return nil, err
	}
	program, err1 := c.Program()
	inputs := []any{program, c.Zone.String(), slices.Collect(timezone.Changes(c.Zone))}
	for _, part := range parts {
		inputs = append(inputs, part.inputs)
	}
	text, err2 := json.Marshal(inputs)
	if err := errors.Join(err1, err2); err != nil {
		return nil, err
	}
	sum := sha256.Sum256(text)
	return sum[:], nil
}

func (c *Checkpoint) isLarge() (bool, error) {
	if c.owners >= c.MinOwners {
		return true, nil
	}
	count := 0
	err := inView(c.Store, func(view View) error {
		return view.Owners(domain.NodeOwner, func(string, Fingerprint) bool {
			count++
			return count < c.MinOwners
		})
	})
	return count >= c.MinOwners, err
}

// open returns a reader that has ended if there is no file for the label.
func (c *Checkpoint) open(label []byte) (_ *recordReader, closeFile func()) {
	file, err := c.Store.OpenCache(label)
	if err != nil {
		return &recordReader{ended: true}, func() {}
	}
	return newRecordReader(file), func() { _ = file.Close() } // it was only read
}
