package intakecmd

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/command/casecmd"
	"serasi/node/client"
)

func (a Commands) CounterCommand() *cobra.Command {
	return a.Group("counter", a.T("Loket: nomor antrean, panggilan, meja", "The front desk: queue numbers, calls, desks"),
		a.giveTicketVerb(),
		a.SignedInCommand("queue", a.T("Antrean setiap meja hari ini", "Today's queue of each desk"), a.showQueues),
		a.SignedInCommand("call DESK|ID", a.T("Panggil yang berikutnya di satu meja, atau satu nomor", "Call the next at a desk, or one number"),
			func(ctx context.Context, c *client.Client, args []string) error {
				if len(args[0]) == 1 {
					return a.showTicket(c.CallNext(ctx, client.DeskChoice{Desk: args[0]}))
				}
				return a.showTicket(c.CallTicket(ctx, args[0]))
			}),
		a.SignedInCommand("show ID", a.T("Yang dikatakan pengunjung", "What a visitor said"), a.showVisitor),
		a.SignedInCommand("move ID DESK", a.T("Pindahkan ke meja lain", "Move a visitor to another desk"),
			func(ctx context.Context, c *client.Client, args []string) error {
				return a.showTicket(c.MoveTicket(ctx, args[0], client.DeskChoice{Desk: args[1]}))
			}),
		a.SignedInCommand("expected", a.T("Janji hari ini yang belum mendapat nomor", "Today's appointments without a number"), a.showExpectedVisitors),
		a.SignedInCommand("arrived REQUEST", a.T("Beri nomor kepada yang punya janji", "Give a number to whoever has an appointment"),
			a.giveAppointmentTicket),
		a.SignedInCommand("attach ID CASE", a.T("Pengunjung sudah punya kasus: beri tahu PJ", "The visitor has a case: tell its worker"),
			a.attachVisitor),
		a.endTicketVerb(), a.registerVisitorVerb(), a.listTicketsVerb(), a.counterMonthVerb(), a.setDeskVerb(),
	)
}

func (a Commands) ticketState(state string) string {
	indonesian := map[string]string{
		"waiting":    "menunggu",
		"called":     "dipanggil",
		"informed":   "diberi informasi",
		"served":     "dilayani di sini",
		"referred":   "dirujuk",
		"registered": "didaftarkan",
		"left":       "tidak hadir",
	}
	return a.T(cmp.Or(indonesian[state], state), state)
}

func (a Commands) showTicket(t client.Ticket, err error) error {
	if err != nil {
		return err
	}
	return a.Facts(t, a.T("Nomor", "Number"), t.Number, "ID", t.ID, a.T("Meja", "Desk"), t.Desk,
		a.T("Status", "State"), a.ticketState(t.State))
}

func (a Commands) showVisitor(ctx context.Context, c *client.Client, args []string) error {
	t, err := c.GetTicket(ctx, args[0])
	if err != nil {
		return err
	}
	who := cmp.Or(t.Visitor, &client.Visitor{})
	return a.Facts(t,
		a.T("Nomor", "Number"), t.Number,
		a.T("Status", "State"), a.ticketState(t.State),
		a.T("Nama", "Name"), who.Name,
		a.T("Kebutuhan", "Need"), who.Need,
		a.T("Harus segera diketahui", "To be known at once"), who.Alert,
		a.T("Yang diberikan", "Given"), t.Answer,
		a.T("Dirujuk ke", "Referred to"), t.To,
		a.T("Kasus", "Case"), t.Case)
}

func (a Commands) showQueues(ctx context.Context, c *client.Client, _ []string) error {
	queues, err := c.ListQueues(ctx)
	if err != nil {
		return err
	}
	numbers := func(tickets []client.Ticket) string {
		var all []string
		for _, t := range tickets {
			all = append(all, t.Number)
		}
		return strings.Join(all, ", ")
	}
	var rows [][]string
	for _, q := range queues.Items {
		rows = append(rows, []string{q.Desk.Letter, q.Desk.Name, q.Desk.Place, numbers(q.Called), numbers(q.Waiting)})
	}
	return a.Show(queues, a.Columns("MEJA|LAYANAN|TEMPAT|DIPANGGIL|MENUNGGU", "DESK|SERVICE|PLACE|CALLED|WAITING"), rows)
}

func (a Commands) showExpectedVisitors(ctx context.Context, c *client.Client, _ []string) error {
	expected, err := c.ListExpectedVisitors(ctx)
	if err != nil {
		return err
	}
	var rows [][]string
	for _, v := range expected.Items {
		rows = append(rows, []string{v.Number, a.Clock(v.At), v.Request})
	}
	return a.Show(expected, a.Columns("PERMINTAAN|JANJI|ID", "REQUEST|APPOINTMENT|ID"), rows)
}

