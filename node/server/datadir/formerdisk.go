package datadir

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/durable"
	"serasi/node/platform/store"
)

// SetAsideFolder, in the data folder, holds the former data folders. The node's service may write nowhere else,
// so only there can it destroy one.
const SetAsideFolder = "set-aside"

// FormerFoldersBeside returns the former data folders that lie beside the data folder dir, out of the node's reach.
func FormerFoldersBeside(dir string) (paths []string) {
	if absolute, err := filepath.Abs(dir); err == nil {
		dir = absolute
	}
	parent, name := filepath.Split(dir)
	entries, _ := os.ReadDir(cmp.Or(parent, ".")) // nobody could have renamed a folder there either
	for _, e := range entries {
		path := filepath.Join(parent, e.Name())
		if strings.HasPrefix(e.Name(), name+formerInfix) && (e.IsDir() || store.Exists(path)) {
			paths = append(paths, path)
		}
	}
	return paths
}

// formerFoldersIn returns the former data folders that the data folder dir holds. It follows no symbolic link.
func formerFoldersIn(dir string) (paths []string, _ error) {
	entries, err := os.ReadDir(filepath.Join(dir, SetAsideFolder))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		if e.IsDir() && strings.Contains(e.Name(), formerInfix) {
			paths = append(paths, filepath.Join(dir, SetAsideFolder, e.Name()))
		}
	}
	return paths, err
}

// foldersToTakeIn lists the former folders beside dir, each after those that it holds from an earlier restore.
func foldersToTakeIn(dir string) (paths []string) {
	for _, beside := range FormerFoldersBeside(dir) {
		earlier, _ := formerFoldersIn(beside) // those that cannot be listed stay in it
		paths = append(append(paths, earlier...), beside)
	}
	return paths
}

// TakeInFormerFolders moves the former folders into the restored data folder dir. Call it only after the restore has
// ended well, because a restore that fails empties dir. The error names each folder that stays where it is.
func TakeInFormerFolders(dir string) (failed error) {
	for _, path := range foldersToTakeIn(dir) {
		if err := takeIn(dir, path); err != nil {
			failed = errors.Join(failed, fmt.Errorf("%s: %w", path, err))
		}
	}
	return failed
}

func takeIn(dir, path string) error {
	info, err := os.Lstat(path)
	if err != nil {
		return err
	}
	if !info.IsDir() { // deleting a link would leave the data
		return errors.New("it is a symbolic link")
	}
	home := filepath.Join(dir, SetAsideFolder)
	if err := os.MkdirAll(home, 0o700); err != nil {
		return err
	}
	if err := durable.SyncDir(dir); err != nil {
		return err
	}
	if err := durable.Rename(path, filepath.Join(home, filepath.Base(path))); err != nil {
		return err
	}
	return durable.SyncDir(filepath.Dir(path))
}

// TidyFormerFolders destroys the former folders that the head has given up, and records where the others are.
func (f *Folder) TidyFormerFolders(ctx context.Context) error {
	known, err := stored.In(f.DB.View, func(tx domain.Tx) ([]restorestate.Folder, error) { return restorestate.Folders(tx) })
	if err != nil {
		return err
	}
	if err := f.destroyConfirmed(known); err != nil {
		return err
	}
	inside, err := formerFoldersIn(f.Config.Dir)
	if err != nil {
		return err
	}
	beside := FormerFoldersBeside(f.Config.Dir)
	if len(beside) > 0 { // doctor tells the IT admin to move them there
		_ = os.Mkdir(filepath.Join(f.Config.Dir, SetAsideFolder), 0o700)
	}
	locate := func(all []restorestate.Folder) []restorestate.Folder { return located(all, inside, beside) }
	if slices.Equal(known, locate(slices.Clone(known))) {
		return nil
	}
	return f.DB.Update(ctx, func(tx domain.Tx) error { return restorestate.ChangeFolders(tx, locate) })
}

// located makes the rows agree with the paths that were found in the data folder and beside it.
func located(rows []restorestate.Folder, inside, beside []string) []restorestate.Folder {
	for _, path := range slices.Concat(inside, beside) {
		name := filepath.Base(path)
		if !slices.ContainsFunc(rows, func(row restorestate.Folder) bool { return row.Name == name }) {
			rows = append(rows, restorestate.Folder{Name: name, Unlisted: true})
		}
	}
	for i, row := range rows {
		isIt := func(path string) bool { return filepath.Base(path) == row.Name }
		rows[i].Outside = slices.ContainsFunc(beside, isIt)
		if slices.ContainsFunc(inside, isIt) || rows[i].Outside {
			rows[i].Gone = false
			continue
		}
		// The head's decision ends here, so that a copy which somebody brings back is not destroyed unasked.
		rows[i] = restorestate.Folder{Name: row.Name, Incomplete: row.Incomplete, Unlisted: row.Unlisted, Gone: true}
	}
	return rows
}

func (f *Folder) destroyConfirmed(known []restorestate.Folder) error {
	inside, err := formerFoldersIn(f.Config.Dir)
	if err != nil {
		return err
	}
	for _, path := range inside {
		isConfirmed := func(row restorestate.Folder) bool { return row.Name == filepath.Base(path) && !row.Confirmed.IsZero() }
		if !slices.ContainsFunc(known, isConfirmed) {
			continue
		}
		if err := destroyFolder(path); err != nil {
			return fmt.Errorf("destroy a former data folder: %w", err)
		}
	}
	return nil
}

// destroyFolder overwrites the key files first, because the root key of the restored node may open them too.
func destroyFolder(path string) error {
	err := filepath.WalkDir(filepath.Join(path, "kek"), func(file string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if !e.Type().IsRegular() {
			return nil
		}
		return overwrite(file)
	})
	if errors.Is(err, fs.ErrNotExist) { // an earlier try has removed them
		err = nil
	}
	removal := os.RemoveAll(path) // a key file on a damaged spot of the disk must not keep all the rest
	if removal != nil {
		return errors.Join(err, removal)
	}
	return durable.SyncDir(filepath.Dir(path))
}

func overwrite(path string) (err error) {
	file, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	info, err := file.Stat()
	if err != nil {
		return err
	}
	if _, err := file.Write(make([]byte, info.Size())); err != nil {
		return err
	}
	return file.Sync()
}

// FormerDocuments finds documents in the former data folders. It saves those that had not reached a backup
// before such a folder is destroyed.
type FormerDocuments struct{ Dir string }

// FindDocument gives take each copy of a document, until one is good. The error is fs.ErrNotExist if none is.
func (d FormerDocuments) FindDocument(_ context.Context, name string, take func(io.Reader) (good bool, err error)) error {
	inside, err := formerFoldersIn(d.Dir)
	if err != nil {
		return err
	}
	for _, former := range inside {
		file, err := store.OpenSealedDocument(former, name)
		if err != nil {
			continue
		}
		good, err := take(file)
		_ = file.Close() // it was only read
		if err != nil {
			return err
		}
		if good {
			return nil
		}
	}
	return fs.ErrNotExist
}
