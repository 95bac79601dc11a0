package backupcmd

import (
	"errors"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/cmd/serasi/internal/host/systemd"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

// pendingKey ends the name of a new root key until the data is under it. A wrong sheet so leaves the old one alone.
const pendingKey = ".new"

func (a Commands) recoveryUnlock() *cobra.Command {
	var recovery string
	cmd := &cobra.Command{
		Use: "unlock", Args: cobra.NoArgs,
		Short: a.T("Buka folder data dengan lembar pemulihan, dan beri kunci induk baru",
			"Open the data folder with the recovery sheet, and give it a new root key"),
		Long: a.T("Untuk disk yang pindah ke komputer lain, atau sandi yang terlupa. Bila terputus, ulangi perintahnya.",
			"For a disk that has moved to another machine, or a forgotten passphrase. If it is cut short, repeat it."),
		RunE: func(cmd *cobra.Command, _ []string) error { return a.unlock(cmd, recovery) },
	}
	nodeconfig.AddFlags(a.App, cmd.Flags())
	systemd.AddProtectionFlag(a.App, cmd)
	cmd.Flags().StringVar(&recovery, "recovery", "", a.T("berkas kunci pemulihan", "file of the recovery key"))
	return cmd
}

func (a Commands) unlock(cmd *cobra.Command, recovery string) error {
	if _, err := os.Stat(a.Path("node.db")); err != nil {
		return exit.Usagef("--dir", "%s", exit.Reason(err))
	}
	s, err := nodeconfig.Load(a.App, cmd)
	if err != nil {
		return err
	}
	kind, name, _ := strings.Cut(s.Key, ":")
	if kind != "systemd" {
		if err := systemd.RefuseProtectionFlag(a.App); err != nil {
			return err
		}
	}
	switch {
	case kind == "systemd" && os.Getenv("CREDENTIALS_DIRECTORY") == "":
		replace := func() error { return systemd.ReplaceKey(a.App, systemd.KeyStore(a.App, name)) }
		if !buildinfo.IsPackageDir(a.Dir) {
			return replace()
		}
		return systemd.WithNodeStopped(cmd.Context(), a.App, false, false, replace)
	case kind == "file":
		s.Key += pendingKey
		return withPendingKey(name, datadir.NewRootKey, func() error { return a.replaceRootKey(cmd, s, recovery) })
	}
	a.CreatesRootKey = true // a passphrase is chosen, so it is typed twice
	return a.replaceRootKey(cmd, s, recovery)
}

// withPendingKey creates a key beside path, and moves it there once use has succeeded.
func withPendingKey(path string, create func(path string) error, use func() error) error {
	pending := path + pendingKey
	if err := os.RemoveAll(pending); err != nil {
		return err
	}
	if err := create(pending); err != nil {
		return err
	}
	if err := use(); err != nil {
		return errors.Join(err, os.Remove(pending))
	}
	return files.Rename(pending, path)
}

func (a Commands) replaceRootKey(cmd *cobra.Command, s nodeconfig.Settings, recovery string) error {
	cfg, err := s.NodeConfig(a.App)
	if err != nil {
		return err
	}
	identity, err := a.RecoveryKey(recovery)
	if err != nil {
		return err
	}
	if err := datadir.ReplaceRootKey(cmd.Context(), cfg, identity); err != nil {
		return err
	}
	a.Tell("%s", a.T("Folder data kini memakai kunci induk baru. Kunci yang lama tidak membukanya lagi.",
		"The data folder has a new root key. The old one no longer opens it."))
	if s.ConfigFile != "" { // that file may have stayed on the old machine
		saved, _ := datadir.SavedSettings(cfg) // the new root key must be kept even without them
		a.RestoreSettings(cmd, saved, &member.SetupResult{})
	}
	a.SuggestNext("run")
	return nil
}
