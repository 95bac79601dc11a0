package nodeconfig

import (
	"cmp"
	"errors"
	"net"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/server"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/node/server/settings"
)

// Stored is the configuration of the node in the data folder.
func Stored(a *cli.App, cmd *cobra.Command) (datadir.Config, error) {
	s, err := Load(a, cmd)
	if err != nil {
		return datadir.Config{}, err
	}
	if s.Key == "" {
		return datadir.Config{}, exit.Usagef("--dir", a.T("folder %s tidak berisi server", "the folder %s holds no node"), a.Dir)
	}
	return s.NodeConfig(a)
}

// Check reads the settings and tells all that is wrong with them in one round: names
// and units, then addresses, then the files they name. It skips the later checks of a
// setting that failed an earlier one.
func Check(a *cli.App, cmd *cobra.Command) (datadir.Config, error) {
	c, form := Load(a, cmd)
	if f := (*exit.Error)(nil); errors.As(form, &f) { // there is no file to read
		return datadir.Config{}, form
	}
	cfg, meaning := c.NodeConfig(a)
	return cfg, settings.JoinFaults(form, meaning, c.Locate(server.CheckFiles(cfg)))
}

// Contents lists the data folder, without what a new file system brings if the folder is its mount point.
func Contents(a *cli.App) ([]os.DirEntry, error) {
	entries, err := os.ReadDir(a.Dir)
	return slices.DeleteFunc(entries, func(e os.DirEntry) bool { return e.Name() == "lost+found" }), err
}

// CheckEmptyFolder refuses a folder that holds a node or anything else.
func CheckEmptyFolder(a *cli.App) error {
	entries, err := Contents(a)
	if err != nil && !os.IsNotExist(err) {
		return exit.Usagef("--dir", "%s", exit.Reason(err))
	}
	if len(entries) == 0 {
		return nil
	}
	if slices.ContainsFunc(entries, BelongsToNode) {
		return exit.Errorf(a.T("folder %s sudah berisi sebuah server", "the folder %s holds a node already"), a.Dir)
	}
	return exit.Usagef("--dir", a.T("folder %s tidak kosong", "the folder %s is not empty"), a.Dir)
}

func BelongsToNode(e os.DirEntry) bool {
	return e.Name() == FileName || e.Name() == OldFileName || e.Name() == "node.db"
}

// StaffURL returns the address of the staff's pages in the node's links.
func StaffURL(now Settings) string {
	host, _, _ := net.SplitHostPort(now.People)
	if host == "" || net.ParseIP(host).IsUnspecified() {
		host = member.MachineAddress()
	}
	scheme := format.Either(now.InsecureHTTP, "http://", "https://")
	return strings.TrimSuffix(cmp.Or(now.PeopleURL, scheme+WithPort(host, now.People)), "/")
}

// WithPort adds the port of another address to one that has none.
func WithPort(address, other string) string {
	if _, _, err := net.SplitHostPort(address); err == nil {
		return address
	}
	_, port, _ := net.SplitHostPort(other)
	return net.JoinHostPort(strings.Trim(address, "[]"), port)
}
