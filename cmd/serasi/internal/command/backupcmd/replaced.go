package backupcmd

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/node/client"
)

// ReplacedCommand is for a machine whose balai was restored elsewhere.
func (a Commands) ReplacedCommand() *cobra.Command {
	var query client.GetLeftBehindQuery
	list := a.SignedInCommand("list", a.T("Yang ditulis di sini sejak cadangan", "What was written here since the backup"),
		func(ctx context.Context, c *client.Client, _ []string) error {
			_, err := a.showLeftBehind(ctx, c, query)
			return err
		})
	export := a.SignedInCommand("export FOLDER",
		a.T("Simpan arsip tiap kasus itu dalam satu folder", "Save an archive of each such case in a folder"),
		func(ctx context.Context, c *client.Client, args []string) error {
			left, err := a.showLeftBehind(ctx, c, query)
			if err != nil || !left.Replaced {
				return err
			}
			return a.exportLeftBehind(ctx, c, left, args[0])
		})
	for _, cmd := range []*cobra.Command{list, export} {
		cmd.Flags().StringVar(&query.Since, "since", "",
			a.T("tanggal cadangan yang dipulihkan, 2026-01-31", "day of the restored backup, 2026-01-31"))
	}
	return a.Group("replaced", a.T("Yang tertinggal di server yang sudah diganti", "Work left on a server that was replaced"), list, export)
}

func (a Commands) showLeftBehind(ctx context.Context, c *client.Client, q client.GetLeftBehindQuery) (client.LeftBehind, error) {
	left, err := c.GetLeftBehind(ctx, q)
	if err != nil {
		return left, err
	}
	switch {
	case !left.Replaced:
		a.Tell("%s", a.T("Server ini tidak diganti.", "This server was not replaced."))
	case left.Since != "":
		a.Tell(a.T("Ditulis sejak %s. Jika cadangan yang dipulihkan lebih tua, sebutkan tanggalnya dengan --since.",
			"Written since %s. If an older backup was restored, name its day with --since."), left.Since)
	}
	var rows [][]string
	for _, work := range left.Items {
		rows = append(rows, []string{cmp.Or(work.Number, "-"), strings.Join(work.Acts, ", "), a.Time(work.Last)})
	}
	return left, a.Show(left, a.Columns("KASUS|TINDAKAN|TERAKHIR", "CASE|ACTS|LAST"), rows)
}

// exportLeftBehind goes on after a case that may not be exported, such as a restricted one, and then fails.
func (a Commands) exportLeftBehind(ctx context.Context, c *client.Client, left client.LeftBehind, dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	saved, refused := 0, 0
	for _, work := range left.Items {
		if work.Case == "" {
			continue
		}
		archive, err := client.ReadAll(c.ArchiveCase(ctx, work.Case, client.ArchiveCaseInput{Kind: "whole"}))
		if err != nil {
			a.Tell("%s: %v", work.Number, err)
			refused++
			continue
		}
		if err := files.Write(filepath.Join(dir, "kasus-"+filepath.Base(work.Number)+".zip"), archive, 0o600); err != nil {
			return err
		}
		saved++
	}
	a.Tell(a.T("Arsip di %s: %d. Arsip tidak terenkripsi: hapus sesudah dipakai.",
		"Archives in %s: %d. They are not encrypted: delete them after use."), dir, saved)
	if refused == 0 {
		return nil
	}
	return &exit.Error{
		Code:    exit.Failed,
		Message: fmt.Sprintf(a.T("kasus yang tidak diekspor: %d", "cases that were not exported: %d"), refused),
		Hint:    a.CommandLine("sign-in --step-up"),
	}
}
