// Package datadir opens a node's data directory: its settings, root key, database and identity.
//
// Only this package opens the database. A running node, or a command that works on
// a stopped one, gets one Folder from Create, Open or LoadBackup, passes it to whatever
// needs it, and closes it.
package datadir

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/timezone"
	"serasi/node/platform/feature"
	"serasi/node/platform/loop"
	"serasi/node/platform/schedule"
	"serasi/node/platform/store"
	"serasi/node/platform/vault"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/handoff"
	"serasi/node/server/rowupgrade"
)

// A Folder is an open data folder.
type Folder struct {
	Config Config
	Clock  func() time.Time
	Log    *slog.Logger // never nil
	Vault  *vault.Vault
	DB     *store.DB
	Facts  *feature.Facts  // set by the node, which has the features that answer
	Names  directory.Names // filled by the directory of a running node

	// ID is the identity at the time of opening; Identity reads the current one.
	// Create leaves ID and Zone empty.
	ID   Identity
	Zone *time.Location // with its corrections; ID.Zone is the zone of the setup

	Jobs *schedule.Scheduler // of all periodic work; Create leaves it nil

	Changes, News *loop.Signal // as in feature.Base

	ReviewCodes []string // of the two links, if a restore opened this folder

	// MissingDocuments counts those that the backup lacked, if a restore opened this folder.
	MissingDocuments int

	repaired atomic.Pointer[SelfRepair]
	opened   atomic.Pointer[store.DB] // DB, for the store's own goroutines
	disk     string                   // see DiskID

	starts                    []time.Time // of the node, this one included
	statusToken, machineToken tokenSum
}

// Create opens a folder that holds no node yet, or one whose creation was cut
// short. The error is Conflict if it holds a node.
func Create(cfg Config) (*Folder, error) {
	f, err := unlock(cfg, "unlock the keys")
	if err != nil {
		return nil, err
	}
	return f.open(nil, func() error {
		id, err := f.Identity()
		switch {
		case errors.Is(err, errNoIdentity):
			return nil
		case err == nil && (id.Admitted || id.Invitation != ""):
			return domain.Conflict.Because("this folder holds the node of %s already", id.Code)
		}
		return err
	})
}

// Open opens the folder of a node. The database calls fatal, unless it is nil, when
// it stops for good.
func Open(cfg Config, fatal func(error)) (*Folder, error) {
	if err := checkRestoreEnded(cfg.Dir); err != nil {
		return nil, err
	}
	f, err := unlock(cfg, "unlock the keys")
	if err != nil {
		return nil, err
	}
	return f.open(fatal, f.identify)
}

// Use checks the settings, opens the folder of a stopped node for one command, which
// logs nothing, and closes it again.
func Use[T any](cfg Config, command func(*Folder) (T, error)) (out T, err error) {
	if err := cfg.Check(); err != nil {
		return out, err
	}
	cfg.Log = nil
	f, err := Open(cfg, nil)
	if err != nil {
		return out, err
	}
	out, err = command(f)
	return out, errors.Join(err, f.Close())
}

// Close closes the database.
func (f *Folder) Close() error {
	f.renewMarker()
	return f.DB.Close()
}

// unlock opens the vault, or makes one. An error of the vault begins with doing.
func unlock(cfg Config, doing string) (*Folder, error) {
	if err := os.MkdirAll(cfg.Dir, 0o700); err != nil {
		return nil, fmt.Errorf("make the data folder: %w", err)
	}
	source, err := KeySource(cfg)
	if err != nil {
		return nil, err
	}
	keys, err := vault.Open(filepath.Join(cfg.Dir, "kek"), source)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", doing, err)
	}
	f := Unopened(cfg)
	f.Vault = keys
	return f, nil
}

