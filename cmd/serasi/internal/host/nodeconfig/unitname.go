package nodeconfig

import (
	"cmp"
	"os"
	"path/filepath"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/server/settings"
)

// UnitName returns the setting unit-name. It runs before the command line is parsed, because the help
// depends on it. Faults in the settings are left to the commands that need them.
func UnitName(a *cli.App) string {
	dir := cmp.Or(terminal.FlagIn(a.Args, "dir"), a.Dir)
	usual := filepath.Join(dir, FileName)
	if buildinfo.IsPackageDir(dir) {
		usual = buildinfo.PackageSettings
	}
	src := settings.Sources{
		Env:  os.Environ(),
		File: cmp.Or(terminal.FlagIn(a.Args, "config"), os.Getenv("SERASI_CONFIG"), usual),
	}
	// A pipe can be read only once, and the command itself needs it.
	if info, err := os.Stat(src.File); err == nil && info.Mode().IsRegular() {
		src.Text, _ = os.ReadFile(src.File) // an unreadable file leaves the default
	}
	read, _ := settings.Read(src) // the other settings may be wrong
	return cmp.Or(terminal.FlagIn(a.Args, "unit-name"), read.UnitName)
}
