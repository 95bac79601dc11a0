package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"text/tabwriter"
	"time"
)

// tell writes one line of words for people.
func (a *app) tell(format string, args ...any) {
	_, _ = fmt.Fprintf(a.stderr, format+"\n", args...)
}

// say is tell without the end of the line.
func (a *app) say(format string, args ...any) {
	_, _ = fmt.Fprintf(a.stderr, format, args...)
}

func (a *app) tellUnchanged() { a.tell("%s", a.t("Tidak ada yang diubah.", "Nothing was changed.")) }

// next names the command that usually follows.
func (a *app) next(words ...string) {
	if a.isStep {
		return
	}
	if words[0] == "run" && ofPackage(a.dir) && os.Getenv("CREDENTIALS_DIRECTORY") != "" {
		return // whoever called this verb starts the node
	}
	a.tell("%s %s", a.paint(dim, a.t("Berikutnya:", "Next:")), a.command(words...))
}

// The colours, as terminals have them.
const (
	bold  = "1"
	dim   = "2"
	red   = "31"
	green = "32"
	amber = "33"
	blue  = "36"
)

func (a *app) paint(colour, s string) string {
	if !a.colour {
		return s
	}
	return "\x1b[" + colour + "m" + s + "\x1b[0m"
}

// show writes data: v as JSON, or rows as a table.
func (a *app) show(v any, head []string, rows [][]string) error {
	if a.output == "json" {
		return writeJSON(a.stdout, v)
	}
	return a.table(head, rows)
}

// showPage is show for one page of a list. It also says how to get the next page.
func (a *app) showPage(page any, next string, head []string, rows [][]string) error {
	defer a.tellNextPage(next)
	return a.show(page, head, rows)
}

// tellNextPage says how to get the next page.
func (a *app) tellNextPage(cursor string) {
	if cursor != "" {
		a.tell(a.t("Masih ada: tambahkan --cursor %s", "There is more: add --cursor %s"), cursor)
	}
}

// columns returns the head of a table, from names that are separated by |.
func (a *app) columns(id, en string) []string { return strings.Split(a.t(id, en), "|") }

func writeJSON(w io.Writer, v any) error {
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	e.SetEscapeHTML(false)
	return e.Encode(v)
}

func (a *app) table(head []string, rows [][]string) error {
	var text strings.Builder
	for _, row := range append([][]string{head}, rows...) {
		text.WriteString(strings.Join(clean(row), "\t") + "\n")
	}
	if a.plain {
		_, err := io.WriteString(a.stdout, text.String())
		return err
	}
	w := tabwriter.NewWriter(a.stdout, 0, 4, 2, ' ', 0)
	_, err := io.WriteString(w, text.String())
	return cmp.Or(err, w.Flush())
}

// clean removes what would break the table or control the terminal, and marks empty cells.
func clean(row []string) []string {
	out := make([]string, len(row))
	for i, s := range row {
		out[i] = cmp.Or(plainText(s), "-")
	}
	return out
}

// plainText takes control characters out of what others wrote.
func plainText(s string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\n' || r == '\t':
			return ' '
		case r < ' ' || r >= 0x7f && r < 0xa0 || r >= 0x202a && r <= 0x202e || r >= 0x2066 && r <= 0x2069:
			return -1
		}
		return r
	}, s)
}

// facts writes one thing: v as JSON, or one line a fact. Facts without a value
// are left out.
func (a *app) facts(v any, pairs ...string) error {
	if a.output == "json" {
		return writeJSON(a.stdout, v)
	}
	w := tabwriter.NewWriter(a.stdout, 0, 4, 2, ' ', 0)
	for i := 0; i+1 < len(pairs); i += 2 {
		if pairs[i+1] == "" {
			continue
		}
		if _, err := fmt.Fprintf(w, "%s\t%s\n", pairs[i], plainText(pairs[i+1])); err != nil {
			return err
		}
	}
	return w.Flush()
}

// when writes a time in the zone of this machine.
func when(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.Local().Format("2006-01-02 15:04")
}

// clock formats the time of day in the zone of this machine.
func clock(t time.Time) string { return t.Local().Format("15:04") }

func yesNo(b bool, yes, no string) string {
	if b {
		return yes
	}
	return no
}

func number[T int | int64 | uint64](n T) string { return fmt.Sprint(n) }

func ifPositive[T int | uint64](n T) string { return yesNo(n > 0, number(n), "") }

// prefix shortens an id or a hash.
func prefix(s string, n int) string { return s[:min(n, len(s))] }
