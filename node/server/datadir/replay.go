package datadir

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/store"
)

// NotKeptRow begins the id of a row of Settings that the backup peers of this balai do not get.
const NotKeptRow = "not kept: "

// notKept keeps from the backup peers what other members say of themselves, and the probe of the disk: they change
// all day, and come again.
func notKept(t table.Name, _, id string) bool {
	return t == table.Directory || t == table.Settings && (id == "pulse" || strings.HasPrefix(id, NotKeptRow) || strings.HasPrefix(id, "statements "))
}

// Replay is LoadBackup from what the backup peers had. It also returns how many documents they lacked.
func Replay(ctx context.Context, cfg Config, g store.Generation, recovery string) (_ *Folder, lacking int, err error) {
	f, err := unlock(cfg, "make new keys")
	if err != nil {
		return nil, 0, err
	}
	info, err := store.Replay(ctx, f.storeConfig(nil), g, recovery)
	if err != nil {
		return nil, 0, err
	}
	f, err = f.open(nil, func() error { return f.finishRestore(ctx, access.AfterKeepers, info.Made) })
	if err != nil {
		return nil, 0, err
	}
	return f, max(info.Damaged, f.MissingDocuments), nil
}

// Discard closes a folder that was just restored and takes its store and keys out again. The documents
// move to another folder.
func (f *Folder) Discard(documentsTo string) error {
	if err := f.Close(); err != nil {
		return err
	}
	return errors.Join(store.Discard(f.Config.Dir, documentsTo), os.RemoveAll(filepath.Join(f.Config.Dir, "kek")))
}

// Unopened returns a Folder with settings, clock and log only, for a node that has no store yet.
func Unopened(cfg Config) *Folder {
	log := cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	return &Folder{Config: cfg, Clock: cfg.clock(), Log: log, Changes: newSignal(cfg), News: newSignal(cfg)}
}
