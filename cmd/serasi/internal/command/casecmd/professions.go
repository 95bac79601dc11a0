package casecmd

import (
	"context"
	"io"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/node/client"
)

func (a Commands) AssistCommand() *cobra.Command {
	list := cli.List[client.Assisted]{
		Page: func(ctx context.Context, c *client.Client, _ string) (client.Page[client.Assisted], error) {
			return c.ListAssisted(ctx)
		},
		CSV:     func(ctx context.Context, c *client.Client) (io.ReadCloser, error) { return c.ListAssistedCSV(ctx) },
		Columns: []string{a.T("NOMOR", "NUMBER"), a.T("NAMA", "NAME"), a.T("TEMPAT", "WHERE"), a.T("TUGAS", "TASKS")},
		Row: func(p client.Assisted) []string {
			return []string{p.Number, p.Name, p.Where, strconv.Itoa(len(p.Tasks))}
		},
	}
	return a.Group("assist", a.T("Orang yang Anda dampingi", "The people whom you help"),
		list.Command(a.App, "list", a.T("Daftar mereka", "List them")),
		a.SignedInCommand("show CASE", a.T("Yang diperlukan profesi Anda", "What your profession needs"), onAssisted(a.showBrief)),
		a.assistNote(),
		a.SignedInCommand("done CASE TASK", a.T("Tandai tugas Anda selesai", "Mark a task of yours as done"),
			onAssisted(func(ctx context.Context, c *client.Client, args []string) error {
				return c.FinishOwnTask(ctx, args[0], args[1])
			})),
	)
}

// onAssisted turns a case number in the first argument into its id. These roles may not search.
func onAssisted(do cli.Action[[]string]) cli.Action[[]string] {
	return func(ctx context.Context, c *client.Client, args []string) error {
		people, err := c.ListAssisted(ctx)
		if err != nil {
			return err
		}
		for _, p := range people.Items {
			if strings.EqualFold(p.Number, args[0]) {
				args[0] = p.Case
			}
		}
		return do(ctx, c, args)
	}
}

func (a Commands) showBrief(ctx context.Context, c *client.Client, args []string) error {
	b, err := c.GetBrief(ctx, args[0], client.GetBriefQuery{})
	if err != nil {
		return err
	}
	rows := [][]string{{b.Number, b.Name}, {a.T("perhatian", "alert"), b.Alert}, {a.T("tempat", "where"), b.Where}}
	for _, f := range b.Facts {
		rows = append(rows, []string{f.Label, f.Value})
	}
	for _, g := range b.Goals {
		rows = append(rows, []string{a.T("tujuan", "goal"), g.Aim})
	}
	for _, t := range b.Tasks {
		rows = append(rows, []string{a.T("tugas ", "task ") + t.ID, t.Due + " " + t.What})
	}
	for _, n := range b.Notes {
		rows = append(rows, []string{a.Day(n.At) + " " + n.Author, n.Text})
	}
	return a.Show(b, nil, rows)
}

func (a Commands) assistNote() *cobra.Command {
	var in client.OwnNote
	cmd := a.SignedInCommand("note CASE", a.T("Tulis catatan Anda sendiri", "Write a note of your own"),
		onAssisted(func(ctx context.Context, c *client.Client, args []string) error {
			if err := a.Need(&in.Text, "text", a.T("Catatan", "Note")); err != nil {
				return err
			}
			n, err := c.AddOwnNote(ctx, args[0], in)
			if err != nil {
				return err
			}
			return a.Show(n, nil, [][]string{{n.ID}})
		}))
	cmd.Flags().StringVar(&in.Text, "text", "", a.T("yang Anda amati dan lakukan", "what you saw and did"))
	cmd.Flags().StringVar(&in.Kind, "kind", "", "progress, visit, incident")
	cmd.Flags().BoolVar(&in.TellWorker, "tell", false, a.T("minta pekerja sosial membacanya", "ask the social worker to read it"))
	return cmd
}

func (a Commands) DispatchCommand() *cobra.Command {
	list := cli.List[client.Dispatch]{
		Page: func(ctx context.Context, c *client.Client, _ string) (client.Page[client.Dispatch], error) {
			return c.ListDispatches(ctx)
		},
		CSV:     func(ctx context.Context, c *client.Client) (io.ReadCloser, error) { return c.ListDispatchesCSV(ctx) },
		Columns: []string{"ID", a.T("NOMOR", "NUMBER"), a.T("KEPADA", "TO"), a.T("STATUS", "STATE")},
		Row: func(d client.Dispatch) []string {
			if d.Sent {
				return []string{d.ID, d.Number, d.To, a.T("terkirim", "sent")}
			}
			return []string{d.ID, d.Number, d.To, a.T("menunggu", "waiting")}
		},
	}
	return a.Group("dispatch", a.T("Buku ekspedisi surat", "The dispatch book of letters"),
		list.Command(a.App, "list", a.T("Surat yang menunggu atau baru dikirim", "Letters that wait, or were sent lately")),
		a.SignedInCommand("note ID HOW", a.T("Catat bagaimana surat dikirim", "Note how a letter was sent"),
			func(ctx context.Context, c *client.Client, args []string) error {
				d, err := c.NoteDispatch(ctx, args[0], client.DispatchNote{Note: args[1]})
				if err != nil {
					return err
				}
				return a.Show(d, list.Columns, [][]string{list.Row(d)})
			}),
	)
}
