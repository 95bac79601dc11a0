// Package backup schedules a node's encrypted backups, retains the files, and tests that they restore. What is
// in a backup is the matter of package store.
package backup

import (
	"cmp"
	"context"
	"errors"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/docarchive"
	"serasi/node/platform/loop"
	"serasi/node/platform/schedule"
	"serasi/node/platform/store"
	"serasi/node/referrals/handoff"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/replication/ledger"
)

const (
	backupEvery = 24 * time.Hour
	proveEvery  = 7 * 24 * time.Hour
	backupRetry = 30 * time.Minute

	recipientID = "backup recipient" // row of Settings: the public half of the recovery key
	backedUpID  = "backed up"        // row of Settings: the time of the newest backup
	provenID    = "backup proven"    // row of Settings: the time of the last tested restore
	damagedID   = "backup lacks"     // row of Settings: how many damaged documents the last backup left out
)

// Keeper backs the node up every day, once it knows the recovery key, into the
// folder "backups", and copies that to a second folder if one is set. Once a week it restores
// the new backup as a test, with a second key that exists only in memory.
type Keeper struct {
	folder   *datadir.Folder
	member   *member.Member
	accounts *access.Accounts
	handoffs *handoff.Service
	escrow   escrowState
	turn     chan struct{}         // holds a token while the folder of backups changes
	pruned   bool                  // the last pruning succeeded; turn guards it
	bell     chan struct{}         // rings when the recovery key becomes known
	failure  atomic.Pointer[error] // of the last try in the node's folder
	second   *copyJob              // nil: no second folder is set

	documents archiveReader
}

// NewKeeper returns a keeper that makes no backup by itself before Run.
func NewKeeper(f *datadir.Folder, m *member.Member, accounts *access.Accounts, handoffs *handoff.Service) *Keeper {
	k := &Keeper{folder: f, member: m, accounts: accounts, handoffs: handoffs, turn: make(chan struct{}, 1), bell: make(chan struct{}, 1)}
	if f.Config.BackupCopy != "" {
		k.second = newCopyJob(repository{f})
	}
	accounts.SetBackupHooks(access.BackupHooks{SetKey: k.storeKey, HeadAdded: k.wake})
	return k
}

// Run makes a backup whenever one is due, until ctx ends.
func (k *Keeper) Run(ctx context.Context) {
	if left, err := filepath.Glob(filepath.Join(k.folder.Config.Dir, "backups", scratchPrefix+"*")); err == nil {
		for _, path := range left { // of a test that a crash ended
			_ = os.RemoveAll(path)
		}
	}
	if k.second != nil {
		var copying sync.WaitGroup
		defer copying.Wait()
		copying.Go(func() { k.second.run(ctx, k.member.LedgerBearsClockOut) })
	}
	looks := 0
	k.folder.Jobs.Run(ctx, schedule.Job{Name: "backup", Retry: backupRetry, Wake: k.bell, Run: func(ctx context.Context) error {
		if to, _ := k.Recipient(); looks == 1 && to != "" { // a start drops the record, and the keepers need one too
			k.recordHistory(ctx)
		}
		looks++
		if err := k.askAboutKey(ctx); err != nil && ctx.Err() == nil {
			k.folder.Log.Error("the head could not be asked about the recovery key", "err", err)
		}
		// A backup is made even if the root key could not be put in escrow.
		escrowErr := k.escrowRootKey()
		backupErr := k.backUpIfDue(ctx)
		err := errors.Join(escrowErr, backupErr)
		k.noteOutcome(ctx, err)
		// Pruning follows a failed backup too, because a full disk may be the cause.
		pruneErr := k.inTurn(ctx, func() error { return k.pruneIfDue(ctx) })
		return errors.Join(err, pruneErr)
	}})
}

