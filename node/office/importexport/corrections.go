package importexport

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/office/importexport/sheet"
	"serasi/node/office/report"
	"serasi/node/office/report/xlsx"
)

func checkKind(kind string) error {
	var f domain.Checker
	f.OneOfOrEmpty("kind", kind, ImportKinds...)
	return domain.JoinFieldErrors(f...)
}

// Template returns an empty workbook for a kind of import. Its columns are text, so that no NIK is rounded, and a
// second sheet says what they take. The error is Invalid or Forbidden.
func (svc *Service) Template(ctx context.Context, by domain.Actor, kind string, l domain.Language) (paging.File, error) {
	err := svc.cfg.Read(ctx, by, domain.PrepareImport, "imports", func(*domain.GuardedTx) error { return checkKind(kind) })
	if err != nil {
		return paging.File{}, err
	}
	data := report.Worksheet{Title: "Data"}
	help := report.Worksheet{
		Title:   domain.Label{ID: "Petunjuk", EN: "Help"}.In(l),
		Columns: strings.Fields(domain.Label{ID: "Kolom Contoh Pilihan", EN: "Column Example Choices"}.In(l)),
	}
	for _, c := range Columns(kind) {
		if c.example == "" {
			continue
		}
		var choices []string
		for _, choice := range Choices(string(c.Target)) {
			choices = append(choices, choice.Name.In(l))
		}
		name := ColumnLetter(len(data.Columns)) + ": " + c.Name(l)
		data.Columns = append(data.Columns, c.Name(l))
		help.Rows = append(help.Rows, textCells(name, c.example, strings.Join(choices, "; ")))
	}
	return tableFile("templat-"+codeName("import", cmp.Or(kind, OfPeople), l), FileFormat{}, data, help)
}

// HasCorrections reports whether rows are left that somebody can correct.
func (u Upload) HasCorrections() bool {
	heldBack := u.Marked > 0 && (u.OnlyReady || u.State == ImportChecked)
	return u.Format.Type != formatArchive && (u.Bad > 0 || u.Doubles > 0 && !u.Also || heldBack)
}

// Corrections returns the refused, marked and possibly double rows that have not been imported, under their own
// headings and with the findings beside them, in the format in which they came. It can be uploaded as it is.
// The error is NotFound or Forbidden.
func (svc *Service) Corrections(ctx context.Context, by domain.Actor, id ImportID, l domain.Language) (paging.File, error) {
	var u Upload
	var rows []ImportRow
	err := svc.cfg.Read(ctx, by, domain.PrepareImport, "import rows", func(tx *domain.GuardedTx) (err error) {
		if u, err = svc.load(tx, id); err != nil {
			return err
		}
		rows, _, err = svc.rows(tx, id, 0, allRows, func(r ImportRow) bool {
			return len(r.Cells) > 0 && (r.State == RowBad || r.State == RowDouble || r.is(RowsMarked))
		})
		if err != nil {
			return err
		}
		return svc.hideClosedRows(tx, by, u, rows)
	})
	if err != nil {
		return paging.File{}, err
	}
	out := report.Worksheet{Title: "Data", Columns: slices.Clone(u.Headings)}
	columnFor := func(heading string) int {
		if !slices.Contains(out.Columns, heading) {
			out.Columns = append(out.Columns, heading)
		}
		return slices.Index(out.Columns, heading)
	}
	group := -1
	if slices.ContainsFunc(rows, func(r ImportRow) bool { return r.Group != "" }) {
		if group = slices.Index(u.Targets, "name"); u.Kind != OfHouses {
			group = columnFor("Kelompok")
		}
	}
	above := -1 // what the file said of a row in other ways than by its cells
	if slices.ContainsFunc(rows, func(r ImportRow) bool { return u.saidAbove(r) != "" }) {
		above = columnFor("Dari judul atau coretan")
	}
	findings := columnFor(domain.Label{ID: "Temuan SERASI", EN: "SERASI findings"}.In(l))
	for _, r := range rows {
		cells := make([]report.Cell, len(out.Columns))
		for i := range u.Headings {
			cells[i] = u.cellAsItCame(r, i)
		}
		if group >= 0 {
			cells[group].Text = cmp.Or(cells[group].Text, r.Group)
		}
		if above >= 0 {
			cells[above].Text = cmp.Or(cells[above].Text, u.saidAbove(r))
		}
		cells[findings] = report.TextCell(strings.Join(u.Findings(r, l), " | "))
		out.Rows = append(out.Rows, cells)
	}
	return tableFile("perbaikan-"+string(id)[:8], u.Format, out)
}

// saidAbove words the signs of a row, so that they still count when it stands without its titles.
func (u Upload) saidAbove(r ImportRow) string {
	var words []string
	answer, _ := u.answerTo(keySecretTitle)
	for _, s := range r.Signs {
		if !isConfidentiality(s) || answer != answerNo {
			words = append(words, cmp.Or(signWording[s], s))
		}
	}
	if slices.ContainsFunc(r.Struck, func(i int) bool { return u.Targets[i].identifies() }) {
		words = append(words, "dicoret")
	}
	return strings.Join(words, ", ")
}

