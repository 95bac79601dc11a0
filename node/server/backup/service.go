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
	"serasi/node/domain/data/stored"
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
)

var (
	recipientRow = stored.Setting[string]{ID: "backup recipient"} // row of Settings: the public half of the recovery key
	backedUpRow  = stored.Setting[time.Time]{ID: "backed up"}     // row of Settings: the time of the newest backup
	provenRow    = stored.Setting[time.Time]{ID: "backup proven"} // row of Settings: the time of the last tested restore
	damagedRow   = stored.Setting[int]{ID: "backup lacks"}        // row of Settings: how many damaged documents the last backup left out
)

// Service backs the node up every day, once it knows the recovery key, into the
// folder "backups", and copies that to a second folder if one is set. Once a week it restores
// the new backup as a test, with a second key that exists only in memory.
type Service struct {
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

// New returns a backup peer that makes no backup by itself before Run.
func New(f *datadir.Folder, m *member.Member, accounts *access.Accounts, handoffs *handoff.Service) *Service {
	k := &Service{folder: f, member: m, accounts: accounts, handoffs: handoffs, turn: make(chan struct{}, 1), bell: make(chan struct{}, 1)}
	if f.Config.BackupCopy != "" {
		k.second = newCopyJob(repository{f})
	}
	accounts.SetBackupHooks(access.BackupHooks{SetKey: k.storeKey, HeadAdded: k.wake})
	return k
}

// Run makes a backup whenever one is due, until ctx ends.
func (s *Service) Run(ctx context.Context) {
	if left, err := filepath.Glob(filepath.Join(s.folder.Config.Dir, "backups", scratchPrefix+"*")); err == nil {
		for _, path := range left { // of a test that a crash ended
			_ = os.RemoveAll(path)
		}
	}
	if s.second != nil {
		var copying sync.WaitGroup
		defer copying.Wait()
		copying.Go(func() { s.second.run(ctx, s.member.LedgerBearsClockOut) })
	}
	looks := 0
	s.folder.Jobs.Run(ctx, schedule.Job{Name: "backup", Retry: backupRetry, Wake: s.bell, Run: func(ctx context.Context) error {
		if to, _ := s.Recipient(); looks == 1 && to != "" { // a start drops the record, and the backup peers need one too
			s.recordHistory(ctx)
		}
		looks++
		if err := s.askAboutKey(ctx); err != nil && ctx.Err() == nil {
			s.folder.Log.Error("the head could not be asked about the recovery key", "err", err)
		}
		// A backup is made even if the root key could not be put in escrow.
		escrowErr := s.escrowRootKey()
		backupErr := s.backUpIfDue(ctx)
		err := errors.Join(escrowErr, backupErr)
		s.noteOutcome(ctx, err)
		// Pruning follows a failed backup too, because a full disk may be the cause.
		pruneErr := s.inTurn(ctx, func() error { return s.pruneIfDue(ctx) })
		return errors.Join(err, pruneErr)
	}})
}

// Backups lists what the node keeps, and when it last made and tested a backup.
func (s *Service) Backups(ctx context.Context, by domain.Actor) (b health.Backups, err error) {
	if err := s.folder.Allow(ctx, by, domain.ManageNode); err != nil {
		return b, err
	}
	b.Made, b.Proven = lastBackups(s.folder)
	to, err := s.Recipient()
	if err != nil {
		return b, err
	}
	b.Keyed, b.Kept = to != "", []health.BackupOnDisk{}
	if s.second != nil {
		b.SecondCopy = s.second.facts(s.folder.Clock()).State()
	}
	kept, err := List(s.folder.Config.Dir)
	for _, file := range kept {
		b.Kept = append(b.Kept, health.BackupOnDisk{
			Name:  filepath.Base(file.File),
			Made:  file.Made,
			Bytes: file.Bytes,
		})
	}
	if r, ever, also := s.handoffs.LastReconciled(); also != nil {
		err = errors.Join(err, also)
	} else if ever {
		b.Return = &health.Return{At: r.At, Cases: r.Cases, Missing: len(r.Missing), Astray: len(r.Astray)}
	}
	return b, err
}

// BackUp makes one more backup in the node's folder. The error is Conflict
// while the node has no recovery key.
func (s *Service) BackUp(ctx context.Context, by domain.Actor) error {
	if err := s.folder.Allow(ctx, by, domain.ManageNode); err != nil {
		return err
	}
	to, err := s.Recipient()
	if err == nil && to == "" {
		err = domain.Conflict.Because("there is no recovery key yet: make one with serasi recovery new, and give its public half to serasi backup")
	}
	if err != nil {
		return err
	}
	err = s.inTurn(ctx, func() error { return s.backUp(ctx, to, by.Did("backup", "")) })
	s.noteOutcome(ctx, err)
	if err == nil {
		s.wake() // a job that was failing is tried again
	}
	return err
}

func (s *Service) noteOutcome(ctx context.Context, err error) {
	switch {
	case err == nil:
		s.failure.Store(nil)
	case ctx.Err() == nil:
		s.failure.Store(&err)
		s.folder.Log.Error("the backup failed", "err", err)
	}
}

// Facts says how the last backup went, and how old it and the last tested restore are.
func (s *Service) Facts(now time.Time) *health.Backup {
	b := &health.Backup{Age: -1, Proven: -1, Lived: domain.Since(now, s.folder.ID.Created)}
	if err := s.failure.Load(); err != nil {
		b.Failed, b.NoRoom = true, store.Full(*err)
		b.Expired = s.expiredAge(now)
	}
	if s.folder.DB.Damage() != nil {
		b.Expired = s.expiredAge(now)
	}
	if s.second != nil {
		b.Copy = s.second.facts(now)
	}
	_ = s.folder.Setting(damagedRow, &b.Damaged) // an unreadable store has a check of its own
	made, proven := lastBackups(s.folder)
	if !made.IsZero() {
		b.Age = domain.Since(now, made)
	}
	if !proven.IsZero() {
		b.Proven = domain.Since(now, proven)
	}
	return b
}

// expiredAge returns the age of the oldest backup if it is past the retention period, and otherwise 0.
func (s *Service) expiredAge(now time.Time) time.Duration {
	kept, _ := List(s.folder.Config.Dir) // an unreadable folder is reported as a failed backup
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
func (s *Service) Backup(ctx context.Context, by domain.Actor, recipient string, w io.Writer) error {
	kept, err := s.Recipient()
	if err != nil {
		return err
	}
	if err = s.folder.Guard().ViewImpersonal(access.NotSuspended); err != nil { // a dismissed admin may have that key
		return err
	}
	recipient = strings.TrimSpace(cmp.Or(recipient, kept))
	if recipient == "" {
		return domain.JoinFieldErrors(domain.FieldError{
			Field: "recipient",
			Words: "is needed the first time: the public half of a recovery key",
		})
	}
	if recipient != strings.TrimSpace(kept) {
		if err := s.chooseKey(ctx, by, recipient); err != nil {
			return err
		}
	}
	if err := s.folder.Record(ctx, by.Did("backup", "")); err != nil {
		return err
	}
	if err := s.member.RememberMembers(ctx); err != nil {
		return err
	}
	s.recordHistory(ctx)
	return s.download(ctx, w, recipient)
}

// askAboutKey asks the head once about a key that admin IT chose alone. The node uses
// the key until somebody replaces it, because having no backup is worse.
func (s *Service) askAboutKey(ctx context.Context) error {
	to, err := s.Recipient()
	if err != nil || to == "" {
		return err
	}
	asked, err := s.accounts.AskedSecond(KeyFingerprint(to))
	if err != nil || asked {
		return err
	}
	return s.accounts.AskSecond(ctx, access.TwoPersonRequest{Act: access.SecondKeyInUse, About: KeyFingerprint(to)})
}

// FindDocument gives take each copy of a document in the daily backups, until one is good. The error is
// fs.ErrNotExist if none is.
func (s *Service) FindDocument(_ context.Context, name string, take func(io.Reader) (good bool, err error)) error {
	archive, err := s.documents.open(repository{s.folder}.dir())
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
func (s *Service) Recipient() (to string, err error) {
	err = s.folder.Setting(recipientRow, &to)
	return to, err
}

// lastBackups returns when the node last made a backup and last tested one; zero if
// never. An unreadable store has a health check of its own.
func lastBackups(f *datadir.Folder) (made, proven time.Time) {
	_, _ = f.Setting(backedUpRow, &made), f.Setting(provenRow, &proven)
	return made, proven
}

func (s *Service) backUpIfDue(ctx context.Context) error {
	kept, err := List(s.folder.Config.Dir)
	now, rotated := s.folder.LocalTime(), s.folder.ID.KeysSince().Truncate(time.Second)
	fresh := func(file File) bool {
		hasFormerKey := file.Made.Before(rotated) && !rotated.After(now) // restoring it would need the officers
		isOutdated := hasFormerKey || file.Incomplete && s.folder.DB.Damage() == nil
		return !isOutdated && domain.Elapsed(now, file.Made) < backupEvery && schedule.DaysBetween(file.Made, now) == 0
	}
	var newKey bool
	err = cmp.Or(err, s.folder.Setting(newKeyRow, &newKey))
	if err != nil || !newKey && slices.ContainsFunc(kept, fresh) {
		return err
	}
	to, err := s.Recipient()
	if err != nil || to == "" {
		return err
	}
	line := domain.AuditEntry{Name: "SERASI", Via: "node", Act: "backup", Outcome: domain.Done}
	return s.inTurn(ctx, func() error { return s.backUp(ctx, to, line) })
}

// inTurn runs f while nothing else changes the folder of backups.
func (s *Service) inTurn(ctx context.Context, f func() error) error {
	select {
	case s.turn <- struct{}{}:
		defer func() { <-s.turn }()
		return f()
	case <-ctx.Done():
		return ctx.Err()
	}
}

// pruneIfDue prunes after a start, after a failure to prune, and when a backup has expired. The caller has the turn.
func (s *Service) pruneIfDue(ctx context.Context) error {
	daily, clockConfirmed := repository{s.folder}, s.member.LedgerBearsClockOut()
	old, err := daily.surplus(clockConfirmed)
	if err != nil || s.pruned && len(old) == 0 {
		return err
	}
	err = daily.prune(ctx, clockConfirmed)
	s.pruned = err == nil
	s.wakeCopy()
	return err
}

func (s *Service) wakeCopy() {
	if s.second != nil {
		loop.Wake(s.second.bell)
	}
}

// backUp makes one backup, and tests it if a test is due. The caller has the turn.
func (s *Service) backUp(ctx context.Context, recipient string, line domain.AuditEntry) error {
	defer s.wakeCopy()
	daily := repository{s.folder}
	// Pruning comes first, to make room. Its failure prevents no backup: pruneIfDue repeats and reports it.
	s.pruned = daily.prune(ctx, s.member.LedgerBearsClockOut()) == nil
	if err := s.member.RememberMembers(ctx); err != nil {
		return err
	}
	s.recordHistory(ctx)
	_, proven := lastBackups(s.folder)
	test := schedule.IsDue(proven, s.folder.LocalTime(), int(proveEvery/day)) || s.formerFolderAwaitsTest()
	damaged, err := daily.add(ctx, recipient, test)
	if err != nil {
		return err
	}
	return s.folder.DB.Update(ctx, func(tx domain.Tx) error {
		if err := damagedRow.Put(tx, damaged); err != nil {
			return err
		}
		if err := s.noteBackup(tx, recipient, test); err != nil {
			return err
		}
		return s.folder.Trail().Record(tx, line)
	})
}

// formerFolderAwaitsTest reports whether a restore has set a folder aside since the last test. The time of that
// test was restored too, and speaks of a backup that this node does not have.
func (s *Service) formerFolderAwaitsTest() bool {
	var former []restorestate.Folder
	_ = s.folder.Setting(restorestate.FoldersRow, &former) // an unreadable store has a check of its own
	return slices.ContainsFunc(former, restorestate.Folder.AwaitsTest)
}

// recordHistory puts the history of the ledger beside the cases, because the federation
// may be recovered without this node before somebody restores it.
func (s *Service) recordHistory(ctx context.Context) {
	handoffs, err := s.handoffs.Status()
	conn := s.member.Connection()
	if conn != nil && err == nil && !handoffs.Restoring { // a returning node keeps its earlier record
		err = conn.Ledger().View(func(v ledger.View) error {
			return s.folder.DB.Update(ctx, func(tx domain.Tx) error { return handoff.RecordHistory(tx, v, math.MaxUint64) })
		})
	}
	if err != nil {
		s.folder.Log.Warn("the backup does not know the history of the ledger", "err", err)
	}
}

// download succeeds once the last byte is written. A later error would make the caller throw a whole backup away,
// just when the disk is failing.
func (s *Service) download(ctx context.Context, w io.Writer, recipients string) error {
	info, err := s.folder.DB.Backup(ctx, w, recipients)
	if err != nil {
		return err
	}
	err = s.folder.DB.Update(ctx, func(tx domain.Tx) error {
		if err := damagedRow.Put(tx, info.Damaged); err != nil {
			return err
		}
		return backedUpRow.Put(tx, s.folder.Clock().UTC())
	})
	if err != nil {
		s.folder.Log.Warn("a backup was downloaded, but the node could not note that", "damaged", info.Damaged, "err", err)
	}
	s.wake()
	return nil
}
