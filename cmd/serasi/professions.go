package main

import (
	"context"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) assistVerb() *cobra.Command {
	list := listVerb[client.Assisted]{
		page: func(ctx context.Context, c *client.Client, _ string) (client.Page[client.Assisted], error) {
			return c.ListAssisted(ctx)
		},
		csv:     func(ctx context.Context, c *client.Client) (io.ReadCloser, error) { return c.ListAssistedCSV(ctx) },
		columns: []string{a.t("NOMOR", "NUMBER"), a.t("NAMA", "NAME"), a.t("TEMPAT", "WHERE"), a.t("TUGAS", "TASKS")},
		row: func(p client.Assisted) []string {
			return []string{p.Number, p.Name, p.Where, strconv.Itoa(len(p.Tasks))}
		},
	}
	return a.group("assist", a.t("Orang yang Anda dampingi", "The people whom you help"),
		list.command(a, "list", a.t("Daftar mereka", "List them")),
		a.signedInVerb("show CASE", a.t("Yang diperlukan profesi Anda", "What your profession needs"), onAssisted(a.showBrief)),
		a.assistNote(),
		a.signedInVerb("done CASE TASK", a.t("Tandai tugas Anda selesai", "Mark a task of yours as done"),
			onAssisted(func(ctx context.Context, c *client.Client, args []string) error {
				return c.FinishOwnTask(ctx, args[0], args[1])
			})),
	)
}

// onAssisted turns a case number in the first argument into its id. These roles may not search.
func onAssisted(do action[[]string]) action[[]string] {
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

func (a *app) showBrief(ctx context.Context, c *client.Client, args []string) error {
	b, err := c.GetBrief(ctx, args[0], client.GetBriefQuery{})
	if err != nil {
		return err
	}
	rows := [][]string{{b.Number, b.Name}, {a.t("perhatian", "alert"), b.Alert}, {a.t("tempat", "where"), b.Where}}
	for _, f := range b.Facts {
		rows = append(rows, []string{f.Label, f.Value})
	}
	for _, g := range b.Goals {
		rows = append(rows, []string{a.t("tujuan", "goal"), g.Aim})
	}
	for _, t := range b.Tasks {
		rows = append(rows, []string{a.t("tugas ", "task ") + t.ID, t.Due + " " + t.What})
	}
	for _, n := range b.Notes {
		rows = append(rows, []string{n.At.Local().Format(time.DateOnly) + " " + n.Author, n.Text})
	}
	return a.show(b, nil, rows)
}

func (a *app) assistNote() *cobra.Command {
	var in client.OwnNote
	cmd := a.signedInVerb("note CASE", a.t("Tulis catatan Anda sendiri", "Write a note of your own"),
		onAssisted(func(ctx context.Context, c *client.Client, args []string) error {
			if err := a.need(&in.Text, "text", a.t("Catatan", "Note")); err != nil {
				return err
			}
			n, err := c.AddOwnNote(ctx, args[0], in)
			if err != nil {
				return err
			}
			return a.show(n, nil, [][]string{{n.ID}})
		}))
	cmd.Flags().StringVar(&in.Text, "text", "", a.t("yang Anda amati dan lakukan", "what you saw and did"))
	cmd.Flags().StringVar(&in.Kind, "kind", "", "progress, visit, incident")
	cmd.Flags().BoolVar(&in.TellWorker, "tell", false, a.t("minta pekerja sosial membacanya", "ask the social worker to read it"))
	return cmd
}

func (a *app) dispatchVerb() *cobra.Command {
	list := listVerb[client.Dispatch]{
		page: func(ctx context.Context, c *client.Client, _ string) (client.Page[client.Dispatch], error) {
			return c.ListDispatches(ctx)
		},
		csv:     func(ctx context.Context, c *client.Client) (io.ReadCloser, error) { return c.ListDispatchesCSV(ctx) },
		columns: []string{"ID", a.t("NOMOR", "NUMBER"), a.t("KEPADA", "TO"), a.t("KEADAAN", "STATE")},
		row: func(d client.Dispatch) []string {
			if d.Sent {
				return []string{d.ID, d.Number, d.To, a.t("terkirim", "sent")}
			}
			return []string{d.ID, d.Number, d.To, a.t("menunggu", "waiting")}
		},
	}
	return a.group("dispatch", a.t("Buku ekspedisi surat", "The dispatch book of letters"),
		list.command(a, "list", a.t("Surat yang menunggu atau baru dikirim", "Letters that wait, or were sent lately")),
		a.signedInVerb("note ID HOW", a.t("Catat bagaimana surat dikirim", "Note how a letter was sent"),
			func(ctx context.Context, c *client.Client, args []string) error {
				d, err := c.NoteDispatch(ctx, args[0], client.DispatchNote{Note: args[1]})
				if err != nil {
					return err
				}
				return a.show(d, list.columns, [][]string{list.row(d)})
			}),
	)
}

func (a *app) offlineVisitsVerb() *cobra.Command {
	return a.onOffVerb("offline-visits", a.t("Kunjungan di telepon tanpa jaringan", "Visits on a telephone without network"),
		func(ctx context.Context, c *client.Client) (bool, error) {
			rule, err := c.GetOfflineRule(ctx)
			return rule.Allowed, err
		},
		func(ctx context.Context, c *client.Client, on bool) error {
			_, err := c.SetOfflineRule(ctx, client.OfflineSwitch{Allowed: on})
			return err
		})
}

func (a *app) trainingVerb() *cobra.Command {
	cmd := a.onOffVerb("training", a.t("Mode latihan dengan orang rekaan", "The training mode with invented people"),
		func(ctx context.Context, c *client.Client) (bool, error) {
			s, err := c.GetTraining(ctx)
			return s.On, err
		},
		func(ctx context.Context, c *client.Client, on bool) error {
			_, err := c.SwitchTraining(ctx, client.TrainingSetting{On: on})
			return err
		})
	cmd.AddCommand(a.signedInVerb("reset", a.t("Hapus hasil latihan, mulai dari awal", "Delete what was practised, and begin anew"),
		func(ctx context.Context, c *client.Client, _ []string) error { return c.ResetTraining(ctx) }))
	return cmd
}

// onOffVerb makes the verbs show, on and off for a setting of the balai.
func (a *app) onOffVerb(use, short string, get func(context.Context, *client.Client) (bool, error), set action[bool]) *cobra.Command {
	show := func(ctx context.Context, c *client.Client, _ []string) error {
		on, err := get(ctx, c)
		if err != nil {
			return err
		}
		word := a.t("mati", "off")
		if on {
			word = a.t("menyala", "on")
		}
		return a.show(map[string]bool{"on": on}, nil, [][]string{{word}})
	}
	turn := func(on bool) action[[]string] {
		return func(ctx context.Context, c *client.Client, _ []string) error {
			if err := set(ctx, c, on); err != nil {
				return err
			}
			return show(ctx, c, nil)
		}
	}
	return a.group(use, short,
		a.signedInVerb("show", a.t("Menyala atau mati", "Whether it is on"), show),
		a.signedInVerb("on", a.t("Nyalakan", "Switch it on"), turn(true)),
		a.signedInVerb("off", a.t("Matikan", "Switch it off"), turn(false)),
	)
}
