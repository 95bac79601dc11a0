package casecmd

import (
	"context"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/node/client"
)

func (a Commands) TeamCommand() *cobra.Command {
	return a.Group("team", a.T("Siapa yang membantu sebuah kasus", "Who helps with a case"),
		a.SignedInCommand("list CASE", a.T("Anggota tim", "The members of the team"), a.onTeam(nil)),
		a.SignedInCommand("add CASE COLLEAGUE AS", a.T("Masukkan rekan sebagai perawat, psikolog, ...", "Add a colleague as perawat, psikolog, ..."),
			a.onTeam(func(ctx context.Context, c *client.Client, args []string) error {
				_, err := c.AddMember(ctx, args[0], client.NewTeamMember{User: args[1], As: args[2]})
				return err
			})),
		a.SignedInCommand("drop CASE COLLEAGUE", a.T("Keluarkan rekan dari tim", "Take a colleague out of the team"),
			a.onTeam(func(ctx context.Context, c *client.Client, args []string) error {
				return c.DropMember(ctx, args[0], args[1])
			})),
	)
}

// onTeam turns the case and the colleague into ids, makes a change if there is one, and shows the team.
func (a Commands) onTeam(change cli.Action[[]string]) cli.Action[[]string] {
	return func(ctx context.Context, c *client.Client, args []string) (err error) {
		if args[0], err = a.CaseID(ctx, c, args[0]); err != nil {
			return err
		}
		if change != nil {
			if args[1], err = a.colleague(ctx, c, args[1]); err != nil {
				return err
			}
			if err := change(ctx, c, args); err != nil {
				return err
			}
		}
		return a.showTeam(ctx, c, args[0])
	}
}

func (a Commands) showTeam(ctx context.Context, c *client.Client, id string) error {
	team, err := c.ListTeam(ctx, id)
	if err != nil {
		return err
	}
	colleagues, err := c.ListColleagues(ctx)
	if err != nil {
		return err
	}
	names := map[string]string{}
	for _, colleague := range colleagues.Items {
		names[colleague.ID] = colleague.Name
	}
	var rows [][]string
	for _, m := range team.Items {
		rows = append(rows, []string{names[m.User], m.As, m.User})
	}
	return a.Show(team, []string{a.T("NAMA", "NAME"), a.T("SEBAGAI", "AS"), "ID"}, rows)
}
