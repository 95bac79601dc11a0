package casecmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/domain/input/textfile"
)

func (a Commands) caseNote() *cobra.Command {
	var in client.NoteInput
	var file, at string
	cmd := &cobra.Command{
		Use: "note CASE", Short: a.T("Tambah catatan", "Add a note"), Args: cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) (err error) {
			if file != "" {
				b, err := a.content(file, "text-file")
				if err != nil {
					return err
				}
				text, err := textfile.Decode(b)
				if err != nil {
					return exit.Usagef("--text-file", "%s", a.Reason(err))
				}
				in.Text = string(text)
			}
			if err := a.Need(&in.Text, "text", a.T("Isi catatan", "Text of the note")); err != nil {
				return err
			}
			in.At, err = cli.ParseTime(a.App, "at", at)
			return err
		},
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			n, err := c.AddNote(ctx, id, in)
			if err != nil {
				return err
			}
			return a.Facts(n, a.T("Catatan", "Note"), n.ID, a.T("Waktu", "Time"), a.Time(n.At),
				a.T("Susulan", "Addendum"), format.Either(n.Addendum, a.T("ya; menyusul setelah berkas", "yes; it follows the file"), ""))
		}),
	}
	f := cmd.Flags()
	f.StringVar(&in.Kind, "kind", "progress", "progress, visit, incident, conference, rapid assessment")
	f.StringVar(&in.Text, "text", "", a.T("isi", "text"))
	f.StringVar(&file, "text-file", "", a.T("berkas isi; - untuk stdin", "file of the text; - for stdin"))
	f.StringVar(&at, "at", "", a.T("kapan terjadi", "when it happened"))
	f.BoolVar(&in.Confidential, "confidential", false, a.T("rahasia", "confidential"))
	f.BoolVar(&in.Addendum, "addendum", false, a.T("catatan susulan saat kasus sedang dirujuk", "addendum while the case is on its way"))
	return cmd
}

// content reads a whole file, or stdin.
func (a Commands) content(file, flag string) ([]byte, error) {
	if file == "-" {
		return io.ReadAll(a.Stdin)
	}
	b, err := os.ReadFile(file)
	if err != nil {
		return nil, exit.Usagef("--"+flag, "%s", exit.Reason(err))
	}
	return b, nil
}

func (a Commands) caseNotes() *cobra.Command {
	var cursor string
	cmd := &cobra.Command{
		Use: "notes CASE", Short: a.T("Daftar catatan", "List the notes"), Args: cobra.ExactArgs(1),
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			p, err := c.ListNotes(ctx, id, client.ListNotesQuery{Cursor: cursor})
			if err != nil {
				return err
			}
			var rows [][]string
			for _, n := range p.Items {
				rows = append(rows, []string{a.Time(n.At), n.Balai, n.Kind, format.Either(n.Addendum, a.T("susulan", "addendum"), ""), n.Text})
			}
			return a.ShowPage(p, p.Next, a.Columns("WAKTU|BALAI|JENIS||ISI", "TIME|BALAI|KIND||TEXT"), rows)
		}),
	}
	a.CursorFlag(cmd, &cursor)
	return cmd
}

func (a Commands) caseDocument() *cobra.Command {
	var in client.AddDocumentInput
	var file client.File
	cmd := &cobra.Command{
		Use: "document CASE FILE", Short: a.T("Tambah dokumen", "Add a document"), Args: cobra.ExactArgs(2),
		PreRunE: func(_ *cobra.Command, args []string) error {
			b, err := os.ReadFile(args[1])
			if err != nil {
				return exit.Usagef("FILE", "%s", exit.Reason(err))
			}
			file, in.Title = cli.DocumentFile(args[1], b), cmp.Or(in.Title, filepath.Base(args[1]))
			return a.Need(&in.Kind, "kind", "ktp, kk, akta, consent, medical, police, letter, photo, other")
		},
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			d, err := c.AddDocument(ctx, id, in, file)
			if err != nil {
				return err
			}
			return a.Facts(d, a.T("Dokumen", "Document"), d.ID, a.T("Judul", "Title"), d.Title, a.T("Ukuran", "Size"), fmt.Sprintf("%d B", d.Size), "SHA-256", d.Digest)
		}),
	}
	f := cmd.Flags()
	f.StringVar(&in.Kind, "kind", "", "ktp, kk, akta, consent, medical, police, letter, photo, other")
	f.StringVar(&in.Title, "title", "", a.T("judul; tanpa ini nama berkas", "title; without it the name of the file"))
	f.BoolVar(&in.Addendum, "addendum", false, a.T("dokumen susulan", "addendum"))
	return cmd
}

func (a Commands) caseConsent() *cobra.Command {
	var in client.ConsentInput
	var withdraw string
	cmd := &cobra.Command{
		Use:   "consent CASE",
		Short: a.T("Catat persetujuan (F4), atau tarik dengan --withdraw", "Record a consent (F4), or end one with --withdraw"),
		Args:  cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) error {
			if withdraw != "" && !cli.IsID(withdraw) {
				return exit.Usagef("--withdraw", "%s", a.T("bukan id persetujuan", "is not the id of a consent"))
			}
			return nil
		},
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			var out client.Consent
			var err error
			if withdraw != "" {
				out, err = c.WithdrawConsent(ctx, id, withdraw)
			} else {
				out, err = c.AddConsent(ctx, id, in)
			}
			if err != nil {
				return err
			}
			scope := out.Scope
			if out.NeedsGuardian && !out.Refused {
				scope += a.T(" (belum berlaku: anak perlu --given-by guardian)", " (does not count: a child needs --given-by guardian)")
			}
			return a.Facts(out, a.T("Persetujuan", "Consent"), out.ID, a.T("Cakupan", "Scope"), scope,
				a.T("Penerima", "Recipient"), out.Recipient, a.T("Ditarik", "Withdrawn"), a.Time(out.Withdrawn))
		}),
	}
	f := cmd.Flags()
	f.StringVar(&in.Scope, "scope", "processing", "processing, sharing, medical, photo")
	f.StringVar(&in.Recipient, "recipient", "", a.T("kode balai penerima, untuk sharing", "code of the balai, for sharing"))
	f.StringVar(&in.Purpose, "purpose", "", a.T("untuk apa", "what for"))
	f.StringVar(&in.How, "how", "written", "written, spoken, thumbprint, guardian, video")
	f.StringVar(&in.GivenBy, "given-by", "person", "person, guardian, family, officer")
	f.StringVar(&in.Witness, "witness", "", a.T("saksi", "witness"))
	f.StringVar(&in.Text, "text", "", a.T("versi naskah persetujuan", "version of the consent text"))
	f.BoolVar(&in.Refused, "refused", false, a.T("menolak: persetujuan sebelumnya berakhir", "a refusal: earlier consents end"))
	f.StringVar(&withdraw, "withdraw", "", a.T("id persetujuan yang ditarik", "id of the consent to end"))
	return cmd
}
