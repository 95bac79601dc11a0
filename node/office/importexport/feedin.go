package importexport

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/input/textfile"
	"serasi/node/office/importexport/sheet"
	"serasi/node/office/report"
)

// A looseFeed is a Feed with whatever fields a later version or a file of corrections added.
type looseFeed struct {
	Layout string           `json:"layout"`
	Balai  string           `json:"balai,omitempty"`
	Month  string           `json:"month,omitempty"`
	People []map[string]any `json:"people"`
}

// decodeJSON counts the values first, because a few bytes of JSON can ask for much memory.
func decodeJSON(content []byte, into any) error {
	count := func(sign string) int { return bytes.Count(content, []byte(sign)) }
	if count("{")+count("[") > 5*MaxRows || count(",") > 20*MaxRows {
		return &sheet.Refusal{Cause: sheet.TooLong}
	}
	d := json.NewDecoder(bytes.NewReader(content))
	d.UseNumber()
	if d.Decode(into) != nil || d.More() {
		return &sheet.Refusal{Cause: sheet.Broken}
	}
	return nil
}

// readBook is sheet.Read, and also reads the JSON register as the table that its CSV is.
func readBook(content []byte) (sheet.Book, error) {
	start, _ := textfile.DecodeStart(content)
	if !bytes.HasPrefix(bytes.TrimSpace(start), []byte("{")) || !bytes.Contains(start, []byte(`":`)) {
		return sheet.Read(content)
	}
	text, err := textfile.Decode(content)
	if err != nil {
		return sheet.Book{}, domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: err.Error()})
	}
	var feed looseFeed
	if err := decodeJSON(text, &feed); err != nil {
		return sheet.Book{}, err
	}
	if feed.Layout != FeedLayout || len(feed.People) == 0 {
		return sheet.Book{}, fileFault("is JSON without people; bring the register of people, or the whole ZIP of a case")
	}
	if len(feed.People) > MaxRows {
		return sheet.Book{}, &sheet.Refusal{Cause: sheet.TooLong}
	}
	table, balai, month := feedSheet(Feed{}, true), oneLine(feed.Balai), oneLine(feed.Month)
	for _, person := range feed.People {
		fields := map[string]any{"balai": balai, "month": month}
		maps.Copy(fields, person)
		for _, name := range slices.Sorted(maps.Keys(person)) {
			if !slices.Contains(table.Columns, name) {
				table.Columns = append(table.Columns, name)
			}
			if len(table.Columns) > sheet.MaxColumns {
				return sheet.Book{}, &sheet.Refusal{Cause: sheet.TooWide}
			}
		}
		if len(feed.People)*len(table.Columns) > maxCells {
			return sheet.Book{}, &sheet.Refusal{Cause: sheet.TooLarge}
		}
		row := make([]report.Cell, len(table.Columns))
		for i, name := range table.Columns {
			row[i].Text = jsonText(fields[name])
		}
		table.Rows = append(table.Rows, row)
	}
	var csv bytes.Buffer
	if err := writePlainCSV(&csv, table); err != nil {
		return sheet.Book{}, err
	}
	book, err := sheet.Read(csv.Bytes())
	book.Format, book.Separator = "json", ""
	return book, err
}

func jsonText(value any) string {
	switch value.(type) {
	case nil:
		return ""
	case []any:
		return strings.Trim(fmt.Sprint(value), "[]")
	}
	return fmt.Sprint(value)
}

func writeLooseFeed(w io.Writer, s report.Worksheet) error {
	feed := looseFeed{Layout: FeedLayout}
	for _, row := range s.Rows {
		person := map[string]any{}
		for i, cell := range row {
			person[s.Columns[i]] = cell.Text
		}
		feed.People = append(feed.People, person)
	}
	return writeJSON(w, feed)
}
