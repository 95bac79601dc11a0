package bench

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
)

func (a Commands) benchImport() *cobra.Command {
	var in string
	var rows int
	cmd := &cobra.Command{
		Use:   "import",
		Short: a.T("prosesor dan memori untuk import try buku kerja besar", "processor and memory of import try on a large workbook"),
	}
	cmd.Flags().IntVar(&rows, "rows", 20_000, a.T("baris dengan 40 kolom", "rows of 40 columns"))
	return a.benchFleet(cmd, &in, func(ctx context.Context) ([]finding, error) {
		if err := exit.CheckRange("--rows", rows, 1, 20_000); err != nil {
			return nil, err
		}
		return a.withFleet(ctx, in, 1, "lan", func(f *Fleet) ([]finding, error) { return f.importFigures(ctx, rows) })
	})
}

func (f *Fleet) importFigures(ctx context.Context, rows int) ([]finding, error) {
	if err := f.CreateAllAccounts(ctx, f.State.Nodes[0]); err != nil {
		return nil, err
	}
	code := f.State.Nodes[0].Code
	// Hashing the passwords has left memory behind, which would pass for that of an idle node and hide the import's.
	if err := f.Processes[code].Stop(); err != nil {
		return nil, err
	}
	if err := f.Start(ctx, f.State.Nodes[0]); err != nil {
		return nil, err
	}
	path := filepath.Join(f.Dir, "register.xlsx")
	if err := os.WriteFile(path, inventedWorkbook(rows, 40), 0o600); err != nil {
		return nil, err
	}
	before, err := f.Scrape(ctx, code)
	if err != nil {
		return nil, err
	}
	var command float64
	seconds, mb, err := costOf(f.Processes[code], func() (err error) {
		command, err = f.tryAsCommand(ctx, code, path, rows)
		return err
	})
	if err != nil {
		return nil, err
	}
	after, err := f.Scrape(ctx, code)
	if err != nil {
		return nil, err
	}
	tooLong := client.File{Name: "register.xlsx", Content: bytes.NewReader(inventedWorkbook(200_000, 4))}
	began := time.Now()
	if _, err = f.As(code, demo.Head).UploadTable(ctx, client.UploadTableInput{}, tooLong); err == nil || !strings.Contains(err.Error(), "20000") {
		return nil, errors.Join(errors.New("200,000 rows were not refused with the limit"), err)
	}
	note := fmt.Sprintf("XLSX, %d rows of 40 columns", rows)
	return []finding{
		{"import try", seconds, "s", note},
		{"processor of the node", after["process_cpu_seconds_total"] - before["process_cpu_seconds_total"], "s", note},
		{"processor of the command", command, "s", note},
		{"memory above idle, most", mb, "MB", note},
		{"until refused", time.Since(began).Seconds(), "s", "XLSX, 200000 rows of 4 columns"},
	}, nil
}

// tryAsCommand runs `serasi import try` in a process of its own, and returns its seconds of processor.
func (f *Fleet) tryAsCommand(ctx context.Context, code, path string, rows int) (float64, error) {
	program, err := os.Executable()
	if err != nil {
		return 0, err
	}
	cmd := exec.CommandContext(ctx, program)
	cmd.Args = []string{"serasi", "--lang", "en", "--url", f.Processes[code].URL, "--token-file", "-", "import", "try", path}
	var printed, told bytes.Buffer
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(f.Node(code).Tokens[demo.Head]+"\n"), &printed, &told
	if err := cmd.Run(); err != nil {
		return 0, fmt.Errorf("import try: %w: %s", err, &told)
	}
	if ready := bytes.Count(printed.Bytes(), []byte(" ready ")); ready != rows {
		return 0, fmt.Errorf("only %d of %d rows were understood", ready, rows)
	}
	return (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds(), nil
}

// costOf times work, and samples how far the node's own memory rises meanwhile.
func costOf(c *demo.Process, work func() error) (seconds, mb float64, err error) {
	idle, err := resident(c)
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
			now, _ := resident(c) // a node that died fails the work
			most = max(most, now.own)
		}
	}
}

// inventedWorkbook is a register whose further columns hold another text in each cell.
func inventedWorkbook(rows, columns int) []byte {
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
	return file.Bytes()
}
