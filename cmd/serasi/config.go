package main

import (
	"cmp"
	"errors"

	"github.com/spf13/cobra"

	"serasi/node"
	"serasi/node/settings"
)

func (a *app) configVerb() *cobra.Command {
	return a.group("config", a.t("Setelan simpul: berkas, lingkungan, dan bendera", "Settings of the node: file, environment and flags"),
		a.configCheck(), a.configShow())
}

func (a *app) configCheck() *cobra.Command {
	cmd := &cobra.Command{
		Use: "check", Args: cobra.NoArgs,
		Short: a.t("Periksa setelan dan berkas yang disebutnya, tanpa menjalankan simpul", "Check the settings and the files they name, without running the node"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := a.allFaults(cmd)
			if err == nil {
				a.tell("%s", a.t("Setelan baik.", "The settings are good."))
			}
			return err
		},
	}
	a.settingsFlags(cmd.Flags())
	return cmd
}

// allFaults reads the settings and tells all that is wrong with them in one round: names
// and units, then addresses, then the files they name. It skips the later checks of a
// setting that failed an earlier one.
func (a *app) allFaults(cmd *cobra.Command) (node.Config, error) {
	c, form := a.loadSettings(cmd)
	if f := (*failure)(nil); errors.As(form, &f) { // there is no file to read
		return node.Config{}, form
	}
	cfg, meaning := c.node(a)
	return cfg, settings.JoinFaults(form, meaning, c.Locate(node.CheckFiles(cfg)))
}

// setting is one line of config show.
type setting struct {
	Key      string `json:"key"`
	Value    string `json:"value"`
	From     string `json:"from"` // file:line, $VARIABLE, --flag, or default
	Reloaded bool   `json:"reloaded"`
}

func (a *app) configShow() *cobra.Command {
	cmd := &cobra.Command{
		Use: "show", Args: cobra.NoArgs,
		Short: a.t("Tampilkan setelan yang berlaku dan asalnya", "Show the settings in force and where each comes from"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, err := a.loadSettings(cmd)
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
				from := cmp.Or(c.From(k.Name), a.t("bawaan", "default"))
				rows = append(rows, []string{s.Key, s.Value, from, yesNo(s.Reloaded, "SIGHUP", a.t("jalankan ulang", "restart"))})
			}
			return a.show(map[string]any{"settings": all},
				a.columns("SETELAN|NILAI|DARI|BERLAKU SETELAH", "SETTING|VALUE|FROM|TAKES EFFECT"), rows)
		},
	}
	a.settingsFlags(cmd.Flags())
	return cmd
}