// Backups lists what the node keeps, and when it last made and tested a backup.
func (k *Keeper) Backups(ctx context.Context, by domain.Actor) (b health.Backups, err error) {
	if err := k.folder.Allow(ctx, by, domain.ManageNode); err != nil {
		return b, err
	}
	b.Made, b.Proven = lastBackups(k.folder)
	to, err := k.Recipient()
	if err != nil {
		return b, err
	}
	b.Keyed, b.Kept = to != "", []health.BackupOnDisk{}
	if k.second != nil {
		b.SecondCopy = k.second.facts(k.folder.Clock()).State()
	}
	kept, err := List(k.folder.Config.Dir)
	for _, file := range kept {
		b.Kept = append(b.Kept, health.BackupOnDisk{
			Name:  filepath.Base(file.File),
			Made:  file.Made,
			Bytes: file.Bytes,
		})
	}
	if r, ever, also := k.handoffs.LastReconciled(); also != nil {
		err = errors.Join(err, also)
	} else if ever {
		b.Return = &health.Return{At: r.At, Cases: r.Cases, Missing: len(r.Missing), Astray: len(r.Astray)}
	}
	return b, err
}

// BackUp makes one more backup in the node's folder. The error is Conflict
// while the node has no recovery key.
func (k *Keeper) BackUp(ctx context.Context, by domain.Actor) error {
	if err := k.folder.Allow(ctx, by, domain.ManageNode); err != nil {
		return err
	}
	to, err := k.Recipient()
	if err == nil && to == "" {
		err = domain.Conflict.Because("there is no recovery key yet: make one with serasi recovery new, and give its public half to serasi backup")
	}
	if err != nil {
		return err
	}
	err = k.inTurn(ctx, func() error { return k.backUp(ctx, to, by.Did("backup", "")) })
	k.noteOutcome(ctx, err)
	if err == nil {
		k.wake() // a job that was failing is tried again
	}
	return err
}

func (k *Keeper) noteOutcome(ctx context.Context, err error) {
	switch {
	case err == nil:
		k.failure.Store(nil)
	case ctx.Err() == nil:
		k.failure.Store(&err)
		k.folder.Log.Error("the backup failed", "err", err)
	}
}

// Facts says how the last backup went, and how old it and the last tested restore are.
func (k *Keeper) Facts(now time.Time) *health.Backup {
	b := &health.Backup{Age: -1, Proven: -1, Lived: domain.Since(now, k.folder.ID.Created)}
	if err := k.failure.Load(); err != nil {
		b.Failed, b.NoRoom = true, store.Full(*err)
		b.Expired = k.expiredAge(now)
	}
	if k.folder.DB.Damage() != nil {
		b.Expired = k.expiredAge(now)
	}
	if k.second != nil {
		b.Copy = k.second.facts(now)
	}
	_ = k.folder.Setting(damagedID, &b.Damaged) // an unreadable store has a check of its own
	made, proven := lastBackups(k.folder)
	if !made.IsZero() {
		b.Age = domain.Since(now, made)
	}
	if !proven.IsZero() {
		b.Proven = domain.Since(now, proven)
	}
	return b
}

// expiredAge returns the age of the oldest backup if it is past the retention period, and otherwise 0.
func (k *Keeper) expiredAge(now time.Time) time.Duration {
	kept, _ := List(k.folder.Config.Dir) // an unreadable folder is reported as a failed backup
	if len(kept) == 0 {
		return 0
	}
	if age := domain.Since(now, kept[len(kept)-1].Made); age > privacy.BackupsKept {
		return age
	}
	return 0
}

