package terminal

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"serasi/cmd/serasi/internal/cli/format"
)

// Tell writes one line of words for people.
func (t *Terminal) Tell(format string, args ...any) {
	_, _ = fmt.Fprintf(t.Stderr, format+"\n", args...)
}

// say is Tell without the end of the line.
func (t *Terminal) say(format string, args ...any) {
	_, _ = fmt.Fprintf(t.Stderr, format, args...)
}

// ForPeople reports whether a person reads the data. If not, its words must stay as scripts know them.
func (t *Terminal) ForPeople() bool { return t.StdoutIsTerminal && !t.Plain && t.Output != "json" }

// plainWords replace the project's own English terms for a person. Scripts keep getting the terms.
var plainWords = map[string]string{
	"STANDING": "MEMBERSHIP", "Standing": "Membership", "Part": "Role", "LINE": "CONNECTION", "LINK": "CONNECTION",
	"PROVEN": "LAST CHECKED", "TICKS": "PROGRESS", "Packet": "Case file", "Authority ends": "CA expires",
	"keeps us": "backup peer", "sealed": "encrypted", "not heard": "not reachable",
}

// Term returns the word for one of the project's terms that fits the reader. The heads of tables and the labels of facts
// pass through it by themselves.
func (t *Terminal) Term(term string) string {
	if !t.ForPeople() {
		return term
	}
	return cmp.Or(plainWords[term], term)
}

// RoleColumn is the head of a column that says what a balai does.
func (t *Terminal) RoleColumn() string {
	return t.T("PERAN", format.Either(t.ForPeople(), "ROLE", "PART"))
}

// Legend explains the data above it to a person.
func (t *Terminal) Legend(lines ...string) {
	if t.ForPeople() {
		t.Tell("\n%s", t.Paint(Dim, strings.Join(lines, "\n")))
	}
}

// TellUnchanged says that the command changed nothing.
func (t *Terminal) TellUnchanged() {
	t.Tell("%s", t.T("Tidak ada yang diubah.", "Nothing was changed."))
	t.AddToJSON("changed", false)
}

// TellDone is for a repeated command that finds its work done. The command then succeeds.
func (t *Terminal) TellDone(format string, args ...any) {
	t.Tell(format, args...)
	t.TellUnchanged()
}

// The colours, as terminals have them.
const (
	Bold  = "1"
	Dim   = "2"
	Red   = "31"
	Green = "32"
	Amber = "33"
	Blue  = "36"
)

// Paint colours s, if colours are on.
func (t *Terminal) Paint(colour, s string) string {
	if !t.Colour {
		return s
	}
	return "\x1b[" + colour + "m" + s + "\x1b[0m"
}

// Show writes data: v as JSON, or rows as a table.
func (t *Terminal) Show(v any, head []string, rows [][]string) error {
	if t.Output == "json" {
		return WriteJSON(t.Stdout, v)
	}
	return t.Table(head, rows)
}

// ShowPage is Show for one page of a list. It also says how to get the next page.
func (t *Terminal) ShowPage(page any, next string, head []string, rows [][]string) error {
	defer t.TellNextPage(next)
	return t.Show(page, head, rows)
}

// TellNextPage says how to get the next page.
func (t *Terminal) TellNextPage(cursor string) {
	if cursor != "" {
		t.Tell(t.T("Masih ada: tambahkan --cursor %s", "There is more: add --cursor %s"), cursor)
	}
}

// Columns returns the head of a table, from names that are separated by |.
func (t *Terminal) Columns(id, en string) []string {
	names := strings.Split(t.T(id, en), "|")
	for i, name := range names {
		names[i] = t.Term(name)
	}
	return names
}

// WriteJSON writes v as indented JSON.
func WriteJSON(w io.Writer, v any) error {
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	e.SetEscapeHTML(false)
	return e.Encode(v)
}

// Table writes rows to stdout, without the control characters that they may hold.
func (t *Terminal) Table(head []string, rows [][]string) error {
	var text strings.Builder
	for _, row := range append([][]string{head}, rows...) {
		text.WriteString(strings.Join(clean(row), "\t") + "\n")
	}
	if t.Plain {
		_, err := io.WriteString(t.Stdout, text.String())
		return err
	}
	w := tabwriter.NewWriter(t.Stdout, 0, 4, 2, ' ', 0)
	_, err := io.WriteString(w, text.String())
	return cmp.Or(err, w.Flush())
}

// clean removes what would break the table or control the terminal, and marks empty cells.
func clean(row []string) []string {
	out := make([]string, len(row))
	for i, s := range row {
		out[i] = cmp.Or(format.Plain(s), "-")
	}
	return out
}

// Facts writes one thing: v as JSON, or one line a fact. Facts without a value
// are left out.
func (t *Terminal) Facts(v any, pairs ...string) error {
	if t.Output == "json" {
		return WriteJSON(t.Stdout, v)
	}
	w := tabwriter.NewWriter(t.Stdout, 0, 4, 2, ' ', 0)
	for i := 0; i+1 < len(pairs); i += 2 {
		if pairs[i+1] == "" {
			continue
		}
		if _, err := fmt.Fprintf(w, "%s\t%s\n", t.Term(pairs[i]), format.Plain(pairs[i+1])); err != nil {
			return err
		}
	}
	return w.Flush()
}

// TellFacts shows facts to people beside the data.
func (t *Terminal) TellFacts(facts []string) {
	for i := 0; i+1 < len(facts); i += 2 {
		if facts[i+1] != "" {
			t.Tell("%s: %s", facts[i], format.Plain(facts[i+1]))
		}
	}
}

// PrintFile prints a download only once all of it has arrived.
func (t *Terminal) PrintFile(content io.ReadCloser, err error) error {
	if err != nil {
		return err
	}
	defer func() { _ = content.Close() }() // only read
	whole, err := io.ReadAll(content)
	if err == nil {
		t.BeginDownload()
		_, err = t.Stdout.Write(whole)
	}
	return err
}
