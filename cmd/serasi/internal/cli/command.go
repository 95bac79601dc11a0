package cli

import (
	"context"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

// SignedInCommand makes a verb for somebody who is signed in. It takes the arguments that use names:
// "answer ID CASE" takes two, and "add ID CASE..." two or more.
func (a *App) SignedInCommand(use, short string, do Action[[]string]) *cobra.Command {
	count := cobra.ExactArgs
	if strings.HasSuffix(use, "...") {
		count = cobra.MinimumNArgs
	}
	return &cobra.Command{Use: use, Short: short, Args: count(strings.Count(use, " ")), RunE: a.AsUser(do)}
}

// A List prints a page of a list or, with --csv, the whole list as a table for spreadsheets.
type List[T any] struct {
	Page    func(ctx context.Context, c *client.Client, cursor string) (client.Page[T], error)
	CSV     func(ctx context.Context, c *client.Client) (io.ReadCloser, error)
	Columns []string
	Row     func(T) []string
}

// Command returns the verb, to which the caller adds the flags of its filters.
func (l List[T]) Command(a *App, use, short string) *cobra.Command {
	var cursor string
	var asCSV bool
	cmd := a.SignedInCommand(use, short, func(ctx context.Context, c *client.Client, _ []string) error {
		if asCSV {
			return a.PrintFile(l.CSV(ctx, c))
		}
		page, err := l.Page(ctx, c, cursor)
		if err != nil {
			return err
		}
		rows := make([][]string, len(page.Items))
		for i, item := range page.Items {
			rows[i] = l.Row(item)
		}
		return a.ShowPage(page, page.Next, l.Columns, rows)
	})
	a.CursorFlag(cmd, &cursor)
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.T("seluruh daftar sebagai CSV", "the whole list as CSV"))
	return cmd
}
