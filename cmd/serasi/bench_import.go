package main

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) benchImport() *cobra.Command {
	var in string
	var rows int
	cmd := &cobra.Command{
		Use:   "import",
		Short: a.t("waktu dan memori untuk memeriksa buku kerja besar", "time and memory to check a large workbook"),
	}
	cmd.Flags().IntVar(&rows, "rows", 20_000, a.t("baris dengan 40 kolom", "rows of 40 columns"))
	return a.benchFleet(cmd, &in, func(ctx context.Context) ([]finding, error) {
		if err := inRange("--rows", rows, 1, 20_000); err != nil {
			return nil, err
		}
		return a.withFleet(ctx, in, 1, "lan", func(f *fleet) ([]finding, error) { return f.importFigures(ctx, rows) })
	})
}

func (f *fleet) importFigures(ctx context.Context, rows int) ([]finding, error) {
	if err := f.accounts(ctx, f.state.Nodes[0]); err != nil {
		return nil, err
	}
	code := f.state.Nodes[0].Code
	c := f.as(code, head)
	large, tooLong := inventedWorkbook(rows, 40), inventedWorkbook(200_000, 4)
	seconds, mb, err := f.children[code].costOf(func() error {
		u, err := c.UploadTable(ctx, client.UploadTableInput{}, large)
		if err != nil {
			return err
		}
		mapping := client.MapImportInput{Targets: u.Targets, Urgency: u.Defaults.Urgency, Basis: u.Defaults.Basis}
		if _, err = c.MapImport(ctx, u.ID, u.Version, mapping); err != nil {
			return err
		}
		if u, err = waitForImport(ctx, c, u.ID); err == nil && u.Good != rows {
			return fmt.Errorf("only %d of %d rows were understood", u.Good, rows)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	began := time.Now()
	if _, err = c.UploadTable(ctx, client.UploadTableInput{}, tooLong); err == nil || !strings.Contains(err.Error(), "20000") {
		return nil, errors.Join(errors.New("200,000 rows were not refused with the limit"), err)
	}
	note := fmt.Sprintf("XLSX, %d rows of 40 columns", rows)
	return []finding{
		{"upload and dry run", seconds, "s", note},
		{"memory above idle, most", mb, "MB", note},
		{"until refused", time.Since(began).Seconds(), "s", "XLSX, 200000 rows of 4 columns"},
	}, nil
}

// costOf times work, and samples how far the node's own memory rises meanwhile.
func (c *child) costOf(work func() error) (seconds, mb float64, err error) {
	idle, err := c.resident()
	if err != nil {
		return 0, 0, err
	}
	began, done, most := time.Now(), make(chan error), idle.own
	go func() { done <- work() }()
	for tick := time.Tick(10 * time.Millisecond); ; {
		select {
		case err := <-done:
			return time.Since(began).Seconds(), float64(most-idle.own) / 1e6, err
		case <-tick:
			now, _ := c.resident() // a node that died fails the work
			most = max(most, now.own)
		}
	}
}

// inventedWorkbook is a register whose further columns hold another text in each cell.
func inventedWorkbook(rows, columns int) client.File {
	var sheet, file bytes.Buffer
	cells := strings.Split("Nama,NIK,Tgl Lahir,L/P,Alamat,No HP,Jenis PPKS,Tgl Masuk", ",")
	for row := range rows + 1 {
		sheet.WriteString("<row>")
		for len(cells) < columns {
			cells = append(cells, fmt.Sprint("Isian ", row*columns+len(cells)))
		}
		for _, text := range cells[:columns] {
			sheet.WriteString(`<c t="inlineStr"><is><t>` + text + `</t></is></c>`)
		}
		sheet.WriteString("</row>")
		born := time.Date(1950, 1, 1+row%20_000, 0, 0, 0, 0, time.UTC)
		cells = []string{
			fmt.Sprint("Orang Rekaan ", row), "337201" + born.Format("020106") + "0001", born.Format("02-01-2006"), "L",
			fmt.Sprint("Jl. Melati ", row), fmt.Sprint("0812", 10_000_000+row), "Gelandangan", "22 Maret 2020",
		}
	}
	z := zip.NewWriter(&file)
	for name, content := range map[string]string{
		"xl/workbook.xml":            `<workbook><sheets><sheet name="Data" id="a"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="a" Target="a.xml"/></Relationships>`,
		"xl/a.xml":                   "<worksheet><sheetData>" + sheet.String() + "</sheetData></worksheet>",
	} {
		w, _ := z.Create(name) // writing to memory does not fail
		_, _ = w.Write([]byte(content))
	}
	_ = z.Close()
	return client.File{Name: "register.xlsx", Content: &file}
}