// Backup writes an encrypted copy of the node for an age recipient, and
// remembers the recipient: without one, the next backup is for the same. A second
// person must confirm a new recipient, because its key opens every case.
func (k *Keeper) Backup(ctx context.Context, by domain.Actor, recipient string, w io.Writer) error {
	kept, err := k.Recipient()
	if err != nil {
		return err
	}
	if err = k.folder.Guard().Plain(access.NotSuspended); err != nil { // a dismissed admin may have that key
		return err
	}
	recipient = strings.TrimSpace(cmp.Or(recipient, kept))
	if recipient == "" {
		return domain.Faulty(domain.Fault{
			Field: "recipient",
			Words: "is needed the first time: the public half of a recovery key",
		})
	}
	if recipient != strings.TrimSpace(kept) {
		if err := k.chooseKey(ctx, by, recipient); err != nil {
			return err
		}
	}
	if err := k.folder.Record(ctx, by.Did("backup", "")); err != nil {
		return err
	}
	if err := k.member.RememberMembers(ctx); err != nil {
		return err
	}
	k.recordHistory(ctx)
	return k.download(ctx, w, recipient)
}

// askAboutKey asks the head once about a key that admin IT chose alone. The node uses
// the key until somebody replaces it, because having no backup is worse.
func (k *Keeper) askAboutKey(ctx context.Context) error {
	to, err := k.Recipient()
	if err != nil || to == "" {
		return err
	}
	asked, err := k.accounts.AskedSecond(KeyFingerprint(to))
	if err != nil || asked {
		return err
	}
	return k.accounts.AskSecond(ctx, access.Second{Act: access.SecondKeyInUse, About: KeyFingerprint(to)})
}

// FindDocument gives take each copy of a document in the daily backups, until one is good. The error is
// fs.ErrNotExist if none is.
func (k *Keeper) FindDocument(_ context.Context, name string, take func(io.Reader) (good bool, err error)) error {
	archive, err := k.documents.open(repository{k.folder}.dir())
	if err != nil {
		return err
	}
	return archive.Find(name, take)
}

// An archiveReader opens the packs again only when the folder has changed: a lost folder of documents asks for each.
type archiveReader struct {
	mu      sync.Mutex // guards what follows
	files   string
	archive *docarchive.Archive
}

func (r *archiveReader) open(dir string) (_ *docarchive.Archive, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if files := describeFiles(dir); r.archive == nil || files != r.files {
		r.files = files
		r.archive, err = docarchive.Open(dir)
	}
	return r.archive, err
}

// Recipient returns the public half of the recovery key, or "" if none is set.
func (k *Keeper) Recipient() (to string, err error) {
	err = k.folder.Setting(recipientID, &to)
	return to, err
}

// lastBackups returns when the node last made a backup and last tested one; zero if
// never. An unreadable store has a health check of its own.
func lastBackups(f *datadir.Folder) (made, proven time.Time) {
	_, _ = f.Setting(backedUpID, &made), f.Setting(provenID, &proven)
	return made, proven
}

func (k *Keeper) backUpIfDue(ctx context.Context) error {
	kept, err := List(k.folder.Config.Dir)
	now, rotated := k.folder.LocalTime(), k.folder.ID.KeysSince().Truncate(time.Second)
	fresh := func(file File) bool {
		hasFormerKey := file.Made.Before(rotated) && !rotated.After(now) // restoring it would need the officers
		isOutdated := hasFormerKey || file.Incomplete && k.folder.DB.Damage() == nil
		return !isOutdated && domain.Elapsed(now, file.Made) < backupEvery && schedule.DaysBetween(file.Made, now) == 0
	}
	var newKey bool
	err = cmp.Or(err, k.folder.Setting(newKeyID, &newKey))
	if err != nil || !newKey && slices.ContainsFunc(kept, fresh) {
		return err
	}
	to, err := k.Recipient()
	if err != nil || to == "" {
		return err
	}
	line := domain.Line{Name: "SERASI", Via: "node", Act: "backup", Outcome: domain.Done}
	return k.inTurn(ctx, func() error { return k.backUp(ctx, to, line) })
}

// inTurn runs f while nothing else changes the folder of backups.
func (k *Keeper) inTurn(ctx context.Context, f func() error) error {
	select {
	case k.turn <- struct{}{}:
		defer func() { <-k.turn }()
		return f()
	case <-ctx.Done():
		return ctx.Err()
	}
}

