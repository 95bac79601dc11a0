package importcmd

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/client"
)

// importAnswers are what the page asks about a file.
type importAnswers struct {
	kind                   string
	mapping                client.MapImportInput
	columns, sheets, words []string
	answers                []string
}

func (a Commands) importFlags(cmd *cobra.Command, in *importAnswers) {
	f := cmd.Flags()
	f.StringVar(&in.kind, "kind", "people", importKinds)
	f.StringArrayVar(&in.columns, "column", nil, a.T("JUDUL=arti, misalnya Asma=name", "HEADING=field, such as Asma=name"))
	f.StringArrayVar(&in.answers, "answer", nil, a.T("jawab pertanyaan, misalnya E=note", "answer a question, such as E=note"))
	f.StringArrayVar(&in.sheets, "sheet", nil, a.T("hanya lembar ini", "only this sheet"))
	f.StringArrayVar(&in.words, "word", nil, a.T("ajarkan kata, misalnya sex:2=P", "teach a word, such as sex:2=P"))
	f.StringVar(&in.mapping.DayOrder, "first", "", a.T("day atau month: yang pertama dalam 03/04/1990", "day or month: which is first in 03/04/1990"))
	fallback := a.T("bila berkas tidak menyebutnya", "where the file does not say")
	f.StringVar(&in.mapping.Urgency, "urgency", "normal", fallback)
	f.StringVar(&in.mapping.Basis, "basis", "public task", a.T("dasar pemrosesan", "legal basis"))
	f.StringVar(&in.mapping.Cluster, "cluster", "", fallback)
	f.StringVar(&in.mapping.Source, "source", "", fallback)
	f.StringVar(&in.mapping.Unit, "unit", "", fallback)
	f.StringVar(&in.mapping.Lead, "lead", "", a.T("ID akun pekerja sosial, bila berkas tidak menyebutnya",
		"account ID of the social worker, where the file does not say"))
}

func (a Commands) importTry() *cobra.Command {
	var in importAnswers
	cmd := &cobra.Command{
		Use:   "try FILE",
		Short: a.T("Tunjukkan apa yang akan terjadi, tanpa mengimpor", "Print what would happen, and import nothing"),
		Args:  cobra.ExactArgs(1),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			u, err := a.tryFile(ctx, c, args[0], in)
			if err != nil {
				return err
			}
			// The upload is discarded even if it could not be shown.
			showErr := a.showImport(ctx, c, u)
			discardErr := c.DiscardImport(ctx, u.ID, u.Version)
			return errors.Join(showErr, discardErr)
		}),
	}
	a.importFlags(cmd, &in)
	return cmd
}

func (a Commands) importRun() *cobra.Command {
	var in importAnswers
	var run client.RunImportInput
	cmd := &cobra.Command{
		Use:   "run FILE",
		Short: a.T("Periksa berkas, lalu impor barisnya", "Check a file, then import its rows"),
		Args:  cobra.ExactArgs(1),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			u, err := a.tryFile(ctx, c, args[0], in)
			if err != nil {
				return err
			}
			if _, err = c.RunImport(ctx, u.ID, u.Version, run); err != nil {
				return err
			}
			if u, err = waitForImport(ctx, c, u.ID); err != nil {
				return err
			}
			err = a.showImport(ctx, c, u)
			a.Tell(a.T("Untuk membatalkan: serasi import undo %s", "To take it back: serasi import undo %s"), u.ID)
			return err
		}),
	}
	a.importFlags(cmd, &in)
	cmd.Flags().BoolVar(&run.Doubles, "doubles", false, a.T("juga yang mungkin sudah terdaftar", "also rows that may be registered already"))
	cmd.Flags().BoolVar(&run.OnlyReady, "only-ready", false, a.T("tahan baris yang bertanda", "hold marked rows back"))
	return cmd
}

