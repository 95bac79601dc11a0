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

	"serasi/node/domain"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// Differ returns the fields that two versions of one record do not share, by
// their stored names.
func Differ(current, yours any) (out []Difference) {
	a, b := FlatFields(current), FlatFields(yours)
	for _, name := range slices.Sorted(maps.Keys(b)) {
		if a[name] != b[name] && !slices.Contains(nodeFields, name) {
			out = append(out, Difference{name, a[name], b[name]})
		}
	}
	return out
}

// nodeFields are fields that the node sets: a reader cannot choose between them.
var nodeFields = []string{"version", "revision", "changed", "by", "at", "id"}

// FlatFields returns the fields of a record as text.
func FlatFields(record any) map[string]string {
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
		return strings.Join(sliceutil.Map(v, text), ", ")
	}
	b, err := json.Marshal(v)
	if err != nil {
		return ""
	}
	return string(b)
}

// FinishEdit is finish for a form that also handles a stale edit. Then show
// gets the differences, never nil, and the form can be sent again on the current version.
func (v *PageRequest) FinishEdit(f *ui.Form, err error, show func(*ui.Form, []Difference) error, path, told string) error {
	if _, stale := domain.BothVersions(err); stale {
		return show(f, append([]Difference{}, BothTexts(err)...))
	}
	return v.Finish(f, err, func(f *ui.Form) error { return show(f, nil) }, path, told)
}

// Difference is one field that differs in a stale edit.
type Difference struct{ Label, Theirs, Yours string }

// BothTexts returns what differs in a stale edit, if err is one.
func BothTexts(err error) []Difference {
	both, ok := domain.BothVersions(err)
	if !ok {
		return nil
	}
	return Differ(both.Current, both.Yours)
}

// ShowEdit shows a form: 200, 422 with faults, or 409 beside what a colleague wrote meanwhile.
func (v *PageRequest) ShowEdit(title string, f *ui.Form, both []Difference, body templ.Component) error {
	if both != nil {
		return v.ShowStatus(http.StatusConflict, ui.PageProps{Title: title, Form: f}, body)
	}
	return v.Show(ui.PageProps{Title: title, Form: f}, body)
}

// Rebase is for a stale edit whose writer is shown both versions: what is sent next is against the stored one.
func Rebase(f *ui.Form, stored uint64, why string) {
	f.Values.Set("_versi", strconv.FormatUint(stored, 10))
	f.Words = why
}

// FaultsAt puts the faults that err has under some names, or their entries, at the one field that a form has for them.
func FaultsAt(err error, field string, names ...string) error {
	if !errors.Is(err, domain.Invalid) || len(domain.FieldErrors(err)) == 0 {
		return err
	}
	faults := slices.Clone(domain.FieldErrors(err))
	for i, x := range faults {
		if name, _, _ := strings.Cut(x.Field, "."); slices.Contains(names, name) {
			faults[i].Field = field
		}
	}
	return domain.JoinFieldErrors(faults...)
}
