package web

import (
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/casework"
	"serasi/node/web/ui"
)

// differ returns the fields that two versions of one record do not share, by
// their stored names.
func differ(current, yours any) (out []difference) {
	a, b := flatFields(current), flatFields(yours)
	for _, name := range slices.Sorted(maps.Keys(b)) {
		if a[name] != b[name] && !slices.Contains(nodeFields, name) {
			out = append(out, difference{name, a[name], b[name]})
		}
	}
	return out
}

// nodeFields are fields that the node sets: a reader cannot choose between them.
var nodeFields = []string{"version", "revision", "changed", "by", "at", "id"}

// flatFields returns the fields of a record as text.
func flatFields(record any) map[string]string {
	b, err := json.Marshal(record)
	var fields map[string]any
	if err == nil {
		err = json.Unmarshal(b, &fields)
	}
	if err != nil {
		return nil
	}
	out := map[string]string{}
	for name, v := range fields {
		out[name] = text(v)
	}
	return out
}

func text(v any) string {
	switch v := v.(type) {
	case nil:
		return ""
	case string:
		return v
	case []any:
		return strings.Join(mapped(v, text), ", ")
	}
	b, err := json.Marshal(v)
	if err != nil {
		return ""
	}
	return string(b)
}

// finishEdit is finish for a form that also handles a stale edit. Then show
// gets the differences, never nil, and the form can be sent again on the current version.
func (v *visit) finishEdit(f *ui.Form, err error, show func(*ui.Form, []difference) error, path, told string) error {
	if _, stale := casework.BothVersions(err); stale {
		return show(f, append([]difference{}, bothTexts(err)...))
	}
	return v.finish(f, err, func(f *ui.Form) error { return show(f, nil) }, path, told)
}

// difference is one field that differs in a stale edit.
type difference struct{ label, theirs, yours string }

// bothTexts returns what differs in a stale edit, if err is one.
func bothTexts(err error) []difference {
	both, ok := casework.BothVersions(err)
	if !ok {
		return nil
	}
	return differ(both.Current, both.Yours)
}

// showEdit shows a form: 200, 422 with faults, or 409 beside what a colleague wrote meanwhile.
func (v *visit) showEdit(title string, f *ui.Form, both []difference, body templ.Component) error {
	if both != nil {
		return v.write(http.StatusConflict, ui.PageProps{Title: title, Form: f}, body)
	}
	return v.show(ui.PageProps{Title: title, Form: f}, body)
}

// editedVersion is the version that such a form carries. One with faults keeps the version that its writer saw.
func (v *visit) editedVersion(f *ui.Form, both []difference, stored uint64) string {
	if v.r.Method == http.MethodPost && both == nil {
		stored = v.version()
	}
	return v.formVersion(f, stored)
}

// rebase is for a stale edit whose writer is shown both versions: what is sent next is against the stored one.
func rebase(f *ui.Form, stored uint64, why string) {
	f.Values.Set("_versi", strconv.FormatUint(stored, 10))
	f.Words = why
}

// faultsAt puts the faults that err has under some names, or their entries, at the one field that a form has for them.
func faultsAt(err error, field string, names ...string) error {
	if !errors.Is(err, casework.Invalid) || len(casework.Faults(err)) == 0 {
		return err
	}
	faults := slices.Clone(casework.Faults(err))
	for i, x := range faults {
		if name, _, _ := strings.Cut(x.Field, "."); slices.Contains(names, name) {
			faults[i].Field = field
		}
	}
	return casework.Faulty(faults...)
}
