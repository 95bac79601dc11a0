package main

import (
	"context"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

// signedInVerb makes a verb for somebody who is signed in. It takes the arguments that use names:
// "answer ID CASE" takes two, and "add ID CASE..." two or more.
func (a *app) signedInVerb(use, short string, do action[[]string]) *cobra.Command {
	count := cobra.ExactArgs
	if strings.HasSuffix(use, "...") {
		count = cobra.MinimumNArgs
	}
	return &cobra.Command{Use: use, Short: short, Args: count(strings.Count(use, " ")), RunE: a.asUser(do)}
}

// A listVerb prints a page of a list or, with --csv, the whole list as a table for spreadsheets.
type listVerb[T any] struct {
	page    func(ctx context.Context, c *client.Client, cursor string) (client.Page[T], error)
	csv     func(ctx context.Context, c *client.Client) (io.ReadCloser, error)
	columns []string
	row     func(T) []string
}

// command returns the verb, to which the caller adds the flags of its filters.
func (l listVerb[T]) command(a *app, use, short string) *cobra.Command {
	var cursor string
	var asCSV bool
	cmd := a.signedInVerb(use, short, func(ctx context.Context, c *client.Client, _ []string) error {
		if asCSV {
			return a.printFile(l.csv(ctx, c))
		}
		page, err := l.page(ctx, c, cursor)
		if err != nil {
			return err
		}
		rows := make([][]string, len(page.Items))
		for i, item := range page.Items {
			rows[i] = l.row(item)
		}
		return a.showPage(page, page.Next, l.columns, rows)
	})
	a.cursorFlag(cmd, &cursor)
	cmd.Flags().BoolVar(&asCSV, "csv", false, a.t("seluruh daftar sebagai CSV", "the whole list as CSV"))
	return cmd
}

// printFile prints a download only once all of it has arrived.
func (a *app) printFile(content io.ReadCloser, err error) error {
	if err != nil {
		return err
	}
	defer func() { _ = content.Close() }() // only read
	whole, err := io.ReadAll(content)
	if err == nil {
		_, err = a.stdout.Write(whole)
	}
	return err
}
