package importcmd

import (
	"context"
	"errors"
	"io"
	"os"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/client"
)

const importKinds = "people, partners, staff, houses, plans, documents, programmes"

func (a Commands) ImportCommand() *cobra.Command {
	return a.Group("import", a.T("Masukkan daftar dari Excel, ODS atau CSV", "Import lists from Excel, ODS or CSV"),
		a.importTemplate(), a.importTry(), a.importRun(), a.importList(), a.importCorrections(), a.importEarlier(), a.importRepair(),
		a.onImport("show", a.T("Satu impor dengan semua barisnya", "One import with all its rows"), a.showImport),
		a.onImport("undo", a.T("Tarik kembali yang belum disentuh", "Undo an import, except for what was edited since"), a.undoImport),
		a.onImport("discard", a.T("Buang unggahan; hasilnya tetap", "Throw the upload away; what it made stays"),
			func(ctx context.Context, c *client.Client, u client.Upload) error {
				question := a.T("Setelah itu impor ini tidak dapat dibatalkan.", "Afterwards this import cannot be taken back.")
				if err := a.Confirm(a.T("buang", "discard"), question); err != nil {
					return err
				}
				return c.DiscardImport(ctx, u.ID, u.Version)
			}))
}

// onImport makes a verb that takes the ID of an import.
func (a Commands) onImport(verb, short string, do func(context.Context, *client.Client, client.Upload) error) *cobra.Command {
	return &cobra.Command{
		Use:   verb + " ID",
		Short: short,
		Args:  cobra.ExactArgs(1),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			u, err := waitForImport(ctx, c, args[0])
			if err != nil {
				return err
			}
			return do(ctx, c, u)
		}),
	}
}

// waitForImport needs no pause: the node holds each answer while it works.
func waitForImport(ctx context.Context, c *client.Client, id string) (client.Upload, error) {
	for {
		u, err := c.GetImport(ctx, id)
		if err != nil || !slices.Contains([]string{"checking", "running", "undoing"}, u.State) {
			return u, err
		}
	}
}

func (a Commands) undoImport(ctx context.Context, c *client.Client, u client.Upload) error {
	err := a.Confirm(a.T("batalkan", "undo"), a.T("Hasil impor ini akan dihapus.", "What this import made will be erased."))
	if err != nil {
		return err
	}
	if _, err = c.UndoImport(ctx, u.ID, u.Version); err != nil {
		return err
	}
	if u, err = waitForImport(ctx, c, u.ID); err != nil {
		return err
	}
	return a.showImport(ctx, c, u)
}

func (a Commands) importList() *cobra.Command {
	return &cobra.Command{
		Use:   "list",
		Short: a.T("Semua impor, yang terbaru dulu", "All imports, newest first"),
		Args:  cobra.NoArgs,
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			page, err := c.ListImports(ctx)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, u := range page.Items {
				rows = append(rows, []string{u.ID, a.Time(u.At), a.importWord(u.State), strconv.Itoa(u.Rows), u.Name})
			}
			return a.Show(page, a.Columns("ID|WAKTU|STATUS|BARIS|BERKAS", "ID|WHEN|STATE|ROWS|FILE"), rows)
		}),
	}
}

func (a Commands) importTemplate() *cobra.Command {
	var q client.GetImportTemplateQuery
	var out string
	cmd := &cobra.Command{
		Use:   "template",
		Short: a.T("Buku kerja kosong untuk diisi", "An empty workbook to fill in"),
		Args:  cobra.NoArgs,
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			content, err := c.GetImportTemplate(ctx, q)
			if err != nil {
				return err
			}
			return a.saveTable(out, content)
		}),
	}
	cmd.Flags().StringVar(&q.Kind, "kind", "people", importKinds)
	cmd.Flags().StringVar(&out, "out", "templat.xlsx", a.T("berkas baru", "the new file"))
	return cmd
}

func (a Commands) importCorrections() *cobra.Command {
	var out string
	short := a.T("Baris yang ditolak dan bertanda, untuk diperbaiki", "The refused and marked rows, to be corrected")
	cmd := a.onImport("corrections", short, func(ctx context.Context, c *client.Client, u client.Upload) error {
		if err := a.Need(&out, "out", a.T("Berkas baru", "The new file")); err != nil {
			return err
		}
		content, err := c.GetImportCorrections(ctx, u.ID)
		if err != nil {
			return err
		}
		return a.saveTable(out, content)
	})
	cmd.Flags().StringVar(&out, "out", "", a.T("berkas baru, dalam format unggahannya", "the new file, in the format of the upload"))
	return cmd
}

// saveTable writes a file that only its owner can read, and never over another.
func (a Commands) saveTable(path string, content io.ReadCloser) error {
	defer func() { _ = content.Close() }() // only read
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return exit.Usagef("--out", "%v", err)
	}
	_, err = io.Copy(f, content)
	if err = errors.Join(err, f.Close()); err != nil {
		return errors.Join(err, os.Remove(path))
	}
	a.Tell(a.T("Tersimpan: %s", "Saved: %s"), path)
	return nil
}