// giveAppointmentTicket takes the id of a request, or the number on the visitor's paper.
func (a Commands) giveAppointmentTicket(ctx context.Context, c *client.Client, args []string) error {
	if cli.IsID(args[0]) {
		return a.showTicket(c.GiveAppointmentTicket(ctx, args[0]))
	}
	expected, err := c.ListExpectedVisitors(ctx)
	if err != nil {
		return err
	}
	for _, v := range expected.Items {
		if strings.EqualFold(v.Number, args[0]) {
			return a.showTicket(c.GiveAppointmentTicket(ctx, v.Request))
		}
	}
	return exit.Usagef("REQUEST", "%s", a.T("tidak ada di daftar serasi counter expected", "is not listed by serasi counter expected"))
}

func (a Commands) attachVisitor(ctx context.Context, c *client.Client, args []string) error {
	id, err := a.CaseID(ctx, c, args[1])
	if err != nil {
		return err
	}
	card, err := c.AttachVisitor(ctx, args[0], client.VisitorCase{Case: id})
	return casecmd.New(a.App).ShowCards(client.Page[client.Card]{Items: []client.Card{card}}, err)
}

func (a Commands) giveTicketVerb() (cmd *cobra.Command) {
	var in client.Arrival
	cmd = a.SignedInCommand("ticket", a.T("Beri nomor; hanya --need yang wajib", "Give a number; only --need is required"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			if !cmd.Flags().Changed("age") {
				in.Age = nil
			}
			return a.showTicket(c.GiveTicket(ctx, in))
		})
	f := cmd.Flags()
	f.StringVar(&in.Need, "need", "", a.T("apa yang dibutuhkan", "what is needed"))
	f.StringVar(&in.Name, "name", "", a.T("nama atau panggilan", "name or nickname"))
	f.StringVar(&in.Sex, "sex", "", "L, P")
	in.Age = f.Int("age", 0, a.T("umur, kira-kira", "age, roughly"))
	f.BoolVar(&in.Disabled, "disabled", false, a.T("penyandang disabilitas: didahulukan", "has a disability: goes first"))
	f.StringVar(&in.BroughtBy, "brought-by", "", a.T("siapa yang mengantar", "who brought the person"))
	f.StringVar(&in.Alert, "alert", "", a.T("yang harus segera diketahui", "what must be known at once"))
	f.StringVar(&in.Urgency, "urgency", "", "normal, 3d, 24h")
	f.StringSliceVar(&in.Secrecy, "secrecy", nil, "ABH, NAPZA, HIV, TPPO")
	f.StringVar(&in.Desk, "desk", "", a.T("huruf meja", "letter of the desk"))
	f.StringVar(&in.Case, "case", "", a.T("id kasus orang ini, bila ada", "id of this person's case, if there is one"))
	return cmd
}

func (a Commands) endTicketVerb() *cobra.Command {
	var end client.TicketEnd
	cmd := a.SignedInCommand("end ID informed|served|referred|left", a.T("Catat hasil kunjungan", "Say how a visit ended"),
		func(ctx context.Context, c *client.Client, args []string) error {
			end.State = args[1]
			return a.showTicket(c.EndTicket(ctx, args[0], end))
		})
	cmd.Flags().StringVar(&end.Answer, "answer", "", a.T("yang disampaikan atau diberikan", "what was said or given"))
	cmd.Flags().StringVar(&end.To, "to", "", a.T("tujuan rujukan", "where the visitor is referred"))
	cmd.Flags().IntVar(&end.Rating, "rating", 0, a.T("kepuasan pengunjung, 1 sampai 4 (terbaik)", "the visitor's satisfaction, 1 to 4 (best)"))
	return cmd
}

func (a Commands) registerVisitorVerb() *cobra.Command {
	var in client.VisitorSecrecy
	cmd := a.SignedInCommand("register ID", a.T("Buka kasus dari yang dikatakan pengunjung", "Open a case from what a visitor said"),
		func(ctx context.Context, c *client.Client, args []string) error {
			opened, err := c.RegisterVisitor(ctx, args[0], in)
			if err != nil {
				return err
			}
			for _, w := range opened.Warnings {
				a.Tell("%s", a.Translate(w.Words))
			}
			return a.Facts(opened, a.T("Kasus", "Case"), opened.Case.Number, "ID", opened.Case.ID)
		})
	cmd.Flags().StringSliceVar(&in.Secrecy, "secrecy", nil, "ABH, NAPZA, HIV, TPPO")
	return cmd
}

