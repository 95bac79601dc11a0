package datadir

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"time"

	"serasi/node/cases/restorereview"
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/store"
)

const formerInfix = ".former-"

// FormerName is where the data folder dir is set aside, so that the restore which follows finds it.
func FormerName(dir string, now time.Time) string {
	return filepath.Clean(dir) + formerInfix + now.Format("20060102-150405")
}

// ListSetAside stores in a folder that was just restored what each former folder has beyond it.
func (f *Folder) ListSetAside(ctx context.Context, recovery string) (added []restorereview.FormerFolder, _ error) {
	known, err := stored.In(f.DB.View, func(tx domain.Tx) ([]restorestate.Folder, error) { return restorestate.Folders(tx) })
	if err != nil {
		return nil, err
	}
	if err := f.DB.Update(ctx, forgetTestsAndDecisions); err != nil {
		return nil, err
	}
	for _, dir := range foldersToTakeIn(f.Config.Dir) {
		former := restorestate.Folder{Name: filepath.Base(dir)}
		isListed := slices.ContainsFunc(known, func(k restorestate.Folder) bool { return k.Name == former.Name && !k.Unlisted })
		if isListed || !store.Exists(dir) {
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
		added = append(added, restorereview.FormerFolder{Name: former.Name, Incomplete: former.Incomplete, Open: len(found.Work)})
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

// forgetTestsAndDecisions is for a restored node. Its rows speak of backups that it no longer has.
func forgetTestsAndDecisions(tx domain.Tx) error {
	return restorestate.ChangeFolders(tx, func(all []restorestate.Folder) []restorestate.Folder {
		for i := range all {
			all[i].Tested, all[i].Confirmed = time.Time{}, time.Time{}
		}
		return all
	})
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
