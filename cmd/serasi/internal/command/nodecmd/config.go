package nodecmd

import (
	"cmp"

	"github.com/spf13/cobra"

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
		Short: a.T("Tampilkan setelan yang berlaku dan asalnya", "Show the settings in force and where each comes from"),
		RunE: func(cmd *cobra.Command, _ []string) error {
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
