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

// ListSetAside stores in a folder that was just restored what each former folder has beyond it. If trusted, it also keeps
// the new rows of the folder that this restore has set aside, for the node to take over. After a theft none is trusted.
func (f *Folder) ListSetAside(ctx context.Context, recovery string, trusted bool) (added []restorereview.FormerFolder, _ error) {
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
		found, err := f.compareWithFormer(ctx, dir, recovery, trusted && isJustSetAside(dir, f.Config.Dir, known))
		if err != nil { // damage may be why it was set aside
			f.Log.Warn("not all of a former data folder can be read", "folder", dir, "err", err)
			former.Incomplete = true
		}
		if err := f.DB.Update(ctx, func(tx domain.Tx) error { return found.Store(tx, former, f.Clock().UTC(), NewID) }); err != nil {
			return nil, err
		}
		kept, lists := found.Counts()
		added = append(added, restorereview.FormerFolder{Name: former.Name, Incomplete: former.Incomplete, Open: lists, Kept: kept})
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

// isJustSetAside reports whether former is the newest folder beside the data folder dir, and no node has run since it
// was set aside. Staff may have typed the work of any other folder again.
func isJustSetAside(former, dir string, known []restorestate.Folder) bool {
	beside := FormerFoldersBeside(dir) // their names sort by time
	isNewest := len(beside) > 0 && beside[len(beside)-1] == former
	return isNewest && !slices.ContainsFunc(known, func(k restorestate.Folder) bool { return k.Name == filepath.Base(former) })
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

func (f *Folder) compareWithFormer(ctx context.Context, dir, recovery string, takesOver bool) (found restorereview.Found, err error) {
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
			found, err = restorereview.Compare(f.ID.Balai(), was, now)
			return err
		})
	})
	if takesOver {
		found.KeepForTakeOver(ctx, former.DB, f.DB, NewID)
	}
	if err == nil && former.DB.Damage() != nil {
		err = store.ErrDamaged
	}
	return found, err
}
