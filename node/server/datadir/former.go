package datadir

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/restorereview"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/store"
)

const formerInfix = ".former-"

// FormerName is where the data folder dir is set aside, so that the restore which follows finds it.
func FormerName(dir string, now time.Time) string {
	return filepath.Clean(dir) + formerInfix + now.Format("20060102-150405")
}

// ListSetAside stores in a folder that was just restored what each former folder beside it has beyond it.
func (f *Folder) ListSetAside(ctx context.Context, recovery string) (added []restorereview.FormerFolder, _ error) {
	known, err := stored.In(f.DB.View, func(tx domain.Tx) ([]restorereview.FormerFolder, error) { return restorereview.Folders(tx) })
	if err != nil {
		return nil, err
	}
	for _, dir := range formerFolders(f.Config.Dir) {
		former := restorereview.FormerFolder{Name: filepath.Base(dir)}
		if slices.ContainsFunc(known, func(k restorereview.FormerFolder) bool { return k.Name == former.Name }) {
			continue
		}
		found, err := f.compareWithFormer(dir, recovery)
		if err != nil { // damage may be why it was set aside
			f.Log.Warn("not all of a former data folder can be read", "folder", dir, "err", err)
			former.Incomplete = true
		}
		if err := f.DB.Update(ctx, func(tx domain.Tx) error { return found.Store(tx, former, f.Clock().UTC(), NewID) }); err != nil {
			return nil, err
		}
		former.Open = len(found.Work)
		added = append(added, former)
	}
	if len(added) == 0 {
		return nil, nil
	}
	for range 2 { // a former folder may have skipped at its own restore, and again when it found itself behind
		if err := f.SkipNumbers(ctx); err != nil {
			return nil, err
		}
	}
	return added, nil
}

func formerFolders(dir string) (all []string) {
	parent, name := filepath.Split(filepath.Clean(dir))
	entries, _ := os.ReadDir(cmp.Or(parent, ".")) // nobody could have renamed a folder there either
	for _, e := range entries {
		if path := filepath.Join(parent, e.Name()); strings.HasPrefix(e.Name(), name+formerInfix) && store.Exists(path) {
			all = append(all, path)
		}
	}
	return all
}

func (f *Folder) compareWithFormer(dir, recovery string) (found restorereview.Found, err error) {
	cfg := f.Config
	cfg.Dir, cfg.Log = dir, nil
	former, err := unlock(cfg, "unlock the keys")
	if err != nil { // the restored node may have another passphrase
		former = Unopened(cfg)
		former.Vault, err = vaultFromEscrow(cfg, recovery)
	}
	if err != nil {
		return found, err
	}
	if _, err := former.open(nil, former.identify); err != nil {
		return found, err
	}
	defer func() { err = errors.Join(err, former.Close()) }()
	if former.ID.Code != f.ID.Code {
		return found, errors.New("it is the folder of another balai")
	}
	err = former.DB.View(func(was domain.Tx) error {
		return f.DB.View(func(now domain.Tx) (err error) {
			found, err = restorereview.Compare(was, now)
			return err
		})
	})
	if err == nil && former.DB.Damage() != nil {
		err = store.ErrDamaged
	}
	return found, err
}