// open opens the database, and closes it again if the first step on it fails.
func (f *Folder) open(fatal func(error), first func() error) (_ *Folder, err error) {
	f.DB, err = store.Open(f.storeConfig(fatal))
	f.opened.Store(f.DB)
	if errors.Is(err, store.ErrDamaged) {
		f.markForRepair(true)
	}
	if err != nil {
		return nil, fmt.Errorf("open the database: %w", err)
	}
	f.markForRepair(f.DB.Damage() != nil)
	f.ringAtWrites()
	if err := f.RepairKeys(); err != nil {
		f.Log.Warn("the key epoch has no second file", "err", err)
	}
	if err = first(); err == nil {
		err = f.upgradeRows()
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

// upgradeRows brings the rows of an older folder or backup to today's store format. It takes the
// space that is otherwise kept free: a nearly full disk is no reason to keep people from their files.
func (f *Folder) upgradeRows() error {
	f.DB.SetMinFree(1)
	defer f.DB.SetMinFree(f.Config.Tuning.MinFree)
	return rowupgrade.Run(context.Background(), rowupgrade.AtOpen, rowupgrade.Node{Store: f.DB, Balai: f.ID.Balai()})
}

func (f *Folder) identify() (err error) {
	if f.ID, err = f.Identity(); err == nil {
		f.Zone, err = f.readZone()
		f.Jobs = f.newScheduler()
		f.writeZone()
	}
	return err
}

// readZone falls back on the zone file if the corrections are damaged, so that the node can open and repair itself.
func (f *Folder) readZone() (*time.Location, error) {
	var corrections timezone.Corrections
	if err := f.Setting(timezone.Rows.Of(f.ID.Balai()), &corrections); err != nil {
		f.Log.Warn("the corrections of the time zone cannot be read", "err", err)
		name, _ := os.ReadFile(filepath.Join(f.Config.Dir, zoneFile))
		if zone := timezone.Named(strings.TrimSpace(string(name))); zone != nil {
			return zone, nil
		}
	}
	if len(corrections) == 0 {
		return Zone(f.ID.Zone)
	}
	return corrections.Location()
}

// zoneFile names the balai's time zone, for commands that print times and do not open the database.
const zoneFile = "zone"

func (f *Folder) writeZone() {
	path, want := filepath.Join(f.Config.Dir, zoneFile), f.Zone.String()+"\n"
	if has, _ := os.ReadFile(path); string(has) != want {
		_ = os.WriteFile(path, []byte(want), 0o600) // without it, commands print this machine's zone
	}
}

func (f *Folder) storeConfig(fatal func(error)) store.Config {
	c := store.Config{
		Dir:      f.Config.Dir,
		Vault:    f.Vault,
		NoBackup: notInBackup,
		NotKept:  notKept,
		Reserve:  onLowDisk,
		MinFree:  f.Config.Tuning.MinFree,
		Now:      f.Clock,
		Fatal:    fatal,
		Log:      f.Log,

		Birthmark: f.Config.Tuning.System.Disk,
		Repaired:  f.NoteRepair,
		Lost: func() {
			f.markForRepair(true)
			f.News.Ring()
		},
	}
	if ask := f.Config.Tuning.System.Room; ask != nil {
		c.Free = func(dir string) (uint64, error) {
			free, _, err := ask(dir)
			return free, err
		}
	}
	if f.Config.Tuning.MinFree == 1 { // tests: no ballast either, and small journals
		c.Ballast, c.Journal = -1, 1<<20
	}
	return c
}

// notInBackup keeps out of a backup what must not come back with it: sealing
// keys, and the sessions of people who had signed in.
func notInBackup(t table.Name, owner, id string) bool {
	return t == table.Sessions || t == table.OfPartners+table.Sessions || handoff.IsSealingKey(t, owner, id)
}

// onLowDisk reports the tables that the store writes until the disk is completely
// full. The node must record a sign-in or a read before it allows one, and a nearly
// full disk is no reason to keep people from their files.
func onLowDisk(t table.Name) bool {
	switch t {
	case table.Audit, table.AuditByCase, table.Settings,
		table.Users, table.Sessions, table.Tokens, table.BreakGlass, table.Notices:
		return true
	}
	return false
}

// Setting reads one of the node's own rows. It leaves value alone if there is none.
func (f *Folder) Setting[T any](s stored.Setting[T], value *T) error {
	return f.DB.View(func(tx domain.Tx) error {
		_, err := s.Get(tx, value)
		return err
	})
}

// SaveSetting writes one of the node's own rows.
func (f *Folder) SaveSetting[T any](ctx context.Context, s stored.Setting[T], value T) error {
	return f.DB.Update(ctx, func(tx domain.Tx) error { return s.Put(tx, value) })
}
