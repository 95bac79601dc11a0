package balaicmd

import (
	"context"
	"slices"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/domain/forms"
)

func (a Commands) OwnCommand() *cobra.Command {
	return a.Group("own", a.T("Program, peraturan dan formulir milik balai", "The balai's own programmes, laws and forms"),
		a.ownProgramme(), a.ownLaw(),
		a.SignedInCommand("list", a.T("Program dan peraturan yang ditambahkan", "The programmes and laws that were added"),
			func(ctx context.Context, c *client.Client, _ []string) error {
				return a.showOwnLists(c.GetOwnLists(ctx))
			}),
		a.SignedInCommand("form FILE", a.T("Pakai formulir (JSON) sebagai versi berikutnya", "Put a form (JSON) into use as its next version"),
			a.putOwnForm))
}

func (a Commands) showOwnLists(l client.OwnLists, err error) error {
	if err != nil {
		return err
	}
	var rows [][]string
	for _, name := range l.Programmes {
		rows = append(rows, []string{a.T("program", "programme"), name, ""})
	}
	for _, law := range l.Laws {
		rows = append(rows, []string{a.T("peraturan", "law"), law.Code, law.Title})
	}
	return a.Show(l, a.Columns("DAFTAR|NAMA|TENTANG", "LIST|NAME|TITLE"), rows)
}

// ownEntryVerb adds or replaces one entry or, with --remove, only drops it.
func (a Commands) ownEntryVerb(use, short string, change func(l *client.OwnLists, name string, add bool)) *cobra.Command {
	var remove bool
	cmd := a.SignedInCommand(use, short, func(ctx context.Context, c *client.Client, args []string) error {
		l, err := c.GetOwnLists(ctx)
		if err != nil {
			return err
		}
		change(&l, args[0], !remove)
		return a.showOwnLists(c.SetOwnLists(ctx, l.Version, l))
	})
	cmd.Flags().BoolVar(&remove, "remove", false, a.T("hapus dari daftar", "remove it from the list"))
	return cmd
}

func (a Commands) ownProgramme() *cobra.Command {
	return a.ownEntryVerb("programme NAME", a.T("Tambah program", "Add a programme"), func(l *client.OwnLists, name string, add bool) {
		if l.Programmes = slices.DeleteFunc(l.Programmes, func(have string) bool { return have == name }); add {
			l.Programmes = append(l.Programmes, name)
		}
	})
}

func (a Commands) ownLaw() *cobra.Command {
	var law client.OwnLaw
	cmd := a.ownEntryVerb("law CODE", a.T("Tambah peraturan", "Add a law"), func(l *client.OwnLists, code string, add bool) {
		law.Code = code
		if l.Laws = slices.DeleteFunc(l.Laws, func(have client.OwnLaw) bool { return have.Code == code }); add {
			l.Laws = append(l.Laws, law)
		}
	})
	f := cmd.Flags()
	f.StringVar(&law.Title, "title", "", a.T("tentang apa", "what it is about"))
	f.StringVar(&law.From, "from", "", a.T("hari pertama berlaku", "its first day"))
	f.StringVar(&law.Until, "until", "", a.T("hari terakhir berlaku", "its last day"))
	f.StringVar(&law.ReplacedBy, "replaced-by", "", a.T("penggantinya", "its successor"))
	f.BoolVar(&law.Cited, "cited", false, a.T("sebut dalam surat rujukan dan usulan", "cite it in referrals and proposals"))
	return cmd
}

func (a Commands) putOwnForm(ctx context.Context, c *client.Client, args []string) error {
	raw, err := files.ReadText(args[0])
	if err != nil {
		return exit.Usagef("FILE", "%s", a.Reason(err))
	}
	a.FieldName = func(field string) string { return field }
	form, err := cli.Convert[client.Form](forms.Read(raw))
	if err != nil {
		return err
	}
	form.Version = 0 // the node numbers it
	if form, err = c.PutForm(ctx, form); err != nil {
		return err
	}
	return a.Facts(form, a.T("Formulir", "Form"), form.Code, a.T("Versi", "Version"), format.Number(form.Version))
}
