package intakecmd

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

func (a Commands) TripCommand() *cobra.Command {
	return a.Group("trip", a.T("Penjangkauan, dan satu daftar setelah bencana", "Outreach trips, and one list after a disaster"),
		a.tripList(), a.tripPlan(), a.tripChange(), a.tripPeople(), a.tripMeet(), a.tripHelped(), a.tripRegister(), a.tripClose())
}

func (a Commands) tripList() *cobra.Command {
	var view string
	cmd := cli.List[client.Trip]{
		Page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.Trip], error) {
			list, err := c.ListTrips(ctx, client.ListTripsQuery{View: view, Cursor: cursor})
			return client.Page[client.Trip]{Items: list.Items, Next: list.Next}, err
		},
		CSV: func(ctx context.Context, c *client.Client) (io.ReadCloser, error) {
			return c.ListTripsCSV(ctx, client.ListTripsCSVQuery{View: view})
		},
		Columns: a.Columns("ID|TANGGAL|TEMPAT|DITEMUI|MENUNGGU|DITUTUP", "ID|DAY|PLACE|MET|WAITING|CLOSED"),
		Row: func(t client.Trip) []string {
			return []string{t.ID, t.Day, t.Place, format.Number(t.Met), format.Number(t.Waiting), t.Closed}
		},
	}.Command(a.App, "list", a.T("Daftar kegiatan", "List the trips"))
	cmd.Flags().StringVar(&view, "view", "", "open, disaster, closed")
	return cmd
}

func (a Commands) showTrip(t client.Trip, err error) error {
	if err != nil {
		return err
	}
	return a.Facts(t, "ID", t.ID, a.T("Tempat", "Place"), t.Place, a.T("Tanggal", "Day"), t.Day, a.T("Ditutup", "Closed"), t.Closed)
}

func (a Commands) withTripFlags(p *client.TripPlan, cmd *cobra.Command) *cobra.Command {
	f := cmd.Flags()
	f.StringVar(&p.Kind, "kind", "", a.T("visit, response; bencana: natural, social", "visit, response; disasters: natural, social"))
	f.StringVar(&p.Place, "place", "", a.T("tempat", "where the team goes"))
	f.StringVar(&p.Day, "day", "", a.T("hari pertama", "the first day"))
	f.StringVar(&p.Until, "until", "", a.T("hari terakhir", "the last day"))
	f.StringVar(&p.Purpose, "purpose", "", a.T("tujuan", "why it goes"))
	f.StringVar(&p.With, "with", "", a.T("lembaga yang ikut", "organisations that come along"))
	f.StringSliceVar(&p.Team, "team", nil, a.T("id akun anggota tim", "ids of the team's accounts"))
	f.StringSliceVar(&p.Invited, "invited", nil, a.T("balai yang berbagi daftar", "balai that share the list"))
	return cmd
}

func (a Commands) tripPlan() *cobra.Command {
	var p client.TripPlan
	return a.withTripFlags(&p, a.SignedInCommand("plan", a.T("Rencanakan penjangkauan", "Plan a trip"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			p.Kind, p.Day = cmp.Or(p.Kind, "visit"), format.DayOrToday(p.Day)
			return a.showTrip(c.PlanTrip(ctx, p))
		}))
}

func (a Commands) tripChange() *cobra.Command {
	var p client.TripPlan
	return a.withTripFlags(&p, a.SignedInCommand("change TRIP", a.T("Ubah rencana atau tim", "Change the plan or the team"),
		func(ctx context.Context, c *client.Client, args []string) error {
			t, err := c.GetTrip(ctx, args[0])
			if err != nil {
				return err
			}
			p.Kind, p.Place, p.Day = cmp.Or(p.Kind, t.Kind), cmp.Or(p.Place, t.Place), cmp.Or(p.Day, t.Day)
			p.Until, p.Purpose, p.With = cmp.Or(p.Until, t.Until), cmp.Or(p.Purpose, t.Purpose), cmp.Or(p.With, t.With)
			p.Invited = slices.Compact(slices.Sorted(slices.Values(append(p.Invited, t.Invited...))))
			if p.Team == nil {
				p.Team = t.Team
			}
			return a.showTrip(c.ReplanTrip(ctx, t.ID, t.Version, p))
		}))
}

