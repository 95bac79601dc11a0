package importexport_test

import (
	"archive/zip"
	"encoding/csv"
	"fmt"
	"html"
	"strings"
	"time"

	"serasi/node/office/importexport"
	spreadsheet "serasi/node/office/importexport/sheet"
)

// These helpers save a table as spreadsheets do. A table is written as lines of cells parted by |; #12 is a
// number and @1985-08-12 a date. A sheet of a workbook begins with a line of its name; ! before it hides the sheet.
// ⏎ is a new line inside a cell.

func zipOf(namesAndContents ...string) string { return packed(zip.Store, namesAndContents...) }

func packed(method uint16, namesAndContents ...string) string {
	var b strings.Builder
	z := zip.NewWriter(&b)
	for i := 0; i < len(namesAndContents); i += 2 {
		w, _ := z.CreateHeader(&zip.FileHeader{Name: namesAndContents[i], Method: method}) // memory takes all
		_, _ = w.Write([]byte(namesAndContents[i+1]))
	}
	_ = z.Close()
	return b.String()
}

func markup(table, rowTag string, cell func(column, row int, text string) string) (out string) {
	for r, line := range strings.Split(table, "\n") {
		out += "<" + rowTag + ">"
		for c, text := range strings.Split(line, "|") {
			out += cell(c, r+1, strings.ReplaceAll(html.EscapeString(text), "⏎", "\n"))
		}
		out += "</" + rowTag + ">"
	}
	return out
}

func serialOf(day string, from1904 bool) int64 {
	t, _ := time.Parse(time.DateOnly, day)
	if from1904 {
		return t.Unix()/86400 + 24107
	}
	return t.Unix()/86400 + 25569
}

func asXLSX(table string) string { return workbook(false, "Data\n"+table) }

func workbook(from1904 bool, sheets ...string) string {
	var parts []string
	list, relations := "", ""
	for i, s := range sheets {
		name, table, _ := strings.Cut(s, "\n")
		state := map[bool]string{true: "hidden", false: "visible"}[name[0] == '!']
		list += fmt.Sprintf(`<sheet name=%q sheetId="9" state=%q r:id="r%d"/>`, name, state, i)
		relations += fmt.Sprintf(`<Relationship Id="r%d" Target="s%d.xml"/>`, i, i)
		rows := markup(table, "row", func(column, row int, text string) string {
			at := spreadsheet.CellName(column, row)
			if n, ok := strings.CutPrefix(text, "#"); ok {
				return fmt.Sprintf(`<c r=%q><v>%s</v></c>`, at, n)
			}
			if day, ok := strings.CutPrefix(text, "@"); ok {
				return fmt.Sprintf(`<c r=%q s="1"><v>%d%s</v></c>`, at, serialOf(day[:10], from1904), day[10:])
			}
			return fmt.Sprintf(`<c r=%q t="inlineStr"><is><t>%s</t></is></c>`, at, text)
		})
		const leftByLibreOffice = `<row r="1048576"><c r="XFD1048576" s="1"/></row>`
		parts = append(parts, fmt.Sprintf("xl/s%d.xml", i), "<worksheet>"+rows+leftByLibreOffice+"</worksheet>")
	}
	return zipOf(append(parts,
		"xl/workbook.xml", fmt.Sprintf(`<workbookPr date1904="%t"/>%s`, from1904, list),
		"xl/_rels/workbook.xml.rels", relations,
		"xl/styles.xml", `<cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs>`)...)
}

func asODS(table string) string {
	rows := markup(table, "table:table-row", func(_, _ int, text string) string {
		for sign, attribute := range map[string]string{"#": "value", "@": "date-value"} {
			if value, ok := strings.CutPrefix(text, sign); ok {
				return fmt.Sprintf(`<table:table-cell office:%s=%q/>`, attribute, value)
			}
		}
		return "<table:table-cell><text:p>" + text + "</text:p></table:table-cell>"
	})
	return zipOf("content.xml", "<office:document-content><table:table>"+rows+"</table:table></office:document-content>")
}

var untyped = strings.NewReplacer("#", "", "@", "")

func asHTML(table string) string {
	return "<table>" + markup(untyped.Replace(table), "tr", func(_, _ int, text string) string { return "<TD>" + text }) + "</table>"
}

func asCSV(table string, separator rune) string {
	var b strings.Builder
	w := csv.NewWriter(&b)
	w.Comma = separator
	for line := range strings.SplitSeq(untyped.Replace(table), "\n") {
		_ = w.Write(strings.Split(strings.ReplaceAll(line, "⏎", "\n"), "|")) // memory takes all
	}
	w.Flush()
	return b.String()
}

func valueOf(r importexport.ImportRow, t importexport.Target) string {
	var all []string
	for _, v := range r.Understood.Values {
		if v.Target == t {
			all = append(all, v.Value)
		}
	}
	return strings.Join(all, "+")
}
