package formparts

import (
	"path"
	"strconv"
	"strings"

	"serasi/node/domain/forms"
	"serasi/node/web"
	"serasi/node/web/parts"
	"serasi/node/web/parts/paths"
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

// fillRows puts the rows of an answer into their fields.
func fillRows(form *ui.Form, name string, f forms.Field, values forms.Values) {
	rows := values.Rows(f.Key)
	for i, r := range rows {
		fillSection(form, parts.RowPrefix(name, i), columnsOf(f), r.Values)
	}
	setRows(form, name, len(rows))
}

// readRows adds the rows of a form to the answers. Those that say nothing are
// left to the use case.
func readRows(form *ui.Form, name string, f forms.Field, out forms.Values) {
	for i := range rowsIn(form, name) {
		for column, values := range AnswersOf(form, parts.RowPrefix(name, i), columnsOf(f)) {
			out[forms.CellKey(f.Key, i, column)] = values
		}
	}
}

// ChangeRows adds or takes away a row, if one of those buttons sent the form, and returns the field to go to.
func ChangeRows(form *ui.Form) (at string, changed bool) {
	switch {
	case form.Value(addRow) != "":
		at = form.Value(addRow)
		n := rowsIn(form, at)
		setRows(form, at, n+1)
		at = strings.TrimSuffix(parts.RowPrefix(at, min(n, forms.MaxRows-1)), ".")
	case form.Value(dropRow) != "":
		row := form.Value(dropRow)
		name, number := strings.TrimSuffix(row, path.Ext(row)), strings.TrimPrefix(path.Ext(row), ".")
		if n, err := strconv.Atoi(number); err == nil && n >= 0 && n < rowsIn(form, name) {
			removeRow(form, name, n)
		}
		at = name
	default:
		return "", false
	}
	form.Values.Del(addRow)
	form.Values.Del(dropRow)
	return at, true
}

// Reshape calls ChangeRows and shows the page again. What was typed is kept as the draft of the form, so that
// a reload neither asks nor doubles anything.
func Reshape(v *web.PageRequest, form *ui.Form) (reshaped bool, err error) {
	at, changed := ChangeRows(form)
	if !changed {
		return false, nil
	}
	if err := v.KeepDraft(form.Values, form.Action); err != nil {
		return true, err
	}
	back := form.Action
	if q := v.Request.URL.RawQuery; q != "" {
		back += "?" + q
	}
	if own := form.Value(web.FieldDraftPage); own != "" {
		back = paths.Local(own)
	}
	return true, v.Redirect(back + "#f-" + at)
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
			moved[parts.RowPrefix(name, row-1)+column] = values
		}
	}
	form.Values = moved
	setRows(form, name, last)
}