func (a Commands) tripPeople() *cobra.Command {
	var view string
	var cmd *cobra.Command
	cmd = cli.List[client.PersonMet]{
		Page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.PersonMet], error) {
			list, err := c.ListPeopleMet(ctx, cmd.Flags().Arg(0), client.ListPeopleMetQuery{View: view, Cursor: cursor})
			return client.Page[client.PersonMet]{Items: list.Items, Next: list.Next}, err
		},
		CSV: func(ctx context.Context, c *client.Client) (io.ReadCloser, error) {
			return c.ListPeopleMetCSV(ctx, cmd.Flags().Arg(0), client.ListPeopleMetCSVQuery{View: view})
		},
		Columns: a.Columns("NOMOR|NAMA|UMUR|KEBUTUHAN|LOKASI|DITANGANI|KASUS", "NUMBER|NAME|AGE|NEED|WHERE|TAKEN ON|CASE"),
		Row: func(p client.PersonMet) []string {
			need := p.Need + format.Either(p.Urgent, " (24h)", "")
			return []string{p.Number, cmp.Or(p.Name, p.Initials), p.Age, need, p.Where, strings.Join(p.TakenBy, ", "), p.CaseNumber}
		},
	}.Command(a.App, "people TRIP", a.T("Orang yang ditemui", "List the people met"))
	cmd.Flags().StringVar(&view, "view", "", "waiting, urgent, taken")
	return cmd
}

func (a Commands) tripMeet() *cobra.Command {
	var m client.Meeting
	cmd := a.SignedInCommand("meet TRIP", a.T("Catat orang yang ditemui", "Write down somebody you met"),
		func(ctx context.Context, c *client.Client, args []string) error {
			met, err := c.MeetPerson(ctx, args[0], m)
			if err != nil {
				return err
			}
			return a.Facts(met, a.T("Nomor", "Number"), met.Number)
		})
	f := cmd.Flags()
	f.StringVar(&m.Need, "need", "other", "basic, shelter, health, psychosocial, device, family, papers, other")
	f.StringVar(&m.Name, "name", "", a.T("nama", "name"))
	f.StringVar(&m.Sex, "sex", "", a.T("L atau P", "L or P"))
	f.StringVar(&m.Age, "age", "", a.T("perkiraan umur", "estimated age"))
	f.StringVar(&m.Where, "where", "", a.T("tenda atau dusun", "tent or hamlet"))
	f.StringVar(&m.Note, "note", "", a.T("catatan", "a note"))
	f.BoolVar(&m.Urgent, "urgent", false, a.T("perlu pertolongan dalam 24 jam", "needs help within 24 hours"))
	f.BoolVar(&m.Helped, "helped", false, a.T("sudah dibantu di tempat", "was helped on the spot"))
	return cmd
}

func (a Commands) tripHelped() *cobra.Command {
	var undo bool
	cmd := a.SignedInCommand("helped TRIP NUMBER", a.T("Tandai sudah dibantu tanpa kasus", "Mark somebody as helped without a case"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return c.HelpPersonMet(ctx, args[0], client.HelpPersonMetInput{Number: args[1], Undo: undo})
		})
	cmd.Flags().BoolVar(&undo, "undo", false, a.T("batalkan tanda itu", "take the mark back"))
	return cmd
}

func (a Commands) tripRegister() *cobra.Command {
	var in client.RegisterPersonMetInput
	cmd := a.SignedInCommand("register TRIP NUMBER", a.T("Buka kasus dari daftar", "Open a case from the list"),
		func(ctx context.Context, c *client.Client, args []string) error {
			in.Number = args[1]
			opened, err := c.RegisterPersonMet(ctx, args[0], in)
			if err != nil {
				return err
			}
			for _, w := range opened.Warnings {
				a.Tell("%s", w.Words)
			}
			return a.Facts(opened, a.T("Kasus", "Case"), opened.Case.Number)
		})
	cmd.Flags().StringVar(&in.Name, "name", "", a.T("nama, jika tidak ada di daftar", "the name, if the list lacks it"))
	cmd.Flags().StringVar(&in.Need, "need", "", a.T("kebutuhan", "what they need"))
	cmd.Flags().StringVar(&in.Category, "category", "", a.T("kode PPKS", "code of the main category"))
	return cmd
}

func (a Commands) tripClose() *cobra.Command {
	var r client.TripReport
	cmd := a.SignedInCommand("close TRIP", a.T("Tutup dengan laporan", "Close a trip with a report"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showTrip(c.CloseTrip(ctx, args[0], r))
		})
	cmd.Flags().StringVar(&r.Report, "report", "", a.T("hasil kegiatan, tanpa nama", "what was done, without names"))
	cmd.Flags().BoolVar(&r.Cancelled, "cancelled", false, a.T("tim tidak jadi berangkat", "nobody of this balai went"))
	return cmd
}
