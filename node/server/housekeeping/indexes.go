package housekeeping

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"sync"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/search"
	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/caselist"
	"serasi/node/office/report"
	"serasi/node/office/tasklist"
	"serasi/node/platform/loop"
	"serasi/node/platform/memindex"
	"serasi/node/platform/store"
	"serasi/node/server/datadir"
)

// checkpointFrom is the number of cases from which a node keeps a checkpoint.
const checkpointFrom = 1000

// Indexes are what a node derives from all its cases and holds in memory: names, tasks, report figures and the case list.
type Indexes struct {
	Checkpoint *memindex.Checkpoint
	Cases      *caseload.Cases
	Names      *search.Index
	Tasks      *tasklist.Index
	Reports    *report.Service
	Lists      *caselist.Service
}

var programDigest = sync.OnceValues(datadir.ProgramDigest)

// NewCheckpoint returns the checkpoint of a folder.
func NewCheckpoint(f *datadir.Folder) *memindex.Checkpoint {
	c := &memindex.Checkpoint{Store: f.DB, Program: programDigest, Zone: f.Zone, Clock: f.Clock, Log: f.Log, MinOwners: checkpointFrom}
	f.DB.Watch(c.Wrote)
	return c
}

// A LoadFunc fills the indexes. Cases that do not open are left out, and the error counts them.
type LoadFunc func(context.Context) (memindex.Stats, error)

// BeginLoad makes whoever asks for tasks wait for the returned function, instead of reading all cases for
// themselves. That function must be called once.
func (x Indexes) BeginLoad() LoadFunc {
	tasks := x.Tasks.BeginLoad()
	lists := x.Lists.BeginLoad()
	return func(ctx context.Context) (memindex.Stats, error) {
		loader := tasks
		tasks = nil // the caller may hold this function for long
		return x.load(ctx, loader, lists)
	}
}

func (x Indexes) load(ctx context.Context, tasks *tasklist.Loader, lists *caselist.Loader) (stats memindex.Stats, err error) {
	reports, began, err := x.newReportLoader()
	if err != nil {
		lists.Finish(err)
		return stats, tasks.Finish(ctx, err)
	}
	var names nameLoader
	err = x.Cases.FillIndex(func() error {
		var passErr error
		loadErr := x.Names.Load(func(yield func(domain.Entry) bool) {
			names.yield = yield
			stats, passErr = x.Checkpoint.Load(ctx, names.part(), tasks.Part(), reports.Part(), lists.Part())
		})
		return errors.Join(passErr, loadErr)
	})
	if err == nil {
		err = x.Checkpoint.Store.View(func(tx domain.Tx) error {
			reports.Finish(tx)
			x.forgetRemoved(tx, began)
			return nil
		})
	}
	lists.Finish(err)
	return stats, errors.Join(tasks.Finish(ctx, err), names.err())
}

func (x Indexes) newReportLoader() (l *report.Loader, at rowcache.Moment, err error) {
	err = x.Checkpoint.Store.View(func(tx domain.Tx) error {
		l, at = x.Reports.NewLoader(tx), rowcache.MomentOf(tx)
		return nil
	})
	return l, at, err
}

// forgetRemoved takes out the names of cases that were erased after the pass had read them.
func (x Indexes) forgetRemoved(tx domain.Tx, since rowcache.Moment) {
	since.Written(tx, table.Cases, func(owner, _ string) {
		if exists, err := stored.HasRows(tx, table.Cases, owner); err == nil && !exists {
			x.Names.Remove(domain.CaseID(owner))
		}
	})
}

// A nameLoader passes the entries of all cases to the search index.
type nameLoader struct {
	yield   func(domain.Entry) bool
	refused bool
	lost    int
	lastErr error
}

func (l *nameLoader) part() *memindex.Part {
	return memindex.Source[domain.Entry]{
		Reader: func(tx domain.Tx) (func(memindex.Owner) (*domain.Entry, error), error) {
			return func(o memindex.Owner) (*domain.Entry, error) {
				if o.Case == nil {
					return nil, nil
				}
				p, err := domain.PersonOf(tx, *o.Case)
				return new(domain.EntryOf(*o.Case, p)), err
			}, nil
		},
		Add:    func(_ string, e *domain.Entry) { l.refused = l.refused || !l.yield(*e) },
		Failed: func(_ string, err error) { l.lost, l.lastErr = l.lost+1, err },
	}.Part()
}

func (l *nameLoader) err() error {
	if l.lost == 0 {
		return nil
	}
	return fmt.Errorf("rebuild the index: %d cases do not open: %w", l.lost, l.lastErr)
}

// SaveIfDue brings the checkpoint up to date if that is worth its cost.
func (x Indexes) SaveIfDue(ctx context.Context) (saved bool, err error) {
	if x.Names.Len() < x.Checkpoint.MinOwners {
		return false, nil
	}
	reports, _, err := x.newReportLoader()
	if err != nil {
		return false, err
	}
	parts := []*memindex.Part{new(nameLoader).part(), x.Tasks.CheckpointPart(), reports.Part(), x.Lists.CheckpointPart()}
	if !x.Checkpoint.SaveIsDue(parts...) {
		return false, nil
	}
	_, err = x.Checkpoint.Save(ctx, parts...)
	return err == nil, err
}

// keepCheckpoint saves until ctx ends, and uses at most a twentieth of one core for that.
func (x Indexes) keepCheckpoint(ctx context.Context) {
	for pause := time.Minute; loop.Pause(ctx, pause, nil); {
		began := time.Now()
		if x.Names.Len() >= x.Checkpoint.MinOwners { // fewer cases are soon read again
			x.Lists.Refresh()
		}
		saved, err := x.SaveIfDue(ctx)
		pause = max(time.Minute, 20*time.Since(began))
		switch {
		case saved:
			debug.FreeOSMemory()
		case err != nil && ctx.Err() == nil && !errors.Is(err, store.ErrErasedMeanwhile):
			x.Checkpoint.Log.Warn("the checkpoint of the indexes was not saved, so the next start may be slow", "err", err)
			pause = max(pause, time.Hour)
		}
	}
}
