// Package paging implements cursor pagination for all lists, and exports a paged list as a table.
//
// Whoever may see a list may take it. A table therefore names a person by the number of the case
// or ticket, never by name, NIK or address: those leave only with the right domain.Export.
package paging

import (
	"strings"

	"serasi/node/domain"
)

// MaxRows is the length of the longest table. A longer list is refused, never cut.
const MaxRows = 20_000

// A Table is a whole list as text.
type Table struct {
	Name    string // of the file, without its ending; also written to the audit trail
	Columns []string
	Rows    [][]string
}

// New returns an empty table. Its headings are given in both languages, separated by |.
func New(name string, lang domain.Language, indonesian, english string) Table {
	if lang == domain.English {
		return Table{Name: name, Columns: strings.Split(english, "|")}
	}
	return Table{Name: name, Columns: strings.Split(indonesian, "|")}
}

// Fill adds a row for each item of every page. fetch is the use case behind the list, so the table
// holds only what the reader may see.
func Fill[T any](t Table, fetch func(cursor string) (domain.Page[T], error), row func(T) []string) (Table, error) {
	for cursor := ""; ; {
		page, err := fetch(cursor)
		if err != nil {
			return Table{}, err
		}
		if page.Partial {
			return Table{}, domain.Conflict.Because("the list is not complete yet; try again in a moment")
		}
		for _, item := range page.Items {
			t.Rows = append(t.Rows, row(item))
		}
		if err := t.Check(); err != nil {
			return Table{}, err
		}
		if cursor = page.Next; cursor == "" {
			return t, nil
		}
	}
}

// Check refuses a table that is too long.
func (t Table) Check() error {
	if len(t.Rows) > MaxRows {
		return domain.Invalid.Because("the list has more than %d rows; narrow it with a filter", MaxRows)
	}
	return nil
}

// A File is something that is downloaded. Its name says nothing of anybody.
type File struct {
	Name    string
	Media   string
	Content []byte
}
