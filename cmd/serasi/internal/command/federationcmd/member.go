package federationcmd

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) MemberCommand() *cobra.Command {
	return a.Group("member", a.T("Balai anggota federasi", "Members of the federation"),
		a.memberList(), a.memberShow(),
		a.memberVerdict("suspend", a.T("Bekukan anggota selama 72 jam (2 admin pusat)", "Suspend a member for 72 hours (2 federation officers)")),
		a.memberVerdict("revoke",
			a.T("Keluarkan anggota untuk selamanya (k admin pusat)", "Revoke a member for good (federation officers decide)")),
		a.memberSuccessor(),
		a.memberVoid(),
	)
}

type memberList struct {
	Items []client.Member      `json:"items"`
	Data  *client.DataVersions `json:"data,omitempty"` // an older node does not send them
}

func (a Commands) memberList() *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: a.T("Daftar anggota", "List the members"), Args: cobra.NoArgs, SuggestFor: []string{"members"},
		RunE: a.AsStatusReader(func(ctx context.Context, c *client.Client, _ []string) error {
			members, err := c.ListMembers(ctx)
			if err != nil {
				return err
			}
			checkup, _ := c.Health(ctx) // the list is of use without it
			l := memberList{members.Items, checkup.Data}
			var rows [][]string
			for _, m := range l.Items {
				rows = append(rows, []string{
					m.Code, a.Translate(m.Standing), a.raftRole(m),
					format.Either(m.Reachable, a.T("terhubung", "connected"), a.Term(a.T("tidak terhubung", "not heard"))),
					format.IfPositive(m.Applied), a.wayTo(m), format.Either(m.Needed > 0, fmt.Sprintf("%d/%d", m.Approvals, m.Needed), ""), m.Version,
				})
			}
			columns := a.Columns(
				"BALAI|STATUS|PERAN|HUBUNGAN|PERISTIWA|ALAMAT|SETUJU|VERSI",
				"BALAI|STANDING|PART|LINK|EVENT|ADDRESS|APPROVED|VERSION")
			if a.ForPeople() {
				columns = a.Columns(
					"BALAI|STATUS|PERAN|SAMBUNGAN|PERISTIWA|ALAMAT|PERSETUJUAN|VERSI",
					"BALAI|MEMBERSHIP|ROLE|CONNECTION|EVENT|ADDRESS|APPROVALS|VERSION")
			}
			err = a.Show(l, columns, rows)
			if err != nil || a.Output == "json" {
				return err
			}
			a.tellOfOldEvents(l.Items)
			a.Legend(
				a.T("PERAN: server inti memilih pemimpin, dan mayoritasnya mengesahkan tiap rujukan.",
					"ROLE: the voters elect a leader, and a majority of them confirms each handoff."),
				a.T("PERISTIWA: sejauh mana salinan catatan antarbalainya. PERSETUJUAN: hanya untuk calon anggota.",
					"EVENT: how far its copy of the shared ledger goes. APPROVALS: only for a balai that asks to join."),
				a.T("ALAMAT: \"lewat\" menyebut anggota yang meneruskan sambungan ke server di balik router.",
					"ADDRESS: \"through\" names the members that relay for a node behind a router."))
			if d := l.Data; d != nil && a.ForPeople() {
				a.Tell(a.T("Federasi memakai catatan antarbalai versi %d. Server ini mendukung sampai versi %d, dan memakai format data %d.",
					"The federation uses ledger version %d. This node supports up to version %d, and stores its data in format %d."),
					d.Ledger, d.Knows, d.Store)
			} else if d != nil {
				a.Tell(a.T("Catatan antarbalai: versi %d berlaku, server ini mengenal sampai %d. Format data: %d.", "Ledger: version %d is in force, this node knows up to %d. Format of the data: %d."), d.Ledger, d.Knows, d.Store)
			}
			return nil
		}),
	}
}

// tellOfOldEvents dates each event that seems to lag and is only what its member said some time ago.
func (a Commands) tellOfOldEvents(members []client.Member) {
	const freshFor = 5 * time.Second
	var newest uint64
	var now time.Time // by the node's clock: its own row has it
	for _, m := range members {
		newest = max(newest, m.Applied)
		if m.AppliedAt.After(now) {
			now = m.AppliedAt
		}
	}
	for _, m := range members {
		isOld := !m.AppliedAt.IsZero() && now.Sub(m.AppliedAt) > freshFor
		if isOld && m.Applied < newest {
			a.Tell(a.T("%s punya peristiwa %d pada %s. Sesudah itu tidak diketahui.",
				"%s had event %d at %s. Nothing newer is known of it."),
				format.Plain(m.Code), m.Applied, a.Time(m.AppliedAt))
		}
	}
}

// wayTo is the address of a member, or who carries it if nobody can dial it.
func (a Commands) wayTo(m client.Member) string {
	switch {
	case !m.Carried:
		return m.Address
	case len(m.Carriers) == 0:
		return a.T("tak ada jalan masuk", "no way in")
	}
	return a.T("lewat ", "through ") + strings.Join(m.Carriers, ", ")
}

func (a Commands) raftRole(m client.Member) string {
	switch {
	case m.Leader:
		return a.T("pemimpin", "leader")
	case m.Voter:
		return a.T("server inti", "voter")
	default:
		return ""
	}
}

func (a Commands) memberShow() *cobra.Command {
	return &cobra.Command{
		Use: "show CODE", Short: a.T("Satu anggota", "One member"), Args: cobra.ExactArgs(1),
		RunE: a.AsStatusReader(func(ctx context.Context, c *client.Client, args []string) error {
			l, err := c.ListMembers(ctx)
			if err != nil {
				return err
			}
			var all []string
			for _, m := range l.Items {
				all = append(all, m.Code)
				if m.Code == args[0] {
					return a.Facts(m, "Balai", m.Code, a.T("Status", "Standing"), a.Translate(m.Standing), a.T("Peran", "Part"), a.raftRole(m),
						a.T("Alamat", "Address"), a.wayTo(m), a.T("Versi program", "Program version"), m.Version,
						a.T("Sejak", "Since"), a.Time(m.Since), a.T("Sampai", "Until"), a.Time(m.Until),
						a.T("Terakhir terhubung", "Last heard"), a.Time(m.Heard), a.T("Kunci", "Key"), m.Key)
				}
			}
			noMember := exit.Errorf(a.T("tidak ada anggota %s; yang ada: %s", "there is no member %s; there are: %s"), args[0], format.List(all))
			return a.UnlessCatchingUp(ctx, c, noMember)
		}),
	}
}

func (a Commands) memberVerdict(act, short string) *cobra.Command {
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
