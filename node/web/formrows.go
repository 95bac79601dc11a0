package web

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/forms"
	"serasi/node/web/ui"
)

// Names of the two buttons of a field of rows. The value is the field, and of
// the row to go its number too.
const (
	addRow  = "_tambah"
	dropRow = "_hapus"
)

// rowsIn is how many rows of a field stand in a form, the empty ones too.
func rowsIn(form *ui.Form, name string) int {
	n, err := strconv.Atoi(form.Value(name + "._baris"))
	if err != nil {
		return 0
	}
	return min(max(n, 0), forms.MaxRows)
}

func setRows(form *ui.Form, name string, n int) {
	form.Values.Set(name+"._baris", strconv.Itoa(n))
}

// columnsOf are the questions of each row, as a section of their own.
func columnsOf(f forms.Field) forms.Section {
	return forms.Section{Key: f.Key, Title: f.Label, Fields: f.Fields}
}

// rowPrefix begins the names of one row. They are the keys of its cells.
func rowPrefix(name string, n int) string { return name + "." + strconv.Itoa(n) + "." }

// fillRows puts the rows of an answer into their fields.
func fillRows(form *ui.Form, name string, f forms.Field, values forms.Values) {
	rows := values.Rows(f.Key)
	for i, r := range rows {
		fillSection(form, rowPrefix(name, i), columnsOf(f), r.Values)
	}
	setRows(form, name, len(rows))
}

// readRows adds the rows of a form to the answers. Those that say nothing are
// left to the use case.
func readRows(form *ui.Form, name string, f forms.Field, out forms.Values) {
	for i := range rowsIn(form, name) {
		for column, values := range answersOf(form, rowPrefix(name, i), columnsOf(f)) {
			out[forms.CellKey(f.Key, i, column)] = values
		}
	}
}

// reshape adds or takes away a row, if one of those buttons sent the form, and
// shows the page again. What was typed is kept as the draft of the form, so that
// a reload neither asks nor doubles anything.
func (v *visit) reshape(form *ui.Form) (reshaped bool, err error) {
	at := ""
	switch {
	case form.Value(addRow) != "":
		at = form.Value(addRow)
		n := rowsIn(form, at)
		setRows(form, at, n+1)
		at = strings.TrimSuffix(rowPrefix(at, min(n, forms.MaxRows-1)), ".")
	case form.Value(dropRow) != "":
		row := form.Value(dropRow)
		name, number := strings.TrimSuffix(row, path.Ext(row)), strings.TrimPrefix(path.Ext(row), ".")
		if n, err := strconv.Atoi(number); err == nil && n >= 0 && n < rowsIn(form, name) {
			removeRow(form, name, n)
		}
		at = name
	default:
		return false, nil
	}
	form.Values.Del(addRow)
	form.Values.Del(dropRow)
	if err := v.keepDraft(form.Values, form.Action); err != nil {
		return true, err
	}
	back := form.Action
	if q := v.r.URL.RawQuery; q != "" {
		back += "?" + q
	}
	return true, v.to(back + "#f-" + at)
}

// removeRow takes a row out of a form; those after it move up.
func removeRow(form *ui.Form, name string, n int) {
	last := rowsIn(form, name) - 1
	moved := map[string][]string{}
	for key, values := range form.Values {
		rest, in := strings.CutPrefix(key, name+".")
		number, column, cell := strings.Cut(rest, ".")
		row, err := strconv.Atoi(number)
		switch {
		case !in || !cell || err != nil || row < n:
			moved[key] = values
		case row > n:
			moved[rowPrefix(name, row-1)+column] = values
		}
	}
	form.Values = moved
	setRows(form, name, last)
}

// rowFacts are the rows of an answer, to be read.
func (v *visit) rowFacts(form forms.Form, f forms.Field, values forms.Values) (out []ui.Fact) {
	for i, r := range values.Rows(f.Key) {
		var parts []string
		for _, column := range f.Fields {
			if said := v.answerWords(form, column, r.Values[column.Key]); said != "" {
				parts = append(parts, column.Label.In(v.display.Lang)+": "+said)
			}
		}
		out = append(out, ui.Fact{
			Label: f.Label.In(v.display.Lang) + " " + strconv.Itoa(i+1),
			Value: strings.Join(parts, " · "),
		})
	}
	return out
}

// inUse reports whether anything stands in the fields of a section, or is wrong
// there: then its part of a long page is open.
func inUse(form *ui.Form, prefix string) bool {
	for key, values := range form.Values {
		if strings.HasPrefix(key, prefix) && slices.ContainsFunc(values, func(s string) bool { return s != "" && s != "0" }) {
			return true
		}
	}
	return slices.ContainsFunc(form.Faults, func(x casework.Fault) bool { return strings.HasPrefix(x.Field, prefix) })
}