// tryFile uploads a file and waits for its dry run.
func (a Commands) tryFile(ctx context.Context, c *client.Client, path string, in importAnswers) (client.Upload, error) {
	file, err := os.Open(path)
	if err != nil {
		return client.Upload{}, exit.Usagef("FILE", "%v", err)
	}
	defer func() { _ = file.Close() }() // only read
	u, err := c.UploadTable(ctx, client.UploadTableInput{Kind: in.kind}, client.File{Name: filepath.Base(path), Content: file})
	if err != nil {
		return u, err
	}
	m, err := a.importMapping(u, in)
	if err == nil {
		u, err = a.mapAndAnswer(ctx, c, u, m, in.answers)
	}
	if err != nil {
		discardErr := c.DiscardImport(ctx, u.ID, u.Version)
		return u, errors.Join(err, discardErr)
	}
	return u, nil
}

// mapAndAnswer checks the rows again while there are answers to questions that only the last check has raised.
// With an error it returns the import as it last saw it.
func (a Commands) mapAndAnswer(ctx context.Context, c *client.Client, u client.Upload, m client.MapImportInput, answers []string) (client.Upload, error) {
	for first := true; first || len(answers) > 0; first = false {
		var later []string
		for _, pair := range answers {
			key, answer, ok := strings.Cut(pair, "=")
			if i := slices.IndexFunc(u.Questions, func(q client.ImportQuestion) bool { return strings.EqualFold(q.Key, key) }); !ok {
				return u, exit.Usagef("--answer", "%q: %s", pair, a.T("tulis PERTANYAAN=jawaban", "write QUESTION=answer"))
			} else if i >= 0 {
				m.Answers = slices.Insert(m.Answers, 0, client.ImportAnswer{Key: u.Questions[i].Key, Answer: answer})
			} else {
				later = append(later, pair)
			}
		}
		if !first && len(later) == len(answers) {
			return u, exit.Usagef("--answer", "%q %s", later[0], a.T("tidak ditanyakan untuk berkas ini", "is not asked about this file"))
		}
		if _, err := c.MapImport(ctx, u.ID, u.Version, m); err != nil {
			return u, err
		}
		checked, err := waitForImport(ctx, c, u.ID)
		if err != nil {
			return u, err
		}
		u, answers, m.Targets, m.Answers = checked, later, checked.Targets, nil
	}
	return u, nil
}

// answersOfColumn makes --column an answer, also where it only confirms what the import proposed.
func answersOfColumn(u client.Upload, column int, target string) (answers []client.ImportAnswer) {
	for _, q := range u.Questions {
		i := slices.IndexFunc(q.Choices, func(c client.AnswerChoice) bool {
			return slices.Contains(c.Sets, client.ColumnTarget{Column: column, Target: target})
		})
		if i >= 0 && slices.Contains(q.Columns, column) && (q.About == "field" || target == q.Field) {
			answers = append(answers, client.ImportAnswer{Key: q.Key, Answer: q.Choices[i].Code})
		}
	}
	return answers
}

func (a Commands) importMapping(u client.Upload, in importAnswers) (client.MapImportInput, error) {
	m, absent := in.mapping, a.T("tidak ada di berkas", "is not in the file")
	m.Targets, m.Unit = slices.Clone(u.Targets), cmp.Or(m.Unit, u.Defaults.Unit)
	for _, pair := range in.columns {
		heading, target, ok := strings.Cut(pair, "=")
		i := slices.IndexFunc(u.Headings, func(h string) bool { return strings.EqualFold(h, heading) })
		if !ok {
			return m, exit.Usagef("--column", "%q: %s", pair, a.T("tulis JUDUL=arti", "write HEADING=field"))
		} else if i < 0 {
			return m, exit.Usagef("--column", "%q %s", heading, absent)
		}
		m.Targets[i], m.Answers = target, append(m.Answers, answersOfColumn(u, i, target)...)
	}
	for _, name := range in.sheets {
		i := slices.IndexFunc(u.Sheets, func(s client.ImportSheet) bool { return strings.EqualFold(s.Name, name) })
		if i < 0 {
			return m, exit.Usagef("--sheet", "%q %s", name, absent)
		}
		m.Sheets = append(m.Sheets, i)
	}
	for _, lesson := range in.words {
		list, rest, _ := strings.Cut(lesson, ":")
		word, code, ok := strings.Cut(rest, "=")
		if !ok {
			return m, exit.Usagef("--word", "%q: %s", lesson, a.T("tulis daftar:kata=kode", "write list:word=code"))
		}
		m.Words = append(m.Words, client.WordMeaning{List: list, Word: word, Code: code})
	}
	return m, nil
}
