// Package housekeeping runs a node's background maintenance: the first pass over all cases, cleanup after an
// earlier start, the weekly database check, and the daily retention sweep.
package housekeeping

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/privacy"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/platform/schedule"
	"serasi/node/platform/store"
	"serasi/node/server/backup"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/server/rowupgrade"
)

// A Housekeeper is the parts that it looks after.
type Housekeeper struct {
	Folder     *datadir.Folder
	Member     *member.Member
	Indexes    Indexes
	Cases      *caseload.Cases
	TableHooks feature.TableHookList
	Privacy    *privacy.Service
	Upgrades   rowupgrade.Node

	Accounts *access.Accounts
	Handoffs Handoffs

	Agreements, Referrals PartnerFiles

	Copies    []DocumentSource // asked in this order
	CopyBegun func() time.Time // of the full copy at the backup peers

	// What it tells the monitor.
	Started atomic.Bool // every readable case can be found, and what waits is known

	LostDocuments  atomic.Int64 // that nobody has brought again or given up
	lostOfPartners atomic.Pointer[health.LostPartnerFiles]
}

// Run calls load, which comes from Indexes.BeginLoad, and works until ctx ends. It closes started after
// the load, also if ctx ends first: other passes over all cases wait for that, because people need it.
func (h *Housekeeper) Run(ctx context.Context, load LoadFunc, started chan struct{}) {
	var all sync.WaitGroup
	defer all.Wait()
	all.Go(func() {
		h.loadIndexes(ctx, load)
		close(started)
		if h.Indexes.Names.Len() > checkpointFrom {
			freeMemoryWhenQuiet(ctx)
		}
		h.Indexes.keepCheckpoint(ctx)
	})
	all.Go(func() { h.upgradeAndCheck(ctx, started) })
	all.Go(func() { <-started; h.watchDocuments(ctx) })
	all.Go(func() { h.Folder.Jobs.Run(ctx, schedule.Job{Name: "former-folders", Run: h.Folder.TidyFormerFolders}) })
	<-started // a request stays while its case goes on, and the index tells
	all.Go(func() { h.runByAge(ctx, "tls-key", h.Member.RotateIfOld) })
	h.runByAge(ctx, "retention", func(ctx context.Context) error {
		files := h.sweep() // one that fails must not hold up the others
		rows := h.TableHooks.Sweep(ctx)
		damage := h.expireDamage(ctx)
		return errors.Join(files, rows, damage)
	})
}

// orphanAge is how old a file without a row must be before the node removes it. At
// most one transaction lies between a file and its row, so a day is plenty.
const orphanAge = 24 * time.Hour

// scrubDays is how often the node reads and decrypts all it has. Damage on the
// device should show before somebody needs the row.
const scrubDays = 7

func (h *Housekeeper) loadIndexes(ctx context.Context, load LoadFunc) {
	began := time.Now()
	stats, err := load(ctx)
	if err != nil && ctx.Err() == nil {
		h.Folder.Log.Error("not every case can be found", "err", err) // work on all others goes on
		h.report(ctx, "the database check failed", h.scrub(ctx))
	}
	if ctx.Err() == nil {
		h.Started.Store(true)
		h.Folder.Log.Info("the indexes are loaded", "reused", stats.Reused, "read", stats.Derived, "took", time.Since(began))
	}
}

// upgradeAndCheck finishes what an earlier start or release left. Once a week, and after a crash, it reads the
// whole database; at a start, once the indexes are loaded.
func (h *Housekeeper) upgradeAndCheck(ctx context.Context, started <-chan struct{}) {
	h.report(ctx, "an erasure could not be finished", h.Privacy.FinishErasures(ctx))
	h.report(ctx, "rows of an earlier release are not upgraded", rowupgrade.Run(ctx, rowupgrade.InBackground, h.Upgrades))
	if <-started; ctx.Err() != nil {
		return
	}
	crashed := h.Folder.DB.Stats().Unclean
	if !crashed {
		h.checkAltered(ctx)
	}
	check := func(ctx context.Context) error {
		database := h.scrub(ctx) // one that fails must not hold up the others
		keys := h.Folder.RepairKeys()
		ledger := h.Member.CheckLedger(ctx)
		return errors.Join(database, keys, ledger)
	}
	h.Folder.Jobs.Run(ctx, schedule.Job{Name: "database-check", Run: check, Days: scrubDays, AtStart: crashed, Retry: 24 * time.Hour})
}

