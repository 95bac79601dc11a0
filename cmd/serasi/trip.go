package main

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) tripVerb() *cobra.Command {
	return a.group("trip", a.t("Penjangkauan, dan satu daftar setelah bencana", "Outreach trips, and one list after a disaster"),
		a.tripList(), a.tripPlan(), a.tripChange(), a.tripPeople(), a.tripMeet(), a.tripHelped(), a.tripRegister(), a.tripClose())
}

func (a *app) tripList() *cobra.Command {
	var view string
	cmd := listVerb[client.Trip]{
		page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.Trip], error) {
			list, err := c.ListTrips(ctx, client.ListTripsQuery{View: view, Cursor: cursor})
			return client.Page[client.Trip]{Items: list.Items, Next: list.Next}, err
		},
		csv: func(ctx context.Context, c *client.Client) (io.ReadCloser, error) {
			return c.ListTripsCSV(ctx, client.ListTripsCSVQuery{View: view})
		},
		columns: a.columns("ID|TANGGAL|TEMPAT|DITEMUI|MENUNGGU|DITUTUP", "ID|DAY|PLACE|MET|WAITING|CLOSED"),
		row: func(t client.Trip) []string {
			return []string{t.ID, t.Day, t.Place, number(t.Met), number(t.Waiting), t.Closed}
		},
	}.command(a, "list", a.t("Daftar kegiatan", "List the trips"))
	cmd.Flags().StringVar(&view, "view", "", "open, disaster, closed")
	return cmd
}

func (a *app) showTrip(t client.Trip, err error) error {
	if err != nil {
		return err
	}
	return a.facts(t, "ID", t.ID, a.t("Tempat", "Place"), t.Place, a.t("Tanggal", "Day"), t.Day, a.t("Ditutup", "Closed"), t.Closed)
}

func (a *app) withTripFlags(p *client.TripPlan, cmd *cobra.Command) *cobra.Command {
	f := cmd.Flags()
	f.StringVar(&p.Kind, "kind", "", a.t("visit, response; bencana: natural, social", "visit, response; disasters: natural, social"))
	f.StringVar(&p.Place, "place", "", a.t("tempat", "where the team goes"))
	f.StringVar(&p.Day, "day", "", a.t("hari pertama", "the first day"))
	f.StringVar(&p.Until, "until", "", a.t("hari terakhir", "the last day"))
	f.StringVar(&p.Purpose, "purpose", "", a.t("tujuan", "why it goes"))
	f.StringVar(&p.With, "with", "", a.t("lembaga yang ikut", "organisations that come along"))
	f.StringSliceVar(&p.Team, "team", nil, a.t("id akun anggota tim", "ids of the team's accounts"))
	f.StringSliceVar(&p.Invited, "invited", nil, a.t("balai yang berbagi daftar", "balai that share the list"))
	return cmd
}

func (a *app) tripPlan() *cobra.Command {
	var p client.TripPlan
	return a.withTripFlags(&p, a.signedInVerb("plan", a.t("Rencanakan penjangkauan", "Plan a trip"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			p.Kind, p.Day = cmp.Or(p.Kind, "visit"), dayOrToday(p.Day)
			return a.showTrip(c.PlanTrip(ctx, p))
		}))
}

