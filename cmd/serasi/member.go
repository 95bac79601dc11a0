package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) memberVerb() *cobra.Command {
	return a.group("member", a.t("Balai anggota federasi", "Members of the federation"),
		a.memberList(), a.memberShow(),
		a.memberVerdict("suspend", a.t("Bekukan anggota selama 72 jam (2 petugas)", "Suspend a member for 72 hours (2 officers)")),
		a.memberVerdict("revoke", a.t("Keluarkan anggota untuk selamanya (k petugas)", "Revoke a member for good (k officers)")),
		a.memberSuccessor(),
	)
}

type memberList struct {
	Items []client.Member      `json:"items"`
	Data  *client.DataVersions `json:"data,omitempty"` // an older node does not send them
}

func (a *app) memberList() *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: a.t("Daftar anggota", "List the members"), Args: cobra.NoArgs,
		RunE: a.asReader(func(ctx context.Context, c *client.Client, _ []string) error {
			members, err := c.ListMembers(ctx)
			if err != nil {
				return err
			}
			checkup, _ := c.Health(ctx) // the list is of use without it
			l := memberList{members.Items, checkup.Data}
			var rows [][]string
			for _, m := range l.Items {
				rows = append(rows, []string{
					m.Code, a.code(m.Standing), a.raftRole(m), yesNo(m.Reachable, a.t("terhubung", "connected"), a.t("tak terdengar", "not heard")),
					ifPositive(m.Applied), a.wayTo(m), yesNo(m.Needed > 0, fmt.Sprintf("%d/%d", m.Approvals, m.Needed), ""), m.Version,
				})
			}
			columns := a.columns(
				"BALAI|KEADAAN|PERAN|HUBUNGAN|PERISTIWA|ALAMAT|SETUJU|VERSI",
				"BALAI|STANDING|PART|LINK|EVENT|ADDRESS|APPROVED|VERSION")
			err = a.show(l, columns, rows)
			if err != nil || a.output == "json" {
				return err
			}
			if d := l.Data; d != nil {
				a.tell(a.t("Buku besar: versi %d berlaku, simpul ini mengenal sampai %d. Format data: %d.", "Ledger: version %d is in force, this node knows up to %d. Format of the data: %d."), d.Ledger, d.Knows, d.Store)
			}
			return nil
		}),
	}
}

// wayTo is the address of a member, or who carries it if nobody can dial it.
func (a *app) wayTo(m client.Member) string {
	switch {
	case !m.Carried:
		return m.Address
	case len(m.Carriers) == 0:
		return a.t("tak ada jalan masuk", "no way in")
	}
	return a.t("lewat ", "through ") + strings.Join(m.Carriers, ", ")
}

func (a *app) raftRole(m client.Member) string {
	switch {
	case m.Leader:
		return a.t("pemimpin", "leader")
	case m.Voter:
		return a.t("pemilih", "voter")
	default:
		return ""
	}
}

func (a *app) memberShow() *cobra.Command {
	return &cobra.Command{
		Use: "show CODE", Short: a.t("Satu anggota", "One member"), Args: cobra.ExactArgs(1),
		RunE: a.asReader(func(ctx context.Context, c *client.Client, args []string) error {
			l, err := c.ListMembers(ctx)
			if err != nil {
				return err
			}
			var all []string
			for _, m := range l.Items {
				all = append(all, m.Code)
				if m.Code == args[0] {
					return a.facts(m, "Balai", m.Code, a.t("Keadaan", "Standing"), a.code(m.Standing), a.t("Peran", "Part"), a.raftRole(m),
						a.t("Alamat", "Address"), a.wayTo(m), a.t("Versi program", "Program version"), m.Version, a.t("Sejak", "Since"), when(m.Since), a.t("Sampai", "Until"), when(m.Until),
						a.t("Terakhir terdengar", "Last heard"), when(m.Heard), a.t("Kunci", "Key"), m.Key)
				}
			}
			return failedf(a.t("tidak ada anggota %s; yang ada: %s", "there is no member %s; there are: %s"), args[0], codesOf(all))
		}),
	}
}

func (a *app) memberVerdict(act, short string) *cobra.Command {
	var v vote
	cmd := &cobra.Command{
		Use: act + " CODE", Short: short, Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.decide(cmd.Context(), client.Matter{Act: act, Code: args[0]}, v)
		},
	}
	a.voteFlags(cmd, &v)
	return cmd
}
