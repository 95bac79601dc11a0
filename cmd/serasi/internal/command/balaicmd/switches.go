package balaicmd

import (
	"context"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/node/client"
)

func (a Commands) OfflineVisitsCommand() *cobra.Command {
	return a.onOffVerb("offline-visits", a.T("Kunjungan di telepon tanpa jaringan", "Visits on a phone without network"),
		func(ctx context.Context, c *client.Client) (bool, error) {
			rule, err := c.GetOfflineRule(ctx)
			return rule.Allowed, err
		},
		func(ctx context.Context, c *client.Client, on bool) error {
			_, err := c.SetOfflineRule(ctx, client.OfflineSwitch{Allowed: on})
			return err
		})
}

func (a Commands) TrainingCommand() *cobra.Command {
	cmd := a.onOffVerb("training", a.T("Mode latihan dengan orang rekaan", "The training mode with invented people"),
		func(ctx context.Context, c *client.Client) (bool, error) {
			s, err := c.GetTraining(ctx)
			return s.On, err
		},
		func(ctx context.Context, c *client.Client, on bool) error {
			_, err := c.SwitchTraining(ctx, client.TrainingSetting{On: on})
			return err
		})
	cmd.AddCommand(a.SignedInCommand("reset", a.T("Hapus hasil latihan, mulai dari awal", "Delete the training data and start again"),
		func(ctx context.Context, c *client.Client, _ []string) error { return c.ResetTraining(ctx) }))
	return cmd
}

// onOffVerb makes the verbs show, on and off for a setting of the balai.
func (a Commands) onOffVerb(use, short string, get func(context.Context, *client.Client) (bool, error), set cli.Action[bool]) *cobra.Command {
	show := func(ctx context.Context, c *client.Client, _ []string) error {
		on, err := get(ctx, c)
		if err != nil {
			return err
		}
		word := a.T("mati", "off")
		if on {
			word = a.T("menyala", "on")
		}
		return a.Show(map[string]bool{"on": on}, nil, [][]string{{word}})
	}
	turn := func(on bool) cli.Action[[]string] {
		return func(ctx context.Context, c *client.Client, _ []string) error {
			if err := set(ctx, c, on); err != nil {
				return err
			}
			return show(ctx, c, nil)
		}
	}
	return a.Group(use, short,
		a.SignedInCommand("show", a.T("Menyala atau mati", "Whether it is on"), show),
		a.SignedInCommand("on", a.T("Nyalakan", "Switch it on"), turn(true)),
		a.SignedInCommand("off", a.T("Matikan", "Switch it off"), turn(false)),
	)
}
