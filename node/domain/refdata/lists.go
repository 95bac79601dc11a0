// Package refdata loads the reference data that is embedded as CSV files: categories, balai, laws, holidays and
// indicators. The feature that uses a list gives it its type.
package refdata

import (
	"embed"
	"encoding/csv"
	"fmt"
	"strconv"
	"strings"
	"sync"
)

//go:embed *.csv
var files embed.FS

// Of reads one embedded list. The files are part of the program, so a
// broken one is a broken build: it panics, and the first test that asks says so.
func Of[T any](file string, read func(Row) T) func() []T {
	return sync.OnceValue(func() []T {
		text, err := files.ReadFile(file + ".csv")
		if err != nil {
			panic(fmt.Errorf("read list %s: %w", file, err))
		}
		rows, err := csv.NewReader(strings.NewReader(string(text))).ReadAll()
		if err != nil {
			panic(fmt.Errorf("read list %s: %w", file, err))
		}
		out := make([]T, 0, len(rows)-1)
		for _, row := range rows[1:] {
			r := Row{}
			for i, column := range rows[0] {
				r[column] = row[i]
			}
			out = append(out, read(r))
		}
		return out
	})
}

// A Row is one row of a list, by the name of the column.
type Row map[string]string

// Number returns the number in a column, or empty if the cell is blank.
func (r Row) Number(column string, empty int) int {
	if r[column] == "" {
		return empty
	}
	n, err := strconv.Atoi(r[column])
	if err != nil {
		panic(fmt.Errorf("column %s of a list: %w", column, err))
	}
	return n
}
