package main

import (
	"bytes"
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"serasi/node/settings"
)

// with returns c with other values, unless a node could not start with them.
func (c nodeSettings) with(a *app, values map[string]string) (nodeSettings, error) {
	reading, err := settings.Read(settings.Sources{Text: c.Text(), Flags: values})
	if err != nil {
		return c, err
	}
	next := nodeSettings{Reading: reading, config: c.config}
	trial := next
	trial.Key = cmp.Or(trial.Key, "passphrase") // a new node chooses its key later
	if _, err := trial.node(a); err != nil {
		return c, err
	}
	return next, nil
}

// writeSettings writes the named settings of c into its file, and leaves the rest of that file alone.
func (a *app) writeSettings(c nodeSettings, names []string) (changed bool, err error) {
	if len(names) == 0 {
		return false, nil
	}
	path, text, err := a.settingsText(c.config)
	if err != nil {
		return false, err
	}
	inFile := c.Beside(filepath.Dir(path))
	values := map[string]string{}
	for _, name := range names {
		values[name] = inFile.Get(name)
	}
	edited, err := settings.Edit(path, text, values)
	if err != nil || bytes.Equal(edited, text) {
		return false, err
	}
	info, err := os.Stat(path)
	if err == nil {
		err = replaceFile(path, edited, info.Mode(), info)
	}
	if err != nil {
		return false, &failure{code: exitFailed, words: reason(err), hint: a.asRoot(), cause: err}
	}
	a.tell(a.t("Setelan ditulis ke %s.", "The settings are written to %s."), path)
	return true, nil
}

// replaceFile writes a file durably, whole or not at all, for the owner of another file.
func replaceFile(path string, content []byte, mode fs.FileMode, ownedLike fs.FileInfo) error {
	f, err := os.CreateTemp(filepath.Dir(path), ".new-")
	if err != nil {
		return err
	}
	_, err = f.Write(content)
	err = errors.Join(err, f.Chmod(mode))
	if owner, ok := ownedLike.Sys().(*syscall.Stat_t); ok && (os.Geteuid() == 0 || int(owner.Uid) != os.Geteuid()) {
		err = errors.Join(err, f.Chown(int(owner.Uid), int(owner.Gid)))
	}
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return os.Rename(f.Name(), path)
}
