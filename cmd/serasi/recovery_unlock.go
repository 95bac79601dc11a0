package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node"
)

// pendingKey ends the name of a new root key until the data is under it. A wrong sheet so leaves the old one alone.
const pendingKey = ".new"

func (a *app) recoveryUnlock() *cobra.Command {
	var recovery string
	cmd := &cobra.Command{
		Use: "unlock", Args: cobra.NoArgs,
		Short: a.t("Buka folder data dengan lembar pemulihan, dan beri kunci akar baru",
			"Open the data folder with the recovery sheet, and give it a new root key"),
		Long: a.t("Untuk disk yang pindah ke komputer lain, atau sandi yang terlupa. Bila terputus, ulangi perintahnya.",
			"For a disk that has moved to another machine, or a forgotten passphrase. If it is cut short, repeat it."),
		RunE: func(cmd *cobra.Command, _ []string) error { return a.unlock(cmd, recovery) },
	}
	a.settingsFlags(cmd.Flags())
	cmd.Flags().StringVar(&recovery, "recovery", "", a.t("berkas kunci pemulih", "file of the recovery key"))
	return cmd
}

func (a *app) unlock(cmd *cobra.Command, recovery string) error {
	if _, err := os.Stat(a.file("node.db")); err != nil {
		return usage("--dir", "%s", reason(err))
	}
	s, err := a.loadSettings(cmd)
	if err != nil {
		return err
	}
	kind, name, _ := strings.Cut(s.Key, ":")
	switch {
	case kind == "systemd" && os.Getenv("CREDENTIALS_DIRECTORY") == "":
		replace := func() error { return a.unlockAsUnit(name) }
		if !ofPackage(a.dir) {
			return replace()
		}
		return a.withNodeStopped(cmd.Context(), false, false, replace)
	case kind == "file":
		s.Key += pendingKey
		return withPendingKey(name, node.NewRootKey, func() error { return a.replaceRootKey(cmd, s, recovery) })
	}
	a.makes = true // a passphrase is chosen, so it is typed twice
	return a.replaceRootKey(cmd, s, recovery)
}

func (a *app) unlockAsUnit(name string) error {
	path := filepath.Join(credentials, name)
	create := func(pending string) error { return a.newCredential(name, pending) }
	return withPendingKey(path, create, func() error { return a.asUnit(name + ":" + path + pendingKey) })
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
	return os.Rename(pending, path)
}

func (a *app) replaceRootKey(cmd *cobra.Command, s nodeSettings, recovery string) error {
	cfg, err := s.node(a)
	if err != nil {
		return err
	}
	identity, err := a.recoveryKey(recovery)
	if err != nil {
		return err
	}
	if err := node.ReplaceRootKey(cmd.Context(), cfg, identity); err != nil {
		return err
	}
	a.tell("%s", a.t("Folder data kini memakai kunci akar baru. Kunci yang lama tidak membukanya lagi.",
		"The data folder has a new root key. The old one no longer opens it."))
	if s.config != "" { // that file may have stayed on the old machine
		saved, _ := node.SavedSettings(cfg) // the new root key must be kept even without them
		a.restoreSettings(cmd, saved, &node.Made{})
	}
	a.next("run")
	return nil
}
