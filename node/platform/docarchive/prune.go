package docarchive

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"slices"

	"serasi/node/platform/durable"
)

// retiredFile holds a retired. No restore needs it, and its loss only delays removals.
const retiredFile = ".retired-1.json"

// retired maps each document that has left the store to the backups that existed when this was noticed. The node
// cannot read its backups, but only those can name the document. An unreadable pack is listed in the same way.
type retired map[string][]string

// Prune removes from the archive in dir the documents that are not in use and that none of the backups can name.
// backups are the file names of all backups in dir. No backup may be under way.
func Prune(ctx context.Context, dir string, backups []string, inUse func(document string) bool) error {
	a, err := Open(dir)
	if err != nil {
		return err
	}
	stored, _ := os.ReadFile(a.path(retiredFile))
	var before retired
	if json.Unmarshal(stored, &before) != nil {
		before = nil
	}
	now, packs := retired{}, map[string]bool{}
	for name, copies := range a.copies {
		if inUse(name) {
			continue
		}
		now[name] = before.neededBy(name, backups)
		for _, at := range copies {
			packs[at.pack] = packs[at.pack] || now.isUnneeded(name)
		}
	}
	var errs []error
	for _, pack := range a.unreadable {
		now[pack] = before.neededBy(pack, backups)
		if now.isUnneeded(pack) {
			errs = append(errs, os.Remove(a.path(pack)))
		}
	}
	for pack, hasUnneeded := range packs {
		if hasUnneeded {
			_, err := a.rewrite(ctx, pack, now.isUnneeded)
			errs = append(errs, err)
		}
	}
	return errors.Join(append(errs, now.save(a.path(retiredFile), stored))...)
}

func (r retired) neededBy(name string, backups []string) []string {
	then, known := r[name]
	if !known {
		return backups
	}
	return slices.DeleteFunc(then, func(backup string) bool { return !slices.Contains(backups, backup) })
}

func (r retired) isUnneeded(name string) bool {
	backups, known := r[name]
	return known && len(backups) == 0
}

func (r retired) save(path string, stored []byte) error {
	if len(r) == 0 {
		return os.RemoveAll(path)
	}
	text, err := json.Marshal(r)
	if err != nil || bytes.Equal(text, stored) {
		return err
	}
	return durable.Write(path, func(w io.Writer) error {
		_, err := w.Write(text)
		return err
	})
}

// Scrub reads every pack in dir from the device, and removes damaged copies, which the next backup then adds again.
// A sound pack keeps its modification time, so that rsync and the like do not copy it again.
func Scrub(ctx context.Context, dir string) (damaged bool, err error) {
	a, err := Open(dir)
	if err != nil {
		return false, err
	}
	for _, pack := range a.packs {
		changed, err := a.rewrite(ctx, pack, func(string) bool { return false })
		if err != nil {
			return false, err
		}
		damaged = damaged || changed
	}
	return damaged, nil
}

// rewrite replaces a pack in one step with its sound and needed documents, if it has others.
func (a *Archive) rewrite(ctx context.Context, pack string, isUnneeded func(name string) bool) (changed bool, err error) {
	file, err := durable.OpenUncached(a.path(pack))
	if err != nil {
		return false, err
	}
	defer file.Close() //nolint:errcheck // it was only read
	keep, count, err := soundDocuments(ctx, file, isUnneeded)
	if err != nil || len(keep) == count && count > 0 {
		return false, err
	}
	fresh, err := durable.Create(a.path(pack))
	if err != nil {
		return false, err
	}
	defer fresh.Discard()
	out := zip.NewWriter(fresh)
	for _, f := range keep {
		if err := out.Copy(f); err != nil {
			return false, err
		}
	}
	// A Windows share refuses to rename over an open file, and Linux's client then removes it.
	if err := errors.Join(out.Close(), file.Close()); err != nil {
		return false, err
	}
	if len(keep) == 0 {
		return true, os.Remove(a.path(pack))
	}
	return true, fresh.Commit()
}

func soundDocuments(ctx context.Context, pack *os.File, isUnneeded func(name string) bool) (keep []*zip.File, count int, err error) {
	info, err := pack.Stat()
	if err != nil {
		return nil, 0, err
	}
	r, err := zip.NewReader(pack, info.Size())
	if isDamage(err) { // only the page cache still had its table of contents
		return nil, 0, nil
	}
	if err != nil {
		return nil, 0, err
	}
	for _, f := range r.File {
		if err := ctx.Err(); err != nil {
			return nil, 0, err
		}
		if isUnneeded(f.Name) {
			continue
		}
		err := verifyChecksum(f)
		if err == nil {
			keep = append(keep, f)
		} else if !isDamage(err) {
			return nil, 0, err
		}
	}
	return keep, len(r.File), nil
}

func verifyChecksum(f *zip.File) error {
	if f.Method != zip.Store {
		return zip.ErrAlgorithm
	}
	content, err := f.Open()
	if err != nil {
		return err
	}
	_, err = io.Copy(io.Discard, content) //nolint:gosec // it is not compressed
	return errors.Join(err, content.Close())
}
