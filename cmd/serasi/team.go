package main

import (
	"context"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) teamVerb() *cobra.Command {
	return a.group("team", a.t("Siapa yang membantu sebuah kasus", "Who helps with a case"),
		a.signedInVerb("list CASE", a.t("Anggota tim", "The members of the team"), a.onTeam(nil)),
		a.signedInVerb("add CASE COLLEAGUE AS", a.t("Masukkan rekan sebagai perawat, psikolog, ...", "Add a colleague as perawat, psikolog, ..."),
			a.onTeam(func(ctx context.Context, c *client.Client, args []string) error {
				_, err := c.AddMember(ctx, args[0], client.NewTeamMember{User: args[1], As: args[2]})
				return err
			})),
		a.signedInVerb("drop CASE COLLEAGUE", a.t("Keluarkan rekan dari tim", "Take a colleague out of the team"),
			a.onTeam(func(ctx context.Context, c *client.Client, args []string) error {
				return c.DropMember(ctx, args[0], args[1])
			})),
	)
}

// onTeam turns the case and the colleague into ids, makes a change if there is one, and shows the team.
func (a *app) onTeam(change action[[]string]) action[[]string] {
	return func(ctx context.Context, c *client.Client, args []string) (err error) {
		if args[0], err = a.caseID(ctx, c, args[0]); err != nil {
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

func (a *app) showTeam(ctx context.Context, c *client.Client, id string) error {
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
	return a.show(team, []string{a.t("NAMA", "NAME"), a.t("SEBAGAI", "AS"), "ID"}, rows)
}
