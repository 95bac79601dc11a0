package nodecmd

import (
	"cmp"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/server/settings"
)

func (a Commands) ConfigCommand() *cobra.Command {
	return a.Group("config", a.T("Setelan server: berkas, lingkungan, dan opsi", "Settings of the node: file, environment and flags"),
		a.configCheck(), a.configShow())
}

func (a Commands) configCheck() *cobra.Command {
	cmd := &cobra.Command{
		Use: "check", Args: cobra.NoArgs,
		Short: a.T("Periksa setelan dan berkas yang disebutnya, tanpa menjalankan server",
			"Check the settings and the files they name, without running the node"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := a.refuseOtherNode(cmd); err != nil {
				return err
			}
			_, err := nodeconfig.Check(a.App, cmd)
			if err == nil {
				a.Tell("%s", a.T("Setelan baik.", "The settings are good."))
			}
			return err
		},
	}
	nodeconfig.AddListedFlags(a.App, cmd.Flags())
	return cmd
}

// refuseOtherNode keeps this machine's settings from passing for those of the node at --url.
func (a Commands) refuseOtherNode(cmd *cobra.Command) error {
	words := a.T("setelan hanya dibaca dari komputer ini; jalankan di server itu",
		"settings are read only from this machine; run this on that server")
	if cmd.Flags().Changed("url") {
		return exit.Usagef("--url", "%s", words)
	}
	if a.URL != "" {
		a.Tell("$SERASI_URL: %s", words)
	}
	return nil
}

// setting is one line of config show.
type setting struct {
	Key      string `json:"key"`
	Value    string `json:"value"`
	From     string `json:"from"` // file:line, $VARIABLE, --flag, or default
	Reloaded bool   `json:"reloaded"`
}

func (a Commands) configShow() *cobra.Command {
	cmd := &cobra.Command{
		Use: "show", Args: cobra.NoArgs,
		Short: a.T("Tampilkan setelan untuk penyalaan berikutnya, dan asalnya",
			"Show the settings for the next start, and where each comes from"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := a.refuseOtherNode(cmd); err != nil {
				return err
			}
			c, err := nodeconfig.Load(a.App, cmd)
			if err != nil {
				return err
			}
			var all []setting
			var rows [][]string
			for _, k := range settings.Keys() {
				s := setting{
					Key:      k.Name,
					Value:    c.Value(k.Name),
					From:     cmp.Or(c.From(k.Name), "default"),
					Reloaded: k.Live,
				}
				all = append(all, s)
				from := cmp.Or(c.From(k.Name), a.T("bawaan", "default"))
				rows = append(rows, []string{s.Key, s.Value, from, format.Either(s.Reloaded, "SIGHUP", a.T("jalankan ulang", "restart"))})
			}
			return a.Show(map[string]any{"settings": all},
				a.Columns("SETELAN|NILAI|DARI|BERLAKU SETELAH", "SETTING|VALUE|FROM|TAKES EFFECT"), rows)
		},
	}
	nodeconfig.AddListedFlags(a.App, cmd.Flags())
	return cmd
}
