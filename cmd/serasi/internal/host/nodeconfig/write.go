package nodeconfig

import (
	"bytes"
	"cmp"
	"os"
	"path/filepath"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/node/server/settings"
)

// With returns c with other values, unless a node could not start with them.
func (c Settings) With(a *cli.App, values map[string]string) (Settings, error) {
	reading, err := settings.Read(settings.Sources{Text: c.Text(), Flags: values})
	if err != nil {
		return c, err
	}
	next := Settings{Reading: reading, ConfigFile: c.ConfigFile}
	trial := next
	trial.Key = cmp.Or(trial.Key, "passphrase") // a new node chooses its key later
	if _, err := trial.NodeConfig(a); err != nil {
		return c, err
	}
	return next, nil
}

// Write writes the named settings of c into its file, and leaves the rest of that file alone.
func Write(a *cli.App, c Settings, names []string) (changed bool, err error) {
	if len(names) == 0 {
		return false, nil
	}
	path, text, err := ReadFile(a, c.ConfigFile)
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
		err = files.Replace(path, edited, info.Mode(), info)
	}
	if err != nil {
		return false, &exit.Error{Code: exit.Failed, Message: exit.Reason(err), Hint: a.SudoLine(), Cause: err}
	}
	a.Tell(a.T("Setelan ditulis ke %s.", "The settings are written to %s."), path)
	return true, nil
}