// pruneIfDue prunes after a start, after a failure to prune, and when a backup has expired. The caller has the turn.
func (k *Keeper) pruneIfDue(ctx context.Context) error {
	daily, clockConfirmed := repository{k.folder}, k.member.LedgerBearsClockOut()
	old, err := daily.surplus(clockConfirmed)
	if err != nil || k.pruned && len(old) == 0 {
		return err
	}
	err = daily.prune(ctx, clockConfirmed)
	k.pruned = err == nil
	k.wakeCopy()
	return err
}

func (k *Keeper) wakeCopy() {
	if k.second != nil {
		loop.Ring(k.second.bell)
	}
}

// backUp makes one backup, and tests it if a test is due. The caller has the turn.
func (k *Keeper) backUp(ctx context.Context, recipient string, line domain.Line) error {
	defer k.wakeCopy()
	daily := repository{k.folder}
	// Pruning comes first, to make room. Its failure prevents no backup: pruneIfDue repeats and reports it.
	k.pruned = daily.prune(ctx, k.member.LedgerBearsClockOut()) == nil
	if err := k.member.RememberMembers(ctx); err != nil {
		return err
	}
	k.recordHistory(ctx)
	_, proven := lastBackups(k.folder)
	test := schedule.IsDue(proven, k.folder.LocalTime(), int(proveEvery/day)) || k.formerFolderAwaitsTest()
	damaged, err := daily.add(ctx, recipient, test)
	if err != nil {
		return err
	}
	return k.folder.DB.Update(ctx, func(tx domain.Tx) error {
		if err := tx.Put(table.Settings, domain.NodeOwner, damagedID, damaged); err != nil {
			return err
		}
		if err := k.noteBackup(tx, recipient, test); err != nil {
			return err
		}
		return k.folder.Trail().Record(tx, line)
	})
}

// formerFolderAwaitsTest reports whether a restore has set a folder aside since the last test. The time of that
// test was restored too, and speaks of a backup that this node does not have.
func (k *Keeper) formerFolderAwaitsTest() bool {
	var former []restorestate.Folder
	_ = k.folder.Setting(restorestate.FoldersRow, &former) // an unreadable store has a check of its own
	return slices.ContainsFunc(former, restorestate.Folder.AwaitsTest)
}

// recordHistory puts the history of the ledger beside the cases, because the federation
// may be recovered without this node before somebody restores it.
func (k *Keeper) recordHistory(ctx context.Context) {
	handoffs, err := k.handoffs.Status()
	conn := k.member.Connection()
	if conn != nil && err == nil && !handoffs.Restoring { // a returning node keeps its earlier record
		err = conn.Ledger().View(func(v ledger.View) error {
			return k.folder.DB.Update(ctx, func(tx domain.Tx) error { return handoff.RecordHistory(tx, v, math.MaxUint64) })
		})
	}
	if err != nil {
		k.folder.Log.Warn("the backup does not know the history of the ledger", "err", err)
	}
}

// download succeeds once the last byte is written. A later error would make the caller throw a whole backup away,
// just when the disk is failing.
func (k *Keeper) download(ctx context.Context, w io.Writer, recipients string) error {
	info, err := k.folder.DB.Backup(ctx, w, recipients)
	if err != nil {
		return err
	}
	err = k.folder.DB.Update(ctx, func(tx domain.Tx) error {
		if err := tx.Put(table.Settings, domain.NodeOwner, damagedID, info.Damaged); err != nil {
			return err
		}
		return tx.Put(table.Settings, domain.NodeOwner, backedUpID, k.folder.Clock().UTC())
	})
	if err != nil {
		k.folder.Log.Warn("a backup was downloaded, but the node could not note that", "damaged", info.Damaged, "err", err)
	}
	k.wake()
	return nil
}
