// Package rootkeycmd implements serasi root-key, which shows and changes how the root key is protected, and takes its passphrase.
package rootkeycmd

import (
	"cmp"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/cmd/serasi/internal/host/rootkey"
	"serasi/cmd/serasi/internal/host/systemd"
	"serasi/node/server/datadir"
)

// Commands builds and runs the commands of this package.
type Commands struct{ *cli.App }

// New returns the commands for one run of the program.
func New(app *cli.App) Commands { return Commands{App: app} }

func (a Commands) RootKeyCommand() *cobra.Command {
	show := &cobra.Command{
		Use: "show", Args: cobra.NoArgs, RunE: a.withStore(a.show),
		Short: a.T("Bagaimana kunci induk dilindungi", "Show how the root key is protected"),
	}
	protect := &cobra.Command{
		Use: "protect [chip | passphrase | disk]", Args: cobra.MaximumNArgs(1), RunE: a.withStore(a.protect),
		Short: a.T("Ganti pelindung kunci induk, atau sandinya", "Change the protection of the root key, or its passphrase"),
		Long: a.T("Server tetap berjalan. Bila perintah ini terputus, pelindung yang lama atau yang baru berlaku.",
			"The node keeps running. If this command is cut short, either the former or the new protection holds."),
	}
	enter := &cobra.Command{
		Use: "enter", Args: cobra.NoArgs, RunE: a.withStore(a.enter),
		Short: a.T("Masukkan sandi kunci induk dari sini, bukan di layar server",
			"Enter the passphrase of the root key here, instead of at the server's console"),
	}
	for _, cmd := range []*cobra.Command{protect, enter} {
		cmd.Flags().String("passphrase-file", "",
			a.T("berkas sandi kunci induk; - untuk stdin", "file of the root key's passphrase; - for stdin"))
	}
	// The package calls these three, from its units and after each installation.
	askAtConsole := &cobra.Command{
		Use: "ask-at-console", Args: cobra.NoArgs, Hidden: true,
		RunE: func(cmd *cobra.Command, _ []string) error { return systemd.AskAtConsole(cmd.Context(), a.App) },
	}
	unseal := &cobra.Command{
		Use: "unseal NAME", Args: cobra.ExactArgs(1), Hidden: true,
		RunE: func(_ *cobra.Command, args []string) error { return systemd.UnsealAtStart(a.App, args[0]) },
	}
	upgrade := &cobra.Command{
		Use: "upgrade", Args: cobra.NoArgs, Hidden: true,
		RunE: func(*cobra.Command, []string) error { return systemd.UpgradeKey(a.App, datadir.HasEscrow(a.Dir)) },
	}
	return a.Group("root-key", a.T("Kunci yang membuka data di disk server", "The key that opens the data on the server's disk"),
		show, protect, enter, askAtConsole, unseal, upgrade)
}

func (a Commands) withStore(do func(store rootkey.Store, args []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		if a.URL != "" {
			return exit.Usagef("--url", "%s", a.T("root-key dijalankan di server itu sendiri", "root-key is run on the server itself"))
		}
		settings, err := nodeconfig.Load(a.App, cmd)
		if err != nil {
			return err
		}
		name, isCredential := strings.CutPrefix(settings.Key, "systemd:")
		if !isCredential {
			return &exit.Error{
				Code:    exit.Failed,
				Message: a.T("kunci induk server ini tidak disimpan systemd", "systemd does not keep the root key of this node"),
				Hint: a.T("Untuk mengganti berkas kunci, pulihkan cadangan ke folder baru dengan --key passphrase. Untuk sandi baru: ",
					"To replace a key file, restore a backup into a new folder with --key passphrase. For a new passphrase: ") +
					a.CommandLine("recovery", "unlock"),
			}
		}
		if os.Geteuid() != 0 {
			return &exit.Error{Code: exit.NotAllowed, Message: a.T("perintah ini memerlukan root", "this command needs root"), Hint: a.SudoLine()}
		}
		store := systemd.KeyStore(a.App, name)
		if store.IsMissing() {
			return systemd.CheckKey(a.App, store)
		}
		return do(store, args)
	}
}

func (a Commands) show(store rootkey.Store, _ []string) error {
	state := struct {
		Protection       rootkey.Protection `json:"protection"`
		AwaitsPassphrase bool               `json:"awaitsPassphrase"`
		CountsPowerCuts  bool               `json:"countsPowerCuts"`
	}{store.Protection(), store.AwaitsPassphrase(), store.CountsPowerCuts()}
	if err := a.Facts(state, a.T("Pelindung", "Protection"), string(state.Protection)); err != nil {
		return err
	}
	a.Tell("%s", strings.Join(systemd.Costs(a.App, state.Protection), "\n"))
	if state.CountsPowerCuts {
		a.Tell("%s", a.Paint(terminal.Amber, a.powerCutWarning(store)))
	}
	if state.AwaitsPassphrase {
		a.SuggestNext("root-key", "enter")
	}
	return nil
}

func (a Commands) powerCutWarning(store rootkey.Store) string {
	warning := a.T("Beberapa kali listrik padam berturut-turut dapat mengunci chip. ", "A few power cuts in a row can lock the chip. ")
	if store.UnsealsAtBoot {
		return warning + a.T("Untuk mencegahnya: ", "To prevent that: ") + a.CommandLine("root-key", "protect", string(store.Protection()))
	}
	return warning + fmt.Sprintf(a.T("Untuk mencegahnya, unit server harus menunggu serasi-chip@%s.service. Lihat panduan: Tanpa paket Debian.",
		"To prevent that, make the node's unit wait for serasi-chip@%s.service. See the guide: Without the Debian package."), store.Name)
}

func (a Commands) protect(store rootkey.Store, args []string) error {
	key, err := store.Key()
	if err != nil {
		return cmp.Or(systemd.CheckKey(a.App, store), err)
	}
	named := rootkey.Protection(cmp.Or(args...))
	if named != rootkey.Disk && !datadir.HasEscrow(a.Dir) {
		return &exit.Error{
			Code: exit.Failed,
			Message: a.T("server ini belum punya lembar pemulihan, jadi chip yang rusak atau sandi yang terlupa akan mengunci datanya",
				"this node has no recovery sheet yet, so a broken chip or a forgotten passphrase would lock its data for good"),
			Hint: a.T("Buat lembar itu dahulu: ", "Make the sheet first: ") + a.CommandLine("setup"),
		}
	}
	if err := systemd.Protect(a.App, store, key, named); err != nil {
		return err
	}
	if err := a.show(store, nil); err != nil {
		return err
	}
	if store.Protection() != rootkey.Disk {
		a.Tell("%s", a.T("Kunci induknya tetap sama, dan salinan lama disk ini mungkin memuatnya. Untuk menggantinya: ",
			"The root key itself is the same, and an earlier copy of this disk may hold it. To replace it: ")+
			a.CommandLine("recovery", "unlock"))
	}
	return nil
}

func (a Commands) enter(store rootkey.Store, _ []string) error {
	if err := systemd.EnterPassphrase(a.App); err != nil {
		return err
	}
	if err := systemd.CheckKey(a.App, store); err != nil {
		return err
	}
	a.Tell("%s", a.T("Kunci induk terbuka.", "The root key is unlocked."))
	if !buildinfo.IsPackageDir(a.Dir) {
		return nil
	}
	if err := systemd.Control(a.App, "start"); err != nil {
		return err
	}
	return systemd.WaitForNode(a.Cmd.Context(), a.App)
}
