package healthcmd

import (
	"cmp"
	"context"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

// EventsCommand lists the history of cluster health.
func (a Commands) EventsCommand() *cobra.Command {
	var q client.ListHealthEventsQuery
	cmd := &cobra.Command{
		Use: "events [CODE]", Args: cobra.MaximumNArgs(1),
		Short: a.T("Riwayat gangguan semua balai: mulai, lama, dan sebabnya", "List outages and other health events, with their time and cause"),
		RunE: a.AsStatusReader(func(ctx context.Context, c *client.Client, args []string) error {
			q.Balai = strings.ToUpper(strings.Join(args, ""))
			if err := a.completeTime("from", &q.From); err != nil {
				return err
			}
			if err := a.completeTime("until", &q.Until); err != nil {
				return err
			}
			q.Group = format.Either(a.Output == "json", "", "cause")
			page, err := c.ListHealthEvents(ctx, q)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, e := range page.Items {
				who, why := cmp.Or(e.Balais, e.Balai, a.T("semua", "all")), strings.Trim(e.Reason+"; "+e.Shared, "; ")
				rows = append(rows, []string{a.Time(e.Start), a.lasted(e), who, e.Title, why})
			}
			return a.ShowPage(page, page.Next, a.Columns("MULAI|LAMA|BALAI|KEJADIAN|SEBAB", "START|LASTED|BALAI|EVENT|CAUSE"), rows)
		}),
	}
	cmd.Flags().StringVar(&q.From, "from", "", a.T("sejak tanggal atau waktu ini; tanpa ini: seminggu", "from this day or time; else a week"))
	cmd.Flags().StringVar(&q.Until, "until", "", a.T("sampai awal tanggal atau waktu ini", "until this time, or the start of this day"))
	a.CursorFlag(cmd, &q.Cursor)
	return cmd
}

// completeTime turns the day in a flag into the time that REST takes.
func (a Commands) completeTime(flag string, value *string) error {
	t, err := cli.ParseTime(a.App, flag, *value)
	if !t.IsZero() {
		*value = t.Format(time.RFC3339)
	}
	return err
}

func (a Commands) lasted(e client.HealthEvent) string {
	switch {
	case e.End.IsZero():
		return a.T("berlangsung", "ongoing")
	case e.End.Equal(e.Start):
		return ""
	}
	length := max(time.Minute, e.End.Sub(e.Start).Round(time.Minute))
	return format.Either(e.EndUnknown, ">", "") + strings.TrimSuffix(length.String(), "0s")
}
