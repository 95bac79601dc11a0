package importexport

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain/danger"
	"serasi/node/office/importexport/sheet"
)

// maxCoverRows tells a cover sheet from a list of codes, which names every category and describes nobody.
const maxCoverRows = 10

// shareOutsideText gives each sheet the text elsewhere in the file that describes it too: cover sheets, and all
// that surrounds the tables of a web page. found has the headings of each sheet, and best their highest score.
func shareOutsideText(book *sheet.Book, found []headingRows, best int) {
	isPage, shared := book.Format == "html", book.Notes
	var letterhead []string
	for i := range book.Sheets {
		s := &book.Sheets[i]
		hasTable := found[i].score >= min(best, 2)
		switch {
		case isPage && hasTable:
			s.Titles, letterhead = append(letterhead, s.Titles...), nil
			shared = append(shared, s.Titles...)
		case isPage:
			letterhead = append(letterhead, linesOf(*s)...)
		case !hasTable && isCover(*s):
			shared = append(shared, linesOf(*s)...)
		}
	}
	shared = linesWithSigns(append(shared, letterhead...), confidentialityAbove)
	for i := range book.Sheets {
		book.Sheets[i].Notes = slices.Concat(book.Sheets[i].Notes, shared)
	}
}

func isCover(s sheet.Sheet) bool {
	return len(s.Rows) <= maxCoverRows && !slices.ContainsFunc(s.Rows, func(r sheet.Row) bool { return filled(r.Cells) > 1 })
}

func linesOf(s sheet.Sheet) []string {
	lines := slices.Clone(s.Titles)
	for _, r := range s.Rows {
		lines = append(lines, strings.Join(r.Cells, " "))
	}
	return lines
}

func confidentialityAbove(text string) []string { return confidentialityAmong(signsAbove(text)) }

// linesWithSigns returns a short line for each text that adds a sign. Read as a title, it gives exactly the signs of its text.
func linesWithSigns(texts []string, signsOf func(string) []string) (lines []string) {
	var seen []string
	for _, text := range texts {
		signs, before := signsOf(singleSpaced(text)), len(seen)
		seen = withSigns(seen, signs...)
		if len(seen) == before {
			continue
		}
		line := oneLine(text)
		if !slices.Equal(signsAbove(line), signs) {
			line = wordsForSigns(signs)
		}
		lines = append(lines, line)
	}
	return lines
}

var signWording = map[string]string{signDied: "meninggal", signLeft: "sudah keluar", signDanger: "dalam bahaya"}

// wordsForSigns returns a text in which the same signs are found again.
func wordsForSigns(signs []string) string {
	var words []string
	for _, s := range signs {
		words = append(words, cmp.Or(signWording[s], s))
	}
	return strings.Join(words, ", ")
}

// outsideRows turns the text around a sheet into title rows, so that it is stored, shown and erased like any title.
// They follow the last row, so the others keep the numbers that the spreadsheet shows. Comments that no row has
// taken count for the whole sheet.
func outsideRows(s sheet.Sheet, comments map[int][]string) (rows []ImportRow) {
	notes := slices.Clone(s.Notes)
	for _, c := range s.Comments {
		if comments[c.Row] != nil {
			notes = append(notes, c.Text)
		}
	}
	last := s.Rows[len(s.Rows)-1].No
	for i, line := range linesWithSigns(slices.Concat(s.Titles, linesWithSigns(notes, confidentialityAbove)), signsAbove) {
		rows = append(rows, ImportRow{Line: last + 1 + i, State: RowAside, Aside: AsideTitle, Cells: []string{line}})
	}
	return rows
}

// commentsThatMatter returns, by row, the comments that would mark a row if they stood in a cell.
func commentsThatMatter(s sheet.Sheet) map[int][]string {
	byRow := map[int][]string{}
	for _, c := range s.Comments {
		if len(signsIn(c.Text, false)) > 0 || mentionsDanger(c.Text) || danger.Affirms(c.Text, allergyPhrases) {
			byRow[c.Row] = append(byRow[c.Row], c.Text)
		}
	}
	return byRow
}

// takeComments moves the comments on the people of b into a further column of notes.
func (b *block) takeComments(comments map[int][]string) {
	column := len(b.headings)
	for i := range b.rows {
		r := &b.rows[i]
		if comments[r.No] == nil {
			continue
		}
		text := strings.Join(comments[r.No], "; ")
		if _, isGroup := groupOf(r.Cells); isGroup || len(text) > sheet.MaxCell {
			continue
		}
		b.headings = append(b.headings[:column], "Catatan pada sel")
		r.Cells = slices.Concat(r.Cells, make([]string, column-len(r.Cells)), []string{text})
		delete(comments, r.No)
	}
}