// cellAsItCame keeps a cell from reading differently, or as sound, once it stands without the rest of its file.
func (u Upload) cellAsItCame(r ImportRow, i int) report.Cell {
	text, t, number := cellAt(r.Cells, i), u.Targets[i], r.kindAt(i) == sheet.Number
	marked := slices.ContainsFunc(r.Doubts, func(d CellFault) bool { return d.Column == i })
	if (t == "nik" || t == "kk") && marked && (number || u.Rounded) && len(text) == 16 && text[15]%2 == 0 {
		return report.TextCell(text[:15])
	}
	if sex, special := u.sexAsWritten(r, text); t == "sex" && sex != "" {
		return report.TextCell(codeName("sex", sex, domain.Indonesian))
	} else if t == "sex" && special {
		return report.TextCell(text + " (pria atau perempuan?)")
	}
	if !t.holdsDays() {
		return report.TextCell(text)
	}
	if day, ok := serialDay(text, u.Format.From1904); ok {
		return report.TextCell(day)
	}
	place, date := splitPlace(text)
	if a, b, ok := twoNumbers(date); ok && !marked && r.Sheet < len(u.Sheets) && a != b && min(a, b) > 0 && max(a, b) <= 12 {
		days := u.Sheets[r.Sheet].Days
		if slices.Contains(days.American, i) {
			a, b = b, a
		}
		if !slices.Contains(days.Mixed, i) {
			text = strings.TrimPrefix(fmt.Sprint(place, ", ", a, " ", indonesianMonths[b-1], " ", dayFields(date)[2]), ", ")
		}
	}
	return report.TextCell(text)
}

var ungrantedOutcomes = map[string]domain.Label{
	RowOpened: {
		ID: "rahasia: kasusnya dibuka bila belum ada; hanya pemegang izin yang melihat hasilnya",
		EN: "confidential: a case was opened unless there was one; only somebody with the grant sees which",
	},
	RowUndone: {
		ID: "rahasia: kasusnya dihapus bila dibuka oleh impor ini dan belum diubah; minta pemegang izin memeriksanya",
		EN: "confidential: its case was removed if this import opened it and nobody changed it; ask somebody with the grant to check",
	},
}

// Findings are the faults and marks of a row in words, each with its cell as the file names it.
func (u Upload) Findings(r ImportRow, l domain.Language) (out []string) {
	for _, f := range slices.Concat(r.Faults, r.Doubts) {
		text, column := l.Words(f.Words), f.Column
		if r.Places != nil {
			column = slices.Index(r.Places, column)
		}
		if column >= 0 {
			text = strings.TrimSpace(cellAt(u.Headings, f.Column)+" "+sheet.CellName(column, cmp.Or(r.Line, r.No))) + ": " + text
		}
		out = append(out, text)
	}
	mayRepeatARow := r.isUnclear() && r.Same != 0 && u.OfPeople()
	switch {
	case r.State == RowDouble && r.hasKnownCase():
		out = append(out, r.newsFindings(l)...)
	case r.Ungranted && r.For+r.Case == "":
		out = append(out, ungrantedOutcomes[r.State].In(l))
	case mayRepeatARow:
		out = append(out, domain.Label{ID: "mungkin sama dengan baris ", EN: "may be the same as row "}.In(l)+u.RowName(r.Same))
	case r.Same != 0:
		out = append(out, domain.Label{ID: "sama dengan baris ", EN: "the same as row "}.In(l)+u.RowName(r.Same))
	case r.State == RowDouble:
		out = append(out, domain.Label{ID: "mungkin sudah terdaftar", EN: "may be registered already"}.In(l))
	case r.Aside != "":
		out = append(out, codeName("aside", r.Aside, l))
	}
	if r.Why != "" {
		out = append(out, l.Words(r.Why))
	}
	return out
}

// RowName says where the row with a number stands in the file: "7", or "7 (Perempuan)" among several sheets.
func (u Upload) RowName(no int) string {
	for _, s := range slices.Backward(u.Sheets) {
		if len(u.Sheets) > 1 && s.CanBeChosen() && no > s.After && s.Name != "" {
			return fmt.Sprintf("%d (%s)", no-s.After, s.Name)
		}
	}
	return strconv.Itoa(no)
}

func textCells(texts ...string) (cells []report.Cell) {
	for _, s := range texts {
		cells = append(cells, report.TextCell(s))
	}
	return cells
}

func tableFile(name string, like FileFormat, sheets ...report.Worksheet) (paging.File, error) {
	var b bytes.Buffer
	switch like.Type {
	case "ods":
		err := writeODS(&b, sheets[0])
		return paging.File{Name: name + ".ods", Media: odsMedia, Content: b.Bytes()}, err
	case "html":
		return paging.File{Name: name + ".xls", Media: "application/vnd.ms-excel", Content: []byte(htmlTable(sheets[0]))}, nil
	case "json":
		err := writeLooseFeed(&b, sheets[0])
		return paging.File{Name: name + ".json", Media: "application/json", Content: b.Bytes()}, err
	case "csv":
		separator := ';'
		if strings.ContainsAny(like.Separator, ",\t|") {
			separator = rune(like.Separator[0])
		}
		err := writeCSV(&b, separator, sheets)
		return paging.File{Name: name + ".csv", Media: "text/csv; charset=utf-8", Content: b.Bytes()}, err
	}
	err := writeXLSX(&b, xlsx.Book{DaysAsText: true}, sheets)
	return paging.File{Name: name + ".xlsx", Media: xlsx.Media, Content: b.Bytes()}, err
}
