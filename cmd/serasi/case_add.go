package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"mime"
	"net/http"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) caseNote() *cobra.Command {
	var in client.NoteInput
	var file, at string
	cmd := &cobra.Command{
		Use: "note CASE", Short: a.t("Tambah catatan", "Add a note"), Args: cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) (err error) {
			if file != "" {
				b, err := a.content(file, "text-file")
				if err != nil {
					return err
				}
				in.Text = string(b)
			}
			if err := a.need(&in.Text, "text", a.t("Isi catatan", "Text of the note")); err != nil {
				return err
			}
			in.At, err = parseTime(a, "at", at)
			return err
		},
		RunE: a.onCase(func(ctx context.Context, c *client.Client, id string) error {
			n, err := c.AddNote(ctx, id, in)
			if err != nil {
				return err
			}
			return a.facts(n, a.t("Catatan", "Note"), n.ID, a.t("Waktu", "Time"), when(n.At),
				a.t("Susulan", "Addendum"), yesNo(n.Addendum, a.t("ya; menyusul setelah berkas", "yes; it follows the file"), ""))
		}),
	}
	f := cmd.Flags()
	f.StringVar(&in.Kind, "kind", "progress", "progress, visit, incident, conference, rapid assessment")
	f.StringVar(&in.Text, "text", "", a.t("isi", "text"))
	f.StringVar(&file, "text-file", "", a.t("berkas isi; - untuk stdin", "file of the text; - for stdin"))
	f.StringVar(&at, "at", "", a.t("kapan terjadi", "when it happened"))
	f.BoolVar(&in.Confidential, "confidential", false, a.t("rahasia", "confidential"))
	f.BoolVar(&in.Addendum, "addendum", false, a.t("catatan susulan saat kasus sedang ditawarkan", "addendum while the case is on its way"))
	return cmd
}

// content reads a whole file, or stdin.
func (a *app) content(file, flag string) ([]byte, error) {
	if file == "-" {
		return io.ReadAll(a.stdin)
	}
	b, err := os.ReadFile(file)
	if err != nil {
		return nil, usage("--"+flag, "%s", reason(err))
	}
	return b, nil
}

func (a *app) caseNotes() *cobra.Command {
	var cursor string
	cmd := &cobra.Command{
		Use: "notes CASE", Short: a.t("Daftar catatan", "List the notes"), Args: cobra.ExactArgs(1),
		RunE: a.onCase(func(ctx context.Context, c *client.Client, id string) error {
			p, err := c.ListNotes(ctx, id, client.ListNotesQuery{Cursor: cursor})
			if err != nil {
				return err
			}
			var rows [][]string
			for _, n := range p.Items {
				rows = append(rows, []string{when(n.At), n.Balai, n.Kind, yesNo(n.Addendum, a.t("susulan", "addendum"), ""), n.Text})
			}
			return a.showPage(p, p.Next, a.columns("WAKTU|BALAI|JENIS||ISI", "TIME|BALAI|KIND||TEXT"), rows)
		}),
	}
	a.cursorFlag(cmd, &cursor)
	return cmd
}

func (a *app) caseDocument() *cobra.Command {
	var in client.AddDocumentInput
	var file client.File
	cmd := &cobra.Command{
		Use: "document CASE FILE", Short: a.t("Tambah dokumen", "Add a document"), Args: cobra.ExactArgs(2),
		PreRunE: func(_ *cobra.Command, args []string) error {
			b, err := os.ReadFile(args[1])
			if err != nil {
				return usage("FILE", "%s", reason(err))
			}
			file, in.Title = documentFile(args[1], b), cmp.Or(in.Title, filepath.Base(args[1]))
			return a.need(&in.Kind, "kind", "ktp, kk, akta, consent, medical, police, letter, photo, other")
		},
		RunE: a.onCase(func(ctx context.Context, c *client.Client, id string) error {
			d, err := c.AddDocument(ctx, id, in, file)
			if err != nil {
				return err
			}
			return a.facts(d, a.t("Dokumen", "Document"), d.ID, a.t("Judul", "Title"), d.Title, a.t("Ukuran", "Size"), fmt.Sprintf("%d B", d.Size), "SHA-256", d.Digest)
		}),
	}
	f := cmd.Flags()
	f.StringVar(&in.Kind, "kind", "", "ktp, kk, akta, consent, medical, police, letter, photo, other")
	f.StringVar(&in.Title, "title", "", a.t("judul; tanpa ini nama berkas", "title; without it the name of the file"))
	f.BoolVar(&in.Addendum, "addendum", false, a.t("dokumen susulan", "addendum"))
	return cmd
}

// documentFile prepares an upload. The name of the file only tells the media type; it is
// not sent.
func documentFile(name string, content []byte) client.File {
	media := cmp.Or(mime.TypeByExtension(filepath.Ext(name)), http.DetectContentType(content))
	return client.File{Media: media, Content: bytes.NewReader(content)}
}

func (a *app) caseConsent() *cobra.Command {
	var in client.ConsentInput
	var withdraw string
	cmd := &cobra.Command{
		Use:   "consent CASE",
		Short: a.t("Catat persetujuan (F4), atau tarik dengan --withdraw", "Record a consent (F4), or end one with --withdraw"),
		Args:  cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) error {
			if withdraw != "" && !isID(withdraw) {
				return usage("--withdraw", "%s", a.t("bukan id persetujuan", "is not the id of a consent"))
			}
			return nil
		},
		RunE: a.onCase(func(ctx context.Context, c *client.Client, id string) error {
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
			return a.facts(out, a.t("Persetujuan", "Consent"), out.ID, a.t("Cakupan", "Scope"), out.Scope,
				a.t("Penerima", "Recipient"), out.Recipient, a.t("Ditarik", "Withdrawn"), when(out.Withdrawn))
		}),
	}
	f := cmd.Flags()
	f.StringVar(&in.Scope, "scope", "processing", "processing, sharing, medical, photo")
	f.StringVar(&in.Recipient, "recipient", "", a.t("kode balai penerima, untuk sharing", "code of the balai, for sharing"))
	f.StringVar(&in.Purpose, "purpose", "", a.t("untuk apa", "what for"))
	f.StringVar(&in.How, "how", "written", "written, spoken, thumbprint, guardian, video")
	f.StringVar(&in.GivenBy, "given-by", "person", "person, guardian, family, officer")
	f.StringVar(&in.Witness, "witness", "", a.t("saksi", "witness"))
	f.StringVar(&in.Text, "text", "", a.t("versi naskah persetujuan", "version of the consent text"))
	f.StringVar(&withdraw, "withdraw", "", a.t("id persetujuan yang ditarik", "id of the consent to end"))
	return cmd
}
