package importcmd

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/office/importexport"
)

var importWords = map[string]string{
	"mapping":    "menunggu arti kolom",
	"checking":   "sedang diperiksa",
	"checked":    "sudah diperiksa",
	"running":    "sedang diimpor",
	"done":       "selesai",
	"undoing":    "sedang dibatalkan",
	"undone":     "dibatalkan",
	"ready":      "siap",
	"marked":     "perlu dilihat",
	"bad":        "perlu diperbaiki",
	"double":     "mungkin ganda",
	"aside":      "disisihkan",
	"opened":     "diimpor",
	"kept":       "tetap",
	"hidden":     "tersembunyi",
	"no table":   "tanpa tabel",
	"not chosen": "tidak dipilih",
}

func (a Commands) importWord(word string) string { return a.T(cmp.Or(importWords[word], word), word) }

func allImportRows(ctx context.Context, c *client.Client, u client.Upload, detail string) (rows []client.ImportRow, err error) {
	rows = slices.Grow(rows, u.Rows+u.Aside)
	for _, state := range []string{"", "aside"} { // titles are in the second list only
		if state != "" && u.Aside == 0 && u.State != "mapping" {
			break
		}
		for q, more := (client.ListImportRowsQuery{State: state, Limit: 1000, Detail: detail}), true; more; {
			page, err := c.ListImportRows(ctx, u.ID, q)
			if err != nil {
				return nil, err
			}
			rows, q.Cursor, more = append(rows, page.Items...), page.Next, page.Next != ""
		}
	}
	slices.SortFunc(rows, func(a, b client.ImportRow) int { return a.No - b.No })
	return slices.CompactFunc(rows, func(a, b client.ImportRow) bool { return a.No == b.No }), nil
}

func (a Commands) showImport(ctx context.Context, c *client.Client, u client.Upload) error {
	detail := "brief"
	if a.Output == "json" {
		detail = "whole"
	}
	rows, err := allImportRows(ctx, c, u, detail)
	if err != nil {
		return err
	}
	defer a.tellImportSummary(u)
	if a.Output == "json" {
		whole, err := cli.Convert[[]importexport.ImportRow](rows, nil)
		if err != nil {
			return err
		}
		return terminal.WriteJSON(a.Stdout, map[string]any{"import": u, "rows": whole})
	}
	lines, err := a.importLines(u, rows)
	if err != nil {
		return err
	}
	return a.Table(a.Columns("BARIS|STATUS|DIPAHAMI|TEMUAN", "ROW|STATE|UNDERSTOOD|FINDINGS"), lines)
}

func (a Commands) importLines(u client.Upload, rows []client.ImportRow) (lines [][]string, err error) {
	upload, err := cli.Convert[importexport.Upload](u, nil)
	if err != nil {
		return nil, err
	}
	for _, r := range rows {
		state, what := r.State, cmp.Or(r.Number, strings.Join(r.Cells, " "))
		if r.Understood != nil {
			what = strings.Trim(r.Understood.Name+", "+a.T(r.Understood.ID, r.Understood.EN), ", ")
		}
		if state == "good" {
			if state = "ready"; len(r.Doubts) > 0 {
				state = "marked"
			}
		}
		var findings string
		if state != "ready" { // most rows are, and have none
			r.Understood = nil
			row, err := cli.Convert[importexport.ImportRow](r, nil)
			if err != nil {
				return nil, err
			}
			findings = strings.Join(upload.Findings(row, a.Language()), " | ")
		}
		lines = append(lines, []string{upload.RowName(r.No), a.importWord(state), strings.Join(strings.Fields(what), " "), findings})
	}
	return lines, nil
}

// tellImportQuestions prints what the page would ask, with the flag that gives each answer.
func (a Commands) tellImportQuestions(u client.Upload) {
	examples := func(cells []string) string {
		if len(cells) == 0 {
			return ""
		}
		return " [" + strings.Join(cells, " | ") + "]"
	}
	for _, q := range u.Questions {
		if q.Remembered {
			a.Tell(a.T("Dijawab seperti sebelumnya: --answer %s=%s. %s", "Answered as before: --answer %s=%s. %s"), q.Key, q.Answer, a.T(q.ID, q.EN))
		}
		if q.Proposed {
			a.Tell(a.T("Dijawab dari isi berkas: --answer %s=%s. %s", "Answered from the file: --answer %s=%s. %s"),
				q.Key, q.Answer, a.T(q.ID, q.EN))
		}
		if q.Answer != "" {
			continue
		}
		a.Tell("\n%s%s", a.T(q.ID, q.EN), examples(q.Examples))
		if q.Person != nil {
			a.Tell("  %s", a.personSummary(*q.Person))
		}
		for _, c := range q.Choices {
			a.Tell("  %-26s %s%s", "--answer "+q.Key+"="+c.Code, a.T(c.ID, c.EN), examples(c.Examples))
			if whom := a.choiceSummary(c); whom != "" {
				a.Tell("  %-26s %s", "", whom)
			}
		}
		if len(q.Choices) == 0 {
			a.Tell("  --answer %s=%s", q.Key, a.T("TTTT-BB-HH", "YYYY-MM-DD"))
		}
	}
	for _, w := range u.Words {
		if w.Code == "" {
			a.Tell(a.T("Apa arti %q? Jawab dengan --word '%s:%s=KODE'.", "What does %q mean? Answer with --word '%s:%s=CODE'."), w.Word, w.List, w.Word)
		}
	}
}

func (a Commands) tellImportSummary(u client.Upload) {
	for _, s := range u.Sheets {
		if s.Left != "" {
			a.Tell(a.T("Lembar %q tidak diambil: %s.", "Sheet %q is left out: %s."), s.Name, a.importWord(s.Left))
		}
	}
	for i, target := range u.Targets {
		if slices.Contains(u.HiddenColumns, i) {
			a.Tell(a.T("Kolom %q disembunyikan di berkas.", "Column %q is hidden in the file."), u.Headings[i])
		}
		switch {
		case target == "":
			a.Tell(a.T("Kolom %q tidak diambil.", "Column %q is left out."), u.Headings[i])
		case target == "note":
			a.Tell(a.T("Kolom %q disimpan sebagai catatan.", "Column %q is kept as a note."), u.Headings[i])
		case slices.Contains(u.Unsure, i) && u.DayOrder == "":
			a.Tell(a.T("Kolom %q: jawab dengan --first day atau --first month.", "Column %q: answer with --first day or --first month."), u.Headings[i])
		}
	}
	a.tellImportQuestions(u)
	a.tellForecast(u)
	a.Tell(a.T("%d siap, %d perlu dilihat, %d mungkin ganda, %d perlu diperbaiki, %d disisihkan; %d diimpor.",
		"%d ready, %d marked, %d possible duplicates, %d bad, %d set aside; %d imported."),
		u.Good-u.Marked, u.Marked, u.Doubles, u.Bad, u.Aside, u.Opened)
	if u.Known > 0 { // the line above keeps its figures, which are those of REST
		a.Tell(a.T("Dari yang mungkin ganda, sudah terdaftar: %d; belum jelas: %d.",
			"Of the possible duplicates, already registered: %d; unclear: %d."), u.Known, u.Doubles-u.Known)
	}
}
