package casecmd

import (
	"context"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/files"
	"serasi/node/client"
)

// filterOf joins arguments such as sex=P to a filter. A bare attribute asks for any value.
func (a Commands) filterOf(args []string) string {
	a.NameField("query.filter", "ATTRIBUTE=VALUE")
	a.NameField("body.filter", "ATTRIBUTE=VALUE")
	values := url.Values{}
	for _, arg := range args {
		name, value, hasValue := strings.Cut(arg, "=")
		if !hasValue {
			value = "*"
		}
		values.Add(name, value)
	}
	return values.Encode()
}

func (a Commands) caseAttributes() *cobra.Command {
	return a.SignedInCommand("attributes", a.T("Atribut untuk menyaring dan merekap", "What cases can be filtered and counted by"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			all, err := c.ListCaseAttributes(ctx)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, one := range all.Items {
				var values []string
				for _, v := range one.Values {
					values = append(values, v.Value)
				}
				rows = append(rows, []string{one.Name, one.Kind, one.Label, strings.Join(values, ", ")})
			}
			return a.Show(all, a.Columns("ATRIBUT|JENIS|ARTI|NILAI", "ATTRIBUTE|KIND|MEANING|VALUES"), rows)
		})
}

func (a Commands) caseFilter() *cobra.Command {
	var cursor string
	cmd := &cobra.Command{
		Use:   "filter [ATTRIBUTE=VALUE...]",
		Short: a.T("Kasus yang memenuhi semua syarat", "The cases that meet all conditions"),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			list, err := c.FilterCases(ctx, client.FilterCasesQuery{Filter: a.filterOf(args), Cursor: cursor})
			if err != nil {
				return err
			}
			head := a.Columns("NOMOR|NAMA", "NUMBER|NAME")
			for _, column := range list.Columns {
				head = append(head, strings.ToUpper(column.Label))
			}
			var rows [][]string
			for _, item := range list.Items {
				rows = append(rows, filteredRow(item))
			}
			defer a.tellScope(list.Scope)
			return a.ShowPage(list, list.Next, head, rows)
		}),
	}
	a.CursorFlag(cmd, &cursor)
	return cmd
}

func filteredRow(item client.CaseListRow) []string {
	row := []string{item.Line.Card.Number, item.Line.Card.Name}
	for _, cell := range item.Cells {
		var labels []string
		for _, v := range cell.Values {
			labels = append(labels, v.Label)
		}
		row = append(row, strings.Join(labels, ", "))
	}
	return row
}

func (a Commands) tellScope(scope client.ListScope) {
	a.Tell(a.T("Kasus yang cocok: %d", "Matching cases: %d"), scope.Total)
	if scope.Unjudged > 0 {
		a.Tell(a.T("Tidak diperiksa karena tertutup bagi Anda: %d", "Not checked, because they are closed to you: %d"), scope.Unjudged)
	}
	if scope.Partial {
		a.Tell("%s", a.T("Sebagian kasus tidak dapat dibaca: jalankan serasi doctor.", "Some cases could not be read: run serasi doctor."))
	}
}

func (a Commands) caseCount() *cobra.Command {
	return &cobra.Command{
		Use:   "count [ATTRIBUTE=VALUE...]",
		Short: a.T("Rekap kasus menurut satu atau dua atribut", "Count cases by one or two attributes"),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			count, err := c.CountCases(ctx, client.CountCasesQuery{Filter: a.filterOf(args)})
			if err != nil {
				return err
			}
			head, all := a.Columns("KELOMPOK", "GROUP"), a.T("SEMUA", "ALL")
			total := client.CountRow{Group: client.AttributeValue{Label: all}, Total: count.Total}
			for _, column := range count.Columns {
				head = append(head, strings.ToUpper(column.Group.Label))
				total.Cells = append(total.Cells, column.Total)
			}
			var rows [][]string
			for _, row := range append(count.Rows, total) {
				rows = append(rows, countedRow(row))
			}
			defer a.tellScope(count.Scope)
			return a.Show(count, append(head, all), rows)
		}),
	}
}

func countedRow(row client.CountRow) []string {
	texts := []string{row.Group.Label}
	for _, figure := range append(row.Cells, row.Total) {
		if figure.People == 0 {
			texts = append(texts, "-")
		} else {
			texts = append(texts, strconv.FormatFloat(figure.Value, 'f', -1, 64))
		}
	}
	return texts
}

func (a Commands) caseExport() *cobra.Command {
	return &cobra.Command{
		Use:   "export FILE [ATTRIBUTE=VALUE...]",
		Short: a.T("Orang, layanan, dan jawaban formulir sebagai Excel", "People, services and form answers as an Excel file"),
		Args:  cobra.MinimumNArgs(1),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			return a.WithStepUp(ctx, c, func(c *client.Client) error {
				content, err := client.ReadAll(patient(c).ExportCases(ctx, client.CaseExportInput{Filter: a.filterOf(args[1:])}))
				if err != nil {
					return err
				}
				if err := files.Write(args[0], content, 0o600); err != nil {
					return err
				}
				a.Tell(a.T("%s tidak terenkripsi: hapus sesudah dipakai.", "%s is not encrypted: delete it after use."), args[0])
				return nil
			})
		}),
	}
}

// patient returns a client that waits for an answer however long it takes. The node sends a workbook only when all of it is made.
func patient(c *client.Client) *client.Client {
	if c.HTTP == nil {
		return c
	}
	usual, ok := c.HTTP.Transport.(*http.Transport)
	if !ok {
		return c
	}
	transport := usual.Clone()
	transport.ResponseHeaderTimeout = 0
	slow := *c
	slow.HTTP = &http.Client{Transport: transport}
	return &slow
}