// runByAge runs a daily job that destroys or replaces things for their age. It waits while the
// clock may be wrong, or a start in the wrong year would destroy what was written yesterday.
func (h *Housekeeper) runByAge(ctx context.Context, name string, run func(context.Context) error) {
	h.Folder.Jobs.Run(ctx, schedule.Job{Name: name, Run: run, Days: 1, AtStart: true, Ready: h.Member.LedgerBearsClockOut, Retry: time.Hour})
}

func (h *Housekeeper) report(ctx context.Context, what string, err error) {
	if err != nil && ctx.Err() == nil {
		h.Folder.Log.Error(what, "err", err)
	}
}

// scrub reads everything once. The store remembers what is lost, and the repair of documents hears of the rest.
func (h *Housekeeper) scrub(ctx context.Context) error {
	r, err := h.Folder.DB.Check(ctx)
	if err != nil {
		return fmt.Errorf("the database could not be read through: %w", err)
	}
	if !r.Sound() {
		h.Folder.Log.Error("the database is damaged", "faults", strings.Join(r.Faults, "; "))
	}
	return nil
}

// checkAltered looks whether the database was changed while the node was off. Of a large one, the start checks only the pages.
func (h *Housekeeper) checkAltered(ctx context.Context) {
	_, err := h.Folder.DB.Altered()
	h.report(ctx, "the database could not be compared with what was written last", err)
}

// expireDamage removes the damaged files that were kept aside, and tells of a good copy that outlives its term.
func (h *Housekeeper) expireDamage(ctx context.Context) error {
	now := h.Folder.Clock()
	if err := store.ExpireAside(h.Folder.Config.Dir, now); err != nil {
		return err
	}
	damage := h.Folder.DB.Damage()
	if damage == nil {
		return nil
	}
	isOverdue := func(made time.Time) bool { return !made.IsZero() && domain.Since(now, made) >= privacy.BackupsKept }
	good, err := backup.Complete(h.Folder.Config.Dir)
	if !isOverdue(h.CopyBegun()) && (len(good) == 0 || !isOverdue(good[0].Made)) {
		return err
	}
	return h.Folder.DB.Update(ctx, func(tx domain.Tx) error { return access.TellOfOldCopy(tx, h.Accounts, damage.Since) })
}

func (h *Housekeeper) sweep() error {
	// The names are read before the files are listed, and younger files are left
	// alone, so that a file whose row comes in between is safe.
	var named map[string]bool
	err := h.Folder.DB.View(func(tx domain.Tx) (err error) {
		named, err = h.TableHooks.Files(tx)
		return err
	})
	if err != nil {
		return fmt.Errorf("list the files that rows name: %w", err)
	}
	gone, err := h.Folder.DB.SweepBlobs(func(name string) bool { return named[name] }, orphanAge)
	if err != nil {
		return err
	}
	// Packets on their way are named after handoffs, and package handoff drops them
	// itself; a transfer that never comes back to life leaves one for 180 days.
	keep := func(name string) bool { return !strings.HasPrefix(name, "in-") && !strings.HasPrefix(name, "out-") }
	stale, err := h.Folder.DB.SweepPackets(keep, 180*24*time.Hour)
	if gone+stale > 0 {
		h.Folder.Log.Info("orphaned files swept", "blobs", gone, "packets", stale)
	}
	return err
}
