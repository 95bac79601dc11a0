// Package repair restores the damaged database of a stopped node from the newest good source on its own disk.
//
// If the database opens, only its gaps are filled, and all later work stays. Otherwise it is replaced. The ledger
// and the node's keys stay either way, so no federation officer is needed.
package repair

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/store"
	"serasi/node/server/backup"
	"serasi/node/server/backup/peerbackup"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

// NewestSource says what a repair of the node in dir would use. It needs no key.
func NewestSource(dir string) health.RepairSource {
	if own, err := peerbackup.OpenOwnCopy(dir); err == nil {
		return health.RepairSource{OwnCopy: true, Until: own.Until()}
	}
	if files, _ := backup.Complete(dir); len(files) > 0 { // an unreadable folder is no source
		return health.RepairSource{Until: files[0].Made}
	}
	return health.RepairSource{}
}

// Repaired says how a repair went.
type Repaired struct {
	Code    string    `json:"code"`
	OwnCopy bool      `json:"ownCopy,omitempty"` // was the source
	Backup  string    `json:"backup,omitempty"`  // the daily backup that was the source
	Until   time.Time `json:"until,omitzero"`    // how far the source reaches

	Whole        bool `json:"whole"`                  // nothing at all is lost
	Replaced     bool `json:"replaced,omitempty"`     // all rows are as of Until; else only those that were damaged
	Rows         int  `json:"rows,omitempty"`         // that filled gaps
	Unchecked    int  `json:"unchecked,omitempty"`    // cases that wait for a check by their lead
	MissingCases int  `json:"missingCases,omitempty"` // at most so many are in no source

	Newer  time.Time `json:"newer,omitzero"`   // how far a backup peer is beyond the source
	Review []string  `json:"review,omitempty"` // the links of the access review, if one is needed
}

// Run repairs the node in cfg.Dir with the recovery key. file is the backup to use, or nil for the newest source.
// It may be interrupted and repeated.
func Run(ctx context.Context, cfg datadir.Config, recovery string, file io.Reader) (out Repaired, err error) {
	if err := cfg.Check(); err != nil {
		return out, err
	}
	cfg.Log = nil
	r := &run{dir: cfg.Dir, recovery: recovery}
	if r.Repair, err = datadir.BeginRepair(cfg); err != nil {
		return out, err
	}
	defer func() { err = errors.Join(err, r.Close()) }()
	f, err := r.apply(ctx, file)
	if err != nil {
		return out, err
	}
	if cfg.Point != nil {
		cfg.Point("repair applied")
	}
	r.out.Code = string(f.ID.Code)
	if !r.out.Whole {
		if err := r.catchUp(ctx, f); err != nil {
			return out, err
		}
	}
	return r.out, f.Record(ctx, domain.AuditEntry{Via: "machine", Act: "repair the database", Outcome: domain.Done})
}

type run struct {
	*datadir.Repair
	dir, recovery string
	own           *peerbackup.OwnCopy // nil unless it is the source
	out           Repaired
}

func (r *run) apply(ctx context.Context, file io.Reader) (f *datadir.Folder, err error) {
	if file == nil {
		if r.own, err = peerbackup.OpenOwnCopy(r.dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, errors.Join(errOwnCopy, err)
		}
	}
	r.out.Replaced = r.Damaged == nil
	switch {
	case file != nil:
		err = r.loadFile(ctx, file)
	case r.own != nil:
		err = r.loadOwnCopy(ctx)
	case r.LostCommits: // it has all that the last backup has
		f, r.out.Until, err = r.AcceptLostCommits(ctx)
		return f, err
	default:
		err = r.loadDailyBackup(ctx)
	}
	if err != nil {
		return nil, err
	}
	f, filled, err := r.Apply(ctx, r.out.Whole)
	r.out.Rows, r.out.Unchecked = filled.Rows, filled.Unchecked
	if !r.out.Whole { // else they were no cases, but keys that no copy holds
		r.out.MissingCases = filled.MissingCases
	}
	return f, err
}

var errOwnCopy = domain.Conflict.Because(
	"the node's own copy is damaged too. The backup peers have all work: serasi restore fetches it with an invitation")

func (r *run) loadOwnCopy(ctx context.Context) error {
	rows, err := r.own.Rows()
	if err != nil {
		return errors.Join(errOwnCopy, err)
	}
	r.out.OwnCopy, r.out.Until = true, r.own.Until()
	r.out.Whole = r.Damaged != nil && r.own.IsCurrent(ctx, r.Damaged)
	if err := r.LoadCopy(ctx, rows, r.recovery); err != nil {
		return err
	}
	// Else a repair that is killed after the swap leaves a node that seems to be behind its backup peers.
	return r.WithSource(func(source *datadir.Folder) error { return r.own.NoteAsOrigin(ctx, source) })
}

func (r *run) loadDailyBackup(ctx context.Context) error {
	files, err := backup.Complete(r.dir)
	if err != nil {
		return err
	}
	var failed error
	for _, file := range files {
		if err = r.loadPath(ctx, file.File); err == nil {
			return nil
		}
		failed = errors.Join(failed, err) // people read the first
	}
	return errors.Join(failed, domain.Conflict.Because("this disk has no good backup: bring one, and run serasi restore FILE"))
}

func (r *run) loadPath(ctx context.Context, path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close() //nolint:errcheck // it was only read
	info, err := r.LoadBackup(ctx, file, r.recovery)
	r.out.Backup, r.out.Until = path, info.Made
	return err
}

// loadFile refuses the backup of another balai, which the admin may have picked from a shared disk.
func (r *run) loadFile(ctx context.Context, file io.Reader) error {
	info, err := r.LoadBackup(ctx, file, r.recovery)
	if err != nil {
		return err
	}
	if info.Lacks != nil {
		return store.ErrIncomplete
	}
	r.out.Until = info.Made
	id, err := r.SourceIdentity()
	if err != nil {
		return err
	}
	if code := r.ownCode(); code != "" && code != string(id.Code) {
		return domain.Invalid.Because("this is a backup of another node")
	}
	return nil
}

func (r *run) ownCode() string {
	if r.Damaged != nil {
		if id, err := r.Damaged.Identity(); err == nil {
			return string(id.Code)
		}
	}
	return backup.CodeIn(r.dir)
}

// catchUp asks for a review of access unless the backup peers confirm that the source has all that they have.
func (r *run) catchUp(ctx context.Context, f *datadir.Folder) error {
	if r.own != nil && !r.out.Replaced { // a database that stays may have a later position
		if err := r.own.NoteAsOrigin(ctx, f); err != nil {
			return err
		}
	}
	answer, err := peerbackup.AskPeers(ctx, f)
	if err != nil {
		return err
	}
	if r.out.Replaced { // else the node has its own later work
		r.out.Newer = answer.Newer
	}
	review := r.own == nil || !answer.Confirmed
	if err := r.CatchUp(ctx, r.out.Until, review); err != nil || !review {
		return err
	}
	links := member.ReviewLinks(f)
	r.out.Review = links[:]
	return nil
}