func (a Commands) listTicketsVerb() *cobra.Command {
	var q client.TicketTableQuery
	cmd := cli.List[client.TicketFile]{
		Page: func(ctx context.Context, c *client.Client, cursor string) (client.Page[client.TicketFile], error) {
			return c.ListTickets(ctx, client.ListTicketsQuery{Day: q.Day, Desk: q.Desk, State: q.State, Cursor: cursor})
		},
		CSV:     func(ctx context.Context, c *client.Client) (io.ReadCloser, error) { return c.TicketTable(ctx, q) },
		Columns: a.Columns("ID|MEJA|STATUS|DATANG", "ID|DESK|STATE|CAME"),
		Row: func(t client.TicketFile) []string {
			return []string{t.ID, t.Desk, a.ticketState(t.State), a.Clock(t.Came)}
		},
	}.Command(a.App, "list", a.T("Pengunjung satu hari", "The visitors of a day"))
	cmd.Flags().StringVar(&q.Day, "day", "", a.T("2026-11-23; kosong: hari ini", "2026-11-23; none: today"))
	cmd.Flags().StringVar(&q.Desk, "desk", "", a.T("huruf meja", "letter of the desk"))
	cmd.Flags().StringVar(&q.State, "state", "", "waiting, called, informed, served, referred, registered, left")
	return cmd
}

func (a Commands) counterMonthVerb() *cobra.Command {
	var asCSV bool
	cmd := a.SignedInCommand("month YYYY-MM", a.T("Berapa kunjungan yang sesuai standar", "How many visits kept to the standard"),
		func(ctx context.Context, c *client.Client, args []string) error {
			if asCSV {
				return a.PrintFile(c.CounterMonthTable(ctx, args[0]))
			}
			month, err := c.GetCounterMonth(ctx, args[0])
			if err != nil {
				return err
			}
			within := func(d client.DeskTimes) string { return format.Number(d.Within) + "/" + format.Number(d.Count) }
			var rows [][]string
			for _, m := range month.Items {
				rows = append(rows, []string{m.Letter, m.Name, within(m.Waiting), within(m.Serving)})
			}
			return a.Show(month, a.Columns("MEJA|LAYANAN|TUNGGU|DI MEJA", "DESK|SERVICE|WAITING|AT THE DESK"), rows)
		})
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.T("semua angka sebagai CSV", "all figures as CSV"))
	return cmd
}

func (a Commands) setDeskVerb() (cmd *cobra.Command) {
	var d client.Desk
	cmd = a.SignedInCommand("desk LETTER", a.T("Tambah meja, atau ubah yang disebut", "Add a desk, or change what the flags name"),
		func(ctx context.Context, c *client.Client, args []string) error {
			list, err := c.ListDesks(ctx)
			if err != nil {
				return err
			}
			old := client.Desk{WaitMinutes: list.Desks[0].WaitMinutes, ServeMinutes: list.Desks[0].ServeMinutes}
			if i := slices.IndexFunc(list.Desks, func(d client.Desk) bool { return d.Letter == args[0] }); i >= 0 {
				old = list.Desks[i]
			}
			d.Letter, d.Name, d.Place, d.Bidang = args[0], cmp.Or(d.Name, old.Name), cmp.Or(d.Place, old.Place), cmp.Or(d.Bidang, old.Bidang)
			d.WaitMinutes, d.ServeMinutes = cmp.Or(d.WaitMinutes, old.WaitMinutes), cmp.Or(d.ServeMinutes, old.ServeMinutes)
			if !cmd.Flags().Changed("target") {
				d.Targets = old.Targets
			}
			if !cmd.Flags().Changed("closed") {
				d.Closed = old.Closed
			}
			if list, err = c.SetDesk(ctx, list.Version, d); err != nil {
				return err
			}
			return a.Facts(list, a.T("Meja", "Desk"), d.Letter, a.T("Layanan", "Service"), d.Name, a.T("Tempat", "Place"), d.Place)
		})
	f := cmd.Flags()
	f.StringVar(&d.Name, "name", "", a.T("nama layanan", "name of the service"))
	f.StringVar(&d.Place, "place", "", "Loket 1, Ruang 2B, Meja C, Bengkel")
	f.StringVar(&d.Bidang, "bidang", "", "rehabilitasi, jaminan, pemberdayaan, kemiskinan")
	f.IntVar(&d.WaitMinutes, "wait-minutes", 0, a.T("standar waktu tunggu", "longest wait"))
	f.IntVar(&d.ServeMinutes, "serve-minutes", 0, a.T("standar waktu di meja", "longest time at the desk"))
	f.StringArrayVar(&d.Targets, "target", nil, a.T("tujuan rujukan; boleh diulang", "where it refers to; may be repeated"))
	f.BoolVar(&d.Closed, "closed", false, a.T("tidak ada nomor baru", "no new numbers"))
	return cmd
}
