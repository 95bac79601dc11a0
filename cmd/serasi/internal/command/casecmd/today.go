package casecmd

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/web/i18n"
	"serasi/node/web/office/tasklistui"
)

func (a Commands) TodayCommand() *cobra.Command {
	var q client.ListErrandsQuery
	cmd := &cobra.Command{
		Use:   "today",
		Short: a.T("Yang menunggu Anda, yang mendesak dulu", "List your tasks, the most urgent first"),
		Args:  cobra.NoArgs,
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			return a.showTasks(cli.Convert[tasklist.TaskItems](c.ListErrands(ctx, q)))
		}),
	}
	q.Limit = cmd.Flags().Int("limit", 50, a.T("paling banyak, 1 sampai 200", "at most, 1 to 200"))
	cmd.Flags().StringVar(&q.Cursor, "cursor", "", a.T("lanjutan dari daftar sebelumnya", "where the list before ended"))
	return cmd
}

func (a Commands) showTasks(page tasklist.TaskItems, err error) error {
	if err != nil {
		return err
	}
	var rows [][]string
	for _, e := range page.Items {
		what, about := taskWords(a.Language(), e)
		urgency := a.Translate(string(e.Urgency))
		if e.AtRisk && e.Urgency == "" {
			urgency = a.T("risiko tinggi", "high risk")
		}
		rows = append(rows, []string{urgency, a.Time(e.Due), what, about})
	}
	if len(rows) == 0 && !page.Partial && a.Output == "table" {
		a.Tell("%s", a.T("Tidak ada yang menunggu.", "Nothing waits."))
		return nil
	}
	err = a.Show(page, a.Columns("MENDESAK|BATAS|APA|TENTANG", "URGENT|DUE|WHAT|ABOUT"), rows)
	if page.Partial {
		a.Tell("%s", a.T(
			"Daftar ini belum lengkap: cakupan token menyembunyikan sebagian, atau sebagian simpanan tidak terbaca.",
			"This list is not complete: the scopes of the token hide a part, or a part of what is stored could not be read."))
	}
	a.TellNextPage(page.Next)
	return err
}

// taskWords says what waits and what it is about, as the pages do.
func taskWords(l domain.Language, e todo.TaskItem) (what, about string) {
	books, err := i18n.OpenWithUnit(time.Local, l.Unit())
	if err != nil {
		return e.Kind, e.Words
	}
	ctx := i18n.With(context.Background(), books[l.Base()])
	what, about = tasklistui.TaskWords(ctx, e)
	return what, i18n.Dotted(about, i18n.Advice(ctx, e.Kind))
}