func (a *app) tripChange() *cobra.Command {
	var p client.TripPlan
	return a.withTripFlags(&p, a.signedInVerb("change TRIP", a.t("Ubah rencana atau tim", "Change the plan or the team"),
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

func (a *app) tripPeople() *cobra.Command {
	var view string
	var cmd *cobra.Command
	cmd = listVerb[client.PersonMet]{
		page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.PersonMet], error) {
			list, err := c.ListPeopleMet(ctx, cmd.Flags().Arg(0), client.ListPeopleMetQuery{View: view, Cursor: cursor})
			return client.Page[client.PersonMet]{Items: list.Items, Next: list.Next}, err
		},
		csv: func(ctx context.Context, c *client.Client) (io.ReadCloser, error) {
			return c.ListPeopleMetCSV(ctx, cmd.Flags().Arg(0), client.ListPeopleMetCSVQuery{View: view})
		},
		columns: a.columns("NOMOR|NAMA|UMUR|KEBUTUHAN|LOKASI|DITANGANI|KASUS", "NUMBER|NAME|AGE|NEED|WHERE|TAKEN ON|CASE"),
		row: func(p client.PersonMet) []string {
			need := p.Need + yesNo(p.Urgent, " (24h)", "")
			return []string{p.Number, cmp.Or(p.Name, p.Initials), p.Age, need, p.Where, strings.Join(p.TakenBy, ", "), p.CaseNumber}
		},
	}.command(a, "people TRIP", a.t("Orang yang ditemui", "List the people met"))
	cmd.Flags().StringVar(&view, "view", "", "waiting, urgent, taken")
	return cmd
}

func (a *app) tripMeet() *cobra.Command {
	var m client.Meeting
	cmd := a.signedInVerb("meet TRIP", a.t("Catat orang yang ditemui", "Write down somebody you met"),
		func(ctx context.Context, c *client.Client, args []string) error {
			met, err := c.MeetPerson(ctx, args[0], m)
			if err != nil {
				return err
			}
			return a.facts(met, a.t("Nomor", "Number"), met.Number)
		})
	f := cmd.Flags()
	f.StringVar(&m.Need, "need", "other", "basic, shelter, health, psychosocial, device, family, papers, other")
	f.StringVar(&m.Name, "name", "", a.t("nama", "name"))
	f.StringVar(&m.Sex, "sex", "", a.t("L atau P", "L or P"))
	f.StringVar(&m.Age, "age", "", a.t("perkiraan umur", "estimated age"))
	f.StringVar(&m.Where, "where", "", a.t("tenda atau dusun", "tent or hamlet"))
	f.StringVar(&m.Note, "note", "", a.t("catatan", "a note"))
	f.BoolVar(&m.Urgent, "urgent", false, a.t("perlu pertolongan dalam 24 jam", "needs help within 24 hours"))
	f.BoolVar(&m.Helped, "helped", false, a.t("sudah dibantu di tempat", "was helped on the spot"))
	return cmd
}

func (a *app) tripHelped() *cobra.Command {
	var undo bool
	cmd := a.signedInVerb("helped TRIP NUMBER", a.t("Tandai sudah dibantu tanpa kasus", "Mark somebody as helped without a case"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return c.HelpPersonMet(ctx, args[0], client.HelpPersonMetInput{Number: args[1], Undo: undo})
		})
	cmd.Flags().BoolVar(&undo, "undo", false, a.t("batalkan tanda itu", "take the mark back"))
	return cmd
}

func (a *app) tripRegister() *cobra.Command {
	var in client.RegisterPersonMetInput
	cmd := a.signedInVerb("register TRIP NUMBER", a.t("Buka kasus dari daftar", "Open a case from the list"),
		func(ctx context.Context, c *client.Client, args []string) error {
			in.Number = args[1]
			opened, err := c.RegisterPersonMet(ctx, args[0], in)
			if err != nil {
				return err
			}
			for _, w := range opened.Warnings {
				a.tell("%s", w.Words)
			}
			return a.facts(opened, a.t("Kasus", "Case"), opened.Case.Number)
		})
	cmd.Flags().StringVar(&in.Name, "name", "", a.t("nama, jika tidak ada di daftar", "the name, if the list lacks it"))
	cmd.Flags().StringVar(&in.Need, "need", "", a.t("kebutuhan", "what they need"))
	cmd.Flags().StringVar(&in.Category, "category", "", a.t("kode PPKS", "code of the main category"))
	return cmd
}

func (a *app) tripClose() *cobra.Command {
	var r client.TripReport
	cmd := a.signedInVerb("close TRIP", a.t("Tutup dengan laporan", "Close a trip with a report"),
		func(ctx context.Context, c *client.Client, args []string) error {
			return a.showTrip(c.CloseTrip(ctx, args[0], r))
		})
	cmd.Flags().StringVar(&r.Report, "report", "", a.t("hasil kegiatan, tanpa nama", "what was done, without names"))
	cmd.Flags().BoolVar(&r.Cancelled, "cancelled", false, a.t("tim tidak jadi berangkat", "nobody of this balai went"))
	return cmd
}
